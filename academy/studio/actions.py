"""What the buttons around the board do."""

import secrets
from functools import wraps
from pathlib import PurePath
from typing import Any

from django.contrib import messages
from django.db import transaction
from django.http import Http404, HttpRequest, HttpResponse, JsonResponse
from django.shortcuts import get_object_or_404, redirect, render
from django.utils.http import content_disposition_header
from django.utils.text import slugify
from django.views.decorators.http import require_POST, require_safe

from academy.accounts.guests import ensure_user
from academy.judging import requests
from academy.site.refusals import Refused
from academy.studio import briefs, drafts, estimates, files, gallery_entries, judgements, views
from academy.studio.chapters import pages as chapter_pages
from academy.studio.models import NAME_MAX, Design, Judgement
from academy.studio.workspaces import View, Workspace, in_workspace
from academy.web.save_order import OVERTAKEN, read_order
from labs.catalog.studio.design import plain
from labs.catalog.studio.free_play import FREE_PLAY
from labs.pages.json_api import body_of, json_view
from labs.runs.copies import KEY_BYTES
from labs.studio import library


def tells_refusal(view: View) -> View:
    """A refusal becomes a message on the page of the design, or above the briefs."""

    @wraps(view)
    def told(request: HttpRequest, *workspace: Workspace) -> HttpResponse:
        try:
            return view(request, *workspace)
        except Refused as refused:
            messages.error(request, str(refused))
            return redirect(workspace[0].url) if workspace else redirect("practice", "briefs")

    return told


def update_design(workspace: Workspace, **fields: Any) -> None:
    Design.objects.filter(pk=workspace.design.pk).update(**fields)


def check_no_answer(workspace: Workspace) -> None:
    if workspace.design.item:
        raise Refused("This design is the answer to a question. Do that with a copy of it.")


@require_POST
@tells_refusal
def create(request: HttpRequest) -> HttpResponse:
    brief = views.task_or_404(request, request.POST.get("brief") or FREE_PLAY.slug).brief
    if brief.chapter:
        return chapter_pages.begin(request, brief)
    starter = plain(library.starter(brief))
    return redirect(drafts.create(ensure_user(request), brief.title, brief.slug, starter))


@require_POST
@tells_refusal
def import_file(request: HttpRequest) -> HttpResponse:
    """A new design: for the `brief` of the form, else for that of the file."""
    sent = request.FILES.get("file")
    if sent is None:
        raise Refused("Choose the JSON file of a design first.")
    try:
        found = files.read(sent.read(files.BYTES_MAX + 1))
        name = drafts.read_name((found.name.strip() or PurePath(str(sent)).stem)[:NAME_MAX])
    except Refused as refused:
        raise Refused(f"{sent!s:.80} was not imported. {refused}") from refused
    slug = request.POST.get("brief", "")[:40] or found.slug or FREE_PLAY.slug
    if why := briefs.why_limited(request.user, slug):
        raise Refused(f"{why} {briefs.NOT_PASSED_ON}")
    made = drafts.create(ensure_user(request), name, slug, found.drawing, estimate=found.estimate)
    for note in found.notes:
        messages.warning(request, note)
    return redirect(made)


@require_safe
@in_workspace
@tells_refusal
def export(request: HttpRequest, workspace: Workspace) -> HttpResponse:
    workspace.check_not_private()
    name = slugify(workspace.design.name, allow_unicode=True) or "design"
    headers = {"Content-Disposition": content_disposition_header(True, f"{name}.json")}
    return HttpResponse(files.written(workspace), content_type="application/json", headers=headers)


@require_POST
@in_workspace
@tells_refusal
def copy(request: HttpRequest, workspace: Workspace) -> HttpResponse:
    workspace.check_not_private()
    design, user = workspace.design, ensure_user(request)
    name = workspace.task.brief.title if design.item else design.name
    estimate = design.estimate if workspace.is_own else {}
    return redirect(drafts.create(user, name, design.slug, workspace.drawing, estimate=estimate))


@require_POST
@in_workspace
@tells_refusal
def rename(request: HttpRequest, workspace: Workspace) -> HttpResponse:
    update_design(workspace, name=drafts.read_name(request.POST.get("name", "")))
    return redirect("practice", "briefs") if "listed" in request.POST else redirect(workspace.url)


@require_POST
@in_workspace
@tells_refusal
def delete(request: HttpRequest, workspace: Workspace) -> HttpResponse:
    check_no_answer(workspace)
    judgements.discard(Judgement.objects.filter(design=workspace.design))
    workspace.withdraw_runs(workspace.design.user_id)
    workspace.design.delete()
    messages.success(request, f"“{workspace.design}” was deleted.")
    return redirect("practice", "briefs")


@require_POST
@in_workspace
def share(request: HttpRequest, workspace: Workspace) -> HttpResponse:
    """Makes the link, or with `revoke` ends it for ever."""
    design, refusal = workspace.design, ""
    try:
        if "revoke" in request.POST:
            update_design(workspace, share_key=None)
            workspace.withdraw_runs(design.user_id)
        else:
            workspace.check_not_private()
            check_no_answer(workspace)
            unshared = Design.objects.filter(pk=design.pk, share_key=None)
            unshared.update(share_key=secrets.token_urlsafe(KEY_BYTES))
    except Refused as refused:
        refusal = str(refused)
    design.refresh_from_db()
    page = views.sharing_context(request, workspace) | {"refusal": refusal}
    return render(request, "studio/parts/link.html", page)


@require_POST
@in_workspace
@tells_refusal
def exhibit(request: HttpRequest, workspace: Workspace) -> HttpResponse:
    workspace.check_not_private()
    if workspace.design.brief:
        raise Refused("This design has a brief of its own. Show a copy of it.")
    enrolments = {
        str(enrolment.school_class_id): enrolment
        for enrolment in gallery_entries.enrolments_of(request.user)
    }
    enrolment, brief = enrolments.get(request.POST.get("class", "")), workspace.task.brief
    if enrolment is None:
        raise Refused("You are not in this class, or it is archived.")
    gallery_entries.show(enrolment, workspace.drawing, brief, named="named" in request.POST)
    return redirect("studio:gallery", enrolment.school_class_id, brief.slug)


@require_POST
@in_workspace
@json_view
@transaction.atomic
def estimate(request: HttpRequest, workspace: Workspace) -> JsonResponse:
    """Takes the fields that changed, and says how the numbers of the sheet are read."""
    fields = {name: str(text) for name, text in body_of(request, "fields of the sheet").items()}
    held = get_object_or_404(Design.objects.select_for_update(no_key=True), pk=workspace.design.pk)
    try:
        workspace.check_changeable()
        if read_order(request).is_overtaken():
            raise Refused(OVERTAKEN)
        sheet = held.estimate | estimates.kept(fields)
    except Refused as refused:
        return JsonResponse({"text": str(refused)}, status=400)
    update_design(workspace, estimate=sheet)
    return JsonResponse(estimates.values(sheet))


@require_POST
@in_workspace
def judge(request: HttpRequest, workspace: Workspace) -> HttpResponse:
    """Asks for a verdict on the saved drawing, or with `advise` for advice. `cancel` stops both."""
    refusal = ""
    try:
        if "cancel" in request.POST:
            requests.cancel(Judgement.objects.filter(design=workspace.design))
        else:
            workspace.check_changeable()
            if "advise" in request.POST:
                judgements.ask_for_advice(workspace, is_confirmed="sure" in request.POST)
            else:
                judgements.ask(workspace)
    except Refused as refused:
        refusal = str(refused)
    page = views.judgement_context(workspace) | {
        "refusal": refusal,
        "asks_first": refusal == judgements.HALVES,
    }
    return views.show_judgement(request, page)


@require_POST
@in_workspace
def show_moves(request: HttpRequest, workspace: Workspace) -> HttpResponse:
    """A chapter's last hint, which names the moves. In open homework, it first asks for `sure`."""
    chapter = workspace.task.brief.chapter
    if not (chapter and chapter.hints and workspace.can_change) or workspace.why_limited:
        raise Http404("There is no such hint.")
    is_given = workspace.grant_help(is_confirmed="sure" in request.POST)
    page = {"workspace": workspace, "hint": chapter.hints[-1] if is_given else ""}
    return render(request, "studio/chapters/moves.html", page)
