"""An imported key accepts what a student would type for it."""

import pytest

from lessons.content.text import parse
from lessons.exchange import composing, preview, reading
from lessons.exchange.entries import Layout
from lessons.questions import registry, value_answers

HEAD = '---\nid: "9.1"\ntitle: T\nlead: ""\nconcepts: []\n---\n# T\n\n'
FORMS = {
    "list": "1. {}\nAnswer: {}\n",
    "table": 'Question,Answer\n{},"{}"\n',
    "GIFT number": "::q::{} {{#{}}}\n",
    "Blackboard": "NUM\t{}\t{}\n",
}


def read_entry(text):
    [entry] = reading.read(text.encode(), lambda data, name: "a.png", Layout()).entries
    assert entry.is_ready, entry.problems
    return entry


def mark(entry, typed):
    chosen = [composing.Chosen(question=entry.written)]
    block, _ = composing.quizzes(chosen, exam=False, uids=iter(["q-a"]), names=iter(["check"]))
    [question] = parse(f"{HEAD}{block}\n").require("the import").questions
    kind = registry.type_of(question.type)
    return kind.match(question, kind.read(question, {}, {value_answers.VALUE_FIELD: [typed]}))[0]


@pytest.mark.parametrize("form", FORMS.values(), ids=FORMS)
@pytest.mark.parametrize(
    ("key", "right", "wrong"),
    [
        ("150 ms", ["150ms", "0.15 s", "150"], "150 s"),
        ("25%", ["25 %", "25"], "0.25"),
        ("86,400", ["86400", "86 400", "86,400"], "86.4"),
        ("1,5 GB", ["1500 MB", "1.5"], "15"),
        ("1.5 million", ["1,500,000", "1.5 million"], "1.5"),
        ("1 h 30 min", ["90", "1.5 h"], "30"),
        ("$1,200.50", ["1200.5", "$1200.50"], "1.2"),
        ("10k requests/s", ["10000", "600,000 requests per minute"], "10"),
        ("3 replicas", ["3", "three replicas"], "4"),
        ("2/3", ["2/3", "4/6"], "2"),
    ],
)
def test_a_key_is_read_as_a_students_answer(form, key, right, wrong):
    entry = read_entry(form.format("What is it?", key))
    assert [mark(entry, typed) for typed in (*right, wrong)] == [*[1] * len(right), 0]


@pytest.mark.parametrize(("key", "rounded"), [("1/3", "0.333"), ("0.666666666666667", "0.667")])
def test_a_fraction_is_rounded_as_with_variants(key, rounded):
    entry = read_entry(f"1. What share of the keys moves?\nAnswer: {key}\n")
    assert [mark(entry, typed) for typed in (key, rounded, rounded[:-1])] == [1, 1, 0]
    assert preview.describe_key(entry) == f"{rounded} ± 0.0005"
    assert entry.written.prompt.endswith("Round to 3 decimal places.")


@pytest.mark.parametrize("form", ["{} or {}", "{} / {}", "{} ({})", "XA, {} (or {})"])
def test_either_of_two_answers_is_right(form):
    entry = read_entry(f"1. Which protocol?\nAnswer: {form.format('2PC', 'two-phase commit')}\n")
    assert [mark(entry, typed) for typed in ("2PC", "two-phase commit", "Raft")] == [1, 1, 0]
    assert entry.problems[0].startswith("Each of these is accepted")


def test_a_short_answer_with_a_unit_becomes_a_number():
    entry = read_entry("::q::How long? {=150 ms =150ms =0.15 s}\n")
    assert len(entry.written.rows) == 1 and mark(entry, "0.15 seconds") == 1


@pytest.mark.parametrize("key", ["2PC", "404 Not Found", "24/7", "2f+1", "ONE", "10.0.0.1", "5G"])
def test_a_name_with_digits_stays_text(key):
    assert read_entry(f"1. What is it?\nAnswer: {key}\n").written.type == "short"


def test_the_preview_says_how_a_doubtful_separator_was_read():
    assert "Read as 86400" in read_entry("1. Why?\nAnswer: 86,400\n").problems[0].replace(",", "")


@pytest.mark.parametrize(
    ("choices", "expected"),
    [
        (["Raft", "Paxos", "A and B"], ["A) Raft", "B) Paxos", "C) A and B"]),
        (["Raft", "Zab", "Both (a) and (b)"], ["a) Raft", "b) Zab", "c) Both (a) and (b)"]),
        (["Server A", "Server B", "A and B"], ["Server A", "Server B", "A and B"]),
        (["A and B", "B and C", "A and C"], ["A and B", "B and C", "A and C"]),
    ],
)
def test_a_choice_that_names_others_by_letter_gets_letters(choices, expected):
    written = read_entry("1. Which?\na) {}\nb) {}\n*c) {}\n".format(*choices)).written
    assert [row["text"] for row in written.rows] == expected
    assert written.options["shuffle"] == "false"


@pytest.mark.parametrize(
    "key", ["150 ms ± 15", "150 ± 15 ms", "150 ms (+/- 15 ms)", "150 ms ± 10%", "150 ms ± 0.015 s"]
)
def test_a_key_keeps_its_tolerance(key):
    entry = read_entry(FORMS["list"].format("What is the latency?", key))
    assert preview.describe_key(entry) == "150 ± 15 ms"
    assert mark(entry, "150 ms") == mark(entry, "165") != mark(entry, "166")


@pytest.mark.parametrize(("key", "shown"), [("1 min 30 s", "90 s"), ("n ± 1", "n ± 1")])
def test_the_preview_shows_the_whole_key(key, shown):
    assert preview.describe_key(read_entry(FORMS["list"].format("What is it?", key))) == shown


def test_the_sum_of_a_tables_points_is_no_question():
    table = b"Question,Answer,Points\nHow many?,3,1.5\nTotal,5,2\nTotal,,3.5\n"
    assert list(map(preview.describe_key, reading.read(table, lambda *_: "").entries)) == ["3", "5"]
