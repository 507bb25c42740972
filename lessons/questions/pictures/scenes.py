"""Draws the scene of a puzzle as SVG. `static/js/quiz/puzzle/` makes its buttons work.

It uses no template, because that took a quarter of the time of an exam's results page.
"""

import math
from collections.abc import Collection, Mapping, Sequence
from html import escape
from typing import Any

from django.utils.safestring import mark_safe

from lessons.questions.pictures.rows import Layout

LINE_HEIGHT, PADDING, RADIO_WIDTH, BARB = 14, 6, 16, 8
type Shape = Mapping[str, Any]


def draw_scene(
    scene: Mapping[str, Any] | None,
    letters: Mapping[str, str] | None = None,
    missed: Collection[str] = (),
) -> str:
    """`letters` are those of the moves, and `missed` names the boxes to mark."""
    if not scene:
        return ""
    owners = {shape["owner"] for shape in scene["shapes"] if "owner" in shape}
    shapes = [
        {
            **dict.fromkeys(("tone", "name", "owner", "alt")),
            **shape,
            **dict.fromkeys(("paths", "texts", "rect", "radio")),  # only ever from the layout
            **lay_out_shape(shape, owners),
            "letter": (letters or {}).get(shape.get("move")),
            "is_missed": shape.get("name") in missed,
        }
        for shape in scene["shapes"]
        if letters or "owner" not in shape
    ]
    html = (
        f'<svg class="scene" viewBox="-2 -2 364 {scene["height"] + 4:g}" role="group" '
        f'aria-label="The puzzle’s picture"> {" ".join(map(draw_shape, shapes))} </svg>'
    )
    return mark_safe(" ".join(html.split()))  # noqa: S308 - `draw_shape` has escaped every text


def draw_shape(shape: Shape) -> str:
    tone = f" scene-tone-{shape['tone']}" if shape["tone"] else ""
    mark, hint = ("scene-missed", "Look here: ") if shape["is_missed"] else ("", "")
    attributes = {
        "class": f"scene-{shape['kind']}{tone} {mark}",
        "role": shape["alt"] and "img",
        "aria-label": shape["alt"] and f"{hint}{shape['alt']}",
        "data-name": shape["name"],
        "data-move": shape["letter"],
        "data-text": shape["letter"] and shape["move"],
        "data-owner": shape["owner"],
    }
    written = (f'{name}="{escape(str(value))}"' for name, value in attributes.items() if value)
    parts = [f"<g {' '.join(written)}>"]
    if shape["rect"]:
        parts.append('<rect x="{}" y="{}" width="{}" height="{}" rx="5"/>'.format(*shape["rect"]))
    if shape["radio"]:
        parts.append(
            '<circle class="scene-radio" cx="{}" cy="{}" r="5.5"/>'.format(*shape["radio"])
        )
    parts.append("".join(f'<path d="{escape(path)}"/>' for path in shape["paths"] or ()))
    for text, is_title, x, y in shape["texts"] or ():
        title = ' class="scene-title"' if is_title else ""
        place = f'x="{x}" y="{y}" text-anchor="{shape["anchor"]}"'
        parts.append(f"<text {place}{title}>{escape(str(text))}</text>")
    return " ".join([*parts, "</g>"])


def lay_out_shape(shape: Shape, owners: Collection[str]) -> Layout:
    if shape["kind"] not in ("box", "label", "button"):
        return {"paths": trace_line(shape["kind"], shape["at"])}
    (x, y, width, height), align = shape["at"], shape.get("align")
    lines = [(text, not number) for number, text in enumerate(shape.get("lines", ())) if text]
    top = y + (PADDING if align == "top" else (height - LINE_HEIGHT * len(lines)) / 2)
    indent = RADIO_WIDTH if owners and "name" in shape else 0
    left = x + (PADDING + indent if align == "left" else width / 2)
    return {
        "rect": shape["kind"] != "label" and [f"{number:g}" for number in shape["at"]],
        "radio": shape.get("name") in owners and (f"{x + 11:g}", f"{top + LINE_HEIGHT / 2:g}"),
        "anchor": "start" if align == "left" else "middle",
        "texts": [
            (text, is_title, f"{left:g}", f"{top + LINE_HEIGHT * (row + 0.5):g}")
            for row, (text, is_title) in enumerate(lines)
        ],
        "alt": shape.get("alt") or shape.get("move") or ", ".join(text for text, _ in lines),
    }


def trace_line(kind: str, numbers: Sequence[float]) -> list[str]:
    """The paths of the line, and of its arrowhead or its cross."""
    paths, (x0, y0, x, y) = ["M" + " ".join(f"{number:g}" for number in numbers)], numbers[-4:]
    if kind == "arrow":
        angles = (math.atan2(y0 - y, x0 - x) + turn for turn in (-0.5, 0.5))
        barbs = (f"{x + BARB * math.cos(a):.1f} {y + BARB * math.sin(a):.1f}" for a in angles)
        paths.append("M" + f" {x} {y} ".join(barbs))
    elif kind == "cut":
        paths.append(f"M{(x0 + x) / 2:g} {(y0 + y) / 2:g}m-6 -6l12 12m0 -12l-12 12")
    return paths
