"""Questions by form: a block and its fields say the same, whatever is typed into them."""

import json
from datetime import date

import pytest

from academy.learning import reviews
from lessons.authoring import checklist
from lessons.content.text import parse
from lessons.item_bank import question_store
from lessons.progress import tracking
from lessons.publishing import revisions
from lessons.questions import registry, written
from lessons.questions.written import Written
from tests.quiz_source import ESSAY, QUIZ, TRUTH, UPLOAD, VOTES, quiz_of
from tests.web.course.course_text import LESSONS

AWKWARD = ":key: value\n- [a link](https://example.org)\n- {x} y\n1. {a} b\n:::\n::::\nThe end."
CONCEPT = "\n:::{concept} split-brain-drill\n:name: Fire drill\nTwo *leaders* on purpose.\n:::\n"


def meaning(question):
    items = [(one.id, one.html, one.feedback_html, one.pair_html) for one in question.items]
    told = (question.points, question.concepts, question.pool, question.why, question.rule)
    return question.spec, question.key, question.prompt_html, items, told


def through_the_form(question):
    again, problems = question_store.read_block(
        written.block(written.read(question.uid, question.source))
    )
    assert problems == []
    return again


@pytest.fixture
def ask(as_user, instructor):
    client = as_user(instructor)
    return lambda what, **fields: client.post(
        f"/lessons/questions/{what}/", {"number": "9.1", **fields}
    )


@pytest.mark.slow
def test_every_question_of_the_course_comes_out_of_its_form_unchanged():
    questions = [one for file in LESSONS for one in file.text.questions]
    assert len(questions) > 200
    for question in questions:
        assert meaning(through_the_form(question)) == meaning(question), question.uid


@pytest.mark.parametrize("kind", ["single", "matching", "ordering"])
def test_no_text_is_taken_for_the_syntax_around_it(kind):
    texts = ["`ls | wc`", "a |", "two\nlines"]
    rows = [
        {"mark": "x" * (n == 0), "text": text, "answer": text, "feedback": "x | y"}
        for n, text in enumerate(texts)
    ]
    options = {"type": kind, "points": "1", "why": "One\n:type: short"}
    block = written.block(Written(uid="q", options=options, prompt=AWKWARD, rows=rows))
    question, problems = question_store.read_block(block)
    assert (problems, question.type) == ([], kind)
    assert question.prompt_html.startswith("<p>:key: value") and "The end." in question.prompt_html
    assert question.items[0].html == "<p><code>ls | wc</code></p>\n"
    assert [(one.text, one.feedback) for one in question.items] == [
        (text.replace("\n", " "), "x | y") for text in texts
    ]


def test_a_form_takes_numbers_as_people_type_them(ask):
    def checked(rows, **options):
        question = {"uid": "q", "options": options, "prompt": "Why?", "rows": rows}
        return ask("check", question=json.dumps(question)).json()

    essay = checked([{"points": one, "text": "Cause"} for one in ("2,5", ".25")], type="essay")
    assert essay["problems"] == [] and ":points: 2.75\n" in essay["text"]
    number = checked([{"mark": "x", "text": "4"}], type="numeric", points="1,5", atol="0,05")
    assert number["problems"] == [] and ":points: 1.5\n:atol: 0.05\n" in number["text"]
    unclear = checked([{"points": "1,500", "text": "Cause"}], type="essay")
    assert "The points of the criterion “Cause” cannot be read." in " ".join(unclear["problems"])


def test_items_can_share_a_match():
    rows = [
        {"text": t, "answer": a} for t, a in (("Raft", "CP"), ("Paxos", "CP"), ("Dynamo", "AP"))
    ]
    options = {"type": "matching", "points": "1"}
    question, _ = question_store.read_block(
        written.block(Written(uid="q", options=options, prompt="?", rows=rows))
    )
    assert len(question.spec["right"]) == 2
    assert (
        question_store.get_question_type(question)
        .grade(question, {}, question.key["pairs"])
        .fraction
        == 1
    )


def test_every_type_has_a_form_and_a_preview_without_the_key(ask, lesson_source):
    more = {
        "challenge": ":lab: raft\n:challenge: elect-after-crash",
        "predict": ":lab: raft\n:script: 2s crash-leader\n:measure: leader at 4s",
        "puzzle": ":lab: raft\n:puzzle: two-leaders",
        "exercise": ":exercise: echo",
        "mutant": ":exercise: counter",
        "design": ":brief: ticket-sale",
        "oncall": ":incident: shop\n:mark: diagnosis",
    }
    bug = ask("check", question=json.dumps({"options": {"type": "bug"}})).json()
    more["bug"] = f":bug: {bug['form']['fields'][0]['choices'][1][0]}"
    known = parse(lesson_source(extra=QUIZ + quiz_of(TRUTH, ESSAY, UPLOAD))).questions
    sources = {one.type: one.source for one in known}
    sources |= {kind: f":type: {kind}\n:points: 1\n{own}\nWhat?\n" for kind, own in more.items()}
    assert sources.keys() == registry.types().keys()
    for kind, source in sources.items():
        question = ask("open", uid="q-1", content=source).json()["question"]
        checked = ask("check", question=json.dumps(question)).json()
        assert checked["problems"] == [] and checked["form"]["about"], kind
        assert 'id="sample-prompt"' in checked["preview"], kind
        for secret in ("answer-key", "Two majorities", "Names the cause"):
            assert secret not in checked["preview"], kind


def test_a_new_question_never_gets_an_id_that_has_answers(ask, lesson_source):
    revisions.take_file(lesson_source(extra=quiz_of(VOTES.replace("q-votes", "q-9-1-1"))))
    revisions.take_file(lesson_source())
    assert ask("open", source=":::{question} q-9-1-2\n").json()["free_uid"] == "q-9-1-3"


def test_a_line_that_no_field_holds_is_not_lost(ask):
    refused = ask("open", uid="q", content=":type: single\nWhich?\n- [x] {a} A\nStray words\n")
    assert refused.status_code == 422 and "'Stray words'" in refused.json()["text"]
    for broken in ("", "[]", '{"rows": [1]}', '{"options": {"type": "oral"}}'):
        assert ask("check", question=broken).status_code == 422


@pytest.mark.parametrize("what", ["open", "check", "bank/upload", "bank/compose", "bank/export"])
def test_only_authors_use_the_forms(what, client, as_user, alice):
    for stranger in (client, as_user(alice)):
        assert stranger.post(f"/lessons/questions/{what}/", {"number": "9.1"}).status_code == 403


def test_a_concept_of_ones_own_is_on_the_learners_path(db, lesson_source, as_user, alice):
    asked = quiz_of(VOTES.replace("majority", "split-brain-drill", 1))
    lesson, _ = revisions.take_file(lesson_source(extra=CONCEPT + asked))
    tracking.mark_lesson_read(alice, lesson)
    hers = as_user(alice)
    assert [one.name for one in hers.get("/path/").context["summary"].concepts] == ["Fire drill"]
    assert "Fire drill" in hers.get("/progress/").text
    due = reviews.Due(day=date.min, topic="split-brain-drill", uid="q-votes")
    assert reviews.Offer(due=[due]).topics == ["Fire drill"]


def test_a_lesson_defines_a_concept_of_its_own(lesson, lesson_source, instructor, client):
    asked = quiz_of(VOTES.replace("majority", "split-brain-drill", 1), TRUTH)
    assert "no concept" in checklist.check_lesson(lesson, lesson_source(extra=asked)).errors[0].what
    source = lesson_source(extra=CONCEPT + asked)
    assert checklist.check_lesson(lesson, source).errors == ()
    revisions.publish_edit(lesson, source, author=instructor, base=1)
    page = client.get("/concepts/split-brain-drill/").text
    assert "Two <em>leaders</em>" in page and "#second-idea" in page and "check-9-1" in page
    for address in ("/lessons/9.1/", "/concepts/", "/search/?q=fire+drill"):
        assert "/concepts/split-brain-drill/" in client.get(address).text, address
    assert 'href="?concept=split-brain-drill#list"' in client.get("/concepts/map/?lesson=9.1").text
    other = revisions.take_file(lesson_source("9.2"))[0]
    [twice] = checklist.check_lesson(other, lesson_source("9.2", extra=CONCEPT)).errors
    assert "Lesson 9.1 already has" in twice.what
    revisions.publish_edit(lesson, lesson_source(), author=instructor, base=2)
    assert client.get("/concepts/split-brain-drill/").status_code == 404
