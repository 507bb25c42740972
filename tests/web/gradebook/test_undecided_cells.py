"""What waits for a person has no number, stays in Needs you, and holds back a final grade."""

import re
from datetime import timedelta
from decimal import Decimal
from html import unescape
from importlib import import_module

import pytest
from bs4 import BeautifulSoup
from django.db import connection
from django.test.utils import CaptureQueriesContext

from academy.classes import members
from academy.classes.models import JoinMethod, Role
from academy.gradebook import cell_values, consistency, final_grades, finalising, grid, undecided
from academy.gradebook.cell_states import Cause
from academy.quiz_management import releases, scheduling
from academy.quizzes.attempts import answer_log, lifecycle
from academy.quizzes.marking import marks
from academy.quizzes.models import Attempt, QuizSchedule, RegradeRun
from academy.quizzes.schedules import policy
from lessons.models import Question, Quiz
from lessons.publishing import revisions
from tests.grade_cases import add_marked_column, close_quiz, finalise, mark, read_totals
from tests.grade_reviews import confirm, is_review, read_changes
from tests.lti_cases import field, hand_in
from tests.quiz_source import VOTES, quiz_of

pytestmark = [pytest.mark.slow, pytest.mark.django_db]


@pytest.fixture
def school(taught, alice, bob):
    school = taught(alice, bob)
    add_marked_column(school, "Sheet", {alice: 90, bob: 90})
    return school


@pytest.fixture
def ines(as_user, instructor):
    return as_user(instructor)


@pytest.fixture
def quiz(school, lesson_source):
    revisions.take_file(lesson_source(extra=quiz_of(VOTES)))
    worth = {"points": Decimal(100), "weight": Decimal(1)}
    rules = {"attempts_max": 2, "results": "at_once", "grace_s": 0}
    return scheduling.set_quiz(school, Quiz.objects.get(), rules=rules, **worth).column


@pytest.fixture
def paper(quiz):
    QuizSchedule.objects.update(mode="paper")
    close_quiz(quiz)
    quiz.schedule.refresh_from_db()
    return quiz


@pytest.fixture
def cleo(school, quiz, person):
    """She has 90 in Sheet, and joined after the quiz had closed."""
    close_quiz(quiz)
    members.enrol(school, cleo := person("cleo"), JoinMethod.CODE)
    mark(school.columns.get(title="Sheet"), cleo, 90)
    return cleo


def read(client, url):
    text = unescape(re.sub(r"<[^>]+>", " ", client.get(url).text))
    return " ".join(text.split())


def list_asked(school, **options):
    return [(group.cause, group.summary) for group in undecided.list_groups(school, **options)]


def decide(client, school, choice, page="undecided/"):
    """Presses a button of the page's first group, and confirms a preview."""
    url = f"/classes/{school.pk}/gradebook/"
    shown = client.get(url + page)
    assert f'name="choice" value="{choice}"' in shown.text
    form = {"group": field(shown, "group"), "choice": choice}
    form |= {"finalising": "1"} if 'name="finalising"' in shown.text else {}
    response = client.post(f"{url}undecided/", form, review=False)
    if is_review(response):
        confirm(client, response)
    assert consistency.check_class(school).differences == []
    return response


def list_finals(school):
    return [str(grade) for _, grade in sorted(final_grades.load_released(school).items())]


def leave_unmarked(column, user):
    attempt = lifecycle.begin(user, column.schedule.quiz, column.school_class)
    lifecycle.submit(attempt.pk, user, attempt.submit_key, {})
    Attempt.objects.filter(pk=attempt.pk).update(state="needs_review")


def enter_totals(client, paper, totals):
    url = f"/classes/{paper.school_class_id}/quizzes/{paper.schedule_id}/questions/"
    seats = dict(paper.school_class.memberships.values_list("user", "pk"))
    form = {f"score-{seats[user.pk]}": total for user, total in totals.items()}
    form |= {
        name: client.get(url).context["form"].initial[name] for name in ("last_event", "rules")
    }
    assert client.post(url, form).status_code == 302


def upgrade_classes():
    migration = import_module("academy.gradebook.migrations.0008_undecided_cells")
    with connection.cursor() as cursor:
        cursor.execute(migration.KEEP_GRADES)


@pytest.mark.quick
@pytest.mark.parametrize(("choice", "grade"), [("zero", "45 %"), ("exempt", "90 %")])
def test_a_skipped_column_is_incomplete_until_finalising_decides_it(
    ines, as_user, school, alice, bob, choice, grade
):
    add_marked_column(school, "Exam", {alice: 50})
    add_marked_column(school, "Ungraded notes", {}, weight=0)
    assert list_asked(school) == []  # half is not most
    finalise(school)
    assert list_finals(school) == ["70 %", "Incomplete"]
    assert "still needs a mark or a decision" in read(as_user(bob), f"/classes/{school.pk}/marks/")
    assert "1 cell to decide in Exam: bob" in read(ines, f"/classes/{school.pk}/")
    decide(ines, school, choice, page="final/")
    assert "1 final grade differs from today’s gradebook" in read(ines, f"/classes/{school.pk}/")
    finalise(school, "Decided")
    assert list_finals(school) == ["70 %", grade]


def test_one_action_decides_a_group_after_its_preview(ines, school):
    add_marked_column(school, "Exam", {})
    confirmation = read(ines, f"/classes/{school.pk}/gradebook/final/confirm/")
    assert "alice and bob get an Incomplete" in confirmation
    assert ("bob", "Total", "90 %", "45 %") in read_changes(decide(ines, school, "zero", "final/"))
    finalise(school)
    assert list_finals(school) == ["45 %", "45 %"]


def test_an_empty_cell_is_undecided_once_most_have_a_mark(ines, as_user, school, cleo, alice, bob):
    decide(ines, school, "exempt")
    exam = add_marked_column(school, "Exam", {alice: 50})
    assert list_asked(school) == []
    mark(exam, cleo, 50)
    assert list_asked(school) == [(Cause.NO_MARK, "Exam: bob")]
    table = read(ines, f"/classes/{school.pk}/gradebook/")
    assert "45 % without 1 undecided cell" in table
    own = read(as_user(bob), f"/classes/{school.pk}/marks/")
    assert "Total so far: 45 %, without Exam" in own and "Exam not marked yet" in own


def test_work_that_closed_before_joining_waits_for_ever(ines, as_user, school, quiz, cleo):
    long_ago = policy.now() - timedelta(days=60)
    school.memberships.update(agreed_at=long_ago - timedelta(days=2))
    school.memberships.filter(user=cleo).update(agreed_at=long_ago)
    close_quiz(quiz, in_hours=-61 * 24)
    assert read_totals(school) == ["45 %", "45 %", "90 %"]
    assert "closed before the student joined" in read(ines, f"/classes/{school.pk}/")
    assert "is undecided" in read(as_user(cleo), f"/classes/{school.pk}/marks/{quiz.pk}/")
    decide(ines, school, "zero")
    assert read_totals(school) == ["45 %"] * 3 and list_asked(school) == []


def test_leaving_and_coming_back_takes_no_zero_away(school, quiz, alice):
    Attempt.objects.filter(pk=hand_in(quiz, "alice", "b").pk).update(state="voided")
    cell_values.repost_quiz(quiz.schedule)
    close_quiz(quiz)
    members.leave(school.memberships.get(user=alice))
    members.enrol(school, alice, JoinMethod.CODE)
    assert read_totals(school)[0] == "45 %"


def test_unmarked_work_and_work_that_has_not_closed_are_incomplete(ines, school, quiz, alice):
    leave_unmarked(quiz, alice)
    assert [cause for cause, _ in list_asked(school)] == [Cause.UNMARKED]
    finalise(school)
    assert list_finals(school) == ["Incomplete", "Incomplete"]
    assert [cause for cause, _ in list_asked(school)] == [Cause.UNMARKED, Cause.NOT_CLOSED]
    for _ in "12":
        decide(ines, school, "zero")
    assert read_totals(school) == ["45 %", "45 %"]
    hand_in(quiz, "bob", "b")
    assert read_totals(school) == ["45 %", "95 %"]


def test_an_attempt_in_progress_is_incomplete_under_its_own_cause(ines, school, quiz, alice, bob):
    lifecycle.begin(alice, quiz.schedule.quiz, school)
    assert list_asked(school) == [] and grid.build_grid(school).rows[0].signs == ["", "empty"]
    assert list_asked(school, is_finalising=True) == [
        (Cause.IN_PROGRESS, f"{quiz}: alice"),
        (Cause.NOT_CLOSED, f"{quiz}: bob"),
    ]
    close_quiz(quiz)
    page = read(ines, f"/classes/{school.pk}/gradebook/final/")
    assert "An attempt is still in progress" in page and "Nothing was submitted, and" not in page
    finalise(school)
    assert list_finals(school) == ["Incomplete", "45 %"]


@pytest.mark.parametrize("has_mark_by_hand", [False, True])
def test_a_second_attempt_in_progress_is_incomplete_until_the_grade_is_kept(
    ines, school, quiz, alice, bob, has_mark_by_hand
):
    for name in ("alice", "bob"):
        hand_in(quiz, name, "a")
    if has_mark_by_hand:
        mark(quiz, alice, 0)
    lifecycle.begin(alice, quiz.schedule.quiz, school)
    assert list_asked(school) == []
    finalise(school)
    assert list_finals(school) == ["Incomplete", "45 %"]
    lifecycle.begin(bob, quiz.schedule.quiz, school)  # after his final grade
    assert list_asked(school) == [(Cause.RETRY_IN_PROGRESS, f"{quiz}: alice")]
    decide(ines, school, "keep", "final/")
    assert read_totals(school) == ["45 %", "45 %"] and list_asked(school) == []


def test_needs_you_tells_of_work_that_ends_after_finalising(
    ines, school, quiz, alice, django_assert_num_queries
):
    attempt = lifecycle.begin(alice, quiz.schedule.quiz, school)
    decide(ines, school, "zero", "final/")
    with django_assert_num_queries(1):
        assert finalising.count_outdated(school) == 0
    finalise(school)
    assert "from today’s gradebook" not in read(ines, f"/classes/{school.pk}/")
    sent = {1: lifecycle.Sent(answer="b", base_rev=0)}
    lifecycle.submit(attempt.pk, alice, attempt.submit_key, sent)
    marks.grade(attempt.pk)
    assert (list_finals(school)[0], read_totals(school)[0]) == ("45 %", "95 %")
    assert "1 final grade differs from today’s gradebook" in read(ines, f"/classes/{school.pk}/")
    finalise(school, "Submitted")
    assert finalising.count_outdated(school) == 0


@pytest.mark.parametrize("is_archived", [False, True])
def test_nobody_is_asked_to_update_a_settled_or_archived_class(school, alice, is_archived):
    finalise(school)
    mark(school.columns.get(), alice, 10)
    assert finalising.count_outdated(school) == 1
    if is_archived:
        school.archived_at = policy.now()
    else:
        upgrade_classes()
    assert finalising.count_outdated(school) == 0


def test_a_late_joiner_is_not_told_that_she_missed_the_work(as_user, school, cleo, alice):
    for url in ("/", f"/classes/{school.pk}/"):
        for user, chip in ((cleo, "before you joined"), (alice, "missed")):
            page = BeautifulSoup(as_user(user).get(url).text, "html.parser")
            assert page.select(".work-list .work-chip")[-1].text == chip


def test_an_unmarked_second_attempt_is_asked_about_while_the_first_counts(
    ines, school, quiz, alice
):
    hand_in(quiz, "alice", "b")
    leave_unmarked(quiz, alice)
    assert read_totals(school)[0] == "95 %"
    decide(ines, school, "keep")
    assert read_totals(school)[0] == "95 %" and not undecided.list_groups(school)


@pytest.mark.parametrize(("choice", "total"), [("lift", "95 %"), ("keep", "50 %")])
def test_a_mark_by_hand_under_a_later_attempt_is_undecided(
    ines, school, quiz, alice, choice, total
):
    mark(quiz, alice, 10)
    hand_in(quiz, "alice", "b")
    assert grid.build_grid(school).rows[0].signs == ["", "undecided"]
    assert read(ines, f"/classes/{school.pk}/").count("hides later work") == 1
    decide(ines, school, choice)
    assert read_totals(school)[0] == total and list_asked(school) == []


def test_a_paper_is_undecided_without_a_total_and_after_a_correction(ines, school, paper, alice):
    enter_totals(ines, paper, {alice: "1"})
    assert [cause for cause, _ in list_asked(school)] == [Cause.UNMARKED_PAPER]
    decide(ines, school, "zero")
    assert read_totals(school) == ["95 %", "45 %"]
    question = Question.objects.get(uid__in=paper.schedule.quiz.uids)
    RegradeRun.objects.create(
        school_class=school,
        schedule=paper.schedule,
        question=question,
        to_version=question.current,
        mode="full_credit",
        state="applied",
    )
    assert read_totals(school) == ["90 %", "45 %"]
    assert str(finalising.list_standings(school)[0].proposed) == "Incomplete"
    decide(ines, school, "keep")
    assert read_totals(school) == ["95 %", "45 %"] and list_asked(school) == []


@pytest.mark.parametrize(("choice", "total"), [("exempt", "90 %"), ("keep", "45 %")])
def test_an_assistants_ex_waits_for_the_instructor(
    ines, as_user, person, school, paper, alice, bob, choice, total
):
    members.enrol(school, tom := person("tom"), JoinMethod.CODE)
    school.memberships.filter(user=tom).update(role=Role.ASSISTANT)
    enter_totals(as_user(tom), paper, {alice: "EX", bob: "EX"})
    enter_totals(as_user(tom), paper, {alice: "1"})
    releases.release(paper.schedule, True)
    assert "bob. An assistant has asked for an exemption" in read(ines, f"/classes/{school.pk}/")
    assert grid.build_grid(school).rows[1].signs == ["", "undecided"]
    url = f"/classes/{school.pk}/gradebook/undecided/"
    others = (tom, alice, person("charlie"))
    assert [as_user(user).post(url).status_code for user in others] == [403, 403, 404]
    decide(ines, school, choice)
    assert read_totals(school) == ["95 %", total] and list_asked(school) == []


def test_finalising_asks_first_about_late_answers(ines, school, quiz):
    item = hand_in(quiz, "alice", "a").items.get()
    Attempt.objects.update(finalize_reason="time")
    answer_log.log(item, "late", "b", policy.now())
    close_quiz(quiz)
    digest = finalising.compute_digest(finalising.list_standings(school))
    url = f"/classes/{school.pk}/gradebook/final/confirm/?seen={digest}"
    assert "Accept or decline them first" in ines.post(url).text and list_finals(school) == []
    ines.post(url, {"despite_late": "on"})
    assert list_finals(school) == ["45 %", "45 %"]


def test_an_old_form_decides_no_other_cells(ines, school, cleo, person):
    url = f"/classes/{school.pk}/gradebook/undecided/"
    form = {"group": field(ines.get(url), "group"), "choice": "zero"}
    assert "Nothing was saved" in ines.post(url, form | {"choice": "keep"}, follow=True).text
    members.enrol(school, person("dan"), JoinMethod.CODE)
    assert "Nothing was saved" in ines.post(url, form, follow=True).text
    assert not school.gradebook_events.filter(points=0).exists()


def test_an_exempt_column_has_no_share_of_the_students_grade(as_user, school, quiz, alice):
    cell_values.record_decision(quiz, alice, "exempt", actor=None, reason="Ill")
    own = read(as_user(alice), f"/classes/{school.pk}/marks/")
    assert "100 % of the final grade" in own and "50 % of the final grade" not in own


def test_a_student_who_has_left_is_not_among_those_who_submitted(ines, school, quiz, bob):
    for name in ("alice", "bob"):
        hand_in(quiz, name, "b")
    members.leave(school.memberships.get(user=bob))
    assert "1 of 1 student submitted" in read(ines, f"/classes/{school.pk}/quizzes/")


def test_queries_do_not_grow_with_the_undecided_cells(school, cleo, person):
    def count_queries():
        with CaptureQueriesContext(connection) as queries:
            undecided.list_groups(school, is_finalising=True)
        return len(queries)

    before = count_queries()
    for number in range(3):
        members.enrol(school, person(f"student{number}"), JoinMethod.CODE)
    assert count_queries() == before


# --- existing classes ---


def test_an_upgrade_keeps_the_zeros_that_were_shown_and_asks_about_them(ines, school, cleo, person):
    upgrade_classes()
    members.enrol(school, dan := person("dan"), JoinMethod.CODE)
    mark(school.columns.get(title="Sheet"), dan, 90)
    assert read_totals(school)[2:] == ["45 %", "90 %"]
    assert "2 cells to decide" in read(ines, f"/classes/{school.pk}/")
    finalise(school)
    assert list_finals(school)[2:] == ["45 %", "Incomplete"]
    decide(ines, school, "exempt")
    assert read_totals(school)[2:] == ["90 %", "90 %"]


def test_an_upgrade_keeps_the_marks_that_were_given(school, quiz, alice, bob):
    hand_in(quiz, "alice", "b")
    leave_unmarked(quiz, alice)
    mark(quiz, bob, 10)
    hand_in(quiz, "bob", "b")
    upgrade_classes()
    assert read_totals(school) == ["95 %", "50 %"] and len(list_asked(school)) == 2


@pytest.mark.parametrize("is_archived", [False, True])
def test_an_upgrade_changes_no_finalised_or_archived_class(school, cleo, alice, is_archived):
    add_marked_column(school, "Exam", {alice: 30, cleo: 30})
    if is_archived:
        school.archived_at = policy.now()
        school.save()
    else:
        finalise(school)
    upgrade_classes()
    proposed = [str(standing.proposed) for standing in finalising.list_standings(school)]
    assert proposed == read_totals(school) == ["40 %", "45 %", "40 %"]
    assert list_asked(school) == []
    if not is_archived:
        finalising.withdraw(school, reason="Too early")
        finalise(school)
        assert list_finals(school) == ["40 %", "Incomplete", "40 %"]
