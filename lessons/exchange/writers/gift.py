"""GIFT, with every sign escaped that any reader could take for syntax."""

import re
from collections.abc import Callable, Sequence

from lessons.exchange.outgoing import Answer, NoEquivalent, Outgoing, OutgoingQuiz
from lessons.exchange.writers import moodle

EXTENSION = "gift.txt"


def address(picture: str) -> str:
    return ""


def question(out: Outgoing) -> str:
    if out.question.type not in ANSWERS:
        raise NoEquivalent
    lines = ANSWERS[out.question.type](out)
    moodle.lose_pool(out)
    if out.pinned:
        out.note("GIFT cannot keep the order of choices, so turn off shuffling in Moodle.")
    if out.question.points != 1:
        out.note("GIFT has no points, so it is now worth 1.")
    lines += [f"####{escaped(out.why)}"] if out.why else []
    head = f"::{out.question.uid}::[html]{escaped(out.prompt())}"
    opening = "{#" if out.question.type == "numeric" else "{"
    return "\n".join([head + opening, *(f"\t{line}" for line in lines), "}"])


def document(quizzes: Sequence[OutgoingQuiz]) -> bytes:
    blocks = []
    for quiz in quizzes:
        blocks.append(f"$CATEGORY: {quiz.title.replace('/', '//')}")
        blocks += [text for _, text in quiz.questions]
    return "\n\n".join(blocks).encode() + b"\n"


def escaped(text: str) -> str:
    return re.sub(r"[\\:#={}~]", r"\\\g<0>", text).replace("\n", "\\n")


def said(answer: Answer) -> str:
    return f"#{escaped(answer.feedback)}" if answer.feedback else ""


def single(out: Outgoing) -> list[str]:
    lines = []
    for one in out.choices():
        text = re.sub(r"^[%\[]", lambda found: f"&#{ord(found[0])};", one.text)
        lines.append(f"{'=' if one.share else '~'}{escaped(text)}{said(one)}")
    return lines


def multiple(out: Outgoing) -> list[str]:
    answers = moodle.checked(out, out.choices())
    return [f"~%{one.percent}%{escaped(one.text)}{said(one)}" for one in answers]


def truefalse(out: Outgoing) -> list[str]:
    true, false = out.choices()
    right, wrong = (true, false) if true.share else (false, true)
    feedback = (said(wrong) or "#") + said(right) if right.feedback else said(wrong)
    return [("TRUE" if true.share else "FALSE") + feedback]


def short(out: Outgoing) -> list[str]:
    answers = moodle.checked(out, out.values())
    if any("->" in one.text for one in answers):
        raise NoEquivalent  # it would be read as a pair, and GIFT has no escape for that
    return [f"=%{one.percent}%{escaped(moodle.literal(one.text))}{said(one)}" for one in answers]


def numeric(out: Outgoing) -> list[str]:
    return [
        f"=%{one.percent}%{':'.join(moodle.value_and_tolerance(one))}{said(one)}"
        for one in moodle.checked(out, out.values())
    ]


def matching(out: Outgoing) -> list[str]:
    out.lose_feedback()
    return [f"={escaped(item)} -> {escaped(match)}" for item, match, _ in out.pairs()]


def ordering(out: Outgoing) -> list[str]:
    out.note("GIFT has no ordering, so students now match each step with its position.")
    return [f"={escaped(step)} -> {place}" for step, place in out.steps()]


def essay(out: Outgoing) -> list[str]:
    out.lose_rubric()
    if out.question.type == "fileupload":
        out.note("GIFT has no file upload, so it became an essay.")
    return []


ANSWERS: dict[str, Callable[[Outgoing], list[str]]] = {
    "single": single,
    "multiple": multiple,
    "truefalse": truefalse,
    "short": short,
    "numeric": numeric,
    "matching": matching,
    "ordering": ordering,
    "essay": essay,
    "fileupload": essay,
}
