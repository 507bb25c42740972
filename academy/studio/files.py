"""A design as a JSON file: the fields of its drawing, with `name`, `brief` and `estimate`."""

import json
import re
from dataclasses import dataclass
from typing import Any

import msgspec

from academy.site.refusals import Refused
from academy.studio import estimates
from academy.studio.workspaces import Workspace
from academy.tables import encodings, problems
from labs.catalog.studio.design import Id, plain, read_design
from labs.catalog.studio.validation_errors import located
from labs.engine.errors import ParameterError

BYTES_MAX = 1024 * 1024
FENCE = re.compile(r"^```\w*", re.MULTILINE)  # around a text that was copied from Markdown


class About(msgspec.Struct, frozen=True):
    name: str | None = None
    brief: Id | None = None
    estimate: dict[str, str | int | float | None] | None = None


@dataclass(frozen=True, slots=True, kw_only=True)
class Imported:
    name: str
    slug: str
    drawing: dict[str, Any]
    estimate: dict[str, str]
    notes: list[str]  # what had to be guessed


def written(workspace: Workspace) -> str:
    design = workspace.design
    about = About(design.name, design.slug, design.estimate if workspace.is_own else {})
    drawing = read_design(workspace.drawing)  # the database does not keep the order of fields
    return json.dumps(plain(about) | plain(drawing), indent=2, ensure_ascii=False) + "\n"


def read(data: bytes) -> Imported:
    """Raises Refused."""
    fields, notes = decoded(data)
    if not isinstance(fields, dict) or "boxes" not in fields:
        raise Refused(
            "It has no list of components (`boxes`). Export a design to see what is expected."
        )
    try:
        about = msgspec.convert(fields, About)
        drawing = read_design({k: v for k, v in fields.items() if k not in About.__struct_fields__})
    except msgspec.ValidationError as error:
        raise Refused(f"{located(error)}.") from error
    except (ParameterError, UnicodeError) as error:
        raise Refused(str(error)) from error
    typed = {name: str(one) for name, one in (about.estimate or {}).items() if one is not None}
    return Imported(
        name=about.name or "",
        slug=about.brief or "",
        drawing=plain(drawing),
        estimate=estimates.kept(typed),
        notes=notes,
    )


def decoded(data: bytes) -> tuple[Any, list[str]]:
    if not data.strip():
        raise Refused("It is empty.")
    if len(data) > BYTES_MAX:
        raise Refused(f"A design's file has at most {BYTES_MAX // 1024:,} KB.")
    try:
        text, guess = encodings.decode(data)
        return json.loads(FENCE.sub("", text), parse_float=number), guess.notes if guess else []
    except problems.TableRefused as refused:
        raise Refused("It is not a text in a known encoding. Save it as UTF-8.") from refused
    except (ValueError, RecursionError) as error:
        raise Refused(f"It is not JSON: {error}.") from error


def number(text: str) -> float:
    """Some programs write 2 as 2.0."""
    value = float(text)
    return int(value) if value.is_integer() else value
