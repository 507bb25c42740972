"""Finds who drew a question, whom its rules cannot reach, and whom an earlier batch missed."""

from collections.abc import Iterator, Sequence
from dataclasses import dataclass
from typing import Any, NamedTuple

from django.db.models import Exists, OuterRef, Q, QuerySet

from academy.classes.models import SchoolClass
from academy.quizzes import signals
from academy.quizzes.marking import accepted_answers, corrected_keys, marks
from academy.quizzes.models import OVER, Attempt, AttemptItem, QuizSchedule, RegradeRun, State
from academy.quizzes.models.regrades import IN_FORCE
from academy.quizzes.regrades import announcements, effects, modes, question_changes, rules
from academy.quizzes.schedules import closing, policy
from lessons.item_bank import dealing, question_store
from lessons.models import Question, QuestionVersion
from lessons.questions import rendering


class Unreached(NamedTuple):
    name: str
    why: str


@dataclass(frozen=True, slots=True, kw_only=True)
class Draw:
    """The students who were asked one version."""

    version: QuestionVersion
    finished: list[str]
    writing: list[str]
    is_covered: bool
    lines: list[question_changes.Line]  # how it differs from the rule's version


class Variant(NamedTuple):
    id: str
    prompt: str
    names: list[str]


@dataclass(frozen=True, slots=True, kw_only=True)
class Gap:
    """A batch, and the attempts at one assessment that it missed."""

    batch: RegradeRun
    schedule: QuizSchedule
    missed: list[Attempt]
    is_open: bool  # so it may miss more


def select_items(schedule: QuizSchedule, question: Question) -> QuerySet[AttemptItem]:
    items = AttemptItem.objects.filter(
        attempt__school_class=schedule.school_class_id,
        attempt__quiz=schedule.quiz_id,
        attempt__state__in=(*OVER, State.IN_PROGRESS),
        question_version__question=question,
    )
    return items.select_related("attempt__user").order_by("attempt__user__username", "pk")


def list_versions(schedule: QuizSchedule, question: Question) -> list[QuestionVersion]:
    """Those that students have drawn, the oldest first."""
    drawn = select_items(schedule, question).values("question_version")
    return list(question.versions.filter(pk__in=drawn))


def list_assessments(school_class: SchoolClass, question: Question) -> list[QuizSchedule]:
    """Those that may ask the question or have done so, with the one that asked it last in front."""
    attempts = school_class.attempts.filter(items__question_version__question=question)
    asked = list(dict.fromkeys(attempts.order_by("-started_at").values_list("quiz", flat=True)))
    by_quiz = {one.quiz_id: one for one in school_class.quiz_schedules.select_related("quiz")}
    used = [by_quiz.pop(quiz) for quiz in asked if quiz in by_quiz]
    return used + [one for one in by_quiz.values() if question.uid in one.uids]


def covers_version(rule: RegradeRun, version: QuestionVersion) -> bool:
    if rule.accepted:
        return accepted_answers.covers_version(rule, version)
    return not rule.corrects_key or corrected_keys.can_mark(rule, version)


def list_draws(rule: RegradeRun, schedule: QuizSchedule) -> Iterator[Draw]:
    items, name_of = list(select_items(schedule, rule.question)), schedule.school_class.name_of
    for version in list_versions(schedule, rule.question):
        attempts = [item.attempt for item in items if item.question_version_id == version.pk]
        yield Draw(
            version=version,
            finished=sorted({name_of(one.user) for one in attempts if one.is_over}),
            writing=sorted(name_of(one.user) for one in attempts if not one.is_over),
            is_covered=covers_version(rule, version),
            lines=question_changes.difference(version, rule.to_version),
        )


def list_variants(rule: RegradeRun, schedule: QuizSchedule) -> list[Variant]:
    """Those dealt so far that have the key for which the rule accepts a text."""
    users = {item.attempt_id: item.attempt.user for item in select_items(schedule, rule.question)}
    found: dict[str, Variant] = {}
    for pk, rows in effects.read(rule.question, list(users)):
        for row in rows:
            version, id = row.item.question_version, dealing.get_variant_id(row.item.dealt)
            is_covered = version.question_id == rule.question_id and covers_version(rule, version)
            if is_covered and accepted_answers.describe_text_key(row) == rule.accepted_key:
                asked = question_store.load_question(version, row.item.dealt)
                variant = found.setdefault(id, Variant(id, rendering.words(asked.prompt_html), []))
                variant.names.append(schedule.school_class.name_of(users[pk]))
    return sorted(found.values(), key=lambda variant: variant.prompt)


def list_unreached(run: RegradeRun, schedules: Sequence[QuizSchedule]) -> list[Unreached]:
    """The students whose mark or grade in these assessments does not follow the regrade."""
    deltas = {delta.item_id: delta for delta in run.deltas.all()}
    found = set()
    for schedule in schedules:
        overrides = find_overrides(schedule)
        uncovered = find_uncovered(run, schedule)
        for item in select_items(schedule, run.question):
            delta, attempt = deltas.get(item.pk), item.attempt
            if delta is None and (run.accepted or not run.is_rule):
                continue
            reasons = [overrides.get(attempt.user_id), uncovered.get(item.question_version_id)]
            if delta is None:
                is_stuck = attempt.grading_error
                reasons.append(is_stuck and "The site could not mark the answer.")
            elif delta.new.get("left") in (modes.BY_HAND, modes.UNJUDGED):
                is_listed = item.question_version_id in uncovered
                reasons.append(None if is_listed else delta.note)
            name = schedule.school_class.name_of(attempt.user)
            found |= {Unreached(name, why) for why in reasons if why}
    return sorted(found)


def find_overrides(schedule: QuizSchedule) -> dict[int, str]:
    replies: Any = signals.overrides_wanted.send(sender=None, schedule=schedule)
    return {user: why for _, reply in replies for user, why in reply.items()}


def find_uncovered(run: RegradeRun, schedule: QuizSchedule) -> dict[int, str]:
    """By version, why a corrected key does not mark it, or "" if another rule does."""
    if not (run.is_rule and run.corrects_key):
        return {}
    applied = schedule.rules.filter(question=run.question, state=RegradeRun.State.APPLIED)
    others = [rule for rule in applied if rule.corrects_key]
    return {
        version.pk: ""
        if any(covers_version(rule, version) for rule in others)
        else rules.ASKED_OTHERWISE.format(n=version.n)
        for version in list_versions(schedule, run.question)
        if not covers_version(run, version)
    }


def list_gaps(school_class: SchoolClass) -> Iterator[Gap]:
    """For each batch, the assessments that it regraded, if it has missed attempts or still may."""
    batches = school_class.regrades.filter(
        state=RegradeRun.State.APPLIED, schedule=None, accepted=""
    )
    for batch in batches.select_related("question").order_by("applied_at"):
        alike = school_class.regrades.filter(mode=batch.mode, to_version=batch.to_version_id)
        covered = alike.filter(state__in=IN_FORCE).exclude(schedule=None).values("schedule")
        begun = school_class.attempts.filter(
            items__question_version__question=batch.question, started_at__lt=batch.applied_at
        )
        schedules = school_class.quiz_schedules.filter(quiz__in=begun.values("quiz"))
        still_open = set(closing.select_open(schedules, policy.now()))
        for schedule in schedules.exclude(pk__in=covered).select_related("quiz"):
            items = select_items(schedule, batch.question).exclude(
                pk__in=batch.deltas.values("item")
            )
            if batch.mode == RegradeRun.Mode.NEW_KEY:  # which they had from the start
                items = items.exclude(question_version=batch.to_version_id)
            missed, is_open = [item.attempt for item in items], schedule in still_open
            if missed or (is_open and batch.mode != RegradeRun.Mode.NEW_KEY):
                yield Gap(batch=batch, schedule=schedule, missed=missed, is_open=is_open)


def list_skippers(schedule: QuizSchedule, question: Question) -> list[str]:
    """Who handed in a blank while a notice said to skip the question, and has no mark by hand."""
    ended_at = OuterRef("attempt__submitted_at")
    told = schedule.notices.filter(
        Q(withdrawn_at=None) | Q(withdrawn_at__gt=ended_at),
        question_version__question=question,
        source__in=announcements.TEXTS.values(),
        sent_at__lte=ended_at,
    )
    blanks = select_items(schedule, question).filter(
        Exists(told), responses__kind="final", responses__answer__isnull=True
    )
    names = set()
    for item in blanks.prefetch_related("grades"):
        grade = marks.without_regrades(item.grades.all())
        if grade is None or grade.kind not in marks.BY_HAND:
            names.add(schedule.school_class.name_of(item.attempt.user))
    return sorted(names)


def list_counted_again(schedule: QuizSchedule) -> QuerySet[Question]:
    """The questions that students could skip for a while, and that count now."""
    told = schedule.notices.filter(source__in=announcements.TEXTS.values())
    about = "question_version__question"
    return Question.objects.filter(pk__in=told.values(about)).exclude(
        pk__in=told.filter(withdrawn_at=None).values(about)
    )
