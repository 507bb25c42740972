"""Rewrites a diagram's source where Mermaid would lose something. Every line keeps its number."""

import re
from collections.abc import Iterator
from datetime import UTC, datetime

FORMATTING = re.compile(r"<(b|i|u|em|strong|small|code)>(.*?)</\1>")
SCRIPT = re.compile(r"<(sub|sup)>([^<>\n]*)</\1>", re.IGNORECASE)
# Narrow letters, which any label may contain. `labels` turns what is between them into a script.
SUB, SUP, END = "\u1427", "\u141f", "\u1420"
ICON = re.compile(r"\bfa[bklrs]?:fa-([\w-]+)( *)")
THEME = re.compile(r"""\btheme(?=(?:Variables|CSS)["']? *:)""")
SETTINGS = re.compile(r"\A\s*---\n.*?\n---|%%\{.*?\}%%", re.DOTALL)
# In a sequence diagram, Mermaid takes every number sign for a comment. "C#" and "#3" are not one.
NUMBER_SIGN = re.compile(r"(?<=\S)#(?!\w+;)|#(?=\S)(?!\w+;)")
WITHOUT_WORDS = re.compile(r"\s*(?:#|%%|(?:rect|box|links?|properties)\b(?!\s*-)|acc[TD])")
COMMENT = re.compile(r"\S.*?\s#\s+(\S.*)")
TIMESTAMPS = re.compile(r"^([ \t]*dateFormat +)([Xx])[ \t]*$", re.MULTILINE)
NOT_A_TASK = re.compile(r"\s*(?:%%|(?:title|section|axisFormat|todayMarker|click|acc[TD]\w+)\b)")
TIMESTAMP = re.compile(r"\s*(\d{1,13}(?:\.\d+)?)\s*")
TIMESTAMP_S_MAX = 10**11

type Remark = tuple[int, str]  # with its line


def rewrite_source(source: str) -> str:
    source = SETTINGS.sub(lambda settings: THEME.sub("ignored", settings[0]), source)
    source = ICON.sub(lambda icon: "" if icon[2] else icon[1], FORMATTING.sub(r"\2", source))
    source = SCRIPT.sub(mark_script, source)
    lines = source.split("\n")
    for row, line in list_statements(source):
        if "sequenceDiagram" in source and not WITHOUT_WORDS.match(line):
            lines[row] = NUMBER_SIGN.sub("#35;", line)
        elif (unit := TIMESTAMPS.search(source)) and not NOT_A_TASK.match(line):
            lines[row] = write_dates(line, 1 if unit[2] == "X" else 1000)
    return TIMESTAMPS.sub(r"\1YYYY-MM-DDTHH:mm:ss.SSSZ", "\n".join(lines))


def list_statements(source: str) -> Iterator[tuple[int, str]]:
    """The rows that hold no settings."""
    bare = SETTINGS.sub(lambda settings: re.sub(".", " ", settings[0]), source)
    rows = enumerate(zip(source.split("\n"), bare.split("\n"), strict=True))
    return ((row, line) for row, (line, rest) in rows if line == rest)


def mark_script(script: re.Match[str]) -> str:
    start = SUB if script[1].lower() == "sub" else SUP
    return re.sub(r"\S+", rf"{start}\g<0>{END}", script[2])  # by word, because a label may wrap


def write_dates(task: str, per_second: int) -> str:
    """Mermaid reads a task's start as a year, or as 0, if it is a small number."""
    name, colon, details = task.partition(":")
    fields = details.split(",")
    for at in range(max(0, len(fields) - 2), len(fields)):
        number = TIMESTAMP.fullmatch(fields[at])
        if number and (seconds := float(number[1]) / per_second) < TIMESTAMP_S_MAX:
            fields[at] = datetime.fromtimestamp(seconds, UTC).isoformat(timespec="milliseconds")
    return name + colon + ",".join(fields)


def list_remarks(source: str) -> Iterator[Remark]:
    """What the picture leaves out."""
    for settings in SETTINGS.finditer(source):
        if theme := THEME.search(source, *settings.span()):
            line = source.count("\n", 0, theme.start()) + 1
            yield line, "The site chooses a diagram's theme, so this one is ignored."
    for row, statement in list_statements(source):
        if icon := ICON.search(statement):
            yield row + 1, f"A diagram cannot show icons, so “{icon[0].strip()}” is left out."
        has_words = "sequenceDiagram" in source and not WITHOUT_WORDS.match(statement)
        if has_words and (comment := COMMENT.search(statement)):
            lost = comment[1][:40]
            yield row + 1, f"“#” begins a comment, so “{lost}” is left out. “#35;” shows the sign."
