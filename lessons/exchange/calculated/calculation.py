"""Builds a question with variables, and makes sure that it can be published."""

import keyword
import re
from collections.abc import Callable, Iterator, Mapping, Sequence
from contextlib import contextmanager
from dataclasses import dataclass, field
from decimal import Decimal
from itertools import count
from math import ceil, floor

from msgspec.structs import replace

from lessons.exchange import translation
from lessons.exchange.entries import Entry, NotUnderstood
from lessons.item_bank import question_store
from lessons.questions import numbers, written
from lessons.questions.variants import survey
from lessons.questions.variants.arithmetic import CONSTANTS
from lessons.questions.variants.formulas import LENGTH_MAX
from lessons.questions.variants.notation import DECIMALS_MAX
from lessons.questions.variants.template import (
    COINCIDING,
    DISTINCT_MIN,
    FORMULAS_MAX,
    LET,
    SEPARATORS,
    VARIABLES_MAX,
)

# A number stands in for each formula while its text is converted, because digits pass unchanged
# through HTML, Markdown and TeX.
MASK_START = "9073518264"
MASK = re.compile(rf"{MASK_START}[0-9]{{3}}")
SETS_MAX = 100
SET = "value_set"  # the variable that picks one
RESERVED = frozenset({*keyword.kwlist, *CONSTANTS, "of", SET})
type Translate = Callable[[], str]  # called once the prompt is read, so that a refusal can show it


@dataclass(frozen=True, slots=True)
class Range:
    low: Decimal
    high: Decimal
    step: Decimal

    def __contains__(self, value: Decimal) -> bool:
        return self.low <= value <= self.high and value % self.step == 0

    def __str__(self) -> str:
        low, high, step = map(numbers.shortest, (self.low, self.high, self.step))
        return f"{low}..{high}" + f" by {step}" * (step != "1")


def read_decimals(text: str) -> int:
    decimals = translation.number(text.strip() or "0")
    if decimals not in range(DECIMALS_MAX):
        raise NotUnderstood(f"it asks for {text[:40]} decimal places.")
    return int(decimals)


def read_range(low: str, high: str, decimals: str) -> Range | None:
    """None if it cannot be read, which does no harm as long as the file lists the values."""
    try:
        step = Decimal(10) ** -read_decimals(decimals)
        first, last = sorted(map(translation.number, (low, high)))
        return Range(ceil(first / step) * step, floor(last / step) * step, step)
    except NotUnderstood:
        return None


@dataclass(slots=True)
class Calculation:
    entry: Entry
    names: dict[str, str] = field(default_factory=dict)  # ours, by those in the source's formulas
    ranges: dict[str, Range | None] = field(default_factory=dict)  # of the drawn variables
    sets: Sequence[Mapping[str, Decimal]] = ()  # the values that the source deals together
    formulas: dict[str, str] = field(default_factory=dict)  # of the computed variables
    masks: dict[str, tuple[str, Translate]] = field(default_factory=dict)

    def choose_name(self, original: str) -> str:
        """`R` and `r` are two variables, so one of them becomes `r_2`."""
        if len(self.ranges) + len(self.formulas) >= VARIABLES_MAX:
            raise NotUnderstood(f"it has more than {VARIABLES_MAX} variables.")
        stem = "_".join(re.findall("[a-z0-9]+", original.lower()))[:24]
        stem = stem if stem[:1].isalpha() else f"x{stem}"
        taken = RESERVED.union(self.ranges, self.formulas)
        names = (f"{stem}_{n}" if n > 1 else stem for n in count(1))
        return next(name for name in names if name not in taken)

    def add_variable(self, original: str, values: Range | None) -> str:
        name = self.choose_name(original)
        self.ranges[name] = values
        return name

    def add_formula(self, original: str, formula: str) -> str:
        name = self.choose_name(original)
        self.formulas[name] = formula
        return name

    def mask(self, original: str, translate: Translate) -> str:
        if len(self.masks) >= FORMULAS_MAX:
            raise NotUnderstood(f"it has more than {FORMULAS_MAX} formulas.")
        mask = f"{MASK_START}{len(self.masks):03}"
        self.masks[mask] = original, translate
        return mask

    def mask_formula(self, formula: str) -> str:
        return self.mask(formula, lambda: formula)

    def unmask_texts(self) -> None:
        formulas = {mask: f"{{{{ {translate()} }}}}" for mask, (_, translate) in self.masks.items()}

        def unmask(text: str) -> str:  # The text's own double braces must not begin a formula.
            return replace_masks(re.sub(r"\{(?=\{)", "{ ", text), formulas)

        draft = self.entry.written
        draft.prompt, draft.options["why"] = unmask(draft.prompt), unmask(draft.options["why"])
        draft.rows = [{name: unmask(text) for name, text in row.items()} for row in draft.rows]

    def fits_ranges(self) -> bool:
        return all(
            bounds is not None and all(values[name] in bounds for values in self.sets)
            for name, bounds in self.ranges.items()
        )

    def list_distinct_sets(self) -> list[tuple[str, ...]]:
        rows = (
            tuple(numbers.shortest(values[name]) for name in self.ranges) for values in self.sets
        )
        return list(dict.fromkeys(rows))

    def finish(self, *, keeps_sets: bool) -> bool:
        """Draws from the ranges if that works, and else from the sets. Says if it is the former."""
        self.unmask_texts()
        if not (self.ranges or self.formulas):
            raise NotUnderstood("it has no variables.")
        fault = "A variable has neither a range nor values."
        if self.fits_ranges() and not (keeps_sets and self.sets):
            fault = self.try_variables({name: str(bounds) for name, bounds in self.ranges.items()})
            if not fault:
                return True
            self.entry.note(f"Only its listed values are dealt, because its ranges fail. {fault}")
        if self.sets and self.ranges:
            fault = self.try_variables(self.tabulate_sets())
        if fault:
            raise NotUnderstood(f"{fault[0].lower()}{fault[1:]}")
        return False

    def tabulate_sets(self) -> dict[str, str]:
        rows = self.list_distinct_sets()
        width = max(len(value) for row in rows for value in row) + len(", ")
        kept = rows[: min(SETS_MAX, (LENGTH_MAX - len(f"[{SET}]")) // width)]
        if len(kept) < len(rows):
            self.entry.note(f"Only {len(kept)} of its {len(rows)} sets of values were kept.")
        if len(kept) < DISTINCT_MIN:
            self.entry.note(f"With fewer than {DISTINCT_MIN} sets of values, it has a fixed key.")
        return {SET: f"0..{len(kept) - 1}"} | {
            name: f"[{', '.join(row[n] for row in kept)}][{SET}]"
            for n, name in enumerate(self.ranges)
        }

    def try_variables(self, drawn: Mapping[str, str]) -> str:
        """Returns what publishing would refuse. If that is nothing, the question keeps them."""
        draft = self.entry.written
        variables = {f"{LET}{name}": text for name, text in {**drawn, **self.formulas}.items()}
        options = draft.options | variables | {COINCIDING: "skip" * (len(draft.rows) > 1)}
        options[SEPARATORS] = "no"  # as in the source, where a value may be a year or a port
        alone = replace(draft, uid="q", options=options | {"pool": ""})
        question, problems = question_store.read_block(written.block(alone))
        if problems := problems or (survey.find_problems(question) if question else []):
            return problems[0].what
        for doubt in survey.find_doubts(question) if question else ():
            self.entry.note(doubt.what)
        draft.options = options
        return ""


@contextmanager
def begin_calculation(entry: Entry) -> Iterator[Calculation]:
    """The report shows the prompt of a refused question too, so no mask may stay in it."""
    calculation = Calculation(entry)
    try:
        yield calculation
    finally:
        originals = {mask: original for mask, (original, _) in calculation.masks.items()}
        entry.written.prompt = replace_masks(entry.written.prompt, originals)


def replace_masks(text: str, replacements: Mapping[str, str]) -> str:
    return MASK.sub(lambda found: replacements.get(found[0], found[0]), text)
