"""Computes the mark of an answer from the regrades in force and any mark by hand.

`compute_mark` starts from the mark that the answer would have without any regrade, and applies the
rules in their order. It never looks at when the answer was handed in, or at what a rule wrote
before. Marking, the dry run and undo all call it, so they cannot disagree. Nothing is written here.

- A mark by hand outranks every rule, with the exceptions for rubrics that `modes` describes.
- A question that is left out counts again after a later rule, unless that only accepts an answer.
- A batch takes its turn only for the answers that it reached, with the mark that it gave them.
"""

from collections.abc import Iterable, Mapping, Sequence
from dataclasses import dataclass, field, replace
from decimal import Decimal
from typing import Any

from academy.quizzes.marking import accepted_answers, corrected_keys, judges, marks
from academy.quizzes.marking.marks import Graded
from academy.quizzes.models import GradeEvent, RegradeRun
from academy.quizzes.regrades import modes
from academy.quizzes.regrades.modes import CannotMark, ProposedMark
from lessons.item_bank import question_store
from lessons.models import QuestionVersion
from lessons.questions.model import Feedback, Mark

Kind, Mode = GradeEvent.Kind, RegradeRun.Mode
ASKED_OTHERWISE = "Version {n} asked something else, so this key does not mark it."


@dataclass(slots=True, kw_only=True)
class Keys:
    """Marks one answer by the keys of its question. Each rule remembers what a key gave, so that
    a replay runs once, and a later release's grader changes nothing unasked.
    """

    versions: Mapping[int, QuestionVersion]
    given: dict[int, dict[str, Any]] = field(default_factory=dict)  # by rule and version, as JSON
    may_wait: bool = False  # for a replay or a judge, which is not allowed under a lock

    def mark(self, row: Graded, rule: RegradeRun, version: QuestionVersion) -> Mark | CannotMark:
        """Raises Pending."""
        given = self.given.setdefault(rule.pk, {})
        if str(version.pk) not in given:
            given[str(version.pk)] = self.run_grader(row, version)
        found = given[str(version.pk)]
        if "cannot" in found:
            return CannotMark(found["cannot"])
        said = tuple(Feedback(id=id, right=right, html=html) for id, right, html in found["said"])
        return Mark(fraction=Decimal(found["fraction"]), said=said, facts=found["facts"])

    def run_grader(self, row: Graded, version: QuestionVersion) -> dict[str, Any]:
        if not (self.may_wait or is_quick(version)):
            raise judges.Pending
        try:
            mark = modes.mark_by(version, row)
        except CannotMark as cannot:
            if isinstance(cannot.__cause__, judges.Pending):
                raise judges.Pending from cannot
            return {"cannot": str(cannot)}
        return {
            "fraction": str(mark.fraction),
            "said": [[part.id, part.right, part.html] for part in mark.said],
            "facts": dict(mark.facts),
            "grader": marks.grader_version(version),
        }

    def find_grader(self, rule: RegradeRun) -> int:
        given = self.given.get(rule.pk, {}).get(str(rule.to_version_id), {})
        return given.get("grader") or marks.grader_version(rule.to_version)


@dataclass(frozen=True, slots=True, kw_only=True)
class Ruling:
    """`grade` is the mark that should count. It is unsaved if a rule gives it, and None if the
    answer waits for the staff. `steps` says what each rule did, in their order.
    """

    grade: GradeEvent | None
    steps: list[tuple[RegradeRun, ProposedMark]]


def compute_mark(row: Graded, regrades: Sequence[RegradeRun], keys: Keys) -> Ruling:
    """`regrades` are those of the answer's question and assessment, in order. Raises Pending."""
    counted = grade = marks.without_regrades(row.events)  # `grade` ignores that it is left out
    left_out: RegradeRun | None = None
    steps: list[tuple[RegradeRun, ProposedMark]] = []
    for run in skip_superseded(row, regrades):
        earlier = [rule for rule, _ in steps]
        if not run.is_rule:
            if (logged := find_batch_mark(row, run, grade)) is None:
                continue
            if not any(rule.adopts_id and rule.pk > run.pk for rule in earlier):
                counted = grade = None if logged.kind == Kind.CLEARED else logged
                left_out = None
                continue
        before = modes.standing_of(replace(row, grade=counted), run.mode)
        proposed = propose_mark(replace(row, grade=grade), run, earlier, keys)
        if before is None or proposed is None:
            continue
        after = build_event(row, run, proposed, keys)
        if run.mode == Mode.DROP_ITEM:
            counted, left_out = after, run
        elif run.mode == Mode.ACCEPT_ONE and left_out and not proposed.left:
            grade, proposed = (
                after,
                modes.left(before, modes.OUTRANKED, "The question is left out."),
            )
        else:
            counted, grade, left_out = after, after, None
        steps.append((run, replace(proposed, standing=before)))
    return Ruling(grade=counted, steps=steps)


def skip_superseded(row: Graded, regrades: Sequence[RegradeRun]) -> Iterable[RegradeRun]:
    """Skips the batches that were adopted, and the rubrics before the one that the marker used."""
    skipped = {run.adopts_id for run in regrades if run.adopts_id}
    if modes.has_rubric(row) and (given := marks.without_regrades(row.events)):
        rubrics = [run for run in regrades if run.corrects_key]
        for at, run in enumerate(rubrics):
            if run.to_version_id == given.question_version_id:
                skipped |= {older.pk for older in rubrics[:at]}
    return (run for run in regrades if run.pk not in skipped)


def find_batch_mark(row: Graded, batch: RegradeRun, grade: GradeEvent | None) -> GradeEvent | None:
    """What the batch wrote for this answer, unless a mark by hand has replaced it."""
    logged = next((event for event in reversed(row.events) if event.regrade_id == batch.pk), None)
    if logged is None:
        return None
    if logged.kind == Kind.REGRADE:
        return None if grade and grade.kind in marks.BY_HAND else logged
    by_staff = (event for event in row.events if not event.regrade_id and event.kind != Kind.AUTO)
    return None if any(event.pk > logged.pk for event in by_staff) else logged


def propose_mark(
    row: Graded, rule: RegradeRun, earlier: Sequence[RegradeRun], keys: Keys
) -> ProposedMark | None:
    """What one rule makes of `row.grade`, or None if it is not about this answer."""
    standing, asked = modes.standing_of(row, rule.mode), row.item.question_version
    if standing is None or (rule.accepted and not accepted_answers.accepts(rule, row)):
        return None
    is_kept = rule.corrects_key and modes.is_accepted(standing)
    if is_kept or modes.is_by_hand(row, standing, rule.mode):
        kept = modes.judge(row, rule.mode, rule.to_version)
        return replace(kept, left=modes.OUTRANKED) if standing.regrade_id else kept
    if rule.accepted:
        return modes.accept(standing) if standing.points_max else None
    if not rule.corrects_key:
        worth = rule.to_version if rule.adopts_id else standing.question_version
        return modes.judge(row, rule.mode, worth)
    if rule.is_rule and not corrected_keys.can_mark(rule, asked):
        return modes.left(standing, modes.UNJUDGED, ASKED_OTHERWISE.format(n=asked.n))
    if marks.is_for_a_person(row.item):
        return modes.judge(row, rule.mode, rule.to_version)
    is_first = not any(one.corrects_key and corrected_keys.can_mark(one, asked) for one in earlier)
    return apply_key(row, rule, standing, keys, is_first=is_first)


def apply_key(
    row: Graded, rule: RegradeRun, standing: GradeEvent, keys: Keys, *, is_first: bool
) -> ProposedMark:
    """If the old key still earns points, it also does for a student who sits later and is dealt
    the corrected version. After the first corrected key, everybody has the same old one anyway.
    """
    new = rule.to_version
    old = [standing.question_version] if rule.mode == Mode.ACCEPT_BOTH else []
    if is_first and rule.mode != Mode.NEW_KEY:
        old += [keys.versions[pk] for pk in rule.versions]
    known = {(one.pk, row.item.pk): keys.mark(row, rule, one) for one in (new, *old)}
    best = modes.judge(row, rule.mode, new, known)
    if best.left:
        return best
    others = [modes.judge(row, Mode.NEW_KEY, version, known) for version in old]
    if old and standing.kind == Kind.AUTO:  # by the key that was stored with the attempt
        others.append(modes.judge(row, Mode.BEST_OF, new, known))
    marked = (replace(other, points_max=best.points_max) for other in others if not other.left)
    return max([best, *marked], key=lambda proposed: proposed.points)


def build_event(
    row: Graded, rule: RegradeRun, proposed: ProposedMark, keys: Keys
) -> GradeEvent | None:
    """The mark after the rule. It stays the same event if a corrected key finds nothing new."""
    standing = proposed.standing
    if proposed.waits or proposed.left:
        return standing if proposed.left and standing.kind else None
    marked_by = (standing.question_version, standing.grader_version)
    if rule.corrects_key:
        before, marked_by = marked_by, (rule.to_version, keys.find_grader(rule))
        if before == marked_by and not (proposed.differs or modes.has_wrong_key(row.item)):
            return standing
    version, grader = marked_by
    return GradeEvent(
        item=row.item,
        response=row.final,
        question_version=version,
        grader_version=grader or marks.grader_version(version),
        kind=modes.kind_of(row, rule.mode, waits=False),
        fraction=proposed.fraction.quantize(modes.FRACTION),
        points=proposed.points,
        points_max=proposed.points_max,
        feedback=proposed.feedback,
        facts=dict(proposed.facts),
        actor_id=rule.actor_id,
        reason=rule.reason,
        regrade=rule,
    )


def is_quick(version: QuestionVersion) -> bool:
    """Whether its regrades need neither a replay nor a judge."""
    kind = question_store.get_question_type(question_store.load_question(version))
    return kind.can_check or kind.by_hand
