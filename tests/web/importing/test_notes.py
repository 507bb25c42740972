"""Notes in a text file: Markdown, outlines, and text that went through the wrong encoding."""

import pytest
from django.core.files.uploadedfile import SimpleUploadedFile

from lessons.authoring.creation import UploadForm
from lessons.content.pages import divide
from lessons.content.text import parse
from lessons.pasting.documents import convert
from lessons.pasting.mojibake import repair_text

OUTLINE = "🧠 WHAT IS IT?\nREPLICA = A COPY\n⚡ WHY KEEP ONE\n✔ Faster reads\n✔ Fewer outages\n"
LESSON = "## WHAT IS IT?\n\nREPLICA = A COPY\n\n## WHY KEEP ONE\n\n- Faster reads\n- Fewer outages"
LONG = "A holder that pauses for longer than its lease must not write again"
DEEP = "\n".join(" " * depth + "a" for depth in range(12))


def read(text):
    return convert(text.encode(), "notes.txt")


@pytest.mark.parametrize(
    ("notes", "expected"),
    [
        (OUTLINE, LESSON),
        ("STEPS: 1. Fail 2. Vote", "STEPS:\n\n1. Fail\n2. Vote"),
        ("## How\n1. Once\n\ta. Send\n\tb. Stop", "## How\n\n1. Once\n   1. Send\n   2. Stop"),
        ("QUEUES\n\nUse one.\n\nRETRIES\nWait.", "## QUEUES\n\nUse one.\n\n## RETRIES\n\nWait."),
        (
            "ONE: ❌ Slow MANY NODES: ✔ Fast ✔ Safe",
            "ONE:\n\n- ❌ Slow\n\nMANY NODES:\n\n- Fast\n- Safe",
        ),
        (
            "## [[Queues]]\r1. [[Shedding|Drop]]\r### Code\r`[[a]]`",
            "## Queues\n\n1. Drop\n\n### Code\n\n`[[a]]`",
        ),
        ("why\n\ta\n\t\tB: 1\n\tc", "why\n\n- a\n  - B: 1\n- c"),
        ("- a\n  - b\n     c\n- d", "- a\n  - b\n    - c\n- d"),
        ("# T\nwhy\n  a\n    b\n  1. c", "## T\n\nwhy\n\n- a\n  - b\n\n1. c"),
        (f"- {LONG}\n  goes on\n- b", f"- {LONG} goes on\n- b"),
        (f"He wrote:\n\n   {LONG}\n   and more.", f"He wrote:\n\n{LONG} and more."),
        ("So:\n\nif (a) {\n  b();\n}", "So:\n\n```\nif (a) {\n  b();\n}\n```"),
        ("1. a\n   a) b\n   b) c", "1. a\n   1. b\n   2. c"),
        (DEEP, f"```\n{DEEP}\n```"),
        ("## Cost\n$n^2$ and \\(k\\) in <b>", "## Cost\n\n$n^2$ and $k$ in \\<b>"),
    ],
)
def test_notes_get_their_headings_and_lists(notes, expected):
    assert read(notes).text == expected


def test_line_breaks_stay_unless_the_notes_are_wrapped():
    notes = "## Terms\nSLO: a goal\nSLI: a measure\n\n"
    assert "goal SLI" in read(notes).text
    assert "\nSLI" in read(notes + "Some words. " * 20).text


@pytest.mark.parametrize("number", [1252, 874, 1251])
def test_the_wrong_encoding_is_undone(number):
    signs = (
        bytes([byte]).decode(f"cp{number}", "ignore") or chr(byte) for byte in OUTLINE.encode()
    )
    document = read("".join(signs))
    assert document.text == LESSON
    assert f"read as Windows-{number}" in document.remarks[0]


def test_destroyed_symbols_are_reported_and_the_structure_stays():
    document = read(
        bytes(byte for byte in OUTLINE.encode() if not 0x80 <= byte <= 0xA0).decode("cp874")
    )
    assert document.text == LESSON
    assert "destroyed 4" in document.remarks[0]


@pytest.mark.parametrize("text", ["„Fuß“", "NÃO, SÃO", "âme, naïf, âge", "в в в", "โรงเรียน โต โมง"])
def test_real_text_is_not_repaired(text):
    assert repair_text(text) == (text, [])


def test_partly_damaged_text_is_only_reported():
    text, [remark] = repair_text("café and cafÃ©")
    assert text == "café and cafÃ©" and "left as it is" in remark


@pytest.mark.django_db
def test_uploaded_notes_become_a_lesson_with_a_page_for_each_chapter():
    notes = "".join(f"🌐 8.{n} — PART\n{OUTLINE}{'Some words. ' * 150}\n" for n in (1, 2))
    form = UploadForm("9.1", {}, {"file": SimpleUploadedFile("Replicas.txt", notes.encode())})
    assert form.is_valid()
    text = parse(form.source)
    assert not text.problems
    assert [page.title for page in divide(text)] == ["8.1 — PART", "8.2 — PART"]
