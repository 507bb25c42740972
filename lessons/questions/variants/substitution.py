"""Puts values into a text at `{{ formula }}`, without changing the mathematics around them."""

import re
from dataclasses import dataclass

from lessons.content import diagrams
from lessons.questions.variants import notation, reals
from lessons.questions.variants.errors import FormulaError
from lessons.questions.variants.formulas import Budget, Formula, Values, parse_formula
from lessons.questions.variants.notation import DECIMALS_MAX, Value

# The innermost pair of braces, so that `\frac{{{a}}}{2}` works. TeX's `{{\rm x}}` is left alone.
PLACEHOLDER = re.compile(r"\{\{(?!\s*\\)([^{}\n]+)\}\}")
SPANS = re.compile(
    r"\\.|(?P<code>```.*?```|`[^`\n]*`)|(?P<tex>\$\$[^$]+\$\$|\$(?=\S)[^$]*?[^\s$]\$(?!\d))",
    re.DOTALL,
)
OPERATOR_BEFORE = re.compile(r"(\S ?[-+/\u2212\u00d7·]|[^*\s] ?\*|\\cdot|\\times|\\div) ?$")
POWER_AFTER = re.compile(r" ?[\^⁰¹²³⁴-⁹⁻ⁿ]")
# What a value is multiplied by if it simply follows.
FACTOR_BEFORE = {
    "prose": re.compile(r"[\d)²³]$"),
    "tex": re.compile(
        r"(?:[\d)\]!]|(?<![\\a-zA-Z])[a-zA-Z]+|\\(?:pi|alpha|beta|lambda|mu|rho|sigma|rfloor|rceil)"
        r"|(?:[\^_]|\\sqrt|\})\{[^{}]*\})(?:\s|\\[,;])*$"
    ),
}
# Separators would change a list of numbers, as in [1200, 340], or a name, as in host:8080.
NUMBER_LIST = re.compile(
    r"(?:[\[({⟨]|\\langle)(?:\s*+(?:\w+ ?[:=] ?)?[-\w.]++\s*+,)++\s*+(?:\w+ ?[:=] ?)?[-\w.]++\s*+"
    r"(?:[\])}⟩]|\\[r}])"
)
JOINED_BEFORE = re.compile(r"(?:\d[,.]|\w:|[#\d]|(?<![\\\w])[^\W\d]\w*)$")
JOINED_AFTER = re.compile(r",-?\d|\d")
DIGIT_BEFORE = re.compile(r"(?<![\w.^])\d+ *$")
NEGATIVE = re.compile(r"-[\d.]+")  # as `fixed` writes it
LOOK_BACK = 40  # characters
SEPARATORS = {"prose": ",", "tex": "{,}", "code": ""}
RAISED = str.maketrans("-0123456789", "⁻⁰¹²³⁴⁵⁶⁷⁸⁹")


@dataclass(frozen=True, slots=True, kw_only=True)
class Placeholder:
    formula: Formula
    context: str  # a key of SEPARATORS
    is_operand: bool  # so that a negative value needs parentheses
    has_separators: bool
    follows_digit: bool  # in mathematics, where a product may be meant

    def write(self, value: Value) -> str:
        if isinstance(value, str | tuple | bool):
            text = notation.write_value(value)
            is_compound = bool(NEGATIVE.fullmatch(text))
        else:
            power = self.write_power(value)
            separator = SEPARATORS[self.context] * self.has_separators
            text = power or notation.write_number(value, separator)
            is_compound = value < 0 or bool(power)
        if is_compound:
            text = text.replace("-", "\u2212") if self.context == "prose" else text
            text = f"({text})" if self.is_operand else text
        return f"{{{text}}}" if self.context == "tex" else text

    def write_power(self, value: reals.Number) -> str:
        """Scientific notation, for a very large or small number that it makes shorter."""
        if self.context == "code" or not notation.is_extreme(value):
            return ""
        value = notation.shorten_number(value)
        mantissa, _, exponent = notation.write_decimal(value).partition("e")
        if not exponent or notation.count_digits(value) > DECIMALS_MAX:
            return ""
        if self.context == "tex":
            return rf"{mantissa} \times 10^{{{exponent}}}"
        return f"{mantissa} \u00d7 10{exponent.translate(RAISED)}"


@dataclass(frozen=True, slots=True)
class Pattern:
    parts: tuple[str | Placeholder, ...]

    @property
    def formulas(self) -> list[Formula]:
        return [part.formula for part in self.parts if isinstance(part, Placeholder)]

    def fill(self, values: Values, budget: Budget, *, exactly: bool = False) -> str:
        """With `exactly`, a fraction that would have to be rounded raises FormulaError."""
        texts = []
        for part in self.parts:
            if isinstance(part, str):
                texts.append(part)
                continue
            value = part.formula.evaluate(values, budget)
            texts.append(part.write(require_exact(value, part.formula) if exactly else value))
        return "".join(texts)


def require_exact(value: Value, formula: Formula) -> Value:
    """An irrational number such as pi gets more digits than a calculator has."""
    if isinstance(value, tuple):
        return tuple(require_exact(entry, formula) for entry in value)
    if isinstance(value, str) or notation.is_short(value):
        return value
    if reals.is_approximate(value):
        return reals.round_half_up(value, reals.find_place(value, DECIMALS_MAX))
    raise FormulaError(
        f"Students would see {formula.text[:60]!r} rounded, while the key uses all its digits. "
        "Round it in a variable."
    )


def mask_diagrams(text: str) -> str:
    """In a diagram, `{{ }}` is Mermaid's hexagon."""
    return diagrams.FENCED.sub(lambda diagram: " " * len(diagram[0]), text)


def parse_pattern(text: str, *, is_markdown: bool = True, has_separators: bool = True) -> Pattern:
    """Raises FormulaError."""
    prose = mask_diagrams(text)
    masked = PLACEHOLDER.sub(lambda found: "0" * len(found[0]), prose)
    spans = [span for span in SPANS.finditer(masked) if span.lastgroup]
    if "{{" in SPANS.sub("", masked):
        raise FormulaError("A formula begins with {{ but does not end with }} on the same line.")
    parts: list[str | Placeholder] = []
    lists = [range(*found.span()) for found in NUMBER_LIST.finditer(masked)]
    start = 0
    for found in PLACEHOLDER.finditer(prose):
        at = found.start()
        context = next((span.lastgroup for span in spans if span.start() < at < span.end()), None)
        context = (context or "prose") if is_markdown else "code"
        before = masked[max(0, at - LOOK_BACK) : at]
        is_operand = (
            OPERATOR_BEFORE.search(before[-8:])
            or POWER_AFTER.match(masked, found.end())
            or (context in FACTOR_BEFORE and FACTOR_BEFORE[context].search(before))
        )
        is_joined = JOINED_BEFORE.search(before) or JOINED_AFTER.match(masked, found.end())
        is_listed = any(at in span for span in lists)
        placeholder = Placeholder(
            formula=parse_formula(found[1]),
            context=context,
            is_operand=is_markdown and bool(is_operand),
            has_separators=has_separators and not (is_joined or is_listed),
            follows_digit=context == "tex" and bool(DIGIT_BEFORE.search(before)),
        )
        parts += [text[start:at], placeholder]
        start = found.end()
    return Pattern((*parts, text[start:]))
