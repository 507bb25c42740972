"""Reduces a note's HTML to a flat row of the blocks that a lesson has."""

import re
from hashlib import blake2b

from bs4 import BeautifulSoup, NavigableString, Tag

from lessons.pasting import hidden, html, office, tree
from lessons.pasting.hidden import list_classes
from lessons.pasting.notes import (
    block_rules,
    comments,
    conditions,
    inline_rules,
    unknown,
)
from lessons.pasting.notes.folder import REMOTE
from lessons.pasting.notes.note import Note
from lessons.pasting.private_names import is_restricting, judge_markup
from lessons.pasting.report import MARKER, Omitted

ATTRIBUTES = {"title", "name", "align", "src", "width"}
CALLOUT = "Callouts and tabs became quotations with a bold title."
MARP_KEYWORD = re.compile(
    r"(?<!\S)(?:(?:w|h|width|height|left|right|blur|opacity|brightness|sepia|grayscale):\S+"
    r"|bg(?: +(?:left|right|fit|contain|cover|auto|vertical|\w+:\S+|[\d.]+%))*|^center)(?!\S)"
)


def parse_note(source: str, note: Note) -> BeautifulSoup:
    """Raises Refused."""
    remarks: list[str] = []
    soup = tree.parse(source, remarks, ATTRIBUTES)
    soup.append("".join(map(note.mark, remarks)))
    apply_attributes(soup)
    remove_hidden(soup, note)
    unknown.mark_markup(soup, note)
    replace_embedded(soup, note)
    describe_pictures(soup, note)
    convert_callouts(soup, note)
    convert_formatting(soup, note)
    connect_footnotes(soup, note)
    return soup


def get_words(tag: Tag) -> str:
    return " ".join(html.visible(MARKER.sub("", tag.get_text())).split())


def is_empty(tag: Tag) -> bool:
    return not (tag.name == "hr" or get_words(tag) or tag.find(["img", "call"]))


def find_next_block(tag: Tag) -> Tag | None:
    return next((t for t in tag.next_siblings if isinstance(t, Tag) and not is_empty(t)), None)


def apply_attributes(soup: BeautifulSoup) -> None:
    """Gives the classes of a `{: .warning}` to the element that it stands for."""
    for span in soup.find_all("span", role=["inline-attributes", "block-attributes"]):
        owner = span.previous_sibling if span["role"] == "inline-attributes" else span.parent
        if isinstance(owner, Tag) and owner.name == "p":
            if owner.parent and owner.parent.name == "blockquote":
                owner = owner.parent
            elif is_empty(owner) and (below := find_next_block(owner)):
                owner = below if below.name == "blockquote" else office.previous_block(owner)
        if isinstance(owner, Tag):
            owner["class"] = " ".join([*list_classes(owner), *list_classes(span)])
            owner["data-alt"] = str(span.get("title", ""))


def remove_hidden(soup: BeautifulSoup, note: Note) -> None:
    for title in soup.find_all("p", class_="callout-title"):
        if title.parent and is_restricting(str(title.get("title"))):
            title.parent["class"] = "conditional"
        elif title.parent and judge_markup(str(title.get("title"))):
            title.parent["class"] = str(title["title"])
            title.insert(0, "" if get_words(title) else str(title["title"]).capitalize())
        elif title.parent and "folded" in list_classes(title):
            title.parent.name, title.name = "details", "summary"
    for tag in soup.find_all(class_=True):
        classes = list_classes(tag)
        is_conditional = "conditional" in classes
        if is_conditional or any(re.match(comments.HIDING, f".{name}") for name in classes):
            section = list_section(tag) if tag.name in office.HEADINGS else []  # a hidden slide
            omit(
                [tag, *section], conditions.UNDECIDED if is_conditional else comments.LEFT_OUT, note
            )
    for tag, reason in hidden.find_named(soup):
        omit([tag], reason, note)
    for node in hidden.find_hidden(soup):
        omit([node], hidden.HIDDEN, note)


def omit(nodes: list[Tag | NavigableString], reason: str, note: Note, label: str = "") -> None:
    """Puts a marker in their place, unless they have already gone with something around them."""
    if not any(isinstance(parent, BeautifulSoup) for parent in nodes[0].parents):
        return
    source = hidden.write_shown(nodes)
    fence = html.fence_for(source, 3)
    omitted = Omitted(reason, f"{fence}{{=html}}\n{source}\n{fence}", is_final=True)
    nodes[0].replace_with(note.folder.report.omit(omitted, label))
    for node in nodes[1:]:
        node.extract()


def list_section(heading: Tag) -> list[Tag | NavigableString]:
    """Spares footnotes, which often end a file. They go later if nothing refers to them."""
    nodes: list[Tag | NavigableString] = []
    for following in heading.next_siblings:
        if isinstance(following, Tag):
            if following.name in office.HEADINGS and following.name <= heading.name:
                break
            nodes += [following] if following.get("role") != "doc-footnote" else []
        elif isinstance(following, NavigableString):
            nodes.append(following)
    return nodes


def replace_embedded(soup: BeautifulSoup, note: Note) -> None:
    for tag in soup.find_all(html.EMBEDDED):
        kind, source = html.EMBEDDED[tag.name], tag.find("source") or tag
        address = str(source.get("src", ""))
        if REMOTE.match(address):
            marker = note.mark("Embedded videos and pages became links.")
            tag.name, tag.string = "a", str(tag.get("title") or address) + marker
            tag["href"] = address
        else:
            marker = note.mark(html.describe_missing(kind), address)
            tag.name, tag.string = "span", f" (Missing {kind}){marker} "
    html.mark_embedded(soup)  # which leaves it the check boxes


def describe_pictures(soup: BeautifulSoup, note: Note) -> None:
    """Marp and Obsidian put a picture's size into its description, and Pandoc its caption."""
    for picture in soup.find_all("img"):
        written = str(picture.get("alt", ""))
        alt = MARP_KEYWORD.sub("", re.sub(r"\| *\d+(?:x\d+)?$", "", written))
        if alt != written or picture.has_attr("width"):
            picture.insert_after(note.mark(inline_rules.UNSIZED))
        alt = alt.strip("| ")
        caption = str(picture.get("title") or (alt if note.is_pandoc else ""))
        picture["alt"] = MARKER.sub("", str(picture.get("data-alt") or alt))
        picture["data-caption"] = MARKER.sub("", caption)


def convert_callouts(soup: BeautifulSoup, note: Note) -> None:
    """A lesson's own note hangs in the margin, which has no room for lists, code or tables."""
    for box in soup.find_all(["p", "div", "blockquote", "aside"], class_=True):
        if kind := block_rules.find_callout(list_classes(box)):
            box = box.wrap(soup.new_tag("div")) if box.name == "p" else box
            if not re.match(rf"\W*{kind}\b|\w+:", get_words(box), re.IGNORECASE):
                box.insert(0, soup.new_tag("p", attrs={"class": "callout-title", "title": kind}))
            box.name = "blockquote"
    for box in soup.find_all("section", class_=["callout", "panel-tabset"]):
        box.name = "blockquote"
        box.append(note.mark(CALLOUT))
    for title in soup.find_all("p", class_="callout-title"):
        below, kind = find_next_block(title), str(title.get("title", "")).capitalize()
        if is_empty(title) and below and below.name in office.HEADINGS:
            title.extend(list(below.extract().children))
        if is_empty(title):
            title.append(kind)
        elif kind.lower() not in get_words(title).lower() and kind not in ("Note", "Tab"):
            title.insert(0, f"{kind}: ")
        title.append(note.mark(CALLOUT))
        embolden(title)


def embolden(tag: Tag) -> None:
    tag.name, tag["style"] = "p", "font-weight:bold"


def convert_formatting(soup: BeautifulSoup, note: Note) -> None:
    for tag in soup.find_all(["summary", "dt", *office.HEADINGS]):
        if tag.name in ("summary", "dt") or tag.find_parent(["blockquote", "li", "table", "dd"]):
            embolden(tag)
    for tag in soup.find_all(["dl", "dd"]):
        tag.name = "div"
    for tag in soup.find_all("mark"):
        tag.name = "b"
        tag.append(note.mark("Highlighted text is now bold."))
    for tag in soup.find_all(["u", "ins"]):
        tag.name = "i"
        tag.append(note.mark(office.UNDERLINED))
    for tag in soup.find_all("q"):
        tag.insert(0, "“")
        tag.append("”")
    for tag in soup.find_all("abbr", title=True):
        tag.append(f" ({tag['title']})")
    for tag in soup.find_all(["pre", "div"], class_="mermaid"):
        tag.name, tag["title"] = "pre", "mermaid"
    for tag in soup.find_all("ol", type=re.compile("^[aAiI]$")):
        tag.insert_after(note.mark(office.LETTERED))
    for rule in soup.find_all("hr") if note.is_marp else ():
        if (below := find_next_block(rule)) is None or below.name in office.HEADINGS:
            rule.extract()


def connect_footnotes(soup: BeautifulSoup, note: Note) -> None:
    """Labels come from the file and the text, so that those of several files do not clash."""
    written = soup.find_all("section", role="doc-footnote")
    footnotes = {str(tag.get("title")).casefold(): tag for tag in reversed(written)}
    for call in soup.find_all("call"):
        name = str(call.get("title"))
        if (footnote := footnotes.get(name.casefold())) is None:
            call.replace_with(f"[^{name}]" + note.mark("A footnote has no text.", f"[^{name}]"))
            continue
        if footnote.name != "footnote":
            digest = blake2b(f"{note.path} {name} {footnote.text}".encode(), digest_size=4)
            footnote.name, footnote["label"] = "footnote", f"note-{digest.hexdigest()}"
            soup.append(footnote)
        call["label"] = footnote["label"]
    for tag in written:
        if tag.name != "footnote":
            remark = "Footnotes that nothing refers to were left out."
            del tag["role"]
            omit([tag], remark, note, f"[^{tag.get('title')}]")


def flatten(soup: BeautifulSoup, note: Note) -> list[Tag]:
    """Returns the blocks, each with the markers of its remarks in the attribute `markers`."""
    remarks: list[str] = []
    for box in soup.find_all(office.BOXES):
        box.name = "div"
    for link in soup.find_all("a"):
        if not link.has_attr("href") or link.find(office.BLOCKS):
            link.unwrap()
    office.emphasis(soup, soup, office.Look(), remarks)
    office.paragraphs(soup)
    blocks: list[Tag] = []
    markers = "".join(map(note.mark, set(remarks)))
    for block in soup.find_all(recursive=False):
        for text in block.find_all(string=MARKER):
            markers += "".join(marker[0] for marker in MARKER.finditer(str(text)))
            text.replace_with(MARKER.sub("", str(text)))
        if is_empty(block):
            block.extract()
        else:
            blocks.append(block)
        if blocks:
            add_markers(blocks[-1], markers)
            markers = ""
    for box in soup.find_all([*office.LISTS, "li", "blockquote"]):
        for space in [node for node in box.children if isinstance(node, str) and not node.strip()]:
            space.extract()
    office.lists(soup, [])
    office.captions(soup)
    office.number_items(soup)
    return blocks


def add_markers(block: Tag, markers: str) -> None:
    block["markers"] = f"{block.get('markers', '')}{markers}"
