"""Recognises the format of a text, a Word file or a workbook, and calls its reader."""

import re
from collections.abc import Iterable, Sequence
from unicodedata import normalize

from lessons.conversion import separated, workbooks
from lessons.conversion.refusal import Refused
from lessons.exchange.entries import QUESTIONS_MAX, Bank
from lessons.exchange.informal import building, lines, tables, word_lines
from lessons.exchange.informal.lines import Line
from lessons.exchange.informal.lists import ListReader
from lessons.exchange.informal.tables import COLUMNS_MAX, Sheet
from lessons.exchange.readers import blackboard_text, gift
from lessons.pasting.html import visible

ROWS_MAX = 2 * QUESTIONS_MAX
SAMPLE_LENGTH = 100_000  # characters by which a text is recognised
GIFT_SIGN = re.compile(r"\{\s*+(?:[=~#]|(?:T|F|TRUE|FALSE)\s*+[#}])|^::|^\$CATEGORY", re.I | re.M)
WRAPPED = re.compile(r"\s*+```\w*+(.*)```\s*+", re.DOTALL)  # as a chat's answer is copied
QUOTED_MAX = 5


def read_text(text: str, bank: Bank) -> None:
    if max(text.count("\n"), text.count("\r")) > gift.LINES_MAX:
        raise Refused(f"The file has more than {gift.LINES_MAX:,} lines. Split it.")
    if text.count("```") == 2 and (wrapped := WRAPPED.fullmatch(text)):
        text = wrapped[1]
    sample = text[:SAMPLE_LENGTH]
    sheets = {sign: split_table(sample, sign) for sign in separated.list_separators(sample)}
    separator = max(sheets, key=lambda sign: rank_sheet(sheets[sign]))
    is_known, is_regular, _ = rank_sheet(sheets[separator])
    drafts = ListReader(list(lines.split_text(sample))).drafts
    listed = sum(bool(draft.choices[1:] or draft.keys) for draft in drafts)
    is_gift = "{" in text and len(GIFT_SIGN.findall(sample)) >= listed
    is_gift &= not is_regular or bool(GIFT_SIGN.search(sample)) or text.rstrip().endswith("}")
    is_numbered = bool(drafts) and is_regular and sheets[separator].usual_width < 3
    if is_known and (is_regular or not listed or sheets[separator].start == 0):
        read_sheets([split_table(text, separator)], bank)
    elif is_gift:
        read_gift(text, bank)
    elif is_regular and not (listed or is_numbered):
        read_sheets([split_table(text, separator)], bank)
    else:
        read_list(list(lines.split_text(text)), bank)


def rank_sheet(sheet: Sheet) -> tuple[bool, bool, int]:
    if not sheet.rows:
        return False, False, 0
    is_known = sheet.heading_index is not None or blackboard_text.recognise(sheet.rows)
    return is_known, sheet.is_regular, sheet.usual_width


def split_table(text: str, separator: str) -> Sheet:
    rows = separated.split_leniently(text, separator)
    return Sheet(rows=make_rows(rows), is_text=True)


def make_rows(rows: Iterable[separated.Row]) -> list[tables.Row]:
    return [
        [Line(clean_cell(cell), number) for cell in cells[:COLUMNS_MAX]]
        for (number, cells), _ in zip(rows, range(ROWS_MAX + 1), strict=False)
    ]


def clean_cell(text: str) -> str:
    return normalize("NFC", visible(separated.remove_colours(text))).strip()


def read_gift(text: str, bank: Bank) -> None:
    if "{" in text:
        bank.format = "GIFT"
        gift.read(text, bank)


def read_workbook(data: bytes, bank: Bank) -> None:
    worksheets = workbooks.read(data, ROWS_MAX, COLUMNS_MAX, as_typed=True)
    if sheets := [Sheet(name=name, rows=make_rows(rows)) for name, rows in worksheets]:
        read_sheets(sheets, bank)


def read_sheets(sheets: Sequence[Sheet], bank: Bank) -> None:
    if any(len(sheet.rows) > ROWS_MAX for sheet in sheets):
        raise Refused(f"The table has more than {ROWS_MAX:,} rows. Split it.")
    rows = [row for sheet in sheets for row in sheet.rows]
    if all(sheet.heading_index is None for sheet in sheets) and blackboard_text.recognise(rows):
        bank.format = "Blackboard text"
        blackboard_text.read(rows, bank)
    elif all(len(row) == 1 for row in rows):
        read_list(list(lines.read_pasted_markdown([row[0] for row in rows])), bank)
    else:
        bank.format = "Table"
        tables.read_sheets(sheets, bank)


def read_word(data: bytes, bank: Bank) -> None:
    paragraphs, sheets = word_lines.read_document(data, bank)
    read_list(list(lines.read_pasted_markdown(paragraphs)), bank)
    if sheets:
        tables.read_sheets(sheets, bank)
    bank.format = "Word"


def read_list(source: Sequence[Line], bank: Bank) -> None:
    reader = ListReader(source)
    is_aiken = all(draft.keys and draft.choices and not draft.number for draft in reader.drafts)
    bank.format = "Aiken" if is_aiken else "List"
    building.add_drafts(reader.drafts, bank, bank.layout.notation)
    if reader.drafts and (skipped := sorted(reader.skipped, key=lambda line: line.number)):
        quotes = [f"“{line.text[:60]}” (line {line.number})" for line in skipped[:QUOTED_MAX]]
        more = f", and {len(skipped) - QUOTED_MAX:,} more" if skipped[QUOTED_MAX:] else ""
        listed = ", ".join(quotes).replace(lines.EMBEDDED, "[picture, table or code]")
        bank.remark(f"Lines outside the questions were left out: {listed}{more}.")
