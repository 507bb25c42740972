"""Decides which versions of a question a corrected key may mark, and finds the key of a mark."""

from contextlib import suppress

from academy.quizzes.models import AttemptItem, GradeEvent, RegradeRun
from lessons.item_bank import dealing, question_store
from lessons.models import QuestionVersion
from lessons.questions import registry
from lessons.questions.model import Question, Unreadable
from lessons.questions.variants.substitution import PLACEHOLDER


def can_mark(rule: RegradeRun, asked: QuestionVersion) -> bool:
    return asked.pk in rule.versions or ask_the_same(asked, rule.to_version)


def ask_the_same(first: QuestionVersion, second: QuestionVersion) -> bool:
    """Whether students read the same in both. Choices may come and go, because the type of the
    question checks those against each answer.
    """
    if (first.corrects_id or first.pk) == (second.corrects_id or second.pk):
        return True
    one, other = collect_wording(first), collect_wording(second)
    return all(one[part].split() == other[part].split() for part in one.keys() & other.keys())


def collect_wording(version: QuestionVersion) -> dict[str, str]:
    """What students read, by part. The formulas of choices belong to the key."""
    question = question_store.load_question(version)
    kind, template = question_store.get_question_type(question), registry.find_template(question)
    wording = {
        "prompt": template.written_prompt if template else question.prompt_html,
        "setting": str(question.spec if kind.simulates else question.spec.get("unit", "")),
    }
    if template:
        choices = (answer for answer in template.answers if answer.id)
        wording |= {f"item {one.id}": PLACEHOLDER.sub("?", one.written) for one in choices}
    elif not kind.by_hand:
        wording |= {f"item {item.id}": item.text for item in question.items if item.id}
        wording |= {f"match {item.pair}": item.pair_html for item in question.items if item.pair}
    return wording


def load_key(item: AttemptItem, grade: GradeEvent | None) -> Question:
    """The student's question with the key that this mark rests on."""
    asked = question_store.load_question(item.question_version, item.dealt)
    if grade is None or grade.kind != GradeEvent.Kind.REGRADE:
        return asked
    is_by_key = grade.facts.get("decided_by", "").startswith("version")
    if not is_by_key and grade.question_version_id == item.question_version_id:
        return asked
    if is_by_key or ask_the_same(item.question_version, grade.question_version):
        with suppress(Unreadable):
            return dealing.load_correction(grade.question_version, asked, item.dealt)
    return asked
