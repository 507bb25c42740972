"""Questions and variants that an earlier release stored, some of them with a wrong key."""

import io
import json
from pathlib import Path

import pytest
from bs4 import BeautifulSoup
from django.core.management import CommandError, call_command
from django.utils import timezone

from academy.quizzes.models import QuizSchedule
from lessons.authoring import checklist
from lessons.item_bank import dealing, question_store
from lessons.models import Lesson, Question, QuestionVersion, Quiz
from lessons.publishing import revisions
from lessons.questions import registry
from lessons.questions.model import Unreadable
from tests import rule_cases
from tests.job_cases import work_off
from tests.quiz_source import quiz_of

EXAMPLES = Path(__file__).parent / "examples"
STORED = json.loads((EXAMPLES / "dealt-by-0.4.0.json").read_text())


def load(name):
    version = QuestionVersion(question=Question(uid="q"), source=STORED[name]["source"])
    return version, STORED[name]["dealt"]


def write_quiz(name):
    return quiz_of(f":::{{question}} q-own\n{STORED[name]['source']}:::\n")


@pytest.mark.parametrize(
    ("name", "answer"),
    [
        ("logarithm", "6"),
        ("tolerance", "5"),
        ("range", "10.667"),
        ("unit", "10.667"),
        ("coincidence", "6"),
        ("text", "round 6"),
        ("statement", "true"),
        ("choice", "b"),
    ],
)
def test_an_attempt_keeps_its_wrong_key_and_the_right_one_is_found(name, answer):
    version, dealt = load(name)
    asked = question_store.load_question(version, dealt)
    questions = (
        asked,
        dealing.correct_stored_key(version, dealt),
        dealing.load_correction(version, asked, dealt),
    )
    kind = registry.type_of(asked.type)
    assert [kind.grade(question, dealt, answer).fraction for question in questions] == [0, 1, 1]


@pytest.mark.parametrize("name", ["root", "nines", "large", "clock", "tiny choice", "sine"])
def test_a_key_that_is_only_written_differently_today_was_right(name):
    assert dealing.correct_stored_key(*load(name)) is None


def test_a_variant_without_its_right_choice_is_found_but_cannot_be_marked():
    version, dealt = load("missing choice")
    asked = dealing.correct_stored_key(version, dealt)
    with pytest.raises(Unreadable, match="'6', was not among the choices"):
        dealing.load_correction(version, asked, dealt)


def test_the_regrade_is_offered_and_reaches_finished_and_running_attempts(
    db, lesson_source, taught, instructor, alice, bob, as_user
):
    revisions.take_file(lesson_source(extra=write_quiz("logarithm")))
    school_class, dealt = taught(alice, bob), STORED["logarithm"]["dealt"]
    exam, client = rule_cases.set_exam(school_class), as_user(instructor)
    finished, running = (rule_cases.begin(exam, student) for student in (alice, bob))

    def find_offer():
        page = BeautifulSoup(
            client.get(f"/classes/{school_class.pk}/regrades/").text, "html.parser"
        )
        return page.select_one(".offer")

    assert not find_offer()
    for attempt in finished, running:
        attempt.items.update(dealt=dealt)
    rule_cases.finish(finished, own="6")
    assert rule_cases.read_grades(exam, alice) == [0]
    offer = find_offer()
    assert "earlier release" in offer.text
    url = offer.select("a")[-1]["href"]
    form = BeautifulSoup(client.get(url).text, "html.parser").select_one("form.modes")
    fields = {field["name"]: field["value"] for field in form.select("[type=hidden]")}
    preview = client.post(url, fields | {"mode": "new_key"}).url
    work_off("grading")
    client.post(f"{preview}apply/", {"reason": "The key was wrong."})
    rule_cases.finish(running, own="6")
    assert rule_cases.read_grades(exam, alice, bob) == [100, 100]
    assert finished.items.get().dealt == dealt
    assert not find_offer()
    QuizSchedule.objects.update(released_at=timezone.now())
    assert "Correct answer: <b>6</b>" in as_user(alice).get(f"/attempts/{finished.pk}/").text


def import_lesson(folder, source):
    (folder / "9.1.md").write_text(source)
    warnings = io.StringIO()
    call_command("content", "import", folder=folder, stdout=io.StringIO(), stderr=warnings)
    return warnings.getvalue()


@pytest.mark.parametrize("name", ["unseen-digits", "unseen-variable", "dashed-range"])
def test_a_doubt_stops_no_lesson(db, tmp_path, lesson_source, name):
    source = lesson_source(extra=quiz_of((EXAMPLES / f"{name}.md").read_text()))
    warnings = import_lesson(tmp_path, source)
    checks = checklist.check_lesson(Lesson.objects.get(number="9.1"), source)
    assert not checks.errors
    assert any(warning.what in warnings for warning in checks.warnings)


def test_a_fault_that_the_right_key_reveals_stops_only_a_new_question(db, tmp_path, lesson_source):
    source, fault = lesson_source(extra=write_quiz("coincidence")), "The mistake 6 would count"
    with pytest.raises(CommandError, match="1 problem"):
        import_lesson(tmp_path, source)
    revisions.take_file(source)
    assert fault in import_lesson(tmp_path, source)
    checks = checklist.check_lesson(Lesson.objects.get(number="9.1"), source)
    assert not checks.errors
    assert any(fault in warning.what for warning in checks.warnings)


@pytest.mark.parametrize("name", ["logarithm", "choice", "statement", "text"])
def test_a_published_formula_without_any_variant_stops_no_lesson(
    tmp_path, lesson_source, alice, as_user, name
):
    good, bad = (
        STORED[name]["source"].replace(":let-", f":let-slope: tan(pi / {n})\n:let-", 1)
        for n in (4, 2)
    )
    source = lesson_source(extra=write_quiz(name)).replace(STORED[name]["source"], bad)
    with pytest.raises(CommandError, match="1 problem"):
        import_lesson(tmp_path, source)
    lesson, _ = revisions.take_file(source.replace(bad, good))
    lesson.revisions.update(source=source)
    QuestionVersion.objects.update(source=bad)

    assert "Warning: 9.1.md" in import_lesson(tmp_path, f"{source}\nOne more sentence.\n")
    checks = checklist.check_lesson(lesson, source)
    assert not checks.errors and any(warning.is_computed for warning in checks.warnings)
    assert QuestionVersion.objects.exclude(question__type="mutant").count() == 1
    client = as_user(alice)
    assert "One more sentence." in client.get("/lessons/9.1/").text
    page = client.post(f"/quizzes/{Quiz.objects.get().name}/begin/", follow=True)
    assert "until its author corrects its formulas" in page.text
