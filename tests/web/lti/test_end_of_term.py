"""Missing work and final grades in the LMS, and the refusals that the end of a term brings."""

from datetime import timedelta

import pytest
from django.utils import timezone

from academy.gradebook import final_grades, finalising
from academy.lti import grades, problems, undelivered
from academy.lti.models import Platform, Score
from academy.quizzes.models import Attempt
from tests.grade_cases import close_quiz, finalise
from tests.lti_cases import (
    decide,
    field,
    hand_in,
    only_canvas,
    only_moodle,
    read_overview,
    read_rows,
)
from tests.lti_profiles import refuse
from tests.tiers import sample

pytestmark = [pytest.mark.slow, pytest.mark.django_db]


def test_final_grades_get_a_column_that_follows_only_deliberate_changes(
    lms, ines, course, essay, committed
):
    school = course.school_class
    committed(decide(essay, "jane", 7))
    assert "Final grade" not in read_overview(ines, course)
    finalise(school)
    column = final_grades.find_released_column(school)
    committed(lambda: ines.post(f"/classes/{school.pk}/lms/{course.pk}/", {"send": column.pk}))
    committed(decide(essay, "jane", 9))
    assert lms.grade("column:final", "u-jane") == (70, 100)
    committed(lambda: finalise(school, "Marked again"))
    assert lms.grade("column:final", "u-jane") == (90, 100)
    jane = finalising.list_standings(school)[0]
    decision = {"digest": finalising.compute_digest([jane]), "actor": None, "reason": "Ill"}
    committed(lambda: finalising.decide_grade(jane.enrolment, "exempt", **decision))
    assert "no grade" in read_rows(ines, course, column)["Jane Doe"]


def test_the_zero_for_missing_work_is_sent_and_cleared_again(
    lms, ines, course, essay, set_quiz, committed
):
    column = set_quiz()
    close_quiz(column)
    checks = ines.get(f"/classes/{course.school_class_id}/gradebook/final/").context["open_checks"]
    assert [link.detail for link in checks[-1].links] == ["2 grades"]
    committed(lambda: grades.start(course, column))
    assert lms.grade("quiz:check-9-1", "u-jane") == (0, 10)
    assert undelivered.check_class(course.school_class).links == []
    close_quiz(column, in_hours=1)
    committed(grades.sweep)
    assert "no grade" in read_rows(ines, course, column)["Jane Doe"]


@only_moodle
def test_an_overridden_grade_is_given_on_the_columns_own_scale(lms, ines, course, essay, committed):
    course.school_class.columns.update(points=150)
    essay.refresh_from_db()
    committed(decide(essay, "jane", 75))
    ((number, item),) = lms.items.items()
    item["scoreMaximum"], lms.edits[number, "u-jane"] = 100, 42
    committed(grades.sweep)
    assert "42 of 100, which is 63 of 150 here" in read_rows(ines, course, essay)["Jane Doe"]


@only_canvas
@pytest.mark.parametrize(
    ("answer", "advice"),
    sample(
        [
            (refuse(422, "This course has concluded."), "Extend the course's end date"),
            ((403, "User in requested score is not enrolled in the org unit", {}), "Enrol them"),
            ((404, {"Message": "User in requested score does not exist"}, {}), "Enrol them"),
        ]
    ),
)
def test_the_advice_follows_the_reason_that_the_platform_gives(
    lms, ines, course, essay, committed, answer, advice
):
    lms.take_score = lambda cell, score: answer
    committed(decide(essay, "jane", 7))
    assert advice in read_rows(ines, course, essay)["Jane Doe"]


@only_moodle
def test_an_undecided_cell_leaves_no_number_in_the_lms(lms, course, essay, set_quiz, committed):
    column = set_quiz()
    grades.start(course, column)
    committed(decide(column, "jane", 4))
    assert lms.grade("quiz:check-9-1", "u-jane") == (4, 10)
    course.school_class.columns.update(hidden_from_students=True)
    attempt = hand_in(column, "jane", "b")
    Attempt.objects.filter(pk=attempt.pk).update(submitted_at=timezone.now() + timedelta(seconds=1))
    committed(grades.sweep)
    assert lms.grade("quiz:check-9-1", "u-jane") is None


@only_canvas
def test_an_exemption_stays_open_until_it_is_excused_in_canvas(
    lms, ines, course, essay, committed, as_user, alice
):
    Platform.objects.update(auth_url=f"{lms.url}/api/lti/authorize_redirect")
    school, url = course.school_class, f"/classes/{course.school_class_id}/lms/{course.pk}/"
    committed(decide(essay, "jane", 7))
    committed(lambda: [decide(essay, name, None, "exempt")() for name in ("jane", "kim")])
    assert lms.grade("Essay", "u-jane") is None
    assert all("Enter EX in Canvas" in row for row in read_rows(ines, course, essay).values())
    assert "2 grades to check in your LMS" in ines.get(f"/classes/{school.pk}/").text
    assert "complete or incomplete" in read_overview(ines, course)
    form = {"excused": field(ines.get(f"{url}{essay.pk}/"), "excused")}
    assert as_user(alice).post(url, form).status_code == 404
    ines.post(url, form)
    committed(lambda: grades.start(course, essay))
    assert set(Score.objects.values_list("state", flat=True)) == {"excused"}
    assert not problems.find_for(school)
    committed(decide(essay, "kim", 5))
    assert lms.grade("Essay", "u-kim") == (5, 10)


@only_canvas
def test_results_are_asked_for_in_full_pages(lms, course, essay, committed):
    queries, serve = [], lms.serve_items
    lms.serve_items = lambda asked, *rest: queries.append(asked.get_data) or serve(asked, *rest)
    committed(decide(essay, "jane", 7))
    committed()
    assert queries[-1] == {"type": "7", "limit": "100"}


@only_canvas
def test_throttling_with_quota_left_is_no_refusal(lms, course, essay, committed):
    lms.take_score = lambda cell, score: (403, "403 Forbidden (Rate Limit Exceeded)", {})
    committed(decide(essay, "jane", 7))
    assert Score.objects.get().state == "waiting"
