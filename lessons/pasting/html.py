"""HTML to a lesson's Markdown. Whatever a lesson cannot show is named in the remarks."""

import re
from collections.abc import Callable
from dataclasses import dataclass
from typing import Any
from urllib.parse import parse_qs, quote, urlsplit

import nh3
from bs4 import BeautifulSoup, Tag
from markdownify import ATX, BACKSLASH, MarkdownConverter

from lessons.content import text_limits
from lessons.media.refusal import Refused
from lessons.pasting import formulas, office

TAGS_MAX = 80_000
COLUMNS_MAX = 40
CHUNK_MAX = text_limits.PARAGRAPH_MAX - 500  # characters without an empty line
TAGS = {
    *office.BLOCKS,
    *office.INLINE,
    *("a", "br", "img", "li", "sub", "sup", "s", "del", "strike", "dl", "dt", "dd"),
    *("caption", "thead", "tbody", "tr", "td", "th", "section", "article"),
}
ATTRIBUTES = {
    "*": {"style", "class", "id", "role", "aria-level", "data-aria-level"},
    "a": {"href"},
    "img": {"src", "alt"},
    "ol": {"start"},
    "hr": {"width"},
    **{cell: {"colspan", "rowspan"} for cell in ("td", "th")},
}
SPECIAL = re.compile(r"[\\*`\[\]<$]|(?<![^\W_])_|_(?![^\W_])|&(?=#?\w+;)|\{(?=#|see:)")
LINE_START = re.compile(r"^ *(\d+(?=[.)](?: |$))|(?=[#>+=|~:-]))", re.MULTILINE)
ITEM = r" *(?:-|\d+\.) "
LINK = "\x02"  # marks the start of a link for a moment, because after "!" it would be a picture
INVISIBLE = re.compile(
    "[\x00-\x08\x0e-\x1f\x7f-\x9f\u00ad\u200b\u2060\ufeff\u202a-\u202e\u2066-\u2069]"
)
SPACES = re.compile("[\x0b\x0c\xa0\u2028\u2029]")
TOO_LONG = "The text is too long or too deeply nested for one lesson. Paste it in parts."

StorePicture = Callable[[str], str | None]  # from a `src` to the name of the stored picture
Parents = set[str]


@dataclass(frozen=True, slots=True, kw_only=True)
class Converted:
    text: str
    remarks: list[str]
    title: str = ""  # if it was asked for and the document has one


def to_markdown(
    html: str, picture: StorePicture = lambda source: None, *, titled: bool = False
) -> Converted:
    """With `titled`, the document's title is taken out of the text. `picture` may raise Refused to
    say why it has no picture. Raises Refused.
    """
    if html.count("<") > TAGS_MAX:
        raise Refused(TOO_LONG)
    writer = Writer(picture)
    clean = nh3.clean(
        writer.formulas.take_out(html),
        tags=TAGS,
        attributes=ATTRIBUTES,
        clean_content_tags={"script", "style", "title"},
        url_schemes={"http", "https", "mailto", "data", "file", "blob"},
        link_rel=None,
    )
    try:
        soup = BeautifulSoup(clean, "html.parser")
        formulas.drop_typeset_copies(soup)
        office.tidy(soup, titled)
        heading = soup.find("h1") if titled else None
        title = " ".join(visible(heading.extract().get_text()).split()) if heading else ""
        text = writer.convert_soup(soup).replace(f"!{LINK}", "\\!").replace(LINK, "")
    except RecursionError:
        raise Refused(TOO_LONG) from None
    text, title = writer.formulas.put_back(text), writer.formulas.as_text(title)
    return Converted(text=text.strip(), remarks=list(dict.fromkeys(writer.remarks)), title=title)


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
        if not words or (mark != "`" and parent_tags & {"h1", "h2", "h3", "minor"}):
            return text
        before, after = text[: text.index(words)], text[text.index(words) + len(words) :]
        if mark == "`":
            code = " ".join(visible(el.get_text()).split())
            return before + (f"`` {code} ``" if "`" in code else f"`{code}`") + after
        # Markdown ends no emphasis between a punctuation mark and a letter
        if not after and neighbour(el.next_sibling)[:1].isalnum():
            words, after = re.split(r"(?=\W*$)", words, maxsplit=1)
        if not before and neighbour(el.previous_sibling)[-1:].isalnum():
            rest = re.sub(r"^\W*", "", words)
            before, words = words[: len(words) - len(rest)], rest
        return f"{before}{mark}{words}{mark}{after}" if words else text

    def convert_p(self, el: Tag, text: str, parent_tags: Parents) -> str:
        text = re.sub(r" {2,}", " ", text)
        if "_inline" in parent_tags:
            return f" {text.strip()} "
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
        return f"\n\n{'###' if el.name == 'h3' else '##'} {words}\n\n"

    convert_h3 = convert_h4 = convert_h5 = convert_h6 = convert_h2

    def convert_minor(self, el: Tag, text: str, parent_tags: Parents) -> str:
        self.remarks.append("A lesson has two levels of headings, so lower ones became bold text.")
        return f"\n\n**{text.strip()}**\n\n"

    def convert_li(self, el: Tag, text: str, parent_tags: Parents) -> str:
        if "_inline" in parent_tags:
            return f" • {text.strip()} "
        tight = re.sub(rf"\n\n(?={ITEM})", "\n", text)
        return str(super().convert_li(el, tight, parent_tags))  # type: ignore[misc]

    def convert_ul(self, el: Tag, text: str, parent_tags: Parents) -> str:
        if not text.strip():
            return ""
        if len(text) > CHUNK_MAX:
            text = re.sub(rf"\n(?={ITEM})", "\n\n", text)
        return f"\n{text.rstrip()}" if "li" in parent_tags else f"\n\n{text}\n\n"

    convert_ol = convert_ul

    def convert_pre(self, el: Tag, text: str, parent_tags: Parents) -> str:
        for line_break in el.find_all("br"):
            line_break.replace_with("\n")
        code = visible(el.get_text()).strip("\n")
        fence = "`" * max([3, *(len(run) + 1 for run in re.findall(r"`+", code))])
        return escaped(code) if "_inline" in parent_tags else f"\n\n{fence}\n{code}\n{fence}\n\n"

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
            words = " ".join(filter(None, (alt, caption)))
            return f"(Missing picture: {words})" if words else "(Missing picture)"
        title = re.sub(r'[\\"]', r"\\\g<0>", caption)
        return f'![{alt}](media:{name} "{title}")' if title else f"![{alt}](media:{name})"

    def convert_sup(self, el: Tag, text: str, parent_tags: Parents) -> str:
        return self.formulas.script(el, text)

    convert_sub = convert_sup

    def convert_s(self, el: Tag, text: str, parent_tags: Parents) -> str:
        self.remarks.append("Text that was struck through is now ordinary text.")
        return text

    convert_del = convert_strike = convert_s

    def convert_call(self, el: Tag, text: str, parent_tags: Parents) -> str:
        return f"[^{el['label']}]"

    def convert_footnote(self, el: Tag, text: str, parent_tags: Parents) -> str:
        return f"\n\n[^{el['label']}]: {' '.join(text.split())}\n\n"

    def convert_td(self, el: Tag, text: str, parent_tags: Parents) -> str:
        self.cells[id(el)] = " ".join(text.split())
        return text

    convert_th = convert_caption = convert_td

    def convert_tr(self, el: Tag, text: str, parent_tags: Parents) -> str:
        return f"{text} "

    def convert_table(self, el: Tag, text: str, parent_tags: Parents) -> str:
        """The first row becomes the header, because Markdown has no table without one."""
        if "_inline" in parent_tags:
            return text
        rows = self.grid([row for row in el.find_all("tr") if row.find_parent("table") is el])
        if not rows:
            return ""
        width = max(map(len, rows))
        rows[0] = [re.sub(r"^\*\*([^*]+)\*\*$", r"\1", cell) for cell in rows[0]]
        head, *body = (f"| {' | '.join(row + [''] * (width - len(row)))} |" for row in rows)
        tables = ["\n".join([head, "|---" * width + "|", *part]) for part in chunks(body)]
        caption = self.cells.get(id(el.find("caption")), "")
        return "\n\n" + "\n\n".join(filter(None, [caption, *tables])) + "\n\n"

    def grid(self, rows: list[Tag]) -> list[list[str]]:
        """A merged cell keeps its text in the first of the cells that it covered."""
        grid: list[dict[int, str]] = [{} for _ in rows]
        for y, row in enumerate(rows):
            x = 0
            for cell in row.find_all(["td", "th"], recursive=False):
                while x in grid[y]:
                    x += 1
                wide = range(x, x + min(COLUMNS_MAX, office.number(cell, "colspan")))
                covered = grid[y : y + office.number(cell, "rowspan")]
                if len(wide) * len(covered) > 1:
                    self.remarks.append("Merged cells of a table were split.")
                for below in covered:
                    below |= dict.fromkeys(wide, "")
                grid[y][x] = self.cells.get(id(cell), "").replace("|", r"\|")
        return [[row.get(x, "") for x in range(max(row) + 1)] for row in grid if any(row.values())]


def neighbour(node: Any) -> str:
    return "" if node is None else str(node.get_text())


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
