"""Matches the members of a class with the lines of its roster.

Only something that the school issued binds a line to a member: its link, single sign-on from one of
the school's domains, or a student number from the LMS or the staff. Everything else is a guess,
because anybody can type another person's user name or address. Instructors confirm guesses or rule
them out; until then the line keeps its details and stays open for its person. They also have to
confirm the line of a deleted account (`vacancies`), whoever comes for it.

A confirmed guess can still be wrong, so it serves only the staff: the member gets the line's dates
and time, but cannot read it (`Membership.guessed_line`). Such a line also goes on accepting proof
and other guesses. Two claims are a *conflict*, which an instructor decides, because the two
accounts may also be one person's.

The caller holds the class's row wherever a line is closed or opened: one person takes it, once.
"""

import re
import unicodedata
from collections.abc import Iterable, Iterator
from dataclasses import dataclass
from functools import cached_property

from django.db.models import F, Q, QuerySet
from django.db.models.functions import Lower
from django.utils import timezone

from academy.accounts.models import User
from academy.accounts.sso import domains
from academy.classes import member_details, member_names, names, vacancies
from academy.classes.models import Invitation, JoinRequest, Membership, Role, SchoolClass
from academy.classes.vacancies import Vacancies

LETTERS_MIN = 4  # of a name that is compared: shorter ones are alike by accident
BY_PROOF = "has this place's link, school login or student number"
BY_LINK, BY_USERNAME = "used the invitation's link", "has the same user name"
BY_ADDRESS, BY_NAME = "gave the same address", "has a similar name"
Person = Membership | JoinRequest
UNPROVEN = Q(used_at=None) | Q(is_guessed=True)  # of lines


@dataclass(frozen=True, slots=True, kw_only=True)
class Guess:
    """`why` says what is alike. A guess `is_vacated` if the line belonged to a deleted account."""

    invitation: Invitation
    person: Person
    why: str
    is_vacated: bool

    @property
    def is_contradicted(self) -> bool:
        """Whether the account has another address than the roster."""
        listed, own = self.invitation.email.lower(), self.person.user.email.lower()
        return bool(listed and own and listed != own)

    @property
    def is_of_member(self) -> bool:
        return isinstance(self.person, Membership)

    @property
    def pair(self) -> str:
        """Names it in the form that matches a member, or in the one that lets an applicant in."""
        ids = (self.invitation.pk, self.person.pk)
        return "{}:{}".format(*(ids if self.is_of_member else reversed(ids)))


class Guesses:
    """Who may be the person of each unproven line, sorted by the roster's last names."""

    def __init__(self, found: Iterable[Guess]) -> None:
        self.by_line: dict[Invitation, list[Guess]] = {}
        self.by_person: dict[Person, list[Guess]] = {}
        for guess in found:
            self.by_line.setdefault(guess.invitation, []).append(guess)
            self.by_person.setdefault(guess.person, []).append(guess)

    @cached_property
    def conflicts(self) -> dict[Invitation, list[Guess]]:
        """The lines that several people claim. The one who holds a line is not among its claims."""
        return {
            line: claims
            for line, claims in self.by_line.items()
            if line.is_guessed or line.claimed_by_id or len(claims) > 1
        }

    @property
    def undisputed(self) -> list[Guess]:
        """Those about members whose line nobody else claims."""
        sole = (claims[0] for line, claims in self.by_line.items() if line not in self.conflicts)
        return [guess for guess in sole if guess.is_of_member]

    def find_likely(self, person: Person) -> Guess | None:
        """The guess that may be confirmed together with others, without a look at it."""
        match self.by_person.get(person, []):
            case [guess] if not (
                guess.invitation in self.conflicts or guess.is_vacated or guess.is_contradicted
            ):
                return guess
        return None


def waiting(school_class: SchoolClass) -> QuerySet[Invitation]:
    """Lines of the roster whose person is not known to be in the class."""
    return school_class.invitations.filter(used_at=None)


def select_unproven(school_class: SchoolClass) -> QuerySet[Invitation]:
    """The open lines, and those that a guess has given to somebody."""
    return school_class.invitations.filter(UNPROVEN)


def select_accommodated(school_class: SchoolClass) -> QuerySet[Invitation]:
    """The open lines with an accommodation, which applies to nobody yet."""
    return waiting(school_class).exclude(time_factor=None, extra_attempts=0, extra_days=0)


def select_named_lines(user: User) -> QuerySet[Invitation]:
    """The unproven lines of all classes that name this person as single sign-on does."""
    own = domains.load_names(user)
    lines = Invitation.objects.alias(login=Lower("username"), address=Lower("email"))
    named = lines.filter(Q(login__in=own) | Q(address__in=own), UNPROVEN)
    return named.exclude(ruled_out__user=user) if own else named.none()


def list_vouched_lines(school_class: SchoolClass, user: User) -> list[Invitation]:
    lines = select_named_lines(user).filter(school_class=school_class)
    return [line for line in lines if not Vacancies(school_class).find_for_line(line, user)]


def arrived(enrolment: Membership) -> None:
    """The member is in the class from now on, and gets the lines that are proved to be theirs."""
    for found in list_vouched_lines(enrolment.school_class, enrolment.user):
        accept_proof(found, enrolment)
    match_by_number(enrolment)


def match_by_number(enrolment: Membership) -> None:
    """A student cannot choose their number, because it comes from a roster, the LMS or the staff.
    It counts only if no other line and no other member has it, except by a confirmed guess.
    """
    school_class, number = enrolment.school_class, enrolment.student_number
    if enrolment.agreed_at is None or not is_student_number(number):
        return
    is_same = Q(student_number__regex=f"^0*{re.escape(number.lstrip('0'))}$")  # zeros get lost
    lines = school_class.invitations.filter(is_same)
    guessed = lines.filter(is_guessed=True, used_by__isnull=False).values("used_by")
    owners = school_class.memberships.filter(is_same).exclude(pk__in=guessed)
    if lines.count() == 1 and list(owners) == [enrolment]:
        for found in lines.filter(UNPROVEN).exclude(ruled_out=enrolment):
            if not Vacancies(school_class).find_for_line(found, enrolment.user):
                accept_proof(found, enrolment)


def is_student_number(text: str) -> bool:
    """False for the placeholders that rosters have, such as "0" and "n/a"."""
    return bool(text.strip("0")) and any(map(str.isdecimal, text))


def accept_proof(found: Invitation, enrolment: Membership) -> None:
    """Binds the line to the member, or records their claim if a guess gave it to somebody else."""
    if found.is_guessed and found.used_by_id not in (None, enrolment.pk):
        found.claimed_by = enrolment
        found.token_hash = found.token_expires_at = None
        found.save()
    else:
        close(found, enrolment)


def close(found: Invitation, enrolment: Membership, *, is_guess: bool = False) -> None:
    """Binds the line to the member, which ends its link unless this is a guess. A student without a
    name in the class gets the roster's, and likewise each other detail and the accommodation.
    """
    found.used_by, found.used_at, found.is_guessed = enrolment, timezone.now(), is_guess
    vars(enrolment).pop("guessed_line", None)
    if not is_guess:
        found.token_hash = found.token_expires_at = found.claimed_by = None
    found.save()
    if enrolment.role != Role.STUDENT:
        return
    member_details.fill_in(enrolment, found)
    if found.name and not enrolment.listed_as:
        enrolment.listed_as = found.name
        enrolment.save(update_fields=["listed_as"])


def confirm(found: Invitation, enrolment: Membership) -> None:
    """An instructor says that the line is this member's, and not that of whoever holds it."""
    if found.used_by and found.used_by != enrolment:
        reopen(found, found.used_by)
    vacancies.give(Vacancies(found.school_class).find_for_line(found), enrolment.user)
    close(found, enrolment, is_guess=found.claimed_by_id != enrolment.pk)


def rule_out(found: Invitation, enrolment: Membership) -> None:
    """An instructor says that the line is not this member's, whatever they have shown."""
    if found.claimed_by_id == enrolment.pk:
        found.claimed_by = None
        found.save()
    found.ruled_out.add(enrolment)


def reopen(found: Invitation, enrolment: Membership) -> None:
    """The line is not this member's after all, and neither are its name and details."""
    found.used_by, found.used_at, found.is_guessed = None, None, False
    found.save()
    found.ruled_out.add(enrolment)
    found.school_class.vacancies.filter(taken_by=enrolment.user_id).update(taken_by=None)
    taken = {
        name: member_details.ERASED.get(name)
        for name in member_details.ALL
        if name == "roster_name" or getattr(enrolment, name) == getattr(found, name)
    }
    member_details.change(found.school_class, [(enrolment, taken)])
    if found.name and enrolment.listed_as == found.name:
        member_names.change([(enrolment, "")])


def unknown(school_class: SchoolClass) -> QuerySet[Membership]:
    """Students in the class who were recognised as nobody on the roster."""
    known = school_class.invitations.exclude(used_by=None).values("used_by")
    return (
        school_class.memberships.agreed()
        .filter(role=Role.STUDENT, user__is_active=True)
        .exclude(pk__in=known)
        .select_related("user")
    )


def awaits_match(school_class: SchoolClass, user: User) -> bool:
    """Whether one of the roster's open lines could still turn out to be this student's."""
    return waiting(school_class).exists() and unknown(school_class).filter(user=user).exists()


def list_unconfirmed_usernames(school_class: SchoolClass) -> set[str]:
    """The lower-case user names that both a member and an open line have, until staff decide."""
    lines = waiting(school_class).annotate(login=Lower("username"))
    undecided = lines.exclude(ruled_out__user__username__iexact=F("username")).values("login")
    members = unknown(school_class).annotate(login=Lower("user__username"))
    return set(members.filter(login__in=undecided).values_list("login", flat=True))


def guess_lines(school_class: SchoolClass, lines: QuerySet[Invitation] | None = None) -> Guesses:
    """Guesses which members and applicants belong to these lines, or else to all unproven ones."""
    lines = select_unproven(school_class) if lines is None else lines
    if not lines.exists():
        return Guesses(())
    applicants = school_class.join_requests.filter(user__is_active=True).select_related("user")
    by_key: dict[tuple[str, object], list[Person]] = {}
    people: list[Person] = [*unknown(school_class), *applicants]
    for person in people:
        for key in list_keys(person):
            by_key.setdefault(key, []).append(person)
    lines = lines if people else lines.exclude(claimed_by=None)  # as for most of a term
    lines = lines.select_related("used_by__user", "claimed_by__user").prefetch_related("ruled_out")
    places, ordered = Vacancies(school_class), names.by_last_name(lines)
    found = [guess for line in ordered for guess in guess_people(line, by_key, places)]
    best = {guess.person: rank_guess(guess) for guess in sorted(found, key=rank_guess)}
    return Guesses(guess for guess in found if rank_guess(guess) == best[guess.person])


def rank_guess(guess: Guess) -> int:
    """Namesakes are common, so a name counts only for somebody who has nothing better."""
    return 2 if guess.why != BY_NAME else int(not guess.invitation.is_guessed)


def list_keys(person: Person) -> Iterator[tuple[str, object]]:
    user = person.user
    if isinstance(person, JoinRequest):
        yield BY_LINK, person.invitation_id
    yield from ((BY_USERNAME, user.username.lower()), (BY_ADDRESS, user.email.lower()))
    listed_as = person.listed_as if isinstance(person, Membership) else ""
    for spelling in spellings(
        listed_as, user.get_full_name(), user.username, local_part(user.email)
    ):
        yield BY_NAME, spelling


def guess_people(
    line: Invitation, by_key: dict[tuple[str, object], list[Person]], places: Vacancies
) -> Iterator[Guess]:
    told: set[Person] = set(line.ruled_out.all())
    is_vacated, prover = bool(places.find_for_line(line)), line.claimed_by
    if prover and prover.agreed_at:
        told.add(prover)
        yield Guess(invitation=line, person=prover, why=BY_PROOF, is_vacated=False)
    for why, value in (
        (BY_LINK, line.pk),
        (BY_USERNAME, line.username.lower()),
        (BY_ADDRESS, line.email.lower()),
        *((BY_NAME, key) for key in spellings(line.name, line.username, local_part(line.email))),
    ):
        for person in by_key.get((why, value), []) if value else []:
            if person not in told:
                told.add(person)
                yield Guess(invitation=line, person=person, why=why, is_vacated=is_vacated)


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
