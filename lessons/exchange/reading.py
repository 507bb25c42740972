"""Reads a question bank. Its content decides the format, because its name often does not."""

import re
from collections.abc import Callable
from pathlib import PurePosixPath
from typing import Any
from unicodedata import normalize
from xml.etree.ElementTree import Element

from msgspec.structs import replace

from labs import charsets
from lessons.content import text_limits
from lessons.conversion import archives, limits, progress, separated
from lessons.conversion.refusal import Refused
from lessons.exchange import outgoing, recognition, xml_tree
from lessons.exchange.entries import NAME_MAX, TEXT_MAX, Bank, Entry, Layout
from lessons.exchange.informal import columns, keys
from lessons.exchange.readers import blackboard_pool, moodle_xml, qti
from lessons.item_bank import question_store, twins
from lessons.pasting import mojibake
from lessons.questions import rendering, written

MEGABYTES_MAX = limits.FILE_MEGABYTES_MAX
BYTES_MAX = MEGABYTES_MAX * 1024 * 1024
PICTURES_MAX = 300
FORMATS = (
    "Expected: a list of questions as text or .docx, a table as CSV, .xlsx or .ods, GIFT, or an "
    "export of Moodle, Canvas or Blackboard."
)
XML_START = re.compile(
    r"\s*<(\?|!--|!DOCTYPE|quiz\b|POOL\b|(\w+:)?questestinterop|assessment)", re.I
)
QTI_2 = "This is QTI 2 or 3. Export the questions as QTI 1.2, which is what Canvas writes."


def read(data: bytes, keep: Callable[[bytes, str], str], layout: Layout | None = None) -> Bank:
    """`keep` stores a picture and returns its name. Raises Refused for the file as a whole."""
    if len(data) > BYTES_MAX:
        raise Refused(f"The file has more than {MEGABYTES_MAX} MB. Export fewer questions at once.")
    if data.startswith((b"%PDF", b"\x1f\x8b", b"\xd0\xcf\x11\xe0", b"{\\rtf")):
        raise Refused(
            "This is a PDF, RTF or old Office document, or a backup. Save it as .docx or .xlsx, or "
            f"paste its text. {FORMATS}"
        )
    bank = Bank(keep=keep, layout=layout or Layout())
    check_layout(bank.layout)
    if data.startswith(b"PK\x03\x04"):
        bank.files = {
            normalize("NFC", path): one for path, one in archives.unpack_archive(data).items()
        }
        read_package(data, bank)
    elif XML_START.match(text := decode(data, bank)):
        read_xml(xml_tree.parse(text), bank, {})
    else:
        text, remarks = mojibake.repair_text(text)
        bank.remarks += remarks
        recognition.read_text(text, bank)
    if not (bank.entries or bank.needs_columns):
        raise Refused(" ".join(["The file has no questions.", *bank.remarks, FORMATS]))
    for number, entry in enumerate(bank.entries, 1):
        progress.report(f"Checking question {number:,} of {len(bank.entries):,}")
        verify(entry)
    return bank


def check_layout(layout: Layout) -> None:
    if not set(layout.roles) <= columns.ROLES.keys():
        raise Refused(f"A column can be: {', '.join(filter(None, columns.ROLES))}.")
    if layout.notation and layout.notation not in keys.NOTATIONS:
        raise Refused(f"Keys can be: {', '.join(keys.NOTATIONS)}.")


def decode(data: bytes, bank: Bank) -> str:
    try:
        text, guess = charsets.decode(data, bank.layout.encoding)
    except charsets.Undecodable as error:
        raise Refused(f"Line {error.line}: {error} {FORMATS}") from error
    bank.guess = bank.guess or guess
    for note in guess.notes if guess else ():
        bank.remark(note)
    return normalize("NFC", separated.remove_colours(text).replace("\ufeff", ""))


def read_package(data: bytes, bank: Bank) -> None:
    if any(path.startswith("word/document") for path in bank.files):
        recognition.read_word(data, bank)
    elif "xl/workbook.xml" in bank.files or b"spreadsheet" in bank.files.get("mimetype", b""):
        recognition.read_workbook(data, bank)
    else:
        read_archive(bank)


def read_xml(root: Element, bank: Bank, settings: dict[str, Element]) -> None:
    if root.tag == "quiz" and root.find(".//question") is not None:
        bank.format = "Moodle XML"
        moodle_xml.read(root, bank)
    elif root.tag == "questestinterop":
        bank.format = "QTI" if root.find(".//bbmd_questiontype") is None else "Blackboard pool"
        qti.read(root, bank, settings)
    elif root.tag == "POOL":
        bank.format = "Blackboard pool"
        blackboard_pool.read(root, bank)
    elif is_qti_2(root):
        raise Refused(QTI_2)


def is_qti_2(root: Element) -> bool:
    return root.tag.startswith(("assessmentItem", "assessmentTest", "qti-assessment"))


def is_xml(path: str, data: bytes) -> bool:
    """Blackboard keeps its pools in .dat files, beside the other parts of a course."""
    is_pool = path.lower().endswith(".dat") and re.search(b"<questestinterop|<POOL", data[:1000])
    return bool(is_pool) or path.lower().endswith((".xml", ".qti"))


def read_archive(bank: Bank) -> None:
    """Canvas's courses have each quiz twice. Only the copy in `non_cc_assessments` is whole."""
    paths = [one for one in sorted(bank.files) if not PurePosixPath(one).name.startswith("._")]
    documents: dict[str, tuple[tuple[int, bool], Element]] = {}
    elements = 0
    for path in (one for one in paths if is_xml(one, bank.files[one])):
        try:
            root = xml_tree.parse(decode(bank.files[path], bank))
        except Refused as error:
            raise Refused(f"{path[:200]}: {error}") from error
        elements += sum(1 for _ in root.iter())
        if elements > xml_tree.ELEMENTS_MAX:
            raise Refused(f"The XML has more than {xml_tree.ELEMENTS_MAX:,} elements. Split it.")
        quiz = root.find("assessment[@ident]")
        key = path if quiz is None else f"{quiz.get('ident')} {quiz.get('title')}"
        rank = (len(root.findall(".//item")), "non_cc_assessments" in path)
        if key in documents and rank[1] == any(documents[key][0][1:]):
            key = path  # two quizzes that merely have the same name
        if key not in documents or rank > documents[key][0]:
            documents[key] = rank, root
    roots = [root for _, root in documents.values()]
    settings = {one.get("identifier", ""): one for one in roots if one.tag == "quiz"}
    for root in roots:
        read_xml(root, bank, settings)
    has_xml = bool(bank.entries)  # then a text file is more likely an attachment than a bank
    for path in paths:
        if path.lower().endswith((".gift", ".gift.txt") if has_xml else (".gift", ".txt")):
            recognition.read_gift(decode(bank.files[path], bank), bank)


def verify(entry: Entry) -> None:
    """Reads the question as a lesson would, so that what is imported can be published."""
    entry.name = " ".join(entry.name.split())[:NAME_MAX]
    paragraphs = entry.written.prompt[:TEXT_MAX].split("\n\n")
    prompt = "\n\n".join(one[: text_limits.PARAGRAPH_MAX] for one in paragraphs)
    entry.words = rendering.summarise(outgoing.MARKDOWN.render(prompt))
    if entry.is_refused:
        return
    alone = replace(entry.written, uid="q", options=entry.written.options | {"pool": ""})
    has_choices = alone.type in ("single", "multiple") and alone.rows
    if has_choices and not any(row["mark"] for row in alone.rows):
        entry.doubt = entry.doubt or "it needs one right choice, and the file marks none"
        # A stand-in key shows whether anything else is wrong. It is not kept.
        alone.rows = [alone.rows[0] | {"mark": "x"}, *alone.rows[1:]]
    question, problems = question_store.read_block(written.block(alone))
    if question and not (problems or entry.doubt):
        entry.fingerprint = twins.fingerprint_question(question)
    if problems:
        what, expected = problems[0].what, problems[0].expected
        entry.refuse(f"{what[0].lower()}{what[1:]} Expected: {expected}")


def summary(entry: Entry) -> dict[str, Any]:
    """What is reported of a question. `type` is None if it cannot be imported."""
    options = dict(entry.written.options) if entry.is_ready else {}
    undecided = f"Not imported: {entry.doubt}. Pick its key in the import's preview."
    return {
        "type": options.pop("type", None),
        "prompt": entry.words,
        "problems": [undecided] if entry.doubt else entry.problems,
        "name": entry.name,
        "category": entry.category,
        "line": entry.line,
        "original_type": entry.original_type,
        "options": {name: value for name, value in options.items() if value},
        "answers": entry.written.rows if entry.is_ready else [],
    }
