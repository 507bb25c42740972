"""Turns the parts of a page into slides, section by section.

Paragraphs are the speaker's notes, unless their section has nothing else to show.
"""

from collections import Counter
from collections.abc import Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass, field, replace
from functools import lru_cache
from html import escape
from itertools import groupby

from academy.lectures import screenfuls
from academy.lectures.diagram_parts import divide_diagram
from academy.lectures.markup import Node, split_nodes
from academy.lectures.screenfuls import Room
from lessons.content import diagrams
from lessons.content.blocks import (
    ConceptBlock,
    FigureBlock,
    LabBlock,
    NoteBlock,
    PictureBlock,
    QuizBlock,
)
from lessons.content.layout import Part
from lessons.content.sections import plain
from lessons.content.text import Prose
from lessons.models import QuestionVersion

type Pool = tuple[QuestionVersion, ...]
HEADINGS = {"h1", "h2", "h3", "h4"}
TEMPLATES = {"table": "text", "diagram": "picture"}
SPOKEN = {"paragraph", "aside"}


@dataclass(frozen=True, slots=True, kw_only=True)
class Slide:
    kind: str  # until its section is laid out, it can also be one of SPOKEN
    key: str = ""  # unique in its deck. Unlike a position, it survives the loss of another slide.
    title: str = ""  # in the list of slides
    heading: str = ""  # html of its section's heading
    count: str = ""  # such as "2 of 3", if something had to be divided
    part: LabBlock | FigureBlock | PictureBlock | None = None
    html: str = ""
    lines: float = 0  # of a text
    notes: str = ""  # html that only staff get
    pool: Pool = ()  # the questions of which it asks one
    place: tuple[str, int] = ("", 0)  # of that question: its quiz and its slot

    @property
    def template(self) -> str:
        return f"lectures/slides/{TEMPLATES.get(self.kind, self.kind)}.html"

    @property
    def is_first_part(self) -> bool:
        return not self.count or self.count.startswith("1 of")

    @property
    def is_interactive(self) -> bool:
        return self.kind == "question" or isinstance(self.part, LabBlock)


@dataclass(slots=True)
class Section:
    heading: str = ""
    items: list[Slide] = field(default_factory=list)


def make_slides(parts: Sequence[Part], pools: Mapping[str, list[Pool]]) -> list[Slide]:
    """Begins with the page's title and ends with its end."""
    sections = [Section()]
    for item in (item for part in parts for item in read_part(part, pools)):
        if item.kind == "heading":
            sections.append(Section(item.html))
        else:
            sections[-1].items.append(item)
    slides = [slide for section in sections for slide in lay_out(section)]
    # The page's title is the heading of its first section.
    notes = slides.pop(0).notes if slides and slides[0].key == "untitled" else ""
    return [
        Slide(kind="title", key="title", title="Title", notes=notes),
        *number_slides(slides),
        Slide(kind="end", key="end", title="End of this page"),
    ]


def read_part(part: Part, pools: Mapping[str, list[Pool]]) -> Iterator[Slide]:
    match part:
        case PictureBlock() if part.diagram:
            for slide in read_prose(part.diagram):
                yield replace(slide, title=plain(part.caption), part=part)
        case PictureBlock():
            kind = "imported" if part.is_slide else "picture"
            title = plain(part.caption) or part.alt
            yield from count_parts(
                Slide(kind=kind, key=f"picture-{step.name}", title=title, part=step)
                for step in (*part.steps, part)
            )
        case LabBlock() | FigureBlock():
            key = f"{part.kind}-{part.name}"
            yield Slide(kind="figure", key=key, title=plain(part.caption), part=part)
        case Prose():
            yield from read_prose(part.html)
        case NoteBlock():
            for item in read_prose(part.html):
                is_shown = item.kind not in {"heading", "paragraph"}
                yield item if is_shown else Slide(kind="aside", html=item.html)
        case ConceptBlock():
            name = f"<p><strong>{escape(part.name)}</strong></p>"
            yield from read_prose(f"<blockquote>{name}{part.html}</blockquote>")
        case QuizBlock():
            for slot, pool in enumerate(pools.get(part.name, ()), 1):
                if pool:
                    key = f"quiz-{part.name}-{slot}"
                    yield Slide(kind="question", key=key, pool=pool, place=(part.name, slot))


@lru_cache(maxsize=128)
def read_prose(html: str) -> tuple[Slide, ...]:
    """Cached, because each student's request builds the deck again."""
    return tuple(item for node in split_nodes(html) if node.name for item in read_node(node))


def read_node(node: Node) -> Iterator[Slide]:
    if node.name in HEADINGS:
        yield Slide(kind="heading", html=node.inner)
    elif node.name == "section":  # the footnotes
        yield Slide(kind="aside", html=node.html)
    elif node.name == "p" and node.get("class") != "formula":
        yield from read_paragraph(node)
    elif node.name == "table":
        pieces = screenfuls.pack(screenfuls.divide(node, Room()), screenfuls.LINES, Node())
        yield from count_parts(Slide(kind="table", html=piece.html) for piece in pieces)
    elif node.name != "hr":
        for rest in split_nodes(diagrams.FIGURE.sub("", node.html)):
            yield from make_text(rest)
        for figure in diagrams.FIGURE.findall(node.html):
            yield from count_parts(Slide(kind="diagram", html=x) for x in divide_diagram(figure))


def read_paragraph(node: Node) -> Iterator[Slide]:
    """Its pictures and displayed formulas are shown, even if its words are only spoken."""
    formulas = [child for child in node.children if child.get("class") == "formula"]
    if any(child.text.strip() for child in node.children if child not in formulas):
        yield Slide(kind="paragraph", html=node.html)
    for formula in formulas:
        yield from make_text(formula)
    for image in node.find_all("img"):
        yield Slide(kind="picture", title=image.get("alt"), html=image.html)


def make_text(node: Node) -> Iterator[Slide]:
    for piece in screenfuls.divide(node, Room()):
        yield Slide(kind="text", html=piece.html, lines=piece.lines)


def count_parts(parts: Iterable[Slide]) -> list[Slide]:
    slides = list(parts)
    if len(slides) == 1:
        return slides
    return [replace(one, count=f"{n} of {len(slides)}") for n, one in enumerate(slides, 1)]


def lay_out(section: Section) -> list[Slide]:
    items = section.items
    if all(item.kind in SPOKEN for item in items):
        items = [shown for item in items for shown in show_paragraph(item)]
    first = next((item for item in items if item.kind not in SPOKEN), None)
    # A lab or a question has no room for a heading, and needs an introduction.
    if first is None or first.is_interactive:
        items = [Slide(kind="heading", key="" if section.heading else "untitled"), *items]
    return [replace(slide, heading=section.heading) for slide in join_texts(attach_notes(items))]


def show_paragraph(item: Slide) -> Iterable[Slide]:
    return make_text(split_nodes(item.html)[0]) if item.kind == "paragraph" else [item]


def attach_notes(items: Sequence[Slide]) -> list[Slide]:
    """A paragraph goes with the slide above it, unless it introduces the one below."""
    slides: list[Slide] = []
    spoken: list[str] = []
    for item in items:
        if item.kind in SPOKEN:
            spoken.append(item.html)
            continue
        kept = count_kept(slides[-1], spoken, item) if slides else 0
        if kept:
            slides[-1] = replace(slides[-1], notes=slides[-1].notes + "".join(spoken[:kept]))
        slides.append(replace(item, notes="".join(spoken[kept:])))
        spoken = []
    return [*slides[:-1], replace(slides[-1], notes=slides[-1].notes + "".join(spoken))]


def count_kept(above: Slide, spoken: Sequence[str], below: Slide) -> int:
    """How many of the paragraphs between two slides belong to the upper one."""
    if not spoken or above.kind in {"heading", "imported"} or below.kind == "question":
        return len(spoken)
    if above.kind == "question":
        return 0
    return len(spoken) - (len(spoken) > 1 or spoken[-1].endswith(":</p>"))


def join_texts(slides: Sequence[Slide]) -> Iterator[Slide]:
    for is_text, neighbours in groupby(slides, lambda slide: slide.kind == "text"):
        run = list(neighbours)
        if not is_text:
            yield from run
            continue
        groups = screenfuls.group_evenly([one.lines for one in run], screenfuls.LINES)
        yield from count_parts(
            Slide(
                kind="text",
                html="".join(one.html for one in run[group]),
                notes="".join(one.notes for one in run[group]),
            )
            for group in groups
        )


def number_slides(slides: Sequence[Slide]) -> Iterator[Slide]:
    """Gives each a title such as "Question 2", and tells apart those that have the same key."""
    kinds, keys = Counter[str](), Counter[str]()
    for slide in slides:
        key = slide.key or slide.kind
        kinds[slide.kind] += 1
        keys[key] += 1
        if slide.kind in {"heading", "text", "imported"}:
            title = slide.title or plain(slide.heading) or plain(slide.html)[:60]
        else:
            title = f"{slide.kind.capitalize()} {kinds[slide.kind]}: {slide.title}"
        title = title.removesuffix(": ") + (f" ({slide.count})" if slide.count else "")
        yield replace(slide, key=f"{key}:{keys[key]}", title=title)
