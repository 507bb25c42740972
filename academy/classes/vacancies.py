"""The places that deleted accounts have left in a class.

A new account would have new attempts, so whoever arrives for such a place needs an instructor's
approval. A vacancy recognises them by the hashes of *identifiers*: the user names, addresses,
student number and outside identities that the account had. Those that anybody can type count too,
because a match only makes somebody wait.
"""

import hashlib
from collections.abc import Iterable

from allauth.socialaccount.models import SocialAccount

from academy.accounts.models import User
from academy.accounts.sso import domains
from academy.classes.models import Invitation, Membership, SchoolClass, Vacancy


def name_identity(issuer: str, subject: str) -> str:
    return f"{issuer} {subject}"


def identify_account(user: User) -> set[str]:
    identifiers = {user.username, user.email}
    for identity in SocialAccount.objects.filter(user=user):
        data = identity.extra_data
        identifiers |= {data.get("email", ""), data.get("login", ""), data.get("oid", "")}
        identifiers.add(name_identity(identity.provider, identity.uid))
        identifiers |= domains.list_names(data)
    return identifiers


def identify_line(line: Invitation) -> set[str]:
    return {line.username, line.email, line.student_number}


def hash_identifiers(school_class_id: int, identifiers: Iterable[str]) -> set[str]:
    """The hashes do not use `SECRET_KEY`, because a new key would silently free every place."""
    texts = (f"{school_class_id} {one.lower()}" for one in identifiers if one.strip("0"))
    return {hashlib.sha256(text.encode()).hexdigest() for text in texts}


def vacate(school_class: SchoolClass, user: User, identifiers: Iterable[str]) -> Vacancy:
    """Records the vacancy while the account still has its names. The caller holds the class's row.
    The door closes, because an account with other names would walk in unrecognised.
    """
    known = {*identifiers, *identify_account(user)}
    for enrolment in Membership.with_dropped.filter(school_class=school_class, user=user):
        known |= {enrolment.email, enrolment.student_number}
    for line in school_class.invitations.filter(used_by__user=user):
        known |= identify_line(line)
    SchoolClass.objects.filter(pk=school_class.pk).update(door_open_until=None)
    hashes = " ".join(sorted(hash_identifiers(school_class.pk, known)))
    return school_class.vacancies.create(hashes=hashes)


class Vacancies:
    """The vacancies of one class, read with one query."""

    def __init__(self, school_class: SchoolClass) -> None:
        self.school_class_id = school_class.pk
        self.rows = list(school_class.vacancies.all())

    def find(self, identifiers: Iterable[str], user: User | None = None) -> list[Vacancy]:
        """The places of somebody with these identifiers, except those that `user` was given."""
        hashes = hash_identifiers(self.school_class_id, identifiers) if self.rows else set()
        return [
            vacancy
            for vacancy in self.rows
            if not hashes.isdisjoint(vacancy.hashes.split())
            and not (user and vacancy.taken_by_id == user.pk)
        ]

    def find_for_line(self, line: Invitation, user: User | None = None) -> list[Vacancy]:
        return self.find(identify_line(line), user)

    def find_for_account(self, user: User, identifiers: Iterable[str] = ()) -> list[Vacancy]:
        return self.find({*identifiers, *identify_account(user)}, user) if self.rows else []


def give(places: Iterable[Vacancy], user: User) -> None:
    """Gives the places to a user whom an instructor has approved. Others still need approval."""
    for vacancy in places:
        vacancy.taken_by, vacancy.is_news = user, False
        vacancy.save(update_fields=["taken_by", "is_news"])
