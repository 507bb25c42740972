"""Who may fetch the pictures and attachments of questions: whoever a page would show them to."""

from collections.abc import Collection

from django.db.models import F

from academy.accounts.models import User
from academy.classes.access import STAFF
from academy.classes.models import Membership
from academy.quizzes.marking import marks
from academy.quizzes.models import AttemptItem, QuizSchedule, State
from academy.quizzes.pages import presentation
from academy.quizzes.schedules import visibility
from academy.quizzes.schedules.visibility import list_being_written
from labs.users import AnyUser
from lessons.content.media import address_of, names_in
from lessons.content.quiz_display import Display
from lessons.item_bank import question_store
from lessons.item_bank.selection import select_public
from lessons.models import Audience, QuestionVersion, Quiz
from lessons.questions.model import Question


def may_see(user: AnyUser, name: str) -> bool:
    """Lessons ask this for a visitor before they ask it for a user."""
    naming = QuestionVersion.objects.filter(source__contains=f"media:{name}")
    versions = [one for one in naming.select_related("question") if name in names_in(one.source)]
    uids = {one.question.uid for one in versions}
    if not uids:
        return False
    if not user.is_authenticated:
        return can_be_practised(versions)
    own = AttemptItem.objects.filter(attempt__user=user, question_version__question__uid__in=uids)
    own = own.select_related("attempt__school_class", "question_version__question")
    return (
        teaches(user, uids)
        or any(shows(item, name) for item in own.order_by("-pk"))
        or is_asked_in_page(user, versions)
    )


def is_asked_in_page(user: User, versions: Collection[QuestionVersion]) -> bool:
    """A page shows a question before its reader has an attempt."""
    inline = Quiz.objects.filter(display=Display.INLINE, is_asked=True)
    uids = {uid for quiz in inline for uid in quiz.uids}
    uids -= list_being_written(user)
    return select_public(user).filter(uid__in=uids, current__in=versions).exists()


def can_be_practised(versions: Collection[QuestionVersion]) -> bool:
    published = QuestionVersion.objects.filter(
        pk__in=[one.pk for one in versions],
        question__current=F("pk"),
        question__lesson__published__isnull=False,
        question__lesson__audience=Audience.EVERYONE,
        question__is_private=False,
    )
    return published.exists()


def teaches(user: User, uids: set[str]) -> bool:
    """Whether the user is staff of a class that is asked, or was asked, one of the questions."""
    classes = Membership.objects.agreed().filter(user=user, role__in=STAFF).values("school_class")
    schedules = QuizSchedule.objects.filter(school_class__in=classes).select_related("quiz")
    asked = AttemptItem.objects.filter(
        attempt__school_class__in=classes, question_version__question__uid__in=uids
    )
    return any(uids & one.uids for one in schedules) or asked.exists()


def shows(item: AttemptItem, name: str) -> bool:
    """Whether the student's attempt shows the file now."""
    attempt, address = item.attempt, address_of(name)
    if visibility.why_closed(attempt):
        return False
    is_named = name in names_in(item.question_version.source)
    if is_named and not is_only_in_feedback(
        name, question_store.load_question(item.question_version, item.dealt)
    ):
        return True
    released = presentation.releases(attempt)
    if attempt.state == State.IN_PROGRESS:  # practice can check each answer at once
        return is_named and attempt.practice and released["key"]
    graded = next(one for one in marks.graded([attempt])[attempt.pk] if one.item == item)
    row = presentation.reviewed(graded, released.narrow(item.question_version))
    # after a regrade, the feedback is that of another version
    is_said = any(address in one.html for one in row.said.values())
    is_in_key = is_named or name in names_in(presentation.find_shown_key(graded).source)
    return is_said or (is_in_key and row.show_key) or (row.explains and address in row.why)


def is_only_in_feedback(name: str, question: Question) -> bool:
    asked = [question.prompt_html, *(one.html for one in question.items)]
    feedback = [
        question.why_html,
        question.hint_html,
        *(one.feedback_html for one in question.items),
    ]
    return address_of(name) in "".join(feedback) and address_of(name) not in "".join(asked)
