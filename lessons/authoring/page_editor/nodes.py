"""Reads Markdown into ProseMirror's JSON, in the schema of `static/js/editor/page/schema.js`.

Each top-level block comes with its rows, so the editor can write it back as it was. A block that
the schema cannot express has no node, and the editor keeps it as source.
"""

import re
from collections.abc import Iterator, Sequence
from dataclasses import asdict
from typing import Any

from markdown_it import MarkdownIt
from markdown_it.token import Token
from markdown_it.tree import SyntaxTreeNode

from labs.markdown_parsers import warm_up
from lessons.content import (
    blocks,
    diagrams,
    footnotes,
    markdown,
    media,
    no_break_spaces,
    pages,
    text_limits,
    unclosed,
    unread,
)
from lessons.content.front_matter import NOTHING
from lessons.content.text import EXPLICIT_ID, Text, name_headings, plain, read_matter

Node = dict[str, Any]
MARKS = {"strong": "bold", "em": "italic", "s": "strike"}
CONTAINERS = {"blockquote": "blockquote", "list_item": "listItem", "tr": "tableRow"}
OPAQUE = {"definition": "definition", "comment_block": "comment"}
REFERENCE = re.compile(r"^ {0,3}\[[^^\n][^\n]{0,200}\]:", re.MULTILINE)


class Unreadable(Exception):
    """The text can only be edited as source. The message tells its author why."""


class NotInSchema(Exception):
    pass


def make_parser(*, for_questions: bool = False) -> MarkdownIt:
    """The lessons' parser, without the steps that rewrite what the author typed."""
    parser = markdown.reader(for_questions=for_questions)
    parser.disable(["smartquotes", "footnote_tail", "text_join"])
    parser.options["inline_definitions"] = True
    parser.normalizeLink = parser.normalizeLinkText = str  # type: ignore[method-assign,assignment]
    warm_up(parser)
    return parser


PARSER = make_parser()


def read_lesson(source: str) -> dict[str, Any]:
    """Raises Unreadable."""
    reader, text = Reader(source), Text()
    tokens = reader.tokenize()
    for problem in unread.find_unread(reader.env):
        raise Unreadable(f"Line {problem.line}: {problem.describe_for_form()}")
    read_matter(tokens, text)
    if text.matter is NOTHING:
        raise Unreadable("The settings in the first lines cannot be read.")
    for token in tokens:
        if token.map and unclosed.is_unclosed(token, reader.lines):
            raise Unreadable(f"The block in line {token.map[0] + 1} is never closed.")
    name_headings(list(tokens), text)
    has_title = len(tokens) > 1 and tokens[1].tag == "h1"
    return {
        "matter": asdict(text.matter),
        "title": plain(tokens[2]) if has_title else text.matter.title,
        "headRows": (tokens[has_title].map or [0, 0])[1],
        "starts": list(pages.find_starts(text).items()),
        "blocks": reader.read_blocks(tokens[4 if has_title else 1 :]),
        "formulas": reader.formulas,
    }


def read_fragment(
    fragment: str, source: str = "", is_inline: bool = False, parser: MarkdownIt = PARSER
) -> dict[str, Any]:
    """Reads a part of the lesson `source`. Raises Unreadable."""
    reader = Reader(f"\n{fragment}", parser)  # after an empty line, `---` begins no front matter
    if "[" in fragment and REFERENCE.search(source):
        whole = Reader(source)
        whole.tokenize()
        reader.env["references"] = whole.env.get("references", {})
    if is_inline:
        [inline] = SyntaxTreeNode(mark_escapes(parser.parseInline(fragment, reader.env))).children
        return {"words": list(reader.read_inline(inline)), "formulas": reader.formulas}
    read = [
        block | {"first": block["first"] - 1, "last": block["last"] - 1}
        for block in reader.read_blocks(reader.tokenize())
    ]
    return {"blocks": read, "formulas": reader.formulas}


def mark_escapes(tokens: list[Token]) -> list[Token]:
    """Makes escapes ordinary text, but remembers the quotes that must stay straight."""
    for token in tokens:
        mark_escapes(token.children or [])
        if token.type == "text_special":
            token.type, token.meta["is_straight"] = "text", token.content in ("'", '"')
    return tokens


def make_node(kind: str, content: Sequence[Node] = (), **attributes: Any) -> Node:
    return {"type": kind, "attrs": attributes, "content": list(content)}


class Reader:
    def __init__(self, source: str, parser: MarkdownIt = PARSER) -> None:
        for problem in text_limits.too_large(source):
            raise Unreadable(f"Line {problem.line}: {problem.describe_for_form()}")
        self.source, self.parser = no_break_spaces.plain(source), parser
        self.lines = text_limits.lines_of(self.source)
        self.formulas: dict[str, str] = {}  # HTML, by the formula with its dollars
        # A call is a footnote even if its text is outside the fragment.
        calls = {f":{label}": -1 for label in footnotes.CALL.findall(source)}
        self.env: dict[str, Any] = {"footnotes": {"refs": calls, "list": {}}}

    def tokenize(self) -> list[Token]:
        return mark_escapes(self.parser.parse(self.source, self.env))

    def read_blocks(self, tokens: Sequence[Token]) -> list[dict[str, Any]]:
        read = []
        for block in SyntaxTreeNode(tokens).children:
            first, end = block.map or (0, 0)
            last = min(end, len(self.lines)) - 1
            while last > first and not self.lines[last].strip():
                last -= 1
            try:
                read.append({"first": first, "last": last, **self.read_top_block(block)})
            except NotInSchema:
                read.append({"first": first, "last": last, "kind": "source"})
        return read

    def read_top_block(self, block: SyntaxTreeNode) -> dict[str, Any]:
        """Gives its `node`, or else the `kind` of the form that edits it."""
        if block.type in OPAQUE:
            return {"kind": OPAQUE[block.type]}
        if block.type == "colon_fence":
            return self.read_fence(block)
        if block.token and diagrams.is_diagram(block.token):
            return {"kind": "diagram"}
        if block.type == "paragraph" and is_picture(block.children[0]):
            return {"kind": "picture"}
        if block.type == "footnote_reference":
            content = self.read_children(block)
            return {"node": make_node("footnote", content, label=block.meta["label"])}
        return {"node": self.read_block(block)}

    def read_fence(self, fence: SyntaxTreeNode) -> dict[str, Any]:
        raw, _ = blocks.read(fence.info, fence.content, 1)
        if raw is None:
            raise NotInSchema
        if raw.kind != "note" or raw.options or raw.argument:
            return {"kind": raw.kind}
        inner = Reader(raw.body)
        inner.formulas = self.formulas
        return {"node": make_node("note", inner.read_children(SyntaxTreeNode(inner.tokenize())))}

    def read_children(self, parent: SyntaxTreeNode) -> list[Node]:
        return [self.read_block(child) for child in parent.children] or [make_node("paragraph")]

    def read_block(self, block: SyntaxTreeNode) -> Node:
        match block.type:
            case "paragraph":
                return make_node("paragraph", list(self.read_inline(block.children[0])))
            case "heading":
                return self.read_heading(block)
            case "bullet_list" | "ordered_list":
                return self.read_list(block)
            case "fence" | "code_block":
                code = block.content.removesuffix("\n")
                content = [{"type": "text", "text": code}] if code else []
                return make_node("codeBlock", content, language=block.info.strip() or None)
            case "math_block":
                return make_node("formulaBlock", source=self.draw_formula(block, "$$"))
            case "hr":
                return make_node("horizontalRule")
            case "table":
                rows = [self.read_block(row) for group in block.children for row in group.children]
                rule = self.lines[(block.map or (0, 0))[0] + 1].lstrip("> \t")
                return make_node("table", rows, rule=rule)
            case "th" | "td":
                words = make_node("paragraph", list(self.read_inline(block.children[0])))
                align = str(block.attrs.get("style", "")).partition(":")[2]
                return make_node("tableCell", [words], align=align or None)
        if block.type not in CONTAINERS or block.meta.get("dropped"):
            raise NotInSchema
        return make_node(CONTAINERS[block.type], self.read_children(block))

    def read_heading(self, heading: SyntaxTreeNode) -> Node:
        [inline] = heading.children
        written = None if heading.level else EXPLICIT_ID.search(inline.content)
        is_named = "id" in heading.attrs  # then its id is no longer among its words
        if written and not is_named and (last := inline.children[-1].token):
            last.content = EXPLICIT_ID.sub("", last.content)
        return make_node(
            "heading",
            list(self.read_inline(inline)),
            level=int(heading.tag[1]),
            id=written[1] if written else heading.attrs.get("id"),
            explicit=bool(written),
        )

    def read_list(self, block: SyntaxTreeNode) -> Node:
        inside = [child for item in block.children for child in item.children]
        return make_node(
            "bulletList" if block.type == "bullet_list" else "orderedList",
            self.read_children(block),
            marker=block.markup,
            start=block.attrs.get("start", 1),
            tight=all(child.hidden for child in inside if child.type == "paragraph"),
        )

    def read_inline(self, parent: SyntaxTreeNode, marks: Sequence[Node] = ()) -> Iterator[Node]:
        for child in parent.children:
            if child.type in MARKS:
                mark: Node = {"type": MARKS[child.type]}
                yield from self.read_inline(child, marks if mark in marks else [*marks, mark])
            elif child.type == "link" and child.markup == "linkify":
                yield from self.read_inline(child, marks)
            elif child.type == "link":
                attributes = {**child.attrs, "auto": child.markup == "autolink"}
                yield from self.read_inline(child, [*marks, {"type": "link", "attrs": attributes}])
            elif child.type != "text" or child.content:
                leaf = self.read_leaf(child)
                yield leaf | {"marks": [*marks, *leaf.get("marks", ())]}

    def read_leaf(self, leaf: SyntaxTreeNode) -> Node:
        match leaf.type:
            case "text":
                marks = [{"type": "straight"}] if leaf.meta.get("is_straight") else []
                return {"type": "text", "text": leaf.content, "marks": marks}
            case "code_inline":
                return {"type": "text", "text": leaf.content, "marks": [{"type": "code"}]}
            case "softbreak":
                return {"type": "text", "text": " ", "marks": [{"type": "wrapped"}]}
            case "hardbreak":
                return make_node("hardBreak")
            case "math_inline" | "math_inline_double":
                return make_node("formula", source=self.draw_formula(leaf, leaf.markup))
            case "footnote_ref":
                return make_node("footnoteCall", label=leaf.meta["label"])
            case "comment":
                return make_node("comment", source=leaf.content)
            case "image" if leaf.token:
                return make_node("image") | {
                    "attrs": leaf.attrs | {"alt": media.alt_of(leaf.token)}
                }
        raise NotInSchema

    def draw_formula(self, formula: SyntaxTreeNode, dollars: str) -> str:
        source = f"{dollars}{formula.content}{dollars}"
        self.formulas[source] = markdown.to_html(formula.to_tokens())
        return source


def is_picture(inline: SyntaxTreeNode) -> bool:
    is_alone = [child.type for child in inline.children] == ["image"]
    return is_alone or bool(inline.token and media.read_lone_pictures(inline.token, 1))
