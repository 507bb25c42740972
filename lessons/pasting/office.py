"""Rewrites the HTML of Word, Word for the web and Google Docs as ordinary HTML. They describe the
look of a text, with styled spans and paragraphs that only resemble lists, but not its structure.
"""

import re
from dataclasses import dataclass
from hashlib import blake2b
from itertools import groupby

from bs4 import BeautifulSoup, NavigableString, Tag

from lessons.pasting import numerals
from lessons.pasting.tree import style_of

HEADINGS = ["h1", "h2", "h3", "h4", "h5", "h6"]
LISTS = ["ul", "ol"]
BLOCKS = ["p", "div", "table", "blockquote", "pre", "hr", "figure", "figcaption", *LISTS, *HEADINGS]
BOXES = {"address", "aside", "center", "details", "fieldset", "footer", "form", "header", "legend"}
BOXES |= {"main", "nav", "summary", "section", "article"}
# Any other element only formats its text.
STRUCTURE = {*BLOCKS, "a", "br", "img", "li", "sub", "sup", "dl", "dt", "dd", "caption"}
STRUCTURE |= {"thead", "tbody", "tfoot", "tr", "td", "th", "call", "footnote"}
LIST_LEVEL = re.compile(r"l\d+level(\d)")
MONOSPACE = re.compile(r"[\"']?(courier|consolas|menlo|monaco|\w{0,40}mono)")
UNDERLINED = "A lesson has no underlining, so underlined text is now in italics."
LETTERED = "A list that was counted with letters or Roman numerals now has numbers."
NOTE_ID = re.compile(r"_?((?:ftn|edn|footnote-|endnote-)\d+)")
NOTE_BACK = re.compile(r"#_?(?:ftn|edn|footnote-|endnote-)ref")


@dataclass(frozen=True, slots=True, kw_only=True)
class Look:
    bold: bool = False
    italic: bool = False
    underlined: bool = False
    struck: bool = False
    code: bool = False
    in_link_or_heading: bool = False  # where a line under the text means nothing
    in_pre: bool = False

    @property
    def mark(self) -> str:
        if self.in_pre:
            return ""
        if self.code:
            return "~~`" if self.struck else "`"
        return "~~" if self.struck else "**" * self.bold + "*" * (self.italic or self.underlined)


def tidy(soup: BeautifulSoup, titled: bool) -> list[str]:
    """`titled`: whether a first heading that is above all others counts as the title. Returns
    remarks on what it changed.
    """
    remarks: list[str] = []
    for box in soup.find_all(BOXES):
        box.name = "div"
    footnotes(soup)
    take_markers(soup)
    emphasis(soup, soup, Look(), remarks)
    paragraphs(soup)
    headings(soup, titled)
    for box in [soup, *soup.find_all([*LISTS, "li", "blockquote"])]:
        for space in [one for one in box.children if isinstance(one, str) and not one.strip()]:
            space.extract()
    lists(soup, remarks)
    captions(soup)
    number_items(soup)
    return remarks


def has_class(tag: Tag, name: str) -> bool:
    return any(one and one.startswith(name) for one in tag.get_attribute_list("class"))


def footnotes(soup: BeautifulSoup) -> None:
    """A label comes from the note's text, so that two pasted documents do not share one."""
    for back in soup.find_all("a", href=NOTE_BACK):
        back.extract()
    notes = {str(one["id"]): one for one in reversed(soup.find_all(["div", "li"], id=True))}
    for call in soup.find_all("a", href=re.compile(f"^#{NOTE_ID.pattern}$")):
        note = notes.get(str(call["href"]).lstrip("#_"))
        if note is None:
            continue
        outer = call.parent if call.parent and call.parent.name == "sup" else call
        if note.name != "footnote":
            digest = blake2b(note.get_text().encode(), digest_size=3).hexdigest()
            note.name, note.attrs = "footnote", {"label": f"note-{digest}"}
            soup.append(note)
        outer.name, outer.attrs = "call", dict(note.attrs)
        outer.clear()
    for rule in soup.find_all("hr", width="33%"):  # Word's line above the footnotes
        rule.decompose()


def take_markers(soup: BeautifulSoup) -> None:
    """Moves the bullet or number that Word writes before an item into the attributes of its
    paragraph. A heading keeps its number as text, because other text may refer to it.
    """
    for marker in soup.find_all("span"):
        is_marker = style_of(marker).get("mso-list") == "ignore"
        if not is_marker or not (line := marker.find_parent([*BLOCKS, "li"])):
            continue
        label = marker.get_text().strip()
        marker.clear()
        if line.name != "p":
            marker.append(f"{label} " if re.search(r"\w", label) and line.name != "li" else "")
            continue
        level = LIST_LEVEL.match(style_of(line).get("mso-list", ""))
        line["data-marker"] = label
        line["data-level"] = level[1] if level else str(number(marker, "aria-level"))
        line["data-number"] = str(marker.get("data-number", ""))


def emphasis(soup: BeautifulSoup, block: Tag, look: Look, remarks: list[str]) -> None:
    """Wraps each run of equally formatted text in one `<run mark="**">`. Spans go."""
    pieces: list[tuple[str | None, NavigableString | Tag]] = []

    def gather(parent: Tag, around: Look) -> None:
        for node in parent.children:
            if isinstance(node, Tag):
                if raised := re.match("sup|sub", style_of(node).get("vertical-align", "")):
                    node.name = node.name if node.name in STRUCTURE else raised[0]
                if node.name in STRUCTURE:
                    emphasis(soup, node, look_of(node, around), remarks)
                    pieces.append((None, node))
                else:
                    gather(node, look_of(node, around))
            elif isinstance(node, NavigableString):
                is_gap = parent is block and block.name in BLOCKS and not node.strip()
                pieces.append(("" if is_gap else around.mark, node))
                if around.underlined and around.mark.endswith("*") and node.strip():
                    remarks.append(UNDERLINED)

    gather(block, look)
    rebuilt: list[str | Tag] = []
    for mark, group in groupby(pieces, key=lambda piece: piece[0]):
        nodes = [node for _, node in group]
        if mark is None:
            rebuilt += (node.extract() for node in nodes)
        elif text := "".join(map(str, nodes)):
            rebuilt.append(soup.new_tag("run", attrs={"mark": mark}, string=text) if mark else text)
    block.clear()
    block.extend(rebuilt)


def look_of(tag: Tag, around: Look) -> Look:
    """The innermost word on each property counts: Google Docs wraps all in a `<b>` that is not
    bold.
    """
    style, name = style_of(tag), tag.name
    weight = style.get("font-weight", "bold" if name in ("b", "strong") else "")
    slant = style.get("font-style", "italic" if name in ("i", "em") else "")
    lines = style.get("text-decoration", "") + style.get("text-decoration-line", "")
    is_plain = around.in_link_or_heading or name == "a" or name in HEADINGS
    is_monospace = MONOSPACE.match(style.get("font-family", "")) is not None
    return Look(
        bold=weight in ("bold", "bolder", "600", "700", "800", "900") if weight else around.bold,
        italic=slant != "normal" if slant else around.italic,
        underlined=not is_plain and (around.underlined or name == "u" or "underline" in lines),
        struck=around.struck or name in ("s", "del", "strike") or "line-through" in lines,
        code=around.code or name in ("code", "tt", "kbd") or is_monospace,
        in_link_or_heading=is_plain,
        in_pre=around.in_pre or name == "pre",
    )


def paragraphs(soup: BeautifulSoup) -> None:
    """Puts all loose text into paragraphs, and removes the wrappers around blocks."""
    for run in soup.find_all("run"):
        if run.parent and run.parent.name in (*LISTS, "table", "tbody", "thead", "tr"):
            run.unwrap()
    for box in [
        soup,
        *soup.find_all(["div", "li", "blockquote", "footnote", "figure", "td", "th"]),
    ]:
        for is_block, group in groupby(list(box.children), key=is_or_has_block):
            loose = [] if is_block else list(group)
            if any(isinstance(one, Tag) or str(one).strip() for one in loose):
                loose[0].wrap(soup.new_tag("p")).extend(loose[1:])
    for table in soup.find_all("table"):
        if len(cells := table.find_all(["td", "th"], limit=2)) == 1:  # only a frame
            for caption in table.find_all("caption", recursive=False):
                caption.name = "p"
                table.insert_before(caption)
            table.replace_with(cells[0])
            cells[0].name = "div"
    for box in soup.find_all("div"):
        box.unwrap()


def is_or_has_block(node: object) -> bool:
    return isinstance(node, Tag) and bool(
        node.name in (*BLOCKS, "footnote", "li") or node.find(BLOCKS)
    )


def headings(soup: BeautifulSoup, titled: bool) -> None:
    """The title becomes the one `h1`. Of the other levels, the two highest become those that a
    lesson has, and the rest bold paragraphs.
    """
    for line in soup.find_all("p", role="heading"):
        line.name = f"h{min(6, max(1, number(line, 'aria-level')))}"
    title = next((line for line in soup.find_all("p") if has_class(line, "MsoTitle")), None)
    found = [one for one in soup.find_all(HEADINGS) if one.get_text().strip()]
    first = next((one for one in soup.find_all(BLOCKS) if one.get_text().strip()), None)
    above_all = len(found) > 1 and all(one.name > found[0].name for one in found[1:])
    if titled and title is None and above_all and found[0] is first:
        title = found.pop(0)
    levels, has_section = sorted({one.name for one in found}), False
    for heading in found:
        rank = levels.index(heading.name) if has_section else 0
        heading.name, has_section = ("h2", "h3", "minor")[min(rank, 2)], True
    if title is not None:
        title.name = "h1"


def number(tag: Tag, attribute: str, default: int = 1) -> int:
    written = str(tag.get(attribute, ""))
    return int(written) if re.fullmatch(r"[0-9]{1,6}", written) else default


def lists(soup: BeautifulSoup, remarks: list[str]) -> None:
    if soup.find("ol", type=re.compile("^[aAiI]$")):
        remarks.append(LETTERED)
    for entry in soup.find_all("li", attrs={"data-aria-level": True}):
        flatten(entry)
    open_lists: list[Tag] = []
    for line in soup.find_all(["p", "li"], attrs={"data-marker": True}):
        if not open_lists or previous_block(line) is not open_lists[0]:
            open_lists = []
        if not line["data-marker"]:  # a further paragraph of an item
            del open_lists[max(1, number(line, "data-level")) :]
            if open_lists:
                last_item(open_lists[-1]).append(line)
            continue
        nest(soup, line, open_lists)
        if open_lists[-1].name == "ol" and not re.search("[0-9]", str(line["data-marker"])):
            remarks.append(LETTERED)
    for inner in soup.find_all(LISTS):  # Google Docs puts it beside its item
        if inner.parent and inner.parent.name in LISTS:
            if (item := previous_block(inner)) and item.name == "li":
                item.append(inner)
            else:
                inner.unwrap()


def flatten(entry: Tag) -> None:
    """Word for the web makes a list of every item. This describes it as the other Word does."""
    around = entry.parent
    if around is None or around.name not in LISTS:
        return
    start = number(around, "start")
    entry["data-level"] = str(entry["data-aria-level"])
    entry["data-marker"] = f"{start}." if around.name == "ol" else "•"
    around["start"] = str(start + 1)
    around.insert_before(entry)
    if not around.find("li"):
        around.extract()


def previous_block(tag: Tag) -> Tag | None:
    return next((one for one in tag.previous_siblings if isinstance(one, Tag)), None)


def nest(soup: BeautifulSoup, line: Tag, open_lists: list[Tag]) -> None:
    """Makes the line an item of the list at its level. `open_lists` has one for each level."""
    depth = max(1, min(9, number(line, "data-level")))
    while len(open_lists) > 1 and number(open_lists[-2], "data-level") >= depth:
        open_lists.pop()
    beside = (
        open_lists[-1] if open_lists and number(open_lists[-1], "data-level") >= depth else None
    )
    written = str(line.get("data-number") or line["data-marker"])
    counted = numerals.read(written, number(beside, "data-next") if beside else 1)
    kind = "ul" if counted is None else "ol"
    if beside is None or beside.name != kind:
        new = soup.new_tag(kind)
        del open_lists[len(open_lists) - bool(beside) :]
        if open_lists:
            last_item(open_lists[-1]).append(new)
        else:
            line.insert_before(new)
        open_lists.append(new)
    item = line if line.name == "li" else line.wrap(soup.new_tag("li"))
    open_lists[-1]["data-level"] = str(depth)
    if counted is not None:
        item["value"], open_lists[-1]["data-next"] = str(counted), str(counted + 1)
    open_lists[-1].append(item)


def last_item(open_list: Tag) -> Tag:
    item = open_list.contents[-1]
    assert isinstance(item, Tag)
    return item


def number_items(soup: BeautifulSoup) -> None:
    """Gives each item of a numbered list its `data-bullet`. Markdown counts on from the first item
    whatever the others say, so where the numbers jump, another delimiter starts a new list.
    """
    for numbered in soup.find_all("ol"):
        items = numbered.find_all("li", recursive=False)
        above, step = previous_block(numbered), -1 if numbered.has_attr("reversed") else 1
        expected = str(above.get("data-expected", "")) if above else ""
        count = number(numbered, "start", len(items) if step < 0 else 1)
        for item in items:
            count = number(item, "value", max(0, count))
            if item.find(string=re.compile(r"\S")) or item.find("img"):
                delimiter = expected[-1:] or "."
                if expected and expected[:-1] != str(count):
                    delimiter = ")" if delimiter == "." else "."
                item["data-bullet"], expected = f"{count}{delimiter}", f"{count + 1}{delimiter}"
            count += step
        numbered["data-expected"] = expected


def captions(soup: BeautifulSoup) -> None:
    """A caption under a picture becomes its title, without the number that the site gives anew."""
    for line in soup.find_all(["p", "figcaption"]):
        above = previous_block(line)
        if above is None or not (line.name == "figcaption" or has_class(line, "MsoCaption")):
            continue
        pictures = above.find_all("img")
        if len(pictures) == 1 and not above.get_text().strip():
            words = " ".join(line.get_text().split())
            pictures[0]["data-caption"] = re.sub(r"^[^\W\d]+\.? \d+\s*[.:–-]\s+", "", words)
            line.clear()
