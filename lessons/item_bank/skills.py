"""What a question asks for, and how much of each skill a drawn paper should have."""

import re
from collections.abc import Iterable
from decimal import Decimal
from functools import lru_cache
from typing import NamedTuple

from lessons.models import QuestionVersion
from lessons.questions import registry

RECALL, CALCULATION, REASONING = registry.SKILLS
LABEL = re.compile(rf"^:{registry.SKILL}:[ \t]*({'|'.join(registry.SKILLS)})\b", re.MULTILINE)


@lru_cache(maxsize=4096)
def read_label(source: str) -> str:
    """A draft looks at the whole bank, so this does not parse and render the question."""
    found = LABEL.search(source)
    return found[1] if found else ""


def find_skill(version: QuestionVersion) -> str:
    """Empty if it has no label, and neither its type nor its difficulty implies one."""
    question = version.question
    implied = registry.type_of(question.type).skill or RECALL * (question.difficulty == "easy")
    return read_label(version.source) or implied


class Mix(NamedTuple):
    """The points of a paper."""

    total: Decimal = Decimal(0)
    calculation: Decimal = Decimal(0)
    reasoning: Decimal = Decimal(0)

    def add(self, skill: str, points: Decimal) -> Mix:
        return Mix(
            self.total + points,
            self.calculation + points * (skill == CALCULATION),
            self.reasoning + points * (skill == REASONING),
        )

    @property
    def has_excess_calculation(self) -> bool:
        return 3 * self.calculation > self.total

    @property
    def lacks_reasoning(self) -> bool:
        return 2 * self.reasoning < self.total


def sum_up(questions: Iterable[tuple[QuestionVersion, Decimal]]) -> Mix:
    mix = Mix()
    for version, points in questions:
        mix = mix.add(find_skill(version), points)
    return mix
