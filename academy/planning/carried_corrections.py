"""The corrections that a copy of a class takes along.

Keys and accepted answers become rules of the copy, without their reasons. A question that was left
out is not dealt at all. Nobody in the copy has sat yet, so "the better of old and new" becomes the
new key alone, and full marks for everybody stay behind.
"""

from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass

from academy.accounts.models import User
from academy.quizzes.marking import accepted_answers, corrected_keys
from academy.quizzes.models import QuizSchedule, RegradeDelta, RegradeRun
from academy.quizzes.models.regrades import IN_FORCE
from academy.quizzes.regrades import class_keys, corrections, question_changes
from academy.quizzes.schedules import policy
from lessons.item_bank import question_store
from lessons.models import QuestionVersion

Mode = RegradeRun.Mode
EDITED = "The question has been edited since, so check that this still holds."


@dataclass(frozen=True, slots=True, kw_only=True)
class Carried:
    schedule: QuizSchedule
    asked: QuestionVersion  # which the copy will deal
    label: str
    rules: Sequence[RegradeRun] = ()  # none if the question is left out
    doubt: str = ""  # why it stays behind unless the instructor asks for it

    @property
    def id(self) -> str:
        return (
            f"{self.schedule.pk}-{self.asked.question_id}-{self.rules[-1].pk if self.rules else 0}"
        )

    @property
    def key(self) -> QuestionVersion | None:
        """The corrected key, if it is the only right one."""
        is_only = self.rules and self.rules[-1].mode in (Mode.NEW_KEY, Mode.BEST_OF)
        return self.rules[-1].to_version if is_only else None

    def is_taken(self, choices: Mapping[str, bool]) -> bool:
        return choices.get(self.id, not self.doubt)


def get_kept_versions(schedule: QuizSchedule) -> dict[str, int]:
    """The pools of an exam from the bank are fair only with the versions that it kept."""
    return schedule.kept_versions if schedule.quiz.is_from_bank else {}


def list_carried(schedule: QuizSchedule) -> Iterator[Carried]:
    reached = RegradeDelta.objects.filter(item__attempt__quiz=schedule.quiz_id).values("regrade")
    batches = schedule.school_class.regrades.filter(schedule=None, pk__in=reached)
    regrades = corrections.select_rules(schedule) | batches
    rules = corrections.sort_rules(regrades.filter(state__in=IN_FORCE))
    uids = schedule.uids & {*schedule.left_out, *(r.to_version.question.uid for r in rules)}
    versions = question_store.load_versions(uids, get_kept_versions(schedule))
    for asked in sorted(versions.values(), key=lambda version: version.question_id):
        own = [rule for rule in rules if rule.question_id == asked.question_id]
        correction = corrections.apply_rules(own, asked)
        if correction.is_left_out or asked.question.uid in schedule.left_out:
            yield Carried(schedule=schedule, asked=asked, label="Leave the question out")
        elif correction.has_full_marks:
            doubt = "Everybody got full marks for it, but the copy marks it as usual."
            yield Carried(
                schedule=schedule, asked=asked, label="Leave the question out", doubt=doubt
            )
        if key := find_key(schedule, asked, [rule for rule in own if rule.corrects_key]):
            yield key
        yield from (describe_accepted(schedule, asked, rule) for rule in own if rule.accepted)


def find_key(
    schedule: QuizSchedule, asked: QuestionVersion, rules: list[RegradeRun]
) -> Carried | None:
    """None if the question itself has the right key by now."""
    fitting = [rule for rule in rules if corrected_keys.can_mark(rule, asked)]
    if not (rules := fitting or rules):
        return None
    key, takes_both = rules[-1].to_version, rules[-1].mode == Mode.ACCEPT_BOTH
    base = key.corrects or key
    is_edited = not fitting or (base.n < asked.n and bool(question_changes.changes(base, asked)))
    changes = question_changes.changes(asked, key)
    if (is_edited and not key.corrects) or not (changes or takes_both):
        return None
    joint = "as well as" if takes_both else "instead of"
    details = "; ".join(f"{change.becomes} {joint} {change.was}" for change in changes)
    new, old = corrections.describe_key(key), corrections.describe_key(asked)
    if new and old and new != old:
        details = f"“{new}” {joint} “{old}”"
    action = "Accept the old and the new key" if takes_both else "Use the corrected key"
    return Carried(
        schedule=schedule,
        asked=asked,
        label=f"{action}: {details}" if details else action,
        rules=rules[-2:] if takes_both else rules[-1:],
        doubt=EDITED if is_edited else "",
    )


def describe_accepted(schedule: QuizSchedule, asked: QuestionVersion, rule: RegradeRun) -> Carried:
    answer = corrections.find_accepted_answer(rule)
    label = f"Accept “{answer['text']}”" if answer else "Accept an answer that has been erased"
    if rule.accepted_key:
        label += f" where the key is {rule.accepted_key}"
    elif answer.get("variant"):
        label += " in one variant"
    doubt = "" if accepted_answers.covers_version(rule, asked) else EDITED
    return Carried(schedule=schedule, asked=asked, label=label, rules=[rule], doubt=doubt)


def take_along(carried: Carried, copy: QuizSchedule, actor: User) -> None:
    if not carried.rules:
        copy.left_out.append(carried.asked.question.uid)
        copy.save(update_fields=["left_out"])
    for rule in carried.rules:
        key = rule.to_version
        if key.corrects_id:  # which is deleted with its class
            key = class_keys.store_key(copy.school_class, key, key)
        copy.rules.create(
            school_class=copy.school_class,
            question_id=rule.question_id,
            to_version=key,
            versions=sorted({*rule.versions, carried.asked.pk}),
            mode=Mode.NEW_KEY if rule.mode == Mode.BEST_OF else rule.mode,
            accepted=rule.accepted,
            accepted_key=rule.accepted_key,
            accepted_answer=corrections.find_accepted_answer(rule) if rule.accepted else None,
            variants=rule.variants,
            state=RegradeRun.State.APPLIED,
            applied_at=policy.now(),
            actor=actor,
        )
