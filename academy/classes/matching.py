"""Who of a class's members is who on its roster.

A member with the user name or the student number of a roster's line is its person. Everything else
is a guess, an equal address too: no address is verified, so anybody can type the address of
somebody else. Guesses are shown to the instructors, who confirm them or rule them out; until then
the line stays open for its person, and its link works.

The caller holds the class's row wherever a line is closed or opened: one person takes it, once.
"""

from __future__ import annotations

import re
import unicodedata
from collections import Counter
from collections.abc import Iterable, Iterator, Sequence
from dataclasses import dataclass

from django.db.models import QuerySet
from django.utils import timezone

from academy.classes import member_details, member_names, names
from academy.classes.models import Invitation, Membership, Role, SchoolClass

LETTERS_MIN = 4  # of a name that is compared: shorter ones are alike by accident


@dataclass(frozen=True, slots=True, kw_only=True)
class Guess:
    """`why` says what is alike. `is_likely`: the same address, which no other member gave."""

    invitation: Invitation
    enrolment: Membership
    why: str
    is_likely: bool = False


def waiting(school_class: SchoolClass) -> QuerySet[Invitation]:
    """Lines of the roster whose person is not known to be in the class."""
    return school_class.invitations.filter(used_at=None)


def arrived(enrolment: Membership) -> None:
    """The member is in the class from now on: lines with their user name are theirs, and so is the
    line with their student number.
    """
    for found in waiting(enrolment.school_class).filter(username__iexact=enrolment.user.username):
        close(found, enrolment)
    match_by_number(enrolment)


def match_by_number(enrolment: Membership) -> None:
    """A student cannot choose their number, because it comes from a roster, the LMS or the staff.
    It counts only if no other line and no other member has it.
    """
    school_class, number = enrolment.school_class, enrolment.student_number
    if enrolment.agreed_at is None or not is_student_number(number):
        return
    lines = school_class.invitations.filter(student_number=number)
    if lines.count() == 1 == school_class.memberships.filter(student_number=number).count():
        for found in lines.filter(used_at=None).exclude(ruled_out=enrolment):
            close(found, enrolment)


def is_student_number(text: str) -> bool:
    """False for the placeholders that rosters have, such as "0" and "n/a"."""
    return bool(text.strip("0")) and any(map(str.isdecimal, text))


def close(found: Invitation, enrolment: Membership) -> None:
    """The line is this member's, and its link opens nothing any more. A student without a name in
    the class gets the roster's, and likewise each other detail and the accommodation.
    """
    found.used_by, found.used_at = enrolment, timezone.now()
    found.token_hash = found.token_expires_at = None
    found.save()
    if enrolment.role != Role.STUDENT:
        return
    member_details.fill_in(enrolment, found)
    if found.name and not enrolment.listed_as:
        enrolment.listed_as = found.name
        enrolment.save(update_fields=["listed_as"])


def reopen(found: Invitation, enrolment: Membership) -> None:
    """The line is not this member's after all, and neither are its name and details."""
    found.used_by = found.used_at = None
    found.save()
    found.ruled_out.add(enrolment)
    taken = {
        name: member_details.ERASED.get(name)
        for name in member_details.ALL
        if getattr(enrolment, name) == getattr(found, name)
    }
    member_details.change(found.school_class, [(enrolment, taken)])
    if found.name and enrolment.listed_as == found.name:
        member_names.change([(enrolment, "")])


def unknown(school_class: SchoolClass) -> QuerySet[Membership]:
    """Students in the class who were recognised as nobody on the roster."""
    known = school_class.invitations.exclude(used_by=None).values("used_by")
    return (
        school_class.memberships.agreed()
        .filter(role=Role.STUDENT)
        .exclude(pk__in=known)
        .select_related("user")
    )


def guesses(school_class: SchoolClass) -> list[Guess]:
    """By the last names on the roster."""
    open_lines = names.by_last_name(waiting(school_class).prefetch_related("ruled_out"))
    enrolments = list(unknown(school_class)) if open_lines else []
    by_address: dict[str, list[Membership]] = {}
    by_name: dict[str, list[Membership]] = {}
    for enrolment in enrolments:
        by_address.setdefault(enrolment.user.email.lower(), []).append(enrolment)
        for key in spellings(
            enrolment.listed_as,
            enrolment.user.get_full_name(),
            enrolment.user.username,
            local_part(enrolment.user.email),
        ):
            by_name.setdefault(key, []).append(enrolment)
    return [one for line in open_lines for one in guesses_of(line, by_address, by_name)]


def guesses_of(
    line: Invitation, by_address: dict[str, list[Membership]], by_name: dict[str, list[Membership]]
) -> Iterator[Guess]:
    told = {enrolment.pk for enrolment in line.ruled_out.all()}
    same = by_address.get(line.email.lower(), []) if line.email else []
    for enrolment in same:
        if enrolment.pk not in told:
            told.add(enrolment.pk)
            why = (
                "gave the same address"
                if len(same) == 1
                else f"gave the same address, as {len(same)} members did"
            )
            yield Guess(invitation=line, enrolment=enrolment, why=why, is_likely=len(same) == 1)
    for key in spellings(line.name, line.username, local_part(line.email)):
        for enrolment in by_name.get(key, []):
            if enrolment.pk not in told:
                told.add(enrolment.pk)
                yield Guess(invitation=line, enrolment=enrolment, why="has a similar name")


def likely(found: Iterable[Guess]) -> Sequence[Guess]:
    """Those that can be confirmed together: each member and each line stands in one of them
    only.
    """
    rows = [one for one in found if one.is_likely]
    lines, enrolments = (
        Counter(one.invitation.pk for one in rows),
        Counter(one.enrolment.pk for one in rows),
    )
    return [one for one in rows if lines[one.invitation.pk] == enrolments[one.enrolment.pk] == 1]


def local_part(email: str) -> str:
    return email.rpartition("@")[0]


def spellings(*written: str) -> set[str]:
    """Keys that are equal for Mia Meier, "Meier, Mia", mia.meier and miameier, accents and case
    aside.
    """
    found = set()
    for text in written:
        plain = "".join(
            c
            for c in unicodedata.normalize("NFKD", text.casefold())
            if not unicodedata.combining(c)
        )
        words = re.findall(r"[^\W_]+", plain)
        found |= {"".join(words), "".join(reversed(words))}
    return {key for key in found if len(key) >= LETTERS_MIN}
