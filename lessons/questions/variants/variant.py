"""One variant of a template, as the parts of an ordinary question."""

import re
from dataclasses import dataclass, field
from typing import Any

from lessons.questions.variants.reals import Number

# Rises with each release that corrects how keys are computed, so that stored ones are checked.
ARITHMETIC_VERSION = 2
BAR = re.compile(r"(?<=\s)\|(?=\s|$)")
FEEDBACK = re.compile(r"^:(?:why|hint-text): .*\n|^(- \[.*?) \| .*", re.MULTILINE)


def remove_feedback(source: str) -> str:
    """From the `source` of a variant, in which each answer is one line."""
    return FEEDBACK.sub(r"\1", source)


@dataclass(slots=True, kw_only=True)
class AnswerLine:
    mark: str  # "x", " ", or a share such as "50%"
    id: str  # of a choice
    text: str
    feedback: str
    number: Number | None = None  # unrounded, if the whole text is one formula
    ends: tuple[Number, Number] | None = None  # unrounded, if it is a range with formulas

    @property
    def is_right(self) -> bool:
        return self.mark == "x"

    def write(self) -> str:
        id, feedback = self.id and f"{{{self.id}}} ", self.feedback and f" | {self.feedback}"
        return f"- [{self.mark}] {id}" + BAR.sub(r"\\|", self.text) + feedback


@dataclass(slots=True, kw_only=True)
class Variant:
    id: str  # the same for all seeds that pose the same problem
    values: dict[str, Any]  # as JSON: those that were drawn, and those that the prompt shows
    options: dict[str, str]
    prompt: str
    answers: list[AnswerLine] = field(default_factory=list)
    key_decimals: int = 0  # to which the key's own formula rounds
    asked_prompt: str = ""  # which the student saw, if this variant corrects a stored one

    @property
    def body(self) -> str:
        return "\n".join([self.prompt, "", *(answer.write() for answer in self.answers)])

    @property
    def source(self) -> str:
        options = "".join(f":{name}: {value}\n" for name, value in self.options.items())
        return f"{options}\n{self.body}\n"

    @property
    def visible_text(self) -> str:
        """The prompt and the choices, whatever their order."""
        return "\n".join([self.prompt, *sorted(one.text for one in self.answers if one.id)])

    def add_sentence(self, sentence: str) -> None:
        ends_in_prose = self.prompt.endswith(("?", ".", ")"))
        self.prompt += f" {sentence}" if ends_in_prose else f"\n\n{sentence}"

    def encode(self) -> dict[str, Any]:
        """JSON for an attempt. With the source, no later release can change what was asked."""
        return {
            "id": self.id,
            "values": self.values,
            "source": self.source,
            "arithmetic": ARITHMETIC_VERSION,
        }
