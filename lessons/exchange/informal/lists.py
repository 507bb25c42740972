"""Finds questions in lines: Aiken, and numbered lists as people type them.

A question begins at a number, or else with the text above a first choice. Numbers also label
choices, statements and the steps of an explanation, so the next label decides which it is. Text
after a choice or a key stays pending until a label shows where it belongs.
"""

import re
from collections.abc import Iterator, Sequence
from dataclasses import replace

from lessons.exchange.informal import asides, key_lists, marks
from lessons.exchange.informal.drafts import Draft, StatedKey
from lessons.exchange.informal.labels import QUESTION, Label, read_label, read_labels
from lessons.exchange.informal.lines import EMBEDDED, Line

END = Label(kind="end", line=Line(""))
SETTINGS = {"pts": "points", "marks": "points"}
ANSWER_LINE = "the answer line"
INNER_NUMBER = re.compile(
    rf"(?<=[\s.])(?:{QUESTION} ?(\d{{1,4}})(?: ?[.):]|$)|(?<=\s)(\d{{1,4}})[.)](?= \D))",
    re.IGNORECASE,
)
PROMPT = re.compile(r"\d+ \w.*|[A-Z][^:]*[.:_]")  # of a question whose number is missing or bare


class ListReader:
    def __init__(self, lines: Sequence[Line]) -> None:
        self.drafts: list[Draft] = []
        lines, self.skipped = asides.split_comments(lines)  # skipped lines belong to no question
        self.draft: Draft | None = None  # the open one
        self.start = END  # the label that began it
        self.choices: list[Label] = []  # the labels of its choices
        self.is_key_first = False  # whether its key stands above its choices
        self.pending: list[Line] = []
        self.settings: dict[str, str] = {}  # for the next question
        self.pairs: list[key_lists.Pair] | None = None  # within a list of answers
        self.answered = 0  # how many drafts came before the last such list
        labels = list(read_labels(list(split_glued_questions(lines))))
        for label, following in zip(labels, list_following(labels), strict=True):
            if not self.take_listed_key(label, following):
                self.take_line(label, following)
        self.close_question()
        self.close_key_list()

    def take_listed_key(self, label: Label, following: Label) -> bool:
        if self.pairs is None:
            if not self.begins_key_list(label, following):
                return False
            self.close_question()
            self.pairs = []
            if is_key_heading(label):
                return True
        pairs = key_lists.read_pairs(label)
        is_question = following.value == "a" or label.line.text.endswith("?")
        if is_question and not key_lists.read_bare_pairs(label):
            self.close_key_list()
            return False
        if pairs and label.line.measure_share("s"):
            self.skipped.append(label.line)  # a key is struck out
        elif pairs:
            self.pairs += pairs
        elif label.kind == "key" and self.pairs:
            self.pairs[-1] = self.pairs[-1][0], label.rest.text
        elif not key_lists.HEADING.fullmatch(label.line.text):
            self.skipped.append(label.line)
        return True

    def begins_key_list(self, label: Label, following: Label) -> bool:
        if len(self.drafts) == self.answered:
            return False
        first = self.drafts[self.answered].number or "1"
        if pairs := key_lists.read_bare_pairs(label):
            has_letters = bool(self.choices) and self.choices[0].kind == "letter"
            # "1. A, B" can also be a choice among the statements A and B.
            lacks_keys = len(self.drafts) > 1 and not self.drafts[-2].keys
            return pairs[0][0] == first and (len(pairs) > 1 or (has_letters and lacks_keys))
        if not is_key_heading(label):
            return False
        last = self.drafts[-1].number or str(len(self.drafts))
        return following is END or (
            following.value.isdecimal() and int(following.value) <= int(last)
        )

    def close_key_list(self) -> None:
        if self.pairs:
            key_lists.assign_keys(self.pairs, self.drafts[self.answered :])
            self.answered = len(self.drafts)
        self.pairs = None

    def take_line(self, label: Label, following: Label) -> None:
        if label.kind == "question":
            self.open_question(label, [label.rest])
        elif label.kind == "number":
            self.take_number(label, following)
        elif label.kind == "letter":
            self.take_letter(label, following)
        elif label.kind == "bullet" and self.continues_choices(label):
            self.add_choice(label)
        elif label.kind == "bullet" and (self.is_in_prompt or self.has_pending_question):
            self.begin_choices(label)
        elif label.kind == "key":
            self.take_key(label)
        elif label.kind == "setting":
            self.take_setting(label, following)
        elif label.kind == "explanation" and self.draft:
            self.draft.explanation += [*self.take_pending(), label.rest]
        elif self.is_note(label.line):
            self.skipped.append(label.line)
        elif asides.PART.fullmatch(label.line.text) and self.is_between_questions(following):
            self.take_text(replace(label.line, is_heading=True))
        else:
            self.take_text(label.line)

    def is_note(self, line: Line) -> bool:
        is_afterword = self.follows_key and asides.AFTERWORD.match(line.text)
        return bool(asides.NOTE.match(line.text) or (is_afterword and not line.text.endswith("?")))

    def is_between_questions(self, following: Label) -> bool:
        awaits_text = self.draft and (
            any(not key.text for key in self.draft.keys)
            or any(not choice.text for choice in self.draft.choices)
        )
        begins_next = following.kind in ("question", "number") or following.value == "a"
        return begins_next and not (self.is_in_prompt or awaits_text)

    @property
    def is_open(self) -> bool:
        """Whether the question can still get choices."""
        return self.draft is not None and not (self.draft.keys or self.draft.explanation)

    @property
    def is_in_prompt(self) -> bool:
        return self.is_open and not self.choices

    @property
    def follows_key(self) -> bool:
        draft = self.draft
        return bool(
            draft and draft.keys and self.choices[1:] and not (self.pending or draft.explanation)
        )

    @property
    def has_pending_question(self) -> bool:
        return bool(self.pending) and self.pending[-1].text.endswith("?")

    def continues_choices(self, label: Label) -> bool:
        if (
            not (self.is_open or self.is_key_first)
            or not self.choices
            or self.choices[-1].kind != label.kind
        ):
            return False
        last = self.choices[-1]
        if label.kind == "number":
            is_beside = label.line.indent + bool(label.mark) >= last.line.indent
            return (
                is_beside and label.style == last.style and int(label.value) == int(last.value) + 1
            )
        if label.kind == "letter":
            return label.value != "a" and ord(label.value[0]) - ord(last.value[0]) <= 3
        return not self.has_pending_question

    def take_number(self, label: Label, following: Label) -> None:
        is_like_start = label.style == self.start.style
        is_next = is_like_start and int(label.value) == int(self.start.value) + 1
        asks = label.line.text.endswith("?")
        leads_choices = following.value in ("a", "1")
        is_apart = asks or following.value == "1" or (leads_choices and label.line.follows_gap)
        may_begin = label.value == "1" and following.value == "2" and not asks
        is_explaining = self.draft is not None and bool(self.draft.explanation or self.draft.keys)
        above = read_label(self.pending[-1]).value if self.pending else ""
        is_step = label.line.indent > self.start.line.indent or not is_next
        is_step |= above == str(int(label.value) - 1)
        if self.continues_choices(label) and not (is_next and is_apart):
            self.add_choice(label)
        elif may_begin and (self.is_open or self.has_pending_question):
            self.begin_choices(label)
        elif is_explaining and is_step and not (asks or leads_choices or following.kind == "key"):
            self.take_text(label.line)
        else:
            self.open_question(label, [label.rest])

    def take_letter(self, label: Label, following: Label) -> None:
        # Word often continues the letters of the previous question.
        is_continued = label.value != "i" and following.value == chr(ord(label.value[0]) + 1)
        is_explaining = self.draft and self.draft.number and self.draft.explanation
        is_reply = label.line.text.startswith("A:") and following.value != "b"
        if self.continues_choices(label):
            self.add_choice(label)
        elif is_reply and self.is_open:
            self.take_key(label)
        elif self.draft and self.follows_key and not label.line.follows_gap:
            self.draft.keys.append(StatedKey(label.line.text, ANSWER_LINE))
        elif is_explaining and not self.has_pending_question:
            self.take_text(label.line)
        elif (label.value == "a" and following.value != "a") or (
            self.is_in_prompt and is_continued
        ):
            self.begin_choices(label)
        else:
            self.take_text(label.line)

    def begin_choices(self, label: Label) -> None:
        draft = self.draft
        if draft and self.is_open and self.choices and self.choices[0].style != label.style:
            for statement, choice in zip(self.choices, draft.choices, strict=True):
                draft.prompt += [statement.line, *choice.lines[1:]]
            draft.prompt += self.take_pending()
            draft.choices, self.choices = [], []
        elif self.pending:
            self.open_unnumbered()
        elif draft is None or (self.choices and not self.is_open):
            self.take_text(label.line)
            return
        self.add_choice(label)

    def add_choice(self, label: Label) -> None:
        assert self.draft is not None
        if self.choices:
            if self.has_pending_question and self.pending[-1].text[0].isupper():
                self.draft.doubt = "another question seems to begin among its choices"
            self.draft.choices[-1].lines += self.take_pending()
        else:
            self.is_key_first = bool(self.draft.keys)
        self.choices.append(label)
        self.draft.choices.append(marks.read_choice(label))

    def take_key(self, label: Label) -> None:
        is_answered = self.draft is None or (self.draft.keys and not self.draft.explanation)
        if self.pending and (is_answered or self.has_pending_question):
            self.open_unnumbered()
        text = label.rest.text
        if self.draft is None:
            self.skipped.append(label.line)
        elif self.draft.keys and re.match("key|solution", label.line.text, re.IGNORECASE):
            self.skipped.append(label.line)  # keywords, or a worked solution
        elif self.is_in_prompt and not text and label.line.text.lower().startswith("answers"):
            return  # the heading of its choices
        else:
            count = len(self.skipped)
            self.attach_pending()
            if not self.draft.keys and any(
                PROMPT.fullmatch(line.text) for line in self.skipped[count:]
            ):
                self.draft.doubt = "its answer line may belong to the text above that line"
            if label.rest.measure_share("s"):
                self.draft.doubt = "a part of its answer line is struck out"
            text = text[:-1] if label.line.text[0] + text[-1:] in ("()", "[]") else text
            self.draft.keys.append(StatedKey(text, ANSWER_LINE))

    def take_setting(self, label: Label, following: Label) -> None:
        name = SETTINGS.get(label.value, label.value)
        is_above = name in ("type", "title") or label.line.follows_gap or bool(self.settings)
        is_for_next = is_above and following.kind in ("number", "question")
        settings = self.settings if self.draft is None or is_for_next else self.draft.settings
        settings[name] = label.rest.text

    def take_text(self, line: Line) -> None:
        draft = self.draft
        if draft and draft.keys and not draft.keys[-1].text and not line.is_heading:
            draft.keys[-1] = StatedKey(line.text, ANSWER_LINE)
        elif draft and self.follows_key and re.fullmatch("[A-Ha-h]", line.text):
            draft.keys.append(StatedKey(line.text, ANSWER_LINE))
        elif draft and self.is_in_prompt and not (line.is_heading and draft.prompt[0].text):
            if not re.fullmatch(r"(options|choices|select one):?", line.text, re.IGNORECASE):
                draft.prompt.append(line)
        elif draft and self.is_in_prompt and not line.follows_gap:
            draft.prompt.append(line)
        else:
            if line.is_heading and not key_lists.HEADING.fullmatch(f"{line.text.rstrip(':')}s"):
                self.close_question()
            self.pending.append(line)

    def take_pending(self) -> list[Line]:
        lines, self.pending = self.pending, []
        return lines

    def attach_pending(self) -> None:
        """Continues the explanation, the answer or the last choice, and skips the rest."""
        lines, draft = self.take_pending(), self.draft
        if draft and (draft.explanation or (draft.keys and not draft.choices)):
            draft.explanation += lines
            return
        count = 0
        if draft and self.is_open and self.choices:
            last = self.choices[-1].rest
            count = next((n for n, line in enumerate(lines) if not wraps(last, line)), len(lines))
            draft.choices[-1].lines += lines[:count]
        self.skipped += lines[count:]

    def open_unnumbered(self) -> None:
        """Its prompt is the pending text, without a title or the rest of an explanation."""
        lines, start = self.pending, 0
        gaps = [index for index, line in enumerate(lines) if line.follows_gap]
        if self.draft is None or self.draft.explanation:
            start = gaps[-1] if gaps else int(len(lines) > 1 and lines[0].is_heading)
            asking = (index for index, line in enumerate(lines) if line.text.endswith("?"))
            start = min(start, next(asking, start))
        elif gaps and not lines[0].text.endswith(("?", ":")):
            start = gaps[0]
        self.pending = lines[:start]
        self.open_question(Label(kind="text", line=lines[start]), lines[start:])
        first, *rest = lines[start:]
        is_apart = any(line.follows_gap or line.text[:1].isupper() for line in rest)
        if is_apart and not first.text.endswith(("?", ":")):
            self.drafts[-1].notes.append(
                f"It begins with “{first.text[:60]}”. Remove that if it is a note or a heading."
            )

    def open_question(self, label: Label, prompt: list[Line]) -> None:
        is_section = self.start.kind == "number" and self.start.line.is_heading
        if is_section and self.is_in_prompt and label.value == "1" and not label.line.is_heading:
            self.skipped += self.drafts.pop().prompt
        self.close_question()
        self.draft = Draft(
            line=label.line.number, number=label.value, prompt=prompt, settings=self.settings
        )
        self.drafts.append(self.draft)
        self.start, self.settings = label, {}

    def close_question(self) -> None:
        self.attach_pending()
        if draft := self.draft:
            values = [label.value for label in self.choices if label.value]
            if len(set(values)) < len(values):
                draft.doubt = "two of its choices have the same letter"
            elif values and values[0].isalpha():
                if ord(max(values)[0]) - ord(min(values)[0]) >= len(values):
                    draft.doubt = "a letter is missing among its choices"
                draft.choices.sort(key=lambda choice: choice.label)  # they may stand in columns
            elif not draft.choices:
                marks.find_unlabelled_choices(draft)
        self.draft, self.choices = None, []


def split_glued_questions(lines: Sequence[Line]) -> Iterator[Line]:
    """Gives the next question's number a line of its own, as in "B. A learner Question 2:"."""
    labels, expected = list(map(read_label, lines)), None
    for label, following in zip(labels, list_following(labels), strict=True):
        line = label.line
        if label.kind in ("question", "number") and label.value:
            expected = int(label.value) + 1
        elif label.kind != "text" and (
            following.value == "a" or following.kind == label.kind == "key"
        ):
            for found in INNER_NUMBER.finditer(line.text, label.end + 2):
                if (number := int(found[1] or found[2])) == expected:
                    yield line.cut(0, found.start())
                    line, expected = label.line.cut(found.start()), number + 1
                    break
        yield line


def is_key_heading(label: Label) -> bool:
    if label.kind == "number" and label.line.is_heading:
        return bool(key_lists.HEADING.fullmatch(label.rest.text))
    is_bare = label.kind == "text" or (label.kind == "key" and not label.rest.text)
    return is_bare and bool(key_lists.HEADING.fullmatch(label.line.text))


def wraps(choice: Line, line: Line) -> bool:
    goes_on = line.text[:1].islower() or line.indent > choice.indent or len(choice.text) > 60
    return not choice.text or line.text == EMBEDDED or (goes_on and not line.follows_gap)


def list_following(labels: Sequence[Label]) -> list[Label]:
    """Returns for each line the next one that has a number, a letter or a key."""
    following, result = END, []
    for label in reversed(labels):
        result.append(following)
        if label.kind in ("question", "number", "letter", "key"):
            following = label
    return result[::-1]
