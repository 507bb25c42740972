"""The pages of quizzes, for students and staff: nothing grave for accessibility's rules, and
nothing wider than a phone. CI visits the first pages of each list.
"""

import pytest
from django.contrib.auth.models import Group
from django.core.management import call_command

from academy.accounts.models import User
from academy.classes.models import Membership, Role, SchoolClass
from academy.quizzes.attempts import lifecycle
from academy.quizzes.marking import marks
from academy.quizzes.models import Attempt, QuizSchedule
from lessons.models import Quiz
from tests.browser.axe import DESKTOP, PHONE, check_views, set_view
from tests.lab_page import log_in
from tests.tiers import choose_breadth

pytestmark = [pytest.mark.slow, pytest.mark.django_db(transaction=True)]
QUIZ = "check-8-1"  # every type but the challenge; two predict questions in each attempt


@pytest.fixture
def site(live_site):
    """A simulated class; one of its students has an attempt in progress beside the one that is
    over, and practice of challenges.
    """
    ines = User.objects.create_user("ines", is_staff=True)
    ines.groups.add(Group.objects.get_or_create(name="Instructors")[0])
    call_command("simulate_class", "--students", "12", "--quiz", QUIZ, "--instructor", "ines")
    made = SchoolClass.objects.get()
    schedule = QuizSchedule.objects.get()
    student = Membership.objects.filter(school_class=made, role=Role.STUDENT).first()
    User.objects.filter(pk=student.user.pk).update(
        username="demonstration-of-a-name-without-spaces"
    )
    over = Attempt.objects.get(user=student.user)
    open_ = lifecycle.begin(student.user, schedule.quiz, made)
    played = lifecycle.begin(student.user, Quiz.objects.get(name="labs-8-5"))
    ended = lifecycle.begin(student.user, Quiz.objects.get(name="check-8-5"))
    lifecycle.submit(ended.pk, student.user, ended.submit_key, {})
    marks.grade(ended.pk)
    column = schedule.column
    in_class = f"/classes/{made.pk}"
    return {
        "address": live_site,
        "ines": ines,
        "student": student.user,
        "student pages": [
            f"/attempts/{open_.pk}/",
            f"/attempts/{over.pk}/",
            f"{in_class}/marks/",
            "/quizzes/",
            f"/quizzes/{QUIZ}/",
            f"/attempts/{played.pk}/",
            f"/attempts/{played.pk}/1/lab/",
            f"/attempts/{ended.pk}/",
            "/progress/",
            f"{in_class}/",
            f"{in_class}/marks/{column.pk}/",
            "/accounts/data/",
        ],
        "staff pages": [
            f"{in_class}/",
            f"{in_class}/gradebook/",
            f"{in_class}/quizzes/{schedule.pk}/",
            f"{in_class}/quizzes/",
            f"{in_class}/quizzes/set/",
            f"{in_class}/quizzes/{schedule.pk}/attempts/",
            f"{in_class}/quizzes/{schedule.pk}/attempts/{over.pk}/",
            f"{in_class}/exceptions/",
            f"{in_class}/exceptions/{student.pk}/",
            f"{in_class}/exceptions/{student.pk}/?for={schedule.pk}",
            f"{in_class}/gradebook/cells/{column.pk}/{student.pk}/",
            f"{in_class}/gradebook/columns/",
            f"{in_class}/gradebook/import/",
            f"{in_class}/insight/",
            f"{in_class}/insight/{schedule.pk}/",
            f"{in_class}/insight/concepts/",
            f"{in_class}/regrades/",
            f"{in_class}/regrades/questions/q-8-1-cold-name/",
            f"{in_class}/regrades/questions/q-8-1-cold-name/new/",
        ],
    }


def test_quizzes_have_no_grave_violation_and_fit_a_phone(page, site):
    found = []
    for who, pages in (("student", "student pages"), ("ines", "staff pages")):
        log_in(page, site["address"], site[who])
        for path in site[pages][: choose_breadth(3, None)]:
            set_view(page, PHONE, "dark")
            assert page.goto(site["address"] + path).status == 200, path
            found += check_views(page, path, [(PHONE, "dark"), (DESKTOP, "light")])
    assert found == []
