"""The formats that the site does not read, each with its name and the way to bring it in."""

from collections.abc import Collection
from pathlib import PurePosixPath

from lessons.conversion.refusal import Refused

SAVE_AS = "Save it as .docx, or copy and paste its text."
EXPORT_SLIDES = "Export the slides as a PDF, without their notes, and upload that."
PANDOC = "Convert it to Markdown with “pandoc notes{0} -o notes.md”, and upload that."
POWERPOINT = ("a PowerPoint presentation", EXPORT_SLIDES)
LATEX = (
    "a LaTeX source",
    "If it makes slides, compile it and upload the PDF. Otherwise, convert it to Markdown with "
    "“pandoc notes.tex -o notes.md”, and upload that.",
)
ASCIIDOC = (
    "an AsciiDoc source",
    "Convert it to HTML with “asciidoctor notes.adoc”, and upload that.",
)
SOURCES = {
    **dict.fromkeys((".tex", ".ltx", ".latex"), LATEX),
    **dict.fromkeys((".adoc", ".asciidoc"), ASCIIDOC),
    ".rst": ("a reStructuredText source", PANDOC.format(".rst")),
    ".org": ("an Org file", PANDOC.format(".org")),
}
BY_SUFFIX = {
    **SOURCES,
    **dict.fromkeys((".pptx", ".ppt", ".pptm", ".ppsx", ".pps", ".potx"), POWERPOINT),
    ".key": ("a Keynote presentation", EXPORT_SLIDES),
    ".odp": ("an OpenDocument presentation", EXPORT_SLIDES),
}
BY_START = {
    b"\xd0\xcf\x11\xe0": f"This is an old Word document (.doc), or it has a password. {SAVE_AS}",
    b"{\\rtf": f"This is an RTF document. {SAVE_AS}",
}
UNPACK = "Unpack the archive, and upload that file by itself."
ONLY_ALONE = {
    ".zip": ("another ZIP archive", UNPACK),
    ".docx": ("a Word document", UNPACK),
    ".pdf": ("a PDF", UNPACK),
}
NO_NOTES = "The archive has no notes."


def get_suffix(path: str) -> str:
    return PurePosixPath(path).suffix.lower()


def refuse_other_format(data: bytes, filename: str) -> None:
    """Raises Refused."""
    if known := BY_SUFFIX.get(get_suffix(filename)):
        raise Refused("This is {}, which the site cannot read. {}".format(*known))
    for start, why in BY_START.items():
        if data.startswith(start):
            raise Refused(why)


def refuse_sources(paths: Collection[str]) -> None:
    """The `requirements.txt` or the HTML template of a Sphinx project is not its text."""
    if any(get_suffix(path) in SOURCES for path in paths):
        raise Refused(describe_archive(paths))


def describe_archive(paths: Collection[str]) -> str:
    """Says why an archive without notes cannot be imported."""
    if any(path.endswith(".iwa") for path in paths):
        return f"This is a Keynote presentation, which the site cannot read. {EXPORT_SLIDES}"
    for suffix, (name, way_in) in (BY_SUFFIX | ONLY_ALONE).items():
        if path := next((path for path in paths if get_suffix(path) == suffix), None):
            return f"{NO_NOTES} Its file {path} is {name}. {way_in}"
    return f"{NO_NOTES} It needs Markdown files (.md, .qmd), notebooks (.ipynb) or web pages."
