"""The last page of a route. Only `show_shared` shows anything of somebody else."""

from __future__ import annotations

from urllib.parse import urlencode

import msgspec
from django.contrib import messages
from django.http import Http404, HttpRequest, HttpResponse
from django.shortcuts import redirect, render
from django.urls import reverse
from django.views.decorators.cache import never_cache
from django.views.decorators.http import require_POST, require_safe

from academy.accounts.guests import ensure_user
from academy.learning.finals import deciders, papers
from academy.learning.finals.answers import collect_answers
from academy.learning.finals.papers import Final
from academy.learning.finals.reports import Report, build_report
from academy.learning.models import NAME_MAX, SharedReport
from academy.learning.paths import find_path
from academy.learning.summaries import sum_up_routes
from academy.site.refusals import Refused
from academy.studio.briefs import why_embargoed


def find_requested_final(request: HttpRequest) -> Final:
    """That of the route which the address names, or else of the asker's route."""
    path, key = find_path(request), request.GET.get("route")
    final = papers.find_final(path, key) if key else papers.find_current_final(path)
    if final is None:
        raise Http404(
            "This route does not exist, or it is the plan of a class that you are not in."
        )
    return final


def locate_end(final: Final) -> str:
    return f"{reverse('learning:end')}?{urlencode({'route': final.key})}"


@require_safe
@never_cache
def show_end(request: HttpRequest) -> HttpResponse:
    """Offers the final, and shows the report once there is one."""
    path, final = find_path(request), find_requested_final(request)
    links = list(SharedReport.objects.filter(user=request.user.pk).order_by("pk"))
    if not (final.summary.steps or links):
        return redirect("learning:path")
    sample = collect_answers(final)
    own_routes = (path.route, final.summary.route)
    page = {
        "path": path,
        "final": final,
        "summary": final.summary,
        "report": build_report(final, sample),
        "repeats": sample.repeats,
        "links": links,
        "link": next((link for link in links if link.route == final.key), None),
        "name_max": NAME_MAX,
        "other_finals": papers.list_other_finals(final),
        "others": [
            other for other in sum_up_routes(path) if other.route not in own_routes and other.left
        ],
        "last": path.find_open(reversed(final.summary.steps)),
    }
    return render(request, "learning/end.html", page)


@require_POST
def begin_final(request: HttpRequest) -> HttpResponse:
    """Makes a visitor a guest, as any practice does."""
    ensure_user(request)
    final = find_requested_final(request)
    begin = deciders.begin_deciders if "decide" in request.POST else papers.begin_final
    try:
        attempt = begin(final)
    except Refused as refused:
        messages.error(request, str(refused))
        return redirect(locate_end(final))
    return redirect("quizzes:attempt", attempt.pk)


@require_POST
def share_report(request: HttpRequest) -> HttpResponse:
    """Stores a copy of the report. Sharing it again updates the copy, and keeps the link."""
    final = find_requested_final(request)
    report = build_report(final, collect_answers(final))
    if report is None:
        messages.error(request, "Take the final first, and then you can share your results.")
        return redirect(locate_end(final))
    name = " ".join(request.POST.get("name", "").split())[:NAME_MAX]
    fields = {"name": name, "content": msgspec.to_builtins(report)}
    assert request.user.pk is not None  # only an account or a guest can have a report
    SharedReport.objects.update_or_create(user_id=request.user.pk, route=final.key, defaults=fields)
    return redirect(f"{locate_end(final)}#share")


@require_POST
def revoke_link(request: HttpRequest) -> HttpResponse:
    SharedReport.objects.filter(user=request.user.pk, key=request.POST.get("key", "")).delete()
    messages.success(request, "The link is revoked, so nobody can open it any more.")
    return redirect(locate_end(find_requested_final(request)))


@require_safe
@never_cache
def show_shared(request: HttpRequest, key: str) -> HttpResponse:
    link = SharedReport.objects.filter(key=key, user__is_active=True).first()
    if link is None:
        return render(request, "learning/finals/revoked.html", status=404)
    report = msgspec.convert(link.content, Report)
    people = (request.user, link.user)
    if report.design and any(why_embargoed(person, report.design["slug"]) for person in people):
        report = msgspec.structs.replace(report, design=None)
    page = {"link": link, "report": report, "is_shared": True}
    response = render(request, "learning/finals/shared.html", page)
    response["X-Robots-Tag"] = "noindex"
    return response
