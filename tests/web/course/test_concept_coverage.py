"""What the course promises of its concepts, and what the lessons keep of it."""

import json
from io import StringIO

import pytest
from django.core.management import CommandError, call_command

from labs.runs import known_labs
from lessons.concepts import coverage, prerequisites
from lessons.content import concepts
from lessons.content.concepts import Concept
from lessons.content.text import parse
from tests.web.course.course_text import LESSONS


def concept(
    slug, needs=(), lesson="9.1", section="first", labs=(), name="", definition="What it is."
):
    return Concept(
        slug=slug,
        name=name or slug.title(),
        section=section,
        definition=definition,
        labs=labs,
        needs=needs,
        lesson=lesson,
    )


# --- the course keeps its word ---


@pytest.fixture(scope="module")
def texts():
    return {file.number: file.text for file in LESSONS}


@pytest.mark.slow
def test_every_concept_has_its_section_and_its_lab_in_its_lesson(texts):
    rows = coverage.build_rows(concepts.every(), texts, known_labs.slugs())
    assert [f"{row.concept.slug}: {hole}" for row in rows for hole in row.holes] == []


def test_needs_are_known_come_no_later_and_make_no_circle():
    assert list(prerequisites.check_needs(concepts.every())) == []


def test_every_promised_concept_is_there_with_its_lab():
    assert len(coverage.read_promises()) == 177
    assert list(coverage.check_promises(concepts.every(), coverage.read_promises())) == []


def test_the_front_matter_of_each_lesson_lists_its_concepts(texts):
    assert list(coverage.check_front_matter(concepts.every(), texts)) == []


def test_every_definition_is_words_and_formulas_that_can_be_read():
    from lessons.content.markdown import inline

    for one in concepts.every():
        html = inline(one.definition)
        assert html, one.slug
        assert "<code>\\" not in html, f"{one.slug} has a formula that cannot be read"
        assert 'href="#"' not in html, f"{one.slug} has a link that leads nowhere"


# --- what is found where it does not ---


def test_a_missing_section_and_a_missing_lab_are_holes(lesson_source):
    text = parse(lesson_source())
    mine = [
        concept("clock", section="nowhere", labs=("raft", "unwritten")),
        concept("drift", lesson="9.2"),
    ]
    first, second = coverage.build_rows(mine, {"9.1": text}, ["raft"])
    assert first.holes == [
        "lesson 9.1 has no section 'nowhere'",
        "lesson 9.1 does not show the lab 'raft'",
        "there is no lab 'unwritten'",
        "no question tests it",
    ]
    assert (first.heading, first.labs, first.absent, first.unknown) == (
        None,
        (),
        ("raft",),
        ("unwritten",),
    )
    assert second.holes == ["lesson 9.2 has no section 'first'", "no question tests it"]


def test_a_section_an_embedded_lab_and_a_question_are_none(lesson_source):
    asked = (
        "::::{quiz} q\n:::{question} q-1\n:type: short\n:points: 1\n:concepts: "
        "clock\nHow?\n\n- [x] A\n:::\n::::\n"
    )
    text = parse(lesson_source(extra="\n:::{lab} raft\n:name: here\nWords.\n:::\n\n" + asked))
    (row,) = coverage.build_rows([concept("clock", labs=("raft",))], {"9.1": text}, ["raft"])
    assert (row.holes, row.heading, row.labs, row.questions) == (
        [],
        "First idea",
        ("raft",),
        ("q-1",),
    )


@pytest.mark.parametrize(
    ("mine", "said"),
    [
        ([concept("a", ["b"]), concept("b", ["a"])], "Each of these needs the next"),
        ([concept("a", ["a"])], "Each of these needs the next"),
        ([concept("a", ["z"])], "a (9.1) needs z, which is not a concept."),
        (
            [concept("a", ["b"]), concept("b", lesson="9.10")],
            "a (9.1) needs b, which comes later, in 9.10.",
        ),
        ([concept("a"), concept("a", lesson="9.2")], "a appears twice, in 9.1 and 9.2."),
    ],
)
def test_wrong_needs_are_said(mine, said):
    found = list(prerequisites.check_needs(mine))
    assert len(found) == 1
    assert said in found[0]


def test_a_need_from_an_earlier_lesson_is_right():
    assert (
        list(
            prerequisites.check_needs(
                [concept("b", ["a"], lesson="9.10"), concept("a", lesson="9.9")]
            )
        )
        == []
    )


def test_where_list_and_files_part_is_said():
    promised = [
        coverage.Promise(lesson="9.1", slug="gone", lab=None),
        coverage.Promise(lesson="9.1", slug="moved", lab=None),
        coverage.Promise(lesson="9.1", slug="blind", lab="raft"),
        coverage.Promise(lesson="9.1", slug="kept", lab="raft"),
    ]
    mine = [
        concept("moved", lesson="9.2"),
        concept("blind"),
        concept("kept", labs=("raft",)),
        concept("new"),
    ]
    assert list(coverage.check_promises(mine, promised)) == [
        "gone is promised for lesson 9.1, and lessons/concepts/9.1.yaml does not have it.",
        "moved is promised for lesson 9.1 and is in 9.2.",
        "blind (9.1) is promised with the lab raft and names none.",
        "new (9.1) is not in lessons/concepts/slugs.txt.",
    ]


def test_a_front_matter_that_differs_is_said(lesson_source):
    text = parse(lesson_source().replace("minutes: 5", "minutes: 5\nconcepts: [b, a]"))
    same = [concept("b"), concept("a")]
    assert list(coverage.check_front_matter(same, {"9.1": text})) == []
    assert "the order of the concepts" in next(
        coverage.check_front_matter(same[::-1], {"9.1": text})
    )
    assert "differ: c." in next(coverage.check_front_matter([*same, concept("c")], {"9.1": text}))


# --- the command ---


def test_the_command_prints_what_each_concept_has():
    out = StringIO()
    call_command("concepts", "--json", stdout=out)
    found = json.loads(out.getvalue())
    assert set(found) == {promise.slug for promise in coverage.read_promises()}
    assert found["majority"] == {"lesson": "8.5", "section": "majority", "labs": ["raft"]} | {
        "questions": found["majority"]["questions"]
    }
    assert "q-8-5-size" in found["majority"]["questions"]
    assert found["materialised-views"]["labs"] == ["queries"]  # on a real PostgreSQL


def test_the_command_tells_readers_and_checks(monkeypatch):
    out = StringIO()
    call_command("concepts", stdout=out)
    assert "177 concepts. Labs that are missing:" in out.getvalue()
    call_command("concepts", "--check", stdout=out)
    assert "no problems" in out.getvalue()
    whole = concepts.every()
    stray = concept("stray", lesson="8.5", section="nowhere", labs=("rafft", "queries"))
    monkeypatch.setattr(concepts, "every", lambda: (*whole[:-1], stray))
    err = StringIO()
    with pytest.raises(CommandError, match="problems"):
        call_command("concepts", "--check", stdout=out, stderr=err)
    assert "stray: lesson 8.5 has no section 'nowhere'." in err.getvalue()
    assert "stray: there is no lab 'rafft'." in err.getvalue()
    assert f"has {whole[-1].slug}, which is not a concept." in err.getvalue(), "a topic has it"
    assert "stray: lesson 8.5 does not show the lab 'queries'." in err.getvalue()
