"""How a quiz block refers to the question bank: `:ask:` names questions, and `:draw:` describes
them. `lessons.item_bank.borrowing` looks them up.
"""

import re
from collections.abc import Mapping
from dataclasses import dataclass, field

from lessons.content.problems import Problem

FIELDS = {"concept": "concepts", "page": "pages", "type": "types", "difficulty": "difficulties"}
CRITERION = re.compile(rf"({'|'.join(FIELDS)})s?=(\S+)")
COUNT = re.compile(r"[1-9]\d?")
ASK_EXAMPLE = ":ask: q-8-2-late, q-8-2-cores"
DRAW_EXAMPLE = ":draw: 2 concept=majority type=numeric; 1 pages=8.5/election difficulty=easy"


@dataclass(frozen=True, slots=True, kw_only=True)
class Reference:
    text: str  # as written, which is the question's id if there are no criteria
    count: int = 1
    criteria: Mapping[str, list[str]] = field(default_factory=dict)  # as `Criteria` takes them


def read_references(
    options: Mapping[str, str], line: int, problems: list[Problem]
) -> tuple[Reference, ...]:
    references = [Reference(text=uid) for uid in options.get("ask", "").replace(",", " ").split()]
    for text in filter(None, map(str.strip, options.get("draw", "").split(";"))):
        count, *words = re.sub(r" ?([=,]) ?", r"\1", " ".join(text.lower().split())).split()
        found = filter(None, map(CRITERION.fullmatch, words))
        criteria = {FIELDS[match[1]]: match[2].split(",") for match in found}
        if COUNT.fullmatch(count) and 0 < len(criteria) == len(words):
            references.append(Reference(text=text, count=int(count), criteria=criteria))
        else:
            what = f"The draw {text[:60]!r} cannot be read."
            expected = "a number, and then some of concept=, pages=, type= and difficulty=."
            problems.append(Problem(line=line, what=what, expected=expected, example=DRAW_EXAMPLE))
    return tuple(references)
