"""Presents a lesson's page as slides."""

from contextlib import suppress
from dataclasses import replace
from typing import Any

from django.contrib import messages
from django.contrib.auth.decorators import login_required
from django.core.exceptions import PermissionDenied
from django.http import HttpRequest, HttpResponse
from django.shortcuts import redirect, render
from django.views.decorators.http import require_POST

from academy.classes.gates import require_staff_member_of_open_class
from academy.lectures import decks, presenting, stepping
from academy.lectures.models import Lecture
from academy.lectures.poll_views import describe_poll
from academy.lectures.solution_warnings import list_warnings
from labs import runs
from lessons.content.blocks import GuideBlock, LabBlock
from lessons.content.layout import Part
from lessons.content.own_guides import read_own_guide
from lessons.content.problems import ContentError
from lessons.course import embeds

OPENING = "lecture_opening"  # in the session: the one slide that has the QR code


@login_required
@require_POST
def present_page(request: HttpRequest, pk: int) -> HttpResponse:
    """Warnings get a page of their own, because the slides are projected from the start."""
    school_class = require_staff_member_of_open_class(request, pk)
    deck = decks.load_deck(school_class, request.POST.get("page", ""))
    if deck is None:
        messages.error(request, f"You cannot present a page that is not open to {school_class}.")
    elif "warned" not in request.POST and (warnings := list_warnings(deck)):
        context = {"class": school_class, "deck": deck, "warnings": warnings}
        return render(request, "lectures/before_presenting.html", context)
    else:
        request.session[OPENING] = str(stepping.begin_deck(request.user, school_class, deck).pk)
    return redirect("lectures:lecture", pk)


@login_required
@require_POST
def take_step(request: HttpRequest, pk: int) -> HttpResponse:
    """A step from a slide that is no longer shown only brings its window up to date."""
    require_staff_member_of_open_class(request, pk)
    lecture = presenting.lecture_of(pk)
    if lecture and str(lecture.pk) == request.POST.get("lecture"):
        if lecture.presenter_id != request.user.pk:
            raise PermissionDenied("Only the presenter can change the slide.")
        stepping.take_step(lecture, request.POST.get("to", ""))
    return redirect("lectures:lecture", pk)


def describe_slide(request: HttpRequest, lecture: Lecture) -> dict[str, Any]:
    """Has no `slide` if the class may no longer see it."""
    deck = decks.load_deck(lecture.school_class, lecture.page)
    slide = deck.find_slide(lecture.slide) if deck else None
    if deck is None or slide is None:
        return {"deck": deck}
    presents = lecture.presenter_id == request.user.pk
    context = describe_poll(request, lecture.school_class_id)
    context |= {"deck": deck, "slide": slide, "number": deck.slides.index(slide) + 1}
    if slide.kind == "figure" and slide.part and lecture.run is None:
        (context["embedded"],) = embeds.embed_parts([slide.part], request, deck.lesson.number)
    if presents and isinstance(slide.part, LabBlock):
        context["guides"] = list_guides(lecture, deck, slide.part)
    if presents and slide.kind == "title":
        context["is_opening"] = request.session.get(OPENING) == str(lecture.pk)
    if presents and slide.kind != "end":
        context["following"] = deck.slides[deck.slides.index(slide) + 1]
    if presents and slide.kind == "end":
        context["next_deck"] = decks.load_neighbour(deck, 1)
    return context


def list_guides(lecture: Lecture, deck: decks.Deck, block: LabBlock) -> list[Part]:
    """The page's guides to the lab, or else the lab's own. A tab keeps its progress under a guide's
    key, so each presentation gets other keys.
    """
    guides = [
        part for part in deck.parts if isinstance(part, GuideBlock) and part.name == block.name
    ]
    if lecture.run and not guides:
        with suppress(ContentError):
            guides += filter(None, [read_own_guide(runs.lab(block.lab), block)])
    return [
        embeds.drop_outdated_steps(replace(guide, key=f"{guide.key}-{lecture.pk}"), deck.parts)
        for guide in guides
    ]
