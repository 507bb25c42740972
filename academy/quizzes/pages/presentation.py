"""An attempt's questions as templates show them: asked, or looked back at with what is released."""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field, replace
from decimal import ROUND_HALF_UP, Decimal
from typing import Any

from django.utils.html import format_html
from django.utils.safestring import SafeString, mark_safe

from academy.quizzes.attempts import challenges, prerendering
from academy.quizzes.attempts.challenges import ChallengeRun
from academy.quizzes.attempts.lifecycle import Sent
from academy.quizzes.marking import corrected_keys, judges, marks, rubric_versions
from academy.quizzes.marking.marks import Graded, Score
from academy.quizzes.models import Attempt, AttemptItem, ChallengeAttempt, GradeEvent, State
from academy.quizzes.pages import notices
from academy.quizzes.schedules import visibility
from academy.quizzes.schedules.curves import NO_CURVE, Curve
from lessons.item_bank import question_store
from lessons.questions.model import VARIANT, Feedback, Mark, Question, QuestionType, Unreadable

SHOWN = ("score", "feedback", "key")
TYPED_CHARACTERS_MAX = 200_000  # that are kept of an unreadable answer; no question reads so many
UNREADABLE = "the answer cannot be read, so it gets no points unless your instructor accepts it."
PRACTICE_UNREADABLE = "the answer cannot be read, so it gets no points."


@dataclass(frozen=True, slots=True, kw_only=True)
class Doubt:
    """What a student should know of some questions before handing in."""

    slots: list[int]
    text: str


@dataclass(slots=True, kw_only=True)
class Row:
    """One question on a page. `view`, `said` and `key` are for the template of its type."""

    item: AttemptItem
    question: Question
    view: Mapping[str, Any] = field(default_factory=dict)
    blank_html: str = ""  # stands for that template, if it was rendered with the paper
    locked: bool = False
    note: str = ""  # how the answer was read, or why it cannot be read
    is_unreadable: bool = False
    said: Mapping[str, Feedback] = field(default_factory=dict)
    show_key: bool = False
    key: Any = None
    grade: GradeEvent | None = None  # where its mark is shown
    told: GradeEvent | None = None  # the same, where what is said is shown
    feedback: bool = False  # whether what is said to the answer is shown
    conflict: Any = None
    answered: bool = False
    # After a wrong answer in practice. All HTML is sanitised.
    mistakes: Sequence[tuple[str, str]] = ()  # a part of the answer, and what is wrong with it
    hint: str = ""
    offers_hint: bool = False
    asks_first: bool = False  # whether to show the solution, which halves a homework's mark
    last_check: Row | None = None  # in a practice quiz that is opened again

    @property
    def error(self) -> str:
        return self.note if self.is_unreadable else ""

    @property
    def is_right(self) -> bool:
        return self.grade is not None and self.grade.fraction == 1

    @property
    def facts(self) -> Mapping[str, Any]:
        """What the mark was made from, where that may be seen."""
        return self.told.facts if self.feedback and self.told is not None else {}

    @property
    def name(self) -> str:
        """Before the names of its fields."""
        return f"q{self.item.slot}"

    @property
    def kind(self) -> QuestionType:
        return question_store.get_question_type(self.question)

    @property
    def template(self) -> tuple[str, ...]:
        """The first that there is."""
        return self.kind.templates

    @property
    def is_checked(self) -> bool:
        """Whether practice marks it on its own."""
        return self.kind.can_check or self.kind.deals_again or self.kind.is_played

    @property
    def deals_again(self) -> bool:
        """Whether trying again in practice brings another variant."""
        return self.kind.deals_again or VARIANT in self.item.dealt

    @property
    def prompt(self) -> SafeString:
        return mark_safe(self.question.prompt_html)  # noqa: S308 - sanitised when it was read

    @property
    def explains(self) -> bool:
        """Whether the explanation for everybody is shown. It tells the key, so only beside it or to
        who was right.
        """
        return (
            bool(self.question.why)
            and self.feedback
            and (self.show_key or (self.grade is not None and self.grade.fraction == 1))
        )

    @property
    def why(self) -> SafeString:
        return mark_safe(self.question.why_html)  # noqa: S308 - sanitised when it was read


def fields_of(posted: Any, slot: int) -> dict[str, list[str]]:
    return read_fields(posted, f"q{slot}")


def read_fields(posted: Any, question_name: str) -> dict[str, list[str]]:
    """A question's fields in a form, without the question's prefix."""
    prefix = f"{question_name}-"
    return {name[len(prefix) :]: posted.getlist(name) for name in posted if name.startswith(prefix)}


def read(item: AttemptItem, fields: Mapping[str, Sequence[str]]) -> Any:
    """The answer in a question's fields. Raises Unreadable."""
    question = prerendering.load_question(item)
    kind = question_store.get_question_type(question)
    return kind.read(question, item.dealt, fields) if kind.has_fields else item.draft


def read_sent(item: AttemptItem, fields: Mapping[str, Sequence[str]], **ids: Any) -> Sent:
    """The answer in a question's fields, whether it can be read or not. `ids`: the rest of Sent."""
    question = prerendering.load_question(item)
    kind = question_store.get_question_type(question)
    try:
        answer = read(item, fields)
        note = "" if answer is None else kind.describe_reading(question, item.dealt, answer)
    except Unreadable as error:
        answer, note = None, str(error) or "This answer cannot be read."
    typed = {"fields": limit_fields(fields), "note": note} if note else None
    return Sent(answer=answer, typed=typed, **ids)


def limit_fields(fields: Mapping[str, Sequence[str]]) -> dict[str, list[str]]:
    kept: dict[str, list[str]] = {}
    room = TYPED_CHARACTERS_MAX
    for name, values in fields.items():
        for value in values if name != "rev" else ():
            if (room := room - len(name) - 1) > 0:
                kept.setdefault(name, []).append(value[:room])
                room -= len(value)
    return kept


def show_answer(
    item: AttemptItem, answer: Any, typed: Any, question: Question | None = None
) -> dict[str, Any]:
    """The parts of a row that show an answer as its student typed it."""
    question = question or prerendering.load_question(item)
    kind = question_store.get_question_type(question)
    if typed is None:
        return {"question": question, "view": kind.view(question, item.dealt, answer)}
    return {
        "question": question,
        "view": {**kind.view_sent(question, item.dealt, typed["fields"]), "blank": False},
        "note": typed["note"],
        "is_unreadable": answer is None,
    }


def asked(item: AttemptItem, sent: Sent | None = None, **more: Any) -> Row:
    """A question to answer, with what is saved of it or with what was `sent`."""
    answer, typed = (sent.answer, sent.typed) if sent else (item.draft, item.typed)
    row = Row(item=item, answered=is_answered(item), **show_answer(item, answer, typed), **more)
    row.view = challenges.shown(item, row.view)
    return row


def is_answered(item: AttemptItem) -> bool:
    """Whoever played a challenge has answered it, also without choosing a run."""
    return item.draft is not None or (challenges.is_challenge(item) and item.runs.exists())


def doubts(items: Mapping[int, AttemptItem], sent: Mapping[int, Sent]) -> list[Doubt]:
    """Questions without a readable answer, and challenges that were met in another run than the
    one that counts, or in none.
    """
    found: dict[str, list[int]] = {}
    for slot, one in sorted(sent.items()):
        runs = challenges.begun(items[slot])
        if one.is_unreadable:
            text = PRACTICE_UNREADABLE if items[slot].attempt.practice else UNREADABLE
        elif runs:
            text = challenges.counting(runs, (one.answer or {}).get("run", "")).doubt
        else:
            text = "without an answer." if one.answer is None else ""
        if text := text or missing_half(items[slot], one.answer, bool(runs)):
            found.setdefault(text, []).append(slot)
    skippable = notices.of(items[min(items)].attempt).skippable_slots if found else set()
    return [
        Doubt(slots=counted, text=text)
        for text, slots in found.items()
        if (counted := [slot for slot in slots if slot not in skippable])
    ]


def missing_half(item: AttemptItem, answer: Any, played: bool) -> str:
    """Of a question that asks for a run and for a program."""
    if not (challenges.is_challenge(item) and "program" in item.dealt):
        return ""
    if not played:
        return "the challenge was not tried."
    return "" if judges.program_of(item, answer) else "the code was not changed."


def rows(attempt: Attempt) -> list[Row]:
    return [show_prepared(item) or asked(item) for item in prerendering.list_items(attempt)]


def show_prepared(item: AttemptItem) -> Row | None:
    if not item.blank_html or item.draft is not None or item.typed is not None:
        return None
    html = mark_safe(item.blank_html)  # noqa: S308 - made by the site's own template
    return Row(item=item, question=prerendering.load_question(item), blank_html=html)


def releases(attempt: Attempt) -> visibility.Disclosed:
    """What the student sees of a graded attempt now."""
    return visibility.disclose_attempt(attempt)


def looked_back(attempt: Attempt, shows: visibility.Disclosed) -> tuple[list[Row], Score]:
    """The questions of an attempt that is over, each with what is released of it."""
    found = marks.graded([attempt])[attempt.pk]
    rows = [reviewed(one, shows.narrow(one.item.question_version)) for one in found]
    return rows, marks.score(found)


def said_of(id: str, right: bool | None, html: str) -> Feedback:
    """What is said to one part of an answer. The HTML was sanitised at publishing."""
    return Feedback(id=id, right=right, html=mark_safe(html))  # noqa: S308


def reviewed(one: Graded, shows: Mapping[str, bool]) -> Row:
    answer, typed = (one.final.answer, one.final.typed) if one.final else (None, None)
    question = question_store.load_question(one.item.question_version, one.item.dealt)
    shown = show_answer(one.item, answer, typed, question)
    keyed = find_shown_key(one)
    if keyed is not question:
        shown["question"] = replace(question, why=keyed.why, why_html=keyed.why_html)
    kind = question_store.get_question_type(question)
    grade = one.grade
    said = {id: said_of(id, right, html) for id, right, html in grade.feedback} if grade else {}
    told = bool(grade and shows["feedback"])
    if challenges.is_challenge(one.item):
        facts = grade.facts if grade and told else {}
        shown["view"] = {
            **shown["view"],
            "counted": challenges.counted(challenges.begun(one.item), answer or {}, facts),
        }
    return Row(
        item=one.item,
        **shown,
        locked=True,
        said=said if told else {},
        show_key=shows["key"],
        key=kind.key_view(keyed, one.item.dealt) if shows["key"] else None,
        grade=grade if shows["score"] else None,
        told=grade if told else None,
        feedback=told,
        answered=answer is not None,
    )


def find_shown_key(one: Graded) -> Question:
    """The question whose key is shown. It may have been corrected since it was asked."""
    if not marks.is_for_a_person(one.item):
        by_site = marks.effective(event for event in one.events if event.kind not in marks.BY_HAND)
        return corrected_keys.load_key(one.item, by_site)
    if one.grade is not None and "scores" in one.grade.facts:
        return question_store.load_question(one.grade.question_version)
    return question_store.load_question(rubric_versions.of(one.item), one.item.dealt)


def checked(item: AttemptItem, answer: Any) -> Row:
    """A practice question looked at on its own, marked here and now; nothing is kept of the
    mark.
    """
    question = question_store.load_question(item.question_version, item.dealt)
    view = question_store.get_question_type(question).view(question, item.dealt, answer)
    return told(item, question, view, marks.mark(item, answer))


def checked_run(item: AttemptItem, answer: Any, run: ChallengeRun, found: ChallengeAttempt) -> Row:
    """The same for a challenge, with what a replay of that run found."""
    question = question_store.load_question(item.question_version, item.dealt)
    view = question_store.get_question_type(question).view(question, item.dealt, answer)
    met = found.outcome == "met"
    # `id`: as the template of challenges asks for it
    said = Feedback(id="run", right=met, html=format_html("<p>{}</p>", found.text))
    mark = Mark(fraction=Decimal(met), said=(said,))
    return told(item, question, {**view, "counted": run.label}, mark)


def told(item: AttemptItem, question: Question, view: Mapping[str, Any], found: Mark) -> Row:
    """With everything that is said to an answer, and the key."""
    said = {one.id: said_of(one.id, one.right, one.html) for one in found.said}
    grade = marks.event_of(item, None, found, GradeEvent.Kind.AUTO)
    return Row(
        item=item,
        question=question,
        view=view,
        locked=True,
        said=said,
        grade=grade,
        feedback=True,
        show_key=True,
        key=question_store.get_question_type(question).key_view(question, item.dealt),
        answered=True,
    )


def percent(found: Score, curve: Curve = NO_CURVE, credit: Decimal | None = None) -> Decimal:
    """The mark that counts for an attempt: in whole percents, or after a curve or a late penalty as
    the gradebook shows it.
    """
    kept = Decimal(1) if credit is None else credit
    if curve or kept != 1:
        rounded = (found.apply_curve(curve) * kept * 100).quantize(Decimal("0.01"), ROUND_HALF_UP)
        return Decimal(f"{rounded.normalize():f}")
    return (found.fraction * 100).quantize(Decimal(1))


def waits(attempt: Attempt) -> bool:
    """Whether a worker is expected to mark it."""
    return attempt.state == State.SUBMITTED
