"""A lesson's files outside the site: in the folder `media` beside its source."""

from collections.abc import Iterator
from pathlib import Path

from lessons.content.media import EXAMPLE, MediaLink
from lessons.content.problems import Problem
from lessons.content.text import Text
from lessons.media import store

FOLDER = "media"


def links_of(text: Text) -> list[MediaLink]:
    return [link for link in text.links if isinstance(link, MediaLink)]


def problems(text: Text, folder: Path | None = None) -> Iterator[Problem]:
    """Of files that are neither in the site nor, in a usable form, beside the source."""
    links = links_of(text)
    stored = store.sizes(link.name for link in links)
    for link in links:
        data = beside(folder, link.name) if folder else None
        if data is not None:
            yield from unusable(link, data)
        elif link.name not in stored:
            yield Problem(
                line=link.line,
                what=f"There is no file {link.name!r}.",
                expected=f"one that was uploaded in the editor, or is in the folder {FOLDER} "
                "beside the lesson's file.",
                example=EXAMPLE,
                advice=f"The file “{link.name}” is missing. Upload it again.",
            )


def unusable(link: MediaLink, data: bytes) -> Iterator[Problem]:
    try:
        store.inspect({link.name: data})
    except store.Refused as error:
        why = str(error).removeprefix(f"{link.name}: ")
        what = f"The file {FOLDER}/{link.name} cannot be used. {why}"
        yield Problem(line=link.line, what=what, expected="another file.", example=EXAMPLE)


def take(text: Text, folder: Path) -> None:
    """Of a text without `problems`."""
    for link in links_of(text):
        if (data := beside(folder, link.name)) is not None:
            store.keep({link.name: data})


def beside(folder: Path, name: str) -> bytes | None:
    try:
        with (folder / FOLDER / name).open("rb") as file:
            return file.read(store.BYTES_MAX + 1)
    except OSError:
        return None
