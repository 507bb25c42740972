"""The sections of a class, their students and their assistants. Changes hold the class's row."""

from collections import Counter
from collections.abc import Collection, Iterable

from django.db import transaction

from academy.classes import member_details, members
from academy.classes.access import STAFF
from academy.classes.models import Membership, Role, SchoolClass, Section
from academy.formats import collation
from academy.site.refusals import Refused

SECTIONS_MAX = 1_000  # of a class


def in_order(sections: Iterable[Section]) -> list[Section]:
    return sorted(sections, key=lambda section: collation.key(section.name))


def choose_spellings(school_class: SchoolClass, names: Iterable[str]) -> dict[str, str]:
    """Maps each name to that of its section: an existing one, or else the commonest spelling."""
    uses = Counter(names)
    known = school_class.sections.values_list("name", flat=True) if any(uses) else ()
    chosen: dict[str, str] = {}
    for name in (*known, *(name for name, _ in uses.most_common())):
        chosen.setdefault(name.casefold(), name)
    return {name: chosen[name.casefold()] for name in uses}


def named(school_class: SchoolClass, names: Iterable[str]) -> dict[str, Section]:
    """The section for each name, whatever its case; missing ones are created. The caller holds the
    class's row. Raises Refused.
    """
    known = {section.name.casefold(): section for section in school_class.sections.all()}
    wanted = list(dict.fromkeys(filter(None, names)))
    if len(known.keys() | map(str.casefold, wanted)) > SECTIONS_MAX:
        raise Refused(f"A class can have at most {SECTIONS_MAX} sections.")
    for name in wanted:
        if name.casefold() not in known:
            known[name.casefold()] = school_class.sections.create(name=name)
    return {name: known[name.casefold()] for name in wanted}


@transaction.atomic
def add(school_class: SchoolClass, name: str) -> Section:
    """Raises Refused."""
    held = members.lock_open(school_class.pk)
    check_name(held.sections.all(), name)
    return named(held, [name])[name]


def check_name(others: Iterable[Section], name: str) -> None:
    if any(other.name.casefold() == name.casefold() for other in others):
        raise Refused(f"There is already a section called “{name}”. Choose another name.")


def lock(section: Section) -> SchoolClass:
    """Its class, held. Raises Refused."""
    held = members.lock_open(section.school_class_id)
    if not held.sections.filter(pk=section.pk).exists():
        raise Refused("Somebody deleted this section in the meantime.")
    return held


@transaction.atomic
def change(section: Section, *, name: str, assistants: Collection[int]) -> None:
    """`assistants`: the ids of enrolments of the class's staff. Raises Refused."""
    held = lock(section)
    check_name(held.sections.exclude(pk=section.pk), name)
    section.name = name
    section.save(update_fields=["name"])
    staff = held.memberships.filter(pk__in=assistants, role__in=STAFF)
    section.assistants.exclude(membership__in=staff).delete()
    for enrolment in staff:
        section.assistants.get_or_create(membership=enrolment)


@transaction.atomic
def move(section: Section, enrolments: Collection[int], *, into: bool) -> int:
    """Move students into the section or out of it, and return how many moved. Raises Refused."""
    held = lock(section)
    students = held.memberships.filter(pk__in=enrolments, role=Role.STUDENT)
    moved = students if into else students.filter(section=section)
    fields = {"section": section if into else None}
    return member_details.change(
        held, [(one, fields) for one in moved.select_related("section", "user")]
    )


@transaction.atomic
def delete(section: Section) -> None:
    """Its students get the dates of the class again. Raises Refused."""
    held = lock(section)
    students = Membership.with_dropped.filter(section=section)
    students = students.select_related("section", "user", "school_class")
    member_details.change(held, [(one, {"section": None}) for one in students])
    section.delete()
