"""Outside labs that import from the built-in labs of 50c7fcea play as they did then."""

import os
import subprocess
import sys

import pytest

from academy.runtime.paths import ROOT
from labs.catalog.former_names import ARCHIVE_INDEX, load_sources
from labs.engine.definition import ENGINE_VERSION

LABS = [file.partition("/")[0] for file in load_sources() if file.endswith("/lab.py")]
PLAY = """
import sys
from labs import catalog, releases

def compute_digest(lab):
    run = releases.begin(lab, {}, 1)
    while run.frontier_us < 2_000_000 and not run.finished:
        run.next_chunk([])
    return run.digest

assert not catalog.faults(), catalog.faults()
former, stored = releases.shipped()[int(sys.argv[1])], releases.with_own_labs(int(sys.argv[2]))
for name in sys.argv[3:]:
    own = catalog.find(f"own_{name}")
    digests = {compute_digest(lab) for lab in (own, stored.lab(own.slug), former.lab(name))}
    print(name, len(digests))
"""


def write_lab(folder, source):
    folder.mkdir()
    (folder / "__init__.py").write_text("from .lab import LAB\n")
    (folder / "lab.py").write_text(source)
    (folder / "brief.md").write_text("A variant.\n")


def run_python(labs_dir, code, *args):
    done = subprocess.run(
        [sys.executable, "-c", code, *map(str, args)],
        cwd=ROOT,
        env=os.environ | {"LABS_DIR": str(labs_dir)},
        capture_output=True,
        text=True,
    )
    assert done.returncode == 0, done.stderr
    return done.stdout


@pytest.mark.slow
def test_a_copy_of_each_labs_definition_gives_the_same_events_also_from_its_archive(tmp_path):
    for name in LABS:
        source = load_sources()[f"{name}/lab.py"].decode()
        rename = f"\nimport dataclasses\nLAB = dataclasses.replace(LAB, slug='own_{name}')\n"
        write_lab(tmp_path / f"own_{name}", source + rename)
    lines = run_python(tmp_path, PLAY, ARCHIVE_INDEX, ENGINE_VERSION, *LABS).splitlines()
    assert len(LABS) == 26
    assert lines == [f"{name} 1" for name in LABS]


def test_a_removed_module_or_name_can_be_imported_with_a_warning():
    with pytest.deprecated_call(match="raft.lab.PARAMETERS"):
        from labs.catalog.raft.lab import PARAMETERS
    with pytest.deprecated_call(match="resilience.switches.SWITCHES"):
        from labs.catalog.resilience.switches import SWITCHES
    assert "nodes" in [parameter.name for parameter in PARAMETERS]
    assert SWITCHES
    with pytest.raises(ImportError):
        from labs.catalog.raft.lab import NEVER_THERE  # noqa: F401
    with pytest.raises(ModuleNotFoundError):
        import labs.catalog.raft.never_there  # noqa: F401


def test_a_mistake_in_a_lab_that_uses_current_names_is_reported_as_it_is(tmp_path):
    write_lab(tmp_path / "own", "from labs.catalog.balancing.settings import SETTINGS\n1 / 0\n")
    report = run_python(tmp_path, "from labs import catalog; print(*catalog.faults()['own'][1:])")
    assert report == "2 ZeroDivisionError: division by zero\n"


def test_the_built_in_labs_use_no_former_name(tmp_path):
    code = "from labs.catalog import former_names as f, slugs; slugs(); print(f.former_names_used)"
    assert run_python(tmp_path, code) == "[]\n"
