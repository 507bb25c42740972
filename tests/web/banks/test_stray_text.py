"""What is not meant for students stays out of an imported question, or its teacher is told."""

import io
from pathlib import Path

import pytest
import xlsxwriter

from lessons.exchange import preview, reading

PITFALLS = Path(__file__).parent / "pitfalls"
WHO, WHERE = "Who?\nA. Me\nB. You\nAnswer: A\n", "Where?\nA. Here\nB. There\nAnswer: B\n"


def read(source):
    """`source` is a file's name, its text or its bytes."""
    if isinstance(source, str):
        source = source.encode() if "\n" in source else (PITFALLS / source).read_bytes()
    return reading.read(source, lambda data, name: name)


def list_texts(source):
    """All that students can see of each question, with an asterisk before its key."""
    return [
        [
            entry.words,
            *("*" * bool(row["mark"]) + row["text"] for row in entry.written.rows),
            *filter(None, [entry.written.options.get("why")]),
        ]
        for entry in read(source).entries
    ]


@pytest.mark.parametrize(
    ("name", "questions"),
    [
        (
            "notes-after-key.txt",
            [
                ["What orders events?", "*A clock", "A cache"],
                ["What hides a slow replica?", "A lock", "*A hedge"],
            ],
        ),
        (
            "glued-number.txt",
            [
                ["Who appends entries?", "*The leader", "A learner"],
                ["What ends a lease?", "*Time", "A read"],
            ],
        ),
        ("html-as-plain.xml", [["How many of five are a majority?", "*3"]]),
        ("commented-out.txt", [["Who votes?", "*Followers", "Clients"]]),
        ("markdown-in-word.docx", [["What makes a retry safe?", "A timeout", "*Idempotence"]]),
        ("numbered-empty-rows.csv", [["What is replicated?", "*The log", "The clock"]]),
    ],
)
def test_a_file_gives_clean_questions(name, questions):
    assert list_texts(name) == questions


@pytest.mark.parametrize(
    "aside",
    ["Teacher's note: too easy", "Source: the book", "Part B: Places", "## Places", "<!-- Old -->"],
)
@pytest.mark.parametrize("layout", ["{}{}\n{}", "{}\n{}\n\n{}", "1. {}\n{}\n\n2. {}"])
def test_a_line_between_questions_is_left_out_and_named(aside, layout):
    source = layout.format(WHO, aside, WHERE)
    assert list_texts(source) == list_texts(WHO + WHERE)
    assert aside.removeprefix("## ") in read(source).remarks[0]


@pytest.mark.parametrize(
    "source",
    [
        f"1. {WHO.strip()} 2. {WHERE}",
        f"Q1: {WHO.strip()} Q2: {WHERE}",
        WHO.replace("Me", "Me <!-- right -->") + WHERE,
        f"1. {WHO}2. {WHERE}".replace("Who?", "Who?\nTODO: reword"),
    ],
)
def test_what_shares_a_line_or_a_question_is_taken_apart(source):
    assert list_texts(source) == list_texts(WHO + WHERE)


def test_a_heading_does_not_join_the_explanation_above_it():
    assert list_texts(f"1. {WHO}Explanation: So.\n\nSection 2\n\n2. {WHERE}")[0][-1] == "So."


def test_what_only_looks_stray_is_kept():
    source = f"1. Is <!-- a --> shown?\n*a) <!-- b -->\nb) As in step 2. Then stop\n2. {WHERE}"
    prompt, first, second = list_texts(source)[0]
    assert (prompt, second) == ("Is <!-- a --> shown?", "As in step 2. Then stop")
    assert "!-- b --" in first


@pytest.mark.parametrize(
    ("source", "note"),
    [
        (f"{WHO}\nMost got this wrong.\n\n{WHERE}", "begins with “Most got this wrong.”"),
        (f"{WHO}Most got this wrong.\n{WHERE}", "begins with “Most got this wrong.”"),
        (WHO.replace("Who?", "<p>Who?</p>"), "will see HTML such as <p>"),
        ("named-letters.txt", "by their letters"),
        (WHO.replace("You", "All of the above but (a) and (c)"), "by their letters"),
        (WHO.replace("You", "Same as option A"), "by their letters"),
        ("Who votes?\n1) Clients\n2) Followers\n3) Leaders\n*4) Both 2 and 3\n", "their numbers"),
        ("Question,1,2,3,Answer\nWho?,We,They,Options I and II,We\n", "their numbers"),
        ("unread-points.csv", "“#REF!” are not a number"),
        (f"1. {WHO}Points: 1/2\n", "“1/2” are not a number"),
        ("Question,A,B,Answer\nSum?,4,#DIV/0!,A\n", "#DIV/0!"),
    ],
)
def test_a_doubt_becomes_a_note(source, note):
    assert note in read(source).entries[-1].problems[0]


def test_an_error_in_a_workbooks_points_becomes_a_note():
    data = io.BytesIO()
    with xlsxwriter.Workbook(data) as workbook:
        sheet = workbook.add_worksheet()
        for n, row in enumerate([["Question", "Answer", "Points"], ["Sum?", 4, 2], ["Rest?", 1]]):
            sheet.write_row(n, 0, row)
        sheet.write_formula("C3", "=#REF!", None, "#REF!")
    assert [len(entry.problems) for entry in read(data.getvalue()).entries] == [0, 1]


@pytest.mark.parametrize("key", ["4.2e-19", "4.2 x 10^-19", "4.2 × 10⁻¹⁹"])
def test_a_key_in_scientific_notation_is_a_number(key):
    [entry] = read(f"1. How likely?\nAnswer: {key}\n").entries
    assert (entry.written.type, preview.describe_key(entry)) == ("numeric", "4.2e-19")
