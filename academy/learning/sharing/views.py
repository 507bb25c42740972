"""Choosing, sharing and revoking a page. Only the views under a key show somebody else's work."""

import msgspec
from django.contrib import messages
from django.http import Http404, HttpRequest, HttpResponse
from django.shortcuts import redirect, render
from django.urls import reverse
from django.views.decorators.cache import never_cache
from django.views.decorators.http import require_POST, require_safe

from academy.accounts.models import User
from academy.learning.finals.reports import Report
from academy.learning.models import NAME_MAX, SharedReport
from academy.learning.paths import find_path
from academy.learning.sharing import showcases, withdrawal
from academy.learning.sharing.showcases import Showcase
from academy.studio import board
from academy.studio.briefs import why_limited
from academy.studio.models import Design
from academy.studio.workspaces import Workspace
from labs.users import AnyUser
from lessons.access.snapshots import use_snapshot


@require_safe
@never_cache
@use_snapshot()
def show_choices(request: HttpRequest) -> HttpResponse:
    links = list(SharedReport.objects.filter(user=request.user.pk).order_by("pk"))
    link = next((link for link in links if link.route == showcases.ROUTE), None)
    page = {
        "showcase": showcases.gather_work(find_path(request)),
        "link": link,
        "chosen": msgspec.convert(link.content, Showcase).parts if link else [],
        "reports": [other for other in links if other != link],
        "name_max": NAME_MAX,
    }
    return render(request, "learning/sharing/choices.html", page)


@require_POST
def share_work(request: HttpRequest) -> HttpResponse:
    """Stores a copy of the chosen parts. Sharing again updates the copy, and keeps the link."""
    work = showcases.gather_work(find_path(request))
    showcase = showcases.choose_parts(work, request.POST.getlist("part"))
    if not showcase.parts:
        messages.error(request, "Tick what the page should show. Nothing was shared or changed.")
        return redirect("learning:showcase")
    name = " ".join(request.POST.get("name", "").split())[:NAME_MAX]
    fields = {"name": name, "content": msgspec.to_builtins(showcase)}
    assert request.user.pk is not None  # only an account or a guest can have passed anything
    link, _ = SharedReport.objects.update_or_create(
        user_id=request.user.pk, route=showcases.ROUTE, defaults=fields
    )
    if not showcase.shop:
        withdrawal.withdraw_shop(link)
    messages.success(request, "Your link now shows what you have ticked.")
    return redirect("learning:showcase")


@require_POST
def revoke_link(request: HttpRequest) -> HttpResponse:
    for link in SharedReport.objects.filter(user=request.user.pk, key=request.POST.get("key", "")):
        link.delete()
        withdrawal.withdraw_shop(link)
    messages.success(request, "The link is revoked, so nobody can open it any more.")
    return redirect("learning:showcase")


def find_link(key: str) -> SharedReport | None:
    return SharedReport.objects.filter(key=key, user__is_active=True).first()


def read_showcase(link: SharedReport, viewer: AnyUser) -> Showcase:
    stored = msgspec.convert(link.content, Showcase)
    return showcases.withhold(showcases.withhold(stored, link.user), viewer)


@require_safe
@never_cache
def show_shared(request: HttpRequest, key: str) -> HttpResponse:
    link = find_link(key)
    if link is None:
        return render(request, "learning/finals/revoked.html", status=404)
    draw = render_showcase if link.route == showcases.ROUTE else render_report
    response = draw(request, link)
    response["X-Robots-Tag"] = "noindex"
    return response


def render_showcase(request: HttpRequest, link: SharedReport) -> HttpResponse:
    showcase = read_showcase(link, request.user)
    page = {"link": link, "showcase": showcase, "is_shared": True}
    if showcase.shop:
        shown = board.calm(board.data(make_workspace(request.user, link, showcase)))
        page["board"] = shown | {"problems": [], "budget_dollars": showcase.shop[-1].budget_dollars}
    return render(request, "learning/sharing/shared.html", page)


def render_report(request: HttpRequest, link: SharedReport) -> HttpResponse:
    """Releases up to 0.7.1 shared the whole report of a final."""
    report = msgspec.convert(link.content, Report)
    people = (request.user, link.user)
    if report.design and any(why_limited(person, report.design["slug"]) for person in people):
        report = msgspec.structs.replace(report, design=None)
    page = {"link": link, "report": report, "is_shared": True}
    return render(request, "learning/finals/shared.html", page)


def open_shop(user: User, key: str) -> Workspace:
    """For `workspaces.in_workspace`, so that the board of a shared page can run its shop."""
    link = find_link(key)
    if link and link.route == showcases.ROUTE and (showcase := read_showcase(link, user)).shop:
        return make_workspace(user, link, showcase)
    raise Http404("This link shows no shop.")


def make_workspace(user: AnyUser, link: SharedReport, showcase: Showcase) -> Workspace:
    newest, url = showcase.shop[-1], reverse("learning:shared", args=[link.key])
    id = withdrawal.derive_design_id(link)
    design = Design(id=id, name="The shared shop", slug=newest.slug, drawing=newest.drawing)
    return Workspace(user, design, url)
