"""A file or the clipboard's content as Markdown with its pictures. This runs in a conversion's
child process, and stores nothing.
"""

import base64
import re
from collections.abc import Callable, Iterator, Sequence
from contextlib import suppress
from pathlib import PurePath
from typing import TYPE_CHECKING
from unicodedata import normalize
from urllib.parse import unquote_to_bytes

from labs import charsets
from lessons.content import encoding, text_limits
from lessons.conversion import archives, limits, progress, separated
from lessons.conversion.refusal import Refused
from lessons.media.album import Album
from lessons.pasting import formats, gate, hidden, html, mojibake, plain, report, tree
from lessons.pasting.notes import SUFFIXES
from lessons.pasting.omissions import Cut, Omission
from lessons.pasting.result import Candidate
from lessons.pasting.result import Document as Document
from lessons.pasting.word import omml

if TYPE_CHECKING:
    from lessons.media.pictures import Crop

BYTES_MAX = limits.FILE_MEGABYTES_MAX * limits.MEGABYTE
PICTURES_MAX = 60
CROPPED = "The document crops this picture. Tick it to show the whole picture."
PICTURE = re.compile(r"!\[(?:\\.|[^\\\[\]])*+\]\(media:([\w.-]+)(?: \"(?:\\.|[^\\\"])*+\")?\)")
MARKDOWN_SIGNS = re.compile(
    r"^#{1,6} [^\t\n]++$|^```|^={3,}$|^\|? ?:?-{3,}+:? ?\||(?<![\w*])\*\*\w[^*\n]*+\*\*|\]\(http"
    r"|<!--|(?<!\S)%%|!\[|^\[\^\w+\]:|^> ?\[!|^!!! \w|^:::|\{% ?comment|\A---\n\w+:",
    re.MULTILINE,
)


def convert(
    data: bytes,
    filename: str,
    titled: bool = False,
    chosen: Sequence[str] | None = None,
    charset: str = "",
) -> Document:
    """`chosen` has the paths that the author ticked among `list_candidates`, and `charset` is their
    answer to `find_guess`. Raises Refused.
    """
    data = recode(data, charset)
    if notes := list_notes(data, filename):
        from lessons.pasting.notes import assembly  # a paste should not wait for its parser

        notes |= {path: recode(text, charset) for path, text in select_texts(notes).items()}
        return gate.screen(*assembly.convert_notes(notes, titled, chosen))
    return gate.screen(*convert_document(data, filename, titled))


def select_texts(notes: dict[str, bytes]) -> dict[str, bytes]:
    return {path: data for path, data in notes.items() if path.lower().endswith(SUFFIXES)}


def guess_encoding(data: bytes) -> charsets.Guess | None:
    with suppress(charsets.Undecodable):  # which its reader will report
        return charsets.decode(data)[1]
    return None


def recode(data: bytes, charset: str) -> bytes:
    """As UTF-8, if its encoding would otherwise be guessed."""
    with suppress(charsets.Undecodable):
        if charset and guess_encoding(data):
            return charsets.decode(data, charset)[0].encode()
    return data


def find_guess(data: bytes, filename: str) -> charsets.Guess | None:
    """About the first text that is not Unicode. Raises Refused."""
    texts = select_texts(list_notes(data, filename)).values() or [data]
    return next(filter(None, map(guess_encoding, texts)), None)


def survey(data: bytes, filename: str) -> tuple[list[Candidate], charsets.Guess | None]:
    """The candidates and the guessed encoding, for the author to choose. Raises Refused."""
    return list_candidates(data, filename), find_guess(data, filename)


def convert_document(data: bytes, filename: str, titled: bool) -> tuple[Document, list[Cut]]:
    """Word, HTML or plain text, with what it hides or crops."""
    content_of: Callable[[str], bytes | None] = embedded
    if data.startswith(b"PK\3\4"):
        from lessons.pasting import docx  # a paste should not wait for Mammoth to load

        source, files, remarks = docx.to_html(data)
        content_of = files.get
    else:
        source, remarks = text_of(data)
        source = html_of(source, filename, remarks)
    album, uncropped = Album(PICTURES_MAX), Album(PICTURES_MAX)
    whole_names: dict[str, str] = {}

    def add_picture(src: str) -> str | None:
        address, _, cut = src.partition(html.CROP)
        content = content_of(address)
        if content is None:
            return None
        name = album.add(content, crop=read_crop(cut))
        if any(read_crop(cut)):
            with suppress(Refused):
                whole_names[name] = uncropped.add(content)
        return name

    progress.report("Converting the text")
    converted = html.to_markdown(source, add_picture, titled=titled, keeps_hidden=True)
    remarks += converted.remarks
    if not converted.text and not converted.hidden:
        raise Refused(" ".join(["There is no text in it.", *remarks]))
    if len(converted.text.encode()) > text_limits.SOURCE_BYTES_MAX:
        raise Refused(html.TOO_LONG)
    document = Document(
        text=converted.text,
        report=report.list_without_places(dict.fromkeys(remarks)),
        title=converted.title,
        pictures=album.pictures | uncropped.pictures,
    )
    return document, [*converted.hidden, *list_crops(converted.text, whole_names)]


def list_crops(text: str, whole_names: dict[str, str]) -> Iterator[Cut]:
    for picture in PICTURE.finditer(text):
        if whole_names.get(picture[1], picture[1]) != picture[1]:
            source = picture[0].replace(picture[1], whole_names[picture[1]])
            yield Cut(*picture.span(), Omission(reason=CROPPED, source=source, replaces=picture[0]))


def list_candidates(data: bytes, filename: str) -> list[Candidate]:
    """Returns the files among which the author of an archive can choose. Raises Refused."""
    from lessons.pasting.notes import proposal

    notes = list_notes(data, filename)
    return proposal.propose(notes) if notes else []


def list_notes(data: bytes, filename: str) -> dict[str, bytes]:
    """Returns the files by their paths, or nothing if this is another kind of document."""
    if len(data) > BYTES_MAX:
        raise Refused(f"A file may have up to {limits.FILE_MEGABYTES_MAX} MB. Save a smaller copy.")
    formats.refuse_other_format(data, filename)
    if data.startswith(b"PK\5\6"):
        raise Refused("The archive is empty.")
    name = filename.lower()
    if data.startswith(b"PK\3\4"):
        if not name.endswith(".zip"):
            return {}
        files = archives.unpack_folder(data)
        return {} if "[Content_Types].xml" in files else files
    if name.endswith(SUFFIXES):
        return {filename: data}
    if name.endswith((".html", ".htm")) or len(data) > encoding.BYTES_MAX:
        return {}
    text = text_limits.LINE_END.sub("\n", text_of(data)[0]).replace("\xa0", " ")
    return (
        {f"{PurePath(filename).stem or 'notes'}.txt": data} if MARKDOWN_SIGNS.search(text) else {}
    )


def text_of(data: bytes) -> tuple[str, list[str]]:
    try:
        text, guess = charsets.decode(data)
    except charsets.Undecodable as error:
        raise Refused(f"{error} Use a .docx, .html or .txt file.") from None
    return separated.remove_colours(text), [*guess.notes] if guess else []


def html_of(text: str, filename: str, remarks: list[str]) -> str:
    if not filename.lower().endswith((".html", ".htm")):
        if len(text) > 2 * text_limits.SOURCE_BYTES_MAX:
            raise Refused(html.TOO_LONG)
        text, repairs = mojibake.repair_text(text_limits.LINE_END.sub("\n", text))
        remarks += repairs
        text = plain.remove_wiki_links(normalize("NFC", text).replace("\xa0", " "), remarks)
        return plain.to_html(text)
    tree.require_short(text)
    return hidden.keep_comments(omml.replace_in_clipboard(text))


def read_crop(written: str) -> Crop:
    """A negative share adds a margin in Word, which is not worth keeping."""
    try:
        left, top, right, bottom = (min(1, max(0, float(one))) for one in written.split(","))
    except ValueError:
        return 0, 0, 0, 0
    return left, top, right, bottom


def embedded(source: str) -> bytes | None:
    """The content of a `data:` address. The site fetches no other address, because that would let
    a document reach into the site's own network.
    """
    head, _, content = source.partition(",")
    if not head.startswith("data:"):
        return None
    try:
        raw = unquote_to_bytes(content)
        return base64.b64decode(raw) if head.endswith(";base64") else raw
    except ValueError:
        return None
