"""Gathers what the course has about a topic, for one reader.

Everything follows from the topic's concepts, and only what the reader may read is looked at.
Lessons know no classes, so whoever shows one of its questions must mind the reader's own exam.
"""

import re
from collections import Counter, defaultdict
from collections.abc import Iterator
from dataclasses import dataclass, replace
from functools import cached_property
from typing import Any, NamedTuple

from labs.users import AnyUser
from lessons.access import readers
from lessons.concepts import published_concepts
from lessons.concepts.published_concepts import Taught
from lessons.content import terms
from lessons.content.blocks import GuideBlock, LabBlock
from lessons.content.reader_text import FOOTNOTES
from lessons.content.sections import by_section, plain
from lessons.content.text import Prose, Text
from lessons.content.topics import Topic
from lessons.course import addresses, outlines
from lessons.item_bank import selection
from lessons.questions import registry
from lessons.routes.steps import Step, list_cards, make_card_step, make_outline, make_page_step

INTERVIEW_HEADING = '<h2 id="interview"'
INTERVIEW_QUESTION = re.compile(r"<p><strong>((?:(?!</?strong>).)*)</strong></p>", re.DOTALL)
MENTIONS_MIN = 2  # of a topic's terms in an interview question and its answer


class Reading(NamedTuple):
    step: Step
    subjects: list[str]  # the topic's concepts on the page, unless its title names them already
    url: str  # of the page, or of the topic's section if the page begins with other concepts


@dataclass(frozen=True, slots=True, kw_only=True)
class Figure:
    step: Step  # its page
    blocks: list[LabBlock | GuideBlock]  # the figure, and then its guides


@dataclass(frozen=True, slots=True, kw_only=True)
class InterviewQuestion:
    question: str  # sanitised HTML, like the answer
    answer: str


@dataclass(frozen=True)
class TopicContents:
    """For one request. Each part is read when it is first needed."""

    topic: Topic
    user: AnyUser

    @cached_property
    def readable(self) -> dict[str, Taught]:
        """The concepts of the whole course."""
        return dict(published_concepts.load_readable_concepts(self.user))

    @cached_property
    def concepts(self) -> list[Taught]:
        return [self.readable[slug] for slug in self.topic.concepts if slug in self.readable]

    @cached_property
    def shapes(self) -> dict[str, outlines.Shape]:
        lessons = readers.list_readable(self.user)
        return {lesson.number: outlines.load_open_shape(self.user, lesson) for lesson in lessons}

    @cached_property
    def texts(self) -> dict[str, Text]:
        """Of the lessons that teach the topic, by number."""
        lessons = {taught.lesson.number: taught.lesson for taught in self.concepts}
        return {n: published_concepts.parse_published_text(one) for n, one in lessons.items()}

    @cached_property
    def questions(self) -> list[Any]:
        """All that the reader can practise, with only the fields that choosing among them needs."""
        rows = selection.select_public(self.user).exclude(current=None).order_by("pk")
        fields = ("uid", "type", "pages", "current__concepts", "current__has_fixed_key")
        return list(rows.values_list(*fields, named=True))

    @cached_property
    def own_questions(self) -> list[Any]:
        slugs = {taught.concept.slug for taught in self.concepts}
        return [row for row in self.questions if slugs.intersection(row.current__concepts)]

    @cached_property
    def readings(self) -> list[Reading]:
        """The pages that teach its concepts, in their order. A further page comes after the one of
        these that it follows in its lesson.
        """
        taught_on: dict[str, list[Taught]] = defaultdict(list)
        for taught in self.concepts:
            if name := self.locate_concept(taught):
                taught_on[name].append(taught)
        ranks, further = list(taught_on), self.find_further_pages()
        ranked = []
        for lesson in {taught.lesson.number: taught.lesson for taught in self.concepts}.values():
            outline, rank = make_outline(lesson, self.shapes[lesson.number]), len(ranks)
            for step in (make_page_step(outline, page) for page in outline.shape.pages):
                rank = ranks.index(step.name) if step.name in ranks else rank
                if step.name in ranks or step.name in further:
                    ranked.append((rank, self.build_reading(step, taught_on[step.name])))
        return [reading for _, reading in sorted(ranked, key=lambda pair: pair[0])]

    def build_reading(self, step: Step, concepts: list[Taught]) -> Reading:
        anchors = step.page.anchors if step.page else ()
        sections = {
            taught.concept.section
            for taught in self.readable.values()
            if taught.lesson.number == step.lesson
        }
        own = {taught.concept.section for taught in concepts}
        taught_here = [anchor for anchor in anchors if anchor in sections]
        first = next((anchor for anchor in taught_here if anchor in own), None)
        is_later = first is not None and first != taught_here[0]
        subjects = [taught.concept.name for taught in concepts if taught.concept.name != step.title]
        return Reading(step, subjects, f"{step.url}#{first}" if is_later else step.url)

    def locate_concept(self, taught: Taught) -> str | None:
        return addresses.resolve_page(
            self.shapes, f"{taught.lesson.number}/{taught.concept.section}"
        )

    def find_further_pages(self) -> set[str]:
        """A page that introduces no concept belongs to the topic if at least half of the quick
        questions that need it are about the topic.
        """
        page_of = selection.map_sections(self.shapes)

        def count_pages(rows: list[Any]) -> Counter[str | None]:
            quick = (row for row in rows if registry.is_quick(row.type))
            return Counter(page_of.get(section) for row in quick for section in row.pages)

        every, own = count_pages(self.questions), count_pages(self.own_questions)
        introducing = set(map(self.locate_concept, self.readable.values()))
        reviews = {f"{number}/{text.matter.review}" for number, text in self.texts.items()}
        mostly = {name for name, count in own.items() if name and 2 * count >= every[name]}
        return mostly - introducing - reviews

    @cached_property
    def figure(self) -> Figure | None:
        """The one that the topic names, or else the first on its pages."""
        found = [
            (step, block)
            for step in (reading.step for reading in self.readings)
            for block in self.texts[step.lesson].labs
            if block.view and step.page and f"lab-{block.name}" in step.page.anchors
        ]
        if not found:
            return None
        step, block = next((pair for pair in found if self.topic.prefers(pair[1])), found[0])
        guides = [
            part
            for part in self.texts[step.lesson].parts
            if isinstance(part, GuideBlock) and part.name == block.name
            if step.page and f"guide-{part.key}" in step.page.anchors
        ]
        return Figure(step=step, blocks=[replace(block, figure=1), *guides])

    @cached_property
    def interview_questions(self) -> list[InterviewQuestion]:
        """Those of its lessons that use its terms, the most relevant first. A lesson that is about
        nothing else gives all of its own.
        """
        names = [self.topic.name, *self.topic.search]
        names += [term for taught in self.concepts for term in terms.terms_of(taught.concept)]
        joined = terms.join_terms({terms.key(terms.singular(name)) for name in names})
        pattern = re.compile(rf"(?<![\w-])(?:{joined})(?:e?s)?\b")
        scored = [
            (len(pattern.findall(plain(f"{asked.question} {asked.answer}"))), number, asked)
            for number in self.texts
            for asked in self.list_interview_questions(number)
        ]
        scored.sort(key=lambda row: -row[0])
        others = self.readable.keys() - self.topic.concepts
        mixed = {self.readable[slug].lesson.number for slug in others}
        return [asked for count, n, asked in scored if count >= MENTIONS_MIN or n not in mixed]

    def list_interview_questions(self, number: str) -> Iterator[InterviewQuestion]:
        """In the section `interview`, a paragraph in bold asks and what follows it answers."""
        shape = self.shapes[number]
        if shape.page_of("interview") is None:
            return
        prose = (part.html for part in self.texts[number].parts if isinstance(part, Prose))
        sections = (section for html in prose for section in by_section(html))
        section = next((html for html in sections if html.startswith(INTERVIEW_HEADING)), "")
        section = section.partition(FOOTNOTES)[0]
        section = addresses.link_directly(section, addresses.map_other_anchors(number, shape, []))
        pieces = INTERVIEW_QUESTION.split(section)[1:]
        for question, answer in zip(pieces[::2], pieces[1::2], strict=True):
            yield InterviewQuestion(question=question, answer=answer)

    @cached_property
    def labs(self) -> list[Step]:
        cards = list_cards("lab")
        slugs = dict.fromkeys(slug for taught in self.concepts for slug in taught.concept.labs)
        return [make_card_step(cards[slug]) for slug in slugs if slug in cards]

    @cached_property
    def exercises(self) -> list[Step]:
        slugs = {taught.concept.slug for taught in self.concepts}
        cards = list_cards("exercise").values()
        return [make_card_step(card) for card in cards if slugs.intersection(card.listing.concepts)]

    @cached_property
    def prerequisites(self) -> list[Taught]:
        """The concepts outside the topic that its own need."""
        needs = {slug for taught in self.concepts for slug in taught.concept.needs}
        outside = needs.difference(self.topic.concepts)
        return [taught for slug, taught in self.readable.items() if slug in outside]
