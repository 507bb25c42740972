"""Counts the votes of a poll for the projector.

An answer that only one student gave is not quoted, unless it is the right one and the answer is
shown. Until then nothing here depends on the key, neither a row's place nor whether it is quoted.
"""

from collections import Counter
from collections.abc import Sequence
from dataclasses import dataclass
from string import ascii_uppercase
from typing import Any

from django.http import QueryDict
from django.utils.text import Truncator

from academy.lectures.polls import Vote
from academy.question_bank.tryouts import Tryout
from lessons.questions import rendering
from lessons.questions.positions import Places

QUOTED_MAX = 8
STEP_WORDS_MAX = 4
CHOICE_FIELDS = ("q1-choice", "q1-value")


@dataclass(frozen=True, slots=True, kw_only=True)
class Choice:
    letter: str
    value: str  # in the form
    html: str = ""
    words: str = ""
    is_right: bool = False


@dataclass(frozen=True, slots=True, kw_only=True)
class Bar:
    votes: int | None  # None stands for 0 or 1, where the difference would quote a lone answer
    voters: int
    is_shown: bool  # False if its round has only lone answers, so that no bar would say anything

    @property
    def percent(self) -> int:
        return round(100 * (self.votes or 0) / (self.voters or 1))


@dataclass(frozen=True, slots=True, kw_only=True)
class Row:
    letter: str = ""
    html: str = ""
    words: str = ""
    is_right: bool = False
    bars: tuple[Bar, ...]  # for each round


@dataclass(frozen=True, slots=True, kw_only=True)
class Totals:
    rows: list[Row]
    voters: list[int]  # for each round
    has_every_choice: bool

    @property
    def rounds(self) -> list[tuple[int, int]]:
        """How many voted, and how many of their answers are not quoted."""
        return [
            (voters, voters - sum(row.bars[at].votes or 0 for row in self.rows))
            for at, voters in enumerate(self.voters)
        ]

    @property
    def has_unquoted(self) -> bool:
        return any(unquoted for _, unquoted in self.rounds)


def list_choices(tryout: Tryout) -> list[Choice]:
    """In the order of the form, whose letters come from the style sheet. Without `tryout.key`, none
    is right.
    """
    view, key = tryout.view, tryout.key
    choices: list[dict[str, Any]] = [
        {"value": one.get("alias") or one["id"], "html": one["html"]}
        | {"is_right": one["id"] in key.get("right", ())}
        for one in (view.get("choices", ()) if "control" in view else ())
    ] or [
        {"value": one["text"], "words": one["text"], "is_right": one["text"] in key.get("rows", ())}
        for one in (view.get("options", ()) if view.get("answers_in_picture") is False else ())
    ]
    return [Choice(letter=name_letter(index), **one) for index, one in enumerate(choices)]


def name_letter(index: int) -> str:
    before, last = divmod(index, len(ascii_uppercase))
    return (name_letter(before - 1) if before else "") + ascii_uppercase[last]


def has_one_choice(tryout: Tryout) -> bool:
    return "radio" in (tryout.view.get("control"), tryout.view.get("input_type"))


def name_choices(tryout: Tryout, posted: QueryDict) -> str:
    """The letters of those that are ticked. Empty if the question has no choices."""
    values = {value for field in CHOICE_FIELDS for value in posted.getlist(field)}
    return " + ".join(choice.letter for choice in list_choices(tryout) if choice.value in values)


def name_answer(tryout: Tryout, vote: Vote, *, shows_key: bool) -> str:
    """Its letters, or else its words."""
    if list_choices(tryout):
        return vote.letters
    if isinstance(tryout.kind, Places) and not shows_key:
        # An order is stored by the numbers of the key, and "1 → 2 → 3" would give that away.
        order = tryout.kind.key_view(tryout.question, tryout.dealt)["order"]
        steps = (rendering.words(order[int(number) - 1]) for number in vote.words.split(" → "))
        return " → ".join(Truncator(step).words(STEP_WORDS_MAX, truncate="…") for step in steps)
    return vote.words


def count_totals(tryout: Tryout, rounds: Sequence[Sequence[Vote]], *, shows_key: bool) -> Totals:
    distinct = {vote for votes in rounds for vote in votes}
    names = {vote: name_answer(tryout, vote, shows_key=shows_key) for vote in distinct}
    choices = list_choices(tryout) if has_one_choice(tryout) else []
    right = {names[vote] for vote in distinct if vote.is_right and shows_key}
    if len(right) > 1 and not choices:  # such as numbers within the tolerance
        merged = f"{len(right)} different answers"
        names, right = names | {vote: merged for vote in distinct if vote.is_right}, {merged}
    counts = [Counter(names[vote] for vote in votes) for votes in rounds]
    if choices:
        rows = [count_choice(choice, counts, right, shows_key=shows_key) for choice in choices]
    else:
        rows = [
            Row(words=name, is_right=name in right, bars=count_bars(name, counts, right))
            for name in choose_quoted(counts, right)
        ]
    return Totals(rows=rows, voters=list(map(len, rounds)), has_every_choice=bool(choices))


def count_choice(
    choice: Choice, counts: Sequence[Counter[str]], right: set[str], *, shows_key: bool
) -> Row:
    is_right = choice.is_right and shows_key
    bars = count_bars(choice.letter, counts, right | {choice.letter} if is_right else right)
    return Row(
        letter=choice.letter, html=choice.html, words=choice.words, is_right=is_right, bars=bars
    )


def choose_quoted(counts: Sequence[Counter[str]], right: set[str]) -> list[str]:
    total = sum(counts, Counter[str]())
    shared = [name for name in total.keys() - right if any(one[name] > 1 for one in counts)]
    return [*right, *sorted(shared, key=lambda name: (-total[name], name))[:QUOTED_MAX]]


def count_bars(name: str, counts: Sequence[Counter[str]], right: set[str]) -> tuple[Bar, ...]:
    def count_bar(count: Counter[str]) -> Bar:
        lone = sum(votes == 1 for one, votes in count.items() if one not in right)
        is_quoted = count[name] > 1 or name in right or not lone
        return Bar(
            votes=count[name] if is_quoted else None,
            voters=count.total(),
            is_shown=not lone or lone < count.total(),
        )

    return tuple(map(count_bar, counts))
