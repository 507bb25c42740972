"""The speaker's notes: a second window for staff, which the room does not see."""

from typing import Any

from django.contrib.auth.decorators import login_required
from django.http import HttpResponse, QueryDict
from django.shortcuts import render
from django.views.decorators.cache import never_cache
from django.views.decorators.http import require_GET

from academy.classes.gates import require_staff_member_of_open_class
from academy.classes.models import SchoolClass
from academy.lectures import decks, numbering, poll_store, polls, presenting, stepping, totals
from academy.lectures.decks import Deck
from academy.lectures.models import Lecture
from academy.lectures.poll_pages import name_next_move, open_poll
from academy.lectures.slides import Slide
from academy.lectures.solution_warnings import list_warnings
from academy.question_bank import tryouts
from academy.quizzes.schedules.graded_questions import find_graded_questions, name_assessments
from labs.users import LoggedInRequest
from lessons.content.blocks import FigureBlock
from lessons.course import embeds
from lessons.item_bank import question_store


@login_required
@require_GET
@never_cache
def show_notes(request: LoggedInRequest, pk: int) -> HttpResponse:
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
            "position": numbering.find_position(deck, slide),
            "current": describe_preview(deck, slide, poll_store.load_poll(pk)),
            "following": following
            and describe_preview(*following, find_parked(lecture, *following)),
            "warnings": [
                one for one in warnings if one.deck is not deck or one.number > passed + 1
            ],
        }
    return render(request, "lectures/notes/page.html", context)


def find_parked(lecture: Lecture, deck: Deck, slide: Slide) -> polls.Poll | None:
    assert lecture.presentation is not None
    place = stepping.name_slide(lecture.presentation, deck, slide).hex
    return poll_store.load_poll(lecture.school_class_id, place)


def describe_preview(deck: Deck, slide: Slide, poll: polls.Poll | None) -> dict[str, Any]:
    """A question has the numbers of its `poll`, or else those that it will be asked with."""
    preview: dict[str, Any] = {"deck": deck, "slide": slide}
    if isinstance(slide.part, FigureBlock):
        preview["drawing"] = embeds.choose_template(slide.part)
    poll = poll and (poll.interrupted or poll)
    if poll and (asked := [one for one in slide.pool if one.pk == poll.version_id]):
        preview["question"] = question_store.load_question(asked[0], poll.dealt)
    elif item := stepping.find_printed_item(deck, slide):
        preview["question"] = question_store.load_question(item.question_version, item.dealt)
    return preview


def describe_votes(school_class: SchoolClass) -> dict[str, Any]:
    """Staff get the key and the totals before the room does, but no more than it will get."""
    poll = poll_store.load_poll(school_class.pk)
    opened = open_poll(poll, school_class) if poll else None
    if poll is None or opened is None:
        return {}
    (tryout, version), votes = opened, poll_store.count_votes(poll)
    tryouts.check_answer(tryout, QueryDict())
    counted = totals.count_totals(tryout, poll_store.load_rounds(poll), shows_key=True)
    uids = [version.question.uid] if version else []
    return {
        "poll": poll,
        "tryout": tryout,
        "question": tryout.question,
        "view": {**tryout.view, "blank": False, "is_key_only": True},
        "key": tryout.key,
        "votes": votes,
        "totals": counted,
        "next_move": name_next_move(poll, votes),
        "graded_in": name_assessments(find_graded_questions(school_class), uids),
    }
