"""Every format passes the same check. PRIVATE must not reach readers, and Public must."""

import json
import re
from html import escape
from pathlib import Path

import pytest

from lessons.authoring.first_texts import write_source
from lessons.content.text import parse
from lessons.conversion import archives
from lessons.pasting import gate, omissions
from lessons.pasting.documents import convert
from lessons.pasting.private_titles import judge_title
from lessons.slides import reading
from lessons.slides.importing import write_slides
from tests import documents
from tests.documents import paragraph, run
from tests.slide_pdfs import WHITE, pdf, slide, words

FOLDER = Path(__file__).with_name("uploads")
STYLE = '<w:style w:type="paragraph" w:styleId="Solution"><w:name w:val="Solution"/></w:style>'


@pytest.fixture(autouse=True)
def small_pictures(monkeypatch):
    monkeypatch.setattr(reading, "WIDTH_PX", 200)


def read(data, name):
    data = data.encode() if isinstance(data, str) else data
    return (
        write_slides(reading.read_deck(data)).document if name == "a.pdf" else convert(data, name)
    )


def tick_all(text, left_out):
    """From the last to the first, so that each has to find its place among the others."""
    for id in reversed(range(len(left_out))):
        [place] = (one for one in omissions.locate(text, left_out) if one.id == id)
        text = omissions.toggle(text, place)
    return text


def check(document, written):
    """Also that the ticks restore the order of the file, and that unticking undoes them."""
    assert "PRIVATE" not in repr(document)
    assert document.text.count("Public") == written.count("Public")
    source = write_source("9.1", "T", f"{document.text}\n")
    whole = tick_all(source, document.omissions)
    assert re.findall("Public|PRIVATE", whole) == re.findall("Public|PRIVATE", written)
    assert not parse(source).problems and not parse(whole).problems
    assert tick_all(whole, document.omissions) == source


def write_markdown(sections):
    return "\n\n".join(f"## {title}\n\n" + "\n\n".join(lines) for title, *lines in sections)


def write_html(sections):
    return "".join(
        f"<h2>{escape(title)}</h2>" + "".join(f"<p>{line}</p>" for line in lines)
        for title, *lines in sections
    )


def write_word(sections):
    body = "".join(
        paragraph(title, "berschrift1") + "".join(map(paragraph, lines))
        for title, *lines in sections
    )
    return documents.docx(body)


def write_notebook(sections):
    cells = [{"cell_type": "markdown", "source": write_markdown([one])} for one in sections]
    return json.dumps({"cells": cells})


FORMATS = {
    "a.md": write_markdown,
    "a.html": write_html,
    "a.docx": write_word,
    "a.ipynb": write_notebook,
    "a.txt": lambda sections: "\n\n".join("\n".join(one) for one in sections),
    "a.pdf": lambda sections: pdf(*(slide(*one) for one in sections)),
}
SECTIONS = [
    ["Exercise 1", "Public: how many keys move to the new node?"],
    ["Solution to Exercise 1", "PRIVATE one n-th of them, on average."],
    ["A solution that scales", "Public: give each node many positions."],
    ["Instructor notes", "PRIVATE this is on the midterm."],
    ["Reads", "Note: Public, reads may be stale."],
    ["Answer key", "PRIVATE first B and then C."],
]


@pytest.mark.parametrize("name", FORMATS)
def test_private_sections_start_unticked_in_every_format(name):
    document = read(FORMATS[name](SECTIONS), name)
    check(document, str(SECTIONS))
    assert len(document.omissions) == 3 and "left out" in document.remarks[0]


@pytest.mark.parametrize("name", sorted(FORMATS.keys() - {"a.pdf"}))
def test_labelled_paragraphs_start_unticked_in_every_format(name):
    lines = ["Public: and seven nodes?", "Answer: PRIVATE three.", "Speaker notes: PRIVATE pause."]
    sections = [["Quorums", *lines, "Note: Public, reads may be stale."]]
    check(read(FORMATS[name](sections), name), str(sections))


@pytest.mark.parametrize(
    ("name", "omitted"),
    [("labelled-paragraphs.md", 3), ("solution-slides.pdf", 2), ("title-panel.pdf", 0)],
)
def test_files_as_their_programs_save_them(name, omitted):
    document = read((FOLDER / name).read_bytes(), f"a{Path(name).suffix}")
    assert "PRIVATE" not in document.text and len(document.omissions) == omitted
    assert "Public" not in str([one.source for one in document.omissions])
    assert document.text.count("Public") >= 3


@pytest.mark.parametrize("path", sorted(FOLDER.glob("doubts-*")), ids=lambda path: path.name)
def test_a_doubt_starts_unticked_and_takes_no_question_with_it(path):
    """SEC must not reach readers, and PUB must. A marked choice only loses its mark."""
    document = read(path.read_bytes(), f"a{path.suffix}")
    assert not re.findall(r"SEC\d+\b(?!-tick)|☑", document.text)
    left_out = [one.source for one in document.omissions]
    assert "SEC" in str(left_out) and "PUB" not in str(left_out)


@pytest.mark.parametrize(
    "title",
    [
        *("Solution", "ANSWERS", "3.2 Solutions", "Solution 4b", "Model answer", "✅ Answer:"),
        *("Exercise 2: solution", "Homework 1 Solutions", "Answers to the exercises", "Answer: 42"),
        *("Final exam answers", "Appendix B: Answer key", "Solution (Exercise 3)", "Musterlösung"),
        *("Solutions for week 3", "Marking scheme", "Teacher’s notes", "Presenter notes"),
        *("Notes for TAs", "For instructors only", "Hints (staff only)", "Solution – Question 2"),
    ],
)
def test_a_title_that_announces_private_material(title):
    assert judge_title(title)


@pytest.mark.parametrize(
    "title",
    [
        *("A solution that scales", "Solution: a quorum", "The solution", "Problem and solution"),
        *("Answer all questions", "Answering queries", "Solutions that failed", "Key", "Notes"),
        *("Solution space", "Solutions to split brain", "Course staff", "Instructor: Ada"),
        *("Conflict resolution", "Answer the following", "Do not share state", "Private keys"),
    ],
)
def test_an_ordinary_title(title):
    assert not judge_title(title)


@pytest.mark.parametrize(
    "notes",
    [
        "Public?\n\n**Solution.** PRIVATE:\n\n1. PRIVATE\n\n```\nPRIVATE\n```\n\nPublic",
        "Public?\n\n*Answer* — PRIVATE\n\nPublic",
        "Public?\nAnswer: PRIVATE. PRIVATE\n\nPublic",
        "Public?\n\nAnswer: B\n\nPublic\n\n**Answer: 42**\n\nPublic",
        "Public?\n\nAnswer 1) PRIVATE\n\nPublic",
        "Public\n\n```py\n# Solution\nPRIVATE\n```\n\n*Output:*\n\n```\nPRIVATE\n```\n\nPublic",
        "\\section{Solutions}\nPRIVATE\n\nPRIVATE\n\n\\section{Public}",
        "Public\n\n\\textbf{Answer:} PRIVATE",
        "## Exercise 1\n\nPublic\n\nSolution: PRIVATE.\n\nThen PRIVATE.\n\nNote: Public",
        "## Design\n\nPublic\n\nSolution: PRIVATE.\n\nThen Public.",
        "Public? (Answer: PRIVATE) Public",
        "Public?\n\nNote: PRIVATE, most miss the answer.\n\nNote: Public",
        "Q1. Public?\nAnswer: PRIVATE.\nQ2. Public?\nAnswer: PRIVATE",
        "1. Public?\n\n   **Answer:** PRIVATE\n2. Public?\n   - Solution: PRIVATE\n3. Public",
        "Public\n\n- Answer: PRIVATE\n- Public",
        "Public\n\n> **Solution**\n>\n> PRIVATE\n\nPublic",
        "> Public?\n>\n> Answer: PRIVATE",
        "Public\n\n**Solution:**\n\nPRIVATE\n\nPRIVATE\n\n## Public",
        "Exercise 1: Public\n\nSolution:\n\nPRIVATE\n\nExercise 2: Public",
        "## A\n\n### B\n\n#### Solution\n\nPRIVATE\n\n#### Public",
        "## Quiz\n\nPublic\n\n## Solution: PRIVATE\n\n### PRIVATE\n\n## Public",
        "## Exercise 1\n\nPublic\n\n## Solutions\n\n## Exercise 1\n\nPRIVATE\n\n## Public",
        "| Question | Answer |\n|---|---|\n| Public | PRIVATE |",
        "| Task | Public |\n|---|---|\n| Solution | PRIVATE |\n| Public | a |",
        "| Problem | Solution |\n|---|---|\n| Public | Public |",
        "Public [below](#answers)\n\n## Answers\n\nPRIVATE[^a]\n\n[^a]: PRIVATE",
        "Answer: PRIVATE\n\nTA note: PRIVATE\n\nPublic",
        "[Instructor note] PRIVATE\n\nPublic\n\n<!-- PRIVATE -->\n\nPublic",
        "Answer: \\_\\_\\_\\_\n\nYour answer: Public",
        "`Answer: Public`\n\n```\nAnswer: Public\n```",
        "## Exercise 1\n\nPublic\n\n**Answer:** PRIVATE.\n\nPRIVATE\n\n## Public",
        "**Question 2**\n\nPublic\n\n**Answer:** PRIVATE.\n\n- PRIVATE\n\nPRIVATE\n\nQ3. Public",
        "Q1. Public?\nAnswer: PRIVATE.\n\nPRIVATE\n\nQ2. Public",
        "Public?\n\n**Answer:** PRIVATE.\n\nFirst, PRIVATE\n\nPublic",
        "## Quiz 1\n\n1. Public\n\nAnswer: PRIVATE\n\n2. Public\n\nAnswer: PRIVATE",
        "Instructor: Public\n\n[Instructor: PRIVATE]\n\nPublic [TA: PRIVATE] Public",
        "Public\n\n| Teacher notes |\n|---|\n| PRIVATE |\n\nPublic",
        "**Grading:** Public\n\n## Exercise 1\n\nPublic\n\n**Grading:** PRIVATE",
        "A: Public\n\nQ: Public?\nA: PRIVATE\n\nQ: Public?\nA: Public\nB: Public",
        "**Q1.** Public?\n\n**A1.** PRIVATE\n\n**Q2.** Public?\n\n## Model\n\nA1. Public",
        "Q1. Why?\n\n**Answer:** ______\n\nPublic\n\nAnswer: ____ Public\n\nA: ____\n\nPublic",
        "## The problem\n\nPublic, how do we agree?\n\n## The solution\n\nPublic",
        "## Quiz\n\nPublic\n\n## The solution\n\nPRIVATE\n\n## A solution that scales\n\nPublic",
        "Public?\n\n## Reading\n\nPublic\n\n## Hints and partial solutions\n\nPRIVATE",
        "Public?\n\n**A possible short answer.** PRIVATE\n\nJustify your answer: Public",
        "Public?\n\n*Outline of a solution*\n\nPRIVATE\n\n## Public",
        "Public?\n\nSketch of the solution:\n\nPRIVATE\n\n## Is there a better solution?\n\nPublic",
        "1. Public?\n\n**Solution**\n\nSo:\n\n1. PRIVATE\n\nPRIVATE\n\n3. Public",
        "Public\n\n> [!tip]- More\n> PRIVATE\n\n??? note\n\n    PRIVATE\n\nPublic",
        "Public\n\n::: {.callout-tip collapse=true}\nPRIVATE\n:::\n\nPublic",
        "Public\n\nNote: PRIVATE\n\nPRIVATE\n\n## Public\n\n---\n\n% PRIVATE\n\nPublic",
        "Answer the following: Public\n\n**Answers** are Public. The answer is Public.",
    ],
)
def test_a_passage_reaches_as_far_as_its_private_text(notes):
    check(read(notes, "a.md"), notes)


@pytest.mark.parametrize(
    "html",
    [
        "<p>Public</p><details><summary>Show answer</summary><p>PRIVATE</p></details><p>Public",
        '<p>Public</p><div class="instructor-note"><p>PRIVATE<p>PRIVATE</div><p>Public',
        "<p hidden>PRIVATE</p><p><b>Public</b></p><ul><li>Public</ul><p hidden>PRIVATE<p>Public",
        "<p>Public<aside class=notes>PRIVATE</aside><p>Public",
        "<p>Public?<br><b>Answer</b>: PRIVATE</p><p>Public",
        "<table><tr><td><p><b>Solution:</b> PRIVATE</table><p>Public",
    ],
)
def test_what_a_page_names_or_hides_can_be_brought_back(html):
    check(read(html, "a.html"), html)


def test_a_short_answer_in_plain_text_is_no_heading():
    text = "Exercise 1\nPublic, how many?\nSolution\nPRIVATE 2\nExercise 2\nPublic, and of seven?"
    check(read(text, "a.txt"), text)


def test_a_comment_in_word_can_be_brought_back():
    body = paragraph(run("Public") + '<w:r><w:commentReference w:id="1"/></w:r>')
    files = archives.unpack_archive(documents.docx(body + paragraph("Public")))
    comment = f'<w:comment w:id="1">{paragraph("PRIVATE")}</w:comment>'
    files["word/comments.xml"] = f"<w:comments {documents.NAMESPACES}>{comment}</w:comments>"
    check(read(documents.zipped(files), "a.docx"), "Public PRIVATE Public")


def test_a_style_of_word_names_its_text():
    body = paragraph("Public?") + paragraph("PRIVATE", "Solution") + paragraph(run("Public"))
    check(read(documents.docx(body, more_styles=STYLE), "a.docx"), body)


def test_only_the_steps_that_reveal_an_answer_start_unticked():
    asked = ["Quorums", "Public: how many?"]
    document = read(pdf(slide(*asked), slide(*asked, "Answer: PRIVATE"), slide("Reads")), "a.pdf")
    assert "PRIVATE" not in document.text and "Public" in document.text
    [steps, _] = parse(tick_all(write_source("9.1", "T", document.text), document.omissions)).parts
    assert len(steps.steps) == 1 and "PRIVATE" in steps.alt


def test_a_solution_ends_with_its_slide_and_those_that_continue_it():
    slides = [
        ["Exercise 1", "Public: how many?"],
        ["Exercise 1: Solution", "PRIVATE two"],
        ["(continued)", "PRIVATE of five"],
        ["Elections", "Public timeouts"],
        ["(continued)", "Public terms"],
    ]
    document = read(FORMATS["a.pdf"](slides), "a.pdf")
    check(document, str(slides))
    assert len(document.omissions) == 2


@pytest.mark.parametrize("label", ["**Answer:** ", "**Solution:**\n\n", "### Solution\n\n"])
def test_a_paragraph_after_an_answer_can_come_back_alone(label):
    asked = "## Exercise 1\n\nWhy?"
    document = read(f"{asked}\n\n{label}PRIVATE\n\n```\nPRIVATE\n```\n\nNow plot it.", "a.md")
    _, last = omissions.locate(document.text, document.omissions)
    assert omissions.toggle(document.text, last) == f"{asked}\n\nNow plot it."


def test_a_private_title_holds_back_the_whole_document():
    document = convert(
        b"# Instructor notes\n\nPRIVATE\n\n## Timing\n\nPRIVATE", "a.md", titled=True
    )
    check(document, "PRIVATE PRIVATE")


def test_a_paste_is_checked_without_the_text_around_it():
    own = "# T\n\nAnswer: Public\n\n:::{note}\nAnswer: Public\n:::"
    source = f"{own}\n\nPublic?\n\nAnswer: PRIVATE\n\nAnswer: Public\n"
    text, left_out = gate.screen_lines(source, 4, 10)
    assert text == source.replace("\n\nAnswer: PRIVATE", "")
    assert tick_all(text, left_out) == source


@pytest.mark.parametrize(
    ("edited", "expected"),
    [
        ("# T\n\nNew.\n\nWhy? Think.\n\nNext.\n", "Think.\n\nAnswer: a\n\nNext."),
        ("# T\n\nOther.\n\nNext.\n", "Other.\n\nAnswer: a\n\nNext."),
        ("# T\n\nOther.\n", "Other.\n\nAnswer: a\n"),
    ],
)
def test_an_omission_finds_its_place_in_an_edited_text(edited, expected):
    assert expected in tick_all(edited, read("Why?\n\nAnswer: a\n\nNext.", "a.md").omissions)


def test_the_comments_and_the_white_text_of_a_slide_can_be_brought_back():
    page = slide("Quorums", "Public text") + words("PRIVATE white", y=100, colour=WHITE)
    comment = "/Annots [<< /Subtype /Text /Rect [0 0 9 9] /Contents (PRIVATE pause) >>]"
    document = read(pdf(page, entries=comment), "a.pdf")
    check(document, "Public PRIVATE PRIVATE")
    assert [one.source.strip() for one in document.omissions] == ["PRIVATE white", "PRIVATE pause"]


def test_a_slide_that_marks_the_right_choice_starts_unticked():
    slides = [["Quorums", "Public text"], ["How many?", "One", "PRIVATE (correct)"]]
    check(read(FORMATS["a.pdf"](slides), "a.pdf"), str(slides))


def test_a_title_with_many_numbers_is_judged_at_once():
    assert judge_title("Versions " + "1.2." * 40 + "x") == ""


def test_a_formula_that_never_closes_hides_no_answer_from_the_gate():
    kept, _ = gate.screen_lines("$$ a\n\nAnswer: PRIVATE\n\n## Reads\n\n$$b$$", 0, 6)
    assert kept == "$$ a\n\n## Reads\n\n$$b$$"
