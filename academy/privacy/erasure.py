"""Deleting an account: all of it goes that no class must keep, and what a class must keep loses its
name.

A class keeps the marks it has given and what they were made of. Where there are none the account's
row itself is deleted. Where there are, the row stays as "former student 7f3a9c": no name, no
address, no password, no rights, no sessions; nobody can log in to it, and no number in a gradebook
changes. A graded attempt in progress is submitted and kept too, and the student's place becomes a
vacancy, so that a new account gets no fresh start without an instructor.

One transaction. Its locks, in the order in which everybody takes them: classes, attempts,
enrolments, runs, and the account last, since whoever writes a row of the person's holds one of
those before PostgreSQL looks at the account for it. The same call again changes nothing.
"""

import hashlib
import re
import secrets
from collections.abc import Callable, Sequence
from dataclasses import dataclass
from typing import Any

from auditlog.context import disable_auditlog
from django.contrib.admin.models import LogEntry
from django.contrib.auth import SESSION_KEY
from django.contrib.auth.hashers import make_password
from django.contrib.contenttypes.models import ContentType
from django.contrib.sessions.models import Session
from django.db import transaction
from django.db.models import Q, QuerySet, TextField
from django.db.models.functions import Cast
from django.utils import timezone

from academy.accounts.models import User
from academy.audit.models import Entry
from academy.classes import member_details, members, vacancies
from academy.classes.models import (
    Invitation,
    Membership,
    Removal,
    Role,
    SchoolClass,
    SectionAssistant,
    Vacancy,
)
from academy.exercises import modules
from academy.gradebook.models import GradebookEvent
from academy.learning.sharing import withdrawal
from academy.lti.models import Identity
from academy.mail.models import Announcement, Recipient
from academy.privacy import personal_data
from academy.quizzes.attempts import endings, locks
from academy.quizzes.models import OVER, Attempt, State
from academy.quizzes.schedules import policy
from academy.site.refusals import Refused
from labs.models import Run
from lessons.item_bank import standalone

# no name that is typed at sign-up has a space in it
PSEUDONYM = re.compile(r"former student [0-9a-f]{6}")
KEPT_STATES = (State.IN_PROGRESS, *OVER)  # of graded attempts that make a class keep the account
ONLY_ADMINISTRATOR = (
    "This is the only administrator of the site. Make somebody else an administrator first, "
    "so that somebody can look after the site."
)


@dataclass(frozen=True, slots=True, kw_only=True)
class RetainedMarks:
    """What a class keeps. `marks`: columns of its gradebook that have a log."""

    school_class: SchoolClass
    attempts: int
    marks: int


@dataclass(frozen=True, slots=True, kw_only=True)
class Plan:
    """What deleting the account would do. `running`: attempts in a class that are not handed in;
    `refused`: why it is not done.
    """

    kept: Sequence[RetainedMarks]
    runs: int
    practice: int
    running: int
    refused: Sequence[str]


def plan(user: User) -> Plan:
    own = Attempt.objects.filter(user=user)
    in_class = own.filter(state__in=KEPT_STATES)
    marks = GradebookEvent.objects.filter(user=user)
    kept = [
        RetainedMarks(
            school_class=one,
            attempts=in_class.filter(school_class=one).count(),
            marks=marks.filter(school_class=one).values("column").distinct().count(),
        )
        for one in SchoolClass.objects.filter(pk__in=keeping(user.pk))
    ]
    return Plan(
        kept=kept,
        runs=Run.objects.filter(owner=user).count(),
        practice=own.filter(school_class=None).count(),
        running=own.filter(state=State.IN_PROGRESS).exclude(school_class=None).count(),
        refused=refusals(user),
    )


def keeping(user_id: int) -> set[int]:
    """The classes that have marks of this account: in the log of their gradebook, or an attempt
    that was or will be handed in.
    """
    logged = GradebookEvent.objects.filter(user=user_id).values_list("school_class", flat=True)
    handed_in = (
        Attempt.objects.filter(user=user_id, state__in=KEPT_STATES)
        .exclude(school_class=None)
        .values_list("school_class", flat=True)
    )
    return {*logged, *handed_in}


def refusals(user: User) -> list[str]:
    """Why the account must not go now: nobody would be left to look after the site, or a class that
    is not archived.
    """
    found = []
    administrators = User.objects.filter(is_superuser=True, is_active=True)
    if user.is_superuser and user.is_active and not administrators.exclude(pk=user.pk).exists():
        found.append(ONLY_ADMINISTRATOR)
    for enrolment in instructed(user.pk).select_related("school_class"):
        try:
            members.check_an_instructor_stays(enrolment)
        except Refused as refused:
            found.append(f"{enrolment.school_class}: {refused}")
    return found


def instructed(user_id: int) -> QuerySet[Membership]:
    return Membership.objects.filter(
        user=user_id, role=Role.INSTRUCTOR, school_class__archived_at=None
    ).order_by("school_class")


def erase(user_id: int, did: str) -> str:
    """Delete the account, `did` telling the audit trail how. The pseudonym; "" where nothing is
    left, or was. Raises Refused.
    """
    # which would write the name down once more with every row that goes
    with transaction.atomic(), disable_auditlog():
        user = lock(user_id)
        if user is None:
            return ""
        if found := refusals(user):
            raise Refused(" ".join(found))
        fingerprint = make_fingerprint(user)
        submit_running(user_id)
        places = vacate_places(user)
        name = emptied(user)
        Vacancy.objects.filter(pk__in=places).update(pseudonym=name)
        if not user.is_guest and user.username != name:
            tell(user_id, name, did, fingerprint)
        return name


def lock(user_id: int) -> User | None:
    """Everything that somebody else may be at work on, held; None where the account is gone."""
    enrolments = Membership.with_dropped.filter(user=user_id).values_list("school_class", flat=True)
    for one in sorted({*enrolments, *list_removals(user_id)}):
        members.lock(one)
    hold(Attempt.objects.select_for_update(no_key=True).filter(user=user_id))
    hold(Membership.with_dropped.select_for_update().filter(user=user_id))
    hold(Run.objects.select_for_update().filter(owner=user_id))
    users = Q(pk=user_id)
    if User.objects.filter(pk=user_id, is_superuser=True).exists():
        # of two who go at once, the second finds itself the last
        users |= Q(is_superuser=True, is_active=True)
    held = User.objects.select_for_update().filter(users).order_by("pk")
    return next((one for one in held if one.pk == user_id), None)


def hold(rows: QuerySet[Any]) -> None:
    list(rows.order_by("pk").values_list("pk"))


def submit_running(user_id: int) -> None:
    """Submits the graded attempts in progress, without waiting for answers still on their way."""
    running = Attempt.objects.filter(user=user_id, state=State.IN_PROGRESS)
    for pk in running.exclude(school_class=None).values_list("pk", flat=True):
        attempt, at = locks.lock(pk), policy.now()
        items, rules = locks.items_of([attempt])[pk], policy.of_attempt(attempt)
        if rules.is_over(attempt.started_at, at):
            endings.end(endings.timed_out(attempt, items, rules))
        else:
            endings.end(endings.handed_in(attempt, items, at))


def list_removals(user_id: int) -> list[int]:
    return list(Removal.objects.filter(user=user_id).values_list("school_class", flat=True))


def vacate_places(user: User) -> list[int]:
    """Creates a vacancy in each class that keeps the account's marks or has removed it."""
    if PSEUDONYM.fullmatch(user.username):
        return []
    identities = Identity.objects.filter(user=user).values_list("issuer", "subject")
    in_lms = [vacancies.name_identity(*identity) for identity in identities]
    classes = SchoolClass.objects.filter(pk__in={*keeping(user.pk), *list_removals(user.pk)})
    return [vacancies.vacate(school_class, user, in_lms).pk for school_class in classes]


def emptied(user: User) -> str:
    """Carry out the table. The caller holds the account."""
    kept = keeping(user.pk)
    forget_words(user)
    standalone.delete_unused(user)
    withdrawal.withdraw_all(user)
    for line in personal_data.OF_ACCOUNTS:
        rows = personal_data.model_of(line)._base_manager.filter(**{line.column: user.pk})
        if line.fate is personal_data.EMPTIED:
            rows.update(**{line.column: None})
        elif line.fate is personal_data.DELETED:
            rows.delete()
        elif line.fate is personal_data.KEPT:
            NOT_KEPT[line.model](rows, kept).delete()
    Membership.with_dropped.filter(user=user).update(**member_details.ERASED)
    Attempt.objects.filter(user=user).exclude(device="").update(device="")
    SectionAssistant.objects.filter(membership__user=user).delete()
    end_sessions(user.pk)
    if kept:
        return pseudonymise(user)
    user.delete()
    return ""


def select_kept(classes: set[int]) -> QuerySet[Attempt]:
    return Attempt.objects.filter(school_class__in=classes, state__in=(*OVER, State.VOIDED))


# Of the rows of a model that classes may keep, those that they need not.
NOT_KEPT: dict[str, Callable[[QuerySet[Any], set[int]], QuerySet[Any]]] = {
    "classes.Membership": lambda rows, kept: rows.exclude(school_class__in=kept, role=Role.STUDENT),
    "exercises.StoredModule": lambda rows, kept: rows.exclude(
        digest__in=modules.list_answered(select_kept(kept).filter(user__in=rows.values("user")))
    ),
    "gradebook.GradebookEvent": lambda rows, kept: rows.none(),
    "quizzes.Attempt": lambda rows, kept: rows.exclude(pk__in=select_kept(kept)),
    "quizzes.PolicyOverride": lambda rows, kept: rows.exclude(schedule__school_class__in=kept),
}


def forget_words(user: User) -> None:
    """Names and addresses where no key points at the account. An open invitation stays whole,
    because an equal name or address does not make it this person's. For the same reason, one that
    a guess gave to the account is open again.
    """
    for line in personal_data.OF_ACCOUNTS:
        if line.fate in (personal_data.DELETED, personal_data.KEPT):
            about(personal_data.model_of(line)._base_manager.filter(**{line.column: user.pk}))
    about(User.objects.filter(pk=user.pk))
    lines = Invitation.objects.filter(used_by__user=user)
    lines.filter(is_guessed=True).update(used_by=None, used_at=None, is_guessed=False)
    lines.delete()
    Invitation.objects.filter(claimed_by__user=user).update(claimed_by=None)
    others = Recipient.objects.exclude(user=user).values("announcement")
    Announcement.objects.filter(recipients__user=user).exclude(pk__in=others).delete()


def about(rows: QuerySet[Any]) -> None:
    """What the admin pages' own log says of these rows, without their names."""
    ids = rows.order_by().annotate(as_text=Cast("pk", TextField())).values("as_text")
    kind = ContentType.objects.get_for_model(rows.model)
    LogEntry.objects.filter(content_type=kind, object_id__in=ids).update(
        object_repr="", change_message=""
    )


def end_sessions(user_id: int) -> None:
    """Their rows. What a browser still holds opens nothing: the password that its session was
    signed with is gone as well.
    """
    keys = [
        one.session_key
        for one in Session.objects.iterator()
        if one.get_decoded().get(SESSION_KEY) == str(user_id)
    ]
    Session.objects.filter(session_key__in=keys).delete()


def pseudonymise(user: User) -> str:
    name = user.username if PSEUDONYM.fullmatch(user.username) else new_name()
    User.objects.filter(pk=user.pk).update(
        username=name,
        password=make_password(None),
        email="",
        first_name="",
        last_name="",
        last_login=None,
        seen_on=None,
        date_joined=timezone.now(),
        is_active=False,
        is_staff=False,
        is_superuser=False,
        is_guest=False,
    )
    return name


def new_name() -> str:
    """One of 16 million; tried until it is free."""
    while True:
        name = f"former student {secrets.token_hex(3)}"
        if not User.objects.filter(username=name).exists():
            return name


def make_fingerprint(user: User) -> str:
    """Finds the account in a backup. Its number alone could be that of another site's account."""
    return hashlib.sha256(f"{user.pk} {user.date_joined.timestamp()}".encode()).hexdigest()


def tell(user_id: int, name: str, did: str, fingerprint: str) -> None:
    """One line in the trail, without the name. Not by `save`, which would write down who asks: the
    person themselves.
    """
    kind = ContentType.objects.get_for_model(User)
    words = name or f"account {user_id}"
    entry = Entry(
        content_type=kind,
        object_pk=str(user_id),
        object_id=user_id,
        object_repr=words,
        action=Entry.Action.DELETE,
        did=did,
        additional_data={"erased": fingerprint},
    )
    Entry.objects.bulk_create([entry])
