"""Turns a table in a prompt into a picture, with a node to choose for each row."""

from collections.abc import Sequence

from lessons.content import markdown
from lessons.questions.pictures.rows import Layout, describe_row

READER = markdown.reader(for_questions=True)


def cut_table(prompt: str) -> tuple[str, list[list[str]]]:
    """Returns the prompt without its last table, and the table's head and rows as plain text."""
    rows: list[list[str]] = []
    start = end = 0
    tokens = READER.parse(prompt)
    for position, token in enumerate(tokens):
        if token.type == "table_open" and token.map:
            rows, (start, end) = [], token.map
        elif token.type == "tr_open":
            rows.append([])
        elif token.type in ("th_open", "td_open"):
            rows[-1].append("".join(part.content for part in tokens[position + 1].children or ()))
    lines = prompt.split("\n")
    return "\n".join(lines[:start] + lines[end:]), rows


def lay_out_nodes(table: Sequence[Sequence[str]]) -> list[Layout]:
    return [
        {
            "name": cells[0],
            "facts": list(zip(table[0], cells, strict=True))[1:],
            "description": describe_row({"columns": table[0]}, cells),
            "is_option": True,
        }
        for cells in table[1:]
    ]
