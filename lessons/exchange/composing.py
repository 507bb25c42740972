"""Imported questions as the quiz blocks of a lesson: one quiz for each category."""

from collections import Counter
from collections.abc import Iterator, Sequence

import msgspec

from lessons.content.quizzes import QUESTIONS_MAX
from lessons.pasting.html import escaped
from lessons.questions import written
from lessons.questions.written import Written


class Chosen(msgspec.Struct, kw_only=True):
    question: Written
    category: str = ""
    pick: int = 0  # how many questions of its pool are asked


def quizzes(
    chosen: Sequence[Chosen], *, exam: bool, uids: Iterator[str], names: Iterator[str]
) -> tuple[str, list[str]]:
    """The blocks, and remarks on how the questions were arranged."""
    categories: dict[str, list[Chosen]] = {}
    for one in chosen:
        one.question.uid = next(uids)
        categories.setdefault(one.category, []).append(one)
    blocks, remarks = [], []
    for category, own in categories.items():
        title = escaped(category)[:200] or "Imported questions"
        parts = [own[at : at + QUESTIONS_MAX] for at in range(0, len(own), QUESTIONS_MAX)]
        if len(parts) > 1:
            remarks.append(
                f"“{title}” became {len(parts)} quizzes, because a quiz has at most "
                f"{QUESTIONS_MAX} questions. Each of them draws from its own part of a pool."
            )
        for number, part in enumerate(parts, 1):
            whole = f"{title}, part {number}" if len(parts) > 1 else title
            blocks.append(quiz(next(names), whole, part, exam))
    return "\n\n".join(blocks), remarks


def quiz(name: str, title: str, chosen: Sequence[Chosen], exam: bool) -> str:
    """A pool of which every question would be asked is no pool."""
    sizes = Counter(one.question.options.get("pool", "") for one in chosen)
    pools: dict[str, str] = {}
    picks: dict[str, int] = {}
    for one in chosen:
        group = one.question.options.pop("pool", "")
        if group and 0 < one.pick < sizes[group]:
            pool = pools.setdefault(group, f"group-{len(pools) + 1}")
            one.question.options["pool"], picks[pool] = pool, one.pick
    head = [f"::::{{quiz}} {name}", f":title: {title}", *([":exam: true"] if exam else [])]
    if picks:
        head.append(f":pick: {', '.join(f'{pool}={n}' for pool, n in picks.items())}")
    return (
        "\n\n".join(["\n".join(head), *(written.block(one.question) for one in chosen)]) + "\n::::"
    )
