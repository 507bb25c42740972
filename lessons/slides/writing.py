"""Writes a deck's slides as Markdown, and sets aside its pages of notes and what was cropped."""

import re
from collections.abc import Iterator, Sequence
from dataclasses import dataclass, replace
from html import escape
from itertools import pairwise

from lessons.content import text_limits
from lessons.media.names import name_for
from lessons.pasting import hidden
from lessons.pasting.html import escaped, target, to_markdown
from lessons.pasting.omissions import Cut, Omission, set_aside
from lessons.pasting.private_titles import judge_name
from lessons.slides import topics
from lessons.slides.deck import Deck, Kind, Page
from lessons.slides.descriptions import list_sentences, read_title

DESCRIPTION_MAX = 2000  # characters
STEPS_LENGTH_MAX = text_limits.PARAGRAPH_MAX - 500
PICTURE = re.compile(r"(?<!\\)\]\(media:(slide-[\w.-]+)\)")
NO_WORDS = "A slide without text."
UNREADABLE = "The text of this slide cannot be read."
NOTES = "This page looks like speaker notes."
CROPPED = "There seem to be speaker notes beside this slide. Tick it to show the whole page."

type Steps = list[Page]


@dataclass(frozen=True, slots=True, kw_only=True)
class Part:
    """The slides for one page of a lesson, each as a paragraph of Markdown."""

    title: str
    slides: tuple[str, ...]


def name_picture(page: Page) -> str:
    stem = "slide-with-notes" if page.kind == Kind.NOTES else "slide"
    return name_for(stem, page.picture.data, "webp")


def write_deck(deck: Deck) -> tuple[str, list[Cut]]:
    """Returns all its slides, and what the layout of their pages keeps from readers."""
    paragraphs, cuts, end = [], [], -2
    for steps in group_steps(deck.pages):
        source = write_slide(steps)
        if reason := judge_layout(steps):
            cuts.append(set_aside(max(0, end), reason, source))
        else:
            paragraphs.append(source)
            start, end = end + 2, end + 2 + len(source)
        if not reason and any(step.whole for step in steps):
            whole = write_slide([step.whole or step for step in steps])
            cuts.append(Cut(start, end, Omission(reason=CROPPED, source=whole, replaces=source)))
        cuts += (set_aside(max(0, end), *one) for one in write_unseen(steps))
    return "\n\n".join(paragraphs), cuts


def write_unseen(steps: Steps) -> Iterator[tuple[str, str]]:
    """Yields the reason and the Markdown for the words that are in none of a slide's pictures."""
    shown = " ".join(line.text for step in steps for line in step.lines)
    covered = (line for step in steps for line in step.hidden_lines if line not in shown)
    comments = (comment for step in steps for comment in step.comments)
    for reason, texts in ((hidden.HIDDEN, covered), (hidden.COMMENTS, comments)):
        html = "".join(f"<p>{escape(text)}</p>" for text in dict.fromkeys(texts))
        if markdown := html and to_markdown(html).text:
            yield reason, markdown


def judge_layout(steps: Steps) -> str:
    """A description cannot say which of a handout's lines are titles."""
    if steps[-1].kind == Kind.NOTES:
        return NOTES
    lines = (line.text for step in steps if step.kind == Kind.HANDOUT for line in step.lines)
    return next(filter(None, map(judge_name, lines)), "")


def list_kept(deck: Deck, text: str) -> list[tuple[Steps, str]]:
    """Returns the steps and the paragraph of each slide that is in this text."""
    pages = {name_picture(page): page for page in deck.pages}
    paragraphs = filter(None, text.split("\n\n"))
    return [([pages[name] for name in PICTURE.findall(one)], one) for one in paragraphs]


def write_parts(kept: list[tuple[Steps, str]]) -> list[Part]:
    slides = [steps for steps, _ in kept]
    finals = [replace(steps[-1], section=steps[0].section) for steps in slides]
    return [
        Part(
            title=topics.name_part(finals[start:end]) or f"Part {number}",
            slides=tuple(paragraph for _, paragraph in kept[start:end]),
        )
        for number, (start, end) in enumerate(
            pairwise([*topics.propose_starts(finals), len(slides)]), 1
        )
        if slides
    ]


def write_title(kept: list[tuple[Steps, str]]) -> str:
    return topics.cut_title(read_title(kept[0][0][-1])) if kept else ""


def group_steps(pages: Sequence[Page]) -> list[Steps]:
    """Beamer puts a page of notes after each step. And a slide's steps share a paragraph, so a very
    long build is cut where that is full.
    """
    slides: list[Steps] = []
    steps: Steps = []
    for page in pages:
        if page.kind == Kind.NOTES:
            slides.append([page])
        elif steps and page.is_step and len(write_slide([*steps, page])) < STEPS_LENGTH_MAX:
            steps.append(page)
        else:
            slides.append(steps := [page])
    return slides


def write_slide(steps: Steps) -> str:
    """An earlier step is described by the words that it adds."""
    rows, seen = [], set[str]()
    for number, step in enumerate(steps, 1):
        sentences = list_sentences(step) or [UNREADABLE if step.has_unreadable_text else NO_WORDS]
        if number < len(steps):
            sentences = [one for one in sentences if one not in seen] or [f"Step {number}."]
        seen.update(sentences)
        rows.append(f"![{escaped(cut_text(' '.join(sentences)))}](media:{name_picture(step)})")
    for link in write_links(steps):
        if sum(map(len, rows)) + len(rows) + len(link) < text_limits.PARAGRAPH_MAX - 100:
            rows.append(link)
    return "\n".join(rows)


def cut_text(text: str, length_max: int = DESCRIPTION_MAX) -> str:
    return text if len(text) <= length_max else f"{text[:length_max]}…"


def write_links(steps: Steps) -> Iterator[str]:
    labels = {target(link.address): link.label for step in steps for link in step.links}
    for address, label in labels.items():
        if address:
            yield f"[{escaped(cut_text(label or address, 80))}]({address})"
