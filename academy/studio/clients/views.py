"""Taking a brief, hearing of its change, and writing the decision down."""

from typing import Any

from django.contrib import messages
from django.http import HttpRequest, HttpResponse
from django.shortcuts import get_object_or_404, redirect, render
from django.views.decorators.cache import never_cache
from django.views.decorators.http import require_http_methods, require_POST

from academy.accounts.guests import ensure_user
from academy.quizzes.pages import assignments
from academy.site.refusals import Refused
from academy.studio import estimates
from academy.studio.clients import commissions, pages
from academy.studio.models import Commission
from academy.studio.workspaces import Workspace, in_workspace
from labs.studio.dealt.pools import PRACTICE_SLUG, PRACTICE_TITLE
from lessons.item_bank.task_quizzes import DEALT


@require_http_methods(["GET", "HEAD", "POST"])
@never_cache
def opening(request: HttpRequest) -> HttpResponse:
    """Leads to the newest commission, if there is one. A POST deals another."""
    if request.method == "POST":
        try:
            commissions.deal_commission(ensure_user(request), is_easy="easy" in request.POST)
        except Refused as refused:
            messages.error(request, str(refused))
    elif graded := assignments.divert(request, DEALT):
        return graded
    if newest := commissions.list_commissions(request.user).first():
        return redirect(newest.design)
    page = {"slug": PRACTICE_SLUG, "title": PRACTICE_TITLE}
    return render(request, "studio/clients/opening.html", page)


@require_POST
@in_workspace
def change(request: HttpRequest, workspace: Workspace) -> HttpResponse:
    commissions.apply_change(get_object_or_404(Commission, design=workspace.design))
    return redirect(workspace.url)


@require_http_methods(["GET", "HEAD", "POST"])
@in_workspace
def decision(request: HttpRequest, workspace: Workspace) -> HttpResponse:
    """A POST stores the student's sentences first."""
    commission = get_object_or_404(Commission, design=workspace.design)
    if commission.stage != Commission.Stage.ADAPTED:
        return redirect(workspace.url)
    page: dict[str, Any] = {"sheet": estimates.sheet(workspace.design.estimate)}
    if request.method == "POST":
        names = (*commissions.SENTENCES, "technology")
        typed = {name: request.POST.get(name, "") for name in names}
        try:
            commissions.save_decision(commission, typed)
            return redirect(request.path)
        except Refused as refused:
            page |= {"typed": typed, "refusal": str(refused)}
    return pages.show_summary(request, workspace, commission, page)
