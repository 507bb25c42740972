"""A script has its types checked, or is on a list that can only shrink."""

import pytest

from academy.operations.testing.script_types import UNCHECKED, find_problems, is_checked

pytestmark = pytest.mark.quick


@pytest.mark.parametrize(
    ("source", "expected"),
    [
        ("// @ts-check\nlet a;", True),
        ("/* A\n picture. */\n// Its title.\n// @ts-check\nlet a;", True),
        ("let a;\n// @ts-check", False),
        ("// It lacks @ts-check.\nlet a;", False),
        ("// @ts-check\n// @ts-nocheck\nlet a;", False),
    ],
)
def test_the_directive_counts_only_where_typescript_obeys_it(source, expected):
    assert is_checked(source) == expected


@pytest.mark.parametrize(
    ("listed", "count", "problem"),
    [
        ("old", 1, None),
        ("", 0, "static/old.js: Begin it with"),
        ("old", 0, "has grown"),
        ("old", 2, "has shrunk"),
        ("old typed", 2, "static/typed.js is checked or gone"),
        ("old gone", 2, "static/gone.js is checked or gone"),
    ],
)
def test_the_list_has_exactly_the_unchecked_scripts(tmp_path, listed, count, problem):
    for name, text in {
        ".ci/tsconfig.json": '{"include": ["../static/**/*.js"]}',
        UNCHECKED: "".join(f"static/{name}.js\n" for name in listed.split()),
        "static/old.js": "let a;",
        "static/typed.js": "// @ts-check\nlet a;",
    }.items():
        (tmp_path / name).parent.mkdir(exist_ok=True)
        (tmp_path / name).write_text(text)
    assert [problem in one for one in find_problems(tmp_path, count)] == [True] * bool(problem)
