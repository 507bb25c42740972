"""Letter grades: a class's scale, as its instructors type it, and the letter for a total."""

import re
from collections.abc import Mapping, Sequence
from decimal import Decimal

from django.db import transaction

from academy.classes import members
from academy.classes.models import SchoolClass
from academy.gradebook import numbers
from academy.gradebook.models import LetterGrade
from academy.site.refusals import Refused

STEPS_MAX = 30
LETTER_MAX = 20
# As a syllabus writes it: "B+ 87", "B+ >= 87 %" or "B+ 87-89.9".
STEP = re.compile(
    r"(?P<letter>.+?)(?:[\s:=;>≥]+|,\s+|(?<![0-9]),)(?P<percent>[0-9][0-9.,]*)\s*%?"
    r"(?:\s*[-\u2013]\s*(?P<other>[0-9][0-9.,]*)\s*%?)?"
)
EXAMPLE = "A 90\nB 80\nC 70\nD 60\nF 0"

type Scale = Sequence[LetterGrade]  # the highest first


def find_step(scale: Scale, total: Decimal | None) -> LetterGrade | None:
    """Finds the step for the total as it is displayed, so that a student who reads 90 % gets the
    letter for 90.
    """
    if total is None:
        return None
    percent = numbers.round_points(total * 100)
    return next((step for step in scale if percent >= step.percent_min), None)


def find_letter(scale: Scale, total: Decimal | None) -> str:
    step = find_step(scale, total)
    return step.letter if step else ""


def format_scale(scale: Scale) -> str:
    return "\n".join(f"{step.letter} {numbers.format_points(step.percent_min)}" for step in scale)


def parse_scale(text: str) -> dict[Decimal, str]:
    """Parses lines such as "B+ 87" into letters by their lowest percentage. Raises Refused."""
    steps: dict[Decimal, str] = {}
    for number, line in enumerate(map(str.strip, text.splitlines()), 1):
        if not line:
            continue
        percent, letter = parse_step(number, line)
        if percent in steps or letter in steps.values():
            raise Refused(f"Line {number} repeats a letter or a percentage of an earlier line.")
        steps[percent] = letter
    if len(steps) > STEPS_MAX:
        raise Refused(f"A scale can have at most {STEPS_MAX} letters.")
    if steps and min(steps) > 0:
        raise Refused(
            f"Totals below {numbers.format_points(min(steps))} % would get no letter. "
            "Add a line that starts at 0, such as “F 0”."
        )
    return steps


def parse_step(number: int, line: str) -> tuple[Decimal, str]:
    match = STEP.fullmatch(line)
    if match is None or len(match["letter"]) > LETTER_MAX or not match["letter"].isprintable():
        raise Refused(
            f"Line {number}: expected a grade of at most {LETTER_MAX} characters and then its "
            "lowest percentage, such as “B+ 87”."
        )
    try:
        ends = filter(None, (match["percent"], match["other"]))
        return min(numbers.parse_points(end, Decimal(100)) for end in ends), match["letter"]
    except numbers.Unreadable as error:
        raise Refused(f"Line {number}: {error}") from error


@transaction.atomic
def replace_scale(school_class: SchoolClass, steps: Mapping[Decimal, str]) -> None:
    """Replaces the scale row by row, for the audit trail. An empty one switches letter grades off.
    Raises Refused.
    """
    locked_class = members.lock_open(school_class.pk)
    locked_class.letter_grades.exclude(percent_min__in=steps).delete()
    for percent, letter in steps.items():
        locked_class.letter_grades.update_or_create(
            percent_min=percent, defaults={"letter": letter}
        )
