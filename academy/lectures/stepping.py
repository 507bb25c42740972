"""Takes a class through the slides of a page.

Each slide is a lecture of its own, so students follow a step as they follow any new lecture. Its id
is derived from the presentation and the slide, so going back finds the same run and the same votes.
"""

import uuid
from contextlib import suppress

from django.db import transaction

from academy.accounts.models import User
from academy.classes.models import SchoolClass
from academy.lectures import decks, numbering, poll_store, polls, presenting
from academy.lectures.decks import Deck
from academy.lectures.models import Lecture
from academy.lectures.slides import Slide
from academy.quizzes.inline.questions import list_questions, list_quizzes
from academy.quizzes.models import AttemptItem
from labs import runs
from labs.engine.errors import LabError
from lessons.content.blocks import LabBlock
from lessons.item_bank import dealing, selection


def begin_deck(user: User, school_class: SchoolClass, deck: Deck) -> Lecture:
    """Shows its title in place of what the class was shown."""
    lecture = build_lecture(user, school_class, uuid.uuid4(), deck, deck.slides[0])
    with transaction.atomic():
        presenting.lock_lecture(school_class)
        presenting.end(school_class)
        poll_store.replace_poll(school_class.pk, None)
        lecture.save()
    prepare_questions(deck)
    return lecture


def prepare_questions(deck: Deck) -> None:
    dealing.prepare(version for slide in deck.slides for version in slide.pool)


def name_slide(presentation: uuid.UUID, deck: Deck, slide: Slide) -> uuid.UUID:
    return uuid.uuid5(presentation, f"{deck.name}#{slide.key}")


def build_lecture(
    user: User, school_class: SchoolClass, presentation: uuid.UUID, deck: Deck, slide: Slide
) -> Lecture:
    return Lecture(
        id=name_slide(presentation, deck, slide),
        school_class=school_class,
        presenter=user,
        presentation=presentation,
        page=deck.name,
        slide=slide.key,
    )


def take_step(lecture: Lecture, to: str) -> None:
    """`to` is "next", "previous", "first", "last", a slide's number or key, or "again" for a new
    variant of the question.
    """
    deck = decks.load_deck(lecture.school_class, lecture.page)
    if deck is None:
        return
    current = deck.find_slide(lecture.slide) or deck.slides[0]
    if to == "again":
        if poll := deal_poll(current):
            poll_store.replace_poll(lecture.school_class_id, poll)
    elif offset := {"next": 1, "previous": -1}.get(to):
        if adjacent := decks.find_adjacent(deck, current, offset):
            show_slide(lecture, *adjacent)
            if adjacent[0] is not deck:
                prepare_questions(adjacent[0])
    elif entry := numbering.find_entry(deck, to):
        if target := decks.load_deck(lecture.school_class, entry.page):
            show_slide(lecture, target, numbering.list_numbered(target)[entry.index])
            prepare_questions(target)
    elif slide := deck.find_slide(to):
        show_slide(lecture, deck, slide)


def show_slide(last: Lecture, deck: Deck, slide: Slide) -> None:
    """Does nothing if the `last` slide has been replaced meanwhile."""
    assert last.presentation is not None and last.presenter is not None
    school_class = last.school_class
    lecture = build_lecture(last.presenter, school_class, last.presentation, deck, slide)
    if lecture.pk == last.pk:
        return
    # Dealing can wait for a worker, so it comes before the lock.
    poll = poll_store.load_poll(school_class.pk, lecture.pk.hex) or deal_first_poll(deck, slide)
    with transaction.atomic():
        presenting.lock_lecture(school_class)
        if not Lecture.objects.filter(pk=last.pk).exists():
            return
        presenting.remove_lecture(school_class)
        if isinstance(slide.part, LabBlock):
            # Without a run, the slide shows the figure as the lesson does.
            with suppress(runs.RunRequestRefused, LabError, LookupError):
                presenting.attach_run(last.presenter, lecture, slide.part)
        lecture.save()
        while poll_store.load_poll(school_class.pk):
            poll_store.park_poll(school_class.pk, last.pk.hex)
        poll_store.store_poll(school_class.pk, poll)


def deal_first_poll(deck: Deck, slide: Slide) -> polls.Poll | None:
    """Asks the variant that the class's handout has, so that the answer fits the paper."""
    if item := find_printed_item(deck, slide):
        return polls.deal_poll(item.question_version, "open", item.dealt)
    return deal_poll(slide)


def find_printed_item(deck: Deck, slide: Slide) -> AttemptItem | None:
    name, slot = slide.place
    asked = list_questions(deck.reader, list_quizzes([name])) if slide.pool else []
    for question in asked:
        item = None if question.needs_run else question.item
        if question.slot == slot and item and item.question_version in slide.pool:
            return item
    return None


def deal_poll(slide: Slide) -> polls.Poll | None:
    """None if the slide asks nothing, or if the run of its prediction is not ready."""
    versions = {version.question.uid: version for version in slide.pool}
    if not versions:
        return None
    uid = selection.shuffle_ids(versions, selection.generate_seed(), "slide")[0]
    try:
        return polls.deal_poll(versions[uid], "open")
    except LabError:
        return None
