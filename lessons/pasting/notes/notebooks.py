"""A Jupyter notebook's cells and stored outputs as Markdown."""

import json
import re
from collections.abc import Iterator
from typing import Any
from urllib.parse import quote

from lessons.conversion.refusal import Refused
from lessons.pasting.html import describe_missing, escaped, fence_for
from lessons.pasting.notes import comments
from lessons.pasting.notes.folder import clean_text
from lessons.pasting.notes.note import Note, get_text, split_properties

PICTURES = ("image/png", "image/jpeg", "image/gif", "image/webp", "image/svg+xml")
INTERACTIVE = re.compile("javascript|widget|plotly|vega|bokeh")
TERMINAL_CODE = re.compile(r"\x1b\[[0-9;?]*[A-Za-z]")
OPTION = re.compile(r"^(?:#|//|%%) ?\| *(?:([\w.-]+): *)?[\"']?(.*?)[\"']? *(?:\n|\Z)", re.M)
OUTPUT_LINES_MAX = 200
DAMAGED = "is damaged, or older than Jupyter's format 4. Open it in Jupyter and save it again."
HIDDEN = "Code and outputs that your notes hide were left out."
SHORTENED = f"Outputs of more than {OUTPUT_LINES_MAX} lines lost their middle."


def read_cells(note: Note) -> None:
    """Fills in the note's cells and properties. Raises Refused."""
    try:
        notebook = json.loads(note.folder.read(note.path))
        metadata = notebook.get("metadata")
        names = (get_text(metadata, key) for key in ("language_info.name", "kernelspec.language"))
        language = next(filter(None, names), "python")
        note.properties["title"] = get_text(metadata, "title")
        for cell in notebook["cells"]:
            note.cells += list(read_cell(cell, language, note))
    except (ValueError, LookupError, TypeError, AttributeError, RecursionError):
        raise Refused(f"The notebook {note.path} {DAMAGED}") from None


def read_cell(cell: dict[str, Any], language: str, note: Note) -> Iterator[str]:
    source, metadata = join_lines(cell.get("source", "")), cell.get("metadata") or {}
    tags = {tag.replace("_", "-").replace("hide", "remove") for tag in metadata.get("tags", ())}
    slide = get_text(metadata, "slideshow.slide_type")
    if not note.cells and cell["cell_type"] != "code":
        properties, source = split_properties(source)
        note.properties |= properties
    if slide == "notes":
        yield note.mark(comments.LEFT_OUT)
    elif slide == "skip" or "remove-cell" in tags:
        yield note.mark("Cells that your notebook skips or hides were left out.")
    elif cell["cell_type"] == "markdown":
        for name, bundle in sorted((cell.get("attachments") or {}).items(), reverse=True):
            for written in (name, quote(name)):
                source = source.replace(f"attachment:{written}", locate_picture(bundle, note))
        yield source
    elif cell["cell_type"] == "code":
        folded = metadata.get("jupyter") or {}
        options, code = split_options(source, note)
        if "remove-input" in tags or folded.get("source_hidden") or is_off(options, "echo"):
            yield note.mark(HIDDEN)
        else:
            yield write_code(code, language)
        if "remove-output" in tags or folded.get("outputs_hidden") or is_off(options, "output"):
            yield note.mark(HIDDEN)
        else:
            yield from (read_output(output, options, note) for output in join_streams(cell))
    elif source.strip():
        yield note.mark("Raw cells, which are meant for other programs, were left out.")


def split_options(code: str, note: Note) -> tuple[dict[str, str], str]:
    """Quarto's options are the first lines of a cell, as in `#| echo: false`."""
    default = note.get_property("execute.echo") or get_text(note.folder.settings, "execute.echo")
    options = {"echo": default}
    while option := OPTION.match(code):
        options[option[1] or ""], code = option[2], code[option.end() :]
    return options, code


def is_off(options: dict[str, str], name: str) -> bool:
    return any(options.get(key, "").lower() in ("false", "f") for key in (name, "include"))


def join_streams(cell: dict[str, Any]) -> list[dict[str, Any]]:
    """A kernel sends printed text in arbitrary pieces."""
    outputs: list[dict[str, Any]] = []
    for output in cell.get("outputs") or ():
        if "text" in output and outputs and "text" in outputs[-1]:
            outputs[-1]["text"] += output["text"]
        else:
            outputs.append({"text": list(output["text"])} if "text" in output else output)
    return outputs


def read_output(output: dict[str, Any], options: dict[str, str], note: Note) -> str:
    if "text" in output:
        return write_printed(output["text"], note)
    if "ename" in output:
        trace = TERMINAL_CODE.sub("", "\n".join(output.get("traceback", ())))
        message = f"{output['ename']}: {output.get('evalue', '')}"
        return write_printed(trace if message in trace else f"{trace}\n{message}", note)
    bundle = output.get("data", {})
    if address := locate_picture(bundle, note):
        caption = options.get("fig-cap", "").replace('"', "&quot;")
        alt = options.get("fig-alt") or options.get("fig-cap", "")
        return f'![{escaped(alt)}]({address} "{caption}")'
    html = join_lines(bundle.get("text/html", ""))
    if INTERACTIVE.search(" ".join(bundle)) or ("<script" in html and "<table" not in html):
        return "(Missing interactive output)" + note.mark(describe_missing("interactive output"))
    if html and "text/markdown" not in bundle:
        html = re.sub(r"(?s)<(style|script)\b.*?</\1>", "", html)
        return f"{fence_for(html, 3)}{{=html}}\n{html}\n{fence_for(html, 3)}"
    if text := bundle.get("text/markdown") or bundle.get("text/latex"):
        return join_lines(text)
    if "application/json" in bundle:
        text = json.dumps(bundle["application/json"], indent=2, ensure_ascii=False)
    if text := text or bundle.get("text/plain"):
        return write_printed(text, note)
    return "(Missing output)" + note.mark(describe_missing("output")) if bundle else ""


def locate_picture(bundle: dict[str, Any], note: Note) -> str:
    kind = next((kind for kind in PICTURES if kind in bundle), "")
    content = join_lines(bundle.get(kind, ""))
    if kind == "image/svg+xml" and "<" in content:
        return note.folder.embed(content.encode())
    return f"data:{kind};base64,{''.join(content.split())}" if kind else ""


def write_printed(text: str | list[str], note: Note) -> str:
    """As a terminal shows it, where a progress bar overwrites its line."""
    lines = TERMINAL_CODE.sub("", join_lines(text)).strip("\n").split("\n")
    lines, marker = [line.rstrip("\r").rpartition("\r")[2] for line in lines], ""
    if len(lines) > OUTPUT_LINES_MAX:
        half, marker = OUTPUT_LINES_MAX // 2, note.mark(SHORTENED)
        lines[half:-half] = [f"… {len(lines) - OUTPUT_LINES_MAX} more lines …"]
    code = write_code("\n".join(lines), "text")
    return f"*Output:*\n\n{code}\n{marker}" if code else ""


def write_code(code: str, language: str) -> str:
    return f"{fence_for(code, 3)}{language}\n{code}\n{fence_for(code, 3)}" if code.strip() else ""


def join_lines(text: str | list[str]) -> str:
    return clean_text("".join(text)).replace("\r\n", "\n")
