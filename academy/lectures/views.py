"""The lecture page of a class. Its address stays the same from one lecture to the next."""

from typing import Any

from django.contrib import messages
from django.contrib.auth.decorators import login_required
from django.http import Http404, HttpRequest, HttpResponse
from django.shortcuts import redirect, render
from django.views.decorators.cache import never_cache
from django.views.decorators.http import require_GET, require_POST

from academy.classes.gates import require_member, require_staff_member_of_open_class
from academy.lectures import decks, presenting
from academy.lectures.forms import PresentForm
from academy.lectures.poll_forms import PollForm
from academy.lectures.slide_views import describe_slide
from academy.oncall.pages import render_night
from academy.site.refusals import Refused
from labs import runs
from labs.pages.player import player_context
from labs.runs import known_labs
from labs.users import LoggedInRequest
from lessons.authoring import figure_gallery


@login_required
@require_GET
@never_cache
def lecture(request: LoggedInRequest, pk: int) -> HttpResponse:
    try:
        school_class, may = require_member(request, pk)
    except Http404:  # the QR code brings newcomers here, who must not learn which classes exist
        return render(request, "lectures/not_a_member.html", status=404)
    found = presenting.lecture_of(pk)
    if found is not None and (shift := found.shift):
        return redirect(shift) if shift.user == request.user else render_night(request, shift)
    page: dict[str, Any] = {"class": school_class, "may": may, "lecture": found}
    if found is not None and (run := found.run):
        page |= player_context(
            request.user, run.lab, run.scenario, place=found.place, run=run, figure=found.figure
        )
        page["hosts_url"] = ""  # a lecture runs in the simulator
    if found is not None:
        presenter = found.run.owner if found.run else found.presenter
        page |= {
            "presents": presenter == request.user,
            "presenter": school_class.name_of(presenter) if presenter else "",
        }
        if found.slide:
            page |= describe_slide(request, found)
            return render(request, "lectures/slides/page.html", page)
    if may.runs:
        page |= {"form": PresentForm(request.user), "poll_form": PollForm()}
    return render(request, "lectures/lecture.html", page)


@login_required
@require_POST
def begin(request: LoggedInRequest, pk: int) -> HttpResponse:
    school_class = require_staff_member_of_open_class(request, pk)
    form = PresentForm(request.user, request.POST)
    try:
        if form.is_valid():
            presenting.begin(request.user, school_class, form.cleaned_data["what"])
        else:
            messages.error(request, str(form.errors["what"][0]))
    except runs.RunRequestRefused as refused:
        messages.error(request, refused.text)
    except Refused as refused:
        messages.error(request, str(refused))
    return redirect("lectures:lecture", pk)


@login_required
@require_POST
def end(request: HttpRequest, pk: int) -> HttpResponse:
    """After slides, it leads back to their page."""
    school_class, ended = require_staff_member_of_open_class(request, pk), presenting.lecture_of(pk)
    presenting.end(school_class)
    deck = decks.load_deck(school_class, ended.page) if ended else None
    return redirect(deck.url) if deck else redirect("lectures:lecture", pk)


@login_required
@require_GET
def show_gallery(request: HttpRequest, pk: int) -> HttpResponse:
    """A lab without figures is listed too, because it can be presented whole."""
    school_class = require_staff_member_of_open_class(request, pk)
    groups = {group["lab"]["slug"]: group for group in figure_gallery.list_groups()}
    for lab in known_labs.listed():
        groups.setdefault(lab.slug, {"lab": lab})
    page = {"class": school_class, "groups": groups.values()}
    return render(request, "lectures/gallery.html", page)


@login_required
@require_GET
def show_thumbnail(request: HttpRequest, pk: int, slug: str, figure: str) -> HttpResponse:
    """The editor's address would refuse a teaching assistant."""
    require_staff_member_of_open_class(request, pk)
    return figure_gallery.render_thumbnail(request, slug, figure)
