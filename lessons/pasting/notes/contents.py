"""Which files of a folder become pages, and in what order."""

import math
import re
from collections.abc import Iterator
from pathlib import PurePosixPath
from typing import Any

from lessons.conversion.refusal import Refused
from lessons.pasting.notes import SUFFIXES, notebooks, templating
from lessons.pasting.notes.folder import Folder, get_suffix
from lessons.pasting.notes.note import Note, compile_outside_code, get_text, split_properties

NO_PAGE = re.compile(
    r"(?:^|/)(?:_drafts|_includes|_layouts|_extensions|_?templates)/|\.excalidraw\.md$"
    r"|^(?:licen[cs]e|contributing|changelog|code_of_conduct|404|_sidebar|_footer)\.\w+$"
    r"|(?:^|/)_[^/]*\.qmd$|(?-i:(?:^|/)SUMMARY\.md$)",
    re.IGNORECASE,
)
UNPUBLISHED = {"draft": "true", "private": "true", "published": "false", "publish": "false"}
POSITIONS = ("nav_order", "order", "weight", "sidebar_position")
LINK = re.compile(r"\]\(<?([^)#>\n]+)|\[\[([^\]|#\n]+)")
OBSIDIAN = compile_outside_code(r"(?<!\S)(?:!?\[\[(?!_?(?i:toc))\w[^\[\],\n]+\]\](?!\()|%% )")
NOTHING = "The archive has no notes. It needs Markdown files (.md, .qmd) or notebooks (.ipynb)."
LEFT_OUT = "Drafts, templates and files about the project were left out."
UNLISTED = "Files that your table of contents omits come last. Check that readers may see them."


def read_notes(folder: Folder) -> list[Note]:
    """In reading order. Raises Refused."""
    paths = [path for path in folder.files if get_suffix(path) in SUFFIXES]
    paths = paths or [path for path in folder.files if get_suffix(path) == ".txt"]
    if not paths:
        raise Refused(NOTHING)
    notes = [read_note(path, folder) for path in paths]
    texts = (note.cells[0] for note in notes if get_suffix(note.path) == ".md")
    folder.is_vault = any(not sign["code"] for text in texts for sign in OBSIDIAN.finditer(text))
    pages = [note for note in notes if is_page(note)] or notes
    for note in pages:
        note.cells = [templating.expand(cell, note) for cell in note.cells]
    for path in sorted(set(paths) - {note.path for note in pages} - folder.used):
        folder.report.add(LEFT_OUT, path)
    listed = list_contents(folder)
    pages = [note for note in pages if note.path in listed or note.path not in folder.used] or pages
    for note in pages:
        if listed and note.path not in listed and not note.is_index:
            note.cells.insert(0, note.mark(UNLISTED, note.path))
    return sort_notes(pages, list(listed) or list_linked(pages))


def read_note(path: str, folder: Folder) -> Note:
    note = Note(path=path, folder=folder)
    if get_suffix(path) == ".ipynb":
        notebooks.read_cells(note)
    else:
        note.properties, text = split_properties(folder.read(path))
        note.cells = [text]
    return note


def is_page(note: Note) -> bool:
    settings = note.folder.settings
    docs = PurePosixPath(get_text(settings, "docs_dir") or "docs").name
    is_outside = "site_name" in settings and docs not in ("", *note.path.split("/"))
    is_draft = any(note.get_property(key).lower() == value for key, value in UNPUBLISHED.items())
    excluded = [name.strip("/") for _, name in list_entries(settings.get("exclude"))]
    is_excluded = any(f"{note.path}/".startswith(f"{name}/") for name in excluded)
    return not (is_outside or is_draft or is_excluded or NO_PAGE.search(note.path))


def list_contents(folder: Folder) -> dict[str, str]:
    """Returns the files that the site's navigation lists, with the titles that MkDocs's gives."""
    keys = ("book", "website", "root", "parts", "chapters", "header_pages")
    entries = list(list_entries(folder.settings.get("nav")))
    entries += [("", name) for key in keys for _, name in list_entries(folder.settings.get(key))]
    for path in folder.files:
        if PurePosixPath(path).name == "SUMMARY.md":
            entries += [("", "".join(link)) for link in LINK.findall(folder.read(path))]
    return {file: title for title, name in entries if (file := find_note(folder, name, "docs/"))}


def list_entries(tree: Any, key: str = "") -> Iterator[tuple[str, str]]:
    """Yields each string in nested settings, after its key."""
    if isinstance(tree, dict):
        for name, branch in tree.items():
            if name not in ("title", "text", "part", "section"):
                yield from list_entries(branch, name)
    elif isinstance(tree, list):
        for branch in tree:
            yield from list_entries(branch)
    elif isinstance(tree, str):
        yield key, tree


def find_note(folder: Folder, address: str, origin: str = "") -> str | None:
    """Finds a file by its own name, or by the address that a site gives it."""
    stem = re.sub(r"\.(?:html?|md)$|/$", "", address.strip())
    names = [stem + index + suffix for index in ("", "/index", "/readme") for suffix in SUFFIXES]
    paths = (folder.find(name, origin) for name in [address, *names])
    return next((path for path in paths if path and get_suffix(path) in (*SUFFIXES, ".txt")), None)


def list_linked(notes: list[Note]) -> list[str]:
    """Files without numbers follow the links of the front page, if it links to most of them."""
    index = next((note for note in notes if note.is_index and "/" not in note.path), None)
    numbered = [
        note for note in notes if re.search(r"\d", note.path) or get_position(note) < math.inf
    ]
    if index is None or 2 * len(numbered) >= len(notes):
        return []
    links = dict.fromkeys(map("".join, LINK.findall("\n".join(index.cells))))
    paths = [path for link in links if (path := find_note(index.folder, link))]
    return paths if 2 * len(set(paths)) >= len(notes) else []


def get_position(note: Note) -> float:
    values = map(note.get_property, POSITIONS)
    return next((float(one) for one in values if re.fullmatch(r"-?\d+(\.\d+)?", one)), math.inf)


def sort_notes(notes: list[Note], listed: list[str]) -> list[Note]:
    """A folder begins with its index, and "week 2" comes before "week 10"."""

    def split_path(note: Note) -> tuple[str, ...]:
        path = PurePosixPath(note.path)
        return (path.parent if note.is_index else path.with_suffix("")).parts

    positions = {split_path(note): get_position(note) for note in notes}

    def rank(note: Note) -> tuple[float, list[tuple[float, str]]]:
        parts = split_path(note)
        steps = [
            (positions.get(parts[:depth], math.inf), pad_numbers(part))
            for depth, part in enumerate(parts, 1)
        ]
        unlisted = -1 if parts in ((), ("docs",)) else math.inf
        return listed.index(note.path) if note.path in listed else unlisted, steps

    return sorted(notes, key=rank)


def pad_numbers(name: str) -> str:
    return re.sub(r"[ _-]*(\d+)", lambda number: number[1].zfill(20), name.casefold())


def find_title(folder: Folder) -> str:
    keys = ("site_name", "book.title", "website.title", "project.title", "title")
    return next(filter(None, (get_text(folder.settings, key) for key in keys)), "")
