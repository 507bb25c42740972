"""Regrades: what is offered, the dry run, applying it, taking it back.

A regrade is a lasting rule about one question in one assessment. `plan` computes a delta for each
item that has a mark, and changes nothing else. After `apply`, a worker settles one attempt after
another, and `enforcement` writes their marks. Nothing is deleted: `revert` adds the former marks as
the newest. Earlier releases also made one-off `batches`, which still count and can be taken back.

States: draft, previewed, applying, applied, reverted. An attempt's transaction looks at the state
after it holds the attempt, so a slow worker finds that it is not wanted any more. A regrade that is
still being taken back is `reverted` with deltas that are `applied`. What is decided about a
question's regrades in a class is decided holding all of their rows.
"""

import logging
import math
import time
from collections.abc import Callable
from contextlib import suppress
from dataclasses import dataclass
from typing import Any

from django.db import transaction
from django.db.models import Min

from academy.accounts.models import User
from academy.classes.models import SchoolClass
from academy.jobs.advisory_lock import try_advisory_lock
from academy.jobs.models import Job
from academy.jobs.queue import Again, job_kind
from academy.jobs.retry_policy import Failed
from academy.quizzes.attempts import challenges
from academy.quizzes.marking import judges, marks, rubric_versions
from academy.quizzes.models import (
    OVER,
    AttemptItem,
    GradeEvent,
    QuizSchedule,
    RegradeDelta,
    RegradeRun,
    ResponseEvent,
)
from academy.quizzes.models.regrades import IN_FORCE
from academy.quizzes.regrades import (
    announcements,
    dry_runs,
    effects,
    grader_changes,
    question_changes,
    reach,
    stored_keys,
    sweeps,
)
from academy.quizzes.regrades.modes import (
    FOR_EVERYBODY,
    METHODS,
    UNJUDGED,
    is_accepted,
    is_by_rubric,
)
from academy.quizzes.regrades.question_changes import Change, Line
from academy.quizzes.regrades.rules import is_quick
from academy.quizzes.schedules import kept_questions, policy
from academy.site.refusals import Refused
from labs.queries import match_few
from lessons.item_bank import question_store
from lessons.models import Question, QuestionVersion
from lessons.questions import registry

logger = logging.getLogger(__name__)
AT_ONCE_MAX = 400  # attempts looked at while somebody waits for the page
AT_ONCE_S = 20.0
SLICE_S = 5.0  # of one turn of the job
WAIT_S = 3.0  # for the judges, or for another process that is at the regrade
POLL_S = 0.2

Mode = RegradeRun.Mode
State = RegradeRun.State
WORK: dict[str, Callable[[RegradeRun, float], bool]] = {
    State.DRAFT: dry_runs.compute,
    State.APPLYING: sweeps.write,
    State.REVERTED: sweeps.take_back,
}


# What is offered


@dataclass(frozen=True, slots=True, kw_only=True)
class Offer:
    """`answers` of a class were marked by an earlier version, `before` the newest of those; the
    current one could mark them otherwise.
    """

    question: Question
    version: QuestionVersion
    before: QuestionVersion
    answers: int
    changes: list[Change]
    quizzes: set[int]  # in which those answers were given
    is_miscomputed: bool = False  # which also concerns attempts in progress

    @property
    def lines(self) -> list[Line]:
        return question_changes.difference(self.before, self.version)

    @property
    def words(self) -> str:
        return question_store.summarise_prompt(question_store.load_question(self.version))

    @property
    def since(self) -> str:
        """What happened to the answers before the question changed."""
        if self.is_miscomputed:
            return "begun"
        return "submitted" if is_by_hand(self.question) else "marked"

    @property
    def what(self) -> str:
        """The key; the key and the points."""
        found = list(dict.fromkeys(change.what.partition(",")[0] for change in self.changes))
        return " and ".join(found)


def offered(
    school_class: SchoolClass, question: Question | None = None, quiz: int | None = None
) -> list[Offer]:
    """Questions whose key, rubric, rule, points, parts or grader have changed since answers of the
    class were marked, and challenges that were met in a run that nobody chose. Marks by hand count
    only if they come from a rubric. With a `quiz`, offers that do not concern it may be missing.
    """
    attempts = school_class.attempts.filter(state__in=OVER)
    if quiz is not None:
        attempts = attempts.filter(quiz=quiz)
    asked = AttemptItem.objects.filter(match_few("attempt", attempts, "uuid"))
    if question is not None:
        asked = asked.filter(question_version__question=question)
    several = QuestionVersion.objects.filter(n__gt=1, corrects=None)
    changed = asked.filter(question_version__question__in=several.values("question"))
    unchosen = asked.filter(pk__in=challenges.met_unchosen(asked))
    suspects = set((changed | unchosen).values_list("question_version__question", flat=True))
    oldest_graders = dict(
        asked.order_by()
        .values_list("question_version__question")
        .annotate(oldest=Min("grades__grader_version"))
        .exclude(oldest=None)
    )
    rows = Question.objects.filter(pk__in={*oldest_graders, *suspects}).select_related(
        "current__question"
    )
    questions = list(rows.exclude(current=None).order_by("uid"))
    kept = kept_questions.load_kept_versions(school_class) if suspects else {}
    for one in questions:  # not saved: for this class, the version that it keeps is current
        one.current = kept.get(one.uid, one.current)
    outdated = [
        one
        for one in questions
        if one.current and oldest_graders.get(one.pk, math.inf) < marks.grader_version(one.current)
    ]
    affected = grader_changes.find_affected(school_class, outdated)
    found = [
        offer(school_class, one, affected.get(one.pk, set()))
        for one in questions
        if one.pk in suspects or one.pk in affected
    ]
    offers = {one.question.pk: one for one in found if one is not None}
    for pk, items in stored_keys.find_wrong(school_class).items():
        if pk not in offers and (question is None or question.pk == pk):
            offers[pk] = offer_right_key(items)
    return list(offers.values())


def offer_right_key(items: list[AttemptItem]) -> Offer:
    """The same version marks these variants again, with the keys that its formulas really give."""
    version = items[0].question_version
    was = "computed wrongly by an earlier release"
    return Offer(
        question=version.question,
        version=version,
        before=version,
        answers=len(items),
        changes=[Change(what="computed key", was=was, becomes="what its formula gives")],
        quizzes={item.attempt.quiz_id for item in items},
        is_miscomputed=True,
    )


def offer(school_class: SchoolClass, question: Question, affected: set[int]) -> Offer | None:
    """`affected`: the marks that a newer grader may change."""
    current = question.current
    assert current is not None
    if school_class.is_sample and kept_questions.is_built_in(current):
        return None  # a release has changed it, and nobody's grade depends on that
    versions = {one.pk: one for one in question.versions.select_related("question")}
    told = {pk: question_changes.changes(one, current) for pk, one in versions.items()}
    # A class's own key stands until the question changes from the version that it corrects.
    told |= {
        pk: [] for pk, one in versions.items() if one.corrects_id and not told[one.corrects_id]
    }
    grader = marks.grader_version(current)
    decided = school_class.regrades.filter(state__in=IN_FORCE, mode__in=FOR_EVERYBODY)
    keyless = set(decided.exclude(schedule=None).values_list("pk", flat=True))
    grades = [
        grade for grade in standing(school_class, question) if grade.regrade_id not in keyless
    ]
    if registry.type_of(question.type).shared_key:
        grades = [grade for grade in grades if not is_accepted(grade)]
    unchosen = challenges.met_unchosen(
        AttemptItem.objects.filter(pk__in=[grade.item_id for grade in grades if is_first(grade)])
    )
    stale = {
        grade.item_id: grade.question_version_id
        for grade in grades
        if told[grade.question_version_id] or grade.item_id in unchosen or grade.pk in affected
    }
    if is_by_hand(question):
        unmarked = rubrics_of_unmarked(school_class, question)
        stale |= {item: pk for item, pk in unmarked.items() if told[pk]}
    if not stale:
        return None
    before = max((versions[pk] for pk in stale.values()), key=lambda one: one.n)
    changes = [*told[before.pk], *([question_changes.UNCHOSEN] if unchosen else [])]
    if oldest := min((one.grader_version for one in grades if one.pk in affected), default=0):
        changes.append(Change(what="grader", was=f"version {oldest}", becomes=f"version {grader}"))
    return Offer(
        question=question,
        version=current,
        before=before,
        answers=len(stale),
        changes=changes,
        quizzes=set(
            AttemptItem.objects.filter(pk__in=stale).values_list("attempt__quiz", flat=True)
        ),
    )


def is_by_hand(question: Question) -> bool:
    return registry.type_of(question.type).by_hand


def rubrics_of_unmarked(school_class: SchoolClass, question: Question) -> dict[int, int]:
    """For each answer that waits for the staff, the version that they would mark it by."""
    logs = logs_of(school_class, question)
    regrades = rubric_versions.corrections(school_class.pk, question.pk)
    items = AttemptItem.objects.filter(
        attempt__school_class=school_class,
        attempt__state__in=OVER,
        question_version__question=question,
        responses__kind=ResponseEvent.Kind.FINAL,
        responses__answer__isnull=False,
    )
    return {
        item.pk: rubric_versions.latest(regrades, item).pk
        for item in items.select_related("attempt", "question_version__question")
        if marks.effective(logs.get(item.pk, ())) is None
    }


def is_first(grade: GradeEvent) -> bool:
    """Whether nobody has looked again at a mark of nothing."""
    return grade.kind == GradeEvent.Kind.AUTO and grade.fraction == 0


def logs_of(school_class: SchoolClass, question: Question) -> dict[int, list[GradeEvent]]:
    """The marks of the answers that were handed in, by item."""
    events = GradeEvent.objects.filter(
        item__attempt__school_class=school_class,
        item__attempt__state__in=OVER,
        item__question_version__question=question,
    )
    needs_facts = is_by_hand(question) or registry.type_of(question.type).shared_key
    unused = ("feedback",) if needs_facts else ("feedback", "facts")
    logs: dict[int, list[GradeEvent]] = {}
    for event in events.defer(*unused).order_by("pk"):
        logs.setdefault(event.item_id, []).append(event)
    return logs


def standing(school_class: SchoolClass, question: Question) -> list[GradeEvent]:
    """The marks that count, but for those by hand without a rubric and those that a regrade to the
    current version could not judge.
    """
    logs = logs_of(school_class, question)
    looked_at = RegradeDelta.objects.filter(
        regrade__question=question,
        regrade__school_class=school_class,
        regrade__to_version=question.current_id,
        regrade__state=State.APPLIED,
        new__left=UNJUDGED,
        new__grader_version=question.current and marks.grader_version(question.current),
    )
    passed_over = set(looked_at.values_list("item", flat=True))
    found = [marks.effective(log) for item, log in logs.items() if item not in passed_over]
    return [
        one
        for one in found
        if one is not None and (one.kind not in marks.BY_HAND or is_by_rubric(one))
    ]


# Deciding


def draft_regrade(
    question: Question,
    school_class: SchoolClass,
    mode: str,
    to_version: QuestionVersion | None = None,
    schedule: QuizSchedule | None = None,
    **fields: Any,
) -> RegradeRun:
    """An unsaved rule with these further fields, by default of the assessment that asked the
    question last. Raises Refused.
    """
    schedule = schedule or next(iter(reach.list_assessments(school_class, question)), None)
    if schedule is None:
        raise Refused(f"No assessment of {school_class} asks {question.uid}.")
    to = to_version or question.current
    if mode not in ([Mode.ACCEPT_ONE] if fields.get("accepted") else METHODS):
        raise Refused(f"Expected one of {', '.join(METHODS)}; got {mode[:20]!r}.")
    if to is None or to.question_id != question.pk:
        raise Refused(f"{question.uid} has no such version. Choose one of its own.")
    run = RegradeRun(
        question=question, school_class=school_class, to_version=to, mode=mode, **fields
    )
    run.schedule = schedule
    if run.corrects_key:
        drawn = reach.list_versions(schedule, question)
        run.versions = [version.pk for version in drawn if reach.covers_version(run, version)]
    return run


def plan(
    question: Question,
    school_class: SchoolClass,
    mode: str,
    actor: User | None,
    reason: str = "",
    to_version: QuestionVersion | None = None,
    accepted: str = "",
    **scope: Any,
) -> RegradeRun:
    """The dry run: at once where it is quick, else by a worker. `accepted` is the fingerprint of
    the answer for `accept_one`. `scope` can have the rule's `schedule`, `versions`,
    `accepted_key` and `variants`. Raises Refused.
    """
    run = draft_regrade(question, school_class, mode, to_version, accepted=accepted, **scope)
    run.actor, run.reason = actor, reason.strip()[:300]
    attempts = effects.attempts_of(question, school_class, run.schedule)
    at_once = is_quick(run.to_version) and len(attempts) <= AT_ONCE_MAX
    with transaction.atomic():
        run.save()
        enqueue(run, after_s=AT_ONCE_S if at_once else 0)
    if at_once:
        with suppress(Failed):  # the page shows the error
            resume(run.pk, AT_ONCE_S)
        run.refresh_from_db()
    return run


def plan_again(rule: RegradeRun, actor: User, **changes: Any) -> RegradeRun:
    """The dry run of the same correction with another scope, or of a batch as a rule. Raises
    Refused.
    """
    assert rule.school_class is not None
    names = ("schedule", "to_version", "versions", "accepted", "accepted_key", "variants", "reason")
    same = {name: getattr(rule, name) for name in names}
    if not rule.is_rule:
        same["versions"] = sorted(set(rule.deltas.values_list("item__question_version", flat=True)))
    return plan(rule.question, rule.school_class, rule.mode, actor, **same | changes)


@transaction.atomic
def apply(pk: int, *, actor: User | None, reason: str) -> RegradeRun:
    """Have it written. The same again for a regrade that is applied. Raises Refused."""
    run, others = held(pk)
    if run.state in (State.APPLYING, State.APPLIED):
        return run
    if run.state != State.PREVIEWED:
        raise Refused(
            f"This regrade is {run.get_state_display()}. It can be applied only while it waits "
            "for a decision."
        )
    if run.schedule is None:
        raise Refused("An earlier release made this dry run. Discard it, and make a new one.")
    if not reason.strip():
        raise Refused("Give a reason. It is kept with every mark and the students can read it.")
    if any(map(is_busy, others)):
        raise Refused(
            "Another regrade of this question is in progress. Apply this one when the other "
            "is done."
        )
    run.state, run.actor, run.reason = State.APPLYING, actor, reason.strip()[:300]
    run.save(update_fields=["state", "actor", "reason"])
    announcements.update_notice(run.schedule, run.to_version, actor)
    enqueue(run)
    return run


@transaction.atomic
def revert(pk: int, *, actor: User, reason: str) -> RegradeRun:
    """Have the former marks restored. The same again for one that is taken back. Raises Refused."""
    run, others = held(pk)
    if run.state == State.REVERTED:
        return run
    if run.state not in (State.APPLYING, State.APPLIED):
        raise Refused(f"This regrade is {run.get_state_display()}; there is nothing to take back.")
    if not reason.strip():
        raise Refused("Give a reason. It is kept with every mark and the students can read it.")
    later = next((one for one in others if stands_on(one, run)), None)
    if later is not None:
        raise Refused(
            f"A later regrade of this question, {later.get_mode_display()!r}, builds on this "
            "one. Take the later one back first."
        )
    run.state, run.reverted_at, run.reverted_by, run.revert_reason = (
        State.REVERTED,
        policy.now(),
        actor,
        reason.strip()[:280],
    )
    run.error, run.swept_to = "", None
    run.save()
    if run.schedule:
        announcements.update_notice(run.schedule, run.to_version, actor)
    enqueue(run)
    return run


@transaction.atomic
def discard(pk: int) -> None:
    """A dry run that nobody wants goes. Raises Refused for one that was applied, whose marks are in
    the log.
    """
    run, _ = held(pk)
    if run.state not in (State.DRAFT, State.PREVIEWED, State.FAILED):
        raise Refused("This regrade was applied, so it is kept. You can take it back.")
    run.delete()


def held(pk: int) -> tuple[RegradeRun, list[RegradeRun]]:
    """A regrade, and the others of its question and class, all of their rows held."""
    one = RegradeRun.objects.get(pk=pk)
    same = RegradeRun.objects.filter(
        question=one.question_id, school_class=one.school_class_id
    ).order_by("pk")
    rows = list(same.select_for_update(no_key=True))
    found = next((row for row in rows if row.pk == pk), None)
    if found is None:  # discarded while we waited
        raise RegradeRun.DoesNotExist
    return found, [row for row in rows if row.pk != pk]


def is_busy(run: RegradeRun) -> bool:
    return run.state == State.APPLYING or is_being_taken_back(run)


def is_being_taken_back(run: RegradeRun) -> bool:
    return run.state == State.REVERTED and run.deltas.filter(applied=True).exists()


def stands_on(other: RegradeRun, run: RegradeRun) -> bool:
    """Rules are computed from the answer, so they can be undone in any order."""
    are_independent = other.is_rule and run.is_rule
    return is_busy(other) or (is_later(other, run) and not are_independent)


def is_later(other: RegradeRun, run: RegradeRun) -> bool:
    if other.state != State.APPLIED or run.applied_at is None or other.applied_at is None:
        return False
    return other.applied_at > run.applied_at


# Working


@job_kind("regrades", queue="grading")
def regrade_job(job: Job) -> Again | None:
    """It is never given up, because a class must not be left with half of a regrade."""
    return resume(int(job.key))


def enqueue(run: RegradeRun, after_s: float = 0) -> None:
    regrade_job.enqueue(run.pk, sender=f"class:{run.school_class_id}", after_s=after_s)


def resume(pk: int, seconds: float = SLICE_S) -> Again | None:
    """Work on a regrade for about so long. Returns None if nothing is left. Raises Failed.

    Pages and commands call this too, so it has a lock of its own beside that of its job.
    """
    until = time.monotonic() + seconds
    with try_advisory_lock(f"resume regrade {pk}") as locked:
        if not locked:
            return Again(after_s=WAIT_S)
        runs = RegradeRun.objects.filter(pk=pk)
        run = runs.select_related("question", "to_version__question", "school_class").first()
        if run is None or run.state not in WORK:
            return None
        try:
            done = WORK[run.state](run, until)
        except judges.Pending:
            return Again(after_s=WAIT_S)
        except Exception as error:
            logger.exception("regrade %s stopped", pk)
            failed(run, f"{type(error).__name__}: {error}"[:500])
            raise Failed(str(error)) from error
        runs.filter(state=State.REVERTED).exclude(error="").update(error="")
        if not done:
            return Again()
        return Again(after_s=WAIT_S) if any(map(is_at_work, runs)) else None


def finish(run: RegradeRun) -> RegradeRun:
    """Resume it until nothing is left or it fails. For commands, which may wait."""
    with suppress(Failed):
        while resume(run.pk):
            time.sleep(POLL_S)
    return RegradeRun.objects.get(pk=run.pk)


def failed(run: RegradeRun, error: str) -> None:
    """A dry run ends there; what is being written or taken back is retried by its job."""
    RegradeRun.objects.filter(pk=run.pk).update(error=error)
    RegradeRun.objects.filter(pk=run.pk, state=State.DRAFT).update(state=State.FAILED)


def progress(run: RegradeRun) -> tuple[int, int]:
    """How many items are done, of how many: of a dry run, of one that is being applied, of one that
    is being taken back.
    """
    if run.state == State.DRAFT:
        return run.deltas.count(), len(
            effects.attempts_of(run.question, run.school_class, run.schedule)
        )
    applied = run.deltas.filter(applied=True).count()
    total = run.deltas.count()
    return (total - applied if run.state == State.REVERTED else applied), total


def is_at_work(run: RegradeRun) -> bool:
    return run.state == State.DRAFT or is_busy(run)
