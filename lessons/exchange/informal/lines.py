"""Lines of text that keep their formatting when they are cut, because bold text can be a key."""

import re
from collections.abc import Iterable, Iterator, Sequence
from dataclasses import dataclass, replace
from html import escape
from itertools import groupby, pairwise, repeat
from textwrap import dedent

from lessons.content.text_limits import lines_of
from lessons.pasting.html import visible

EMBEDDED = "\ufffc"  # stands for a picture, a formula, a table or a block of code
FENCE = re.compile(r"\s*+```[^`]*$")
HEADING = re.compile(r"#{1,6} +")
MARKUP = re.compile(
    r"`(?P<code>[^`]++)`|(?<![\w*])\*\*(?!\s)(?P<strong>(?:[^*]|\*(?!\*))+)\*\*(?!\d)"
)
PASTED = re.compile(r"#{2,6} |(?:\S{1,4} ){0,2}\*\*[^*\s][^*]*+\*\*")
DECORATION = re.compile(
    r"[-=_*~]{3,}|(?:view|show) answer|(?:</?details>|<summary>.{0,80}</summary>|\s){1,5}", re.I
)


@dataclass(frozen=True, slots=True)
class Look:
    tags: frozenset[str] = frozenset()  # of HTML
    embedded: str = ""  # the HTML for which the character stands
    colour: str = ""  # of its highlighting


PLAIN = Look()
type Run = tuple[str, Look]


@dataclass(frozen=True, slots=True)
class Line:
    text: str
    number: int = 0
    looks: tuple[Look, ...] = ()  # one for each character, or none if all are plain
    indent: int = 0
    follows_gap: bool = False
    is_heading: bool = False

    def cut(self, start: int, end: int | None = None) -> Line:
        """Returns that part, without white space around it."""
        part = self.text[start:end]
        start += len(part) - len(part.lstrip())
        end = start + len(part.strip())
        return replace(self, text=self.text[start:end], looks=self.looks[start:end])

    def measure_share(self, tag: str) -> float:
        """Returns the share of its letters and digits that have this formatting."""
        pairs = zip(self.text, self.looks, strict=False)
        looks = [look for sign, look in pairs if sign.isalnum()] or self.looks
        return sum(tag in look.tags for look in looks) / max(1, len(looks))

    def list_runs(self) -> list[Run]:
        pairs = zip(self.text, self.looks or repeat(PLAIN), strict=False)
        runs = groupby(pairs, lambda pair: pair[1])
        return [("".join(sign for sign, _ in run), look) for look, run in runs]

    def write_html(self) -> str:
        """Drops emphasis that covers the whole line, since it could give away the key."""
        if not self.looks:
            return re.sub(r"\r\n?|\n", "<br>", escape(self.text, quote=False))
        dropped = {"mark", *(tag for tag in ("strong", "em", "u") if self.measure_share(tag) == 1)}
        parts = []
        for look, run in groupby(zip(self.text, self.looks, strict=True), lambda pair: pair[1]):
            html = "".join(look.embedded or escape(sign, quote=False) for sign, _ in run)
            for tag in sorted(look.tags - dropped):
                html = f"<{tag}>{html}</{tag}>"
            parts.append(html)
        return "".join(parts)


def join_runs(runs: Sequence[Run], number: int) -> Line:
    text = "".join(words for words, _ in runs)
    is_plain = all(look == PLAIN for _, look in runs)
    looks = () if is_plain else tuple(look for words, look in runs for _ in words)
    return Line(text, number, looks, indent=len(text) - len(text.lstrip())).cut(0)


def join_text(lines: Iterable[Line]) -> str:
    return " ".join(line.text for line in lines).strip()


def join_html(lines: Sequence[Line]) -> str:
    """Keeps the lines after the first as code, if their indentation means something."""
    rest = lines[1:]
    opens_block = any(
        above.text.endswith((":", "{")) and below.indent > above.indent
        for above, below in pairwise(rest)
    )
    if opens_block and not any(line.looks for line in rest):
        code = dedent("\n".join(" " * line.indent + line.text for line in rest))
        return f"{lines[0].write_html()}<pre>{escape(code)}</pre>"
    return "<br>".join(line.write_html() for line in lines if line.text)


def split_text(text: str) -> Iterator[Line]:
    """Yields the lines that have text. It reads Markdown's headings, bold text and code."""
    follows_gap = False
    source = enumerate(lines_of(visible(text)), 1)
    for number, written in source:
        if FENCE.match(written):
            yield join_runs([(EMBEDDED, Look(embedded=read_code(source)))], number)
        elif not written.strip() or DECORATION.fullmatch(written.strip()):
            follows_gap = True
        else:
            heading = HEADING.match(written)
            words = written[heading.end() :] if heading else written.removeprefix("> ")
            line = join_runs(list(read_markup(words, PLAIN)), number)
            yield replace(line, follows_gap=follows_gap, is_heading=bool(heading))
            follows_gap = False


def read_pasted_markdown(lines: Sequence[Line]) -> Iterator[Line]:
    """Reads the headings, bold text and code of Markdown that was pasted into a document."""
    is_markdown = any(PASTED.match(line.text) for line in lines)
    for line in lines:
        if not is_markdown or line.measure_share("code"):
            yield line
        elif not DECORATION.fullmatch(line.text):
            heading = HEADING.match(line.text)
            rest = line.cut(heading.end()) if heading else line
            read = join_runs([run for part in rest.list_runs() for run in read_markup(*part)], 0)
            is_heading = line.is_heading or bool(heading)
            yield replace(line, text=read.text, looks=read.looks, is_heading=is_heading)


def read_code(source: Iterator[tuple[int, str]]) -> str:
    code = []
    for _, written in source:
        if FENCE.match(written):
            break
        code.append(escape(written))
    return "<pre>" + "\n".join(code) + "</pre>"


def read_markup(text: str, look: Look) -> Iterator[Run]:
    end = 0
    for match in MARKUP.finditer(text):
        yield text[end : match.start()], look
        if match["code"]:
            yield match["code"], Look(look.tags | {"code"})
        else:
            yield from read_markup(match["strong"], Look(look.tags | {"strong"}))
        end = match.end()
    yield text[end:], look
