"""Who gets which mail."""

import uuid
from collections.abc import Collection, Sequence
from datetime import timedelta
from typing import Any

from django.db import transaction
from django.db.models import Exists, OuterRef, Q, QuerySet
from django.utils import timezone

from academy.accounts.models import User
from academy.audit.models import record
from academy.classes import matching, members, names
from academy.classes.models import Invitation, Membership, Role, SchoolClass
from academy.formats.plurals import counted
from academy.mail import letters, outbox
from academy.mail.models import Announcement, Message, Preferences, Recipient
from academy.quiz_management import releases
from academy.quizzes.models import Receipt
from academy.site.refusals import Refused
from labs.users import require_user

Kind, State = Message.Kind, Message.State
HOUR = timedelta(hours=1)
RESETS_PER_HOUR_MAX = 3  # for one account
ACCOUNTS_PER_ADDRESS_MAX = 5
ANNOUNCEMENTS_PER_HOUR_MAX = 10  # in one class


def subscribers(preference: str) -> QuerySet[Membership]:
    declined = Preferences.objects.filter(**{preference: False})
    return letters.addressed().exclude(user__in=declined.values("user"))


@transaction.atomic
def send_resets(name_or_address: str) -> None:
    """Accounts without a password get none, because the LMS or the single sign-on provider decides
    who may open those.
    """
    named = User.objects.exclude(email="").filter(
        Q(username__iexact=name_or_address) | Q(email__iexact=name_or_address), is_active=True
    )
    recent = Message.objects.filter(kind=Kind.RESET, created_at__gt=timezone.now() - HOUR)
    for user in named.select_for_update(no_key=True).order_by("pk")[:ACCOUNTS_PER_ADDRESS_MAX]:
        if user.has_usable_password() and recent.filter(user=user).count() < RESETS_PER_HOUR_MAX:
            outbox.queue([Message(kind=Kind.RESET, user=user)], f"user:{user.pk}")
            record(user, "asked for a password link by mail")


def send_receipts(sender: Any, attempts: Sequence[uuid.UUID], **kwargs: Any) -> None:
    """Receives `marks_wanted`, which is sent again whenever an attempt is marked again."""
    if not outbox.is_on():
        return
    sent = Message.objects.filter(kind=Kind.RECEIPT, about__in=[str(pk) for pk in attempts])
    wanted = subscribers("receipts").filter(
        user=OuterRef("attempt__user"), school_class=OuterRef("attempt__school_class")
    )
    fresh = Receipt.objects.filter(
        Exists(wanted), attempt__in=attempts, created_at__gt=timezone.now() - HOUR
    ).exclude(attempt__in=[uuid.UUID(pk) for pk in sent.values_list("about", flat=True)])
    rows = fresh.values_list("attempt", "attempt__user")
    messages = [Message(kind=Kind.RECEIPT, user_id=user, about=str(pk)) for pk, user in rows]
    outbox.queue(messages, "receipts")


def invitations(school_class: SchoolClass) -> list[tuple[Invitation, Message | None]]:
    """The open invitations that have an address, each with its latest mail."""
    found = names.by_last_name(matching.waiting(school_class).exclude(email=""))
    mails = Message.objects.filter(kind=Kind.INVITATION, about__in=[str(one.pk) for one in found])
    latest = {message.about: message for message in mails.order_by("pk")}
    return [(one, latest.get(str(one.pk))) for one in found]


@transaction.atomic
def send_invitations(school_class: SchoolClass, only: str = "") -> int:
    """To everybody who has had no mail yet, or to the invitation with the key `only`. How many."""
    members.lock(school_class.pk)
    messages = [
        Message(kind=Kind.INVITATION, about=str(one.pk))
        for one, last in invitations(school_class)
        if (only == str(one.pk) and not (last and last.state == State.WAITING))
        or not (only or last)
    ]
    outbox.queue(messages, f"class:{school_class.pk}")
    if messages:
        record(school_class, f"mailed {counted(len(messages), 'invitation')}")
    return len(messages)


@transaction.atomic
def send_own_link(line: Invitation) -> None:
    """Lets a guessed member confirm the roster's address. Raises Refused."""
    members.lock_open(line.school_class_id)
    message = Message(kind=Kind.INVITATION, about=str(line.pk))
    if was_queued(message, within=HOUR):
        raise Refused("The link was mailed within the last hour. Look in your spam folder.")
    outbox.queue([message], f"class:{line.school_class_id}")


def was_queued(message: Message, *, within: timedelta) -> bool:
    same = Message.objects.filter(kind=message.kind, about=message.about, user=message.user_id)
    return same.filter(created_at__gt=timezone.now() - within).exists()


def announce_applicants(school_class: SchoolClass, **signal: Any) -> None:
    """Receives `place_requested`."""
    instructors = subscribers("announcements").filter(
        school_class=school_class, role=Role.INSTRUCTOR
    )
    messages = [
        Message(kind=Kind.APPLICANTS, user_id=instructor.user_id, about=str(school_class.pk))
        for instructor in (instructors if outbox.is_on() else ())
    ]
    if fresh := [message for message in messages if not was_queued(message, within=24 * HOUR)]:
        outbox.queue(fresh, f"class:{school_class.pk}")


@transaction.atomic
def announce(
    school_class: SchoolClass,
    author: User,
    subject: str,
    text: str,
    to: Collection[int] | None = None,
) -> int:
    """To the users in `to`, or else to all members, staff included. Each gets a mail of their own.
    Returns how many get one. Raises Refused.
    """
    members.lock(school_class.pk)
    recent = Announcement.objects.filter(
        school_class=school_class, created_at__gt=timezone.now() - HOUR
    )
    same = recent.filter(subject=subject, text=text)
    has_it = Recipient.objects.filter(announcement__in=same).values_list("user", flat=True)
    to = None if to is None else set(to) - set(has_it)
    if to == set() or same.filter(is_to_everybody=True).exists():
        raise Refused("This announcement has already been sent.")
    if count_mailings(school_class, recent) >= ANNOUNCEMENTS_PER_HOUR_MAX:
        raise Refused(
            f"A class can have {ANNOUNCEMENTS_PER_HOUR_MAX} announcements in an hour. Please send "
            "this one later."
        )
    made = recent.create(
        school_class=school_class,
        author=require_user(author),
        subject=subject,
        text=text,
        is_to_everybody=to is None,
    )
    readers = subscribers("announcements").filter(school_class=school_class)
    if to is not None:
        Recipient.objects.bulk_create(Recipient(announcement=made, user_id=user) for user in to)
        readers = readers.filter(user__in=to)
    if not outbox.is_on():
        return 0
    messages = [
        Message(kind=Kind.ANNOUNCEMENT, user_id=one.user_id, about=str(made.pk)) for one in readers
    ]
    outbox.queue(messages, f"class:{school_class.pk}")
    return len(messages)


def announce_reply(school_class: SchoolClass, user_id: int) -> None:
    reader = subscribers("announcements").filter(school_class=school_class, user=user_id)
    if outbox.is_on() and reader.exists():
        message = Message(kind=Kind.REPLY, user_id=user_id, about=str(school_class.pk))
        outbox.queue([message], f"user:{user_id}")


def send_release_reminders() -> None:
    """Tells instructors once that an exam's last sitting has ended, and again after a make-up."""
    for turnout in releases.list_ready(releases.select_unreminded()) if outbox.is_on() else ():
        schedule = turnout.schedule
        instructors = subscribers("announcements").filter(
            school_class=schedule.school_class_id, role=Role.INSTRUCTOR
        )
        messages = [
            Message(kind=Kind.RELEASE, user_id=instructor.user_id, about=str(schedule.pk))
            for instructor in instructors
        ]
        with transaction.atomic():
            if releases.claim_reminder(schedule):
                outbox.queue(messages, f"class:{schedule.school_class_id}")


def count_mailings(school_class: SchoolClass, sent: QuerySet[Announcement]) -> float:
    """A message to some students counts only as their share of the class."""
    to_some = Recipient.objects.filter(announcement__in=sent).count()
    members_count = max(1, school_class.memberships.count())
    return sent.filter(is_to_everybody=True).count() + to_some / members_count


@transaction.atomic
def send_again(chosen: QuerySet[Message]) -> int:
    """Queues those that have failed or wait for a retry, and returns how many. Those that a newer
    mail has replaced, or that their person has switched off since, are dropped instead.
    """
    unsent = Message.objects.filter(
        pk__in=chosen.values("pk"), state__in=[State.FAILED, State.WAITING]
    )
    keys = list(unsent.select_for_update().order_by("pk").values_list("pk", flat=True))
    unsent = Message.objects.filter(pk__in=keys)
    newer = Message.objects.filter(
        kind=OuterRef("kind"), about=OuterRef("about"), pk__gt=OuterRef("pk")
    )
    preferences = Preferences.objects.filter(user=OuterRef("user"))
    unsent.filter(
        Q(Exists(newer), kind=Kind.INVITATION)  # it would revoke the newer link
        | Q(Exists(newer.filter(user=OuterRef("user"))), kind=Kind.RESET)
        | Q(Exists(preferences.filter(receipts=False)), kind=Kind.RECEIPT)
        | Q(
            Exists(preferences.filter(announcements=False)),
            kind__in=[Kind.ANNOUNCEMENT, Kind.REPLY, Kind.RELEASE, Kind.APPLICANTS],
        )
    ).update(state=State.DROPPED, answer="")
    wanted = list(unsent.exclude(state=State.DROPPED).values_list("pk", flat=True))
    outbox.queue_again(wanted)
    return len(wanted)
