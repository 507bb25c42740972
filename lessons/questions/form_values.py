"""A question as its form holds it. The form sends Markdown, whereas the unfinished forms of earlier
releases hold their texts as they were typed.
"""

from collections.abc import Callable

from msgspec.structs import replace

from lessons.content.text_limits import LINES_MAX, PARAGRAPH_MAX, SOURCE_BYTES_MAX, lines_of
from lessons.questions import registry, typed_text, variable_table
from lessons.questions.forms import Row
from lessons.questions.written import Written


class FormValues(Written, kw_only=True):
    is_markdown: bool = False
    sources: dict[str, str] = {}  # by typed text, so that an untouched field keeps its Markdown
    variables: list[Row] | None = None  # the table, which replaces those among the options


def from_written(question: Written) -> FormValues:
    variables = variable_table.read_variables(question.options)
    return replace(with_texts(question, str), is_markdown=True, variables=variables)


def to_written(values: FormValues) -> Written:
    options = {name: text for name, text in values.options.items() if text.strip()}
    if values.variables is not None:
        options = variable_table.write_variables(options, values.variables)
    values, is_template = replace(values, options=options), variable_table.is_template(options)
    if values.is_markdown:
        return values
    return with_texts(
        values, lambda typed: values.sources.get(typed) or convert_typed(typed, is_template)
    )


def convert_typed(typed: str, is_template: bool) -> str:
    if is_too_long(typed):
        return typed
    masked, unmask = typed_text.mask_formulas(typed) if is_template else (typed, str)
    return unmask(typed_text.to_markdown(masked))


def is_too_long(text: str) -> bool:
    """The lesson's limits refuse such a text anyway, and converting it could take long."""
    lines = lines_of(text)
    return (
        len(text) > SOURCE_BYTES_MAX
        or len(lines) > LINES_MAX
        or max(map(len, lines)) > PARAGRAPH_MAX
    )


def with_texts(question: Written, convert: Callable[[str], str]) -> FormValues:
    """A copy in which each field that holds Markdown is converted."""
    form = registry.type_of(question.type).author_form(question.options)
    options = {"why", registry.HINT, *(one.name for one in form.fields if one.is_markdown)}
    columns = {one.name for one in form.rows.columns if one.is_markdown} if form.rows else set()

    def convert_fields(fields: dict[str, str], names: set[str]) -> dict[str, str]:
        return {name: convert(text) if name in names else text for name, text in fields.items()}

    return FormValues(
        uid=question.uid,
        options=convert_fields(question.options, options),
        prompt=convert(question.prompt),
        rows=[convert_fields(row, columns) for row in question.rows],
    )
