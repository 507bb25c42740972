"""What a class's quizzes need from its staff, for the overview of the class."""

from collections.abc import Iterator
from dataclasses import dataclass
from datetime import timedelta

from django.db.models import Count, Exists, F, OuterRef, Q
from django.db.models.functions import Coalesce

from academy.classes.models import SchoolClass
from academy.gradebook import paper_marks, standings
from academy.quiz_management import lost_time, marking
from academy.quizzes.marking import marks, waiting_answers
from academy.quizzes.models import (
    OVER,
    Attempt,
    GradeEvent,
    Mode,
    Outage,
    QuizSchedule,
    ResponseEvent,
    State,
)
from academy.quizzes.schedules import policy

# An instructor declines lost time or an unreadable answer by leaving it, so the overview cannot
# mention it for ever.
LATE_MENTIONED_FOR = timedelta(days=7)
COMING_MAX = 5


@dataclass(frozen=True, slots=True, kw_only=True)
class Waiting:
    schedule: QuizSchedule
    to_mark: int = 0  # essays and files
    to_review: int = 0  # attempts that wait for another reason, such as a failed grader
    to_mark_again: int = 0  # papers
    late: int = 0
    displaced: int = 0  # answers from a replaced device
    lost_time: int = 0  # attempts


def find_unmarked(school_class: SchoolClass) -> list[Waiting]:
    attempts = Attempt.objects.filter(school_class=school_class, state=State.NEEDS_REVIEW)
    by_quiz = dict(attempts.order_by().values_list("quiz").annotate(Count("pk")))
    found = []
    for schedule in select_schedules(school_class, set(by_quiz)):
        to_mark = sum(question.waiting for question in marking.questions(schedule))
        to_review = 0 if to_mark else by_quiz[schedule.quiz_id]
        found.append(Waiting(schedule=schedule, to_mark=to_mark, to_review=to_review))
    on_paper = school_class.quiz_schedules.filter(mode=Mode.PAPER, ungraded_at=None)
    for schedule in on_paper.select_related("quiz"):
        if count := paper_marks.count_outdated(schedule):
            found.append(Waiting(schedule=schedule, to_mark_again=count))
    return found


def find_late(school_class: SchoolClass) -> list[Waiting]:
    found = []
    for answers in waiting_answers.find_in_class(school_class):
        if count := sum(len(attempt.answers) for attempt in answers.late):
            found.append(Waiting(schedule=answers.schedule, late=count))
        if answers.displaced:
            found.append(Waiting(schedule=answers.schedule, displaced=len(answers.displaced)))
    return found


def find_lost_time(school_class: SchoolClass) -> list[Waiting]:
    now = policy.now()
    recent = Outage.objects.filter(
        end__gt=now - LATE_MENTIONED_FOR,
        start__lt=OuterRef("deadline_at"),
        end__gte=OuterRef("started_at"),
    )
    attempts = Attempt.objects.filter(Exists(recent), school_class=school_class)
    quizzes = set(attempts.values_list("quiz", flat=True))
    return [
        Waiting(schedule=schedule, lost_time=len(losses))
        for schedule in select_schedules(school_class, quizzes)
        if (losses := lost_time.find(schedule, now))
    ]


def list_doubts(school_class: SchoolClass) -> Iterator[tuple[QuizSchedule, str, list[str]]]:
    """Results that may be wrong, each with its assessment, the cause and the students' names."""
    since = policy.now() - LATE_MENTIONED_FOR
    doubtful = list(standings.select_doubtful(school_class, since))
    for schedule, unusual in standings.load_unusual(school_class, doubtful).items():
        hidden, exposed = [], []
        for standing in unusual:
            if standing.has_hidden_work and not standing.hides_finished_work:  # else undecided
                hidden.append(standing.enrolment.name)
            elif not standing.decision and any(
                (attempt.submitted_at or since) > since
                for attempt, _ in standing.list_exposed_attempts()
            ):
                exposed.append(standing.enrolment.name)
        if hidden:
            yield schedule, "A mark by hand or an exemption hides later work", hidden
        if exposed:
            yield schedule, "Written after the solutions were shown", exposed


def count_unreadable(school_class: SchoolClass) -> list[tuple[str, str, str, int]]:
    """By the question's id and text and the quiz's title: recent ones without a decision."""
    decided = GradeEvent.objects.filter(item=OuterRef("item")).exclude(kind=GradeEvent.Kind.AUTO)
    finals = ResponseEvent.objects.filter(
        ~Exists(decided.filter(Q(kind__in=marks.BY_HAND) | Q(points=F("points_max")))),
        item__attempt__school_class=school_class,
        item__attempt__state__in=OVER,
        item__attempt__submitted_at__gt=policy.now() - LATE_MENTIONED_FOR,
        kind=ResponseEvent.Kind.FINAL,
        answer__isnull=True,
        typed__isnull=False,
    )
    uid, quiz = "item__question_version__question__uid", "item__attempt__quiz__title"
    words = "item__question_version__question__words"
    return list(finals.order_by(uid).values_list(uid, words, quiz).annotate(Count("pk")))


def list_coming(school_class: SchoolClass) -> list[QuizSchedule]:
    """The quizzes that are due next, or that close next if they have no due date."""
    graded = QuizSchedule.objects.filter(school_class=school_class, ungraded_at=None)
    dated = graded.annotate(deadline=Coalesce("due_at", "closes_at")).select_related("quiz")
    return list(dated.filter(deadline__gt=policy.now()).order_by("deadline", "pk")[:COMING_MAX])


def select_schedules(school_class: SchoolClass, quizzes: set[int]) -> list[QuizSchedule]:
    rows = QuizSchedule.objects.filter(
        school_class=school_class, quiz__in=quizzes, ungraded_at=None
    )
    return list(rows.select_related("quiz", "school_class"))
