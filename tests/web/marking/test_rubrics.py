"""Essays and files: handed in, marked with a rubric across the class, and read back."""

import base64
from decimal import Decimal

import pytest
from django.core.files.uploadedfile import SimpleUploadedFile
from django.urls import reverse
from django.utils import timezone

from academy.classes import members
from academy.classes.models import JoinMethod
from academy.gradebook import cell_values, consistency
from academy.jobs.models import Job
from academy.privacy import erasure, export
from academy.quiz_management import releases, scheduling
from academy.quizzes.attempts import lifecycle
from academy.quizzes.marking import interventions, marks, reopening
from academy.quizzes.models import AnswerFile, Attempt, QuizSchedule, RegradeRun
from academy.quizzes.regrades import requests
from lessons.content.text import parse
from lessons.models import Question, Quiz
from lessons.publishing import revisions
from tests import exercise_cases
from tests.quiz_source import ELECT, ESSAY, PREDICT, TRUTH, UPLOAD, quiz_of
from tests.tiers import sample
from tests.web.schedules.quiz_steps import publish_as

SCRIPT = {"X-Requested-With": "fetch"}
PDF = b"%PDF-1.7 my design"


@pytest.fixture
def schedule(db, lesson_source, taught, alice, bob):
    revisions.take_file(lesson_source(extra=quiz_of(TRUTH, ESSAY, UPLOAD)))
    rules = {"shuffle": False, "released_at": timezone.now()}
    return scheduling.set_quiz(
        taught(alice, bob), Quiz.objects.get(), rules=rules, points=Decimal(8), weight=Decimal(1)
    )


@pytest.fixture
def questions(schedule):
    return f"/classes/{schedule.school_class_id}/quizzes/{schedule.pk}/questions/"


def begin(schedule, student):
    return lifecycle.begin(student, schedule.quiz, schedule.school_class)


def slot(attempt, uid):
    """Practice shuffles the questions."""
    return attempt.items.get(question_version__question__uid=uid).slot


def upload(client, attempt, name="alice-design.pdf", data=PDF):
    file = SimpleUploadedFile(name, data)
    address = f"/attempts/{attempt.pk}/{slot(attempt, 'q-upload')}/upload/"
    return client.post(address, {"file": file}, headers=SCRIPT)


def hand_in(client, attempt, essay="A <b>split</b> vote.\r\nThen a new term."):
    first, second = (f"q{slot(attempt, uid)}-" for uid in ("q-truth", "q-essay"))
    fields = {
        f"{first}choice": "false",
        f"{first}rev": 0,
        f"{second}text": essay,
        f"{second}rev": 0,
    }
    ending = {"do": "submit", "sure": "1", "submit_key": attempt.submit_key}
    client.post(f"/attempts/{attempt.pk}/submit/", fields | ending)
    assert marks.grade_together([attempt.pk]) == []
    attempt.refresh_from_db()
    return attempt


@pytest.mark.quick
def test_an_essay_is_marked_across_the_class(schedule, questions, as_user, alice, bob, instructor):
    attempts = [hand_in(as_user(one), begin(schedule, one)) for one in (alice, bob)]
    assert [one.state for one in attempts] == ["needs_review"] * 2
    assert cell_values.load_cells(schedule.school_class) == {}
    staff = as_user(instructor)
    listed = staff.get(questions).text
    assert "0 of 2 answers marked" in listed and "/regrades/questions/q-truth/" in listed
    address = staff.get(f"{questions}q-essay/").url
    assert "A &lt;b&gt;split&lt;/b&gt; vote.\nThen" in staff.get(address).text
    given = {"score-cause": "3", "score-fix": "0.5", "comment": "Say <why>."}
    too_much = staff.post(address, given | {"score-fix": "1.5"})
    assert too_much.status_code == 422 and "Say &lt;why&gt;." in too_much.text
    second = staff.post(address, given).url
    assert second != address and staff.post(second, given).url == questions
    assert {one.points for one in cell_values.load_cells(schedule.school_class).values()} == {4.5}
    page = as_user(alice).get(f"/attempts/{attempts[0].pk}/").text
    assert "<b>0.5 of 1</b> Gives a remedy" in page and "Say &lt;why&gt;." in page
    assert "Two candidates" in page
    schedule.school_class.quiz_schedules.update(omitted=["q-essay"])
    page = as_user(alice).get(f"/attempts/{attempts[0].pk}/").text
    assert "Two candidates" not in page, "the guidance is part of the key"
    insight = f"/classes/{schedule.school_class_id}/insight/{schedule.pk}/"
    assert staff.get(insight).status_code == 200


@pytest.fixture
def essays(schedule, questions, as_user, alice, bob, person, instructor):
    """Alice's has 3 of 4 points, Bob's waits for its mark, and Cy's is blank."""
    cy = person("cy")
    members.enrol(schedule.school_class, cy, JoinMethod.CODE)
    made = [hand_in(as_user(one), begin(schedule, one)) for one in (alice, bob)]
    made.append(hand_in(as_user(cy), begin(schedule, cy), essay=""))
    items = [one.items.get(slot=2) for one in made]
    given = {"score-cause": "2", "score-fix": "1", "comment": "Say why."}
    as_user(instructor).post(f"{questions}q-essay/{items[0].pk}/", given)
    return items


def points(items):
    found = [marks.effective(item.grades.order_by("pk")) for item in items]
    return [one and (one.points, one.points_max) for one in found]


def regraded(schedule, instructor, mode):
    question = Question.objects.get(uid="q-essay")
    run = requests.plan(question, schedule.school_class, mode, instructor)
    return requests.finish(requests.apply(run.pk, actor=instructor, reason="Unclear."))


def revert(run):
    requests.finish(requests.revert(run.pk, actor=run.actor, reason="It was clear."))


BEFORE = [(3, 4), None, (0, 4)]


@pytest.mark.parametrize(
    ("mode", "each", "cell"), [("drop_item", (0, 0), 2), ("full_credit", (4, 4), 5)]
)
def test_an_essay_is_regraded_for_the_whole_class(
    schedule, essays, questions, as_user, instructor, mode, each, cell
):
    school, staff = schedule.school_class, as_user(instructor)
    before = {key: one.points for key, one in cell_values.load_cells(school).items()}
    address = reverse("class_regrades:choose", args=[school.pk, "q-essay"])
    dry_run = staff.post(address, {"mode": mode}, follow=True)
    assert "no mark yet" in dry_run.text and points(essays) == BEFORE
    effect = dry_run.context["effect"]
    assert (effect.up + effect.out, effect.before.wrong) == (3, 1)
    assert effect in staff.get(address).context["effects"]
    run = RegradeRun.objects.get()
    requests.finish(requests.apply(run.pk, actor=instructor, reason="Unclear."))
    assert points(essays) == [each] * 3
    assert [one.points for one in cell_values.load_cells(school).values()] == [cell] * 3
    assert "2 of 2 answers marked" in staff.get(questions).text
    for item in essays:
        page = as_user(item.attempt.user).get(f"/attempts/{item.attempt_id}/")
        assert "Unclear." in page.text
    revert(run)
    run.refresh_from_db()
    assert points(essays) == BEFORE
    assert Attempt.objects.get(items=essays[1]).state == "needs_review"
    cells = {key: one.points for key, one in cell_values.load_cells(school).items()}
    assert {key: one for key, one in cells.items() if one is not None} == before
    assert marks.effective(essays[0].grades.order_by("pk")).facts["comment"] == "Say why."
    assert consistency.check_class(school).differences == []


@pytest.mark.full
def test_regrades_of_an_essay_build_on_each_other_and_leave_decisions_alone(
    schedule, essays, instructor
):
    interventions.mark(essays[2], Decimal(1), actor=instructor, reason="Sent by mail.")
    dropped = regraded(schedule, instructor, "drop_item")
    credited = regraded(schedule, instructor, "full_credit")
    assert points(essays) == [(4, 4), (4, 4), (1, 4)]
    interventions.mark(essays[1], Decimal(2), actor=instructor, reason="Copied.")
    revert(credited)
    assert points(essays) == [(0, 0), (2, 4), (1, 4)]
    revert(dropped)
    assert points(essays) == [(3, 4), (2, 4), (1, 4)]


def test_an_essay_can_be_dropped_before_any_is_marked(schedule, as_user, alice, instructor):
    hand_in(as_user(alice), begin(schedule, alice))
    asked = [schedule.school_class_id, "q-essay"]
    page = as_user(instructor).get(reverse("class_regrades:question", args=asked))
    assert reverse("class_regrades:choose", args=asked) in page.text


def test_names_can_be_hidden(schedule, questions, as_user, alice, instructor):
    attempt, staff = begin(schedule, alice), as_user(instructor)
    upload(as_user(alice), attempt)
    hand_in(as_user(alice), attempt)
    assert "alice" in staff.get(f"{questions}q-upload/", follow=True).text
    staff.post(questions, {"names": "hide"})
    for uid in ("q-essay", "q-upload"):
        page = staff.get(f"{questions}{uid}/", follow=True).text
        assert "alice" not in page
    address = f"/attempts/{attempt.pk}/3/file/?anonymous"
    assert address in page and "alice" not in staff.get(address)["Content-Disposition"]


def test_a_second_marker_is_told_of_the_first(schedule, questions, as_user, alice, instructor):
    attempt, staff = hand_in(as_user(alice), begin(schedule, alice)), as_user(instructor)
    address, item = staff.get(f"{questions}q-essay/").url, attempt.items.get(slot=2)
    staff.post(address, {"score-cause": "3", "score-fix": "1"})
    late = staff.post(address, {"score-cause": "1", "score-fix": "1"})
    assert late.status_code == 422 and "changed while you were reading" in late.text
    seen = late.context["standing"].pk
    assert f'name="replaces" value="{seen}"' in late.text
    staff.post(address, {"score-cause": "1", "score-fix": "1", "replaces": seen})
    assert marks.effective(item.grades.all()).points == 2
    Job.objects.all().delete()
    interventions.take_back(item, actor=instructor, reason="Wrong student.")
    assert (Attempt.objects.get().state, Job.objects.count()) == ("needs_review", 0)


@pytest.mark.quick
def test_only_the_staff_of_the_class_mark(schedule, questions, as_user, alice, bob, person):
    attempt = hand_in(as_user(alice), begin(schedule, alice))
    answer = f"{questions}q-essay/{attempt.items.get(slot=2).pk}/"
    for user, status in ((bob, 403), (person("charlie", is_staff=True), 404)):
        client = as_user(user)
        seen = [client.get(one) for one in (questions, f"{questions}q-essay/", answer)]
        seen.append(client.post(answer, {"score-cause": "3", "score-fix": "1"}))
        assert {one.status_code for one in seen} == {status}


def test_a_file_is_kept_for_its_student_and_the_staff(
    schedule, as_user, alice, bob, instructor, client
):
    attempt, hers = begin(schedule, alice), as_user(alice)
    address = f"/attempts/{attempt.pk}/3/file/"
    assert upload(hers, attempt, "old.PDF", b"old").json()["answered"]
    assert upload(hers, attempt).json()["rev"] == 2
    refused = [("a.html", b"x", "only .pdf"), ("a.pdf", b"", "empty")]
    for name, data, said in [*refused, ("a.pdf", bytes(10 * 2**20 + 1), "the limit is 10")]:
        assert said in upload(hers, attempt, name, data).json()["text"]
    assert upload(as_user(bob), attempt).status_code == 404
    assert [one.get(address).status_code for one in (as_user(bob), client)] == [404, 404]
    got = as_user(instructor).get(address)
    assert (got.content, got["Content-Type"]) == (PDF, "application/octet-stream")
    assert got["Content-Disposition"] == 'attachment; filename="alice-design.pdf"'
    assert base64.b64encode(PDF).decode() in "".join(export.pieces(alice))
    erasure.erase(alice.pk, "asked for it")  # which submits the attempt
    assert AnswerFile.objects.get().item.attempt.is_over


def test_a_late_file_changes_nothing_and_reopening_keeps_it(schedule, as_user, alice, instructor):
    attempt, hers = begin(schedule, alice), as_user(alice)
    upload(hers, attempt)
    QuizSchedule.objects.update(closes_at=timezone.now(), grace_s=0)
    assert upload(hers, attempt, data=b"better").status_code == 410
    assert Attempt.objects.get().state == "submitted"
    again = reopening.reopen(attempt, minutes=5, actor=instructor, reason="Power cut.")
    assert hers.get(f"/attempts/{again.pk}/3/file/").content == PDF
    hers.post(f"/attempts/{again.pk}/3/upload/", {"remove": "1"})
    assert hers.get(f"/attempts/{again.pk}/3/file/").status_code == 404
    assert hers.get(f"/attempts/{attempt.pk}/3/file/").content == PDF


def test_practice_waits_for_nobody_and_shows_the_rubric(schedule, as_user, alice):
    QuizSchedule.objects.update(released_at=timezone.now())
    attempt, hers = lifecycle.begin(alice, schedule.quiz), as_user(alice)
    assert upload(hers, attempt).status_code == 422
    assert hand_in(hers, attempt).state == "graded"
    page = hers.get(f"/attempts/{attempt.pk}/").text
    assert "100 %" in page and "not marked in practice" in page and "Two candidates" in page


@pytest.mark.parametrize(
    ("question", "said"),
    [
        (ESSAY.replace("[3]", "[2]"), "add up to 3 points, but the question has 4"),
        (ESSAY.replace("[3]", "[x]"), "cannot be read"),
        (ESSAY.replace("200", "many"), "The word limit"),
        (UPLOAD.replace("pdf", "p/f"), "not a file extension"),
        (TRUTH.replace("answer: false", "answer: maybe"), "whether the statement is true"),
    ],
)
def test_a_mistake_is_named(lesson_source, question, said):
    [problem] = parse(lesson_source(extra=quiz_of(question))).problems
    assert said in problem.what


def test_a_reopened_attempt_follows_a_regrade_until_it_is_undone(schedule, essays, bob, instructor):
    rule = regraded(schedule, instructor, "drop_item")
    attempt = Attempt.objects.get(user=bob)
    again = reopening.reopen(attempt, minutes=5, actor=instructor, reason="Power cut.")
    lifecycle.submit(again.pk, bob, again.submit_key, {})
    marks.grade(again.pk)
    assert points([again.items.get(slot=2)]) == [(0, 0)]
    revert(rule)
    assert points([again.items.get(slot=2)]) == [None]


# --- a corrected rubric ---

CAUSE = "- [3] {cause} Names the cause | Two candidates split the vote.\n"
FIX = "- [1] {fix} Gives a remedy\n"
ADDED = "- [2] {term} Mentions the term\n"


@pytest.fixture
def correct(lesson_source, instructor):
    def publish(points, *criteria):
        essay = ESSAY.replace(CAUSE + FIX, "".join(criteria))
        essay = essay.replace(":points: 4", f":points: {points}")
        publish_as(instructor, lesson_source(extra=quiz_of(TRUTH, essay, UPLOAD)))

    return publish


def marking_form(staff, questions, item):
    form = staff.get(f"{questions}q-essay/{item.pk}/").context["form"]
    return {one.id: field.value() for one, field in form.rows}, form["comment"].value()


@pytest.mark.parametrize(
    ("rubric", "mode", "mark", "said"),
    sample(
        [
            (
                (7, CAUSE.replace("[3]", "[6]"), FIX),
                "new_key",
                "5",
                "<b>4 of 6</b> Names the cause",
            ),
            ((5, CAUSE.replace("[3]", "[4]"), FIX), "new_key", "3.67", "<b>2.67 of 4</b> Names"),
            (
                (4, CAUSE, FIX.replace("remedy", "cure")),
                "new_key",
                "3",
                "<b>1 of 1</b> Gives a cure",
            ),
            ((3, CAUSE), "new_key", "2", "<b>2 of 3</b> Names the cause"),
            ((3, CAUSE), "best_of", "2.25", "<b>2 of 3</b> Names the cause"),
            ((6, CAUSE, FIX, ADDED), "best_of", "4.5", "<b>1 of 1</b> Gives a remedy"),
            ((8,), "new_key", "6", "<b>6 of 8</b> The answer"),
        ],
        3,
    ),
)
def test_marks_follow_a_corrected_rubric(
    schedule, essays, correct, as_user, alice, instructor, rubric, mode, mark, said
):
    school, most = schedule.school_class, rubric[0]
    correct(*rubric)
    [offer] = requests.offered(school)
    assert "rubric" in offer.what and points(essays) == BEFORE
    run = regraded(schedule, instructor, mode)
    assert points(essays) == [(Decimal(mark), most), None, (0, most)]
    page = as_user(alice).get(f"/attempts/{essays[0].attempt_id}/").text
    assert said in page and "Say why." in page
    assert requests.offered(school) == []
    assert consistency.check_class(school).differences == []
    revert(run)
    assert points(essays) == BEFORE and requests.offered(school)


@pytest.mark.full
def test_an_added_criterion_is_previewed_and_goes_back_to_the_markers(
    schedule, essays, questions, correct, as_user, alice, instructor
):
    school, staff = schedule.school_class, as_user(instructor)
    correct(9, CAUSE.replace("[3]", "[6]").replace("split", "divide"), FIX, ADDED)
    address = reverse("class_regrades:choose", args=[school.pk, "q-essay"])
    assert "“Mentions the term”, 2 points" in staff.get(address).text
    dry_run = staff.post(address, {"mode": "new_key"}, follow=True)
    effect = dry_run.context["effect"]
    assert (effect.waiting, effect.down, effect.fails) == (2, 0, 0)
    assert "Needs points for “Mentions the term”." in dry_run.text and points(essays) == BEFORE
    stale = {"score-cause": "3", "score-fix": "1", "rubric": essays[1].question_version_id}
    requests.finish(requests.apply(RegradeRun.objects.get().pk, actor=instructor, reason="Terms."))
    assert "0 of 2 answers marked" in staff.get(questions).text
    kept = {"cause": "4", "fix": "1", "term": None}
    assert marking_form(staff, questions, essays[0]) == (kept, "Say why.")
    refused = staff.post(f"{questions}q-essay/{essays[1].pk}/", stale | {"score-term": "0"})
    assert "The rubric was corrected while" in refused.text
    given = {"score-cause": "4", "score-fix": "1", "score-term": "2"}
    staff.post(f"{questions}q-essay/{essays[0].pk}/", given)
    interventions.mark(essays[1], Decimal(8), actor=instructor, reason="Read aloud.")
    assert points(essays) == [(7, 9), (8, 9), (0, 9)]
    assert consistency.check_class(school).differences == []
    releases.release(schedule, True)
    assert "divide the vote" in as_user(alice).get(f"/attempts/{essays[0].attempt_id}/").text


@pytest.mark.full
def test_corrections_of_a_rubric_build_on_the_markers_points_and_can_be_taken_back(
    schedule, essays, questions, correct, as_user, instructor
):
    runs, seen = [], [points(essays)]
    for rubric in ((1, FIX), (6, CAUSE, FIX, ADDED), (4, CAUSE.replace("the", "a"), FIX)):
        correct(*rubric)
        runs.append(regraded(schedule, instructor, "new_key"))
        seen.append(points(essays))
    assert [one[0] for one in seen] == [(3, 4), (1, 1), None, (3, 4)]
    for run, before in zip(reversed(runs), reversed(seen[:-1]), strict=True):
        revert(run)
        assert points(essays) == before
    blank = {"cause": None, "fix": None}
    assert marking_form(as_user(instructor), questions, essays[1]) == (blank, "")


def test_a_rubric_is_corrected_before_any_mark_and_holds_for_attempts_in_progress(
    schedule, questions, correct, as_user, alice, bob, instructor
):
    hand_in(as_user(alice), begin(schedule, alice))
    running = begin(schedule, bob)
    correct(5, CAUSE, ADDED)
    assert [one.answers for one in requests.offered(schedule.school_class)] == [1]
    regraded(schedule, instructor, "new_key")
    item = hand_in(as_user(bob), running).items.get(slot=2)
    assert marking_form(as_user(instructor), questions, item)[0] == {"cause": None, "term": None}
    assert requests.offered(schedule.school_class) == []


def test_a_reopened_attempt_has_the_markers_points_under_the_new_rubric(
    schedule, essays, correct, alice, instructor
):
    correct(3, CAUSE)
    regraded(schedule, instructor, "new_key")
    again = reopening.reopen(essays[0].attempt, minutes=5, actor=instructor, reason="Power cut.")
    lifecycle.submit(again.pk, alice, again.submit_key, {})
    marks.grade(again.pk)
    assert points([again.items.get(slot=2)]) == [(2, 3)]
    assert requests.offered(schedule.school_class) == []


@pytest.mark.full
def test_the_regrade_page_speaks_of_a_run_only_for_a_prediction(
    schedule, lesson_source, as_user, instructor
):
    questions = (ESSAY, UPLOAD, ELECT, exercise_cases.question(), PREDICT)
    revisions.take_file(lesson_source(extra=quiz_of(*questions)))
    said = ("Two candidates split", "has no rubric", "its challenge", "is judged", "a run decides")
    staff = as_user(instructor)
    for source, words in zip(questions, said, strict=True):
        place = [schedule.school_class_id, source.split()[1]]
        page = staff.get(reverse("class_regrades:question", args=place)).text
        assert words in page and ("a run decides" in page) == (source == PREDICT)
