"""What a class knows about a student beside the name: the roster's details, the section and the
accommodation. Every change comes through here, because deadlines and late penalties follow it.
"""

from collections.abc import Iterable, Mapping
from typing import Any

from academy.audit import bulk
from academy.classes import signals
from academy.classes.admission import hold_attempts
from academy.classes.models import Invitation, Membership, RosterDetails, SchoolClass

# The fields that a roster fills, in enrolments and in invitations, and what they are called.
OF_ROSTER = {
    "student_number": "student number",
    "first_name": "first name",
    "last_name": "last name",
    "section": "section",
    "email": "email",
}
ACCOMMODATION = ("time_factor", "extra_attempts", "extra_days")
OF_RULES = {"section", *ACCOMMODATION}
ALL = (*OF_ROSTER, "roster_name", *ACCOMMODATION)
EXPORTED = ("student_number", "first_name", "last_name", "section")
# What an enrolment loses with its account. The section stays, because late penalties depend on it.
ERASED = {
    "listed_as": "",
    "roster_name": "",
    "student_number": "",
    "first_name": "",
    "last_name": "",
    "email": "",
    "time_factor": None,
    "extra_attempts": 0,
    "extra_days": 0,
    "progress_notice_at": None,
    "plan_exceptions": None,
}


def change(
    school_class: SchoolClass,
    wanted: Iterable[tuple[Membership, Mapping[str, Any]]],
    *,
    is_late_news: bool = False,
) -> int:
    """Set these fields, and return how many members changed. The caller holds the class's row.
    `is_late_news` says that they were true all along.
    """
    changes = [
        (enrolment, differing)
        for enrolment, fields in wanted
        if (
            differing := {
                name: new for name, new in fields.items() if getattr(enrolment, name) != new
            }
        )
    ]
    user_ids = [enrolment.user_id for enrolment, fields in changes if OF_RULES & fields.keys()]
    hold_attempts(school_class, user_ids)
    if moves := [(one, fields["section"]) for one, fields in changes if "section" in fields]:
        signals.sections_changing.send(
            sender=Membership, school_class=school_class, moves=moves, is_late_news=is_late_news
        )
    section_ids = {new.pk for _, new in moves if new} | {one.section_id for one, _ in moves}
    is_accommodated = any(OF_RULES & (fields.keys() - {"section"}) for _, fields in changes)
    bulk.update_rows(changes)
    update_guessed_lines(changes)
    if user_ids:
        signals.rules_changed.send(
            sender=Membership,
            school_class=school_class,
            user_ids=user_ids,
            section_ids=None if is_accommodated else section_ids - {None},
        )
    return len(changes)


def update_guessed_lines(changes: Iterable[tuple[Membership, Mapping[str, Any]]]) -> None:
    """What staff say of a guessed member is meant for the person on the roster, so it must go with
    the line if the guess was wrong.
    """
    by_member: dict[int | None, Mapping[str, Any]] = {
        enrolment.pk: fields for enrolment, fields in changes
    }
    lines = Invitation.objects.filter(used_by__in=list(by_member), is_guessed=True)
    bulk.update_rows((line, by_member[line.used_by_id]) for line in lines)


def fill_in(enrolment: Membership, source: RosterDetails) -> None:
    """Give a student the details that they lack, from their invitation or an earlier enrolment."""
    missing = {name: getattr(source, name) for name in ALL if not getattr(enrolment, name)}
    change(enrolment.school_class, [(enrolment, missing)], is_late_news=True)


def exported(person: RosterDetails) -> list[str]:
    """The cells under the headings `EXPORTED`."""
    return [person.student_number, *person.first_and_last, person.section_name]


def map_logins(school_class: SchoolClass) -> dict[int | None, str]:
    """The user names by which the school knows the members, which their accounts need not have."""
    lines = school_class.invitations.exclude(used_by=None).exclude(username="")
    return {
        line.used_by_id: line.username for line in lines if line.username != line.student_number
    }
