"""A class of its own on a throw-away site, for students that are simulated over HTTP."""

import sys
import time
from datetime import datetime, timedelta
from decimal import Decimal
from typing import Any

PASSWORD = "a-long-walk-to-the-lake"  # noqa: S105 - of accounts on a throw-away site
QUIZ = "check-8-5"
EXAM_SIZE = 20
DEALING_S_MAX = 900


def enrol(students: int, *, takes_quiz: bool = True) -> int:
    """A class that takes the quiz, without limits, and its accounts: `student-0` and so on, with
    one password.
    """
    from django.contrib.auth import get_user_model
    from django.contrib.auth.hashers import make_password
    from django.utils import timezone

    from academy.classes.models import JoinMethod, Membership
    from academy.insight.simulation import demonstration
    from lessons.models import Quiz

    school_class = demonstration.class_of("a full class", demonstration.instructor())
    if takes_quiz:
        demonstration.schedule(school_class, Quiz.objects.get(name=QUIZ))
    user_model, password = get_user_model(), make_password(PASSWORD)
    users = user_model.objects.bulk_create(
        [user_model(username=f"student-{n}", password=password) for n in range(students)]
    )
    seated = {"school_class": school_class, "how": JoinMethod.CODE, "agreed_at": timezone.now()}
    Membership.objects.bulk_create([Membership(user=user, **seated) for user in users])
    return int(school_class.pk)


def set_exam(school_class_id: int) -> str:
    """Sets a balanced exam of questions with variants, the same in every run. Returns its name."""
    from django.db import transaction

    from academy.classes.models import SchoolClass
    from academy.exams import balance, candidates, scope, setting
    from academy.exams.models import Exam, make_slot
    from academy.insight.simulation import demonstration

    school_class, user = SchoolClass.objects.get(pk=school_class_id), demonstration.instructor()
    parts = [lesson.make_part(lesson.pages) for lesson in scope.list_lessons(school_class)]
    exam = Exam(school_class=school_class, title="Midterm", minutes=90, parts=parts)
    drawable = candidates.list_drawable(exam, user)
    varied = [candidate for candidate in drawable if not candidate.version.has_fixed_key]
    chosen = balance.choose_questions(varied, [], exam.minutes, "bench")[:EXAM_SIZE]
    assert len(chosen) == EXAM_SIZE, "the course has too few questions with variants"
    exam.slots = [make_slot(candidates.list_alike(candidate, varied)) for candidate in chosen]
    exam.save()
    with transaction.atomic():  # so that no worker deals papers before the runs are there
        quiz = setting.set_exam(exam, user, rules={}).quiz
        prepare_runs(quiz.uids)
    return quiz.name


def prepare_runs(uids: set[str]) -> None:
    """A real exam is set ahead of time, so no worker is still simulating when it begins."""
    from lessons.item_bank import variant_stock
    from lessons.models import VariantStock

    VariantStock.objects.update(runs_wanted=0)
    versions = variant_stock.select_simulated().filter(question__uid__in=uids)
    variant_stock.order_runs(versions, variant_stock.RUNS_MAX)
    while stock := variant_stock.find_neediest():
        variant_stock.add_run(stock)


def instructor_cookie() -> str:
    """The session of the instructor of every class here, as the header `Cookie` has it."""
    from academy.insight.simulation import demonstration

    return make_cookie(demonstration.instructor())


def make_cookie(user: Any) -> str:
    """Opens a session without the cost of a password's hash."""
    from django.test import Client

    client = Client()
    client.force_login(user)
    return f"sessionid={client.cookies['sessionid'].value}"


def find_live_path() -> str:
    from academy.quizzes.models import QuizSchedule

    schedule = QuizSchedule.objects.get()
    return f"/classes/{schedule.school_class_id}/quizzes/{schedule.pk}/live/"


def list_extended_deadlines(since: datetime) -> dict[str, str]:
    """As their pages show them, by the path of each attempt that has got extra time."""
    from academy.classes.templatetags.class_dates import class_time
    from academy.quizzes.models import Attempt, PolicyOverride

    extended = PolicyOverride.objects.filter(created_at__gte=since).values("user")
    return {
        f"/attempts/{attempt.pk}/": class_time(attempt.deadline_at, attempt.school_class, "seconds")
        for attempt in Attempt.objects.filter(user__in=extended).select_related("school_class")
    }


def move_to_room() -> str:
    """Returns the code that the instructor projects."""
    from academy.quizzes.models import Mode, QuizSchedule
    from academy.quizzes.rooms.codes import derive_code

    QuizSchedule.objects.update(mode=Mode.ROOM)
    schedule = QuizSchedule.objects.get()
    return derive_code(schedule, schedule.opens_at)


def wait_for_papers() -> None:
    """Has the site's worker deal them, as it does on the day before an exam."""
    from academy.quizzes.preparation import paper_stock, tasks

    tasks.order_papers()
    for _ in range(DEALING_S_MAX):
        if not any(map(paper_stock.count_missing, paper_stock.select_upcoming())):
            return
        time.sleep(1)
    sys.exit(f"The papers were not dealt within {DEALING_S_MAX} s.")


def release_results() -> bool:
    """False for a quiz that has shown them already."""
    from academy.quiz_management import releases

    return bool([releases.release(schedule, True) for schedule in releases.select_unreleased()])


def close_quiz_in(seconds: float) -> None:
    from django.utils import timezone

    from academy.quiz_management import scheduling
    from academy.quizzes.models import QuizSchedule

    QuizSchedule.objects.update(extends_dates=False)  # it closes also for those with extra time
    held = QuizSchedule.objects.get()
    rules = {"closes_at": timezone.now() + timedelta(seconds=seconds)}
    scheduling.change(held, rules=rules, points=Decimal(100), weight=Decimal(1))
