"""What a member sees of the poll at its stage."""

from contextlib import suppress
from typing import Any

from academy.classes.access import STAFF, Access
from academy.classes.gates import require_member
from academy.classes.models import SchoolClass
from academy.lectures import decks, poll_store, polls, totals
from academy.lectures.polls import Ballot, Poll
from academy.planning.class_reader import ClassReader
from academy.question_bank import tryouts
from academy.question_bank.tryouts import Tryout
from academy.quizzes.inline.questions import load_readable
from academy.quizzes.schedules.visibility import is_kept_for_exam
from labs.engine.errors import LabError
from labs.users import LoggedInRequest
from lessons.models import QuestionVersion
from lessons.questions import registry
from lessons.questions.model import Item, Question

HEADINGS = {
    "preview": "Preview: not yet sent to students",
    "open": "Question for the class",
    "totals": "Discuss it with your neighbour",
    "again": "Vote again",
    "locked": "Watch what happens",
    "revealed": "The answer",
}
OWN_HEADINGS = {
    ("prediction", "open"): "Predict what happens",
    ("unplanned", "totals"): "How the class voted",
    ("unplanned", "revealed"): "How the class voted",
}
MOVES = {
    "open": "Ask the class",
    "totals": "Show the totals",
    "again": "Vote again",
    "locked": "Close the vote",
    "revealed": "Show the answer",
}


def describe_poll(request: LoggedInRequest, pk: int) -> dict[str, Any]:
    """The template gets feedback and the key only once the answer is revealed."""
    school_class, may = require_member(request, pk)
    poll, is_staff = poll_store.load_poll(pk), may.role in STAFF
    votes = poll_store.count_votes(poll) if poll and is_staff else 0
    state = polls.describe_state(poll, votes, is_staff)
    context: dict[str, Any] = {"class": school_class, "may": may, "state": state}
    if poll is None or not state or (opened := open_poll(poll, school_class)) is None:
        return context
    context |= {"version": opened[1], "votes": votes, "next_move": name_next_move(poll, votes)}
    context["heading"] = OWN_HEADINGS.get((poll.kind, poll.stage), HEADINGS[poll.stage])
    context["may_vote"] = may_vote(poll, may)
    return context | describe_stage(poll, opened[0], None if is_staff else request.user.pk)


def may_vote(poll: Poll, may: Access) -> bool:
    return poll.is_voting and may.role not in STAFF


def describe_stage(poll: Poll, tryout: Tryout, student_id: int | None) -> dict[str, Any]:
    own = poll_store.load_own_votes(poll, student_id) if student_id else [None]
    vote = own[-1] if poll.is_voting else own[-1] or own[0]
    is_revealed = poll.stage == "revealed" and poll.kind != "unplanned"
    context: dict[str, Any] = {"poll": poll, "vote": vote, "is_revealed": is_revealed}
    if vote or is_revealed:
        with suppress(LabError):
            tryouts.show_answer(tryout, vote.answer if vote else None)
    if is_revealed:
        context |= {"said": tryout.said, "key": tryout.key}
        if not student_id:
            tryout.view = {**tryout.view, "blank": False, "is_key_only": True}
    context["own_answers"] = [
        one and totals.name_answer(tryout, one, shows_key=is_revealed) for one in own
    ]
    if poll.stage not in {"preview", "open"} and not (student_id and poll.is_voting):
        # The second vote must not be seen while it grows.
        rounds = poll_store.load_rounds(poll)[: 1 if poll.is_voting else 2]
        counted = context["totals"] = totals.count_totals(tryout, rounds, shows_key=is_revealed)
        context["totals_replace_form"] = counted.has_every_choice and "control" in tryout.view
    return context | {"tryout": tryout, "question": tryout.question, "view": tryout.view}


def name_next_move(poll: Poll, votes: int) -> str:
    """Empty once the votes are over."""
    stage = poll.find_stage("next", votes)
    if poll.kind == "unplanned" and stage == "revealed":
        return "Show both rounds" if votes else "Close the question"
    return MOVES[stage] if stage else ""


def open_poll(
    poll: Poll, school_class: SchoolClass
) -> tuple[Tryout, QuestionVersion | None] | None:
    """None if the question has gone into an exam since it was asked, or its page has closed."""
    if ballot := poll.ballot:
        is_open = not ballot.page or decks.find_page(ClassReader(school_class), ballot.page)
        return (convert_ballot(ballot), None) if is_open else None
    versions = QuestionVersion.objects.filter(pk=poll.version_id or 0)
    version = versions.select_related("question__lesson").first()
    if version is None or is_kept_for_exam(version.question):
        return None
    is_held = version.question.lesson and version.question.lesson.is_held
    if is_held and not load_readable(ClassReader(school_class), [version.question.uid]):
        return None
    return tryouts.load_tryout(version, poll.dealt), version


def convert_ballot(ballot: Ballot) -> Tryout:
    """As a single-choice question, so that it is shown, read and marked like one."""
    kind = registry.type_of("single")
    items = tuple(
        Item(line=0, id=totals.name_letter(at), text="", html=html, right=at in ballot.right)
        for at, html in enumerate(ballot.choices)
    )
    question = Question(
        uid="",
        type=kind.name,
        title=kind.title,
        line=0,
        prompt_html=ballot.prompt_html,
        items=items,
        spec={"choices": [{"id": item.id, "text": ""} for item in items]},
        key={"right": [item.id for item in items if item.right]},
    )
    return Tryout(question=question, kind=kind, dealt={}, view=kind.view(question, {}, None))
