"""The editor's requests.

Most post the lesson's `number` and its `source`. None stores anything.
"""

import logging
from dataclasses import asdict
from typing import Annotated, Any

import msgspec
from django.http import HttpRequest
from django.shortcuts import get_object_or_404

from labs.users import LoggedInRequest
from lessons.access import readers
from lessons.authoring import checklist, comparison, previews
from lessons.authoring.page_editor import fields, nodes, pieces, versions
from lessons.authoring.question_forms import as_dialog_view, as_editor_view, render_student_preview
from lessons.content import layout, line_ends, merge, text_limits
from lessons.content.blocks import FigureBlock, LabBlock, PictureBlock
from lessons.content.problems import Problem
from lessons.content.text import parse
from lessons.conversion.refusal import Refused
from lessons.course import embeds
from lessons.models import Lesson
from lessons.questions import labs, registry
from lessons.questions.workers import NotReady

logger = logging.getLogger(__name__)
Rows = Annotated[list[tuple[int, int]], msgspec.Meta(max_length=pieces.COUNT_MAX)]
Fields = Annotated[list[fields.Field], msgspec.Meta(max_length=200)]


def get_text(request: HttpRequest, field: str = "source") -> str:
    return line_ends.plain(request.POST.get(field, ""))[: text_limits.SOURCE_BYTES_MAX + 1]


def describe_lesson(request: HttpRequest, number: str, source: str) -> dict[str, Any]:
    """Its nodes, or else its `conflicts`, or else the `refusal` that sends its author to Source."""
    try:
        if not any(text_limits.merge_markers(source)):
            added = Lesson.objects.filter(number=number, added_after__isnull=False)
            return nodes.read_lesson(source) | {"keepsPages": added.exists()}
        if conflicts := versions.describe_conflicts(request, number, source):
            return {"conflicts": conflicts}
        return {"refusal": "A merge has left some of its markers in the text."}
    except nodes.Unreadable as error:
        return {"refusal": str(error)}
    except Exception:  # any text may come, and the author must be able to go on writing
        logger.exception("a draft of lesson %s cannot be read", number)
        return {"refusal": "The site failed to read the text, and has logged why."}


@as_editor_view
def read_lesson(request: HttpRequest) -> dict[str, Any]:
    return describe_lesson(request, request.POST["number"], get_text(request))


@as_editor_view
def read_fragment(request: HttpRequest) -> dict[str, Any]:
    try:
        fragment, is_inline = get_text(request, "fragment"), "inline" in request.POST
        return nodes.read_fragment(fragment, get_text(request), is_inline)
    except (nodes.Unreadable, nodes.NotInSchema) as error:
        raise Refused(str(error)) from error


@as_dialog_view
def read_fields(request: HttpRequest) -> dict[str, Any]:
    wanted = msgspec.json.decode(request.POST.get("fields", ""), type=Fields)
    if sum(len(field.text) for field in wanted) > text_limits.SOURCE_BYTES_MAX:
        raise Refused("This text is longer than a whole lesson may be.")
    return {"readings": [fields.read_field(field) for field in wanted]}


@as_editor_view
def compare_drafts(request: HttpRequest) -> dict[str, Any]:
    """For `source` and for `other`, the changes that choosing it makes to the other one."""
    ours, theirs = get_text(request), get_text(request, "other")
    sides = comparison.list_changes(theirs, ours), comparison.list_changes(ours, theirs)
    return {"sides": [[asdict(change) for change in changes] for changes in sides]}


@as_editor_view
def merge_drafts(request: HttpRequest) -> dict[str, Any]:
    """Joins the changes that `source` and `other` have made to `common`, and marks conflicts."""
    hunks = merge.hunks(get_text(request, "common"), get_text(request), get_text(request, "other"))
    theirs = "recovered text" if "recovered" in request.POST else "saved draft"
    source = merge.marked(hunks, ours="this tab", theirs=theirs)
    return {"source": source, "conflicts": merge.conflicts(hunks)}


@as_editor_view
def render_blocks(request: HttpRequest) -> dict[str, Any]:
    rows = msgspec.json.decode(request.POST.get("rows", ""), type=Rows)
    number, source = request.POST["number"], get_text(request)
    return {"pieces": pieces.render_pieces(request, number, source, rows)}


@as_editor_view
def render_variant(request: HttpRequest) -> dict[str, Any]:
    """The `page` of one variant of the question `uid`. It is empty if there is none to show."""
    questions = {question.uid: question for question in parse(get_text(request)).questions}
    question = questions.get(request.POST.get("uid", ""))
    if question is None or question.problems:
        return {"page": ""}
    with labs.trial_runs(False):
        is_wrong = registry.type_of(question.type).problems(question, embeds.find_lab_info)
    try:
        return {"page": "" if is_wrong else render_student_preview(request, question)}
    except Refused, NotReady:
        return {"page": ""}


def describe_problem(problem: Problem) -> dict[str, Any]:
    return asdict(problem) | {"words": problem.describe_for_form()}


@as_editor_view
def review_lesson(request: LoggedInRequest) -> dict[str, Any]:
    """The findings and the outline, and the nodes against which the editor verifies its page."""
    lesson, source = get_object_or_404(Lesson, number=request.POST["number"]), get_text(request)
    text, checked = parse(source), checklist.check_lesson(lesson, source, request.user)
    laid_out = layout.lay_out_pages(source, readers.list_numbers(request.user))
    return {
        "errors": [describe_problem(error) for error in checked.errors],
        "warnings": [describe_problem(warning) for warning in checked.warnings],
        "outline": previews.describe_outline(text) if text.has_outline else None,
        "figures": {
            part.line: part.figure
            for parts in laid_out.values()
            for part in parts
            if isinstance(part, LabBlock | FigureBlock | PictureBlock)
        },
        "reading": describe_lesson(request, lesson.number, source),
    }
