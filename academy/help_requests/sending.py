"""Sends requests and replies. Sending the same text twice, as in a double click, sends it once."""

from datetime import timedelta

from django.db import transaction
from django.utils import timezone

from academy.accounts.models import User
from academy.classes import members
from academy.classes.models import Membership
from academy.help_requests.models import HelpRequest
from academy.mail import mailings
from academy.quiz_management import notices
from academy.quizzes.models import Notice
from academy.site.refusals import Refused

# Of one student in one class. Each graded quiz counts apart, so an exam begins with all of them.
REQUESTS_PER_HOUR_MAX = 10
OPEN_REQUESTS_MAX = 20
NO_CLASS = "Only the students of an open class can write to its staff."


@transaction.atomic
def send_request(draft: HelpRequest, enrolment: Membership | None) -> None:
    """Without an enrolment, the draft's user writes to the site's authors. Raises Refused."""
    if enrolment:
        enrolments = Membership.objects.agreed().select_for_update(no_key=True).order_by("pk")
        if not enrolments.filter(pk=enrolment.pk).first():
            raise Refused(NO_CLASS)
        draft.user_id, draft.school_class_id = enrolment.user_id, enrolment.school_class_id
    else:
        User.objects.select_for_update(no_key=True).get(pk=draft.user_id)
        draft.run = None  # authors may not watch a student's runs
    own = HelpRequest.objects.filter(user=draft.user_id, school_class=draft.school_class_id)
    if attempt := draft.graded_attempt:
        own = own.filter(
            item__attempt__quiz=attempt.quiz_id, item__attempt__school_class=draft.school_class_id
        )
    waiting = own.filter(closed_at=None)
    if waiting.filter(place=draft.place, text=draft.text, is_regrade=draft.is_regrade).exists():
        return
    recent = own.filter(created_at__gt=timezone.now() - timedelta(hours=1))
    if recent.count() >= REQUESTS_PER_HOUR_MAX:
        raise Refused(
            f"You can send {REQUESTS_PER_HOUR_MAX} messages an hour. Send this one later."
        )
    if waiting.count() >= OPEN_REQUESTS_MAX:
        raise Refused(f"You have {OPEN_REQUESTS_MAX} unanswered messages. Wait for a reply first.")
    draft.save()


@transaction.atomic
def send_reply(
    asked: HelpRequest, text: str, *, author: User, revision: str, notice: Notice | None = None
) -> None:
    """An empty text closes the request without a reply. Refreshes `asked`. Raises Refused."""
    if asked.school_class_id:
        members.lock_open(asked.school_class_id)
    asked.refresh_from_db(from_queryset=HelpRequest.objects.select_for_update(of=["self"]))
    is_new = asked.closed_at is None or asked.reply != text
    if is_new and asked.revision != revision:
        raise Refused("This message was answered in the meantime. Send again to replace the reply.")
    if notice:
        notices.send(notice.schedule, notice, author=author)
    if is_new:
        asked.reply, asked.is_unread = text, bool(text)
        asked.closed_by, asked.closed_at = author, timezone.now()
        asked.save(update_fields=["reply", "is_unread", "closed_by", "closed_at"])
        if text and asked.school_class:
            mailings.announce_reply(asked.school_class, asked.user_id)
