"""The endpoints of the editor's dialogs in the bank. Refusals are 422 `{text}`."""

from typing import Any

import msgspec
from django.contrib import messages
from django.shortcuts import get_object_or_404
from django.template.defaultfilters import pluralize
from django.urls import reverse

from academy.form_drafts import store as form_drafts
from academy.question_bank import access, uses
from academy.question_bank.filters import FilterForm
from labs.users import LoggedInRequest
from lessons.access import rights
from lessons.authoring import exchange_views, question_forms
from lessons.authoring.question_forms import as_dialog_view
from lessons.content.blocks import QuizBlock
from lessons.conversion.refusal import Refused
from lessons.exchange import composing, writing
from lessons.item_bank import question_store, selection, standalone
from lessons.models import Question
from lessons.publishing.standalone_checks import check_questions
from lessons.questions import registry

EXPORTED_MAX = 300
EFFECT = (
    "New attempts at exams that are already set get this version, unless it has other points or "
    "concepts, or gains or loses its variants. Existing marks change only if you regrade them."
)


@as_dialog_view
def open_form(request: LoggedInRequest) -> dict[str, Any]:
    """Opens an empty form, or one that edits or copies the question `uid`."""
    if not (uid := request.POST.get("uid")):
        return question_forms.describe_opening(None, "")
    question = access.find_question(request.user, uid)
    version = question.versions.get(pk=question.current_id or 0)
    opening = question_forms.describe_opening("", version.source)
    pages = filter(None, map(selection.map_sections().get, question.pages))
    opening["question"]["options"].setdefault(registry.PAGES, ", ".join(pages))
    return opening | {"version": version.n}


@as_dialog_view
def save_question(request: LoggedInRequest) -> dict[str, Any]:
    """Stores a new `question`, or the version of `uid` that follows the one numbered `base`."""
    rights.require_publisher(request)
    uid = request.POST.get("uid")
    row = get_object_or_404(Question, uid=uid, owner=request.user) if uid else None
    written, problems = question_forms.read_form(request)
    if problems:
        raise Refused(" ".join(problems))
    [question] = check_questions([written])
    if row is None:
        [uid] = standalone.add_questions(request.user, [question])
        messages.success(request, "The question is saved. Only you see it until you share it.")
    else:
        standalone.revise_question(
            row, question, base=request.POST.get("base", ""), editor=request.user
        )
        may_be_set = row.is_shared or uses.list_schedules(row, request.user)
        messages.success(request, f"The question is saved. {EFFECT if may_be_set else ''}")
    form_drafts.finish(request, request.POST.get("draft_key", ""))
    return {"url": reverse("bank:question", args=[uid])}


@as_dialog_view
def import_questions(request: LoggedInRequest) -> dict[str, Any]:
    """Stores all the `chosen` questions of a file, which need these `pages`, or none of them."""
    rights.require_publisher(request)
    chosen = msgspec.json.decode(request.POST.get("chosen", ""), type=list[composing.Chosen])
    if not chosen:
        raise Refused("Choose at least one question.")
    for entry in chosen:
        entry.question.options[registry.PAGES] = request.POST.get("pages", "")
    standalone.add_questions(request.user, check_questions([entry.question for entry in chosen]))
    messages.success(request, f"You imported {len(chosen)} question{pluralize(chosen)}.")
    return {"url": reverse("bank:list", query={"source": "mine"})}


@as_dialog_view
def export_questions(request: LoggedInRequest) -> dict[str, Any]:
    """Writes the questions that the query string finds, in a `format`."""
    rows = FilterForm(request.GET, request.user).select_questions()[: EXPORTED_MAX + 1]
    if not 0 < len(rows) <= EXPORTED_MAX:
        raise Refused(f"You can export 1 to {EXPORTED_MAX} questions at once. Change the filters.")
    if request.POST.get("format") not in writing.WRITERS:
        raise Refused("Choose a format.")
    questions = tuple(question_store.load_question(row.current) for row in rows if row.current)
    if faulty := next((question for question in questions if question.problems), None):
        raise Refused(f"{faulty.uid} cannot be read: {faulty.problems[0].what}")
    quiz = QuizBlock(line=1, name="questions", title="Questions", source="", questions=questions)
    return exchange_views.describe_export(writing.write(quiz, request.POST["format"]))
