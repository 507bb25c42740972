"""Presents a lesson's page as slides."""

from typing import Any

from django.contrib import messages
from django.contrib.auth.decorators import login_required
from django.core.exceptions import PermissionDenied
from django.http import HttpResponse
from django.shortcuts import redirect, render
from django.views.decorators.http import require_POST

from academy.classes import codes
from academy.classes.gates import require_staff_member_of_open_class
from academy.lectures import decks, numbering, predictions, presenting, stepping
from academy.lectures.models import Lecture
from academy.lectures.poll_pages import describe_poll
from academy.lectures.poll_views import render_poll
from academy.lectures.solution_warnings import list_warnings
from labs.users import LoggedInRequest
from lessons.content.blocks import LabBlock
from lessons.course import embeds

OPENING = "lecture_opening"  # in the session: the one slide that has the QR code


@login_required
@require_POST
def present_page(request: LoggedInRequest, pk: int) -> HttpResponse:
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
def take_step(request: LoggedInRequest, pk: int) -> HttpResponse:
    """A step from a slide that is no longer shown only brings its window up to date."""
    if lecture := require_presenter(request, pk):
        stepping.take_step(lecture, request.POST.get("to", ""))
    return redirect("lectures:lecture", pk)


@login_required
@require_POST
def follow_guide(request: LoggedInRequest, pk: int) -> HttpResponse:
    """Answers with the poll of the step that the presenter's guide has reached."""
    if lecture := require_presenter(request, pk):
        step, phase = request.POST.get("step", ""), request.POST.get("phase", "predict")
        predictions.follow_guide(lecture, step, phase)
    return render_poll(request, pk)


def require_presenter(request: LoggedInRequest, pk: int) -> Lecture | None:
    """None if the request comes from a slide that is no longer shown."""
    require_staff_member_of_open_class(request, pk)
    lecture = presenting.lecture_of(pk)
    if lecture is None or str(lecture.pk) != request.POST.get("lecture"):
        return None
    if lecture.presenter_id != request.user.pk:
        raise PermissionDenied("Only the presenter can change the slide.")
    return lecture


def describe_slide(request: LoggedInRequest, lecture: Lecture) -> dict[str, Any]:
    """Has no `slide` if the class may no longer see it."""
    deck = decks.load_deck(lecture.school_class, lecture.page)
    slide = deck.find_slide(lecture.slide) if deck else None
    if deck is None or slide is None:
        return {"deck": deck}
    presents = lecture.presenter_id == request.user.pk
    context = describe_poll(request, lecture.school_class_id)
    context |= {"deck": deck, "slide": slide, "position": numbering.find_position(deck, slide)}
    context["has_room_for_poll"] = slide.kind == "question" or bool(lecture.figure and lecture.run)
    if slide.kind == "figure" and slide.part and lecture.run is None:
        (context["embedded"],) = embeds.embed_parts([slide.part], request, deck.lesson.number)
    if presents and isinstance(slide.part, LabBlock):
        context["guides"] = predictions.list_guides(lecture, deck, slide.part)
    school_class = lecture.school_class
    if presents and context["may"].manage and school_class.code_is_open:  # assistants never see it
        context["join_code"] = codes.spelled(school_class.join_code or "")
    if presents and slide.kind == "title":
        context["is_opening"] = request.session.get(OPENING) == str(lecture.pk)
    if presents and slide.kind != "end":
        context["following"] = deck.slides[deck.slides.index(slide) + 1]
    if presents and slide.kind == "end":
        context["next_deck"] = decks.load_neighbour(deck, 1)
    return context
