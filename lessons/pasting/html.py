"""HTML to a lesson's Markdown. Whatever a lesson cannot show is named in the remarks."""

import re
from collections.abc import Callable
from dataclasses import dataclass, field
from typing import Any
from urllib.parse import parse_qs, quote, urlsplit

from bs4 import BeautifulSoup, Tag
from markdownify import ATX, BACKSLASH, MarkdownConverter

from lessons.content import text_limits
from lessons.conversion.refusal import Refused
from lessons.pasting import formulas, hidden, listings, office, tree
from lessons.pasting.omissions import Cut, set_aside
from lessons.pasting.tree import TOO_LONG as TOO_LONG

COLUMNS_MAX = 40
CHUNK_MAX = text_limits.PARAGRAPH_MAX - 500  # characters without an empty line
SPECIAL = re.compile(
    r"[\\*`\[\]<$]|(?<![^\W_])_|_(?![^\W_])|&(?=#?\w+;)|\{(?=#|see:)|(?<!\w )~|~(?=~| ?$)"
)
LINE_START = re.compile(r"^ *(\d+(?=[.)](?: |$))|(?=[#>+=|:-]))", re.MULTILINE)
ITEM = r" *(?:-|\d+[.)]) "
LINK = "\x02"  # marks the start of a link for a moment, because after "!" it would be a picture
BLANK = "\x03"  # stands on an empty line that a list must keep
CELL_BREAK = "\x04"  # stands for `<br>` until its cell is complete
CELLS = {"td", "th"}
INVISIBLE = re.compile(
    "[\x00-\x08\x0e-\x1f\x7f-\x9f\u00ad\u200b\u2060\ufeff\u202a-\u202e\u2066-\u2069]"
)
SPACES = re.compile("[\x0b\x0c\xa0\u2028\u2029]")
BLOCK = re.compile(r"(?s)(?:\A|\n\n)(```.*?\n`{3,}(?=\n\n|\Z)|.*?(?=\n\n|\Z))")
CROP = "#crop="  # after a picture's `src`, the shares to cut off: left, top, right, bottom
TOO_SPARSE = "A table has far more merged or missing cells than filled ones. Simplify it."
EMBEDDED = {
    "audio": "recording",
    "video": "video",
    "svg": "drawing",
    "canvas": "drawing",
    **dict.fromkeys(("iframe", "object", "embed"), "embedded content"),
}

type StorePicture = Callable[[str], str | None]  # from a `src` to the name of the stored picture
type Parents = set[str]


@dataclass(frozen=True, slots=True, kw_only=True)
class Converted:
    text: str
    remarks: list[str]
    title: str = ""  # if it was asked for and the document has one
    hidden: list[Cut] = field(default_factory=list)


def to_markdown(
    html: str,
    picture: StorePicture = lambda source: None,
    *,
    titled: bool = False,
    keeps_hidden: bool = False,
) -> Converted:
    """With `titled`, the document's title is taken out of the text. `picture` may raise Refused to
    say why it has no picture. `keeps_hidden` is for a text that its author will review.
    Raises Refused.
    """
    tree.require_short(html)
    writer, asides = Writer(picture), []
    try:
        soup = tree.parse(writer.formulas.take_out(html), writer.remarks)
        formulas.drop_typeset_copies(soup)
        if keeps_hidden:
            asides = hidden.set_aside(soup, writer.remarks)
        else:
            writer.remarks += hidden.remove(soup)
        text, title = write_soup(soup, writer, titled)
        remarks = list(dict.fromkeys(writer.remarks))
        sources = [write_soup(tree.parse(aside.html, []), writer)[0] for aside in asides]
    except RecursionError:
        raise Refused(TOO_LONG) from None
    if not keeps_hidden:
        return Converted(text=text, remarks=remarks, title=title)
    text, ends = remove_marks(text)
    cuts, end = [], 0
    for aside, source in zip(asides, sources, strict=True):
        end = ends.get(aside.mark, end)
        cuts += [set_aside(end, aside.reason, source)] if source else []
    return Converted(text=text, remarks=remarks, title=hidden.MARK.sub("", title), hidden=cuts)


def write_soup(soup: BeautifulSoup, writer: Writer, titled: bool = False) -> tuple[str, str]:
    """Returns the Markdown and the title."""
    writer.remarks += mark_embedded(soup)
    writer.remarks += office.tidy(soup, titled)
    listings.join_lines(soup)
    heading = soup.find("h1") if titled else None
    title = " ".join(visible(heading.extract().get_text()).split()) if heading else ""
    text = writer.convert_soup(soup).replace(f"!{LINK}", "\\!").replace(LINK, "")
    return writer.formulas.put_back(text.replace(BLANK, "")).strip(), writer.formulas.as_text(title)


def remove_marks(text: str) -> tuple[str, dict[str, int]]:
    """Returns the bare text, and the offset at which the block of each mark ends in it."""
    blocks, ends, end = [], dict[str, int](), -2
    for block in BLOCK.findall(text):
        blocks.append(hidden.MARK.sub("", block))
        end += len(blocks[-1]) + 2
        ends |= dict.fromkeys(hidden.MARK.findall(block), end)
    return "\n\n".join(blocks), ends


def mark_embedded(soup: BeautifulSoup) -> list[str]:
    """Puts words in the place of elements that a lesson cannot have."""
    for box in soup.find_all("input", type=["checkbox", "radio"]):
        box.name, box.string = "span", "☑ " if box.has_attr("checked") else "☐ "
    remarks = []
    for element in soup.find_all(EMBEDDED):
        kind = EMBEDDED[element.name]
        if not element.find_parent(["a", "button"]) or kind != "drawing":  # not just an icon
            element.name, element.string = "span", f" (Missing {kind}) "
            remarks.append(describe_missing(kind))
    return remarks


def describe_missing(kind: str) -> str:
    return f"Something was left out, and “(Missing {kind})” marks its place."


def write_missing_picture(words: str) -> str:
    """The editor lets the author drop a file on it, and ends it at the first closing bracket."""
    return f"(Missing picture: {re.sub('[()]', '', words)})" if words else "(Missing picture)"


def visible(text: str) -> str:
    return INVISIBLE.sub("", SPACES.sub(" ", text))


def escaped(text: str) -> str:
    """Words that stay words within a line of Markdown."""
    return SPECIAL.sub(r"\\\g<0>", " ".join(visible(text).split()))


class Writer(MarkdownConverter):
    def __init__(self, picture: StorePicture) -> None:
        super().__init__(heading_style=ATX, bullets="-", newline_style=BACKSLASH)
        self.picture = picture
        self.remarks: list[str] = []
        self.formulas = formulas.Formulas(self.remarks)
        self.cells: dict[int, str] = {}  # by the id of the tag

    def escape(self, text: str, parent_tags: Parents) -> str:
        return SPECIAL.sub(r"\\\g<0>", re.sub(r"\s+", " ", visible(text)))

    def convert_run(self, el: Tag, text: str, parent_tags: Parents) -> str:
        mark, words = str(el["mark"]), text.strip()
        if not words or ("*" in mark and parent_tags & {"h1", "h2", "h3", "minor"}):
            return text
        before, after = text[: text.index(words)], text[text.index(words) + len(words) :]
        if mark.endswith("`"):
            code = " ".join(visible(el.get_text()).split())
            ticks = fence_for(code, 1)
            words = f"{ticks} {code} {ticks}" if "`" in code else f"`{code}`"
            mark = mark[:-1]
            is_enclosed = touches_word(el.previous_sibling, -1) or touches_word(el.next_sibling, 0)
            if mark and is_enclosed:
                before, after = before or " ", after or " "
            return f"{before}{mark}{words}{mark}{after}"
        # Markdown ends no emphasis between a punctuation mark and a letter
        if not after and touches_word(el.next_sibling, 0):
            end = len(words) - count_signs(words[::-1])
            words, after = words[:end], words[end:]
        if not before and touches_word(el.previous_sibling, -1):
            start = count_signs(words)
            before, words = words[:start], words[start:]
        return f"{before}{mark}{words}{mark}{after}" if words else text

    def convert_p(self, el: Tag, text: str, parent_tags: Parents) -> str:
        text = re.sub(r" {2,}", " ", text)
        if "_inline" in parent_tags:
            return set_apart(text, parent_tags)
        text = re.sub(r"(?: ?\\\n ?){2,}", "\n\n", text)
        text = re.sub(r"^(?:\\\n|\s)+|(?:\\\n|\s)+$", "", text)
        text = LINE_START.sub(r"\1\\", text)
        pieces = chunks(re.split(r"(?<=[.!?] )(?=[^\W\d])", text))
        return "\n\n" + "\n\n".join("".join(one).strip() for one in pieces) + "\n\n" if text else ""

    convert_dt = convert_dd = convert_figcaption = convert_p

    def convert_h1(self, el: Tag, text: str, parent_tags: Parents) -> str:
        """A lesson has its own title."""
        return self.convert_h2(el, text, parent_tags)

    def convert_h2(self, el: Tag, text: str, parent_tags: Parents) -> str:
        words = " ".join(text.split())
        if "_inline" in parent_tags or not words:
            return text.strip()
        words = re.sub(r"(?<!\S)#+$", r"\\\g<0>", words)  # or they would only close the heading
        return f"\n\n{'###' if el.name == 'h3' else '##'} {words}\n\n"

    convert_h3 = convert_h4 = convert_h5 = convert_h6 = convert_h2

    def convert_minor(self, el: Tag, text: str, parent_tags: Parents) -> str:
        self.remarks.append("A lesson has two levels of headings, so lower ones became bold text.")
        return f"\n\n**{text.strip()}**\n\n"

    def convert_li(self, el: Tag, text: str, parent_tags: Parents) -> str:
        if "_inline" in parent_tags:
            return set_apart(f"• {text.strip().lstrip(CELL_BREAK).lstrip()}", parent_tags)
        tight = re.sub(rf"\n\n(?={ITEM})", "\n", text.strip())
        bullet = f"{el.get('data-bullet', '-')} "
        indented = re.sub(r"\n(?=.)", "\n" + " " * len(bullet), tight)
        return f"{bullet}{indented}\n" if tight else "\n"

    def convert_ul(self, el: Tag, text: str, parent_tags: Parents) -> str:
        if not text.strip():
            return ""
        if len(text) > CHUNK_MAX:
            text = re.sub(rf"\n(?={ITEM})", "\n\n", text)
        if "li" not in parent_tags:
            return f"\n\n{text}\n\n"
        # Only a list that starts with 1 can follow its item's text without an empty line.
        needs_gap = "_inline" not in parent_tags and re.match(r"\s*(?!1[.)])\d", text)
        return (f"\n{BLANK}\n" if needs_gap else "\n") + text.rstrip()

    convert_ol = convert_ul

    def convert_pre(self, el: Tag, text: str, parent_tags: Parents) -> str:
        for line_break in el.find_all("br"):
            line_break.replace_with("\n")
        code = visible(el.get_text()).strip("\n")
        if "_inline" in parent_tags:
            return "".join(set_apart(escaped(line), parent_tags) for line in code.split("\n"))
        fence = fence_for(code, 3)
        return f"\n\n{fence}\n{code}\n{fence}\n\n"

    def convert_br(self, el: Tag, text: str, parent_tags: Parents) -> str:
        return set_apart("", parent_tags) if "_inline" in parent_tags else "\\\n"

    def convert_a(self, el: Tag, text: str, parent_tags: Parents) -> str:
        address, words = target(str(el.get("href", ""))), text.strip()
        if not address or not words or "\n" in words:
            return text
        return text.replace(words, f"{LINK}[{words}]({address})", 1)

    def convert_img(self, el: Tag, text: str, parent_tags: Parents) -> str:
        alt, caption = (escaped(str(el.get(name, ""))) for name in ("alt", "data-caption"))
        why = "It is not part of what was copied. Copy the picture alone, or import the .docx file."
        try:
            name = self.picture(str(el.get("src", "")))
        except Refused as error:
            name, why = None, str(error)
        if name is None:
            self.remarks.append(f"A picture is missing, and its place is marked. {why}")
            return write_missing_picture(" ".join(filter(None, (alt, caption))))
        title = re.sub(r'[\\"]', r"\\\g<0>", caption)
        return f'![{alt}](media:{name} "{title}")' if title else f"![{alt}](media:{name})"

    def convert_sup(self, el: Tag, text: str, parent_tags: Parents) -> str:
        return self.formulas.script(el, text)

    convert_sub = convert_sup

    def convert_call(self, el: Tag, text: str, parent_tags: Parents) -> str:
        return f"[^{el['label']}]"

    def convert_footnote(self, el: Tag, text: str, parent_tags: Parents) -> str:
        return f"\n\n[^{el['label']}]: {' '.join(text.split())}\n\n"

    def convert_td(self, el: Tag, text: str, parent_tags: Parents) -> str:
        lines = (" ".join(line.split()) for line in text.split(CELL_BREAK))
        self.cells[id(el)] = "<br>".join(filter(None, lines))
        return text

    convert_th = convert_caption = convert_td

    def convert_tr(self, el: Tag, text: str, parent_tags: Parents) -> str:
        return f"{text} "

    def convert_table(self, el: Tag, text: str, parent_tags: Parents) -> str:
        """The first row becomes the header, because Markdown has no table without one."""
        if "_inline" in parent_tags:
            return text if parent_tags & CELLS else text.replace(CELL_BREAK, " ")
        rows = self.grid([row for row in el.find_all("tr") if row.find_parent("table") is el])
        if not rows:
            return ""
        width = max(map(len, rows))
        rows[0] = [re.sub(r"^\*\*([^*]+)\*\*$", r"\1", cell) for cell in rows[0]]
        head, *body = (f"| {' | '.join(row + [''] * (width - len(row)))} |" for row in rows)
        parts = chunks(body) if len(head) < CHUNK_MAX else [body]  # each repeats the header
        tables = ["\n".join([head, self.write_rule(el, width), *part]) for part in parts]
        caption = self.cells.get(id(el.find("caption")), "")
        return "\n\n" + "\n\n".join(filter(None, [caption, *tables])) + "\n\n"

    def write_rule(self, table: Tag, width: int) -> str:
        return "|---" * width + "|"

    def grid(self, rows: list[Tag]) -> list[list[str]]:
        """A merged cell keeps its text in the first of the cells that it covered. The grid may
        have only `COLUMNS_MAX` places for each cell, so its size follows that of the HTML.
        """
        lines = [row.find_all(["td", "th"], recursive=False) for row in rows]
        places_max = COLUMNS_MAX * sum(map(len, lines))
        lines_used = sum(map(bool, lines))
        free_from: list[int] = []  # for each column, the first row that no cell covers
        grid = []
        for y, cells in enumerate(lines):
            texts: list[str] = []
            for cell in cells:
                while len(texts) < len(free_from) and free_from[len(texts)] > y:
                    texts.append("")
                wide = max(1, min(COLUMNS_MAX, office.number(cell, "colspan")))
                high = min(office.number(cell, "rowspan") or len(rows), len(rows) - y)
                if wide * high > 1:
                    self.remarks.append("Merged cells of a table were split.")
                free_from[len(texts) : len(texts) + wide] = [y + high] * wide
                texts += [self.cells.get(id(cell), "").replace("|", r"\|"), *[""] * (wide - 1)]
                if len(free_from) * lines_used > places_max:
                    raise Refused(TOO_SPARSE)
            grid += [texts] if any(texts) else []
        return grid


def set_apart(text: str, parent_tags: Parents) -> str:
    """Where Markdown has no blocks: as a line of a cell, and elsewhere between spaces."""
    gap = CELL_BREAK if parent_tags & CELLS and not parent_tags & {"a", "minor"} else " "
    return f"{gap}{text.strip()}{gap}" if text.strip() else gap


def touches_word(node: Any, side: int) -> bool:
    """Whether this neighbour of a run has a letter or digit at its start (0) or its end (-1)."""
    text = "" if node is None else visible(node.get_text())
    return bool(text) and text[side].isalnum()


def fence_for(code: str, length_min: int) -> str:
    """More backticks than the code has in a row."""
    return "`" * max([length_min, *(len(run) + 1 for run in re.findall(r"`+", code))])


def count_signs(text: str) -> int:
    """How many characters come before its first letter or digit."""
    return next((at for at, sign in enumerate(text) if sign.isalnum()), len(text))


def chunks(pieces: list[str]) -> list[list[str]]:
    """Groups that each stay under the limit of a paragraph."""
    groups: list[list[str]] = [[]]
    length = 0
    for piece in pieces:
        if groups[-1] and length + len(piece) > CHUNK_MAX:
            groups.append([])
            length = 0
        groups[-1].append(piece)
        length += len(piece)
    return groups


def target(href: str) -> str:
    """Where a link leads, without Google's redirection. Empty if readers could not follow it."""
    try:
        parts = urlsplit(href.strip())
        if parts.netloc == "www.google.com" and parts.path == "/url":
            parts = urlsplit(parse_qs(parts.query).get("q", [href])[0])
    except ValueError:
        return ""
    is_usable = (parts.scheme in ("http", "https") and parts.netloc) or (
        parts.scheme == "mailto" and parts.path
    )
    return quote(parts.geturl(), safe="%/:?#[]@!$&'*+,;=~") if is_usable else ""
