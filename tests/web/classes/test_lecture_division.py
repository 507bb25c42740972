"""What is too large for a slide is divided, and nothing is lost on the way."""

import re

import pytest

from academy.lectures import screenfuls
from academy.lectures.diagram_parts import HEIGHT_MAX, WIDTH_MAX, Window, list_windows
from academy.lectures.slides import make_slides
from lessons.content.layout import lay_out_pages

WORDS = [f"w{n}x" for n in range(300)]
ROWS = [WORDS[start : start + 12] for start in range(0, len(WORDS), 12)]


def make_deck(body):
    source = f'---\nid: "9.1"\ntitle: T\n---\n# T\n\n## T {{#t}}\n\n{body}\n'
    return make_slides(lay_out_pages(source, frozenset())["t"], {})


def write_table(rows):
    return "\n".join(f"|{'|'.join(row)}|" for row in [rows[0], ["-"] * len(rows[0]), *rows[1:]])


@pytest.mark.parametrize(
    "body",
    [
        " ".join(WORDS),
        "".join(f"- {word}\n" for word in WORDS),
        "- parent\n" + "".join(f"  1. {word}\n" for word in WORDS),
        "> " + "<&. ".join(WORDS),
        "```\n" + " <b>\n".join(WORDS) + "\n```",
        "```\n" + "\n".join(" ".join(WORDS[n : n + 30]) for n in range(0, 300, 30)) + "\n```",
        write_table(ROWS),
        write_table([[word] for word in WORDS]),
    ],
    ids=["paragraph", "list", "nested", "quote", "code", "long lines", "table", "column"],
)
def test_a_long_block_becomes_several_slides_with_all_its_words(body):
    slides = make_deck(body)[1:-1]
    shown = [re.findall(r"w\d+x", slide.html) for slide in slides]
    assert len(slides) > 1 and all(shown)
    assert {word for words in shown for word in words} == set(WORDS)
    for slide in slides:
        assert len(re.findall("<li|<tr|\n", slide.html)) <= screenfuls.LINES + 1
        assert "<b>" not in slide.html


def test_a_numbered_list_keeps_counting_and_a_table_repeats_its_head_and_first_column():
    assert '<li value="22">' in make_deck("3. a\n" + "1. a\n" * 19)[-2].html
    last = make_deck(write_table(ROWS))[-2].html
    assert all(word in last for word in (ROWS[0][0], ROWS[0][-1], ROWS[-1][0], ROWS[-1][-1]))


def test_a_long_formula_breaks_before_an_operator():
    _, slide, _ = make_deck(f"So\n$${' + '.join(['abcde'] * 12)}$$ holds.")
    assert re.findall(r"<math[^>]*><(\w+)", slide.html) == ["mi", "mo"]
    assert "holds" in slide.notes and "holds" not in slide.html


def test_a_paragraph_is_a_note_of_the_slide_above_unless_it_leads_into_the_next():
    table = write_table([["a"], ["b"]])
    slides = make_deck(f"One.\n\n- x\n\nTwo.\n\n{table}\n\nThree:\n\n- y\n\n### Empty\n")
    assert [(slide.kind, re.sub("<.*?>", "", slide.notes)) for slide in slides[1:-1]] == [
        ("text", "One.Two."),
        ("table", ""),
        ("text", "Three:"),
        ("heading", ""),
    ]


@pytest.mark.parametrize(("width", "height", "head"), [(300, 1400, 96), (2500, 900, 0)])
def test_the_parts_of_a_diagram_cover_it(width, height, head):
    whole = Window(width=width, height=height)
    parts = [window for window in list_windows(whole, head) if window != whole]
    assert all(part.width <= WIDTH_MAX and part.full_height <= HEIGHT_MAX for part in parts)
    for x in range(0, width, 20):
        for y in range(head, height, 20):
            assert any(0 <= x - p.left < p.width and 0 <= y - p.top < p.height for p in parts)
