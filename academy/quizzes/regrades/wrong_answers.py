"""A class's wrong and unreadable answers to one question, grouped by what they say."""

from collections import Counter, defaultdict
from collections.abc import Iterable
from dataclasses import dataclass

from academy.classes.models import SchoolClass
from academy.quizzes.marking import accepted_answers, corrected_keys
from academy.quizzes.marking.marks import Graded
from academy.quizzes.models import Attempt, QuizSchedule
from academy.quizzes.regrades import effects
from lessons.item_bank import question_store
from lessons.models import Question, QuestionVersion
from lessons.questions.value_answers import Values


@dataclass(frozen=True, slots=True, kw_only=True)
class Group:
    fingerprint: str
    rows: list[Graded]

    @property
    def version(self) -> QuestionVersion:
        return self.rows[0].item.question_version

    @property
    def members(self) -> list[str]:
        """The fingerprints of its answers within their own variants. A form sends the first."""
        return [accepted_answers.compute_fingerprint(row) for row in self.rows]

    @property
    def text(self) -> str:
        """The most frequent spelling."""
        text, item = (
            Counter(map(describe_answer, self.rows)).most_common(1)[0][0],
            self.rows[0].item,
        )
        if not question_store.load_question(self.version).is_template:
            return text
        asked = corrected_keys.load_key(item, self.rows[0].grade)
        key = question_store.get_question_type(asked).describe_key(asked, item.dealt)
        return f"{text} (this variant's key: {key})"

    @property
    def is_unreadable(self) -> bool:
        return is_unreadable(self.rows[0])

    @property
    def can_accept(self) -> bool:
        return accepted_answers.can_accept(self.rows[0])


def list_groups(
    school_class: SchoolClass, question: Question, schedule: QuizSchedule | None = None
) -> list[Group]:
    """The most frequent first. Where each student has a key of their own, only unreadable answers
    are listed. Answers that staff have marked by hand are not.
    """
    papers = effects.read(question, effects.attempts_of(question, school_class, schedule))
    answers = (row for _, rows in papers for row in rows)
    groups = group_answers(answers, across_variants=schedule is not None)
    listed = [row for group in groups for row in group.rows]
    ids = [row.item.attempt_id for row in listed]
    attempts = Attempt.objects.select_related("user").in_bulk(ids)
    for row in listed:
        row.item.attempt = attempts[row.item.attempt_id]
    return sorted(groups, key=lambda group: (-len(group.rows), not group.is_unreadable, group.text))


def group_answers(answers: Iterable[Graded], *, across_variants: bool) -> list[Group]:
    """The wrong ones among the answers to one question, the most frequent first."""
    found: dict[str, list[Graded]] = defaultdict(list)
    for row in filter(is_listed, answers):
        key = accepted_answers.describe_text_key(row) if across_variants else ""
        found[accepted_answers.compute_fingerprint(row, key)].append(row)
    found.pop("", None)  # blanks
    groups = [Group(fingerprint=fingerprint, rows=rows) for fingerprint, rows in found.items()]
    return sorted(groups, key=lambda group: (-len(group.rows), not group.is_unreadable))


def is_listed(row: Graded) -> bool:
    is_lost = is_unreadable(row) and accepted_answers.has_lost_points(row.grade)
    return is_lost or accepted_answers.can_accept(row)


def is_unreadable(row: Graded) -> bool:
    return row.final is not None and row.final.answer is None and row.final.typed is not None


def describe_answer(row: Graded) -> str:
    assert row.final is not None
    question = question_store.load_question(row.item.question_version, row.item.dealt)
    kind = question_store.get_question_type(question)
    if isinstance(kind, Values) and not row.final.typed:  # its words have lost their punctuation
        return str(row.final.answer)
    return row.final.typed_text or kind.answer_in_words(question, row.final.answer)
