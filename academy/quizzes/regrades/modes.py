"""What a regrade makes of one answer. Nothing is written here.

The modes. `standing` is the mark that counts for the item now; P is what the new version gives for
the question.

- new_key: the mark under the new version, whatever stood before.
- best_of: the better of that and the standing mark. The standing mark may come from anything, an
  earlier regrade included: who was given full marks once keeps them. Nobody loses.
- accept_both: the better of the marks under two keys, the new version's and that of the version the
  standing mark names. The standing mark itself is not asked: what an earlier regrade gave for
  another reason (full marks, a dropped question) goes, and only keys decide.
- full_credit: all points. drop_item: no points of none, so that the attempt is worth what its other
  questions are.
- accept_one: all points for one answer (`marking.accepted_answers`). It looks at no other answer,
  and the modes that go by a key leave its marks alone.

Points are the new version's. A mark by hand (manual, overridden, excused) is left alone, and so is
an answer that the new version cannot judge: one that names a choice which is gone, or that lacks
what is right now since it was not there.

An essay or a file has no other marks than those by hand, so full_credit and drop_item replace its
rubric's mark, and also cover answers that still wait for one (`decides`). The other modes convert
the marker's scores to the new rubric. If that has a criterion without a score, new_key returns the
answer to the staff (`waits`), while the modes that cannot lower a mark count it as no points.

A challenge that was handed in blank though its student had played is judged by the runs as they
were then (`unchosen`).
"""

import logging
from collections.abc import Callable, Mapping
from dataclasses import dataclass, field, replace
from decimal import ROUND_HALF_EVEN, Decimal
from typing import Any

from academy.quizzes.attempts import challenges
from academy.quizzes.marking import accepted_answers, judges, marks
from academy.quizzes.marking.marks import DECISIONS, Graded, is_for_a_person
from academy.quizzes.models import AttemptItem, GradeEvent, RegradeRun
from labs.engine.errors import LabError
from lessons.item_bank import dealing, question_store
from lessons.models import QuestionVersion
from lessons.questions import rendering, rubrics
from lessons.questions.model import Mark, Unreadable
from lessons.questions.value_answers import LINE

logger = logging.getLogger(__name__)
Mode = RegradeRun.Mode
Kind = GradeEvent.Kind
ALL, NOTHING = Decimal(1), Decimal(0)
FRACTION, POINTS = Decimal("1e-8"), Decimal("1e-8")  # as they are kept
SEALED = "sealed"  # of the facts: the runs that a mark for a blank was made of
BY_HAND, UNJUDGED, MOVED = "by_hand", "unjudged", "moved"  # why an item is left alone
OUTRANKED = "outranked"  # the same, if another regrade has decided about it
UNLOGGED = -1  # in place of the id of a mark that exists only between two rules
# The modes that regrade every answer to a question.
METHODS = [mode for mode in Mode.values if mode != Mode.ACCEPT_ONE]
# The modes that do not look at answers, and the decision that outranks a rubric's mark for each.
FOR_EVERYBODY: dict[str, str] = {Mode.FULL_CREDIT: Kind.OVERRIDE, Mode.DROP_ITEM: Kind.EXCUSED}


@dataclass(frozen=True, slots=True, kw_only=True)
class ProposedMark:
    """An item and what it would be worth. `left`: why it is left alone, with the reason in words;
    the mark is the standing one then. `waits`: it has no mark until staff give one. `fraction` is
    not rounded yet, so that two thirds of 3 points are exactly 2.
    """

    standing: GradeEvent
    fraction: Decimal
    points_max: Decimal
    feedback: list[Any] = field(default_factory=list)
    facts: Mapping[str, Any] = field(default_factory=dict)
    left: str = ""
    note: str = ""
    waits: bool = False

    @property
    def points(self) -> Decimal:
        return (self.fraction * self.points_max).quantize(POINTS, ROUND_HALF_EVEN)

    @property
    def differs(self) -> bool:
        return (self.points, self.points_max) != (self.standing.points, self.standing.points_max)

    def plain(self) -> dict[str, Any]:
        """As a delta keeps it."""
        return {
            "of": self.standing.pk or (UNLOGGED if self.standing.kind else None),
            "fraction": str(self.fraction.quantize(FRACTION, ROUND_HALF_EVEN)),
            "feedback": self.feedback,
            "facts": dict(self.facts),
            "left": self.left,
            "waits": self.waits,
        }


class CannotMark(Exception):
    """This version cannot judge this answer; the text says why."""


def mark_by(version: QuestionVersion, row: Graded) -> Mark:
    """The mark of the item's final answer under a version of its question. Raises CannotMark."""
    if row.final is None:
        raise CannotMark("No answer was submitted.")
    answer = row.final.answer if row.final.answer is not None else unchosen(row)
    if answer is None:
        return Mark(fraction=NOTHING)
    if is_for_a_person(row.item):
        return marks.under_rubric(row.events, version) or Mark(fraction=NOTHING)
    question = asked = question_store.load_question(row.item.question_version, row.item.dealt)
    kind = question_store.get_question_type(question)
    try:
        if version.pk != row.item.question_version_id or has_wrong_key(row.item):
            question = dealing.load_correction(version, asked, row.item.dealt)
            kind.fits(question, asked, answer)
        mark = kind.grade(question, judges.with_verdict(row.item, answer, version=version), answer)
        mark = marks.apply_help(mark, row.item.dealt)
        if LINE in mark.facts:  # statistics list the answers of the version that was asked
            mark = replace(mark, facts=kind.grade(asked, row.item.dealt, answer).facts)
        return (
            mark
            if row.final.answer is not None
            else replace(mark, facts={**mark.facts, SEALED: answer})
        )
    except (Unreadable, LabError, judges.Pending) as error:
        raise CannotMark(str(error)) from error
    except Exception as error:
        logger.exception("version %s cannot judge item %s", version.pk, row.item.pk)
        raise CannotMark(f"The answer could not be marked ({type(error).__name__}).") from error


def has_wrong_key(item: AttemptItem) -> bool:
    return dealing.correct_stored_key(item.question_version, item.dealt) is not None


def unchosen(row: Graded) -> Any:
    """The runs behind a blank challenge, as they were when the attempt ended; none where nothing
    was played. A final answer never changes, so they stand with the mark that is made of them, and
    the next regrade finds them there, whatever became of the runs.
    """
    kept = [event.facts[SEALED] for event in row.events if SEALED in event.facts]
    return kept[-1] if kept else challenges.left_unchosen(row.item)


# by version and item: what several modes look at is marked once
type Marks = dict[tuple[int, int], "Mark | CannotMark"]


def decides(item: AttemptItem, mode: str) -> bool:
    """Whether the regrade writes a decision for this item, as staff would."""
    return mode in FOR_EVERYBODY and is_for_a_person(item)


def has_rubric(row: Graded) -> bool:
    """Whether it is an essay or a file, and not blank."""
    return is_for_a_person(row.item) and row.final is not None and row.final.answer is not None


def kind_of(row: Graded, mode: str, *, waits: bool) -> str:
    """The kind of event that the regrade writes, which must outrank the mark that it replaces."""
    if decides(row.item, mode):
        return FOR_EVERYBODY[mode]
    if has_rubric(row):
        return Kind.CLEARED if waits else Kind.MANUAL
    return Kind.REGRADE


def standing_of(row: Graded, mode: str) -> GradeEvent | None:
    """The mark that the regrade starts from, or None if it skips the item. An answer that waits for
    staff starts from an unsaved mark of no points and no kind.
    """
    if row.grade is not None or not (decides(row.item, mode) or has_rubric(row)):
        return row.grade
    version = row.item.question_version
    return GradeEvent(
        question_version=version,
        fraction=NOTHING,
        points=NOTHING,
        points_max=question_store.get_points(version, row.item.dealt),
    )


def is_by_hand(row: Graded, standing: GradeEvent, mode: str) -> bool:
    if decides(row.item, mode):
        return standing.kind in DECISIONS and standing.regrade_id is None
    return standing.kind in marks.BY_HAND and not is_by_rubric(standing)


def is_by_rubric(event: GradeEvent) -> bool:
    return event.kind == Kind.MANUAL and "scores" in event.facts


def is_accepted(event: GradeEvent) -> bool:
    return event.kind == Kind.REGRADE and accepted_answers.ACCEPTED in event.facts


def accept(standing: GradeEvent) -> ProposedMark:
    return ProposedMark(
        standing=standing,
        fraction=ALL,
        points_max=standing.points_max,
        feedback=accepted_answers.accept_feedback(standing),
        facts={accepted_answers.ACCEPTED: True},
    )


def judge(row: Graded, mode: str, to: QuestionVersion, known: Marks | None = None) -> ProposedMark:
    """The mark that a regrade proposes for an item that it does not skip."""
    standing = standing_of(row, mode)
    assert standing is not None
    if is_by_hand(row, standing, mode):
        return left(
            standing,
            BY_HAND,
            f"{standing.get_kind_display().capitalize()}: a mark by hand is not changed.",
        )
    if is_accepted(standing) and mode not in FOR_EVERYBODY:
        return left(standing, BY_HAND, "An answer that was accepted keeps its mark.")
    known = {} if known is None else known

    def by(version: QuestionVersion) -> Mark:
        place = (version.pk, row.item.pk)
        if place not in known:
            try:
                known[place] = mark_by(version, row)
            except CannotMark as cannot:
                known[place] = cannot
        found = known[place]
        if isinstance(found, CannotMark):
            raise found
        return found

    try:
        if has_rubric(row) and mode not in FOR_EVERYBODY:
            proposed = by_rubric(standing, to, by, mode)
        else:
            proposed = MODES[mode](standing, to, by)
    except CannotMark as cannot:
        return left(standing, UNJUDGED, str(cannot))
    worth = question_store.get_points(to, row.item.dealt)
    return replace(proposed, points_max=worth) if proposed.points_max else proposed


def left(standing: GradeEvent, why: str, note: str) -> ProposedMark:
    return ProposedMark(
        standing=standing,
        fraction=share_of(standing),
        points_max=standing.points_max,
        left=why,
        note=note[:300],
    )


def share_of(event: GradeEvent) -> Decimal:
    """More exact than its stored fraction, which has only eight decimals."""
    return event.points / event.points_max if event.points_max else event.fraction


type By = Callable[[QuestionVersion], Mark]


def new_key(standing: GradeEvent, to: QuestionVersion, by: By) -> ProposedMark:
    found = by(to)
    return ProposedMark(
        standing=standing,
        fraction=found.fraction,
        points_max=to.points,
        feedback=[[one.id, one.right, one.html] for one in found.said],
        facts={**found.facts, "decided_by": f"version {to.n}"},
    )


def best_of(standing: GradeEvent, to: QuestionVersion, by: By) -> ProposedMark:
    found = new_key(standing, to, by)
    before = kept(standing, to, share_of(standing), "the standing mark")
    return found if found.points >= before.points else before


def accept_both(standing: GradeEvent, to: QuestionVersion, by: By) -> ProposedMark:
    if standing.kind == Kind.AUTO and standing.question_version_id == to.pk:
        return best_of(standing, to, by)  # the old key is the one stored with the attempt
    found = new_key(standing, to, by)
    try:
        before = replace(new_key(standing, standing.question_version, by), points_max=to.points)
    except (
        CannotMark
    ):  # an earlier regrade gave a mark under a version that could not have judged it
        return found
    return found if found.fraction >= before.fraction else before


def by_rubric(standing: GradeEvent, to: QuestionVersion, by: By, mode: str) -> ProposedMark:
    """The feedback always names the new criteria, even where the earlier mark is kept."""
    found = new_key(standing, to, by)
    scores = found.facts.get("scores", {})
    unscored = [
        one.html
        for one in rubrics.criteria(question_store.load_question(to))
        if one.id not in scores
    ]
    if unscored and (mode == Mode.NEW_KEY or not standing.kind):
        note = f"Needs points for {rendering.quoted(unscored)}." if scores else ""
        return replace(found, fraction=NOTHING, waits=True, note=note[:300])
    before = replace(found, fraction=share_of(standing))
    return found if mode == Mode.NEW_KEY or found.points >= before.points else before


def full_credit(standing: GradeEvent, to: QuestionVersion, by: By) -> ProposedMark:
    return kept(standing, to, ALL, "full credit")


def drop_item(standing: GradeEvent, to: QuestionVersion, by: By) -> ProposedMark:
    return replace(kept(standing, to, NOTHING, "the question is left out"), points_max=NOTHING)


def kept(standing: GradeEvent, to: QuestionVersion, fraction: Decimal, why: str) -> ProposedMark:
    """What was said to the answer, and what was measured, stay as they stand."""
    facts = {**standing.facts, "decided_by": why}
    return ProposedMark(
        standing=standing,
        fraction=fraction,
        points_max=to.points,
        feedback=standing.feedback,
        facts=facts,
    )


MODES: dict[str, Callable[[GradeEvent, QuestionVersion, By], ProposedMark]] = {
    Mode.NEW_KEY: new_key,
    Mode.BEST_OF: best_of,
    Mode.ACCEPT_BOTH: accept_both,
    Mode.FULL_CREDIT: full_credit,
    Mode.DROP_ITEM: drop_item,
}
