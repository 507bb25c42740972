"""Writes the blocks of notes, which have more than a word processor's: ids, links within the
lesson, the languages of code, aligned columns and footnotes of several paragraphs.
"""

import re
from pathlib import PurePosixPath
from textwrap import indent
from urllib.parse import unquote

from bs4 import Tag

from lessons.content import text_limits
from lessons.conversion.refusal import Refused
from lessons.media.album import Album
from lessons.pasting import formulas, html, tree
from lessons.pasting.html import BLANK, LINK, Parents
from lessons.pasting.notes import latex
from lessons.pasting.notes.folder import REMOTE, join_paths
from lessons.pasting.notes.note import Note

ALIGNMENTS = {"left": ":--", "center": ":-:", "right": "--:"}
DROP = "Drop a file on each “(Missing picture)”."
REMOTE_PICTURE = f"Pictures on other sites are not fetched. {DROP}"
ABSENT_PICTURE = f"Pictures did not come with the notes. {DROP} A ZIP archive can bring them along."
ELSEWHERE = "Pictures were found in another folder than your notes name. Check that they are right."
DIVIDED = "Long code and quotations were divided into several blocks."


class NotesWriter(html.Writer):
    note: Note

    def __init__(self, album: Album) -> None:
        super().__init__(lambda source: None)
        self.album = album
        self.markers = ""

    def write_block(self, block: Tag, note: Note) -> tuple[str, str]:
        """Returns its Markdown, and the markers of its remarks."""
        self.note, self.markers = note, str(block.get("markers", ""))
        text = self.process_tag(block, set())  # type: ignore[attr-defined] # not in its stubs
        text = text.replace(f"!{LINK}", "\\!").replace(LINK, "")
        has_cells = block.name == "table" or block.find("table") is not None
        text = self.formulas.put_back(text.replace(BLANK, ""), has_cells)
        self.markers += "".join(map(note.mark, dict.fromkeys(self.remarks)))
        self.remarks.clear()
        return re.sub(r"\A\s*\n", "", text).rstrip(), self.markers

    def convert_h2(self, el: Tag, text: str, parent_tags: Parents) -> str:
        heading = super().convert_h2(el, text, parent_tags)
        return f"{heading.rstrip()} {{#{el['anchor']}}}\n\n" if el.has_attr("anchor") else heading

    convert_h3 = convert_h2

    def convert_a(self, el: Tag, text: str, parent_tags: Parents) -> str:
        words = text.strip()
        if not el.has_attr("target") or not words:
            return text
        title = quote_title(html.escaped(str(el.get("title", ""))))
        label = re.sub(r"^\^", r"\\^", words)  # or it would call a footnote
        return text.replace(words, f"{LINK}[{label}]({el['target']}{title})", 1)

    def convert_call(self, el: Tag, text: str, parent_tags: Parents) -> str:
        is_like_link = str(el.next_sibling).startswith("(")
        return LINK + super().convert_call(el, text, parent_tags) + "\\" * is_like_link

    def convert_footnote(self, el: Tag, text: str, parent_tags: Parents) -> str:
        return f"\n\n[^{el['label']}]: {indent(text, '    ').strip()}\n\n"

    def convert_img(self, el: Tag, text: str, parent_tags: Parents) -> str:
        source, folder = str(el.get("src", "")), self.note.folder
        file = re.split("[?#]", source)[0]
        alt = self.formulas.as_text(str(el.get("alt", "")))
        caption = str(el.get("data-caption", ""))
        remark = REMOTE_PICTURE if REMOTE.match(source) else ABSENT_PICTURE
        if path := folder.find(file, self.note.path):
            folder.used.add(path)
            expected = {join_paths(origin, file).casefold() for origin in (self.note.path, "")}
            if file.find("/") > 0 and path.casefold() not in expected:
                self.markers += self.note.mark(ELSEWHERE, path)
            try:
                name = self.album.add(folder.files[path], path)
            except Refused as error:
                remark = f"A picture is missing, and its place is marked. {error}"
            else:
                title = self.write_caption(caption)
                return f"![{html.escaped(alt)}](media:{name}{quote_title(title)})"
        self.markers += self.note.mark(remark, unquote(source))
        words = " ".join(dict.fromkeys([alt, self.formulas.as_text(caption)])).strip()
        return html.write_missing_picture(html.escaped(words or PurePosixPath(unquote(file)).name))

    def write_caption(self, words: str) -> str:
        """A caption is read twice: as a picture's title, and then as Markdown."""

        def hold(match: re.Match[str]) -> str:
            formula = formulas.Formula(latex=match[match.lastgroup or 0].strip(), source=match[0])
            return self.formulas.hold(formula) if latex.is_formula(match) else match[0]

        markdown = self.formulas.put_back(html.escaped(latex.INLINE.sub(hold, words)))
        return markdown.replace("\\", "\\\\")

    def convert_br(self, el: Tag, text: str, parent_tags: Parents) -> str:
        return " " if parent_tags & {"minor", "a"} else super().convert_br(el, text, parent_tags)

    def convert_pre(self, el: Tag, text: str, parent_tags: Parents) -> str:
        for line_break in el.find_all("br"):
            line_break.replace_with("\n")
        code, language = el.get_text(), re.sub(r"[^\w+#-]", "", str(el.get("title", "")))
        if el.get("role") == "math" and (held := formulas.PLACEHOLDER.fullmatch(code)):
            if "_inline" in parent_tags:
                return code
            code, language = self.formulas.held[int(held[1])].latex, "latex"
            if formulas.is_usable(code):
                return f"\n\n$${code}$$\n\n"
            self.remarks.append(formulas.UNREADABLE)
        code = html.visible(self.formulas.as_text(code)).strip("\n")
        if "_inline" in parent_tags or not code.strip():
            return f" {html.escaped(code)} "
        width = html.CHUNK_MAX - 100
        lines = re.findall(f"(?m).{{1,{width}}}|^$", code)
        parts = [lines]
        if len(max(code.split("\n\n"), key=len)) > width and language != "mermaid":
            parts = html.chunks(lines)
            self.remarks.append(DIVIDED)
        fence = html.fence_for(code, 3)
        bodies = ("\n".join(line or BLANK for line in part) for part in parts)
        text = "\n\n".join(f"{fence}{language}\n{body}\n{fence}" for body in bodies)
        # Indenting a fence changes nothing for readers, and keeps its lines from being conflicts.
        return f"\n\n{indent(text, ' ' * any(map(text_limits.MARKER.match, lines)))}\n\n"

    def convert_blockquote(self, el: Tag, text: str, parent_tags: Parents) -> str:
        if "_inline" in parent_tags or not text.strip():
            return f" {text.strip()} "
        paragraphs = re.split(r"\n{2,}", text.strip("\n"))
        parts = html.chunks([indent(paragraph, "> ") + "\n>\n" for paragraph in paragraphs])
        self.remarks += [DIVIDED] * (len(parts) > 1)
        return "".join("\n\n" + "".join(part).removesuffix("\n>\n") for part in parts) + "\n\n"

    def write_rule(self, table: Tag, width: int) -> str:
        cells = (table.find("tr") or table).find_all(["th", "td"], recursive=False)
        if len(cells) != width:
            return super().write_rule(table, width)
        sides = (tree.style_of(cell).get("text-align") or cell.get("align") for cell in cells)
        return f"|{'|'.join(ALIGNMENTS.get(str(side), '---') for side in sides)}|"


def quote_title(title: str) -> str:
    return ' "{}"'.format(title.replace('"', '\\"')) if title else ""
