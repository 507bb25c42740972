"""How `manage.py` finds its Python and replaces its environment."""

import fcntl
import os
import shutil
import subprocess
import sys
from pathlib import Path
from unittest.mock import Mock

import pytest

from academy.operations.launch import environments
from academy.operations.launch.environments import PACKAGES, find_current, is_complete
from academy.runtime.paths import ROOT
from tests.launch.school_checkout import PYTHON, use_only, write_wheel


@pytest.fixture
def venv(tmp_path, monkeypatch):
    """A complete `.venv` that is itself an environment. Python and pip only pretend to run."""
    (tmp_path / "tests").mkdir()
    (tmp_path / "requirements.txt").write_text("a==1\n")
    (tmp_path / "tests/requirements.txt").write_text("b==1\n")
    monkeypatch.setattr(environments, "ROOT", tmp_path)
    monkeypatch.setattr(environments, "VENV", venv := tmp_path / ".venv")
    monkeypatch.setattr(environments, "SPACE_MB", 0)
    monkeypatch.setattr(environments, "run", Mock(side_effect=pretend))
    monkeypatch.setattr(environments, "signal", Mock())
    monkeypatch.setattr(os, "sync", Mock())
    pretend(PYTHON, "-m", "venv", venv)
    (venv / "installed-site").write_text(environments.hash_requirements("site"))
    (venv / PACKAGES / "own.py").touch()
    (venv / "servers").mkdir()
    return venv


def pretend(python, _, module, *arguments):
    if module == "venv":
        (folder := arguments[0] / PACKAGES).mkdir(parents=True, exist_ok=True)
        (arguments[0] / "bin").mkdir(exist_ok=True)
        (arguments[0] / "bin/python").symlink_to(python)
        (arguments[0] / "pyvenv.cfg").write_text(str(folder))
    return True


def require(text, **options):
    (environments.ROOT / "requirements.txt").write_text(text)
    environments.provide("site", lambda: iter([PYTHON]), **options)
    return find_current()


@pytest.mark.quick
def test_an_environment_is_complete_for_the_requirements_that_it_was_built_for(venv):
    assert is_complete(venv, "site") and not is_complete(venv, "tests")
    assert require("a==1\n") == venv and not environments.run.called
    environments.provide("tests", lambda: iter([PYTHON]))
    assert is_complete(find_current(), "tests") and is_complete(find_current(), "site")


@pytest.mark.parametrize("name", ["gone", "python3.16"])
def test_an_environment_whose_python_was_removed_or_replaced_is_rebuilt(venv, name):
    (venv.parent / "python3.16").touch(mode=0o755)
    environments.replace_link(venv / "bin/python", venv.parent / name)
    assert require("a==1\n") != venv and is_complete(venv, "site")


@pytest.mark.quick
def test_the_new_one_keeps_own_packages_and_servers_and_the_previous_one_stays(venv):
    second = require("a==2\n")
    assert (venv / "bin").resolve() == second / "bin" and (second / PACKAGES / "own.py").exists()
    assert (second / "servers").resolve() == venv / "servers"
    (venv.parent / "requirements.txt").write_text("a==1\n")
    assert environments.go_back() == venv / "bin/python"
    assert find_current() == venv / "env-first" and is_complete(venv, "site")
    assert (venv / "previous").resolve() == second


@pytest.mark.parametrize("step", ["venv", "install"])
def test_a_failed_build_changes_nothing(venv, step):
    current = require("a==2\n")
    before = sorted(venv.rglob("*"))
    environments.run.side_effect = lambda *command: step not in command and pretend(*command)
    with pytest.raises(SystemExit, match="could not"):
        require("a==3\n")
    assert find_current() == current and sorted(venv.rglob("*")) == before


def test_an_interrupted_switch_is_finished_by_the_next_start(venv, monkeypatch):
    with monkeypatch.context() as patch, pytest.raises(KeyboardInterrupt):
        patch.setattr(Path, "rename", Mock(side_effect=KeyboardInterrupt))
        require("a==2\n")
    environments.run.reset_mock()
    assert (venv / "bin").resolve().parent != require("a==2\n") == (venv / "bin").resolve().parent
    assert not environments.run.called


def test_older_environments_are_deleted_unless_a_process_runs_in_them(venv):
    running = require("a==2\n")
    folder = os.open(running, os.O_RDONLY)
    fcntl.flock(folder, fcntl.LOCK_SH)
    kept = {running, require("a==3\n"), require("a==4\n")}
    assert set(venv.glob("env-*")) == kept
    os.close(folder)
    require("a==5\n")
    assert not running.exists()


def test_a_new_python_keeps_pure_packages_and_names_the_compiled_ones(venv, capsys):
    old = (venv / "lib/python3.15").rename(venv / "lib/python3.11") / "site-packages"
    for name, tag in (("pure", "py3-none-any"), ("fast", "cp311-cp311-linux_x86_64")):
        (old / f"{name}-1.dist-info").mkdir()
        (old / f"{name}-1.dist-info/WHEEL").write_text(f"Tag: {tag}")

    def run(*command):
        if "uninstall" in command:
            for name in command[command.index("--yes") + 1 :]:
                shutil.rmtree(command[0].parents[1] / PACKAGES / f"{name}-1.dist-info")
        return pretend(*command)

    environments.run.side_effect = run
    assert list(environments.list_packages(require("a==1\n") / PACKAGES)) == ["pure"]
    assert capsys.readouterr().err.endswith(".venv/bin/pip: fast\n")


def test_a_build_needs_room(venv, monkeypatch):
    monkeypatch.setattr(environments, "SPACE_MB", 10**12)
    with pytest.raises(SystemExit, match=r"needs \d+ MB in .* MB are free"):
        require("a==2\n")


def test_a_service_that_cannot_build_says_who_can(venv, monkeypatch):
    monkeypatch.setenv("ACADEMY_COMMAND", "sudo academyctl")
    monkeypatch.setattr(Path, "mkdir", Mock(side_effect=PermissionError))
    with pytest.raises(SystemExit, match=r"To repair it, run: sudo python3 /\S+ install$"):
        require("a==2\n")


def test_a_python_behind_a_private_folder_is_not_public(data):
    home = data.path.with_name("home")
    home.mkdir(mode=0o700)
    (home / "python").symlink_to("/bin/sh")
    (link := home.with_name("python")).symlink_to(home / "python")
    assert not environments.is_public(link)
    home.chmod(0o711)
    assert environments.is_public(link)


def start_with_old_python(folder, path, *arguments):
    """The checkout has only `manage.py`, and the Python that starts it says that it is 3.8."""
    shutil.copy(ROOT / "manage.py", folder)
    code = (
        "import runpy, sys; sys.argv[0] = 'manage.py'; sys.executable = '/bin/false'; "
        "sys.version_info, sys.version = (3, 8, 18), '3.8.18 (default)'; "
        "runpy.run_path('manage.py', run_name='__main__')"
    )
    variables = {"PATH": str(path), "SUDO_USER": "alice"}
    command = [PYTHON, "-c", code, *arguments]
    return subprocess.run(command, cwd=folder, env=variables, capture_output=True, text=True)


@pytest.mark.parametrize("place", [".venv/bin/python", "path/python3.15"])
def test_an_older_python_hands_over_to_3_15(tmp_path, place):
    (tmp_path / place).parent.mkdir(parents=True)
    (tmp_path / place).symlink_to(PYTHON)
    (tmp_path / "academy.py").write_text("import sys; sys.exit(f'{sys.version[:4]} {sys.argv}')")
    ended = start_with_old_python(tmp_path, tmp_path / "path", "backup", "a b")
    assert ended.stderr == "3.15 ['manage.py', 'backup', 'a b']\n"


def test_without_3_15_it_says_how_to_get_it_and_repeats_the_command(tmp_path):
    (tmp_path / "python3.15").symlink_to("/bin/false")  # as a version manager's shim would fail
    said = start_with_old_python(tmp_path, tmp_path, "install", "--yes").stderr
    assert said.startswith("manage.py: Academy needs Python 3.15, and this is 3.8.18. Install it")
    assert said.endswith(": sudo python3 manage.py install --yes\n") and said.count("\n") == 1


@pytest.mark.full
def test_with_the_real_pip_scripts_follow_the_switch_and_a_private_python_is_replaced(data):
    root, venv = data.path, data.path / ".venv"
    for name in ("__init__", "operations/launch/environments", "operations/launch/owner"):
        (copy := root / f"academy/{name}.py").parent.mkdir(parents=True, exist_ok=True)
        shutil.copy(ROOT / copy.relative_to(root), copy)
    shutil.copy(ROOT / "manage.py", root)
    (root / "academy/operations/cli.py").write_text("def main(argv): pass")
    (root / "home").mkdir(mode=0o700)
    (root / "home/python3.15").symlink_to(PYTHON)
    variables = use_only(root / "wheels")

    def run(*command):
        return subprocess.check_output(command, cwd=root, env=variables, text=True)

    run(root / "home/python3.15", "-m", "venv", venv)
    run(venv / "bin/pip", "install", write_wheel(root, "own"))
    for version in ("1", "2", "3"):
        write_wheel(root / "wheels", "library", version)
        (root / "requirements.txt").write_text(f"library=={version}")
        run(PYTHON, "manage.py", "up")
        assert (run(venv / "bin/library"), run(venv / "bin/own")) == (f"{version}\n", "1.0\n")
    assert str(venv) in run(venv / "bin/pip", "--version") and len(list(venv.glob("env-*"))) == 2
    environments.replace_link(venv / "bin/python", root / "home/python3.15")
    run(PYTHON, "manage.py", "install")
    assert environments.is_public(venv / "bin/python") == environments.is_public(Path(PYTHON))


@pytest.mark.needs("root")
def test_root_works_as_the_account_whose_site_it_is(tmp_path):
    """What root made here would be closed to the owner from then on."""
    code = (
        "import manage, os, sys, academy.operations.cli as cli; sys.argv[1:] = ['up']; "
        "cli.main = lambda argv: print(os.getresuid(), os.getresgid(), os.getgroups()); "
        "manage.IS_SYSTEM = True; manage.main()"
    )
    local = tmp_path / "local"
    local.mkdir()
    for uid, gid, who in (
        (0, 0, "(0, 0, 0) (0, 0, 0)"),
        (54321, 54322, "(54321, 54321, 54321) (54322, 54322, 54322) []"),
    ):
        os.chown(local, uid, gid)
        environment = {**os.environ, "ACADEMY_LOCAL": str(local)}
        ended = subprocess.run(
            [sys.executable, "-c", code], cwd=ROOT, env=environment, capture_output=True, text=True
        )
        assert who in ended.stdout, ended.stderr
        assert ("so this command runs as 54321" in ended.stderr) == (uid != 0)


@pytest.mark.needs("root")
def test_root_works_as_the_owner_of_the_data_that_it_names(tmp_path):
    """An installed package has no manage.py."""
    os.chown(tmp_path, 54321, 54322)
    code = (
        "import sys, os; from academy.operations.cli import main; "
        f"main(['academy', 'environment', '--data', {str(tmp_path)!r}]); print(os.getresuid())"
    )
    ended = subprocess.run([sys.executable, "-c", code], cwd=ROOT, capture_output=True, text=True)
    assert "(54321, 54321, 54321)" in ended.stdout, ended.stderr
