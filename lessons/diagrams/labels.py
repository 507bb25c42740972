"""Finishes the labels of a drawn diagram.

Mermaid leaves colours and scripts to HTML, which an SVG image with plain text does not have.
"""

import re
from xml.etree.ElementTree import Element

from lessons.diagrams.descriptions import read_words, select
from lessons.diagrams.notation import END, SUB, SUP

MARKED = re.compile(f"([{SUB}{SUP}])([^{SUB}{SUP}{END}]*){END}?")
MARK = re.compile(f"[{SUB}{SUP}{END}]")
SHIFTS = {SUB: 4, SUP: -6}  # pixels
SPELLING = str.maketrans({SUB: "_", SUP: "^", END: None})
DARK_MAX = 118  # of 255: on anything darker, white has more contrast than the usual ink


def colour_labels(root: Element) -> None:
    """In the author's `color`. Without one, a label on a dark `fill` is white."""
    for node in select(root, "node", "cluster"):
        shapes = [part for part in node.iter() if not part.tag.endswith(("}text", "}tspan"))]
        styles = ";".join(shape.get("style", "") for shape in shapes)
        colour = read_style(styles, "color") or "#fff" * is_dark(read_style(styles, "fill"))
        for text in (*node.iterfind(".//{*}text"), *node.iterfind(".//{*}tspan")) if colour else ():
            text.set("style", f"{text.get('style', '')};fill:{colour} !important".lstrip(";"))


def read_style(styles: str, name: str) -> str:
    found = re.search(rf"(?<![\w-]){name}\s*:([^;!]+)", styles)
    return found[1].strip() if found else ""


def is_dark(colour: str) -> bool:
    from PIL import ImageColor  # Django's setup should not wait for Pillow

    try:
        red, green, blue, *alpha = ImageColor.getrgb(colour)
    except ValueError:
        return False
    return min(alpha, default=255) > 200 and 0.299 * red + 0.587 * green + 0.114 * blue < DARK_MAX


def shift_scripts(root: Element) -> None:
    """With `dy`, because not every browser knows `baseline-shift`."""
    for text in (*root.iterfind(".//{*}text"), *root.iterfind(".//{*}tspan")):
        before, *parts = MARKED.split(text.text or "")
        text.text, spans = before, []
        for mark, script, after in zip(parts[::3], parts[1::3], parts[2::3], strict=True):
            shift = SHIFTS[mark]
            spans += [
                make_span(text, script, {"dy": str(shift), "style": "font-size:75%;fill:inherit"}),
                make_span(text, f"\u200b{after}", {"dy": str(-shift), "style": "fill:inherit"}),
            ]
        text[:0] = spans
    for element in root.iter():
        element.text = element.text and MARK.sub("", element.text)


def make_span(beside: Element, words: str, attributes: dict[str, str]) -> Element:
    span = Element(beside.tag.rpartition("}")[0] + "}tspan", attributes)
    span.text = words
    return span


def spell_scripts(words: str) -> str:
    return words.translate(SPELLING)


def has_broken_word(root: Element, source: str) -> bool:
    """Whether Mermaid has hyphenated a word, because its frame is too narrow."""
    lines = (read_words(text) for text in select(root, "loopText", "sectionTitle"))
    ends = (line.split()[-1].lstrip("[") for line in lines if line.endswith("-"))
    return any(f"{end} " not in source.replace("\n", " ") for end in ends)
