"""The job that brings a student's homework up to date, and the events that enqueue it.

Its key is a user's id with the name of a quiz, or without one for all of their homework.
"""

from collections.abc import Collection, Iterable
from typing import Any

from academy.accounts.models import User
from academy.classes.models import Membership, Role
from academy.jobs.models import Job
from academy.jobs.queue import Again, job_kind
from academy.quizzes.homework import copies
from academy.quizzes.homework.results import SOURCES
from academy.quizzes.marking.judges import Pending
from academy.quizzes.models import Attempt, QuizSchedule
from academy.quizzes.schedules import policy
from labs.models import Run
from lessons.content.route_lines import Line
from lessons.item_bank.dealing import NotReady
from lessons.item_bank.task_quizzes import name_quiz

WAIT_S = 20  # for a prediction's run, or for a verdict whose judge has failed to wake the job


def list_homework(user_id: int, quiz_name: str = "") -> list[QuizSchedule]:
    """Also if it has closed, because a result counts by when the student gave it."""
    own = policy.list_own_schedules(user_id)
    return [one for one in own if one.is_homework and quiz_name in ("", one.quiz.name)]


@job_kind("homework", queue="grading")
def collect_results(job: Job) -> Again | None:
    user, _, quiz_name = job.key.partition(" ")
    waits = [collect(schedule, int(user)) for schedule in list_homework(int(user), quiz_name)]
    return Again(after_s=WAIT_S) if any(waits) else None


def collect(schedule: QuizSchedule, user_id: int) -> bool:
    """Returns whether there is more to come."""
    quiz, results, waits = schedule.quiz, [], False
    wanted = copies.Copy(schedule, user_id).list_wanted()
    try:
        for result in SOURCES[quiz.line.kind].list_results(quiz, user_id, wanted) if wanted else ():
            results.append(result)
    except Pending:
        waits = True
    try:
        if results:
            copies.record_results(schedule, user_id, results)
    except NotReady:
        return True
    return waits


def follow_work(user_id: int, quiz_name: str = "") -> None:
    """The user has, or will soon have, a new result in this quiz."""
    if list_homework(user_id, quiz_name):
        collect_results.enqueue(f"{user_id} {quiz_name}", user=user_id)


def is_collecting(user_id: int, quiz_name: str) -> bool:
    return collect_results.jobs.filter(key__in=[f"{user_id} {quiz_name}", f"{user_id} "]).exists()


def resume_collecting(user_id: int, line: Line) -> None:
    """For a judge whose database role may not read the homework, nor add a job."""
    collect_results.make_due(f"{user_id} {name_quiz(line)}")


def follow_rules(schedule: QuizSchedule, users: Collection[int] | None = None) -> None:
    """The homework was set or its dates have moved, so earlier results may count now."""
    if not schedule.is_homework:
        return
    students = schedule.school_class.memberships.agreed().filter(
        role=Role.STUDENT, user__in=SOURCES[schedule.quiz.line.kind].select_users(schedule.quiz)
    )
    chosen = students if users is None else students.filter(user__in=users)
    if user_ids := list(chosen.values_list("user", flat=True)):
        find_rules, at = policy.of_students(schedule, user_ids), policy.now()
        sender, name = f"class:{schedule.school_class_id}", schedule.quiz.name
        collect_results.enqueue_all(
            [
                Job(key=f"{user} {name}", user_id=user, sender=sender)
                for user in user_ids
                if find_rules(user).goes_on(at)
            ]
        )


def follow_marks(attempts: Iterable[Attempt], **signal: Any) -> None:
    """Receives `marked`."""
    for attempt in attempts:
        if attempt.practice and not attempt.is_review:
            follow_work(attempt.user_id, attempt.quiz.name)


def follow_pass(run: Run, **signal: Any) -> None:
    """Receives `challenge_passed`."""
    follow_work(run.owner_id, name_quiz(Line("lab", run.lab)))


def follow_enrolment(membership: Membership, **signal: Any) -> None:
    """Receives `enrolled`."""
    follow_work(membership.user_id)


def follow_adoption(user: User, **signal: Any) -> None:
    """Receives `adopted`: what a guest did now belongs to this account."""
    follow_work(user.pk)


def follow_placement(school_class: Any, user_ids: Collection[int], **signal: Any) -> None:
    """Receives `rules_changed`. Another section or extra days may make more results count."""
    if school_class.quiz_schedules.filter(is_homework=True, ungraded_at=None).exists():
        collect_results.enqueue_all([Job(key=f"{user} ", user_id=user) for user in user_ids])
