"""A question on its way in from a bank, and its texts on their way to Markdown."""

import base64
import re
from collections import defaultdict
from collections.abc import Callable, Iterator
from contextlib import contextmanager
from dataclasses import dataclass, field
from decimal import DecimalException
from functools import cached_property
from html import escape, unescape
from pathlib import PurePosixPath
from unicodedata import normalize
from urllib.parse import unquote

import msgspec
from markdown_it import MarkdownIt

from labs.charsets import Guess
from labs.markdown_parsers import read_deep_blocks, warm_up
from lessons.conversion import progress
from lessons.conversion.refusal import Refused
from lessons.pasting.html import CROP, describe_missing, to_markdown, visible
from lessons.questions.written import Written, one_line

TEXT_MAX = 20_000  # characters of one text, without its embedded pictures
QUESTIONS_MAX = 2_000
ALL_TEXTS_MAX = 4_000_000  # characters; the time to convert them is what this limits
TEXT_MIN = 100  # what a shorter text counts as
NAME_MAX = 200
REMARKS_MAX = 200
DATA_URL = re.compile(r"data:[\w/+.-]+;base64,([A-Za-z0-9+/=\s]+)")
# As in CommonMark, a fence that is never closed reaches to the end.
FENCED = re.compile(r"^(`{3,}+)[^`\n]*+\n(.*?)(?:^\1$|\Z)", re.MULTILINE | re.DOTALL)
CODE = re.compile(r"(?<!`)(`++)[^`]*+\1")
BLOCKS = re.compile(r"^(```|\||- |\d+\. |#)", re.MULTILINE)
NOTHING_TO_CONVERT = re.compile(r"(?!\d+\.$)[^\W_]+(?:[,?!]? [^\W_]+)*[.?!]?")
DISPLAYED = re.compile(r"^\$(\$[^$\n]+\$)\$$", re.MULTILINE)
ESCAPED_TAG = re.compile(r"&lt;(?:!--|(?:/?p|/(?:div|span|em|strong|[biu]|su[bp]|li)|br ?/?)&gt;)")
OWN_LINK = re.compile(r"<a\b[^<>]*href=[\"'](?!https?:|mailto:|#|[\"'])", re.IGNORECASE)
# Moodle's Markdown may contain HTML and LaTeX, and a lesson's may not.
BEYOND_MARKDOWN = re.compile(r"</\w+>|<(?:br|img)\b|\\\(|\\\\\[|\$\$")
LATEX = re.compile(
    r"\\?(\\\((?:(?!\\\().)+?)\\?(\\\))|\\(\\\[(?:(?!\\\[).)+?)\\(\\\])|(\$\$[^$]+\$\$)"
)
BLACKBOARD_ID = re.compile(r"xid-\d+_\d+")  # in a picture's address and in its file's name
WITH_HTML = MarkdownIt("commonmark").enable("table")
read_deep_blocks(WITH_HTML)
warm_up(WITH_HTML)
PICTURE = re.compile(r"!\[([^\[\]]*)\]\(([^()\s]++)[^()]*+\)")


class NotUnderstood(ValueError):
    """Why one question cannot be imported. The others still can."""


class Layout(msgspec.Struct, kw_only=True):
    """Says how to read a table. Whatever is empty is recognised from the file."""

    roles: list[str] = []  # for each column, one of `informal.columns.ROLES`
    has_headings: bool = True
    notation: str = ""  # one of `informal.keys.NOTATIONS`
    encoding: str = ""  # of any text, one of `charsets.CHOICES`


@dataclass(kw_only=True)
class Bank:
    """`keep` stores a picture under a name like the given one, and returns the name it got."""

    keep: Callable[[bytes, str], str]
    files: dict[str, bytes] = field(default_factory=dict)  # those of its archive, by path
    entries: list[Entry] = field(default_factory=list)
    remarks: list[str] = field(default_factory=list)  # about the file as a whole
    format: str = ""
    characters: int = 0  # of the texts that were converted
    categories: dict[str, str] = field(default_factory=dict)  # the path of each, by its name
    layout: Layout = field(default_factory=Layout)
    samples: list[list[str]] = field(default_factory=list)  # of a table: each column's first cells
    needs_notation: bool = False  # some keys are unclear until the layout has a notation
    guess: Guess | None = None  # about the encoding

    @property
    def needs_columns(self) -> bool:
        return bool(self.samples) and "question" not in self.layout.roles

    def require_room(self, count: int) -> None:
        if len(self.entries) + count > QUESTIONS_MAX:
            raise Refused(f"The file has more than {QUESTIONS_MAX:,} questions. Split it.")

    def remark(self, text: str) -> None:
        if len(self.remarks) < REMARKS_MAX and text not in self.remarks:
            self.remarks.append(text)

    @cached_property
    def paths_by_name(self) -> dict[str, list[str]]:
        """Shortest first, so that a path is not mistaken for the end of a longer one."""
        paths = defaultdict(list)
        for path in sorted(self.files, key=len):
            paths[PurePosixPath(path).name].append(path)
            if (stored := BLACKBOARD_ID.search(path)) and not path.endswith(".xml"):
                paths[stored[0]].append(path)
        return paths

    @contextmanager
    def entry(self, *, line: int, category: str, kind: str = "") -> Iterator[Entry]:
        """The next question. What its reader does not understand becomes its problem."""
        self.require_room(1)
        progress.report(f"Reading question {len(self.entries) + 1:,}")
        made = Entry(
            bank=self, line=line, category=category[:NAME_MAX], original_type=kind[:NAME_MAX]
        )
        self.entries.append(made)
        try:
            yield made
        except NotUnderstood as error:
            made.refuse(str(error))
        except DecimalException:
            made.refuse("one of its numbers is too large.")


@dataclass(slots=True, kw_only=True)
class Entry:
    bank: Bank = field(repr=False)
    line: int
    category: str
    original_type: str
    name: str = ""
    written: Written = field(default_factory=lambda: Written(options={"type": "", "points": "1"}))
    pick: int = 0  # how many questions of its pool are asked
    files: dict[str, bytes] = field(default_factory=dict)  # embedded in the question, by name
    problems: list[str] = field(default_factory=list)
    is_refused: bool = False
    words: str = ""  # the prompt as plain text
    fingerprint: str = ""  # as its twins have it, unless its key is in doubt
    key_source: str = "the file"  # how its key was found
    doubt: str = ""  # why the instructor has to pick its key

    @property
    def is_ready(self) -> bool:
        return not (self.is_refused or self.doubt)

    def note(self, change: str) -> None:
        if change not in self.problems:
            self.problems.append(change)

    def mark_missing(self, what: str) -> str:
        """The words that stand in the place of something that is left out."""
        self.note(describe_missing(what))
        return f"(Missing {what})"

    def refuse(self, why: str) -> None:
        self.is_refused, self.problems = True, [f"Not imported: {why}"]
        self.doubt = ""

    def admit(self, text: str) -> None:
        """Counts a text that is about to be converted against the limits."""
        size = len(DATA_URL.sub("", text))
        if size > TEXT_MAX:
            raise NotUnderstood(f"one of its texts has more than {TEXT_MAX:,} characters.")
        self.bank.characters += max(size, TEXT_MIN)
        if self.bank.characters > ALL_TEXTS_MAX:
            raise Refused(f"The file has more than {ALL_TEXTS_MAX:,} characters of text. Split it.")

    def from_plain(self, text: str) -> str:
        return self.from_html(plain_to_html(text))

    def from_html(self, html: str) -> str:
        if not html.strip() or (len(html) < 200 and NOTHING_TO_CONVERT.fullmatch(html.strip())):
            return html.strip()
        self.admit(html)
        if re.search(r"(?i)<script\b", html):
            self.note("Its embedded script element was left out.")
        if re.search(r"class=[\"']multilang|\{mlang ", html):
            self.note("Its text is in several languages, and students now see all of them.")
        if (tag := ESCAPED_TAG.search(html)) and not re.search("<(?:code|pre)", html):
            self.note(f"Students will see HTML such as {unescape(tag[0])} as text.")
        if OWN_LINK.search(html):
            self.note("A link to a file or a page of the other system became plain text.")
        try:
            converted = to_markdown(f"<div>{html}</div>", self.picture)
        except Refused as error:
            raise NotUnderstood("its text is too long or too complex for a lesson.") from error
        for remark in converted.remarks:
            self.note(remark)
        return converted.text

    def from_markdown(self, text: str) -> str:
        def stored(found: re.Match[str]) -> str:
            try:
                return f"![{found[1]}](media:{self.picture(found[2])})"
            except Refused as error:
                self.note(f"A picture is missing, and its place is marked. {error}")
                return "(Missing picture)"

        self.admit(text)
        if BEYOND_MARKDOWN.search(CODE.sub("", text)):
            return self.from_html(WITH_HTML.render(LATEX.sub(protect, text)))
        return PICTURE.sub(stored, visible(text).strip())

    def picture(self, source: str) -> str:
        """Raises Refused. Nothing is ever fetched from another site."""
        if embedded := DATA_URL.fullmatch(source):
            return self.bank.keep(decoded(embedded[1]), "picture")
        address, is_from_word, crop = source.partition(CROP)
        if is_from_word and address in self.bank.files:
            if crop.strip("0.,"):
                self.note("A picture that Word crops is now shown whole. Check what it reveals.")
            return self.bank.keep(self.bank.files[address], "picture")
        if (stored := BLACKBOARD_ID.search(source)) and stored[0] in self.bank.paths_by_name:
            return self.bank.keep(self.bank.files[self.bank.paths_by_name[stored[0]][0]], "picture")
        if re.match("(https?:)?//", source):
            raise Refused(f"It is on another site: {source[:120]}")
        path = re.sub(
            r"^[@$][^/]*/", "", normalize("NFC", unquote(source.partition("?")[0]))
        ).lstrip("/")
        name = PurePosixPath(path).name
        same_name = self.bank.paths_by_name.get(name, ())
        paths = (one for one in same_name if f"/{one}".endswith(f"/{path}"))
        own = self.files.get(path) or self.files.get(name)
        data = own or self.bank.files.get(next(paths, ""))
        if not data:
            raise Refused(f"The bank does not contain {name[:120] or 'it'}.")
        return self.bank.keep(data, name)

    def flat(self, markdown: str) -> str:
        """For answers and feedback, which have one line each."""
        if "\n" in markdown and BLOCKS.search(markdown):
            self.note("A list, table or code block in an answer or its feedback became one line.")
        inline = FENCED.sub(lambda found: f"`` {one_line(found[2])} ``", markdown)
        if "\n" in inline:
            inline = DISPLAYED.sub(r"\1", inline)
        return one_line(inline.replace("\\\n", "\n"))


def plain_to_html(text: str) -> str:
    return re.sub(r"\r\n?|\n", "<br>", escape(text.strip(), quote=False))


def protect(formula: re.Match[str]) -> str:
    """Writes its signs as entities, in which Markdown finds no markup."""
    return re.sub(r"[^\w ]|_", lambda sign: f"&#{ord(sign[0])};", "".join(formula.groups("")))


def decoded(text: str) -> bytes:
    """Empty if it is not Base64."""
    try:
        return base64.b64decode(text)
    except ValueError:
        return b""
