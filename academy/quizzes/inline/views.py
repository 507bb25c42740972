"""Receives the form of a question in a page. htmx gets the question back. Without JavaScript, the
reader returns to it in the lesson, or sees it alone if nothing could be stored.
"""

from typing import Any

from django.http import Http404, HttpRequest, HttpResponse
from django.shortcuts import get_object_or_404, redirect, render
from django.views.decorators.cache import never_cache
from django.views.decorators.http import require_http_methods

from academy.accounts.guests import ensure_user
from academy.quizzes.attempts import tries
from academy.quizzes.homework import jobs as homework
from academy.quizzes.inline import answers
from academy.quizzes.inline.questions import PageQuestion, list_questions
from academy.quizzes.models import AttemptItem
from academy.quizzes.pages import assignments, feedback, presentation, steps
from academy.site.refusals import Refused
from lessons.content.quiz_display import Display
from lessons.course.outlines import may_read_quiz
from lessons.item_bank import quiz_places
from lessons.models import Quiz

CHANGED = "This question has changed since you opened the page. Here is the current one."


@require_http_methods(["GET", "HEAD", "POST"])
@never_cache
def answer_question(request: HttpRequest, name: str, slot: int) -> HttpResponse:
    quizzes = Quiz.objects.filter(display=Display.INLINE, is_asked=True, lesson__withdrawn=None)
    quiz = get_object_or_404(quizzes.select_related("lesson"), name=name)
    if not (may_read_quiz(request.user, quiz) and 1 <= slot <= quiz.size):
        raise Http404("There is no such question.")
    if request.method != "POST":
        return redirect(quiz_places.locate_question(quiz, slot))
    question = list_questions(request.user, [quiz])[slot - 1]
    if steps.is_requested(request):
        return play_steps(request, question)
    try:
        context = apply_form(request, question, question.item) if question.item else {}
    except Refused as refused:
        context = {"error": str(refused)}
    if "row" not in context:
        question = list_questions(request.user, [quiz])[slot - 1]
        context["row"] = question.build_row()
    context |= {"asked": question, "takes_focus": "stamp" in request.POST}
    if request.htmx:  # type: ignore[attr-defined]
        return assignments.announce_result(render(request, "quizzes/inline/question.html", context))
    back = quiz_places.locate_question(quiz, slot)
    if "error" in context:
        return render(request, "quizzes/inline/alone.html", context | {"back": back})
    return redirect(back)


def play_steps(request: HttpRequest, question: PageQuestion) -> HttpResponse:
    item = question.item
    if not (item and answers.restore_shown(item, request.POST.get("stamp", "")) and item.dealt):
        return steps.refuse(question.notice or "This question has changed. Reload the page.")
    return steps.play(request, item.question_version, item.dealt, question.name)


def apply_form(request: HttpRequest, question: PageQuestion, item: AttemptItem) -> dict[str, Any]:
    """Returns the `error` and the `row` of an answer that cannot be read. Raises Refused."""
    action = request.POST.get("check", "")
    if question.needs_run:
        answers.prepare_run(item)
    elif action == "show":
        return {}
    elif not answers.restore_shown(item, request.POST.get("stamp", "")):
        raise Refused(CHANGED)
    elif action in tries.HELP:
        return {"row": feedback.give_help(item, action)} if item.tries else {}
    elif item.tries and (row := feedback.build_row(item)).show_key:
        if action == "again" and (row.deals_again or question.has_alternatives or not row.is_right):
            tries.close_variant(item)
    elif action != "again":
        return check_fields(request, question, item)
    return {}


def check_fields(request: HttpRequest, question: PageQuestion, item: AttemptItem) -> dict[str, Any]:
    fields = presentation.read_fields(request.POST, question.name)
    sent = presentation.read_sent(item, fields, base_rev=0)
    if sent.answer is None:
        row = presentation.Row(item=item, **presentation.show_answer(item, None, sent.typed))
        return {"row": row, "error": row.note or feedback.BLANK}
    try:
        answers.check_answer(item, ensure_user(request), sent.answer)
    except Refused as refused:  # the answer stays in the form
        row = presentation.Row(item=item, **presentation.show_answer(item, sent.answer, sent.typed))
        return {"row": row, "error": str(refused)}
    homework.follow_work(item.attempt.user_id, question.quiz.name)
    return {}
