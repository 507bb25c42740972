"""What is pasted or imported becomes Markdown that shows what its author wrote."""

import re
from html import escape, unescape

import pytest
from django.core.files.uploadedfile import SimpleUploadedFile
from hypothesis import assume, given, settings
from hypothesis import strategies as st

from lessons.content.text import parse
from lessons.models import MediaFile
from lessons.pasting import plain
from lessons.pasting.html import to_markdown
from tests import documents

HEAD = '---\nid: "9.1"\ntitle: T\n---\n# T\n\n'
LISTS = (
    "- Power is lost\n- The disk is full\n  - Logs were {never} rotated\n\n"
    "1. Notice the failure\n2. Elect a new leader\n\n"
    "| Servers | Majority |\n|---|---|\n| 3 | 2 |"
)
WITHOUT_FORMATTING = (
    "Why leaders fail\nA leader can stop for “many” reasons – power, disks, people.\n"
    "A small server costs $5 a month and a large one $40 a month.\n"
    "•\tPower is lost\n•\tThe disk is full\no\tLogs were never rotated\n"
    "1)\tNotice the failure\n2)\tElect a new leader\nServers\tMajority\n3\t2\n"
    "\tAn indented paragraph, as typed with the Tab key."
)


@pytest.fixture
def convert(as_user, instructor):
    client = as_user(instructor)

    def convert(data, name):
        file = SimpleUploadedFile(name, data if isinstance(data, bytes) else data.encode())
        return client.post("/lessons/document/upload/", {"file": file}).json()

    return convert


def shown(markdown):
    text = parse(HEAD + markdown)
    assert text.problems == []
    return "".join(getattr(part, "html", "") for part in text.parts)


def test_words_clipboard_keeps_its_headings_lists_tables_and_emphasis(convert):
    assert convert(documents.WORD_CLIPBOARD, "clipboard.html")["text"] == (
        "## Why leaders fail\n\nA leader can stop for **many** reasons, and a server costs "
        "\\$5 or \\$40.\n\n" + LISTS.format(never="*never*")
    )


@pytest.mark.parametrize("encoding", ["utf-8", "utf-8-sig", "utf-16", "cp1252"])
def test_text_without_formatting_gets_its_structure_back(convert, encoding):
    sent = WITHOUT_FORMATTING.replace("\n", "\r\n").encode(encoding)
    assert convert(sent, "notes.txt")["text"] == (
        "## Why leaders fail\n\nA leader can stop for “many” reasons – power, disks, people.\n\n"
        "A small server costs \\$5 a month and a large one \\$40 a month.\n\n"
        + LISTS.format(never="never")
        + "\n\nAn indented paragraph, as typed with the Tab key."
    )


def test_a_tab_at_the_start_is_an_empty_corner_or_an_indent():
    assert to_markdown(plain.to_html("\tReads\nn1\t3\n\tAs measured")).text == (
        "|  | Reads |\n|---|---|\n| n1 | 3 |\n\nAs measured"
    )


def test_lines_that_a_pdf_broke_are_joined():
    broken = "A leader sends heartbeats to every follower, so that\nnone starts an election.\nNext."
    assert to_markdown(plain.to_html(broken)).text == broken.replace("t\nn", "t n").replace(
        "\n", "\n\n"
    )


def test_google_docs_is_not_all_bold_and_a_picture_elsewhere_is_marked_and_not_fetched(convert):
    answer = convert(documents.GOOGLE_CLIPBOARD, "clipboard.html")
    assert answer["text"] == (
        "## Quorums\n\nAsk a **majority** of [*them*](https://raft.github.io/)\n\n"
        f"- Reads\n  - Stale ones\n\n![A ring](media:{MediaFile.objects.get().name})\n\n"
        "(Missing picture)"
    )
    assert "A picture is missing" in answer["remarks"][0]


def test_a_word_file_brings_its_pictures_captions_and_footnotes(convert):
    answer = convert(documents.docx(), "Leaders.DOCX")
    label = re.search(r"\[\^note-\w+\]", answer["text"])[0]
    assert answer["text"] == (
        "## Why leaders fail\n\n## Causes\n\n"
        f"A leader can **stop** for \\$5, says [*the paper*](https://raft.github.io/){label}\n\n"
        "1. Power\n   - A fuse\n2. Disks\n\n| Servers | Majority |\n|---|---|\n| 3 | 2 |\n\n"
        f'![Three servers](media:{MediaFile.objects.get().name} "The first design")\n\n'
        f"{label}: Ongaro, 2014."
    )
    assert answer["remarks"] == []
    assert "Ongaro" in shown(answer["text"])


def test_what_a_lesson_cannot_show_is_named(convert):
    answer = convert(documents.docx(image=b"\1\0\0\0 EMF"), "a.docx")
    assert "(Missing picture: Three servers The first design)" in answer["text"]
    assert "not a picture" in answer["remarks"][0]


@pytest.mark.parametrize(
    ("data", "said"),
    [
        (b"\xd0\xcf\x11\xe0\xa1\xb1", "old Word document"),
        (b"{\\rtf1", "RTF"),
        (documents.zipped({"content.xml": "<a/>"}), "not a Word document"),
        (documents.docx()[:-200], "damaged"),
        (documents.zipped({"word/document.xml": "<w:"}), "damaged"),
        (documents.zipped({"word/document.xml": '<!DOCTYPE a [<!ENTITY b "c">]><a/>'}), "entities"),
        (documents.zipped({"word/document.xml": b" " * 9_000_000}), "too long"),
        (documents.picture(), "Use a .docx"),
        (b" ", "no text"),
    ],
    ids=lambda one: one if isinstance(one, str) else "",
)
def test_a_file_that_cannot_be_read_is_refused_with_the_cause(convert, data, said):
    assert said in convert(data, "a.docx")["text"]


def test_an_archive_is_not_unpacked_beyond_the_limit(convert):
    assert "more than 60 MB" in convert(documents.docx(image=bytes(60 * 2**20)), "a.docx")["text"]


@pytest.mark.parametrize(
    ("html", "markdown"),
    [
        ("<b>Note:</b>then", "**Note**:then"),
        ("<b>a <i>b</i></b> x<sup>2</sup> 1<sup>st</sup>", "**a** ***b*** x² 1st"),
        ("<p>1. Not a list</p><p>:::{lab} raft</p>", "1\\. Not a list\n\n\\:::{lab} raft"),
        ('<a href="javascript:x">a</a> <a href="#_Toc1">b</a>', "a b"),
        ("<h1>A</h1><h4>B</h4><h5>C</h5><h1>D</h1>", "## A\n\n### B\n\n**C**\n\n## D"),
        ('Look!<a href="https://a.example/(b)">c</a>', "Look\\![c](https://a.example/%28b%29)"),
        ("<p>a<br>b<br><br>c<br></p>", "a\\\nb\n\nc"),
        ("<span style='font-family:Consolas'>a_b*</span> voted_for", "`a_b*` voted_for"),
        ("<pre>a\n  *b*</pre>", "```\na\n  *b*\n```"),
        ("<table><tr><td><p>Boxed</p></td></tr></table>", "Boxed"),
        (
            "<table><tr><td rowspan=2>a|<td colspan=2>b<tr><td>c<td><p>d<p>e</table>",
            "| a\\| | b |  |\n|---|---|---|\n|  | c | d<br>e |",
        ),
        (
            "<table><tr><td><b>read<br>write</b><br><td><ul><li>a<li>&lt;br></ul></table>",
            "| **read**<br>**write** | • a<br>• \\<br> |\n|---|---|",
        ),
        (  # code in Word
            "<p>So:</p><p style='font-family:Consolas'># renew\r\nearly</p>\r\n<p>&nbsp;</p>"
            "<p><span style='font-family:Consolas'>&nbsp;&nbsp;&nbsp; __send__(a)</span></p>",
            "So:\n\n```\n# renew early\n\n    __send__(a)\n```",
        ),
        (  # Word for the web
            '<div><p role="heading" aria-level="1">A</p></div>'
            '<div><ol start="1"><li data-aria-level="1"><p>b</p></li></ol></div>'
            '<div><ul><li data-aria-level="2"><p>c</p></li></ul></div>'
            '<div><ol start="2"><li data-aria-level="1"><p>d</p></li></ol></div>',
            "## A\n\n1. b\n   - c\n2. d",
        ),
    ],
)
def test_html_becomes_the_markdown_that_means_the_same(html, markdown):
    assert to_markdown(html).text == markdown


def test_a_long_table_list_or_paragraph_stays_within_the_limits():
    sentences = [f"Sentence number {n} is here." for n in range(300)]
    html = f"<p>{' '.join(sentences)}</p><ul><li>{'<li>'.join(sentences)}</ul>"
    html += f"<table><tr><td>{'<td>x<tr><td>'.join(sentences)}</table>"
    assert shown(to_markdown(html).text).count("Sentence number 299 is") == 3


@settings(max_examples=60, deadline=None)
@given(st.lists(st.sampled_from([*"*_`[]()<>#$|\\!-+=:~&;{}^ a1.", "amp", "{#a}"]), max_size=12))
def test_pasted_words_are_never_read_as_markup(signs):
    words = " ".join("".join(signs).split())
    assume(not re.search(r"\\\(.+\\\)|\\\[.+\\\]|\$\$.+\$\$", words))  # a formula
    html = shown(to_markdown(f"<p>{escape(words)}</p>").text)
    assert unescape(html.strip().removeprefix("<p>").removesuffix("</p>")) == words
