"""Puts files into the site and reads them. `access` says who may fetch them. Pictures are decoded
only in a conversion's child process.
"""

from collections.abc import Iterable, Mapping
from typing import TYPE_CHECKING

from lessons.content.media import NAME, PICTURE_TYPES, extension_of
from lessons.conversion import limits, process
from lessons.conversion.refusal import Refused as Refused
from lessons.media.attachments import require_known_kind
from lessons.media.names import name_for
from lessons.models import MediaFile

if TYPE_CHECKING:  # Pillow is slow to import, and only uploads need it
    from lessons.media import pictures

MEGABYTES_MAX = limits.FILE_MEGABYTES_MAX
BYTES_MAX = MEGABYTES_MAX * 1024 * 1024


def picture(data: bytes, filename: str = "picture") -> str:
    """Stores it and returns its name. Raises Refused."""
    from lessons.media import pictures

    require_size(data)
    made = process.run(pictures.encoded, data)
    name = name_for(filename, made.data, made.extension)
    return put(name, made.data, made.width, made.height)


def put_pictures(converted: Mapping[str, pictures.Picture]) -> None:
    """Those of an `Album`, by name."""
    for name, made in converted.items():
        put(name, made.data, made.width, made.height)


def attachment(data: bytes, filename: str) -> str:
    """Stores it and returns its name. Raises Refused."""
    extension = extension_of(filename)
    if extension in PICTURE_TYPES:
        return picture(data, filename)
    require_attachment(data, extension)
    return put(name_for(filename, data, extension), data)


def keep(files: Mapping[str, bytes]) -> None:
    """Stores the files that came with a lesson's source, unchanged and under the names that the
    source uses, so that they are exported byte for byte. Raises Refused, and then stores none.
    """
    for name, size in inspect(files).items():
        put(name, files[name], *size)


def inspect(files: Mapping[str, bytes]) -> dict[str, pictures.Size]:
    """The sizes of those that `keep` would store. Raises Refused, starting with a file's name."""
    from lessons.media import pictures

    new = {}
    for name, data in files.items():
        if (stored := read(name)) != data:
            try:
                require_keepable(name, data, stored)
            except Refused as error:
                raise Refused(f"{name}: {error}") from None
            new[name] = data
    shown = {name: data for name, data in new.items() if extension_of(name) in PICTURE_TYPES}
    measured = process.run(pictures.measure, shown) if shown else {}
    return {name: measured.get(name, (None, None)) for name in new}


def require_keepable(name: str, data: bytes, stored: bytes | None) -> None:
    if stored is not None:
        raise Refused(
            "The site has another file of this name, which earlier revisions may show. Give the "
            "new file another name."
        )
    if not NAME.fullmatch(name):
        raise Refused("A name consists of small letters, digits and hyphens.")
    require_size(data)
    if extension_of(name) not in PICTURE_TYPES:
        require_attachment(data, extension_of(name))


def read(name: str) -> bytes | None:
    data = MediaFile.objects.filter(name=name).values_list("data", flat=True).first()
    return None if data is None else bytes(data)


def sizes(names: Iterable[str]) -> dict[str, tuple[int | None, int | None]]:
    """The width and height of those that are stored."""
    rows = MediaFile.objects.filter(name__in=list(names)).values_list("name", "width", "height")
    return {name: (width, height) for name, width, height in rows}


def require_size(data: bytes) -> None:
    if len(data) > BYTES_MAX:
        raise Refused(f"A file may have up to {MEGABYTES_MAX} MB. Save a smaller copy.")


def require_attachment(data: bytes, extension: str) -> None:
    require_size(data)
    require_known_kind(data, extension)


def put(name: str, data: bytes, width: int | None = None, height: int | None = None) -> str:
    content = {"data": data, "size_bytes": len(data), "width": width, "height": height}
    MediaFile.objects.defer("data").get_or_create(name=name, defaults=content)
    return name
