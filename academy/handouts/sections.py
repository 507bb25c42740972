"""Lays out a lesson's pages as the sections of a handout."""

from collections.abc import Iterator, Sequence
from dataclasses import dataclass, replace
from itertools import groupby

from django.http import HttpRequest
from django.utils.safestring import SafeString

from academy.classes.templatetags.class_address import draw_qr_code
from academy.handouts.questions import deal_questions
from academy.planning.class_reader import ClassReader
from academy.web.public_address import build_public_url
from lessons.content import layout
from lessons.content.blocks import GuideBlock, LabBlock, PictureBlock, QuizBlock
from lessons.content.pages import Page
from lessons.course import embeds
from lessons.course.outlines import load_shape
from lessons.models import Lesson
from lessons.pages.views import get_source


@dataclass(frozen=True, slots=True, kw_only=True)
class PrintedFigure:
    template = "handouts/figure.html"
    part: LabBlock
    player: SafeString | None
    url: str  # of the live figure

    @property
    def qr_code(self) -> str:
        return draw_qr_code(self.url)


@dataclass(frozen=True, slots=True, kw_only=True)
class PrintedSlides:
    """Slides that follow each other, which share the rows of a sheet."""

    template = "handouts/slides.html"
    part = None
    slides: list[embeds.EmbeddedPart]


@dataclass(frozen=True, slots=True, kw_only=True)
class Section:
    page: Page
    parts: list[PrintedFigure | PrintedSlides | embeds.EmbeddedPart]


def is_slide(part: layout.Part) -> bool:
    return isinstance(part, PictureBlock) and part.is_slide


class Handout:
    def __init__(
        self, request: HttpRequest, reader: ClassReader, pages: Sequence[tuple[Lesson, Page]]
    ) -> None:
        self.request = request
        self.has_builds, self.has_steps = False, "steps" in request.GET
        self.printed_labs: set[tuple[str, str]] = set()  # a page may repeat the figure of another
        self.described_labs: set[str] = set()
        self.sections = [self.lay_out(lesson, page) for lesson, page in pages]
        parts = [shown.part for section in self.sections for shown in section.parts]
        self.questions = deal_questions(
            reader, [one for one in parts if isinstance(one, QuizBlock)]
        )

    def lay_out(self, lesson: Lesson, page: Page) -> Section:
        """Figures keep the numbers of their page, so that paper and screen agree."""
        parts = self.select_parts(lesson, page)
        url = build_public_url(self.request, load_shape(lesson).page_address(lesson.number, page))
        shown: list[PrintedFigure | PrintedSlides | embeds.EmbeddedPart] = []
        for are_slides, run in groupby(parts, is_slide):
            if are_slides:
                shown.append(
                    self.embed_slides([one for one in run if isinstance(one, PictureBlock)])
                )
            else:
                shown += (self.embed_part(part, url) for part in run)
        return Section(page=page, parts=shown)

    def embed_slides(self, slides: list[PictureBlock]) -> PrintedSlides:
        self.has_builds |= any(slide.steps for slide in slides)
        pictures = [
            picture
            for slide in slides
            for picture in (*slide.steps * self.has_steps, replace(slide, steps=()))
        ]
        return PrintedSlides(slides=embeds.embed_parts(pictures, self.request, place="handout"))

    def select_parts(self, lesson: Lesson, page: Page) -> Iterator[layout.Part]:
        """Leaves out the guides, because their steps need the live figure."""
        for part in layout.lay_out_pages(get_source(lesson), frozenset())[page.id]:
            if isinstance(part, LabBlock):
                if (lesson.number, part.name) in self.printed_labs:
                    continue
                self.printed_labs.add((lesson.number, part.name))
            if not isinstance(part, GuideBlock):
                yield part

    def embed_part(self, part: layout.Part, page_url: str) -> PrintedFigure | embeds.EmbeddedPart:
        if isinstance(part, LabBlock):
            player = embeds.render_still(part, self.described_labs)
            return PrintedFigure(part=part, player=player, url=f"{page_url}#lab-{part.name}")
        [shown] = embeds.embed_parts([part], self.request, place="handout")
        return replace(shown, template="handouts/quiz.html") if part.kind == "quiz" else shown
