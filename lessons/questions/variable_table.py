"""The part of a question's form that gives it variants: a table of variables, and its settings."""

import keyword
from collections.abc import Iterator, Sequence
from itertools import takewhile

from lessons.content.blocks import OPTION
from lessons.questions import registry
from lessons.questions.forms import FOR_MARKS, Field, Options, Row, select
from lessons.questions.variants.template import COINCIDING, LET, REQUIRE, SEPARATORS, has_variants
from lessons.questions.variants.variables import NAME

SETTINGS = (
    Field(
        name=REQUIRE,
        label="Conditions",
        placeholder="a < b; b != 10",
        help="Values that break one are drawn again.",
    ),
    FOR_MARKS,
    select(COINCIDING, "If two answers coincide", [("skip", "Skip the variant")], "Report it"),
    select(SEPARATORS, "Values are written", [("no", "as 1200")], "as 1,200"),
)


def list_settings(options: Options) -> tuple[Field, ...]:
    kind = registry.type_of(options.get("type", ""))
    return (*SETTINGS, *kind.author_form(options).variant_fields) if kind.takes_variables else ()


def is_template(options: Options) -> bool:
    return has_variants(registry.type_of(options.get("type", "")), options)


def read_variables(options: Options) -> list[Row]:
    kind = registry.type_of(options.get("type", ""))
    return [
        {"name": name.removeprefix(LET), "values": values}
        for name, values in options.items()
        if name.startswith(LET) and name not in kind.options
    ]


def read_declarations(source: str) -> list[Row]:
    """Unlike a block's options, this keeps both lines of a name that is declared twice."""
    lines = takewhile(bool, (OPTION.fullmatch(line.strip()) for line in source.splitlines()))
    pairs = [(line["key"], line["value"]) for line in lines if line]
    kind = dict(pairs).get("type", "")
    return [row for name, text in pairs for row in read_variables({"type": kind, name: text})]


def list_pairs(variables: Sequence[Row]) -> list[tuple[str, str]]:
    """The name and the values of each row that is not blank."""
    pairs = ((row.get("name", "").strip(), row.get("values", "").strip()) for row in variables)
    return [pair for pair in pairs if any(pair)]


def write_variables(options: Options, variables: Sequence[Row]) -> dict[str, str]:
    """Replaces the variables among the options. Unchanged ones keep their lines."""
    before, after = list_pairs(read_variables(options)), list_pairs(variables)
    if before == after:
        return dict(options)
    former = {LET + name for name, _ in before}
    first = {name: options[name] for name in ("type", "points") if name in options}
    rest = {name: text for name, text in options.items() if name not in former}
    return first | {LET + name: values for name, values in after} | rest


def find_problems(options: Options, variables: Sequence[Row]) -> Iterator[str]:
    """Reports what a block cannot hold, and would therefore lose."""
    pairs, settings = list_pairs(variables), list_settings(options)
    if pairs and not settings:
        yield "This type of question has no variables. Remove them, or choose another type."
    seen = set()
    for name, values in pairs:
        if not name:
            yield f"The variable with the values {values[:40]!r} has no name."
        elif not NAME.fullmatch(name) or keyword.iskeyword(name):
            yield f"A variable cannot be called {name[:40]!r}. Use a name like rate_2."
        elif name in seen:
            yield f"Two variables are called {name}."
        elif not values:
            yield f"The variable {name} has no values."
        seen.add(name)
    for setting in () if is_template(options) else settings:
        if options.get(setting.name, "").strip():
            yield f"The setting “{setting.label}” needs a variable. Add one, or clear the setting."
