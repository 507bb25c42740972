"""Keeps one paper ready for each student who can soon begin an exam or a timed quiz."""

import time
from datetime import timedelta

from django.db import transaction
from django.db.models import Exists, OuterRef, Q, QuerySet

from academy.classes.models import Membership, Role
from academy.quizzes.attempts import papers
from academy.quizzes.attempts.papers import Recipe
from academy.quizzes.models import Attempt, Mode, PreparedItem, PreparedPaper, QuizSchedule, State
from academy.quizzes.schedules import policy
from academy.quizzes.schedules.running_classes import match_in_term
from lessons.item_bank import dealing, question_store, selection, variant_stock
from lessons.models import VariantStock
from lessons.questions.trials import SURVEY_RUNS

AHEAD = timedelta(days=1)
TURN_S = 1.0
RUNS_PER_STUDENT = 4  # half of the runs are for practice, and some give the same variant


def select_upcoming() -> QuerySet[QuizSchedule]:
    """Those that may be open to somebody within `AHEAD`."""
    at = policy.now()
    opens, lasts = Q(opens_at=None), Q(match_in_term("school_class__"), closes_at=None)
    for owner in ("", "section_dates__", "overrides__"):
        opens |= Q(**{f"{owner}opens_at__lt": at + AHEAD})
        lasts |= Q(**{f"{owner}closes_at__gt": at})
    online = QuizSchedule.objects.exclude(mode=Mode.PAPER).filter(
        Q(quiz__is_exam=True) | Q(time_limit_s__isnull=False) | Q(mode=Mode.ROOM),
        quiz__task="",
        ungraded_at=None,
        school_class__archived_at=None,
        school_class__is_sample=False,
    )
    return online.filter(opens, lasts).distinct().select_related("quiz").order_by()


def count_expected(schedule: QuizSchedule) -> int:
    """The students who have no attempt yet, and can begin one within `AHEAD`."""
    in_class = Q(school_class=schedule.school_class_id)
    begun = Attempt.objects.filter(in_class, quiz=schedule.quiz_id).values("user")
    students = Membership.objects.filter(in_class, role=Role.STUDENT).exclude(user__in=begun)
    users, at = list(students.values_list("user", flat=True)), policy.now()
    return sum(
        rules.goes_on(at) and (rules.opens_at or at) < at + AHEAD
        for rules in map(policy.of_students(schedule, users), users)
    )


def count_missing(schedule: QuizSchedule) -> int:
    digest = papers.read_recipe(schedule).digest
    ready = schedule.prepared_papers.filter(recipe=digest, is_claimed=False).count()
    return max(0, count_expected(schedule) - ready)


def take_turn(schedule_id: int) -> bool:
    """Works for about `TURN_S`. False if nothing was left to do."""
    schedule = select_upcoming().filter(pk=schedule_id).first()
    if schedule is None or not (missing := count_missing(schedule)):
        return False
    recipe = papers.read_recipe(schedule)
    discard(schedule.prepared_papers.filter(is_claimed=False).exclude(recipe=recipe.digest))
    runs = RUNS_PER_STUDENT * (missing + schedule.prepared_papers.count())
    stock, until_s = find_short_stock(recipe, runs), time.monotonic() + TURN_S
    if stock:  # papers that were dealt now would share its few runs
        while is_short(stock, runs) and time.monotonic() < until_s:
            variant_stock.add_run(stock)
        return True
    while missing and time.monotonic() < until_s:
        papers.deal_paper(recipe, selection.generate_seed())
        missing -= 1
    return True


def find_short_stock(recipe: Recipe, runs: int) -> VariantStock | None:
    versions = question_store.load_versions(recipe.schedule.uids, recipe.rules.kept_versions)
    stocks = map(variant_stock.open_stock, filter(dealing.is_simulated, versions.values()))
    return next((stock for stock in stocks if is_short(stock, runs)), None)


def is_short(stock: VariantStock, runs: int) -> bool:
    wanted = min(max(runs, SURVEY_RUNS), variant_stock.RUNS_MAX)
    return stock.runs < wanted and stock.failures < variant_stock.FAILURES_MAX


@transaction.atomic
def discard(rows: QuerySet[PreparedPaper]) -> None:
    """Leaves a paper that a student is claiming at this moment."""
    if pks := list(rows.select_for_update(skip_locked=True).values_list("pk", flat=True)):
        PreparedPaper.objects.filter(pk__in=pks).delete()


def sweep(upcoming: list[QuizSchedule]) -> None:
    """A paper whose attempt has ended keeps only the ids of its variants."""
    unclaimed = PreparedPaper.objects.filter(is_claimed=False)
    discard(unclaimed.exclude(schedule__in=upcoming))
    has_attempt = Exists(Attempt.objects.filter(pk=OuterRef("pk")))
    discard(PreparedPaper.objects.filter(~has_attempt, is_claimed=True, schedule__in=upcoming))
    running = Attempt.objects.filter(state=State.IN_PROGRESS)
    unused = (~Exists(rows.filter(pk=OuterRef("paper"))) for rows in (unclaimed, running))
    PreparedItem.objects.filter(*unused).delete()
