"""New templates and style sheets are formatted, and the old ones are left alone."""

import pytest

from academy.operations.testing.formatting import UNFORMATTED, format_files
from academy.runtime.paths import ROOT

pytestmark = pytest.mark.quick

OLD_FILES_MAX = 488  # lower it as the list shrinks
TEMPLATE = "{% if ready %}\n<p>Ready.</p>\n{% endif %}\n"
SHEET = "a{color:red}\n"


@pytest.fixture
def write(tmp_path):
    def write(files):
        for name, text in files.items():
            (tmp_path / name).parent.mkdir(exist_ok=True)
            (tmp_path / name).write_text(text)

    return write


def test_the_list_of_old_files_only_shrinks():
    assert len((ROOT / UNFORMATTED).read_text().splitlines()) <= OLD_FILES_MAX


def test_new_files_fail_the_check_until_they_are_formatted(tmp_path, write):
    old = {"templates/old.html": TEMPLATE, "static/old.css": SHEET}
    new = {"templates/new.html": TEMPLATE, "static/new.css": SHEET}
    write(old | new | {UNFORMATTED: "\n".join(old)})

    def read(files):
        return {name: (tmp_path / name).read_text() for name in files}

    assert len(format_files(tmp_path, check=True)) == 2
    assert read(new) == new
    assert format_files(tmp_path, check=False) == format_files(tmp_path, check=True) == []
    assert read(old) == old
    assert read(new) == {
        "templates/new.html": "{% if ready %}\n  <p>Ready.</p>\n{% endif %}\n",
        "static/new.css": "a {\n  color: red;\n}\n",
    }


def test_a_long_line_and_a_listed_file_that_is_gone_are_reported(tmp_path, write):
    write({"templates/new.html": f"<p>{'word ' * 30}</p>\n", UNFORMATTED: "static/gone.css\n"})
    gone, long = format_files(tmp_path, check=False)
    assert gone.startswith("static/gone.css is gone")
    assert long.startswith("templates/new.html:1: Break this line")
