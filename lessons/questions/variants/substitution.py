"""Puts values into a text at `{{ formula }}`, without changing the mathematics around them."""

import re
from dataclasses import dataclass
from fractions import Fraction

from lessons.questions.variants.arithmetic import Value, count_decimals, write_value
from lessons.questions.variants.errors import FormulaError
from lessons.questions.variants.formulas import Budget, Formula, Values, parse_formula

# The innermost pair of braces, so that `\frac{{{a}}}{2}` works. TeX's `{{\rm x}}` is left alone.
PLACEHOLDER = re.compile(r"\{\{(?!\s*\\)([^{}\n]+)\}\}")
SPANS = re.compile(
    r"\\.|(?P<code>```.*?```|`[^`\n]*`)|(?P<tex>\$\$[^$]+\$\$|\$(?=\S)[^$]*?[^\s$]\$(?!\d))",
    re.DOTALL,
)
OPERATOR_BEFORE = re.compile(r"(\S ?[-+/\u2212\u00d7·]|[^*\s] ?\*|\\cdot|\\times|\\div) ?$")
POWER_AFTER = re.compile(r" ?[\^²³]")
SEPARATORS = {"prose": ",", "tex": "{,}", "code": ""}


@dataclass(frozen=True, slots=True, kw_only=True)
class Placeholder:
    formula: Formula
    context: str  # a key of SEPARATORS
    is_operand: bool  # so that a negative value needs parentheses

    def write(self, value: Value) -> str:
        text = write_value(value, SEPARATORS[self.context])
        if isinstance(value, int | Fraction) and value < 0:
            text = text.replace("-", "\u2212") if self.context == "prose" else text
            text = f"({text})" if self.is_operand else text
        return f"{{{text}}}" if self.context == "tex" else text


@dataclass(frozen=True, slots=True)
class Pattern:
    parts: tuple[str | Placeholder, ...]

    @property
    def formulas(self) -> list[Formula]:
        return [part.formula for part in self.parts if isinstance(part, Placeholder)]

    def fill(self, values: Values, budget: Budget, *, exactly: bool = False) -> str:
        """With `exactly`, a value that would have to be rounded raises FormulaError."""
        texts = []
        for part in self.parts:
            if isinstance(part, str):
                texts.append(part)
                continue
            value = part.formula.evaluate(values, budget)
            if exactly and not is_exact(value):
                raise FormulaError(
                    f"Students would see {part.formula.text[:60]!r} rounded, while the key uses "
                    "all its digits. Round it in a variable."
                )
            texts.append(part.write(value))
        return "".join(texts)


def is_exact(value: Value) -> bool:
    if isinstance(value, tuple):
        return all(map(is_exact, value))
    return isinstance(value, str) or count_decimals(value) is not None


def parse_pattern(text: str, *, is_markdown: bool = True) -> Pattern:
    """Raises FormulaError."""
    masked = PLACEHOLDER.sub(lambda found: "0" * len(found[0]), text)
    spans = [span for span in SPANS.finditer(masked) if span.lastgroup]
    if "{{" in SPANS.sub("", masked):
        raise FormulaError("A formula begins with {{ but does not end with }} on the same line.")
    parts: list[str | Placeholder] = []
    start = 0
    for found in PLACEHOLDER.finditer(text):
        at = found.start()
        context = next((span.lastgroup for span in spans if span.start() < at < span.end()), None)
        is_operand = (
            OPERATOR_BEFORE.search(masked, max(0, at - 8), at)
            or POWER_AFTER.match(masked, found.end())
            or (context == "tex" and masked[:at].rstrip()[-1:].isdigit())
        )
        placeholder = Placeholder(
            formula=parse_formula(found[1]),
            context=(context or "prose") if is_markdown else "code",
            is_operand=is_markdown and bool(is_operand),
        )
        parts += [text[start:at], placeholder]
        start = found.end()
    return Pattern((*parts, text[start:]))
