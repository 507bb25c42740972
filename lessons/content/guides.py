"""The steps of a guide: a numbered list. A step may ask for a prediction, says what to do, and may
say what happened:

    1. What happens to the queue if one server becomes slow?
       - [ ] It stays short
       - [x] It fills up

       Make server 1 four times slower. {see: speed >= 4 then dropped > 0}

       Round robin keeps sending it a third of the requests.

`{see: ...}` says what the step waits for. Its terms are joined by `then`, or by `&` where their
order is free, and each is one of these:

    crash or pause    an action, a note, a violated check or a challenge that was met
    crash(auth)       an action on this node, and on no other
    p99 < 500         a number or a control of the figure, compared with <, <=, >, >= or =
    p99 falls         a number rises or falls, by 10 % or as in `p99 falls by 30%`
    status = green    the figure's status shows no failure and no violation
    3s                so much simulated time

What the reader is to do may also contain these:

    {start: nodes=3, fencing=false}    the step begins with a new run that has these parameters
    {button: stop-leader}              the step offers this step of the lab as a button
    {hold}                             the step needs the moment at which the run has paused
    {goal}                             the reader finds the way, so no move is a detour
    {allow: drop_table, speed}         these actions and controls are harmless, so no detour
    {anytime}                          the step also counts if it is solved during an earlier one
    {needs: p99, crash(leader), "Drop"}    what it needs besides its terms and links: `guide_needs`

Further paragraphs help the reader on the way, or accept another way to the step's outcome:

    {hint} Try another algorithm.                  for a reader who asks or is stuck
    {if: speed >= 4 & p99 > 500} It is too slow.   a comment, shown while its comparisons hold
    {or: crash(s1) then 3s} Server 1 is gone.      other terms, and what happened in that case

These and the result may quote numbers, as in `The p99 fell from {p99 before} to {p99}.`
"""

import re
from collections.abc import Iterator, Sequence
from dataclasses import dataclass
from html import unescape

from markdown_it.token import Token

from lessons.content import blocks, unread
from lessons.content.markdown import QUESTION_MARKDOWN
from lessons.content.problems import Problem

NAME = r"[a-z][a-z0-9_-]{0,60}"
SECONDS = re.compile(r"\d{1,3}(\.\d{1,3})?s")
COMPARISON = re.compile(rf"(?P<name>{NAME}) (?:[<>]=? -?\d+(?:\.\d+)?|= (?P<value>[\w. -]+))")
CHANGE = re.compile(rf"(?P<name>{NAME}) (?:rises|falls)(?: by \d{{1,4}}%)?")
ONE_OF = re.compile(rf"{NAME}( or {NAME}){{0,3}}")
ON_NODE = re.compile(rf"(?P<name>{NAME})\((?P<node>[\w-]{{1,60}})\)")
SEE = re.compile(r"(?<!\s)\s*\{see: ([^{}]{1,300})\}\s*$")
START = re.compile(r"(?<!\s)\s*\{start: ([^{}]{1,300})\}")
BUTTON = re.compile(r"(?<!\s)\s*\{button: ([^{}]{1,300})\}")
HOLD = re.compile(r"(?<!\s)\s*\{(hold)\}")
GOAL = re.compile(r"(?<!\s)\s*\{(goal)\}")
ANYTIME = re.compile(r"(?<!\s)\s*\{(anytime)\}")
ALLOW = re.compile(r"(?<!\s)\s*\{allow: ([^{}]{1,300})\}")
NEEDS = re.compile(r"(?<!\s)\s*\{needs: ([^{}]{1,300})\}")
NEED = re.compile(rf'{NAME}(?:\([^(),"]{{1,60}}\))?|"[^"]{{1,80}}"')
OTHER_WAY = re.compile(r"^\{or: ([^{}]{1,300})\}\s*")
HINT = re.compile(r"^\{(hint)\}\s*")
COMMENT = re.compile(r"^\{if: ([^{}]{1,300})\}\s*")
BOX = re.compile(r"\[([ xX])\] +")
BOLD = re.compile(r"<strong>([^<]*)</strong>")
STEPS_MAX = 12
EXAMPLE = "1. [Stop the leader](lab:raft-first#crash-leader). {see: crash}"

type Tokens = Sequence[Token]
type Conditional = list[tuple[str, Tokens]]  # paragraphs, each with its terms


@dataclass(frozen=True, slots=True, kw_only=True)
class Step:
    question: Tokens
    choices: list[tuple[Tokens, bool]]  # and whether each is what happens
    words: Tokens
    see: str
    result: Tokens
    start: tuple[tuple[str, str], ...]
    button: str
    holds: bool
    is_goal: bool
    is_anytime: bool
    hint: Tokens
    comments: Conditional
    allowed: tuple[str, ...]
    needs: tuple[str, ...]
    other_ways: Conditional


class StepError(Exception):
    """What is wrong with a step, and what was expected."""


def read(raw: blocks.Raw, problems: list[Problem]) -> Iterator[tuple[Step, int]]:
    """Each step, with its line in the file."""
    tokens = unread.parse_block(QUESTION_MARKDOWN, raw.body, raw.body_line, problems)
    steps = list(items(tokens))
    if len(top_blocks(tokens)) != 1 or tokens[0].tag != "ol" or len(steps) > STEPS_MAX:
        problems.append(
            Problem(
                line=raw.line,
                what="A guide is not one numbered list.",
                expected=f"1 to {STEPS_MAX} numbered steps, nothing else.",
                example=EXAMPLE,
            )
        )
        return
    for item in steps:
        line = raw.body_line + (item[0].map or [0])[0] if item else raw.line
        problems += find_blocks_in_choices(item, raw.body_line)
        try:
            yield step_of(item), line
        except StepError as error:
            what, expected = error.args
            problems.append(Problem(line=line, what=what, expected=expected, example=EXAMPLE))


def find_blocks_in_choices(item: Tokens, line: int) -> Iterator[Problem]:
    """A choice shows only its words."""
    lists = [part for part in top_blocks(item) if part[0].tag in ("ol", "ul")]
    for token in joined(lists):
        if token.map and token.type in ("fence", "code_block", "math_block", "colon_fence"):
            yield Problem(
                line=line + token.map[0],
                what="A block is inside a choice, where it cannot be read.",
                expected="the block above the choices.",
                example="- [x] It fills up",
                is_unread=True,
            )


def step_of(item: Tokens) -> Step:
    parts = top_blocks(item)
    lists = [at for at, part in enumerate(parts) if part[0].tag in ("ol", "ul")]
    choices = [choice_of(one) for at in lists for one in items(parts[at])]
    if lists and (lists[1:] or lists[0] == 0 or not any(right for _, right in choices)):
        raise StepError(
            "The prediction of the step is incomplete.",
            "a question, and then one list in which `[x]` marks what happens.",
        )
    begin = lists[0] + 1 if lists else 0
    for at in range(begin, len(parts)):
        if see := take_see(parts[at]):
            words = joined(parts[begin : at + 1])
            result, hint, comments, other_ways = sort_paragraphs(parts[at + 1 :])
            return Step(
                question=joined(parts[: max(0, begin - 1)]),
                choices=choices,
                words=words,
                start=read_parameters(take_option(words, START)),
                button=take_option(words, BUTTON),
                holds=bool(take_option(words, HOLD)),
                is_goal=bool(take_option(words, GOAL)),
                see=see,
                is_anytime=bool(take_option(words, ANYTIME)),
                result=result,
                hint=hint,
                comments=comments,
                allowed=read_names(take_option(words, ALLOW)),
                needs=read_needs(take_option(words, NEEDS)),
                other_ways=other_ways,
            )
    raise StepError(
        "The step does not say what shows that it is done.",
        "`{see: NAME}` at the end of what the reader is to do.",
    )


def sort_paragraphs(parts: Sequence[Tokens]) -> tuple[Tokens, Tokens, Conditional, Conditional]:
    """Sorts what follows the instruction: the result, the hint, the comments and the other ways."""
    result, hint, comments, other_ways = [], [], [], []
    for part in parts:
        if condition := take_option(part, COMMENT):
            if " then " in condition or not all(map(COMPARISON.fullmatch, terms(condition))):
                raise StepError(
                    f"A comment depends on {condition[:60]!r}, which cannot be read.",
                    "comparisons that are joined by `&`, such as `{if: speed >= 4 & p99 > 500}`.",
                )
            comments.append((condition, part))
        elif see := take_option(part, OTHER_WAY):
            check_terms(see)
            other_ways.append((see, part))
        elif take_option(part, HINT):
            hint.append(part)
        else:
            result.append(part)
    return joined(result), joined(hint), comments, other_ways


def choice_of(item: Tokens) -> tuple[Tokens, bool]:
    inline = [token for token in item if token.type == "inline"]
    first = inline[0].children[0] if len(inline) == 1 and inline[0].children else None
    box = BOX.match(first.content) if first else None
    if first is None or box is None:
        raise StepError(
            "There is a list inside a step.",
            "steps of one level, or choices that begin with `[ ]` or `[x]`.",
        )
    first.content = first.content[box.end() :]
    return inline, box[1] != " "


def take_see(part: Tokens) -> str | None:
    """Takes the condition off the last words of a paragraph."""
    inline = next((token for token in reversed(part) if token.type == "inline"), None)
    last = inline.children[-1] if inline is not None and inline.children else None
    found = SEE.search(last.content) if last is not None and last.type == "text" else None
    if last is None or found is None:
        return None
    check_terms(found[1])
    last.content = last.content[: found.start()]
    return found[1]


def check_terms(see: str) -> None:
    for term in terms(see):
        if not any(form.fullmatch(term) for form in (SECONDS, COMPARISON, CHANGE, ONE_OF, ON_NODE)):
            raise StepError(
                f"The step waits for {term[:60]!r}, which cannot be read.",
                "a name, a comparison such as `p99 < 500` or `p99 falls`, or a time such as `3s`.",
            )


def take_option(words: Tokens, option: re.Pattern[str]) -> str:
    """Takes an option out of a step's words, and returns its value or an empty string."""
    for text in (child for token in words for child in token.children or ()):
        if text.type == "text" and (found := option.search(text.content)):
            text.content = text.content.replace(found[0], "", 1)
            return found[1].strip()
    return ""


def read_parameters(written: str) -> tuple[tuple[str, str], ...]:
    pairs = [pair.partition("=") for pair in written.split(",") if pair.strip()]
    if not all(equals for _, equals, _ in pairs):
        raise StepError(
            f"The step starts with {written[:60]!r}, which cannot be read.",
            "parameters with their values, such as `{start: nodes=3, fencing=false}`.",
        )
    return tuple((name.strip(), value.strip()) for name, _, value in pairs)


def read_names(written: str) -> tuple[str, ...]:
    names = tuple(name.strip() for name in written.split(",") if name.strip())
    if not all(re.fullmatch(NAME, name) for name in names):
        raise StepError(
            f"The step allows {written[:60]!r}, which cannot be read.",
            "names of actions and controls, such as `{allow: restart, speed}`.",
        )
    return names


def read_needs(written: str) -> tuple[str, ...]:
    straight = re.sub("[“”]", '"', " ".join(written.split()))
    if NEED.sub("", straight).strip(", "):
        raise StepError(
            f"The step needs {written[:60]!r}, which cannot be read.",
            'names, and labels in quotes, such as `{needs: p99, crash(leader), "Drop"}`.',
        )
    return tuple(NEED.findall(straight))


def terms(see: str) -> list[str]:
    return re.split(" then | & ", see)


def list_demands(step: blocks.GuideStep) -> set[str]:
    """What a step may need of its figure: its terms, the names in them, and its bold words."""
    alternatives = [one for term in terms(step.conditions) for one in term.split(" or ")]
    names = [found[0] for one in alternatives if (found := re.match(NAME, one))]
    labels = [" ".join(unescape(one).split()) for one in BOLD.findall(step.html)]
    return {*alternatives, *names, *labels}


def top_blocks(tokens: Tokens) -> list[Tokens]:
    """The paragraphs, lists and other blocks that the tokens consist of."""
    found, start, depth = [], 0, 0
    for at, token in enumerate(tokens):
        depth += token.nesting
        if depth == 0:
            found.append(tokens[start : at + 1])
            start = at + 1
    return found


def items(a_list: Tokens) -> Iterator[Tokens]:
    return (item[1:-1] for item in top_blocks(a_list[1:-1]))


def joined(parts: Sequence[Tokens]) -> Tokens:
    return [token for part in parts for token in part]
