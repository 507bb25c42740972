"""The speaker's notes: a second window for staff, which the room does not see."""

from typing import Any

from django.contrib.auth.decorators import login_required
from django.http import HttpRequest, HttpResponse
from django.shortcuts import render
from django.views.decorators.cache import never_cache
from django.views.decorators.http import require_GET

from academy.classes.gates import require_staff_member_of_open_class
from academy.classes.models import SchoolClass
from academy.lectures import decks, polls, presenting, stepping
from academy.lectures.decks import Deck
from academy.lectures.poll_views import find_open_version
from academy.lectures.slides import Slide
from academy.lectures.solution_warnings import list_warnings
from academy.quizzes.schedules.graded_questions import find_graded_questions, name_assessments
from lessons.content.blocks import FigureBlock
from lessons.course import embeds
from lessons.item_bank import question_store


@login_required
@require_GET
@never_cache
def show_notes(request: HttpRequest, pk: int) -> HttpResponse:
    school_class = require_staff_member_of_open_class(request, pk)
    lecture = presenting.lecture_of(pk)
    context = {"class": school_class, "lecture": lecture, **describe_votes(school_class)}
    deck = decks.load_deck(school_class, lecture.page) if lecture and lecture.slide else None
    if lecture and deck and (slide := deck.find_slide(lecture.slide)):
        following = decks.find_adjacent(deck, slide, 1)
        passed = deck.slides.index(slide)
        warnings = list_warnings(deck, pages_ahead=1)
        context |= {
            "presents": lecture.presenter_id == request.user.pk,
            "current": describe_preview(deck, slide),
            "following": following and describe_preview(*following),
            "warnings": [
                one for one in warnings if one.deck is not deck or one.number > passed + 1
            ],
        }
    return render(request, "lectures/notes/page.html", context)


def describe_preview(deck: Deck, slide: Slide) -> dict[str, Any]:
    preview = {"deck": deck, "slide": slide, "number": deck.slides.index(slide) + 1}
    if isinstance(slide.part, FigureBlock):
        preview["drawing"] = embeds.choose_template(slide.part)
    if item := stepping.find_printed_item(deck, slide):
        preview["question"] = question_store.load_question(item.question_version, item.dealt)
    return preview


def describe_votes(school_class: SchoolClass) -> dict[str, Any]:
    """Staff get the totals before the room does, but no more than the room will get."""
    poll = polls.load_poll(school_class.pk)
    version = find_open_version(poll, school_class) if poll else None
    if poll is None or version is None:
        return {}
    votes = polls.load_votes(poll)
    return {
        "poll": poll,
        "question": question_store.load_question(version, poll.dealt),
        "votes": len(votes),
        "bars": polls.tally_votes(votes),
        "graded_in": name_assessments(find_graded_questions(school_class), [version.question.uid]),
    }
