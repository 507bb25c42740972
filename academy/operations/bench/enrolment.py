"""A class of its own on a throw-away site, for students that are simulated over HTTP."""

import sys
import time
from collections.abc import Container
from datetime import datetime, timedelta
from decimal import Decimal
from typing import TYPE_CHECKING

from labs.users import User

if TYPE_CHECKING:
    from academy.classes.models import SchoolClass
    from academy.exams.models import Exam
    from academy.quizzes.models import QuizSchedule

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

    school_class = demonstration.class_of("a full class", demonstration.instructor())
    if takes_quiz:
        set_paper(school_class, "quiz")
    user_model, password = get_user_model(), make_password(PASSWORD)
    users = user_model.objects.bulk_create(
        [user_model(username=f"student-{n}", password=password) for n in range(students)]
    )
    seated = {"school_class": school_class, "how": JoinMethod.CODE, "agreed_at": timezone.now()}
    Membership.objects.bulk_create([Membership(user=user, **seated) for user in users])
    return int(school_class.pk)


def set_paper(school_class: SchoolClass, paper: str) -> str:
    """Sets what the option `--paper` asks for, and returns its name."""
    from academy.insight.simulation import demonstration
    from lessons.models import Quiz

    if paper == "exam":
        return set_exam(school_class.pk)
    demonstration.schedule(school_class, Quiz.objects.get(name=QUIZ))
    return QUIZ


def set_exam(school_class_id: int) -> str:
    """Sets an exam that is open from now on, and returns its name."""
    from django.db import transaction

    from academy.classes.models import SchoolClass
    from academy.exams import setting

    school_class = SchoolClass.objects.get(pk=school_class_id)
    exam = draft_exam(school_class, "Final")
    assert school_class.created_by
    with transaction.atomic():  # so that no worker deals papers before the runs are there
        quiz = setting.set_exam(exam, school_class.created_by, rules={}).quiz
        prepare_runs(quiz.uids)
    return quiz.name


def draft_exam(school_class: SchoolClass, title: str, without: Container[int] = ()) -> Exam:
    """A balanced exam of questions with variants, the same in every run. `without` has the ids of
    the versions to leave out.
    """
    from academy.exams import balance, candidates, scope
    from academy.exams.models import Exam, make_slot

    parts = [lesson.make_part(lesson.pages) for lesson in scope.list_lessons(school_class)]
    exam = Exam(school_class=school_class, title=title, minutes=90, parts=parts)
    assert school_class.created_by
    varied = [
        candidate
        for candidate in candidates.list_drawable(exam, school_class.created_by)
        if not candidate.version.has_fixed_key and candidate.version.pk not in without
    ]
    chosen = balance.choose_questions(varied, [], exam.minutes, "bench")[:EXAM_SIZE]
    assert len(chosen) == EXAM_SIZE, "the course has too few questions with variants"
    exam.slots = [make_slot(candidates.list_alike(candidate, varied)) for candidate in chosen]
    exam.save()
    return exam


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


def make_cookie(user: User) -> str:
    """Opens a session without the cost of a password's hash."""
    from django.test import Client

    client = Client()
    client.force_login(user)
    return f"sessionid={client.cookies['sessionid'].value}"


def find_schedule() -> QuizSchedule:
    """That of the paper which the class takes, since it was set last."""
    from academy.quizzes.models import QuizSchedule

    return QuizSchedule.objects.latest("pk")


def find_live_path() -> str:
    schedule = find_schedule()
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

    QuizSchedule.objects.filter(pk=find_schedule().pk).update(mode=Mode.ROOM)
    schedule = find_schedule()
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

    schedule = releases.select_unreleased().filter(pk=find_schedule().pk).first()
    return bool(schedule and releases.release(schedule, True))


def close_quiz_in(seconds: float) -> None:
    from django.utils import timezone

    from academy.quiz_management import scheduling
    from academy.quizzes.models import QuizSchedule

    held = QuizSchedule.objects.get(pk=find_schedule().pk)
    # Without a time limit, it closes also for those with extra time.
    rules = {"closes_at": timezone.now() + timedelta(seconds=seconds), "time_limit_s": None}
    scheduling.change(held, rules=rules, points=Decimal(100), weight=Decimal(1))
