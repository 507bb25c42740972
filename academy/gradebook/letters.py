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
NUMBER = r"[0-9][0-9.,]*"
# As a syllabus or an LMS writes it: "87", ">= 87 %", "87-89.9", "< 90% to 87%" or "below 60".
RANGE = (
    rf"\(?(?:(?P<below><|below|under|less than)|>=?|≥|from)? ?(?P<percent>{NUMBER}) ?%?"
    rf"(?: ?(?:[-–—]|\.{{2,3}}|[^\W\d]+(?: [^\W\d]+)*) ?<? ?(?P<other>{NUMBER}) ?%?"
    r"|\+| (?:and|or) (?:above|up|over|more|higher)|(?P<down> (?:and|or) (?:below|less|lower)))?\)?"
)
STEPS = (
    re.compile(rf"(?P<letter>.+?)(?:[ :=;]+|, |(?<![0-9]),|(?=[<>≥])){RANGE}", re.IGNORECASE),
    re.compile(rf"{RANGE}[ :=;,]+(?P<letter>[^\W\d]\D*)", re.IGNORECASE),
)
HAS_PERCENT = re.compile(r"[<>≤≥%]|^\w[-+−]?:? [0-9]| [0-9]+[^0-9.,]+[0-9]")  # so it is no letter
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
    words = " ".join(line.split())
    match = next(filter(None, (step.fullmatch(words) for step in STEPS)), None)
    letter = match["letter"] if match else ""
    if not (match and len(letter) <= LETTER_MAX and letter.isprintable()) or HAS_PERCENT.search(
        letter
    ):
        raise Refused(
            f"Line {number}: expected a grade of at most {LETTER_MAX} characters and then its "
            "lowest percentage, such as “B+ 87”."
        )
    try:
        other = match["other"] or ("0" if match["below"] or match["down"] else match["percent"])
        ends = (numbers.parse_points(end, Decimal(100)) for end in (match["percent"], other))
        return min(ends), letter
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
