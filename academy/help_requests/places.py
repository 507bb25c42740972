"""Resolves the key of a place to an unsaved request, with the variant or the run attached.

Keys are `page:LESSON:ID` (no id for the whole text), `lab:LESSON:NAME` (also `figure` and
`picture`), `question:QUIZ:SLOT` in a page, and `attempt:UUID:SLOT`. The browser sends only keys, so
every title and link that staff see comes from the site, after a check that the student may see it.
"""

from collections.abc import Callable
from functools import partial
from uuid import UUID

from django.http import HttpRequest
from django.urls import reverse

from academy.help_requests.models import HelpRequest
from academy.quizzes.inline import answers, questions
from academy.quizzes.models import AttemptItem, ResponseEvent
from academy.site.refusals import Refused
from labs.models import Run
from lessons.access import readers
from lessons.content import layout
from lessons.content.blocks import FigureBlock, LabBlock, PictureBlock
from lessons.content.quiz_display import Display
from lessons.course import outlines
from lessons.item_bank import quiz_places
from lessons.models import Quiz
from lessons.pages.views import get_source, list_linked

GONE = "This is no longer available, so you cannot send a message about it."
CHANGED = "This question has changed since you opened the page. Reload it to ask about it."
Figure = FigureBlock | LabBlock | PictureBlock


def draft_request(request: HttpRequest, place: str) -> HelpRequest:
    """Raises Refused, with the same words for a missing place and a forbidden one."""
    kind, _, rest = place.partition(":")
    parent, _, name = rest.partition(":")
    draft = RESOLVERS[kind](request, parent, name) if kind in RESOLVERS else None
    if draft is None:
        raise Refused(GONE)
    draft.place = place
    return draft


def resolve_page(request: HttpRequest, number: str, page_id: str) -> HelpRequest | None:
    lesson = readers.find_readable(request.user, number)
    if lesson is None:
        return None
    shape = outlines.load_open_shape(request.user, lesson)
    titles = {page.id: page.title for page in shape.pages} | {"": lesson.title}
    if page_id not in titles:
        return None
    title = f"Lesson {number}: {titles[page_id]}"
    return HelpRequest(title=title, url=shape.address(number, page_id))


def resolve_figure(kind: str, request: HttpRequest, number: str, name: str) -> HelpRequest | None:
    lesson = readers.find_readable(request.user, number)
    if lesson is None:
        return None
    shape = outlines.load_open_shape(request.user, lesson)
    parts = layout.lay_out_pages(get_source(lesson), list_linked(request))
    runs = Run.objects.filter(owner=request.user.pk, pk=parse_uuid(request.GET.get("run", "")))
    for page in shape.pages:
        for part in parts[page.id]:
            if isinstance(part, Figure) and (part.kind, part.name) == (kind, name):
                title = f"Lesson {number}, figure {part.figure} in “{page.title}”"
                draft = HelpRequest(title=title, url=shape.page_address(number, page))
                if isinstance(part, LabBlock):
                    draft.url += f"#lab-{name}"
                    draft.run = runs.filter(lab=part.lab).first()
                return draft
    return None


def resolve_question(request: HttpRequest, name: str, slot: str) -> HelpRequest | None:
    quizzes = Quiz.objects.filter(display=Display.INLINE, is_asked=True, lesson__withdrawn=None)
    quiz = quizzes.filter(name=name).first()
    if not (quiz and quiz.lesson and outlines.may_read_quiz(request.user, quiz)):
        return None
    in_block = questions.list_questions(request.user, [quiz])
    question = next((question for question in in_block if str(question.slot) == slot), None)
    if question is None:
        return None
    page = quiz_places.find_page(quiz) or quiz.lesson
    draft = HelpRequest(
        title=f"Lesson {quiz.lesson.number}, a question in “{page.title}”",
        url=quiz_places.locate_question(quiz, question.slot),
    )
    if question.item and not question.needs_run and (stamp := request.GET.get("stamp")):
        if not answers.restore_shown(question.item, stamp):
            raise Refused(CHANGED)
        attach_variant(draft, question.item)
    return draft


def resolve_item(request: HttpRequest, attempt_id: str, slot: str) -> HelpRequest | None:
    own = AttemptItem.objects.filter(attempt=parse_uuid(attempt_id), attempt__user=request.user.pk)
    item = next((item for item in own if str(item.slot) == slot), None)
    if item is None:
        return None
    tries = Run.objects.filter(pk__in=item.runs.values("run"))
    draft = HelpRequest(
        title=f"{item.attempt.title}, question {slot}",
        url=reverse("quizzes:attempt", args=[item.attempt_id], fragment=f"q{slot}"),
        item=item,
        run=tries.filter(pk=parse_uuid(request.GET.get("run", ""))).first()
        or tries.order_by("used_at").last(),
    )
    attach_variant(draft, item)
    return draft


def attach_variant(draft: HelpRequest, item: AttemptItem) -> None:
    draft.question_version, draft.dealt = item.question_version, item.dealt
    draft.answer, draft.typed = item.draft, item.typed
    if item.pk and item.attempt.is_over:
        uncounted = (ResponseEvent.Kind.LATE, ResponseEvent.Kind.ASIDE)
        responses = ResponseEvent.objects.filter(item=item).exclude(kind__in=uncounted)
        if last := responses.order_by("pk").last():
            draft.answer, draft.typed = last.answer, last.typed


def parse_uuid(text: str) -> UUID:
    """Anything else becomes the nil UUID, which matches no row."""
    try:
        return UUID(text)
    except ValueError:
        return UUID(int=0)


RESOLVERS: dict[str, Callable[[HttpRequest, str, str], HelpRequest | None]] = {
    "page": resolve_page,
    "question": resolve_question,
    "attempt": resolve_item,
    **{kind: partial(resolve_figure, kind) for kind in ("lab", "figure", "picture")},
}
