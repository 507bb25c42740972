"""Compares two texts of a lesson, in pages, blocks and words instead of Markdown."""

import re
from collections.abc import Iterator, Sequence
from dataclasses import dataclass, field
from difflib import SequenceMatcher
from itertools import zip_longest
from typing import Any

from lessons.authoring.page_editor import nodes, pieces
from lessons.content import line_ends
from lessons.content.blocks import Block, LabBlock, PictureBlock, QuizBlock
from lessons.content.sections import html_of, plain
from lessons.content.text import Prose, parse
from lessons.course import embeds
from lessons.questions import rendering

WORD = re.compile(r"\S+|\n")
LINE_END = re.compile(r"</(?:p|li|tr)>|<summary>.*?</summary>")
SEPARATORS = {"tableRow": " · ", "table": "\n", "bulletList": "\n", "orderedList": "\n"}
NOUNS = {
    "lab": "figure",
    "figure": "drawing",
    "note": "side note",
    "bulletList": "list",
    "orderedList": "list",
    "blockquote": "quotation",
    "codeBlock": "code",
    "formulaBlock": "formula",
    "horizontalRule": "rule",
}


@dataclass(frozen=True, slots=True)
class Unit:
    """A block or a question. Two are the same if their sources are."""

    noun: str
    source: str
    words: str = field(compare=False)


@dataclass(frozen=True, slots=True)
class Change:
    page: str
    what: str
    words: Sequence[tuple[str, str]] = ()  # each run is "same", "gone" or "new"


type Pages = dict[str, tuple[str, list[Unit]]]  # the title and the units, by id
WHOLE = "*"  # stands for a page, and has the settings and the footnotes


def list_changes(old_source: str, new_source: str) -> list[Change]:
    try:
        old, new = (divide(line_ends.plain(source)) for source in (old_source, new_source))
    except nodes.Unreadable:
        return []
    if len(old) == len(new) == 2:  # a single page is the same one, whatever its first heading
        old = dict(zip(new, old.values(), strict=True))
    changes = list(compare_pages(old, new))
    old_units, new_units = (
        {unit for _, units in side.values() for unit in units} for side in (old, new)
    )
    for page_id, (title, _) in (new | old | new).items():
        before, after = (side.get(page_id, ("", []))[1] for side in (old, new))
        for _, i, i_end, j, j_end in SequenceMatcher(None, before, after, False).get_opcodes():
            if before[i:i_end] != after[j:j_end]:
                gone = [unit for unit in before[i:i_end] if unit not in new_units]
                added = [unit for unit in after[j:j_end] if unit not in old_units]
                changes += compare_units(title, gone, added)
                changes += [
                    Change(title, f"{unit.noun} moved or copied here", [("same", unit.words)])
                    for unit in after[j:j_end]
                    if unit in old_units
                ]
    return changes


def compare_pages(old: Pages, new: Pages) -> Iterator[Change]:
    before, after = list(old), list(new)
    runs = SequenceMatcher(None, before, after).get_matching_blocks()
    in_order = {page_id for start, _, size in runs for page_id in before[start : start + size]}
    for page_id, (title, _) in new.items():
        if page_id not in old:
            yield Change(title, "page added")
            continue
        if page_id not in in_order:
            yield Change(title, describe_move(new, before, page_id))
        if title != old[page_id][0]:
            yield Change(title, "page renamed", compare_words(old[page_id][0], title))
    yield from (Change(old[page_id][0], "page removed") for page_id in old if page_id not in new)


def describe_move(new: Pages, before: list[str], page_id: str) -> str:
    """Of two neighbours that changed places, either may have been moved."""
    after = list(new)
    start, end = before.index(page_id), after.index(page_id)
    if abs(start - end) == 1 and before[end : end + 1] == after[start : start + 1]:
        return f"page changed places with “{new[after[start]][0]}”"
    return f"page moved from position {start} to {end}"


def compare_units(page: str, gone: list[Unit], added: list[Unit]) -> Iterator[Change]:
    for noun in dict.fromkeys(unit.noun for unit in (*gone, *added)):
        sides = ([unit.words for unit in side if unit.noun == noun] for side in (gone, added))
        for old, new in zip_longest(*sides):
            verb = "added" if old is None else "removed" if new is None else "changed"
            detail = ", but not in its words" if old == new else ""
            yield Change(page, f"{noun} {verb}{detail}", compare_words(old or "", new or ""))


def compare_words(old_text: str, new_text: str) -> list[tuple[str, str]]:
    old, new = WORD.findall(old_text.strip()), WORD.findall(new_text.strip())
    matcher, runs = SequenceMatcher(None, old, new), []
    is_rewritten = matcher.ratio() < 0.5  # then the few common words are only noise
    steps = [("replace", 0, len(old), 0, len(new))] if is_rewritten else matcher.get_opcodes()
    for step, i, i_end, j, j_end in steps:
        gone, added = " ".join(old[i:i_end]), " ".join(new[j:j_end])
        runs += [("same", added)] if step == "equal" else [("gone", gone), ("new", added)]
    return [(kind, words) for kind, words in runs if words]


def divide(source: str) -> Pages:
    lesson, lines = nodes.read_lesson(source), source.split("\n")
    parts = {part.line - 1: part for part in parse(source).parts if not isinstance(part, Prose)}
    matter = lesson["matter"] | {"pages": (), "moved_line": 0, "heading": lesson["title"]}
    words = " · ".join(
        filter(None, dict.fromkeys(matter[key] for key in ("title", "heading", "lead")))
    )
    pages: Pages = {WHOLE: ("The lesson", [Unit("settings", repr(matter), words)])}
    pages |= {page_id: (title, []) for page_id, title in lesson["starts"]}
    page_id = lesson["starts"][0][0]
    for block in lesson["blocks"]:
        node, text = block.get("node"), "\n".join(lines[block["first"] : block["last"] + 1])
        if node and node["attrs"].get("id") in pages:
            page_id = node["attrs"]["id"]
        kind, part = node["type"] if node else block["kind"], parts.get(block["first"])
        units = pages[WHOLE if kind == "footnote" else page_id][1]
        if isinstance(part, QuizBlock):
            units += split_quiz(part, text)
            continue
        if node:
            words = collect_words(node, lesson["formulas"])
        else:
            words = (
                describe_part(part) if part else extract_lines(pieces.render_prose(text)) or text
            )
        units.append(Unit(NOUNS.get(kind, kind), text, words))
    return pages


def split_quiz(quiz: QuizBlock, source: str) -> Iterator[Unit]:
    yield Unit("quiz", source.replace(quiz.source, ""), plain(quiz.title))
    for question in quiz.questions:
        answers = (
            f"{'✓' if item.right else '○'} {item.html} {item.pair_html} {item.feedback_html}"
            for item in question.items
        )
        lines = map(plain, [question.prompt_html, *answers, question.hint_html, question.why_html])
        yield Unit("question", question.uid + question.source, "\n".join(filter(None, lines)))


def extract_lines(html: str) -> str:
    return "\n".join(filter(None, map(plain, LINE_END.split(html))))


def describe_part(part: Block) -> str:
    words = extract_lines(" ".join(html_of(part)) or getattr(part, "html", ""))
    if isinstance(part, LabBlock) and (info := embeds.find_lab_info(part.lab)):
        shown = [
            one["title"] for one in info["figures"] if part.view and one["name"] == part.view.name
        ]
        return f"“{', '.join([info['title'], *shown])}”, with the caption: {words}"
    return f"{part.alt} {words}" if isinstance(part, PictureBlock) else words


def collect_words(node: dict[str, Any], formulas: dict[str, str]) -> str:
    if "text" in node:
        return str(node["text"])
    if source := node["attrs"].get("source", ""):
        return rendering.words(formulas[source]) if source in formulas else str(source)
    separator = SEPARATORS.get(node["type"], "")
    return separator.join(collect_words(child, formulas) for child in node["content"]) + " "
