"""A Jupyter notebook's cells and stored outputs as Markdown."""

import json
import re
from collections.abc import Collection, Iterator
from functools import partial
from typing import Any
from urllib.parse import quote

from lessons.conversion.refusal import Refused
from lessons.pasting.html import describe_missing, escaped, fence_for
from lessons.pasting.notes import comments, conditions, solutions
from lessons.pasting.notes.folder import clean_text
from lessons.pasting.notes.note import Note, get_text
from lessons.pasting.notes.properties import split_properties
from lessons.pasting.private_names import is_restricting, judge_markup

PICTURES = ("image/png", "image/jpeg", "image/gif", "image/webp", "image/svg+xml")
INTERACTIVE = re.compile("javascript|widget|plotly|vega|bokeh")
TERMINAL_CODE = re.compile(r"\x1b\[[0-9;?]*[A-Za-z]")
OPTION = re.compile(
    r"^\n*(?:#|//|%%|--) ?\| *(?:([\w.-]+) *[:=] *)?[\"']?(.*?)[\"']? *(?:\n|\Z)", re.M
)
# By the tags and the metadata of Jupyter, Jupyter Book, nbsphinx, nbconvert, nbdev and Colab.
HIDING = {
    **dict.fromkeys(("hidecell", "hide", "hidden", "private", "nbsphinxhidden"), "cell"),
    **dict.fromkeys(("hideinput", "hidecode", "sourcehidden", "cellviewform"), "input"),
    **dict.fromkeys(("hideoutput", "outputshidden", "collapsed"), "output"),
    "hidestdout": "stdout",
    "hidestderr": "stderr",
}
DIRECTIVE = re.compile(r"^# ?\|? *(hide(?:_input|_output)?) *$", re.MULTILINE)
SOLUTION_CELL = re.compile(r"# ?(?:@title +(?:Solution|Answer)|to_remove\b)")
CELL_KEYS = ("echo", "output", "include", "eval")
ARGUMENT = re.compile(
    r"""(?<![\w.])([\w.]++) *= *((?:"[^"]*"|'[^']*'|\([^()]*\)|(?! [\w.]+=\w)[^,}])+)"""
)
DEFAULTS = re.compile(r"^[^#\n]*?opts_chunk\$set\(((?:[^()]|\((?:[^()]|\([^()]*\))*\))*)\)", re.M)
KERNELS = (
    "python",
    "r",
    "julia",
    "bash",
    "sh",
    "sql",
    "ojs",
    "c",
    "cpp",
    "go",
    "java",
    "js",
    "dot",
)
OUTPUT_LINES_MAX = 200
DAMAGED = "is damaged, or older than Jupyter's format 4. Open it in Jupyter and save it again."
HIDDEN = "Code and outputs that your notes hide were left out."
SHORTENED = f"Outputs of more than {OUTPUT_LINES_MAX} lines lost their middle."

type Cell = dict[str, Any]


def read_cells(note: Note) -> None:
    """Fills in the note's cells and properties. Raises Refused."""
    try:
        notebook = json.loads(note.folder.read(note.path))
        metadata = notebook.get("metadata")
        names = (get_text(metadata, key) for key in ("language_info.name", "kernelspec.language"))
        language = next(filter(None, names), "python")
        note.properties["title"] = get_text(metadata, "title")
        if metadata and metadata.get("draft"):
            note.properties["draft"] = str(metadata["draft"])
        for cell in skip_solutions(notebook["cells"], language, note):
            note.cells += list(read_cell(cell, language, note))
    except ValueError, LookupError, TypeError, AttributeError, RecursionError:
        raise Refused(f"The notebook {note.path} {DAMAGED}") from None


def skip_solutions(cells: list[Cell], language: str, note: Note) -> Iterator[Cell]:
    """Otter encloses them in two cells that hold nothing but a comment."""
    closing, skipped = "", list[str]()
    for cell in cells:
        source = join_lines(cell.get("source", "")).strip()
        if closing and closing in source.upper():
            note.cells.append(note.omit(solutions.LEFT_OUT, "\n\n".join(skipped)))
            closing, skipped = "", []
        elif closing:
            skipped.append(write_whole(cell, language, note))
        elif opening := solutions.BEGIN.fullmatch(source):
            closing = f"END {opening[1]}"
        else:
            yield cell
    note.cells += [note.omit(solutions.UNCLOSED, "\n\n".join(skipped))] if closing else []


def write_whole(cell: Cell, language: str, note: Note) -> str:
    """With its outputs, and regardless of what hides it."""
    source = join_lines(cell.get("source", ""))
    if cell["cell_type"] == "markdown":
        for name, bundle in sorted((cell.get("attachments") or {}).items(), reverse=True):
            for written in (name, quote(name)):
                source = source.replace(f"attachment:{written}", locate_picture(bundle, note))
        return source
    code = write_code(source, language if cell["cell_type"] == "code" else "")
    return f"{code}\n\n{write_outputs(cell.get('outputs') or [], note)}"


def write_outputs(outputs: list[dict[str, Any]], note: Note) -> str:
    return "\n\n".join(read_output(output, {}, note) for output in join_streams(outputs))


def list_hidden(tags: Collection[str], metadata: dict[str, Any]) -> set[str]:
    """Returns which of "cell", "input", "output", "stdout" and "stderr" a cell's author hides."""
    names = [*tags, *(key for key, value in metadata.items() if value is True)]
    names += [key for key, value in (metadata.get("jupyter") or {}).items() if value]
    names += [f"{key}{value}" for key, value in metadata.items() if isinstance(value, str)]
    words = (re.sub("[_-]", "", name.lower()).replace("remove", "hide") for name in names)
    hidden = {HIDING[word] for word in words if word in HIDING}
    return hidden | {"cell"} if any(map(is_restricting, tags)) else hidden


def is_solution(source: str, metadata: dict[str, Any]) -> bool:
    """As a whole. In nbgrader, that is an answer's cell without marks around its solution."""
    is_answer = (metadata.get("nbgrader") or {}).get("solution") and not solutions.BEGIN.search(
        source
    )
    is_folded = any(
        metadata.get(key) and not metadata.get(f"{key}_first") for key in ("solution", "solution2")
    )
    is_tagged = any(map(judge_markup, metadata.get("tags", ())))
    return bool(is_answer or is_folded or is_tagged or SOLUTION_CELL.match(source))


def read_cell(cell: dict[str, Any], language: str, note: Note) -> Iterator[str]:
    source, metadata = join_lines(cell.get("source", "")), cell.get("metadata") or {}
    hidden = list_hidden(metadata.get("tags", ()), metadata)
    slide = get_text(metadata, "slideshow.slide_type")
    if not note.cells and cell["cell_type"] != "code":
        note.matter, source = split_properties(source)
        note.properties |= note.matter.properties
    whole = partial(write_whole, cell | {"source": source}, language, note)
    if slide == "notes":
        yield note.omit(comments.LEFT_OUT, whole())
    elif is_solution(source, metadata):
        yield note.omit(solutions.LEFT_OUT, whole())
    elif slide == "skip" or "cell" in hidden or ("input" in hidden and cell["cell_type"] != "code"):
        yield note.omit("Cells that your notebook skips or hides were left out.", whole())
    elif cell["cell_type"] == "markdown":
        yield whole()
    elif cell["cell_type"] == "code":
        yield from read_code(
            cell, language, hidden | list_hidden(DIRECTIVE.findall(source), {}), note
        )
    elif source.strip():
        yield note.omit("Raw cells, which are meant for other programs, were left out.", whole())


def read_code(cell: dict[str, Any], language: str, hidden: set[str], note: Note) -> Iterator[str]:
    options, written = split_options(join_lines(cell.get("source", "")), note)
    remark = judge_code(options)
    if remark and remark != HIDDEN:  # so its output is no safer
        yield note.omit(remark, write_whole(cell, language, note))
        return
    if remark or hidden & {"cell", "input"}:
        code = written
        yield note.omit_code(HIDDEN, written, language)
    else:
        code = solutions.remove_regions(written, note)
        yield write_code(code, language)
    outputs = cell.get("outputs") or []
    is_solved = code != written or solutions.BEGIN.search(code)  # so its output gives it away
    if hidden & {"cell", "output"} or not conditions.judge_cell(options, "output") or is_solved:
        shown = []
    else:
        shown = [output for output in outputs if output.get("name") not in hidden]
    if len(shown) < len(outputs):
        kept = set(map(id, shown))
        lost = write_outputs([output for output in outputs if id(output) not in kept], note)
        yield note.omit(solutions.LEFT_OUT if is_solved else HIDDEN, lost)
    yield from (read_output(output, options, note) for output in join_streams(shown))


def split_options(code: str, note: Note) -> tuple[dict[str, str], str]:
    """Quarto's options are the first lines of a cell, as in `#| echo: false`."""
    options = {
        key: get_text(source, f"{group}.{key}")
        for source in (note.folder.settings, note.properties)
        for group in ("knitr.opts_chunk", "format.html", "format.html.execute", "execute")
        for key in CELL_KEYS
        if get_text(source, f"{group}.{key}")
    } | note.cell_options
    key = ""  # a value may go on in the next line
    while option := OPTION.match(code):
        key, code = option[1] or key, code[option.end() :]
        options[key] = option[2] if option[1] else f"{options.get(key, '')} {option[2]}".strip()
    return options, code


def read_arguments(text: str) -> dict[str, str]:
    """Of R, as in `{r name, echo = !hide}`. A value ends at the next comma."""
    return {key: value.strip().strip("\"'") for key, value in ARGUMENT.findall(text)}


def take_defaults(code: str, note: Note) -> None:
    """knitr's `opts_chunk$set` holds for all later cells. It may itself stand under an `if`."""
    for call in DEFAULTS.finditer(code):
        is_conditional = re.search(r"\bif *\(", code[: call.start()])
        for key, value in read_arguments(call[1]).items():
            if key in CELL_KEYS:
                note.cell_options[key] = "undecided" if is_conditional else value


def judge_code(options: dict[str, str]) -> str:
    """Returns the remark if readers do not get a cell's code, or else ""."""
    if solutions.is_cell_marked(options):
        return solutions.LEFT_OUT
    verdict = conditions.judge_cell(options, "echo")
    return "" if verdict else conditions.UNDECIDED if verdict is None else HIDDEN


def join_streams(pieces: list[dict[str, Any]]) -> list[dict[str, Any]]:
    """A kernel sends printed text in arbitrary pieces."""
    outputs: list[dict[str, Any]] = []
    for output in pieces:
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
