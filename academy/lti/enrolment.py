"""From a person and a course on the platform to an account and a class here.

The platform decides who is in a course, and never who may open classes. Its instructor is an
assistant here, unless an administrator has put the account into the group Instructors.
"""

from typing import Any

from django.db import transaction
from django.db.models import QuerySet
from django.utils import timezone

from academy.accounts import external
from academy.accounts.models import User
from academy.classes import door, matching, member_details, members
from academy.classes.access import may_open_classes
from academy.classes.models import Invitation, JoinMethod, Membership, Removal, Role, SchoolClass
from academy.classes.vacancies import Vacancies, name_identity
from academy.jobs.advisory_lock import lock_until_commit
from academy.lti.models import Course, Identity, Member, Platform
from academy.lti.protocol.claims import Person
from academy.lti.protocol.launches import Launch
from academy.site.refusals import Refused


def known(platform: Platform, person: Person) -> Identity | None:
    identities = Identity.objects.select_related("user")
    return identities.filter(issuer=platform.issuer, subject=person.subject).first()


@transaction.atomic
def identify(platform: Platform, person: Person, account: User | None = None) -> Identity:
    """The person's identity. A new one belongs to `account`, or else to a new account."""
    lock_until_commit(f"identities of {platform.issuer}")  # which also keeps new names apart
    identity = known(platform, person)
    if identity is not None:
        return identity
    if account is None:
        account = external.unsaved_account(
            name=person.name,
            first_name=person.first_name,
            last_name=person.last_name,
            email=person.email,
        )
        account.save()
    return Identity.objects.create(issuer=platform.issuer, subject=person.subject, user=account)


def can_take(account: Any, platform: Platform, person: Person) -> bool:
    """False if the account is another person's on this platform, as on a shared computer."""
    others = Identity.objects.filter(issuer=platform.issuer, user=account)
    return not others.exclude(subject=person.subject).exists()


@transaction.atomic
def first_launch(platform: Platform, person: Person, account: User | None) -> Identity:
    """`account` is the one that the person has logged in to and chosen. Raises Refused."""
    if account is not None and not can_take(account, platform, person):
        raise Refused(f"The account {account} belongs to another person in {platform}.")
    identity = identify(platform, person, account)
    if identity.first_launch_at is None:
        listed, identity.user = identity.user, account or identity.user
        identity.first_launch_at = timezone.now()
        identity.save()
        if listed != identity.user:
            replace(listed, identity)
    return identity


def replace(listed: User, identity: Identity) -> None:
    """The person's own account takes the places and the removals of the one that a roster made for
    them. That one goes, unless somebody has used it or given it marks.
    """
    linked = identity.members.values("course__school_class")
    removals = Removal.objects.filter(user=listed, school_class__in=linked)
    joined = Membership.objects.agreed().filter(user=identity.user).values("school_class")
    for removal in removals.exclude(school_class__in=joined):
        removal.school_class.removals.get_or_create(user=identity.user)
    places = Membership.objects.filter(user=listed, school_class__in=linked, role=Role.STUDENT)
    for place in places.filter(school_class__archived_at=None).order_by("school_class"):
        invitations = list(place.school_class.invitations.filter(used_by=place))
        members.leave(place, removed=True, is_stand_in=True)
        if not members.is_removed(place.school_class, identity.user):
            enrol(place.school_class, identity.user, Role.STUDENT)
            take_details(place, invitations, identity.user)
    removals.delete()
    if listed.last_login is None and not Membership.with_dropped.filter(user=listed).exists():
        listed.delete()


def take_details(place: Membership, invitations: list[Invitation], user: User) -> None:
    """Staff may have given the place a section or an accommodation. What `user` has stays."""
    for own in place.school_class.memberships.filter(user=user, role=Role.STUDENT):
        member_details.fill_in(own, place)
        for invitation in invitations:
            matching.close(invitation, own)


def course_of(platform: Platform, launch: Launch) -> Course | None:
    """Brought up to date. A launch without a service does not take a known one away."""
    if not launch.context_id:
        return None
    told = {
        "title": launch.context_title,
        "line_items_url": launch.line_items_url,
        "scopes": launch.scopes,
        "members_url": launch.members_url,
    }
    told = {name: value for name, value in told.items() if value}
    course, _ = Course.objects.update_or_create(
        platform=platform,
        deployment_id=launch.deployment_id,
        context_id=launch.context_id,
        defaults=told,
        create_defaults={"title": f"Course {launch.context_id}"[:120]} | told,
    )
    return course


@transaction.atomic
def arrive(course: Course, identity: Identity, person: Person) -> bool:
    """The person has opened a link in the course themselves. False if they have come for the place
    of a deleted account, and must wait. Raises Refused.
    """
    role = person.role
    if person.is_test_user:
        drop_test_user(course, person)
    if course.school_class is not None and role and not course.school_class.archived:
        if role == Role.STUDENT and ask_for_vacancy(course, identity, person):
            return False
        enrol(course.school_class, identity.user, role)
        if role != Role.STUDENT:
            promote(course, identity, role)
        keep_student_number(course.school_class, identity.user, person)
    if role == Role.INSTRUCTOR or (role and course.school_class is not None):
        Member.objects.update_or_create(
            course=course, identity=identity, defaults={"role": role, "is_listed": True}
        )
    else:
        course.members.filter(identity=identity, role=Role.INSTRUCTOR).delete()
    return True


def list_identifiers(platform: Platform, person: Person) -> list[str]:
    return [name_identity(platform.issuer, person.subject), person.email, person.student_number]


def ask_for_vacancy(course: Course, identity: Identity, person: Person) -> bool:
    """Makes a join request if the person has deleted an account in this class. A member needs one
    too, or a second account would send its grades to the deleted one's row in the LMS.
    """
    school_class, user = course.school_class, identity.user
    assert school_class is not None
    places = Vacancies(school_class).find(list_identifiers(course.platform, person), user)
    if not places or course.members.filter(identity=identity).exists():
        return False
    held = members.lock(school_class.pk)
    members.check_may_join(held, user, JoinMethod.PLATFORM)
    door.ask_for_place(held, user, JoinMethod.PLATFORM, places)
    return True


def enrol(school_class: SchoolClass, user: User, role: str) -> None:
    """Somebody who is in the class keeps the role that they have there."""
    if school_class.memberships.agreed().filter(user=user).exists():
        return
    held = members.lock(school_class.pk)
    enrolment, is_new = members.enrol(held, user, JoinMethod.PLATFORM)
    if is_new and role != Role.STUDENT and enrolment.role == Role.STUDENT:
        make_staff(enrolment, role)


def make_staff(enrolment: Membership, role: str) -> None:
    may_manage = role == Role.INSTRUCTOR and may_open_classes(enrolment.user)
    members.set_role(enrolment, Role.INSTRUCTOR if may_manage else Role.ASSISTANT)


def promote(course: Course, identity: Identity, role: str) -> None:
    """A launch as staff corrects what the same course said before. Moodle's roster lists a
    non-editing teacher as a learner. This happens once, so an instructor can take the role away.
    """
    member = course.members.filter(identity=identity, role=Role.STUDENT).first()
    if member is None:
        return
    member.scores.all().delete()
    for enrolment in find_listed_students(course).filter(user=identity.user):
        make_staff(enrolment, role)


@transaction.atomic
def drop_test_user(course: Course, person: Person) -> None:
    """Takes a test user out of the class, if an earlier release let them in as a student."""
    for member in course.members.filter(identity__subject=person.subject, role=Role.STUDENT):
        for enrolment in find_listed_students(course).filter(user=member.identity.user_id):
            members.leave(enrolment, removed=True, is_stand_in=True)
        member.delete()


def find_listed_students(course: Course) -> QuerySet[Membership]:
    """The students of the course's class whom a launch or a roster brought in."""
    return Membership.objects.filter(
        school_class=course.school_class_id,
        school_class__archived_at=None,
        role=Role.STUDENT,
        how__in=[JoinMethod.PLATFORM, JoinMethod.ROSTER],
    )


def keep_student_number(school_class: SchoolClass, user: User, person: Person) -> None:
    """One that a roster file or an instructor has set stays. It proves a guess that has it too."""
    number, own = (
        person.student_number,
        school_class.memberships.filter(user=user, role=Role.STUDENT),
    )
    guessed = school_class.invitations.filter(is_guessed=True, used_by__in=own)
    without = own.filter(student_number="").exclude(pk__in=guessed.values("used_by"))
    proved = guessed.filter(student_number=number)
    if number and (without.exists() or proved.exists()):
        held = members.lock(school_class.pk)
        for student in without:
            member_details.change(held, [(student, {"student_number": number})])
            matching.match_by_number(student)
        for line in proved if matching.is_student_number(number) else ():
            matching.close(line, own.get())


@transaction.atomic
def connect(course: Course, school_class: SchoolClass) -> None:
    members.check_joinable(school_class)
    held = Course.objects.select_for_update(no_key=True).get(pk=course.pk)
    if held.school_class is not None:
        raise Refused(f"{course} is already connected to a class.")
    held.school_class = school_class
    held.save()


@transaction.atomic
def disconnect(course: Course) -> None:
    """Students stay in the class, and grades stay on the platform."""
    course.school_class, course.synced_at, course.sync_problem = None, None, ""
    course.outage, course.outage_since = "", None
    course.save()
    course.line_items.all().delete()
    course.members.exclude(role=Role.INSTRUCTOR).delete()
