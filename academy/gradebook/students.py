"""Matches the rows of an imported table to the students of a class.

A user name finds its account. What the roster gave for a student finds them too: user name, email
or student number. The address that an account has finds nobody: anybody can type one. For the same
reason, a user name that an open line of the roster has waits for an instructor's confirmation.
"""

from collections.abc import Sequence
from difflib import get_close_matches

from academy.classes import matching
from academy.classes.models import SchoolClass
from academy.classes.student_numbers import Spellings
from academy.gradebook import marks_table
from academy.gradebook.grid import Row
from academy.tables import Problem
from academy.tables.limits import PROBLEMS_MAX


class Students:
    def __init__(self, school_class: SchoolClass, rows: Sequence[Row]) -> None:
        enrolments = {row.enrolment.pk: row for row in rows}
        self.accounts = {row.enrolment.user.username.lower(): row for row in rows}
        self.listed: dict[str, dict[int, Row]] = {}  # by user name and email on the roster
        lines = school_class.invitations.filter(used_by__in=enrolments)
        for enrolment, *names in lines.values_list("used_by", "username", "email"):
            for name in filter(None, names):
                self.listed.setdefault(name.lower(), {})[enrolment] = enrolments[enrolment]
        self.numbered: dict[str, dict[int, Row]] = {}
        for pk, row in enrolments.items():
            if row.enrolment.email:
                self.listed.setdefault(row.enrolment.email.lower(), {})[pk] = row
            if row.enrolment.student_number:
                self.numbered.setdefault(row.enrolment.student_number, {})[pk] = row
        self.names = {row.enrolment.listed_as.casefold() for row in rows} - {""}
        self.usernames = {*self.accounts, *self.listed}
        self.logins, self.numbers = Spellings(self.listed), Spellings(self.numbered)
        self.unconfirmed = matching.list_unconfirmed_usernames(school_class)
        self.lines: dict[int, int] = {}  # where each stood first, by enrolment
        self.unknown_count = 0

    def match_row(self, line: marks_table.Row) -> Row | Problem:
        """Returns the line's student, or a problem if it names nobody, is ambiguous or repeats an
        earlier line.
        """
        candidates = self.find_candidates(line)
        if not candidates:
            what = f"{line.label[:60]!r} is not a student of this class."
            example = "correct the name, or take the line out until that student has joined"
            if similar := self.suggest_name(line.label):
                what, example = f"{what} Did you mean {similar}?", similar
            return make_problem(line, what, "a user name from the roster.", example)
        if len(candidates) > 1:
            names = " or ".join(row.enrolment.user.username for row in candidates)
            return make_problem(
                line,
                f"{line.label[:60]!r} can mean {names}.",
                "one student.",
                candidates[0].enrolment.user.username,
            )
        if line.username.lower() in self.unconfirmed:
            what = (
                f"Nobody has confirmed that the account {line.username!r} is the roster's student."
            )
            return make_problem(line, what, "a confirmed student.", "answer yes or no under People")
        name = candidates[0].enrolment.name
        if line.name.casefold() in self.names and line.name.casefold() != name.casefold():
            what = f"{line.label[:60]!r} is {name}, but the line has the name of {line.name}."
            return make_problem(line, what, "one student.", name)
        first = self.lines.setdefault(candidates[0].enrolment.pk, line.line)
        if first != line.line:
            what = f"{line.label[:60]!r} is the same student as in line {first}."
            return make_problem(line, what, "each student once.", "one of the two lines")
        return candidates[0]

    def suggest_name(self, label: str) -> str:
        """Only for the lines that are reported, because it compares with the whole class."""
        self.unknown_count += 1
        names = self.accounts if self.unknown_count <= PROBLEMS_MAX else ()
        return "".join(get_close_matches(label[:60].lower(), names, n=1))

    def find_candidates(self, line: marks_table.Row) -> list[Row]:
        number = self.numbers.find(line.student_number)
        listed = self.listed.get(self.logins.find(line.username.lower()), {})
        is_proven = not listed.keys().isdisjoint(self.numbered.get(number, {}))
        account = None if is_proven else self.accounts.get(line.username.lower())
        candidates = {account.enrolment.pk: account} if account else {}
        candidates |= listed
        # An export repeats a student's own details, which another student may share.
        known = [row.enrolment for row in candidates.values()]
        if line.email.lower() not in [enrolment.contact_email.lower() for enrolment in known]:
            candidates |= self.listed.get(line.email.lower(), {})
        if number not in [enrolment.student_number for enrolment in known]:
            candidates |= self.numbered.get(number, {})
        return list(candidates.values())


def make_problem(line: marks_table.Row, what: str, expected: str, example: str) -> Problem:
    return Problem(line=line.line, what=what, expected=expected, example=example)
