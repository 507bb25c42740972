"""Makes one lesson's text of a folder of notes."""

import re
from collections import Counter
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import replace
from textwrap import dedent

from bs4 import Tag

from lessons.conversion import progress
from lessons.conversion.refusal import Refused
from lessons.media.album import Album
from lessons.pasting import tree
from lessons.pasting.formulas import PLACEHOLDER, Formulas
from lessons.pasting.notes import (
    contents,
    division,
    notebooks,
    proposal,
    references,
    rendering,
    structure,
    templating,
)
from lessons.pasting.notes.folder import Folder
from lessons.pasting.notes.latex import Latex
from lessons.pasting.notes.links import Linker
from lessons.pasting.notes.note import Note
from lessons.pasting.notes.pages import Page
from lessons.pasting.notes.writer import NotesWriter
from lessons.pasting.omissions import Cut, set_aside
from lessons.pasting.report import MARKER, Omitted, Report
from lessons.pasting.result import Document

PICTURES_MAX = 300
SOURCE_LESSONS_MAX = 3  # the source may be this much longer than its result, as HTML tables are
NESTING_MAX = 3  # of omissions within omissions, below which they are shown as their source
OTHER_DOCUMENT = re.compile(
    r"\.(?:docx?|pptx?|odt|pdf|txt|rst|tex|adoc|org|key|odp|canvas|zip)$", re.IGNORECASE
)

type Placed = tuple[int, Note, Omitted]  # with its offset in the lesson's text


def convert_notes(
    files: Mapping[str, bytes], titled: bool, chosen: Sequence[str] | None
) -> tuple[Document, list[Cut]]:
    """Also returns what the notes hide. With `titled`, the lesson's title is taken out of the text.
    Raises Refused.
    """
    report, album = Report(), Album(PICTURES_MAX)
    folder, writer = Folder(files, report), NotesWriter(album)
    try:
        paths, left_out = proposal.apply_choice(folder, proposal.propose(files), chosen)
        pages = read_pages(folder, paths, writer.formulas)
        title = arrange_titles(pages, titled, writer.formulas)
        Linker(pages, album).connect()
        texts, omitted = write_pages(pages, writer, report)
    except RecursionError:
        raise Refused(tree.TOO_LONG) from None
    division.require_fit(texts)
    for path in filter(
        OTHER_DOCUMENT.search, sorted(folder.files.keys() - folder.used - {*paths, *left_out})
    ):
        report.add("Files in other formats were left out.", path)
    text, remarks = "\n\n".join(texts.values()), report.list_remarks()
    hidden = list(write_omissions(omitted, len(text), writer))
    document = Document(
        text=text,
        report=remarks,
        title=title if titled else "",
        pictures=album.pictures,
        attachments=album.attachments,
        pages=[str(page.blocks[0]["anchor"]) for page in pages] if len(pages) > 1 else [],
        left_out=left_out,
    )
    return document, hidden


def read_pages(folder: Folder, paths: list[str], formulas: Formulas) -> list[Page]:
    notes, latex, pages = contents.read_notes(folder, paths), Latex(formulas), []
    sources = {note.path: MARKER.sub("", "\n\n".join(note.cells)) for note in notes}
    division.require_fit(sources, SOURCE_LESSONS_MAX)
    counts: Counter[str] = Counter()
    for number, note in enumerate(notes, 1):
        progress.report(f"Converting file {number} of {len(notes)}")
        soup = structure.parse_note(rendering.render_note(note, latex), note)
        if note.is_pandoc:
            references.name_targets(soup, counts)
        page = Page(note, soup, formulas)
        if page.blocks:
            pages.append(page)
        elif len(notes) > 1:
            folder.report.add("Files without text were left out.", note.path)
    if not pages:
        remarks = (remark["text"] for remark in folder.report.list_remarks())
        raise Refused(" ".join(["There is no text in it.", *remarks]))
    return pages


def arrange_titles(pages: list[Page], titled: bool, formulas: Formulas) -> str:
    """Begins each of several pages with its title, and returns the title of the whole."""
    first, folder = pages[0], pages[0].note.folder
    if len(pages) == 1 and not titled and not first.note.get_property("title"):
        first.rank_headings()
        return ""
    listed = contents.list_contents(folder)
    for page in pages:
        title = page.take_title(listed.get(page.note.path) or page.note.name)
        page.blocks.insert(0, title)
    words = read_heading(first.blocks[0], formulas)
    if len(pages) > 1:
        is_front = first.note.is_index and first.note.path.removeprefix("docs/").count("/") == 0
        return contents.find_title(folder) or (
            words if is_front and words != first.note.name else ""
        )
    if titled:  # what a title cannot hold stays in the text
        heading = first.blocks[0]
        kept = [tag.extract() for tag in heading.find_all(["img", "call"])]
        heading.name = "p"
        heading.clear()
        heading.extend(kept)
    return words


def read_heading(heading: Tag, formulas: Formulas) -> str:
    words = structure.get_words(heading)
    return PLACEHOLDER.sub(lambda held: formulas.held[int(held[1])].latex, words)


def write_pages(
    pages: list[Page], writer: NotesWriter, report: Report
) -> tuple[dict[str, str], list[Placed]]:
    """Returns the Markdown of each file and what it omits, and gives the remarks their places."""
    texts, omitted, line, section = {}, [], 1, "the beginning"
    offset = -2
    for page in pages:
        written, start = [], line
        for block in page.blocks:
            if block.name in ("h2", "h3"):
                section = read_heading(block, writer.formulas)
            text, markers = writer.write_block(block, page.note)
            if text.strip():
                written.append(text)
                start, line = line, line + text.count("\n") + 2
                offset += len(text) + 2
            report.place(markers, start, section)
            omitted += [(max(0, offset), page.note, one) for one in report.take_omitted(markers)]
        texts[page.note.path] = "\n\n".join(written)
        offset += 0 if written else 2
    return texts, omitted


def write_omissions(placed: list[Placed], end: int, writer: NotesWriter) -> Iterator[Cut]:
    """Those whose marker was dropped with the text around it come at the `end`."""
    report = writer.note.folder.report
    for offset, note, omitted in placed:
        yield from write_omitted(offset, note, omitted, writer)
    while report.omitted:
        omitted = report.omitted.pop(next(iter(report.omitted)))
        yield from write_omitted(end, writer.note, omitted, writer, NESTING_MAX - 1)


def write_omitted(
    offset: int, origin: Note, omitted: Omitted, writer: NotesWriter, depth: int = 0
) -> Iterator[Cut]:
    """Converts it as a note of its own. What that omits in turn needs its own tick."""
    source = dedent(omitted.markdown.replace("\0", "")).strip()
    note, texts, markers = replace(origin, source="", cells=[source], cell_options={}), [], ""
    try:
        if depth >= NESTING_MAX:
            raise Refused(tree.TOO_LONG)
        note.cells = [source if omitted.is_final else templating.expand(source, note)]
        html = rendering.render_body(note, Latex(writer.formulas))
        markers, page = html, Page(note, structure.parse_note(html, note), writer.formulas)
        page.rank_headings()
        Linker([page], writer.album).connect()
        for block in page.blocks:
            text, own = writer.write_block(block, note)
            texts += [text] if text.strip() else []
            markers += own
    except Refused, RecursionError:
        texts = [notebooks.write_code(MARKER.sub("", source), "")]
    if markdown := "\n\n".join(texts):
        yield set_aside(offset, omitted.reason, markdown)
    for inner in note.folder.report.take_omitted(markers):
        yield from write_omitted(offset, origin, inner, writer, depth + 1)
