"""A lesson with its files in one ZIP archive, laid out as in the course's folder."""

import io
import re
import zipfile
from pathlib import PurePosixPath

from lessons.content.front_matter import NUMBER
from lessons.content.media import names_in
from lessons.conversion import archives, process
from lessons.media import folders, store

HEAD_END = re.compile(rb"[\r\n](?:#{1,6} |```)")
OWN_KEY = re.compile(rb"(?<![^\r\n])[ \t]*id\W{1,4}\d{1,2}(?:[.,]\d|[\"'])", re.IGNORECASE)
OWN_MARKUP = re.compile(rb"[\r\n]:{3,}\{(?:lab|guide|quiz|brief)\}|\]\((?:media|lab|lesson):")


def is_lesson(data: bytes) -> bool:
    """Whether a file is meant to be in the site's own format, whatever mistakes it has."""
    data = data.replace(b"\0", b"")  # of UTF-16
    head, _, rest = data[:8000].partition(b"---")
    matter = HEAD_END.split(b"\n" + head)[0] if re.search(rb"\w", head) else rest.split(b"\n---")[0]
    has_keys = all(re.search(rb"[\r\n]%b:" % key, matter) for key in (b"lead", b"concepts"))
    return bool(has_keys or OWN_KEY.search(matter) or OWN_MARKUP.search(data))


def packed(number: str, source: str) -> bytes:
    out = io.BytesIO()
    with zipfile.ZipFile(out, "w") as archive:
        archive.writestr(f"{number}.md", source, zipfile.ZIP_DEFLATED)
        for name in sorted(names_in(source)):
            if (data := store.read(name)) is not None:
                archive.writestr(f"{folders.FOLDER}/{name}", data)
    return out.getvalue()


def unpacked(data: bytes) -> tuple[bytes, dict[str, bytes]] | None:
    """The lesson's file, and the others by name, or None if it holds other notes. Folders do not
    matter, because packing a folder again adds one. Raises Refused.
    """
    paths = {
        PurePosixPath(name.replace("\\", "/")): content
        for name, content in process.run(archives.unpack_folder, data).items()
    }
    lessons = [
        path for path in paths if path.suffix == ".md" and path.parent.name != folders.FOLDER
    ]
    is_named = len(lessons) == 1 and NUMBER.fullmatch(lessons[0].stem)
    if not is_named and not any(is_lesson(paths[path]) for path in lessons):
        return None
    if len(lessons) != 1:
        raise store.Refused(f"The archive has {len(lessons)} lessons (.md files). Expected: one.")
    return paths.pop(lessons[0]), {path.name.lower(): content for path, content in paths.items()}


def keep(source: str, files: dict[str, bytes]) -> None:
    """Stores those that the source names. Raises Refused."""
    store.keep({name: files[name] for name in sorted(names_in(source) & set(files))})
