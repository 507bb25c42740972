"""Moodle XML. Each text carries the pictures that it shows.

It has only the question types that every Moodle has, because a single unknown type makes Moodle
import nothing at all.
"""

import base64
import re
from collections.abc import Callable, Sequence
from html import escape
from xml.etree.ElementTree import Element, indent, tostring

from lessons.exchange.outgoing import Answer, NoEquivalent, Outgoing, OutgoingQuiz
from lessons.exchange.writers import moodle
from lessons.exchange.xml_tree import add

EXTENSION = "moodle.xml"
OWN_FILE = "@@PLUGINFILE@@/"


def address(picture: str) -> str:
    return OWN_FILE + picture


def question(out: Outgoing) -> Element:
    if out.question.type not in TYPES:
        raise NoEquivalent
    kind, fill = TYPES[out.question.type]
    made = Element("question", type=kind)
    add(add(made, "name"), "text", out.question.uid)
    html(made, "questiontext", out.prompt())
    html(made, "generalfeedback", out.why)
    add(made, "defaultgrade", str(out.question.points))
    fill(out, made)
    embed_pictures(out, made)
    moodle.lose_pool(out)
    return made


def document(quizzes: Sequence[OutgoingQuiz]) -> bytes:
    root = Element("quiz")
    for quiz in quizzes:
        category = add(add(root, "question", type="category"), "category")
        add(category, "text", f"$course$/top/{quiz.title.replace('/', '//')}")
        root.extend(element for _, element in quiz.questions)
    indent(root)
    return bytes(tostring(root, encoding="UTF-8", xml_declaration=True))


def html(parent: Element, tag: str, text: str, **attributes: str) -> Element:
    made = add(parent, tag, format="html", **attributes)
    add(made, "text", text)
    return made


def embed_pictures(out: Outgoing, made: Element) -> None:
    for element in made.findall(".//*[@format='html']"):
        shown = re.findall(f'src="{OWN_FILE}([^"]+)"', element.findtext("text", ""))
        for name in sorted(out.pictures.keys() & set(shown)):
            data = base64.b64encode(out.pictures[name]).decode()
            add(element, "file", data, name=name, path="/", encoding="base64")


def settings(parent: Element, **values: str) -> None:
    for tag, value in values.items():
        add(parent, tag, value)


def typed(parent: Element, answer: Answer, text: str) -> Element:
    made = add(parent, "answer", fraction=answer.percent, format="moodle_auto_format")
    add(made, "text", text)
    html(made, "feedback", answer.feedback)
    return made


def multichoice(out: Outgoing, made: Element) -> None:
    is_single = str(out.question.type == "single").lower()
    if out.pinned and not out.keeps_order:
        out.note("Moodle cannot pin single choices, so all of them now keep their order.")
    settings(
        made, single=is_single, shuffleanswers=str(not out.pinned).lower(), answernumbering="none"
    )
    for one in moodle.checked(out, out.choices()):
        html(html(made, "answer", one.text, fraction=one.percent), "feedback", one.feedback)


def truefalse(out: Outgoing, made: Element) -> None:
    for one in out.choices():
        typed(made, one, one.text.lower())


def shortanswer(out: Outgoing, made: Element) -> None:
    settings(made, usecase="0")
    for one in moodle.checked(out, out.values()):
        typed(made, one, moodle.literal(one.text))


def numerical(out: Outgoing, made: Element) -> None:
    for one in moodle.checked(out, out.values()):
        value, tolerance = moodle.value_and_tolerance(one)
        add(typed(made, one, value), "tolerance", tolerance)
    if unit := out.question.spec["unit"]:  # so that an answer may include it
        settings(add(add(made, "units"), "unit"), multiplier="1", unit_name=unit)
        settings(made, unitgradingtype="0", showunits="0", unitsleft="0")


def matching(out: Outgoing, made: Element) -> None:
    out.lose_feedback()
    add_pairs(made, [(item, match) for item, match, _ in out.pairs()])


def ordering(out: Outgoing, made: Element) -> None:
    out.note("Not every Moodle has ordering, so students now match each step with its position.")
    add_pairs(made, out.steps())


def add_pairs(made: Element, pairs: Sequence[tuple[str, str]]) -> None:
    settings(made, shuffleanswers="true")
    for item, match in pairs:
        add(add(html(made, "subquestion", item), "answer"), "text", escape(match, quote=False))


def essay(out: Outgoing, made: Element) -> None:
    spec, rubric = out.question.spec, out.written.rows
    if out.question.type == "essay":
        settings(made, responseformat="editor", attachments="0", maxwordlimit=spec["words"])
    else:
        accepted = ",".join(f".{one}" for one in spec["accept"])
        settings(made, responseformat="noinline", responserequired="0", filetypeslist=accepted)
        settings(made, attachments="1", attachmentsrequired="1")
    if rubric:
        out.note("Its rubric became information for graders.")
    lines = (f"{row['text']} ({row['points']} points). {row['feedback']}" for row in rubric)
    html(made, "graderinfo", out.html("\n\n".join(lines)))


TYPES: dict[str, tuple[str, Callable[[Outgoing, Element], None]]] = {
    "single": ("multichoice", multichoice),
    "multiple": ("multichoice", multichoice),
    "truefalse": ("truefalse", truefalse),
    "short": ("shortanswer", shortanswer),
    "numeric": ("numerical", numerical),
    "matching": ("matching", matching),
    "ordering": ("matching", ordering),
    "essay": ("essay", essay),
    "fileupload": ("essay", essay),
}
