"""Decides what a person may see of a question and of its result.

A question is either open to its lesson's readers, or private. What a class sets changes nothing for
anybody outside it, so only a person's own classes can hide more from them:

- While they write an exam, they cannot look up its questions elsewhere.
- Their finished attempt shows only a receipt until the exam's rules show its result.
- Their open homework shows a solution only on request (`homework.help`).

Ask `find_hidden` about questions outside an attempt, `why_closed` about those inside one, and
`disclose_attempt` or `disclose` about a result.
"""

from collections.abc import Collection
from dataclasses import replace
from datetime import datetime
from typing import Any

from django.db.models import F, OuterRef, Q, QuerySet, Subquery

from academy.classes.access import STAFF, is_somebody
from academy.classes.models import Membership, Role
from academy.quizzes.models import Attempt, AttemptItem, GradeEvent, QuizSchedule, State
from academy.quizzes.models.schedules import FixedKeys, Results
from academy.quizzes.schedules import kept_questions, policy
from academy.quizzes.schedules.policy import PARTS, SOLUTIONS, Policy
from labs.models import Run
from labs.queries import compile_once, match_any
from labs.users import AnyUser, require_user
from lessons.access.rights import may_write
from lessons.access.snapshots import read_once
from lessons.course.outlines import may_read_quiz
from lessons.item_bank.public_questions import PublicQuestion
from lessons.models import Question, QuestionVersion, Quiz
from lessons.questions import registry
from lessons.questions.model import VARIANT

SHOWS_NOTHING = Policy(results=Results.RELEASE)
PRIVATE = "These questions are private, so you cannot practise them."
UNPUBLISHED = "No published lesson contains this quiz, so it cannot be practised."
NOT_OPEN = "The lesson of this quiz is not open to you, so you cannot practise it."
HAND_IN_FIRST = "Practice shows the right answers. Submit your exam first."
BEING_ASKED = "You have this very puzzle in a self-test or a quiz. Submit that first."
SEALED = "You can see this again when the solutions of the exam are shown."
ANSWERS_EXAM = "This run answers a question of an exam, so it cannot be shared."


# --- Questions outside an attempt ---


def find_hidden(user: AnyUser, uids: Collection[str]) -> set[str]:
    """Those of the questions that this user must not be shown now, wherever they turn up."""
    private = _find_private(frozenset(uids)) if uids else []
    return _keep_closed(user, private) | list_being_written(user).intersection(uids)


@read_once
def _find_private(uids: frozenset[str]) -> list[str]:
    return _list_private(sorted(uids))


@compile_once
def _list_private(uids: list[str]) -> QuerySet[Question, str]:
    private = Question.objects.filter(match_any("uid", uids, "text"), is_private=True)
    return private.values_list("uid", flat=True)


def _keep_closed(user: AnyUser, private: Collection[str]) -> set[str]:
    """Authors see private questions, and so do the staff of a class that sets them, unless they
    study in another that does. Homework stays open to its class if its quiz is made private.
    """
    if not private or not is_somebody(user):
        return set(private)
    opened = set(private) if may_write(user) else set()
    for schedule, role in _list_own_assessments(user.pk):
        opened |= schedule.uids if role in STAFF or schedule.is_homework else set()
    return set(private) - (opened - list_examined(user))


def list_examined(user: AnyUser) -> set[str]:
    """The questions of the exams in the classes in which the user is a student."""
    return {
        uid
        for schedule, role in (_list_own_assessments(user.pk) if is_somebody(user) else ())
        if role == Role.STUDENT and not schedule.is_homework
        for uid in schedule.uids
    }


@read_once
def _list_own_assessments(user: int) -> list[tuple[QuizSchedule, str]]:
    own = Membership.objects.agreed().filter(user=user, school_class__archived_at=None)
    role = own.filter(school_class=OuterRef("school_class")).values("role")
    rows = QuizSchedule.objects.filter(school_class__in=own.values("school_class"))
    return [(row, row.role) for row in rows.annotate(role=Subquery(role)).select_related("quiz")]


def is_kept_for_exam(question: Question) -> bool:
    """Whether its owner must not show it to a whole room, as in a lecture."""
    if not question.stands_alone:
        return question.is_private
    exams = QuizSchedule.objects.filter(
        school_class__archived_at=None, school_class__is_sample=False, quiz__is_exam=True
    )
    return any(question.uid in exam.uids for exam in exams.select_related("quiz"))


def list_being_written(user: AnyUser) -> set[str]:
    """The questions of the exams that the user is writing at this moment."""
    running = _list_running(user.pk) if user.pk else ()
    return {uid for slots, kept in running for uid in Quiz(slots=kept or slots).uids}


@read_once
@compile_once
def _list_running(user: int) -> QuerySet[Attempt, Any]:
    running = Attempt.objects.filter(
        user=user,
        state=State.IN_PROGRESS,
        quiz__schedules__school_class=F("school_class"),
        quiz__schedules__is_homework=False,
    )
    return running.order_by().values_list("quiz__slots", "quiz__schedules__kept_slots")


def list_reviewable(user: AnyUser, questions: list[PublicQuestion]) -> list[PublicQuestion]:
    """A review shows every solution and earns no mark, so it leaves out the fixed keys of the
    student's open homework.
    """
    hidden = list_being_written(user)
    homework = {uid for schedule in list_open_homework(user) for uid in schedule.uids}
    return [
        question
        for question in questions
        if question.uid not in hidden and not (question.has_fixed_key and question.uid in homework)
    ]


def list_open_homework(user: AnyUser, quiz_name: str = "") -> list[QuizSchedule]:
    """The homework that has not closed for this student, or only that of one quiz."""
    own = [
        schedule
        for schedule in policy.list_schedules(user)
        if schedule.is_homework and quiz_name in ("", schedule.quiz.name)
    ]
    rules = policy.of_quizzes(own, require_user(user).pk) if own else {}
    at = policy.now() if own else None
    return [schedule for schedule in own if at and rules[schedule.pk].takes_work_from(at)]


def is_mere_practice(attempt: Attempt) -> bool:
    """Whether no class gets its essays and files."""
    return attempt.practice and (
        attempt.is_review or not list_open_homework(attempt.user, attempt.quiz.name)
    )


def why_no_practice(user: AnyUser, quiz: Quiz) -> str:
    """Why this user must not practise this quiz now, or "" if they may. Homework that has opened
    needs no lesson, which may be held back or withdrawn, or no longer have it.
    """
    is_published = quiz.lesson is not None and quiz.is_asked and not quiz.lesson.withdrawn_id
    if not (is_published and may_read_quiz(user, quiz)):
        own = [] if quiz.task else list_open_homework(user, quiz.name)
        if not any(policy.for_user(one, require_user(user)).is_open(policy.now()) for one in own):
            return NOT_OPEN if is_published else UNPUBLISHED
    if quiz.is_exam and _keep_closed(user, quiz.uids):
        return PRIVATE
    return HAND_IN_FIRST if quiz.uids & list_being_written(user) else ""


def why_no_steps(user: AnyUser, question_id: int, variant_id: str) -> str:
    """Finals deal practice variants, so practice may show the very one that is being asked."""
    attempts = Attempt.objects.filter(user=user.pk, state=State.IN_PROGRESS)
    asking = attempts.exclude(final_of="", school_class=None).filter(
        items__question_version__question=question_id,
        items__dealt__contains={VARIANT: {"id": variant_id}},
    )
    return BEING_ASKED if user.pk and asking.exists() else ""


def why_no_sharing(run: Run) -> str:
    """Why a run that answers a question, or a shared copy of it, must not be passed on now."""
    place = run.place or (run.parent or run).place
    if place.attempt is None or place.slot is None:
        return ""
    items = AttemptItem.objects.filter(attempt__pk=place.attempt, slot=place.slot)
    item = items.select_related("attempt__school_class", "question_version__question").first()
    if item is None:
        return ""
    is_solved = disclose(policy.of_attempt(item.attempt))["key"]
    return "" if is_solved and not item.question_version.question.is_private else ANSWERS_EXAM


# --- Questions inside an attempt ---


def why_closed(attempt: Attempt, *, is_saving: bool = False) -> str:
    """Why its own student must not open the questions of an attempt now, or "" if they may. A seal
    does not stop a save, because staff can accept late answers.
    """
    if attempt.practice:
        return PRIVATE if _keep_closed(attempt.user, _find_private(frozenset(attempt.uids))) else ""
    return SEALED if not is_saving and is_sealed(attempt) else ""


def is_sealed(attempt: Attempt) -> bool:
    """Whether a finished attempt at an exam shows only its receipt, and perhaps its total."""
    keeps_paper = "paper" in (attempt.kept_parts or ())
    if attempt.practice or attempt.state == State.IN_PROGRESS or keeps_paper:
        return False
    schedule = policy.schedule_of(attempt)
    if schedule is None or schedule.is_homework or schedule.released_at:
        return False
    return schedule.awaits_release or not disclose(policy.of_attempt(attempt))["paper"]


# --- Results ---


class Disclosed(dict[str, bool]):
    """Whether each of `policy.PARTS` is shown for all the questions of an attempt."""

    def __init__(self, rules: Policy, at: datetime) -> None:
        super().__init__({part: rules.shows(part, at) for part in PARTS})
        self.rules, self.at = rules, at
        if rules.omitted:
            self.update(dict.fromkeys(SOLUTIONS, False))
            if rules.results and rules.fixed_keys == FixedKeys.QUICK:  # the points tell the key
                self["score"] = False

    def narrow(self, version: QuestionVersion) -> Disclosed:
        """For one question, of which more may be shown than of the others."""
        if not (self.rules.omitted or self.rules.kept_parts):
            return self
        omitted = {version.question.uid}.intersection(self.rules.omitted)
        fixed_keys = min(self.rules.fixed_keys, kept_questions.classify_key(version))
        return Disclosed(replace(self.rules, omitted=omitted, fixed_keys=fixed_keys), self.at)


def disclose(rules: Policy, at: datetime | None = None) -> Disclosed:
    return Disclosed(rules, at or policy.now())


def disclose_attempt(attempt: Attempt) -> Disclosed:
    rules = find_rules(attempt)
    if attempt.is_over and (attempt.is_copy or (attempt.practice and not attempt.is_review)):
        is_open = list_open_homework(attempt.user, attempt.quiz.name)
        rules = replace(rules, omitted=list_unsolved(attempt)) if is_open else rules
    return disclose(rules)


def list_unsolved(attempt: Attempt) -> set[str]:
    """Without code, designs and challenges, whose feedback is no solution."""
    is_solved = Q(fraction=1) | ~Q(kind__in=(GradeEvent.Kind.AUTO, GradeEvent.Kind.REGRADE))
    solved = GradeEvent.objects.filter(is_solved, item__attempt=attempt).values("item")
    asked = attempt.items.exclude(pk__in=solved).values("question_version__question")
    rows = Question.objects.filter(pk__in=asked).values_list("uid", "type")
    return {uid for uid, kind in rows if registry.is_quick(kind) or registry.type_of(kind).by_hand}


def find_rules(attempt: Attempt) -> Policy:
    """Practice shows everything, unless `why_no_feedback` has a reason."""
    why = why_no_feedback(attempt) if attempt.practice else ""
    return replace(SHOWS_NOTHING, reason=why) if why else policy.of_attempt(attempt)


def why_no_feedback(attempt: Attempt) -> str:
    """Why an attempt in practice must not tell right from wrong now, or "" if it may."""
    if attempt.final_of and not attempt.is_over:
        return "A self-test shows its feedback after you have submitted it."
    if not list_being_written(attempt.user).isdisjoint(attempt.uids):
        return HAND_IN_FIRST
    return why_closed(attempt)
