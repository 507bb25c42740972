"""A roster meets a class: what would happen to each line, and doing it. Nobody is removed and no
role changes.

A line is about the member with its user name, or the one who was recognised as that line before
(`matching`), or else the one with its student number. Its name and details are the student's from
then on; an empty cell changes nothing, and staff of the class keep what they have there.
"""

from __future__ import annotations

from collections import Counter
from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from typing import Any

from django.db import transaction

from academy.accounts.models import User
from academy.classes import matching, member_details, member_names, members, sections
from academy.classes.admission import enrolling, hold_attempts, new_enrolment
from academy.classes.models import Invitation, JoinMethod, Membership, Role, SchoolClass, Section
from academy.classes.roster import Row, quoted, shared_numbers
from academy.site.refusals import Refused
from academy.tables.notes import listed

KINDS = ("joins", "stays", "renames", "updates", "invites", "waits", "refused")
CHANGES = ("renames", "updates")


@dataclass(frozen=True, slots=True, kw_only=True)
class Plan:
    """What a line does: `kind` is one of KINDS, or "left" for a line that is only previewed;
    `text` says it. Renamed or updated is the member `enrolment`, or the open `invitation`.
    """

    row: Row
    kind: str
    text: str
    user: Any = None
    enrolment: Membership | None = None
    invitation: Invitation | None = None


@dataclass(frozen=True, slots=True, kw_only=True)
class Known:
    """Who is in the class or invited: members by account, then both by the lower-case user names
    and addresses of their lines.
    """

    enrolments: dict[int, Membership]
    recognised: dict[str, Membership]
    invited: dict[str, Invitation]
    addresses: dict[str, Membership]  # as members typed them, which proves nothing
    numbered: dict[str, Membership | Invitation]  # by student numbers that tell people apart
    removed: set[int]  # accounts that an instructor removed


def plan(school_class: SchoolClass, rows: Sequence[Row]) -> list[Plan]:
    """In the order of the file. Names are compared as at log-in: without regard to case."""
    wanted = [row.username for row in rows if row.username]
    users = {
        user.username.lower(): user
        for user in User.objects.filter(username__in=[*wanted, *(name.lower() for name in wanted)])
    }
    missing = [name for name in wanted if name.lower() not in users]
    for name in missing:
        user = User.objects.filter(username__iexact=name).order_by("pk").first()
        if user is not None:
            users[name.lower()] = user
    known = known_in(school_class, shared_numbers(rows))
    return [planned(row, users.get(row.username.lower()), known) for row in rows]


def known_in(school_class: SchoolClass, shared: Sequence[str]) -> Known:
    enrolments = {
        enrolment.pk: enrolment
        for enrolment in school_class.memberships.select_related("user", "section")
    }
    recognised, invited = {}, {}
    for one in school_class.invitations.select_related("section"):
        for value in {one.username.lower(), one.email.lower()} - {""}:
            if one.used_at is None:
                invited[value] = one
            elif one.used_by_id in enrolments:
                recognised[value] = enrolments[one.used_by_id]
    people: list[Membership | Invitation] = [*enrolments.values(), *dict.fromkeys(invited.values())]
    uses = Counter([*shared, *(one.student_number for one in people)])
    return Known(
        numbered={
            one.student_number: one
            for one in people
            if uses[one.student_number] == 1 and matching.is_student_number(one.student_number)
        },
        enrolments={enrolment.user_id: enrolment for enrolment in enrolments.values()},
        recognised=recognised,
        invited=invited,
        removed=set(school_class.removals.values_list("user", flat=True)),
        addresses={
            enrolment.user.email.lower(): enrolment
            for enrolment in enrolments.values()
            if enrolment.user.email and enrolment.agreed_at
        },
    )


def planned(row: Row, user: Any, known: Known) -> Plan:
    name, email = row.username.lower(), row.email.lower()
    enrolment = (
        (known.enrolments.get(user.pk) if user else None)
        or known.recognised.get(name)
        or (None if user else known.recognised.get(email))
    )
    if enrolment is not None:
        return of_member(row, enrolment)
    if user is None:
        same = (
            known.invited.get(name)
            or known.invited.get(email)
            or known.numbered.get(row.student_number)
        )
        if isinstance(same, Membership):
            return of_member(row, same)
        return of_nobody(row, same, known.addresses.get(email))
    if user.is_guest:
        return Plan(
            row=row,
            kind="refused",
            text="This is a guest, whose account may be gone in a month. Ask them to sign up "
            "first.",
        )
    if not user.is_active or user.is_simulated:
        return Plan(row=row, kind="refused", text="This account is switched off.")
    text = "Is asked to join as student."
    if user.pk in known.removed:
        text = "Was removed from the class, and is asked to join again as student."
    return Plan(row=row, kind="joins", text=text, user=user)


def left_out(school_class: SchoolClass, rows: Sequence[Row]) -> list[Plan]:
    """For the preview: the rows whose status says that the person is not in the course."""
    known = known_in(school_class, ())
    by_name = {one.user.username.lower(): one for one in known.enrolments.values()}
    people = {**known.invited, **known.recognised, **by_name}
    plans = []
    for row in rows:
        text = f"Is left out, because the status is {quoted(row.ended)}."
        person = (
            people.get(row.username.lower())
            or people.get(row.email.lower())
            or known.numbered.get(row.student_number)
        )
        if isinstance(person, Membership):
            text += " Stays in the class until you remove them on its page."
        elif person is not None:
            text += " Their invitation stays open until you withdraw it."
        plans.append(Plan(row=row, kind="left", text=text))
    return plans


def of_member(row: Row, enrolment: Membership) -> Plan:
    where = f"Is in the class already, as {enrolment.get_role_display()}."
    if enrolment.agreed_at is None:
        where = (
            f"Was already asked to join as {enrolment.get_role_display()}, and has not answered."
        )
    kind, text = changes(row, enrolment, enrolment.listed_as, enrolment.name)
    if kind and enrolment.role != Role.STUDENT:
        kind, text = "", "Staff keep the name they have in the class." if kind == "renames" else ""
    return Plan(
        row=row,
        kind=kind or "stays",
        text=f"{where} {text}".strip(),
        user=enrolment.user,
        enrolment=enrolment,
    )


def changes(row: Row, person: Membership | Invitation, name: str, shown: str) -> tuple[str, str]:
    """The kind of change that the line makes to somebody who is known, and the same in words. Both
    are empty if it makes none.
    """
    email = person.contact_email if isinstance(person, Membership) else person.email
    before = dict(
        zip(member_details.OF_ROSTER, [*member_details.exported(person), email], strict=True)
    )
    if row.section.casefold() == before["section"].casefold():
        before["section"] = row.section
    said = {
        field: f"The {what} changes from “{before[field]}” to “{getattr(row, field)}”."
        for field, what in member_details.OF_ROSTER.items()
        if getattr(row, field) not in ("", before[field])
    }
    new = [member_details.OF_ROSTER[field] for field in said if not before[field]]
    words = [text for field, text in said.items() if before[field]]
    words += [f"Gets the {listed(new)} in the file."] if new else []
    if row.name not in ("", name):
        return "renames", " ".join([f"The name changes from “{shown}” to “{row.name}”.", *words])
    return "updates" if words else "", " ".join(words)


def of_nobody(row: Row, waiting: Invitation | None, alike: Membership | None) -> Plan:
    """No account has the line's user name, or it has none."""
    if waiting is not None:
        kind, text = changes(row, waiting, waiting.name, waiting.label)
        text = f"Already has an open invitation. {text}".strip()
        return Plan(row=row, kind=kind or "waits", text=text, invitation=waiting)
    text = "There is no account with this name. " if row.username and not row.email else ""
    text += "An invitation is made. Give its link to the person."
    if alike is not None:
        text += (
            f" {alike.name}, who is in the class, gave this address: say under People "
            f"whether that is the same person."
        )
    return Plan(row=row, kind="invites", text=text)


@transaction.atomic
def apply(school_class: SchoolClass, rows: Sequence[Row]) -> dict[str, int]:
    """Do what `plan` says now, which may be less than it said before. Returns how many of each
    kind. Raises Refused.
    """
    held = members.lock_open(school_class.pk)
    members.check_joinable(held)
    plans = plan(held, rows)
    room = members.MEMBERS_MAX - held.memberships.count() - matching.waiting(held).count()
    if sum(one.kind in ("joins", "invites") for one in plans) > room:
        raise Refused(
            f"A class has at most {members.MEMBERS_MAX} members and invitations; there is room "
            f"for {max(room, 0)}."
        )
    acting = [one for one in plans if one.kind in ("joins", "invites", *CHANGES)]
    named = sections.named(held, (one.row.section for one in acting))
    hold_attempts(held, (one.user.pk for one in acting if one.user))
    with enrolling(held, [one.user for one in plans if one.kind == "joins"]):
        for one in acting:
            do(held, one, details(one.row, named))
    member_details.change(
        held, [(one.enrolment, details(one.row, named)) for one in acting if one.enrolment]
    )
    member_names.change(
        (one.enrolment, one.row.name) for one in plans if one.kind == "renames" and one.enrolment
    )
    return counts(plans)


def counts(plans: Sequence[Plan]) -> dict[str, int]:
    """How many of each kind."""
    return {kind: sum(one.kind == kind for one in plans) for kind in KINDS}


def details(row: Row, named: Mapping[str, Section]) -> dict[str, Any]:
    """The fields for which the line has a value."""
    found = {name: getattr(row, name) for name in member_details.OF_ROSTER}
    found["section"] = named.get(row.section)
    return {name: value for name, value in found.items() if value}


def do(school_class: SchoolClass, one: Plan, fields: Mapping[str, Any]) -> None:
    row = one.row
    if one.kind == "joins":
        new_enrolment(school_class, one.user, JoinMethod.ROSTER, row.name, None, **fields)
    elif one.kind == "invites":
        school_class.invitations.create(name=row.name, username=row.username, **fields)
    elif one.invitation is not None:
        changed = {"name": row.name or one.invitation.name, **fields}
        for name, value in changed.items():
            setattr(one.invitation, name, value)
        one.invitation.save(update_fields=list(changed))
