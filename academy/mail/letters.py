"""The address and the text of each kind of message, as they are when it is sent."""

from collections.abc import Callable
from dataclasses import dataclass
from datetime import datetime
from email.policy import Policy
from typing import Any
from uuid import UUID

from django.conf import settings
from django.core.mail import EmailMessage, EmailMultiAlternatives
from django.db.models import EmailField, Exists, OuterRef, QuerySet, Value
from django.db.models.functions import Coalesce, NullIf
from django.template.loader import render_to_string
from django.urls import reverse
from django.utils.encoding import iri_to_uri

from academy.accounts import one_time_links
from academy.brand.memory import brand_memory, get_site_name
from academy.classes import members
from academy.classes.models import Invitation, Membership, SchoolClass
from academy.mail.models import Announcement, Message
from academy.quiz_management import releases
from academy.quizzes.models import Receipt
from academy.quizzes.pages import kept_answers
from academy.runtime.mail_server import format_sender


@dataclass(frozen=True, slots=True, kw_only=True)
class Letter:
    to: str
    subject: str
    path: str  # of the page that it links to
    details: dict[str, Any]
    is_optional: bool = False  # the person can switch this kind off


class Unsubscribe(str):
    """A header that stays on one line. Python would encode a long one, which providers ignore."""

    name = "List-Unsubscribe"

    def fold(self, *, policy: Policy) -> str:
        return f"{self.name}: {self}{policy.linesep}"


def addressed() -> QuerySet[Membership]:
    """Members with the `address` for their class's mail: the account's, or else the roster's if
    that is proved to be theirs. The domain `.invalid` is reserved for addresses that are none, as
    simulated students have.
    """
    address = Coalesce(NullIf("user__email", Value("")), "email", output_field=EmailField())
    real = Membership.objects.agreed().filter(user__is_active=True, school_class__is_sample=False)
    is_guessed = Exists(Invitation.objects.filter(used_by=OuterRef("pk"), is_guessed=True))
    present = real.exclude(is_guessed, user__email="").annotate(address=address)
    return present.exclude(address="").exclude(address__endswith=".invalid")


def address_in(school_class: SchoolClass, message: Message) -> str:
    own: Any = addressed().filter(school_class=school_class, user=message.user_id)
    return own.values_list("address", flat=True).first() or ""


def compose(message: Message) -> EmailMessage | None:
    """None if the reason for the message has gone since it was queued."""
    letter = WRITERS[message.kind](message)
    if letter is None or not letter.to:
        return None
    preferences = settings.SITE_URL + reverse("mail:preferences")
    links = {"link": settings.SITE_URL + letter.path, "preferences": preferences}
    context = letter.details | links | {"brand": brand_memory.get()}
    text = render_to_string(f"mail/letters/{message.kind}.txt", context)
    headers = {"Auto-Submitted": "auto-generated"}
    if letter.is_optional:
        headers[Unsubscribe.name] = Unsubscribe(f"<{iri_to_uri(preferences)}>")
    subject = " ".join(letter.subject.split())
    return add_brand(EmailMultiAlternatives(subject, text, to=[letter.to], headers=headers))


def add_brand(mail: EmailMultiAlternatives) -> EmailMessage:
    """A school's name signs the mail, and names a sender that has no name. A logo needs HTML."""
    brand, text = brand_memory.get(), str(mail.body).strip()
    if brand.logo_url:
        context = {"brand": brand, "logo_url": settings.SITE_URL + brand.logo_url, "text": text}
        mail.attach_alternative(render_to_string("mail/letter.html", context), "text/html")
    if brand.is_renamed:
        mail.from_email = format_sender(mail.from_email, default_name=brand.name)
        mail.body = f"{text}\n\n-- \n{brand.name}\n"
    return mail


def invitation(message: Message) -> Letter | None:
    """With a new link, because only the hash of an earlier one is known."""
    chosen = Invitation.objects.filter(pk=message.about, school_class__archived_at=None)
    found = chosen.exclude(email="").select_related("school_class").first()
    made = members.make_links(found.school_class, chosen) if found else ()
    if found is None or not made:
        return None
    return Letter(
        to=found.email,
        subject=f"Your invitation to {found.school_class}",
        path=reverse("classes:invited", args=[made[0][1]]),
        details={"invitation": found, "days": members.INVITATION_DAYS},
    )


def reset(message: Message) -> Letter | None:
    assert message.user is not None
    return Letter(
        to=message.user.email if message.user.is_active else "",
        subject=f"Set a new password for {get_site_name()}",
        path=one_time_links.reset_path(message.user),
        details={"username": message.user.username},
    )


def receipt(message: Message) -> Letter | None:
    """Without answers and marks, which the class may not have released."""
    found = Receipt.objects.filter(attempt=UUID(message.about)).first()
    attempt = found.attempt if found else None
    if not (found and attempt and attempt.school_class and attempt.submitted_at):
        return None
    return Letter(
        to=address_in(attempt.school_class, message),
        subject=f"Receipt for {attempt.quiz} ({attempt.school_class})",
        path=reverse("quizzes:attempt", args=[attempt.pk]),
        details={
            "receipt": found,
            "attempt": attempt,
            "kept": kept_answers.find(attempt),
            "at": local_time(attempt.submitted_at, attempt.school_class),
        },
        is_optional=True,
    )


def announcement(message: Message) -> Letter | None:
    found = Announcement.objects.filter(pk=message.about).first()
    if found is None:
        return None
    school_class = found.school_class
    return Letter(
        to=address_in(school_class, message),
        subject=f"[{school_class}] {found.subject}",
        path=reverse("mail:announcements", args=[school_class.pk]),
        details={
            "announcement": found,
            "author": school_class.name_of(found.author) if found.author else "An instructor",
        },
        is_optional=True,
    )


def write_reply_alert(message: Message) -> Letter | None:
    """Without the reply, which may be about a mark or an exam."""
    school_class = SchoolClass.objects.filter(pk=message.about).first()
    if school_class is None:
        return None
    return Letter(
        to=address_in(school_class, message),
        subject=f"[{school_class}] You have a reply",
        path=reverse("help_requests:own", args=[school_class.pk]),
        details={"school_class": school_class},
        is_optional=True,
    )


def write_release_reminder(message: Message) -> Letter | None:
    schedule = releases.select_unreleased().filter(pk=message.about).first()
    if schedule is None:
        return None
    school_class = schedule.school_class
    return Letter(
        to=address_in(school_class, message),
        subject=f"[{school_class}] {schedule.quiz} is waiting for its release",
        path=reverse("quiz_management:results", args=[school_class.pk, schedule.pk]),
        details={"turnout": releases.count_turnout(schedule)},
        is_optional=True,
    )


def write_applicants_alert(message: Message) -> Letter | None:
    school_class = SchoolClass.objects.filter(pk=message.about).first()
    if school_class is None or not school_class.join_requests.exists():
        return None
    return Letter(
        to=address_in(school_class, message),
        subject=f"[{school_class}] Somebody is waiting for a place",
        path=reverse("classes:people", args=[school_class.pk], fragment="applicants"),
        details={"school_class": school_class},
        is_optional=True,
    )


def local_time(at: datetime, school_class: SchoolClass) -> str:
    local = at.astimezone(school_class.zone)
    return f"{local.day} {local:%B %Y at %H:%M:%S} ({school_class.time_zone})"


WRITERS: dict[str, Callable[[Message], Letter | None]] = {
    Message.Kind.INVITATION: invitation,
    Message.Kind.RESET: reset,
    Message.Kind.RECEIPT: receipt,
    Message.Kind.ANNOUNCEMENT: announcement,
    Message.Kind.REPLY: write_reply_alert,
    Message.Kind.RELEASE: write_release_reminder,
    Message.Kind.APPLICANTS: write_applicants_alert,
}
