"""Importing a file of questions into the editor's text, and exporting a quiz of that text."""

import base64
from typing import Any

import msgspec
from django.db.models import Q
from django.http import HttpRequest

from labs.users import LoggedInRequest
from lessons.authoring.question_forms import as_dialog_view, as_editor_view, generate_free_names
from lessons.content import line_ends, text_limits
from lessons.content.text import parse
from lessons.conversion import process
from lessons.conversion.refusal import Refused
from lessons.exchange import composing, preview, reading, writing
from lessons.exchange.entries import Layout
from lessons.item_bank import question_store
from lessons.item_bank.twins import fingerprint_question
from lessons.media import store
from lessons.media.album import Album
from lessons.media.pictures import Picture
from lessons.models import Question
from lessons.questions import rendering


@as_dialog_view
def read_bank(request: LoggedInRequest) -> dict[str, Any]:
    """Returns every question of the `file` with its key and its problems. A `layout` names the
    columns of a table, and `source` is the lesson that they are for. Only the pictures are stored.
    """
    if not (uploads := request.FILES.getlist("file")):
        raise Refused("Choose a file.")
    data = uploads[0].read(reading.BYTES_MAX + 1)
    layout = msgspec.json.decode(request.POST.get("layout", "{}"), type=Layout)
    description, pictures = process.run(describe_bank, data, layout, needs_django=True)
    store.put_pictures(pictures)
    existing = locate_existing(request)
    for question in description["questions"]:
        known_by = question["prompt"] if question["undecided"] else question["fingerprint"]
        question["existing"] = existing.get(known_by, "") if known_by else ""
    return description


def locate_existing(request: LoggedInRequest) -> dict[str, str]:
    """Where each of the author's own questions is, by its fingerprint and by its words. Those of
    colleagues are not compared, so that a file confirms nothing about their exams.
    """
    in_lessons = Q(lesson__held_by=request.user) & ~Q(lesson__number=request.POST.get("number", ""))
    own = Question.objects.filter(Q(owner=request.user, stands_alone=True) | in_lessons)
    rows = own.filter(is_withdrawn=False).values_list("fingerprint", "words", "lesson__number")
    found = [(*keys, f"lesson {number}" if number else "your bank") for *keys, number in rows]
    for quiz in parse(line_ends.plain(request.POST.get("source", ""))).quizzes:
        found += (
            (fingerprint_question(one), rendering.summarise(one.prompt_html), "this lesson")
            for one in quiz.questions
        )
    return {key: place for *keys, place in found for key in keys}


def describe_bank(data: bytes, layout: Layout) -> tuple[dict[str, Any], dict[str, Picture]]:
    """Runs in a conversion's child process."""
    album = Album(reading.PICTURES_MAX)
    return preview.describe_bank(reading.read(data, album.add, layout)), album.pictures


@as_editor_view
def compose_quizzes(request: HttpRequest) -> dict[str, Any]:
    """Writes the quizzes for the `chosen` questions, if they fit into the lesson's `source`."""
    chosen = msgspec.json.decode(request.POST.get("chosen", ""), type=list[composing.Chosen])
    if not chosen:
        raise Refused("Choose at least one question.")
    text, remarks = composing.quizzes(
        chosen,
        exam=request.POST.get("exam") == "true",
        uids=generate_free_names(request, "q"),
        names=generate_free_names(request, "quiz"),
    )
    source = f"{line_ends.plain(request.POST.get('source', ''))}\n\n{text}\n"
    size, lines = len(source.encode()), source.count("\n")
    if size > text_limits.SOURCE_BYTES_MAX or lines > text_limits.LINES_MAX:
        raise Refused(
            f"With these questions the lesson would have {size:,} bytes and {lines:,} lines, and "
            f"the limits are {text_limits.SOURCE_BYTES_MAX:,} and {text_limits.LINES_MAX:,}. "
            "Choose fewer, and import the others into another lesson."
        )
    return {"text": text, "remarks": remarks}


@as_editor_view
def export_quiz(request: HttpRequest) -> dict[str, Any]:
    """Writes the `quiz` of the text `source` in a `format`, and lists what that changes in each
    question.
    """
    text = parse(line_ends.plain(request.POST.get("source", "")))
    quiz = next((block for block in text.quizzes if block.name == request.POST.get("quiz")), None)
    if quiz is None or request.POST.get("format") not in writing.WRITERS:
        raise Refused("Choose a quiz of this lesson and a format.")
    span = next(span for span in text.spans if quiz.line in span)
    if mistake := next((problem for problem in text.problems if problem.line in span), None):
        raise Refused(f"Correct line {mistake.line} first: {mistake.what}")
    return describe_export(writing.write(quiz, request.POST["format"]))


def describe_export(bank: writing.Export) -> dict[str, Any]:
    return {
        "filename": bank.filename,
        "base64": base64.b64encode(bank.data).decode(),
        "remarks": bank.remarks,
        "questions": [
            {
                "title": out.question.title,
                "prompt": question_store.summarise_prompt(out.question, 300),
                "problems": out.problems,
                "left_out": out.is_left_out,
            }
            for out in bank.questions
        ],
    }
