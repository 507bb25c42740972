"""Makes an exam of a lesson's public quiz, which students could otherwise practise.

The answers of a built-in quiz are in the site's source, so an exam is drafted on its pages. A
school's own quiz becomes private in its lesson's text.
"""

from django.contrib import messages
from django.contrib.auth.decorators import login_required
from django.db import transaction
from django.http import Http404, HttpResponse
from django.shortcuts import get_object_or_404, redirect, render
from django.urls import reverse
from django.views.decorators.cache import never_cache
from django.views.decorators.http import require_http_methods

from academy.classes.gates import require_instructor_of_open_class
from academy.classes.holds import select_withheld
from academy.classes.models import SchoolClass
from academy.exams import editing, needs, scope
from academy.exams.models import MINUTES_MAX, Exam
from academy.exams.views import return_to_exam
from academy.planning.models import Item
from academy.quiz_management import graded_items
from academy.quizzes.schedules import kept_questions
from academy.site.refusals import Refused
from labs.users import LoggedInRequest
from lessons.access import rights
from lessons.content import privacy
from lessons.item_bank import public_questions, question_store, selection
from lessons.models import Question, Quiz
from lessons.publishing import revisions

STALE = "Somebody published this lesson in the meantime. Try again."


@login_required
@require_http_methods(["GET", "HEAD", "POST"])
@never_cache
def examine_quiz(request: LoggedInRequest, pk: int, name: str) -> HttpResponse:
    school_class = require_instructor_of_open_class(request, pk)
    asked = public_questions.select_asked_quizzes().exclude(
        lesson__in=select_withheld(school_class)
    )
    quiz = get_object_or_404(asked, name=name)
    setting = reverse("quiz_management:set", args=[pk], query={"kind": "exam", "quiz": quiz.pk})
    if quiz.is_exam:
        return redirect(setting)
    own = question_store.load_versions(quiz.uids - quiz.borrowed_uids, {}).values()
    is_built_in = all(map(kept_questions.is_built_in, own))
    try:
        if request.POST.get("do") == "private" and not is_built_in:
            publish(request, quiz, is_private=True)
            messages.success(request, f"{quiz} is private now. Choose when your class takes it.")
            return redirect(setting)
        if request.method == "POST":
            return return_to_exam(draft_exam(request, school_class, quiz))
    except Refused as refused:
        messages.error(request, str(refused))
    others = SchoolClass.objects.filter(archived_at=None, is_sample=False).exclude(pk=pk)
    homework = quiz.schedules.filter(school_class__in=others, is_homework=True, ungraded_at=None)
    planned = Item.objects.filter(kind="quiz", name=name, plan__school_class__in=others)
    page = {
        "class": school_class,
        "quiz": quiz,
        "is_built_in": is_built_in,
        "may_publish": rights.may_publish(request.user, quiz.lesson),
        "practisers": quiz.attempts.filter(school_class=None).values("user").distinct().count(),
        "homework": homework.count(),
        "planners": planned.exclude(plan__school_class__in=homework.values("school_class")).count(),
    }
    return render(request, "exams/from_quiz.html", page)


def draft_exam(request: LoggedInRequest, school_class: SchoolClass, quiz: Quiz) -> Exam:
    """Raises Refused."""
    sections = selection.map_sections()
    needed = Question.objects.filter(uid__in=quiz.uids).values_list("pages", flat=True)
    pages = {sections.get(section, "") for own in needed for section in own}
    parts = [lesson.make_part(pages) for lesson in scope.list_lessons(school_class)]
    return editing.create_exam(
        school_class,
        request.user,
        title=f"Exam on {quiz.label}"[:120],
        minutes=min(graded_items.choose_time_limit_s(quiz) // 60, MINUTES_MAX),
        parts=[part for part in parts if part["pages"]],
    )


@transaction.atomic
def publish(request: LoggedInRequest, quiz: Quiz, *, is_private: bool) -> None:
    """Authors' drafts change too, or publishing one would undo it. Raises Refused."""
    lesson = quiz.lesson
    if lesson is None or lesson.published is None:
        raise Refused("Its lesson is not published.")
    rights.require_publisher(request, lesson)

    def rewrite(source: str) -> str:
        if is_private:
            return privacy.make_private(source, quiz.name)
        return privacy.make_public(source, quiz.name, quiz.public_display or "card")

    note, base = f"Made {quiz} {'private' if is_private else 'public'}", lesson.published.n
    try:
        revision = revisions.publish_edit(
            lesson, rewrite(lesson.published.source), author=request.user, base=base, note=note
        )
    except revisions.Stale as error:
        raise Refused(STALE) from error
    for draft in lesson.drafts.filter(base=base):
        draft.source, draft.base, draft.saves = rewrite(draft.source), revision.n, draft.saves + 1
        draft.save()


@login_required
@require_http_methods(["GET", "HEAD", "POST"])
@never_cache
def offer_publishing(request: LoggedInRequest, pk: int, name: str) -> HttpResponse:
    """For a quiz that an upgrade made private, because a class was to be asked its questions."""
    school_class = require_instructor_of_open_class(request, pk)
    quiz = next((one for one in needs.list_publishable(request.user) if one.name == name), None)
    if quiz is None:
        raise Http404("This quiz is not waiting for you to publish it.")
    if request.method != "POST":
        return render(request, "exams/publish_quiz.html", {"class": school_class, "quiz": quiz})
    try:
        if is_public := request.POST.get("do") == "publish":
            publish(request, quiz, is_private=False)
        Quiz.objects.filter(pk=quiz.pk).update(public_display="")
        messages.success(request, f"{quiz} {'is public again' if is_public else 'stays private'}.")
    except Refused as refused:
        messages.error(request, str(refused))
    return redirect("classes:class", pk)
