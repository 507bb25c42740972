"""The files, pages and labels that the manual names exist, and so do the pages that code names."""

import re
from pathlib import Path

import pytest

from academy.version import VERSION

pytestmark = pytest.mark.quick

ROOT = Path(__file__).parents[1]
DOCS = ROOT / "docs"
PAGES = sorted([*ROOT.glob("*.md"), *DOCS.rglob("*.md")])
LINK = re.compile(r"\]\(([^)#\s]*)(?:#([^)]*))?\)")
FILE = re.compile(
    r"`((?:academy|labs|lessons|static|templates|tests|deploy|docs|\.ci)/[a-z\d_./-]+)`"
)
MODULE = re.compile(r"`([\w-]+\.(?:py|js))`")  # named without its folder
SOURCE_FOLDERS = ("academy", "labs", "lessons", "static", "templates", "deploy")
MADE_BY_READERS = {
    "echo.py",
    "lessons/questions/types/truth.py",
    "templates/quizzes/types/truth.html",
    "academy/bin/python",
}


def files_in(*folders):
    return [one for name in folders for one in (ROOT / name).rglob("*")]


def anchors(page):
    titles = re.findall(r"^#+ (.+)$", page.read_text(encoding="utf-8"), re.M)
    return {re.sub(r"[^\w\- ]", "", title.lower()).replace(" ", "-") for title in titles}


@pytest.mark.parametrize("manual", PAGES, ids=lambda one: str(one.relative_to(ROOT)))
def test_what_a_page_of_the_manual_names_exists(manual):
    text = manual.read_text(encoding="utf-8")
    files = {name for name in FILE.findall(text) if name not in MADE_BY_READERS}
    assert [name for name in sorted(files) if not (ROOT / name).exists()] == []
    for address, anchor in LINK.findall(text):
        if re.match(r"[a-z]+:|/", address):
            continue
        target = manual.parent / address if address else manual
        assert target.exists(), address
        assert not anchor or anchor in anchors(target), f"{address}#{anchor}"


def test_the_modules_that_the_manual_names_exist():
    named = {name for page in PAGES for name in MODULE.findall(page.read_text(encoding="utf-8"))}
    existing = {"manage.py", *(one.name for one in files_in(*SOURCE_FOLDERS, "tests"))}
    assert named and named - MADE_BY_READERS - existing == set()


@pytest.fixture(scope="module")
def source():
    """All text of the site's code, templates and deployment files."""
    kinds = {".py", ".html", ".js", ".css", ".yaml", ".conf"}
    files = [one for one in files_in(*SOURCE_FOLDERS) if one.suffix in kinds]
    files += [ROOT / ".env.example", ROOT / "compose.yaml"]
    return "\n".join(one.read_text(encoding="utf-8") for one in files)


def test_the_pages_that_the_code_names_exist(source):
    named = set(re.findall(r"(?<![\w/])docs/[\w/-]+\.md", source))
    assert named and [name for name in sorted(named) if not (ROOT / name).exists()] == []


def test_releases_are_named_by_their_numbers():
    notes = ROOT / "CHANGELOG.md"
    text = notes.read_text(encoding="utf-8")
    assert "## Unreleased\n" in text and f"## {VERSION}\n" in text and f"| {VERSION} |" in text
    commit = re.compile(r"(?<![\w#./-])(?=\d*[a-f])(?=[a-f]*\d)[0-9a-f]{7,8}(?![\w-])")
    named = {page: commit.findall(page.read_text(encoding="utf-8")) for page in PAGES}
    assert [page for page in PAGES if named[page]] == [notes]


def test_only_the_changelog_and_the_measurements_name_a_release():
    releases = re.findall(r"^## (\d\S*)$", (ROOT / "CHANGELOG.md").read_text("utf-8"), re.M)
    number = re.compile(rf"(?<![\w.])({'|'.join(map(re.escape, releases))})(?!\.?\d)")
    naming = [page.name for page in PAGES if number.search(page.read_text(encoding="utf-8"))]
    assert naming == ["CHANGELOG.md", "performance.md"]


def test_every_page_is_in_an_index():
    listed = {
        (index.parent / address).resolve()
        for index in DOCS.rglob("README.md")
        for address, _ in LINK.findall(index.read_text(encoding="utf-8"))
    }
    assert set(DOCS.rglob("*.md")) - listed == {DOCS / "README.md"}


def test_the_labels_in_the_teaching_pages_are_on_the_screen(source):
    """Bold text is a label. A browser checks those of the first term (test_first_term.py)."""
    pages = set(DOCS.glob("teaching/*.md")) - {DOCS / "teaching/first-term.md"}
    text = "".join(one.read_text(encoding="utf-8") for one in pages)
    shown = (source + re.sub(r"\{%.*?%\}", "", source)).lower()  # a tag can split a label
    labels = set(re.findall(r"\*\*(.+?)\*\*", text))
    assert labels and {one for one in labels if one.lower() not in shown} == set()
