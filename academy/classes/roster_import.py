"""A roster meets a class: what would happen to each line, and doing it. Nobody is removed and no
role changes.

A line is about the member who was bound to it before (`matching`), or else the one with its student
number. Its name and details are the student's from then on; an empty cell changes nothing, a name
that was corrected here stays until the roster's changes, and staff of the class keep what they have
there. Any other line becomes an invitation, whoever has its user name here.
"""

from collections import Counter
from collections.abc import Callable, Mapping, Sequence
from dataclasses import dataclass, replace
from typing import Any

from django.db import transaction

from academy.accounts.models import User
from academy.accounts.sso import domains
from academy.audit import bulk
from academy.classes import matching, member_details, member_names, members, sections
from academy.classes.admission import enrolling, hold_attempts, new_enrolment
from academy.classes.models import Invitation, JoinMethod, Membership, Role, SchoolClass, Section
from academy.classes.roster import Row, quoted, shared_numbers
from academy.classes.student_numbers import Spellings
from academy.classes.vacancies import Vacancies
from academy.site.refusals import Refused
from academy.tables.notes import listed
from labs import clock

KINDS = ("joins", "binds", "stays", "renames", "updates", "invites", "waits")
CHANGES = ("renames", "updates")
NEW_LINES = ("joins", "binds", "invites")


@dataclass(frozen=True, slots=True, kw_only=True)
class Plan:
    """What a line does: `kind` is one of KINDS, or "left" for a line that is only previewed;
    `text` says it. Renamed or updated is the member `enrolment`, or the open `invitation`. For a
    new line, `user` is the account that single sign-on vouches for.
    """

    row: Row
    kind: str
    text: str
    user: User | None = None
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
    typed: dict[str, Membership]  # by the user names and addresses of accounts, which prove nothing
    numbered: dict[str, Membership | Invitation]  # by student numbers that tell people apart
    spellings: Spellings  # of all these
    removed: set[int]  # accounts that an instructor removed
    vacated: Vacancies


def plan(school_class: SchoolClass, rows: Sequence[Row]) -> list[Plan]:
    """In the order of the file. Names are compared as at log-in: without regard to case."""
    owners = domains.find_owners({name for row in rows for name in list_names(row)})
    known = known_in(school_class, rows)
    spelt = sections.choose_spellings(school_class, (row.section for row in rows))
    return [
        planned(replace(row, section=spelt[row.section]), look_up(row, owners), known)
        for row in (respell(row, known.spellings.restore) for row in rows)
    ]


def respell(row: Row, spell: Callable[[str], str]) -> Row:
    return replace(row, username=spell(row.username), student_number=spell(row.student_number))


def list_names(row: Row) -> list[str]:
    return [name.lower() for name in (row.username, row.email) if name]


def look_up(row: Row, people: Mapping[str, Any]) -> Any:
    return next((people[name] for name in list_names(row) if name in people), None)


def known_in(school_class: SchoolClass, rows: Sequence[Row]) -> Known:
    enrolments = {
        enrolment.pk: enrolment
        for enrolment in school_class.memberships.select_related("user", "section")
    }
    everybody = Membership.with_dropped.filter(school_class=school_class, user__is_active=True)
    former = everybody.exclude(pk__in=enrolments).select_related("user", "section").in_bulk()
    recognised, invited = {}, {}
    for one in school_class.invitations.select_related("section"):
        for value in {one.username.lower(), one.email.lower()} - {""}:
            if one.used_at is None:
                invited[value] = one
            elif one.used_by_id in enrolments:
                recognised[value] = enrolments[one.used_by_id]
            elif one.used_by_id in former:
                recognised.setdefault(value, former[one.used_by_id])
    people: list[Membership | Invitation] = [*enrolments.values(), *dict.fromkeys(invited.values())]
    numbers = [one.student_number for one in people]
    uses, in_file = Counter([*shared_numbers(rows), *numbers]), {row.student_number for row in rows}
    return Known(
        # A number that the file spells as the class does belongs to that line alone.
        spellings=Spellings({*numbers, *recognised, *invited} - in_file),
        numbered={
            one.student_number: one
            for one in people
            if uses[one.student_number] == 1 and matching.is_student_number(one.student_number)
        },
        enrolments={enrolment.user_id: enrolment for enrolment in enrolments.values()},
        recognised=recognised,
        invited=invited,
        removed=set(school_class.removals.values_list("user", flat=True)),
        typed={
            name.lower(): enrolment
            for enrolment in enrolments.values()
            for name in (enrolment.user.email, enrolment.user.username)
            if name and enrolment.agreed_at
        },
        vacated=Vacancies(school_class),
    )


def find_person(row: Row, known: Known) -> Membership | Invitation | None:
    row = respell(row, known.spellings.find)
    person: Membership | Invitation | None = (
        look_up(row, known.recognised)
        or look_up(row, known.invited)
        or known.numbered.get(row.student_number)
    )
    namesake = known.typed.get(row.username.lower())
    return person or (namesake if namesake and namesake.role != Role.STUDENT else None)


def planned(row: Row, owner: User, known: Known) -> Plan:
    person = find_person(row, known)
    row = keep_correction(row, person) if person else row
    if isinstance(person, Membership):
        if person.user_id in known.enrolments:
            return of_member(row, person)
        gone = "Was removed from" if person.user_id in known.removed else "Has left"
        text = f"{gone} the class, and is asked to join again as student."
        return Plan(row=row, kind="joins", text=text, user=person.user, enrolment=person)
    if person is not None:
        kind, text = changes(row, person, person.name, person.label)
        text = f"Already has an open invitation. {text}".strip()
        return Plan(row=row, kind=kind or "waits", text=text, invitation=person)
    text = "An invitation is made. Give its link to the person."
    if known.vacated.find([row.username, row.email, row.student_number], owner):
        text += " They have deleted an account in this class, so they also need your approval."
    elif owner is not None:
        return of_owner(row, owner, known)
    elif alike := look_up(row, known.typed):
        what = "user name" if alike.user.username.lower() == row.username.lower() else "address"
        text += (
            f" {alike.name}, who is in the class, gave this {what}: say under People "
            f"whether that is the same person."
        )
    return Plan(row=row, kind="invites", text=text)


def keep_correction(row: Row, person: Membership | Invitation) -> Row:
    """If the roster gives the same name as last time, it fills only the names that are missing."""
    if row.name != person.roster_name or not row.name:
        return row
    name = person.listed_as if isinstance(person, Membership) else person.name
    return replace(
        row,
        name=name or row.name,
        first_name=person.first_name or row.first_name,
        last_name=person.last_name or row.last_name,
    )


def of_owner(row: Row, owner: User, known: Known) -> Plan:
    """Single sign-on vouches that the line is about this account."""
    if enrolment := known.enrolments.get(owner.pk):
        if enrolment.role != Role.STUDENT:
            return of_member(row, enrolment)
        text = f"Is {owner} by the school's login, and gets the details in the file."
        return Plan(row=row, kind="binds", text=text, user=owner)
    text = f"Is {owner} by the school's login, and is asked to join as student."
    if owner.pk in known.removed:
        text = "Was removed from the class, and is asked to join again as student."
    return Plan(row=row, kind="joins", text=text, user=owner)


def left_out(school_class: SchoolClass, rows: Sequence[Row]) -> list[Plan]:
    """For the preview: the rows whose status says that the person is not in the course."""
    known = known_in(school_class, ())
    plans = []
    for row in rows:
        text = f"Is left out, because the status is {quoted(row.ended)}."
        person = find_person(row, known) or known.typed.get(row.username.lower())
        if isinstance(person, Membership) and person.user_id in known.enrolments:
            text += " Stays in the class until you remove them on its page."
        elif isinstance(person, Invitation):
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
    acting = [one for one in plans if one.kind in (*NEW_LINES, *CHANGES)]
    named = sections.named(held, (one.row.section for one in acting))
    hold_attempts(held, (one.user.pk for one in acting if one.user))
    with enrolling(held, [one.user for one in plans if one.kind == "joins"]):
        for one in acting:
            if one.kind == "joins":
                name = one.row.name if one.enrolment else ""  # a newcomer's stays on the invitation
                assert one.user
                new_enrolment(held, one.user, JoinMethod.ROSTER, name, None)
        write_invitations(held, acting, named)
    member_details.change(
        held, [(one.enrolment, details(one.row, named)) for one in acting if one.enrolment]
    )
    member_names.change(
        (one.enrolment, one.row.name) for one in plans if one.kind == "renames" and one.enrolment
    )
    bound = [one.user for one in plans if one.kind == "binds"]
    for enrolment in held.memberships.agreed().filter(user__in=bound).select_related("user"):
        matching.arrived(enrolment)
    remember_lines(held, [one for one in plans if one.enrolment])
    remember_names(plans, rows)
    return counts(plans)


def read_username(row: Row) -> str:
    """Empty where the file has none, and the student number stands in for it."""
    return "" if row.username == row.student_number else row.username


def remember_lines(school_class: SchoolClass, plans: Sequence[Plan]) -> None:
    """A student who was found by their number or address keeps the roster's user name too."""
    lines = {line.used_by_id: line for line in school_class.invitations.exclude(used_by=None)}
    created, renamed = [], []
    for one in plans:
        enrolment, username = one.enrolment, read_username(one.row)
        if enrolment is None or enrolment.role != Role.STUDENT or not username:
            continue
        if (line := lines.get(enrolment.pk)) is None:
            used = {"used_by": enrolment, "used_at": clock.now()}
            created.append(
                Invitation(school_class=school_class, name=one.row.name, username=username, **used)
            )
        elif line.username != username:
            renamed.append((line, {"username": username}))
    bulk.create_rows(created)
    bulk.update_rows(renamed)


def remember_names(plans: Sequence[Plan], rows: Sequence[Row]) -> None:
    """Also where nothing else changes, so that a later correction can be told from the roster's."""
    people = [one.enrolment or one.invitation for one in plans]
    for model in (Membership, Invitation):
        changed: list[Any] = [
            model(pk=person.pk, roster_name=row.name)
            for person, row in zip(people, rows, strict=True)
            if isinstance(person, model) and row.name not in ("", person.roster_name)
        ]
        model._base_manager.bulk_update(changed, ["roster_name"], batch_size=500)


def counts(plans: Sequence[Plan]) -> dict[str, int]:
    """How many of each kind."""
    return {kind: sum(one.kind == kind for one in plans) for kind in KINDS}


def details(row: Row, named: Mapping[str, Section]) -> dict[str, Any]:
    """The fields for which the line has a value."""
    found = {name: getattr(row, name) for name in member_details.OF_ROSTER}
    found["section"] = named.get(row.section)
    return {name: value for name, value in found.items() if value}


def write_invitations(
    school_class: SchoolClass, plans: Sequence[Plan], named: Mapping[str, Section]
) -> None:
    created, changed = [], []
    for one in plans:
        row, fields = one.row, details(one.row, named)
        if one.kind in NEW_LINES and one.enrolment is None:
            fields |= {"name": row.name, "roster_name": row.name, "username": row.username}
            created.append(Invitation(school_class=school_class, **fields))
        elif line := one.invitation:
            is_number = line.username == line.student_number != ""  # which may get its zeros back
            username = row.username if is_number else read_username(row)
            names = {"name": row.name or line.name, "username": username or line.username}
            changed.append((line, names | fields))
    bulk.create_rows(created)
    bulk.update_rows(changed)
