"""The names of a class's members, which are the class's own: an account keeps the name it has.

`Membership.name` decides what is shown. Who changed a name is read from the audit
trail, which keeps it anyway.
"""

from collections.abc import Iterable
from dataclasses import dataclass
from datetime import datetime

from django.contrib.contenttypes.models import ContentType

from academy.audit import bulk
from academy.audit.models import Entry
from academy.classes.member_details import update_guessed_lines
from academy.classes.models import Membership


@dataclass(frozen=True, slots=True, kw_only=True)
class Change:
    """The newest change of a name by somebody else. `by` is empty if they have left the class. The
    earlier name is not told, because it may have been somebody else's.
    """

    enrolment: Membership
    by: str
    at: datetime


def change(wanted: Iterable[tuple[Membership, str]]) -> int:
    """The class calls these members so from now on, "" being as the account does. They are told
    once.

    How many had another name.
    """
    changed = [(enrolment, name) for enrolment, name in wanted if enrolment.listed_as != name]
    bulk.update_rows((enrolment, {"listed_as": name}) for enrolment, name in changed)
    update_guessed_lines((enrolment, {"name": name}) for enrolment, name in changed)
    # Not by `save`: the trail tells of the name, not of the notice.
    told = Membership.objects.agreed().filter(pk__in=[enrolment.pk for enrolment, _ in changed])
    told.update(name_is_news=True)
    return len(changed)


def last_change(enrolment: Membership) -> Change | None:
    """None where nobody else changed it since the member came."""
    kind = ContentType.objects.get_for_model(Membership)
    log = Entry.objects.filter(
        content_type=kind,
        object_id=enrolment.pk,
        action=Entry.Action.UPDATE,
        changes__has_key="listed_as",
    )
    entry = log.first()
    if entry is None or entry.actor_id == enrolment.user_id or enrolment.guessed_line:
        return None
    actor = (
        Membership.objects.filter(school_class=enrolment.school_class_id, user=entry.actor_id)
        .select_related("user")
        .first()
    )
    return Change(enrolment=enrolment, by=actor.name if actor else "", at=entry.timestamp)


def take_news(enrolments: Iterable[Membership]) -> list[Change]:
    """Changes that these members were not told of. Whoever asks tells them: they are given once."""
    fresh = [enrolment for enrolment in enrolments if enrolment.name_is_news]
    Membership.objects.filter(pk__in=[enrolment.pk for enrolment in fresh]).update(
        name_is_news=False
    )
    return [found for enrolment in fresh if (found := last_change(enrolment))]
