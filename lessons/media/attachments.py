"""The kinds of file that a lesson may offer for download."""

from lessons.conversion.refusal import Refused

ZIP = b"PK"
# By extension, what the first kilobyte must contain. Text has no such mark.
ATTACHMENTS = {
    "pdf": b"%PDF-",
    **dict.fromkeys(("docx", "xlsx", "pptx", "odt", "ods", "odp", "epub", "zip"), ZIP),
    **dict.fromkeys(("txt", "md", "csv", "tsv", "json", "yaml", "yml", "log", "tex"), b""),
    **dict.fromkeys(("py", "ipynb", "go", "java", "rs", "c", "sql"), b""),
}


def require_known_kind(data: bytes, extension: str) -> None:
    if extension not in ATTACHMENTS:
        raise Refused(
            f"Files of this kind cannot be attached. The site takes {', '.join(ATTACHMENTS)} and "
            "pictures. Put another file into a ZIP archive, and link to a video."
        )
    if not data:
        raise Refused("The file is empty.")
    if ATTACHMENTS[extension] not in data[:1024]:
        raise Refused(
            f"The file is called .{extension} but is something else, or it has a password."
        )
