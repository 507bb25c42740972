"""The formatting that a paragraph or a run gets from its styles. Mammoth sees only their names."""

from xml.etree.ElementTree import Element

from lessons.pasting.word.package import child, value

DEPTH_MAX = 20  # of styles that are based on each other
MEANINGFUL = {"w:vanish", "w:strike", "w:dstrike", "w:u", "w:vertAlign", "w:color", "w:sz"}
EMPHASIS = {"w:b", "w:i"}  # in a paragraph's style, this is only the look of a caption or a quote

type Properties = dict[str, Element]  # by tag


class Styles:
    def __init__(self, root: Element) -> None:
        self.by_id = {one.get("w:styleId", ""): one for one in root.iter("w:style")}
        self.defaults = pick(child(root, "w:docDefaults", "w:rPrDefault", "w:rPr"), MEANINGFUL)
        self.inherited: dict[str, Properties] = {}
        self.lists: dict[str, Properties] = {}
        self.shadings: dict[str, list[Element]] = {}

    def lineage(self, style_id: str) -> list[Element]:
        """The style after those that it is based on."""
        found: list[Element] = []
        while style_id and style_id in self.by_id and len(found) < DEPTH_MAX:
            found.insert(0, self.by_id[style_id])
            style_id = value(found[0], "w:basedOn")
        return found

    def of_style(self, style_id: str) -> Properties:
        if style_id not in self.inherited:
            merged = self.inherited[style_id] = {}
            for style in self.lineage(style_id):
                tags = MEANINGFUL | EMPHASIS if style.get("w:type") == "character" else MEANINGFUL
                merged |= pick(child(style, "w:rPr"), tags)
        return self.inherited[style_id]

    def of_run(self, own: Element | None, paragraph_style: str) -> Properties:
        """`own` is the run's `w:rPr`."""
        return (
            self.defaults
            | self.of_style(paragraph_style)
            | self.of_style(value(own, "w:rStyle"))
            | pick(own, MEANINGFUL | EMPHASIS | {"w:rStyle", "w:highlight", "w:shd"})
        )

    def find_shading(self, style_id: str) -> list[Element]:
        """Of a paragraph's or a table's style, with the one that counts last."""
        if style_id not in self.shadings:
            styles = self.lineage(style_id)
            self.shadings[style_id] = [one for style in styles for one in style.iter("w:shd")]
        return self.shadings[style_id]

    def list_of(self, style_id: str, own: Element | None = None) -> tuple[str, str]:
        """The list and the level of a paragraph with this style, whose `w:numPr` is `own`."""
        tags = {"w:numId", "w:ilvl"}
        if style_id not in self.lists:
            merged = self.lists[style_id] = {}
            for style in self.lineage(style_id):
                merged |= pick(child(style, "w:pPr", "w:numPr"), tags)
        found = self.lists[style_id] | pick(own, tags)
        return value(found.get("w:numId")), value(found.get("w:ilvl"))


def pick(properties: Element | None, tags: set[str]) -> Properties:
    return {} if properties is None else {one.tag: one for one in properties if one.tag in tags}
