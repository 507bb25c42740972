"""A note's Markdown as HTML, which holds placeholders for formulas and markers for remarks."""

import re
from collections import deque
from collections.abc import Iterator, Sequence
from html import escape

from markdown_it import MarkdownIt
from markdown_it.renderer import RendererHTML
from markdown_it.token import Token
from markdown_it.utils import EnvType, OptionsDict
from mdit_py_plugins.deflist import deflist_plugin
from mdit_py_plugins.footnote import footnote_plugin
from mdit_py_plugins.gfm_autolink import gfm_autolink_plugin

from labs.markdown_parsers import warm_up
from lessons.conversion.refusal import Refused
from lessons.pasting import formulas, tree
from lessons.pasting.notes import (
    block_rules,
    comments,
    conditions,
    inline_rules,
    notebooks,
    repairs,
    unknown,
)
from lessons.pasting.notes.latex import Latex
from lessons.pasting.notes.note import Note
from lessons.pasting.report import MARKER

NESTING_MAX = 200  # the parser drops what is deeper, but `tree` refuses less than that
CALLOUT_DEPTH_MAX = 12  # each level reads its text again
SHOWN_PROPERTIES = ("subtitle", "abstract")
TASK = re.compile(r"(<li>(?:\n?<p>)?)\[([ xX])\] ")
DIAGRAM_COMMENT = re.compile(r"(?m)^[ \t]*%%(?!\{)(.*)\n")
PLUGINS = (
    "dataview",
    "dataviewjs",
    "query",
    "tasks",
    "plantuml",
    "puml",
    "dot",
    "graphviz",
    "tikz",
)
PROSE_ENGINES = ("asis", "block", "block2")  # of knitr
OTHER_FORMAT = "Text for other formats, such as LaTeX, was left out."
NOT_RUN = "Code is not run, so it is shown without its result."

type Tokens = Sequence[Token]


class Renderer(RendererHTML):
    """Each method renders the tokens of its name."""

    def html(self, tokens: Tokens, idx: int, options: OptionsDict, env: EnvType) -> str:
        return tokens[idx].content

    def text(self, tokens: Tokens, idx: int, options: OptionsDict, env: EnvType) -> str:
        return formulas.PLACEHOLDER.sub(
            r'<pre role="math">\g<0></pre>', escape(tokens[idx].content)
        )

    def hardbreak(self, tokens: Tokens, idx: int, options: OptionsDict, env: EnvType) -> str:
        return "<br>"

    def softbreak(self, tokens: Tokens, idx: int, options: OptionsDict, env: EnvType) -> str:
        """Obsidian and Marp show every line break."""
        is_shown = env["note"].folder.is_vault or env["note"].is_marp
        return "<br>" if is_shown and not tokens[idx - 1].content.startswith("<br") else " "

    def image(self, tokens: Tokens, idx: int, options: OptionsDict, env: EnvType) -> str:
        token = tokens[idx]
        words = "".join(
            re.sub("<[^<>]*>", "", child.content)
            if "html" in child.type
            else child.content or " " * child.type.endswith("break")
            for child in token.children or ()
        )
        token.attrSet("alt", words)
        return self.renderToken(tokens, idx, options, env)

    def code_inline(self, tokens: Tokens, idx: int, options: OptionsDict, env: EnvType) -> str:
        code, note = re.sub(r"^#!\w+ ", "", tokens[idx].content), env["note"]
        is_computed = note.is_pandoc and re.match(r"\{\w+\} |r \w", code)
        return f"<code>{escape(code)}</code>{note.mark(NOT_RUN) if is_computed else ''}"

    def fence(self, tokens: Tokens, idx: int, options: OptionsDict, env: EnvType) -> str:
        return render_fence(tokens[idx].info.strip(), tokens[idx].content, env)

    def definition(self, tokens: Tokens, idx: int, options: OptionsDict, env: EnvType) -> str:
        label, note = f"[{tokens[idx].meta['label']}]", env["note"]
        if sum(cell.lower().count(label.lower()) for cell in note.cells) > 1:
            return ""
        return f"<p>{note.mark('Addresses that no link uses were left out.', label)}</p>"

    def footnote_ref(self, tokens: Tokens, idx: int, options: OptionsDict, env: EnvType) -> str:
        meta = tokens[idx].meta
        label = meta.get("label") or f"inline {meta['id']}"
        return f'<call title="{escape(label)}"></call>'

    def footnote_reference_open(
        self, tokens: Tokens, idx: int, options: OptionsDict, env: EnvType
    ) -> str:
        return f'<section role="doc-footnote" title="{escape(tokens[idx].meta["label"])}">'

    def footnote_reference_close(
        self, tokens: Tokens, idx: int, options: OptionsDict, env: EnvType
    ) -> str:
        return "</section>"


def build_parser() -> MarkdownIt:
    options = {"maxNesting": NESTING_MAX, "inline_definitions": True}
    parser = MarkdownIt("commonmark", options).enable(["table", "strikethrough"])
    parser.use(footnote_plugin, move_to_end=False, always_match_refs=True)
    parser.use(deflist_plugin).use(gfm_autolink_plugin)
    parser.use(block_rules.add_block_rules).use(inline_rules.add_inline_rules)
    parser.renderer = Renderer(parser)  # after the plugins, which would replace its rules
    parser.validateLink = lambda url: True  # type: ignore[method-assign] # `links` judges them
    return parser


PARSER = warm_up(build_parser())


def render_note(note: Note, latex: Latex) -> str:
    for name in sorted(note.properties.keys() - {"title", *SHOWN_PROPERTIES}):
        note.folder.report.add("The properties at the top of the file were left out.", name)
    return render_body(note, latex, [note.get_property(name) for name in SHOWN_PROPERTIES])


def render_body(note: Note, latex: Latex, leads: Sequence[str] = ()) -> str:
    closed = {name for cell in note.cells for name in re.findall(r"</(\w+)", cell)}
    env: EnvType = {"note": note, "latex": latex, "closed": closed, "depth": 0}
    html = "".join(render_cell(cell, env) for cell in note.cells)
    for number, footnote in env.get("footnotes", {}).get("list", {}).items():
        if "tokens" in footnote:
            words = PARSER.renderInline(footnote["content"], {**env, "footnotes": {}})
            html += f'<section role="doc-footnote" title="inline {number}">{words}</section>'
    html = "".join(f"<p>{PARSER.renderInline(lead, env)}</p>" for lead in leads) + html
    unshown = "Style sheets and scripts were left out."
    html = tree.UNSHOWN.sub(
        # a style sheet stays for now, because it may hide something
        lambda match: (
            match[0]
            + (note.mark(unshown) if match[1] else note.omit(comments.LEFT_OUT, match[0][4:-3]))
        ),
        html,
    )
    return TASK.sub(lambda task: task[1] + ("☐ " if task[2] == " " else "☑ "), html)


def render_cell(text: str, env: EnvType) -> str:
    text = repairs.repair_markdown(env["latex"].take_displayed(text, env["note"]), env["note"])
    text, markers = lift_markers(text)
    tokens = list(insert_markers(PARSER.parse(text, env), markers))
    return str(PARSER.renderer.render(tokens, PARSER.options, env))


def lift_markers(text: str) -> tuple[str, deque[tuple[int, str]]]:
    """Takes them out with their line numbers, because they would change what a line means."""
    lines: list[str] = []
    markers: deque[tuple[int, str]] = deque()
    for line in text.split("\n"):
        markers += ((len(lines), marker[0]) for marker in MARKER.finditer(line))
        bare = MARKER.sub("", line)
        if bare == line:
            lines.append(line)
        elif bare.strip() or not (lines and lines[-1].lstrip().startswith("|")):
            lines.append(bare.strip() if MARKER.match(line) else bare.rstrip())
    return "\n".join(lines), markers


def insert_markers(tokens: Tokens, markers: deque[tuple[int, str]]) -> Iterator[Token]:
    """Puts each after the block that has its line."""
    for token in tokens:
        while markers and token.map and not token.level and markers[0][0] < token.map[0]:
            yield Token("html", "", 0, content=f"<p>{markers.popleft()[1]}</p>")
        yield token
    yield Token("html", "", 0, content=f"<p>{''.join(marker for _, marker in markers)}</p>")


def render_fence(info: str, code: str, env: EnvType) -> str:
    note: Note = env["note"]
    language = "".join(re.findall(r"^[{. ]*(=?[\w+#-]++)(?!=)", info)).lower()
    options, markers = inline_rules.read_attributes(re.sub(" *= *", "=", info)), ""
    if not (verdict := conditions.judge_attributes(options, note)):
        label = note.locate(f"{info}\n{code}")
        return f"<p>{note.omit_code(conditions.describe(verdict), code, label=label)}</p>"
    if note.is_myst and language in ("only", "ifconfig"):  # which was never closed
        return f"<p>{note.omit(conditions.UNDECIDED, code)}</p>"
    if language == "=html":
        return f"<div>{code}</div>"
    if language.startswith("="):
        return f"<p>{note.omit_code(OTHER_FORMAT, code)}</p>"
    if language == "math":
        return f'<pre role="math">{env["latex"].hold(code, code, note, is_displayed=True)}</pre>'
    is_cell = re.match(r"\{\w", info)
    if language.startswith("ad-") or (is_cell and block_rules.find_callout([language])):
        title = f'<p class="callout-title" title="{language.removeprefix("ad-")}">'
        env["depth"] += 1
        if env["depth"] > CALLOUT_DEPTH_MAX:
            raise Refused(tree.TOO_LONG)
        body = render_cell(comments.remove_comments(code, note), env)
        env["depth"] -= 1
        return f"<blockquote>{title}{escape(info.partition(' ')[2])}</p>{body}</blockquote>"
    if is_cell:
        written, code = notebooks.split_options(code, note)
        named = re.sub(r"^(\{\w+)[ ,]+([\w-]+) *(?=[,}])", r"\1, label=\2", info)
        options = written | options | notebooks.read_arguments(named)
        notebooks.take_defaults(code, note)
    else:
        options.pop("eval", None)
    if language in PROSE_ENGINES and options.get("eval"):  # which then show nothing
        options["include"] = options["eval"]
    if (remark := notebooks.judge_code(options)) not in ("", notebooks.HIDDEN):
        omit = note.omit if language in PROSE_ENGINES else note.omit_code
        return f"<p>{omit(remark, code)}</p>"
    if language == "mermaid":
        markers = "".join(
            note.omit(comments.LEFT_OUT, one) for one in DIAGRAM_COMMENT.findall(code)
        )
        code = DIAGRAM_COMMENT.sub("", code)
    elif remark:
        code, markers = "", note.omit_code(notebooks.HIDDEN, code)
        if "fig-cap" in options:
            return f'<p id="{escape(options.get("label", ""))}">{markers}' + (
                f'<img alt="{escape(options["fig-cap"])}"></p>'
            )
    elif is_cell and note.is_myst and language not in notebooks.KERNELS:
        markers = note.mark(unknown.UNKNOWN, info)
    elif is_cell or language in PLUGINS:
        markers = note.mark(NOT_RUN)
    title = escape(options.get("title") or options.get("filename", ""))
    caption = " ".join(value for key, value in options.items() if key.endswith(("-cap", ".cap")))
    name = escape(options.get("label") or options.get("id", ""))
    return (
        f'<p><b>{title}</b></p><pre id="{name}" title="{language}">\n{escape(code)}</pre>'
        f"<p>{markers}</p><p><i>{PARSER.renderInline(caption, env)}</i></p>"
    )
