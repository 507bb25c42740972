"""HTML for the parts that a page has by the dozen: choices, verdicts and the rows of tables.

As loops and includes in templates, they took a fifth of the CPU time of an exam's results. A field
`html` was sanitised when its question was read, and everything else is escaped here.
"""

from collections.abc import Collection, Iterable, Mapping, Sequence
from typing import Any

from django.utils.html import conditional_escape as escape
from django.utils.safestring import SafeString

from lessons.questions.model import Feedback


def render_verdict(
    feedback: Feedback,
    id: str = "",
    *,
    right: str = "",
    wrong: str = "",
    missed: bool = False,
    is_confirmed: bool = False,
) -> str:
    """A shape and a word, then the feedback. `right` and `wrong` replace the usual words, and a
    page that `is_confirmed` says once that the whole answer is right.
    """
    if feedback.right is True:
        label = "" if is_confirmed and not right else render_label("right", "✓", right or "Right")
    elif feedback.right is None:
        label = render_label("partly", "◐", "Partly right")
    elif missed:
        label = render_label("partly", "○", "Missed: this is correct")
    else:
        label = render_label("wrong", "✗", wrong or "Wrong")
    attribute = f' id="{escape(id)}"' if id else ""
    return f'<div class="said"{attribute}>{label}\n{feedback.html}</div>'


def render_label(tone: str, shape: str, words: str) -> str:
    icon = f'<span aria-hidden="true">{shape}</span>'
    return f'<span class="verdict verdict-{tone}">{icon} {escape(words)}</span>'


def render_choices(
    view: Mapping[str, Any],
    name: str,
    *,
    feedback: Mapping[str, Feedback],
    shown_key: Collection[str],
    locked: bool,
    is_confirmed: bool,
) -> str:
    name, control, lines = escape(name), escape(view["control"]), []
    key_label = "Correct answer" if control == "radio" else "Correct"
    for choice in view["choices"]:
        value, marked = escape(choice.get("alias") or choice["id"]), choice.get("marked")
        own, own_id = feedback.get(choice["id"]), SafeString(f"{name}-said-{value}")
        state = (" checked" if marked else "") + (f' aria-describedby="{own_id}"' if own else "")
        lines += [
            '<li class="option option-marked">' if marked else '<li class="option">',
            f'<input type="{control}" id="{name}-choice-{value}" name="{name}-choice" '
            f'value="{value}"{state}>',
            f'<label for="{name}-choice-{value}">{choice["html"]}</label>',
        ]
        if locked and marked:
            lines.append('<p class="option-yours">Your answer</p>')
        if own:
            lines.append(render_verdict(own, own_id, missed=not marked, is_confirmed=is_confirmed))
        elif choice["id"] in shown_key:
            lines.append(f'<p class="answer-key"><span aria-hidden="true">→</span> {key_label}</p>')
        lines.append("</li>")
    return "\n".join(lines)


def render_table_rows(rows: Iterable[Sequence[Any]]) -> str:
    return "\n".join(
        f"<tr>{''.join(render_cell(text, column) for column, text in enumerate(cells))}</tr>"
        for cells in rows
    )


def render_cell(text: Any, column: int) -> str:
    return f"<td>{escape(text)}</td>" if column else f'<th scope="row">{escape(text)}</th>'
