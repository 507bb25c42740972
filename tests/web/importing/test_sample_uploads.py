"""A small file from each kind of program, with what readers get of it or why it is refused."""

import re
from pathlib import Path

import pytest

from lessons.authoring.creation import needs_converting
from lessons.authoring.first_texts import write_source
from lessons.content.text import parse
from lessons.conversion.refusal import Refused
from lessons.pasting.documents import convert
from tests import documents

FOLDER = Path(__file__).with_name("uploads")
EXPIRY = "Public: a lease ends by itself."
PUBLIC = "Public text about leases."
OUTLINE = """Lecture 4: Leases

why leases?

- a lock whose holder died is never freed
- so let it expire
  - the holder must renew it

example

- the state of three servers
  - A: 1 1
  - B: 1 2
  - C: 1 2 2
  - so which of them may take the lease next?
- what do we need?
  1. bounded drift
  2. a fencing token"""
# The lesson's text, and words of its report.
IMPORTED = {
    "mkdocs-excluded.zip": (PUBLIC, "docs/staff/week7.md"),
    "quarto-drafts.zip": (PUBLIC, "settings exclude it.*week7.qmd"),
    "jekyll-excluded.zip": (PUBLIC, "settings exclude it.*week7-staff.md"),
    "solutions-first.zip": ("How long may a holder pause?", "suggests solutions.*Solutions.md"),
    "hidden-cells.ipynb": (f"{PUBLIC}\n\n```python\ndef renew():\n```", "Solutions"),
    "notes-hugo.md": (f"## Expiry\n\n{EXPIRY}", "speaker notes"),
    "notes-reveal.md": (
        f"## Expiry\n\n{EXPIRY}\n\n---\n\n## Renewal\n\nThe holder asks again.",
        "speaker notes",
    ),
    "comment-docusaurus.md": (EXPIRY, "Comments"),
    "comment-jupyter-book.zip": (EXPIRY, "Comments"),
    "indented-outline.txt": (OUTLINE, ""),
    "zip-in-zip.zip": ("![Timeline](media:t)", ""),
    "html-export.zip": ("It ends.\n\n![Timeline](media:image1)", ""),
    "windows-names.zip": ("Uma cópia.\n\n![Eleição](media:eleicao)", ""),
    "jekyll-collection.zip": ("![Timeline](media:timeline)", ""),
    "drawio.zip": ("(Missing picture: Holder)", "In draw.io, choose File, Export"),
    "myst-figure.zip": ('![](media:timeline "A lease ends.")', ""),
    "docusaurus-tabs.md": ("> **Go**\n>\n> Use a timer.", "MDX"),
    "mdbook-include.zip": ("```python\nrenew()\n```", ""),
    "link-in-italics.zip": (
        "## Clocks {#clocks}\n\nThey drift.\n\n## Leases {#leases}\n\n"
        "See [Clocks](#clocks). It needs [*bounded*](#clocks) *drift*.",
        "",
    ),
    "bare-href.md": ("[*Source*](https://example.org/watch?v=abc)", ""),
}
REFUSED = {
    "slides.pptx": "PowerPoint.*as a PDF",
    "beamer.tex": "LaTeX.*PDF.*pandoc",
    "sphinx.rst": "reStructuredText.*pandoc",
    "chapter.adoc": "AsciiDoc.*asciidoctor",
    "slides.key": "Keynote.*as a PDF",
    "notes.org": "Org.*pandoc",
}


def read(name):
    data = (FOLDER / name).read_bytes() if (FOLDER / name).exists() else b"Leases"
    assert needs_converting(data, Path(name))
    return convert(data, name, titled=True)


@pytest.mark.parametrize("name", IMPORTED)
def test_readers_get_what_was_meant_for_them(name):
    document, (text, remark) = read(name), IMPORTED[name]
    assert re.sub(r"-\w{16}\.png", "", document.text) == text
    assert re.search(remark, str(document.report)) and "PRIVATE" not in repr(document)
    assert not parse(write_source("9.1", "Leases", document.text)).problems


@pytest.mark.parametrize("name", REFUSED)
def test_a_refusal_names_the_format_and_the_way_in(name):
    with pytest.raises(Refused, match=REFUSED[name]):
        read(name)


@pytest.mark.parametrize(
    ("title", "encoding"),
    [
        ("Replicação", "cp850"),
        ("Übersicht", "cp437"),
        ("Łącze", "cp852"),
        ("Аренда", "cp866"),
        ("租约", "cp936"),
        ("リース", "cp932"),
        ("Élection", "utf-8"),
    ],
)
def test_the_code_page_of_an_archive_is_found(title, encoding):
    name = title.encode(encoding)
    archive = documents.zipped({"Q" * len(name) + ".md": f"About {title}."})
    assert convert(archive.replace(b"Q" * len(name), name), "a.zip", titled=True).title == title
