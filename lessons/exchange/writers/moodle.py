"""What Moodle makes of our questions, whether it gets them as GIFT or as XML."""

from decimal import Decimal

from lessons.exchange.outgoing import Answer, Outgoing
from lessons.questions import numbers

# The shares that Moodle offers. Its import stops at others, unless it is told to take the nearest.
SHARES = {
    round(Decimal(n) / d, 4) for n, d in [*((n, 10) for n in range(11)), (3, 4), (2, 3), (5, 6)]
} | {round(Decimal(1) / d, 4) for d in (*range(1, 11), 20)}


def checked(out: Outgoing, answers: list[Answer]) -> list[Answer]:
    if out.question.type == "multiple" and out.question.rule == "all_or_nothing":
        out.note("It was all or nothing, but Moodle gives partial credit.")
    if any(round(abs(one.share), 4) not in SHARES for one in answers):
        out.note(
            "Moodle lacks one of its percentages. Import it with “Nearest grade if not listed”."
        )
    return answers


def literal(text: str) -> str:
    """An asterisk in a short answer would match anything."""
    return text.replace("*", "\\*")


def value_and_tolerance(answer: Answer) -> tuple[str, str]:
    low, high = answer.span
    return numbers.shortest((low + high) / 2), numbers.shortest((high - low) / 2)


def lose_pool(out: Outgoing) -> None:
    if out.question.pool:
        out.note("It is no longer in a pool.")
