"""Reading what a platform says. It is signed, but it need not be well formed."""

import re
from decimal import Decimal, InvalidOperation
from typing import Any

import msgspec

from academy.classes.models import Role
from academy.lti.models import ID_LENGTH_MAX, URL_LENGTH_MAX, origin_of
from academy.site.refusals import Refused
from lessons.questions.programs import NOT_STORABLE

LTI = "https://purl.imsglobal.org/spec/lti/claim/"
DEEP_LINKING = "https://purl.imsglobal.org/spec/lti-dl/claim/"
GRADES = "https://purl.imsglobal.org/spec/lti-ags/claim/endpoint"
ROSTER = "https://purl.imsglobal.org/spec/lti-nrps/claim/namesroleservice"
MEMBERSHIP = "http://purl.imsglobal.org/vocab/lis/v2/membership"
TEST_USER = "http://purl.imsglobal.org/vocab/lti/system/person#TestUser"
# A platform that has no value for a variable may send its name, such as `$Person.sourcedId`.
VARIABLE = re.compile(r"\$[A-Za-z]\w*(\.[A-Za-z]\w*)+")
# Roles in the course, not in the institution. The first match counts, because an assistant is
# also sent as an instructor. LTI still allows the simple names.
ROLES = {
    Role.ASSISTANT: {f"{MEMBERSHIP}/Instructor#TeachingAssistant", "TeachingAssistant"},
    Role.INSTRUCTOR: {f"{MEMBERSHIP}#Instructor", "Instructor"},
    Role.STUDENT: {f"{MEMBERSHIP}#Learner", "Learner"},
}


class Person(msgspec.Struct, frozen=True, kw_only=True, omit_defaults=True):
    subject: str
    role: str = ""  # empty for observers and others who have no place in a class
    name: str = ""
    first_name: str = ""
    last_name: str = ""
    email: str = ""
    student_number: str = ""
    is_test_user: bool = False  # such as Canvas's Student View, who has no role here


def person(source: dict[str, Any], subject_field: str) -> Person:
    roles = set(strings(source, "roles") + strings(source, f"{LTI}roles"))
    role = next((str(role) for role, names in ROLES.items() if roles & names), "")
    is_test_user = bool(roles & {TEST_USER, "TestUser"})
    return Person(
        subject=identifier(source, subject_field, "user ID"),
        role="" if is_test_user else role,
        is_test_user=is_test_user,
        name=text(source, "name", 150),
        first_name=text(source, "given_name", 150),
        last_name=text(source, "family_name", 150),
        email=text(source, "email"),
        student_number=text(source, "lis_person_sourcedid", 150)
        or text(part(source, f"{LTI}lis"), "person_sourcedid", 150),
    )


def part(source: dict[str, Any], name: str) -> dict[str, Any]:
    value = source.get(name)
    return value if isinstance(value, dict) else {}


def strings(source: dict[str, Any], name: str) -> list[str]:
    value = source.get(name)
    return [one for one in value if isinstance(one, str)] if isinstance(value, list) else []


def text(source: dict[str, Any], name: str, length_max: int = ID_LENGTH_MAX) -> str:
    value = source.get(name)
    if not isinstance(value, str) or VARIABLE.fullmatch(value):
        return ""
    return " ".join(NOT_STORABLE.sub("", value).split())[:length_max]


def read_number(source: dict[str, Any], name: str) -> Decimal | None:
    try:
        value = Decimal(str(source.get(name)))
    except InvalidOperation:
        return None
    return value if value.is_finite() and value.adjusted() < 12 else None


def identifier(source: dict[str, Any], name: str, what: str) -> str:
    """Never shortened or cleaned, which could turn two people into one. Raises Refused."""
    value = source.get(name)
    value = str(value) if type(value) is int else value
    if not (isinstance(value, str) and 0 < len(value) <= ID_LENGTH_MAX and value.isprintable()):
        raise Refused(f"The LMS sent no usable {what}.")
    return value


def url(source: dict[str, Any], name: str, length_max: int = URL_LENGTH_MAX) -> str:
    value = text(source, name, length_max + 1)
    return value if origin_of(value) and len(value) <= length_max else ""
