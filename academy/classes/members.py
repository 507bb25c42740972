"""Joining a class, leaving it and changing roles. Each happens under the class's row lock.

The caller has asked `access` whether the asker may. What cannot be done raises Refused, whose text
is for the page.
"""

from collections.abc import Mapping, Sequence
from datetime import timedelta
from typing import Any

from django.db import transaction
from django.db.models import Q, QuerySet

from academy.accounts.models import User
from academy.classes import codes, door, matching, member_details, member_names, names, signals
from academy.classes.access import is_somebody, may_open_classes
from academy.classes.admission import enrolling, hold_attempts, new_enrolment
from academy.classes.models import (
    Invitation,
    JoinMethod,
    JoinRequest,
    Membership,
    Role,
    SchoolClass,
)
from academy.classes.vacancies import Vacancies, identify_line
from academy.site.refusals import Refused
from labs import clock
from labs.ids import UserId

MEMBERS_MAX = 2_500  # of a class
CLASSES_MAX = 200  # opened by one person and not archived
INVITATION_DAYS = 14
NO_SUCH_CODE = (
    "No class uses this code now. It may have been replaced or switched off. Check it with "
    "the person who gave it to you."
)
NO_SUCH_LINK = (
    "This link no longer works. It was used, withdrawn or replaced, it is older than two "
    "weeks, or you were added to its class in another way. Look at your classes. If the class "
    "is missing there, ask your instructor for another link."
)
ARCHIVED = "This class is archived. Unarchive it to change it."
SAMPLE_IS_CLOSED = "Nobody can join a sample class. Create a class of your own for real students."


def lock(pk: int) -> SchoolClass:
    """The class's row, held against others who lock it, and not against rows that only point at it:
    those may hold what comes next here.
    """
    return SchoolClass.objects.select_for_update(no_key=True).get(pk=pk)


def lock_open(pk: int) -> SchoolClass:
    """As `lock`. Raises Refused for an archived class."""
    held = lock(pk)
    if held.archived:
        raise Refused(ARCHIVED)
    return held


def check_joinable(school_class: SchoolClass) -> None:
    if school_class.is_sample:
        raise Refused(SAMPLE_IS_CLOSED)


@transaction.atomic
def open_class(user: User, school_class: SchoolClass) -> SchoolClass:
    """A new class with its first instructor."""
    if SchoolClass.objects.filter(created_by=user, archived_at=None).count() >= CLASSES_MAX:
        raise Refused(
            f"You have {CLASSES_MAX} open classes, which is the limit. Archive a class that is "
            "over, then try again."
        )
    school_class.created_by = user
    school_class.join_code = None if school_class.is_sample else codes.new_code()
    school_class.save()
    Membership.objects.create(
        school_class=school_class,
        user=user,
        role=Role.INSTRUCTOR,
        how=JoinMethod.HAND,
        agreed_at=clock.now(),
    )
    return school_class


@transaction.atomic
def join_by_code(user: User, typed: str) -> tuple[Membership | JoinRequest, bool]:
    """The user's enrolment or their request for one, and whether they are in by it. Raises Refused
    with the same words for every code that does not open a class.
    """
    code = codes.read(typed)
    found = (
        SchoolClass.objects.select_for_update(no_key=True).filter(join_code=code).first()
        if code
        else None
    )
    if found is None or not found.code_is_open:
        raise Refused(NO_SUCH_CODE)
    check_may_join(found, user, JoinMethod.CODE)
    if not Membership.with_dropped.filter(school_class=found, user=user).exists():
        places = Vacancies(found).find_for_account(user)
        asked = door.select_request(found, user)
        is_held_up = (
            asked.exclude(vacancies=None).exists() or asked.exclude(declined_at=None).exists()
        )
        if places or is_held_up or not door.lets_in(found, user):
            return door.ask_for_place(found, user, JoinMethod.CODE, places), False
    return enrol(found, user, JoinMethod.CODE)


@transaction.atomic
def join_by_link(user: User, token: str) -> tuple[Membership | JoinRequest, bool]:
    """The enrolment that an invitation kept, and whether the user is in by it. The link is used up.
    For the place of a deleted account, it only makes a request.

    Raises Refused, also for the class's staff, whose look at a link must not use it up.
    """
    kept = invitation(token)
    if kept is None:
        raise Refused(NO_SUCH_LINK)
    # before the invitation's row, as everybody who takes both does
    held = lock(kept.school_class_id)
    found = invitation(token)
    if found is None:
        raise Refused(NO_SUCH_LINK)
    if (
        Membership.objects.agreed()
        .filter(school_class=held, user=user)
        .exclude(role=Role.STUDENT)
        .exists()
    ):
        raise Refused(
            "You teach this class, so the link was not used up. It still works for the student it "
            "was made for."
        )
    assert found.token_expires_at
    made_at = found.token_expires_at - timedelta(days=INVITATION_DAYS)
    if held.removals.filter(user=user, created_at__gt=made_at).exists():  # only a new link lets in
        check_may_join(held, user, JoinMethod.CODE)
    if places := Vacancies(held).find_for_account(user, identify_line(found)):
        check_may_join(held, user, JoinMethod.LINK)
        found.token_hash = found.token_expires_at = None
        found.save()
        return door.ask_for_place(held, user, JoinMethod.LINK, places, found), False
    membership, is_in = enrol(held, user, JoinMethod.LINK)
    matching.accept_proof(found, membership)
    return membership, is_in


def invitation(token: str) -> Invitation | None:
    """The invitation that a link opens, while it does."""
    live = Invitation.objects.filter(
        matching.UNPROVEN, token_expires_at__gt=clock.now(), school_class__archived_at=None
    )
    return live.select_related("school_class").filter(token_hash=codes.token_hash(token)).first()


@transaction.atomic
def enrol(
    school_class: SchoolClass, user: User, how: JoinMethod, listed_as: str = ""
) -> tuple[Membership, bool]:
    """A student's enrolment, and whether this brought them into the class or asked them.

    Who has an enrolment keeps it, in whatever role; one that waited for an answer is taken by a
    code or a link. The caller holds the class's row.
    """
    check_may_join(school_class, user, how)
    by_oneself = how in (JoinMethod.CODE, JoinMethod.LINK, JoinMethod.PLATFORM)
    before = Membership.objects.filter(school_class=school_class, user=user).first()
    if before is not None:
        return before, by_oneself and _agree(before)
    if school_class.memberships.count() >= MEMBERS_MAX:
        raise Refused(f"This class is full: it has {MEMBERS_MAX} members, which is the limit.")
    agreed_at = clock.now() if by_oneself else None
    with enrolling(school_class, [user]):
        made = new_enrolment(school_class, user, how, listed_as, agreed_at)
    if by_oneself:
        _arrived(made)
    return made, True


def check_may_join(school_class: SchoolClass, user: User, how: JoinMethod) -> None:
    check_joinable(school_class)
    if user.is_authenticated and user.is_simulated:
        raise Refused("A simulated student cannot join another class.")
    if school_class.archived:
        raise Refused("This class is archived. Nobody can join it any more.")
    if not is_somebody(user):
        raise Refused("Only people with an account can join a class. Sign up first.")
    if how in (JoinMethod.CODE, JoinMethod.PLATFORM) and is_removed(school_class, user):
        raise Refused(
            f"An instructor removed you from {school_class}, so what you do here counts as "
            f"practice. If that is a mistake, ask them to add your account, {user}, again."
        )


def is_removed(school_class: SchoolClass, user: User) -> bool:
    """Whether an instructor removed the user and has not asked them back."""
    return (
        school_class.removals.filter(user=user).exists()
        and not school_class.memberships.filter(user=user).exists()
    )


def _arrived(membership: Membership) -> None:
    membership.school_class.removals.filter(user=membership.user_id).delete()
    door.select_request(membership.school_class, UserId(membership.user_id)).delete()
    matching.arrived(membership)


@transaction.atomic
def agree(membership: Membership) -> Membership:
    """The member takes the enrolment that others made for them. Raises Refused where it is kept
    no more.
    """
    if lock(membership.school_class_id).archived:
        raise Refused(f"{membership.school_class} has been archived. Nobody can join it any more.")
    held = (
        Membership.objects.select_related("school_class", "user").filter(pk=membership.pk).first()
    )
    if held is None:
        raise Refused(f"{membership.school_class} no longer asks you to join.")
    _agree(held)
    return held


def _agree(held: Membership) -> bool:
    if held.agreed_at is not None:
        return False
    hold_attempts(held.school_class, [held.user_id])
    held.agreed_at, held.dropped_at, held.is_asked_back = clock.now(), None, False
    held.save(update_fields=["agreed_at", "dropped_at", "is_asked_back"])
    _arrived(held)
    return True


@transaction.atomic
def leave(membership: Membership, *, removed: bool = False, is_stand_in: bool = False) -> None:
    """Out of the class, by oneself or `removed` by an instructor. Runs and answers stay the
    member's own. A student stays in the gradebook as dropped, unless they are removed before they
    have a cell or a grant. An account that `is_stand_in` was nobody's, and stays only for its work.
    Raises Refused for the last instructor.
    """
    held = lock(membership.school_class_id)
    enrolment = Membership.objects.select_for_update().filter(pk=membership.pk).first()
    if enrolment is None:
        return
    check_an_instructor_stays(enrolment)
    if removed and enrolment.agreed_at is not None:
        held.removals.get_or_create(user_id=enrolment.user_id)
        door.select_request(held, UserId(enrolment.user_id)).delete()
    was_student = enrolment.role == Role.STUDENT and enrolment.agreed_at is not None
    is_kept = was_student and (
        not removed or has_work(enrolment) or (not is_stand_in and has_record(enrolment))
    )
    if not (enrolment.dropped_at or is_kept):
        for line in held.invitations.filter(used_by=enrolment, is_guessed=True):
            matching.reopen(line, enrolment)
        enrolment.delete()
        return
    enrolment.dropped_at = enrolment.dropped_at or clock.now()
    if enrolment.agreed_at:
        stay = [enrolment.agreed_at.isoformat(), enrolment.dropped_at.isoformat()]
        enrolment.earlier_stays.append(stay)
    enrolment.role, enrolment.agreed_at, enrolment.is_asked_back = Role.STUDENT, None, False
    enrolment.progress_notice_at = None
    enrolment.save()
    enrolment.assists.all().delete()
    signals.dropped.send(sender=Membership, membership=enrolment)


def has_work(enrolment: Membership) -> bool:
    school_class = enrolment.school_class
    logs = (school_class.attempts, school_class.gradebook_events)
    return any(rows.filter(user=enrolment.user_id).exists() for rows in logs)


def has_record(enrolment: Membership) -> bool:
    """Whether the student has missed work, has left before, or was granted something. What came
    with a guess goes back to its line.
    """
    stay = (enrolment.agreed_at, clock.now())
    closed = enrolment.school_class.quiz_schedules.filter(
        Q(closes_at__range=stay) | Q(section_dates__closes_at__range=stay)
    )
    is_accommodated = enrolment.accommodation and not enrolment.guessed_line
    kept = enrolment.earlier_stays or enrolment.plan_exceptions or is_accommodated
    return bool(kept) or closed.exists()


@transaction.atomic
def set_role(membership: Membership, role: str) -> None:
    """Raises Refused where nobody would be left to manage the class, and where the site has not
    made this account an instructor.
    """
    school_class = lock_open(membership.school_class_id)
    if role not in Role.values:
        raise Refused(f"There is no role {role[:20]!r}. Expected one of: {', '.join(Role.values)}.")
    if role == Role.INSTRUCTOR and not may_open_classes(membership.user):
        raise Refused(
            f"{membership.user} is not an instructor of this site, and only those can be "
            "instructors of a class. An administrator can add the account to the group "
            "Instructors. Until then, choose the role of teaching assistant."
        )
    if role != Role.INSTRUCTOR:
        check_an_instructor_stays(membership)
    with enrolling(school_class, [membership.user] if role == Role.STUDENT else []):
        membership.role = role
        membership.save(update_fields=["role"])
    if role == Role.STUDENT:
        membership.assists.all().delete()


def note_progress_notice(enrolment: Membership) -> None:
    """The student has confirmed a page that says what the staff see of their progress."""
    waiting = Membership.objects.filter(pk=enrolment.pk, progress_notice_at=None)
    shown = waiting.filter(role=Role.STUDENT, school_class__shows_progress=True)
    shown.update(progress_notice_at=clock.now())


def check_an_instructor_stays(membership: Membership) -> None:
    others = (
        Membership.objects.agreed()
        .filter(school_class=membership.school_class_id, role=Role.INSTRUCTOR)
        .exclude(pk=membership.pk)
    )
    if (
        membership.role == Role.INSTRUCTOR
        and membership.agreed_at is not None
        and not others.exists()
    ):
        if membership.school_class.is_sample:
            raise Refused("A sample class needs its instructor. Remove the sample class first.")
        raise Refused(
            "This is the only instructor of the class. Make somebody else an instructor "
            "first, or archive the class."
        )


@transaction.atomic
def replace_code(school_class: SchoolClass, expires_at: Any = None) -> None:
    held = lock(school_class.pk)
    check_joinable(held)
    held.join_code, held.code_expires_at = codes.new_code(), expires_at
    held.save()


@transaction.atomic
def switch_code_off(school_class: SchoolClass) -> None:
    held = lock(school_class.pk)
    held.join_code = held.code_expires_at = None
    held.save()


@transaction.atomic
def archive(school_class: SchoolClass) -> None:
    """Over. Its code and its invitations open nothing from now on; its pages can still be read."""
    held = lock(school_class.pk)
    held.archived_at = held.archived_at or clock.now()
    held.join_code = held.code_expires_at = held.door_open_until = None
    held.save()
    JoinRequest.with_declined.filter(school_class=held).delete()


@transaction.atomic
def take_out_of_archive(school_class: SchoolClass) -> None:
    held = lock(school_class.pk)
    held.archived_at = None
    held.save()


@transaction.atomic
def rename(membership: Membership, name: str) -> bool:
    """What the class calls a member, "" being as the account does. They are told. Whether it is
    another name. Raises Refused.
    """
    lock_open(membership.school_class_id)
    return member_names.change([(membership, name)]) == 1


@transaction.atomic
def set_details(membership: Membership, fields: Mapping[str, Any]) -> bool:
    """Set a student's details or accommodation, and tell whether they changed. Raises Refused."""
    held = lock_open(membership.school_class_id)
    section = fields.get("section")
    if section is not None and not held.sections.filter(pk=section.pk).exists():
        raise Refused("Somebody deleted this section in the meantime.")
    current = held.memberships.filter(pk=membership.pk)
    return member_details.change(held, [(one, fields) for one in current]) == 1


@transaction.atomic
def accommodate_invited(invitation: Invitation, fields: Mapping[str, Any]) -> None:
    """The invitation keeps the accommodation until its student joins. If they have joined in the
    meantime, they get it at once. Raises Refused.
    """
    held = lock_open(invitation.school_class_id)
    current = held.invitations.filter(pk=invitation.pk).first()
    if current is None or (current.used_at and not current.used_by):
        raise Refused("This invitation is no longer open.")
    for name, value in fields.items():
        setattr(current, name, value)
    current.save(update_fields=list(fields))
    if current.used_by:
        member_details.change(held, [(current.used_by, fields)])


@transaction.atomic
def match(
    school_class: SchoolClass,
    pairs: Sequence[tuple[int, int]],
    *,
    same: bool = True,
    holder: int | None = None,
) -> int:
    """These (invitation, member) are one person, or are not. The invitations must be free, or be
    those of the `holder` whom the instructor has seen. Both accounts keep their enrolments and
    their work. Returns how many pairs had not been settled otherwise by now. Raises Refused.
    """
    held = lock_open(school_class.pk)
    unproven = matching.select_unproven(held).filter(used_by=holder)
    lines = unproven.in_bulk([line for line, _ in pairs])
    provers = held.memberships.agreed().filter(pk__in=unproven.values("claimed_by"))
    enrolments = (matching.unknown(held) | provers).in_bulk([member for _, member in pairs])
    known = [
        (lines.pop(line), enrolments.pop(member))
        for line, member in pairs
        if line in lines and member in enrolments
        if not (holder and lines[line].ruled_out.filter(pk=member).exists())
    ]
    if not same:
        for found, membership in known:
            matching.rule_out(found, membership)
        return len(known)
    concerned = [one for found, membership in known for one in (found.used_by, membership) if one]
    hold_attempts(held, [one.user_id for one in concerned])
    member_names.change((membership, found.name) for found, membership in known if found.name)
    for found, membership in known:
        matching.confirm(found, membership)
    return len(known)


@transaction.atomic
def unmatch(membership: Membership) -> int:
    """The member is not who the roster was taken to mean: those lines are open again. How many."""
    held = lock_open(membership.school_class_id)
    found = list(held.invitations.filter(used_by=membership))
    for one in found:
        matching.reopen(one, membership)
    return len(found)


@transaction.atomic
def make_links(
    school_class: SchoolClass, chosen: QuerySet[Invitation]
) -> Sequence[tuple[Invitation, str]]:
    """A token for each of these that is still unproven, in place of any it had. Only hashes are
    kept.
    """
    lock(school_class.pk)
    open_ones = chosen.filter(matching.UNPROVEN).select_related("section")
    found = [(one, codes.new_token()) for one in names.by_last_name(open_ones)]
    ends = clock.now() + timedelta(days=INVITATION_DAYS)
    for one, token in found:
        one.token_hash, one.token_expires_at = codes.token_hash(token), ends
    Invitation.objects.bulk_update(
        [one for one, _ in found], ["token_hash", "token_expires_at"], batch_size=500
    )
    return found


def suggest_time_zone(instructor: User) -> str:
    """That of their latest class. static/js/time_zone.js replaces it with the browser's."""
    latest = Membership.objects.agreed().filter(user=instructor).order_by("-pk")
    return latest.values_list("school_class__time_zone", flat=True).first() or "UTC"
