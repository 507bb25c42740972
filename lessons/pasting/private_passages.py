"""Finds the private passages in a lesson's Markdown, and how far each reaches.

| Begins with | Reaches to |
|---|---|
| a heading | the next heading of its level |
| a label on a line by itself | the next heading, rule, exercise or numbered question |
| a label before its text | the end of its paragraph, with the code or the list that it leads to |
| “Solution:” or “Answer:” in an exercise | the next heading, question or label |
| a label that opens an item or a quotation | the end of that |
| a comment that opens a listing | the end of its outputs |
| a cell of a table | the end of its row, or of its column |
| the mark on a right choice | the end of the mark |
| a slide's title, or a label on it | its last step, and the slides that say they continue it |

Where that end is a guess, each paragraph is cut by itself, so that it can come back alone.
"""

import re
from bisect import bisect_right
from collections.abc import Collection, Iterator, Sequence
from itertools import pairwise

from markdown_it import MarkdownIt
from markdown_it.tree import SyntaxTreeNode as Block
from mdit_py_plugins.colon_fence import colon_fence_plugin
from mdit_py_plugins.dollarmath import dollarmath_plugin
from mdit_py_plugins.footnote import footnote_plugin

from labs.markdown_parsers import read_deep_blocks, warm_up
from lessons.content.text_limits import PARAGRAPH_MAX
from lessons.pasting import private_choices as choices
from lessons.pasting import private_titles as titles
from lessons.pasting.omissions import Cut, Omission
from lessons.pasting.private_titles import Asked

MARKUP = re.compile(r"\\(.)|\*+|\b_+(?=[^\W_])|(?<=[^\W_])_+\b|~~|\]\([^()]*+\)|\{#[\w-]+\}$")
CODE = re.compile(r"(?<![`\\])(`++)[^`]*+\1")
LINE_START = re.compile(r"(?:[ \t>]|[-+*] |\d{1,9}[.)] )*+")
LINE = re.compile(r"(?!\\?$).+?(?=\\?$)", re.MULTILINE)  # without the backslash that breaks it
SENTENCE_GAP = re.compile(
    r"\\?\n[ \t>]*+|(?:(?<=[.?!)])|(?<=[.?!]\*)|(?<=[.?!]\*\*)) +| (?=\*+\w|\(|\\\[)"
    r"| (?=\[[^\[\]]*+\](?![(\[]))"
)
BOLD_LINE = re.compile(r"\*\*(?!\**(?:[Ss]tep|[Pp]art|[Cc]ase|\(?\w\)))[^*\n]*[^*\n:]\*\*")
BOLD_LEAD = re.compile(r"(\*{1,3})([^*\n]+)\1 +(?![a-z])")
SLIDE = re.compile(r"!\[(?P<words>(?:\\.|[^\\\]])*+)\]\(media:slide-")
CAPTION = re.compile(r'!\[(?:\\.|[^\\\]])*+\]\([^\s()]++ "(.*)"\)')
SENTENCE = re.compile(r"(?<=[.!?;。]) |(?<=:) (?=\w+:)")
PLURAL = re.compile(r"(?:answer|solution|note)s\b|key|scheme|guide", re.IGNORECASE)
ANSWER_COLUMN = re.compile(r"answer|key|notes?\b", re.IGNORECASE)
OWN_TEXT = re.compile(r"\n|[:：–—] ?\w| - \w")
TEX_TITLE = re.compile(
    r"(?<!\\)\\++(?:(?P<part>begin|(?:sub)*section)|paragraph|text..)\W{0,2}\{([^{}]*?)[.:]?\}"
)
COMMENT = re.compile(r"(?:#+|//+|--|%+|/\*) *(?:@title +)?(.*)")
REGION = re.compile(r"^[^\w\n]*+BEGIN SOLUTION", re.MULTILINE)
REPLY = re.compile(r"A(?::| ?\d+[.:)])")
LETTER_LABEL = re.compile(r"\b([ABQ])\d*\**:")
NEXT_POINT = re.compile(r"(?:(?:First|Second|Third)(?:ly)?|Therefore|Thus|Hence),")
ORDINAL = re.compile(r"\(?(?:(\d{1,3})[.)]|([a-h])\)) ")
OUTPUT = "*Output:*"  # as a notebook's reader writes it
CONTENT = ("paragraph", "ordered_list", "table", "blockquote")
BAR = re.compile(r"(?<!\\)\|")
LOOKAHEAD = 200  # characters in which a label is looked for


def build_parser() -> MarkdownIt:
    parser = MarkdownIt("commonmark", {"html": False}).enable("table").use(colon_fence_plugin)
    parser.use(dollarmath_plugin, allow_labels=False, allow_blank_lines=False)  # as in a lesson
    parser.use(footnote_plugin, inline=False, move_to_end=False)
    read_deep_blocks(parser)
    return warm_up(parser.disable(["inline", "text_join"]))


PARSER = build_parser()


def read_words(markdown: str) -> str:
    markdown = TEX_TITLE.sub(r"\2:", markdown)
    return MARKUP.sub(lambda sign: sign[1] or "", markdown.replace("\\\n", "\n")).strip()


def get_content(block: Block) -> str:
    """The Markdown of a heading, a paragraph or a cell."""
    return block.children[0].content if block.type in ("heading", "paragraph", "th", "td") else ""


def get_rows(block: Block) -> tuple[int, int]:
    return block.map or (0, 0)


def is_lone_label(markdown: str, asked: Asked = Asked.JUST) -> bool:
    """Whether it has no text of its own, as "**Solution:**" has none."""
    words = read_words(markdown[:LOOKAHEAD])
    is_sentence = words.endswith(".") and not markdown.startswith("*") and " " in words
    is_label = words.endswith(":") or markdown[0:1] == markdown[-1:] == "*"
    reason = titles.judge_name(words, asked if is_label else None)
    return bool(reason) and not (OWN_TEXT.search(words) or is_sentence)


def judge_start(markdown: str, asked: Asked) -> str:
    """Returns the reason if the first line begins with a label, or is one."""
    line = markdown[:LOOKAHEAD].partition("\n")[0].removesuffix("\\")
    words, bold = read_words(line), BOLD_LEAD.match(line)
    if bold and titles.BLANK.fullmatch(read_words(line[bold.end() :])):
        return ""
    if BOLD_LINE.fullmatch(line):
        return titles.judge_label(words, asked) or titles.judge_title(words, asked)
    return (
        titles.judge_label(words, asked)
        or (titles.judge_name(words, asked) if is_lone_label(line, asked) else "")
        or (titles.judge_name(read_words(bold[2]), asked) if bold else "")
    )


def name_exercise(markdown: str) -> str:
    """Returns "exercise 2" if the text begins so, or else ""."""
    found = titles.EXERCISE_START.match(read_words(markdown[:LOOKAHEAD]))
    return found[0].lower() if found else ""


class Screener:
    """`page_ids` are those of headings that their author has already ticked."""

    def __init__(self, text: str, page_ids: Collection[str] = (), title: str = "") -> None:
        self.text, self.lines = text, text.split("\n")
        self.ticked = tuple(f"{{#{id}}}" for id in page_ids)
        self.starts = [0, *(line_end.end() for line_end in re.finditer("\n", text)), len(text) + 1]
        self.follows_question = False
        self.has_question = bool(titles.OF_WORK.search(title))
        self.is_motivating = False  # under "The problem", whose questions the lecture answers
        self.is_among_choices = False  # nothing but choices has followed the question
        self.exercise = ""  # the name of the one that the text is in
        self.exercises: set[str] = set()  # that were set so far
        self.is_in_key = False  # after a slide such as "Solutions", which may open a part
        self.last_slide = ("", "")  # its title, and the reason if it was cut

    @property
    def asked(self) -> Asked:
        return Asked.JUST if self.follows_question else Asked(self.has_question)

    def find_cuts(self) -> list[Cut]:
        """In order, and without overlaps."""
        cuts: list[Cut] = []
        for cut in self.screen_blocks(Block(PARSER.parse(self.text)).children):
            start = max(cut.start, cuts[-1].end) if cuts else cut.start
            is_whole = start == cut.start
            cuts.append(cut if is_whole else self.cut(start, cut.end, cut.omission.reason))
        return cuts

    def cut(self, start: int, end: int, reason: str, replaces: str = "") -> Cut:
        source = self.text[start:end]
        return Cut(start, end, Omission(reason=reason, source=source, replaces=replaces))

    def cut_rows(self, first: int, stop: int, reason: str) -> Cut:
        """With the gap above them, unless the next row needs that, as a list's second item does."""
        while stop > first + 1 and not self.lines[stop - 1].strip(" >"):
            stop -= 1
        is_joined = stop < len(self.lines) and self.lines[stop].strip()
        is_first = first and not self.lines[first - 1].strip()
        while first and not self.lines[first - 1].strip(" >") and not (is_joined and is_first):
            first -= 1
        return self.cut(max(0, self.starts[first] - 1), self.starts[stop] - 1, reason)

    def cut_passage(self, blocks: Sequence[Block], reason: str) -> Iterator[Cut]:
        """A key or notes for staff stay whole under their heading, since they have a clear end."""
        if not blocks:
            return
        is_single = reason == titles.ANSWERS and not PLURAL.search(get_content(blocks[0]))
        is_guess = blocks[0].type != "heading" or is_single
        starts = [
            n
            for n, (above, block) in enumerate(pairwise(blocks), 1)
            if is_guess
            and stands_alone(block, above)
            and not self.lines[get_rows(block)[0] - 1].strip(" >")
        ]
        for first, stop in pairwise([0, *starts, len(blocks)]):
            yield self.cut_rows(get_rows(blocks[first])[0], get_rows(blocks[stop - 1])[1], reason)

    def screen_blocks(self, blocks: Sequence[Block]) -> Iterator[Cut]:
        at = 0
        while at < len(blocks):
            block = blocks[at]
            reason, stop = self.judge_block(blocks, at)
            if reason:
                yield from self.cut_passage(blocks[at:stop], reason)
                self.follows_question &= block.type != "heading"
            elif SLIDE.match(get_content(block)):
                yield from self.screen_slide(block)
            elif block.type == "table":
                yield from self.screen_table(block)
            elif block.type == "heading":
                self.note_question(get_content(block), is_new_topic=True)
            elif block.type == "paragraph":
                self.note_question(get_content(block), is_new_topic=False)
                cuts = list(self.screen_sentences(block))
                yield from sorted([*cuts, *self.screen_choices(block, cuts)], key=lambda c: c.start)
                if cuts and self.is_open_answer(cuts[-1], block):
                    stop = find_paragraph_end(blocks, at, is_long=True)
                    yield from self.cut_passage(blocks[at + 1 : stop], titles.ANSWERS)
            else:
                yield from self.screen_blocks(block.children)
            at = stop

    def note_question(self, markdown: str, is_new_topic: bool) -> None:
        if is_new_topic:
            title = titles.ORNAMENT.sub("", read_words(markdown[:LOOKAHEAD]))
            self.is_motivating = bool(titles.MOTIVATING.match(title))
        is_rhetorical = self.is_motivating and not name_exercise(markdown)
        is_asking = bool(titles.ASKING.search(markdown)) and not is_rhetorical
        self.has_question |= is_asking
        self.follows_question = is_asking or (self.follows_question and not is_new_topic)
        if is_new_topic:
            self.is_among_choices = is_asking
        names = filter(None, map(name_exercise, markdown.split("\n")))
        self.exercise = next(names, "" if is_new_topic else self.exercise)
        self.exercises.update(filter(None, [name_exercise(markdown)]))

    def judge_in_context(self, markdown: str, offset: int) -> str:
        """Elsewhere "Grading:" is part of a syllabus, and "A:" is a choice if "B:" follows."""
        words = read_words(markdown[:LOOKAHEAD].partition("\n")[0])
        if (self.exercise or self.follows_question) and titles.GRADING.match(words):
            return titles.STAFF_NOTES
        if self.follows_question and titles.TELLING.match(words):
            return titles.ANSWERS
        if self.exercise.startswith("q") and (reply := REPLY.match(words)):
            is_choice = LETTER_LABEL.findall(self.text, offset, offset + LOOKAHEAD)[1:2] == ["B"]
            is_blank = titles.BLANK.fullmatch(words[reply.end() :].strip())
            return "" if is_choice or is_blank else titles.ANSWERS
        line = self.lines[bisect_right(self.starts, offset) - 1][:LOOKAHEAD]
        if self.follows_question and choices.is_choice(line) and not name_exercise(markdown):
            markdown = choices.AFTER_QUESTION.sub("", markdown[:LOOKAHEAD].partition("\n")[0])
        return judge_start(markdown, self.asked)

    def is_open_answer(self, cut: Cut, paragraph: Block) -> bool:
        """Whether it ends the paragraph of an exercise, and so may go on below it."""
        is_last = cut.end == self.starts[get_rows(paragraph)[1]] - 1
        is_aside = cut.omission.source.lstrip(" \\\n").startswith(("(", "["))
        is_answer = cut.omission.reason == titles.ANSWERS
        return bool(self.exercise) and is_answer and is_last and not is_aside

    def judge_block(self, blocks: Sequence[Block], at: int) -> tuple[str, int]:
        """Returns the reason if a passage begins with this block, and the index after its end."""
        block, content = blocks[at], get_content(blocks[at])
        if block.type == "heading" and not content.endswith(self.ticked):
            if reason := titles.judge_title(read_words(content), self.asked):
                return reason, self.find_section_end(blocks, at)
        elif block.type == "paragraph" and not SLIDE.match(content):
            if caption := CAPTION.fullmatch(content):
                return titles.judge_title(read_words(caption[1]), self.asked), at + 1
            if reason := self.judge_in_context(content, self.starts[get_rows(block)[0]]):
                is_title = BOLD_LINE.fullmatch(content) and not OWN_TEXT.search(content)
                if is_title or is_lone_label(content) or is_tex_part(content):
                    return reason, self.find_section_end(blocks, at)
                if not self.has_next_exercise(block):
                    is_long = bool(self.exercise) and reason == titles.ANSWERS
                    return reason, find_paragraph_end(blocks, at, is_long)
        elif block.type == "fence" and (reason := judge_code(block.content)):
            return reason, find_outputs_end(blocks, at)
        elif block.type in ("blockquote", "list_item") and block.children:
            reason, stop = self.judge_block(block.children, 0)
            is_titled = BOLD_LINE.fullmatch(get_content(block.children[0]))
            is_box = block.type == "blockquote"
            if reason and (is_box or not is_titled or stop == len(block.children)):
                return reason, self.find_quotation_end(blocks, at) if is_box else at + 1
        return "", at + 1

    def find_section_end(self, blocks: Sequence[Block], at: int) -> int:
        ends = (n for n in range(at + 1, len(blocks)) if self.ends_section(blocks, at, n))
        return next(ends, len(blocks))

    def ends_section(self, blocks: Sequence[Block], at: int, stop: int) -> bool:
        """A key repeats the names of the exercises, but a single solution ends at the next one."""
        first, block, is_second = blocks[at], blocks[stop], stop == at + 1
        title, content = get_content(first), get_content(block)
        exercise, is_key = name_exercise(content), PLURAL.search(title[:LOOKAHEAD])
        if block.type == "footnote_reference" or SLIDE.match(content):
            return True
        if exercise in self.exercises and (is_key or is_second):
            return False
        if is_tex_part(title):
            return is_tex_part(content) or "\\end{" in get_content(blocks[stop - 1])
        if not (is_key or is_second) and is_next_question(blocks, at, stop):
            return True
        if block.type == "heading" and first.type == "heading":
            return block.tag <= first.tag
        if block.type == "heading":  # which is what a short answer in plain text is taken for
            return not is_second or bool(titles.ASKING.search(content))
        if exercise and self.exercises and exercise not in self.exercises:
            return not (is_key or is_second)
        is_lower_title = not is_second and BOLD_LINE.fullmatch(content)
        return first.type != "heading" and bool(block.type == "hr" or is_lower_title)

    def find_quotation_end(self, blocks: Sequence[Block], at: int) -> int:
        """A long one was divided into several."""
        stop = at + 1
        while stop < len(blocks) and blocks[stop].type == "blockquote":
            first, last = get_rows(blocks[stop - 1])[0], get_rows(blocks[stop])[1]
            if self.starts[last] - self.starts[first] < PARAGRAPH_MAX * 0.9:
                break
            stop += 1
        return stop

    def list_sentences(self, paragraph: Block) -> list[tuple[int, int]]:
        """For each sentence or line, the offsets of the gap before it and of its first sign."""
        first, stop = get_rows(paragraph)
        prefix = LINE_START.match(self.lines[first])
        start = self.starts[first] + (prefix.end() if prefix else 0)
        text = CODE.sub(lambda code: "x" * len(code[0]), self.text[start : self.starts[stop] - 1])
        gaps = SENTENCE_GAP.finditer(text)
        return [(start, start), *((start + gap.start(), start + gap.end()) for gap in gaps)]

    def has_next_exercise(self, paragraph: Block) -> bool:
        starts = [start for _, start in self.list_sentences(paragraph)[1:]]
        is_key = PLURAL.search(get_content(paragraph).partition(":")[0][:LOOKAHEAD])
        return not is_key and any(self.begins_exercise(start) for start in starts)

    def begins_exercise(self, offset: int) -> bool:
        return bool(name_exercise(self.text[offset : offset + LOOKAHEAD]))

    def screen_sentences(self, paragraph: Block) -> Iterator[Cut]:
        """A question and its answer often share a paragraph, or do so once lines are joined."""
        sentences, end = self.list_sentences(paragraph), self.starts[get_rows(paragraph)[1]] - 1
        at = 0
        while at < len(sentences):
            gap, start = sentences[at]
            ahead, at = self.text[start : min(end, start + LOOKAHEAD)], at + 1
            is_line = gap == start or "\n" in self.text[gap:start]
            is_labelled = is_line or re.match(r"[^.?!\n]{1,60}[:：]|\**A\d", ahead)
            if not (reason := is_labelled and self.judge_in_context(ahead, start)):
                continue
            if aside := re.match(r"\([^()]*\)|\\?\[[^\[\]]*\](?!\()", ahead):
                yield self.cut(gap, start + aside.end(), reason)
                while at < len(sentences) and sentences[at][1] < start + aside.end():
                    at += 1
                continue
            while at < len(sentences) and not self.begins_exercise(sentences[at][1]):
                at += 1
            stop = sentences[at][gap == start] if at < len(sentences) else end
            yield self.cut(gap, stop, reason)

    def screen_choices(self, paragraph: Block, cuts: Sequence[Cut]) -> Iterator[Cut]:
        """In what these cuts leave of the paragraph."""
        first, stop = get_rows(paragraph)
        starts = [self.starts[first], *(cut.end for cut in cuts)]
        ends = [*(cut.start for cut in cuts), self.starts[stop] - 1]
        for start, end in zip(starts, ends, strict=True):
            for line in LINE.finditer(self.text, start, end):
                is_asking = bool(titles.ASKING.search(line[0]))
                self.is_among_choices = is_asking or (
                    self.is_among_choices and choices.is_choice(line[0])
                )
                bare = choices.remove_marks(line[0], self.is_among_choices)
                if bare != line[0]:
                    yield self.cut(*line.span(), choices.MARKED, replaces=bare)

    def screen_slide(self, paragraph: Block) -> Iterator[Cut]:
        """Each row is a step, whose description begins with the title or with what it adds."""
        first, stop = get_rows(paragraph)
        asked = self.asked
        last_title, last_reason = self.last_slide
        for row in range(first, stop):
            if not (step := SLIDE.match(self.lines[row])):
                break
            words = read_words(step["words"])
            title, *others = SENTENCE.split(words)
            subject = titles.CONTINUED.sub("", title[:LOOKAHEAD])
            is_continued = subject != title[:LOOKAHEAD] and last_title.startswith(subject)
            is_repeated = self.is_in_key and name_exercise(title) in self.exercises
            reason = titles.ANSWERS if is_repeated else titles.judge_title(title, asked)
            reason = reason or (last_reason if is_continued else "")
            if row == first:
                self.last_slide = (last_title if is_continued else title, "")
                self.is_in_key = is_repeated or bool(reason and PLURAL.search(title))
                self.note_question(words, is_new_topic=True)
                self.follows_question &= not reason
            asked = self.asked
            labels = (judge_slide_line(line, asked) for line in others)
            if reason := reason or next(filter(None, labels), ""):
                self.last_slide = (self.last_slide[0], reason)
                yield self.cut_rows(row, stop, reason)
                break

    def screen_table(self, table: Block) -> Iterator[Cut]:
        first, stop = get_rows(table)
        head, *body = (
            [get_content(cell) for cell in row.children]
            for part in table.children
            for row in part.children
        )
        if columns := find_answer_columns(head):
            rows = (drop_cells(line, columns) for line in self.lines[first:stop])
            start, end = self.starts[first], self.starts[stop] - 1
            yield self.cut(start, end, titles.ANSWERS, replaces="\n".join(rows))
        elif reason := judge_row(head, is_head=True):
            yield self.cut_rows(first, stop, reason)
        else:
            for row, cells in enumerate(body, first + 2):
                if reason := judge_row(cells, is_head=False):
                    yield self.cut_rows(row, row + 1, reason)


def find_paragraph_end(blocks: Sequence[Block], at: int, is_long: bool) -> int:
    """After a labelled paragraph come its code, its formulas, and what its colon announces."""
    stop, has_list = at + 1, False
    while stop < len(blocks):
        block, above = blocks[stop], read_words(get_content(blocks[stop - 1]))
        is_shown = block.type in ("fence", "code_block", "math_block", "bullet_list")
        is_announced = above.endswith((":", ",")) and block.type not in ("heading", "hr")
        goes_on = blocks[stop - 1].type != "paragraph" and get_content(block)[:1].islower()
        is_next_item = block.attrs.get("start", 1) != 1 and not has_list  # of the questions
        has_list |= block.type == "ordered_list"
        if not (
            is_shown
            or is_announced
            or NEXT_POINT.match(get_content(block))
            or (is_long and not is_next_item and not begins_topic(block))
            or (goes_on and block.type == "paragraph")
        ):
            break
        stop += 1
    return stop


def list_ordinals(block: Block) -> range:
    """The numbers of its items, or the number or letter with which it begins."""
    if block.type == "ordered_list":
        start = int(block.attrs.get("start", 1))
        return range(start, start + len(block.children))
    if not (found := ORDINAL.match(read_words(get_content(block)[:LOOKAHEAD]))):
        return range(0)
    number = int(found[1]) if found[1] else ord(found[2])
    return range(number, number + 1)


def is_next_question(blocks: Sequence[Block], at: int, stop: int) -> bool:
    """Whether this block goes on with a numbering that the solution at `at` has not begun."""
    own = list_ordinals(blocks[stop])
    if not own or own[0] in (1, ord("a")):
        return False
    return not any(own[0] - 1 in list_ordinals(block) for block in blocks[at:stop])


def stands_alone(block: Block, above: Block) -> bool:
    """Code, lists and outputs belong to the text above them, and a label to what it announces."""
    content, lead = get_content(block), get_content(above)
    if above.type == "heading" or is_lone_label(lead) or read_words(lead).endswith((":", ",")):
        return False
    return bool(content and content != OUTPUT) or block.type == above.type == "fence"


def begins_topic(block: Block) -> bool:
    first = block.children[0].children[:1] if block.type == "ordered_list" else [block]
    words = read_words("".join(map(get_content, first)))
    is_label = block.type == "paragraph" and re.match(r"(?!Step)\[?[\w ]{1,20}:", words)
    is_named = name_exercise(words) or is_label
    return block.type not in CONTENT or bool(is_named) or words.endswith("?")


def is_tex_part(markdown: str) -> bool:
    """Pasted LaTeX stays as it was typed."""
    title = TEX_TITLE.match(markdown)
    return bool(title and title["part"])


def judge_code(code: str) -> str:
    comment = COMMENT.match(code[:LOOKAHEAD].lstrip())
    is_named = comment and titles.is_answer(comment[1].strip(" #*/-=:."))
    return titles.ANSWERS if is_named or REGION.search(code) else ""


def find_outputs_end(blocks: Sequence[Block], at: int) -> int:
    stop = at + 1
    while stop + 1 < len(blocks) and get_content(blocks[stop]) == OUTPUT:
        stop += 2
    return stop


def judge_slide_line(line: str, asked: Asked) -> str:
    """Why a line below a slide's title is private, or "". An outline may well list "Solution"."""
    follows_question = asked == Asked.JUST
    if titles.EXPLAINING.match(line) or titles.is_answer(line.rstrip(".")):
        return titles.ANSWERS if follows_question else ""
    is_marked = choices.remove_marks(f"- {line}", follows_question) != f"- {line}"
    return titles.judge_label(line, asked) or (choices.MARKED if is_marked else "")


def find_answer_columns(head: Sequence[str]) -> set[int]:
    """A column "Solution" may also stand beside the problems of a design."""
    names = [read_words(cell) for cell in head]
    is_quiz = any(titles.ASKING.search(name) or name in ("#", "No.") for name in names)
    return {
        n
        for n, name in enumerate(names)
        if n and titles.judge_name(name, Asked(is_quiz)) and (is_quiz or ANSWER_COLUMN.search(name))
    }


def judge_row(cells: Sequence[str], is_head: bool) -> str:
    lines = [line for cell in cells for line in cell.split("<br>")]
    is_named = bool(cells) and is_head != any(cells[1:])  # beside its text, or alone above it
    reasons = (titles.judge_label(read_words(line)) for line in lines)
    return next(filter(None, reasons), titles.judge_name(read_words(cells[0])) if is_named else "")


def drop_cells(line: str, columns: Collection[int]) -> str:
    before, *cells = BAR.split(line if "|" in line[:4] else f"|{line}")
    return "|".join([before, *(cell for n, cell in enumerate(cells) if n not in columns)])
