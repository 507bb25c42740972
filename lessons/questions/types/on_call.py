"""One of the two marks of a night on call. Questions that name the same incident share the night.

The answer is `{"actions": [...]}` for restoring the service, and `{"post_mortem": {...}}` for the
diagnosis. The night itself has the cause, so it is in neither the question nor the answer.
"""

from collections.abc import Iterator, Mapping
from decimal import Decimal
from typing import Any

from django.utils.html import escape

from labs.engine.errors import LabError
from labs.studio.incidents import judge
from labs.studio.incidents.files import load_library
from lessons.questions.answer_statistics import Given, Way, by_part
from lessons.questions.forms import Form, Options, select
from lessons.questions.model import Answers, Feedback, Mark, Question, QuestionType, Raw, Unreadable

MARKS = {"restoration": "Restoring the service", "diagnosis": "The diagnosis"}
PARTS = {
    "restoration": {"restored": "The service was restored", "affordable": "The budget was kept"},
    "diagnosis": {"trigger": "The trigger", "amplifier": "The amplifier", "fix": "The fix"},
}


class OnCall(QuestionType):
    name = "oncall"
    title = "Work an incident"
    example = ":incident: shop"
    options = frozenset({"incident", "mark"})
    can_check = False
    has_fields = False
    grader_version = judge.VERSION
    ways_head = "Right"
    skill = "reasoning"
    slowness = 20

    def parse(self, raw: Raw) -> Answers:
        answers = Answers(prompt=raw.body)
        for name, known in (("incident", load_library()), ("mark", MARKS)):
            answers.spec[name] = value = raw.options.get(name, "")
            if value not in known:
                what = f"There is no {name} {value[:40]!r}." if value else f"The {name} is missing."
                expected, example = f"one of {', '.join(known)}.", f":{name}: {next(iter(known))}"
                answers.problems.append(self.problem(raw.line, what, expected, example))
        return answers

    def author_form(self, options: Options) -> Form:
        incidents = [(slug, one.title) for slug, one in load_library().items()]
        return Form(
            about="Students go on call. For both marks, write two questions with one incident.",
            fields=(
                select("incident", "Incident", incidents),
                select("mark", "Mark for", MARKS.items()),
            ),
        )

    def key_lines(self, question: Question) -> Iterator[str]:
        if mark := MARKS.get(question.spec.get("mark", "")):
            yield escape(f"{mark}. The judge replays the student's own night.")

    def deal(self, question: Question, seed: str) -> dict[str, Any]:
        return dict(question.spec)

    def view(self, question: Question, dealt: Mapping[str, Any], answer: Any) -> dict[str, Any]:
        return {
            "parts": PARTS.get(dealt["mark"], {}),
            "work": self.answer_in_words(question, answer) if answer else "",
        }

    def fits(self, question: Question, asked: Question, answer: Any) -> None:
        if question.spec != asked.spec:
            raise Unreadable("The night was played for another incident, or for the other mark.")

    def grade(self, question: Question, dealt: Mapping[str, Any], answer: Any) -> Mark:
        """Raises LabError where the judge could not decide, so that an instructor does."""
        verdict = dealt["verdict"]
        if "error" in verdict:
            raise LabError(verdict["error"])
        said = tuple(Feedback(id=part, right=verdict[part]) for part in PARTS[dealt["mark"]])
        return Mark(fraction=Decimal(verdict["mark"]) / 100, said=said)

    def answer_in_words(self, question: Question, answer: Any) -> str:
        if "post_mortem" in answer:
            return "a post-mortem"
        count = len(answer["actions"])
        return "1 action" if count == 1 else f"{count} actions"

    def ways_to_answer(self, question: Question, given: Given) -> list[Way]:
        return by_part(given, PARTS[question.spec["mark"]])


TYPE = OnCall()
