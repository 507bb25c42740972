"""A brief as written: YAML with the fields of `Brief` (docs/extending/briefs.md)."""

import re
from difflib import get_close_matches
from typing import Any

import msgspec
import yaml

from labs.catalog.studio.brief import Brief
from labs.catalog.studio.validation_errors import explained
from labs.engine.errors import ParameterError

LENGTH_MAX = 20_000
DEPTH_MAX = 8


class BriefError(ParameterError):
    """`line` counts from 1."""

    def __init__(self, text: str, line: int = 1) -> None:
        super().__init__(text)
        self.line = line


def parse_brief(text: str) -> Brief:
    """Raises BriefError."""
    if len(text) > LENGTH_MAX:
        raise BriefError(f"A brief may have at most {LENGTH_MAX:,} characters.")
    text = text.replace("\N{NO-BREAK SPACE}", " ").expandtabs(2)
    try:
        _check_plain(text)
        tree, data = yaml.compose(text, yaml.SafeLoader), yaml.safe_load(text)
    except yaml.MarkedYAMLError as error:
        raise BriefError(
            f"This line cannot be read: {error.problem}. Check its indentation, and put quotes "
            f"around a text with a colon.",
            error.problem_mark.line + 1 if error.problem_mark else 1,
        ) from None
    except (yaml.YAMLError, ValueError) as error:
        raise BriefError(f"The brief cannot be read: {str(error).splitlines()[0]}.") from None
    lines: dict[str, int] = {}
    _check_names(tree, msgspec.inspect.type_info(Brief), "$", lines)
    try:
        return msgspec.convert(data, Brief)
    except msgspec.ValidationError as error:
        said, path = explained(error)
        place = "".join(f"At `{name}`: " for name in re.findall(r"\.(\w+)", path)[-1:])
        raise BriefError(f"{place}{said}.", lines.get(path, 1)) from None


def _check_plain(text: str) -> None:
    """Aliases and deep nesting could make a short text very large."""
    depth = 0
    for event in yaml.parse(text, yaml.SafeLoader):
        depth += isinstance(event, yaml.CollectionStartEvent)
        depth -= isinstance(event, yaml.CollectionEndEvent)
        if depth > DEPTH_MAX or isinstance(event, yaml.AliasEvent) or getattr(event, "tag", None):
            said = "Write each value out, without `*`, `!` or deeply nested lists."
            raise BriefError(said, event.start_mark.line + 1 if event.start_mark else 1)


def _check_names(node: Any, expected: Any, path: str, lines: dict[str, int]) -> None:
    """Refuse unknown and repeated names, and note in `lines` where each value stands."""
    if isinstance(node, yaml.SequenceNode) and hasattr(expected, "item_type"):
        for place, item in enumerate(node.value):
            lines[f"{path}[{place}]"] = item.start_mark.line + 1
            _check_names(item, expected.item_type, f"{path}[{place}]", lines)
    elif isinstance(node, yaml.MappingNode) and hasattr(expected, "fields"):
        fields = {field.name: field.type for field in expected.fields}
        for key, value in node.value:
            _check_known(key, list(fields))
            here, line = f"{path}.{key.value}", key.start_mark.line + 1
            if here in lines:
                raise BriefError(f"`{key.value}` is given twice.", line)
            lines[here] = line
            _check_names(value, fields[key.value], here, lines)
    elif isinstance(node, yaml.ScalarNode) and hasattr(expected, "values"):
        _check_known(node, list(expected.values))


def _check_known(node: Any, known: list[str]) -> None:
    if node.value not in known:
        close = get_close_matches(node.value, known, 1)
        hint = f"Did you mean `{close[0]}`?" if close else f"Expected one of {', '.join(known)}."
        raise BriefError(f"`{node.value:.40}` is not known here. {hint}", node.start_mark.line + 1)
