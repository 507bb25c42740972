"""Classes: who is in them in which role, and who was asked in."""

import re
from datetime import datetime
from decimal import Decimal
from zoneinfo import ZoneInfo

from django.conf import settings
from django.core.validators import MaxValueValidator, MinValueValidator
from django.db import models
from django.db.models import F, Q
from django.utils.functional import cached_property

from academy.classes import names
from academy.classes.time_zones import check_name
from academy.formats.plurals import counted
from academy.tables.notes import listed
from labs import clock
from labs.users import User

TIME_FACTOR_MAX = Decimal(5)
EXTRA_ATTEMPTS_MAX = 10
EXTRA_DAYS_MAX = 60


class SchoolClass(models.Model):
    name = models.CharField(max_length=120)
    time_zone = models.CharField(
        max_length=64, default="UTC", validators=[check_name], help_text="IANA name: Europe/Berlin"
    )
    opens_on = models.DateField(null=True, blank=True)
    closes_on = models.DateField(null=True, blank=True)
    # Empty: nobody joins by code. It lets a student in, or asks for a place (`door`).
    join_code = models.CharField(max_length=12, unique=True, null=True, blank=True, editable=False)
    code_expires_at = models.DateTimeField(null=True, blank=True)
    door_open_until = models.DateTimeField(null=True, blank=True, editable=False)
    created_by = models.ForeignKey(
        settings.AUTH_USER_MODEL, null=True, blank=True, on_delete=models.SET_NULL, related_name="+"
    )
    created_at = clock.DateTimeField(auto_now_add=True, editable=False)
    # nothing in an archived class changes, and its staff see no runs
    archived_at = models.DateTimeField(null=True, blank=True)
    # Whether its staff see which items of the plan are done. The database's default is for the
    # classes that began when progress was private.
    shows_progress = models.BooleanField(default=True, db_default=False, editable=False)
    # Its students are simulated, and nothing in it affects anybody else (`academy.sample_class`).
    is_sample = models.BooleanField(default=False, db_default=False, editable=False)
    assistants_grant_dates = models.BooleanField(
        "Assistants may grant later dates for homework", default=True, db_default=True
    )

    class Meta:
        verbose_name = "class"
        verbose_name_plural = "classes"
        ordering = ["name", "pk"]
        default_permissions = ("add", "change", "view")
        constraints = [
            models.CheckConstraint(
                name="a_class_opens_before_it_closes",
                condition=Q(opens_on__isnull=True)
                | Q(closes_on__isnull=True)
                | Q(opens_on__lte=F("closes_on")),
            ),
            models.UniqueConstraint(
                fields=["created_by"], condition=Q(is_sample=True), name="one_sample_each"
            ),
        ]

    def __str__(self) -> str:
        return self.name

    @property
    def zone(self) -> ZoneInfo:
        return ZoneInfo(self.time_zone)

    @property
    def file_name(self) -> str:
        """What files of the class begin with."""
        return re.sub(r"[^a-z0-9]+", "-", self.name.lower()).strip("-") or f"class-{self.pk}"

    @property
    def sample_prefix(self) -> str:
        """Begins the names of a sample's accounts and the ids of its questions."""
        return f"sample_{self.pk}_"

    @cached_property
    def _names(self) -> dict[int, str]:
        enrolments = Membership.with_dropped.filter(school_class=self).select_related("user")
        return {enrolment.user_id: enrolment.name for enrolment in enrolments}

    def name_of(self, user: User) -> str:
        """What an account is called in this class; without an enrolment, its user name. One query
        for all.
        """
        return self._names.get(user.pk) or str(user.username)

    def has_begun(self, at: datetime) -> bool:
        return self.opens_on is None or self.opens_on <= at.astimezone(self.zone).date()

    @property
    def archived(self) -> bool:
        return self.archived_at is not None

    @property
    def code_is_open(self) -> bool:
        expired = self.code_expires_at is not None and self.code_expires_at <= clock.now()
        return bool(self.join_code) and not expired and not self.archived

    @property
    def door_is_open(self) -> bool:
        return self.door_open_until is not None and clock.now() < self.door_open_until


class Section(models.Model):
    """A part of a class, which can have its own dates and assistants."""

    school_class = models.ForeignKey(SchoolClass, on_delete=models.CASCADE, related_name="sections")
    name = models.CharField(max_length=150)

    class Meta:
        ordering = ["pk"]
        default_permissions = ()
        constraints = [
            models.UniqueConstraint(fields=["school_class", "name"], name="one_section_of_a_name")
        ]

    def __str__(self) -> str:
        return self.name


class RosterDetails(models.Model):
    """A student's details in a class. An invitation keeps them until the student joins."""

    # The name as the newest roster gave it, which staff may have corrected since.
    roster_name = models.CharField(max_length=150, default="", db_default="", editable=False)
    # text, because leading zeros are part of it
    student_number = models.CharField(max_length=150, blank=True, default="", db_default="")
    first_name = models.CharField(max_length=150, blank=True, default="", db_default="")
    last_name = models.CharField(max_length=150, blank=True, default="", db_default="")
    section = models.ForeignKey(Section, null=True, blank=True, on_delete=models.SET_NULL)
    # The student's accommodation, which holds for every exam or for all homework of the class.
    time_factor = models.DecimalField(
        max_digits=3,
        decimal_places=2,
        null=True,
        blank=True,
        validators=[MinValueValidator(Decimal(1)), MaxValueValidator(TIME_FACTOR_MAX)],
    )
    extra_attempts = models.PositiveSmallIntegerField(
        default=0, db_default=0, validators=[MaxValueValidator(EXTRA_ATTEMPTS_MAX)]
    )
    extra_days = models.PositiveSmallIntegerField(
        default=0, db_default=0, validators=[MaxValueValidator(EXTRA_DAYS_MAX)]
    )

    class Meta:
        abstract = True

    @property
    def first_and_last(self) -> tuple[str, str]:
        return self.first_name, self.last_name

    @property
    def section_name(self) -> str:
        return self.section.name if self.section else ""

    @property
    def accommodation(self) -> str:
        """In words, such as "1.5 times the time and 1 extra attempt". Empty if there is none."""
        factor, attempts, days = self.time_factor, self.extra_attempts, self.extra_days
        parts = (
            f"{factor.normalize():f} times the time" if factor else "",
            counted(attempts, "extra attempt") if attempts else "",
            f"{counted(days, 'extra day')} for homework" if days else "",
        )
        return listed([part for part in parts if part])


class Role(models.TextChoices):
    STUDENT = "student", "student"
    ASSISTANT = "assistant", "teaching assistant"
    INSTRUCTOR = "instructor", "instructor"


class JoinMethod(models.TextChoices):
    CODE = "code", "by code"
    ROSTER = "roster", "by roster"
    LINK = "link", "by invitation"
    HAND = "hand", "by hand"
    PLATFORM = "platform", "from the LMS"


class Enrolments(models.QuerySet["Membership"]):
    def agreed(self) -> Enrolments:
        return self.exclude(agreed_at=None)

    def graded(self) -> Enrolments:
        """Those for whom marks are written."""
        return self.filter(Q(role=Role.STUDENT) | Q(dropped_at__isnull=False))

    def in_gradebook(self) -> Enrolments:
        """Without those who were asked and have never agreed."""
        return self.graded().exclude(agreed_at=None, dropped_at=None)


class PresentEnrolments(models.Manager["Membership"]):
    def get_queryset(self) -> models.QuerySet[Membership]:
        return super().get_queryset().filter(Q(dropped_at=None) | Q(is_asked_back=True))


def parse_stays(stays: list[list[str]]) -> list[tuple[datetime, datetime]]:
    return [
        (datetime.fromisoformat(joined), datetime.fromisoformat(left)) for joined, left in stays
    ]


class Membership(RosterDetails):
    school_class = models.ForeignKey(
        SchoolClass, on_delete=models.CASCADE, related_name="memberships"
    )
    user = models.ForeignKey(
        settings.AUTH_USER_MODEL, on_delete=models.CASCADE, related_name="memberships"
    )
    role = models.CharField(max_length=12, choices=Role.choices, default=Role.STUDENT)
    how = models.CharField(max_length=8, choices=JoinMethod.choices)
    listed_as = models.CharField(
        max_length=150,
        blank=True,
        help_text="The name on the roster; the account is not changed by it.",
    )
    # from the roster, unlike the account's address, which its owner typed
    email = models.EmailField(blank=True, default="", db_default="")
    # somebody else changed `listed_as`, and the member was not told yet
    name_is_news = models.BooleanField(default=False, editable=False)
    joined_at = clock.DateTimeField(auto_now_add=True)
    # Who was put in by others is only asked: until they agree the enrolment gives nobody anything,
    # them and the class's staff included.
    agreed_at = models.DateTimeField(null=True, blank=True)
    # A student who has left keeps a line in the gradebook and nothing else: `agreed_at` is empty
    # again, and only `with_dropped` finds the enrolment unless the class asks them back.
    dropped_at = models.DateTimeField(null=True, blank=True, editable=False)
    is_asked_back = models.BooleanField(default=False, editable=False)
    # When the student joined and left, as a pair of ISO times for each stay that has ended.
    earlier_stays = models.JSONField(
        default=list, db_default=models.Value([], models.JSONField()), blank=True, editable=False
    )
    # When the student was told that the staff see their progress. Until then, the staff see none.
    progress_notice_at = models.DateTimeField(null=True, blank=True, editable=False)
    # By the key of an ungraded item of the plan, the student's own due date, or None if it is
    # excused. It is null until an instructor decides, and stored here because every page reads it.
    plan_exceptions = models.JSONField(null=True, blank=True, editable=False)

    objects = PresentEnrolments.from_queryset(Enrolments)()
    with_dropped = models.Manager.from_queryset(Enrolments)()

    class Meta:
        ordering = ["role", "user__username"]
        default_permissions = ("view",)
        constraints = [
            models.UniqueConstraint(fields=["school_class", "user"], name="once_in_a_class")
        ]
        indexes = [models.Index(fields=["user", "role"])]

    def __str__(self) -> str:
        return f"{self.user} in {self.school_class}"

    @property
    def name(self) -> str:
        """What the member is called in this class, wherever it shows them."""
        return self.real_name or self.user.username

    @property
    def real_name(self) -> str:
        """For places that show the user name anyway; "" where nothing else is known."""
        return self.listed_as or self.user.get_full_name()

    @property
    def first_and_last(self) -> tuple[str, str]:
        """From the roster, or else from the account if the class uses the account's name."""
        if self.first_name or self.last_name:
            return self.first_name, self.last_name
        if self.listed_as in ("", self.user.get_full_name()):
            return self.user.first_name, self.user.last_name
        return names.split(self.listed_as)

    @property
    def contact_email(self) -> str:
        return self.email or self.user.email

    @property
    def stays(self) -> list[tuple[datetime, datetime]]:
        return parse_stays(self.earlier_stays)

    @cached_property
    def guessed_line(self) -> Invitation | None:
        """The line of the roster that the member holds without proof. While there is one, their
        name, details and accommodation are for the staff alone.
        """
        return Invitation.objects.filter(used_by=self, is_guessed=True).first()

    @property
    def name_for_member(self) -> str:
        """The `name` that the member may read."""
        return self.user.username if self.listed_as and self.guessed_line else self.name


class Removal(models.Model):
    """An instructor removed this person, so neither the code nor the LMS lets them in. It goes when
    they accept a request or an invitation. It outlives an enrolment that is not kept.
    """

    school_class = models.ForeignKey(SchoolClass, on_delete=models.CASCADE, related_name="removals")
    user = models.ForeignKey(settings.AUTH_USER_MODEL, on_delete=models.CASCADE, related_name="+")
    created_at = clock.DateTimeField(auto_now_add=True)

    class Meta:
        default_permissions = ()
        constraints = [
            models.UniqueConstraint(fields=["school_class", "user"], name="removed_once")
        ]

    def __str__(self) -> str:
        return f"{self.user} removed from {self.school_class}"


class SectionAssistant(models.Model):
    """A member of the staff who looks after a section. It neither gives nor takes any right."""

    section = models.ForeignKey(Section, on_delete=models.CASCADE, related_name="assistants")
    membership = models.ForeignKey(Membership, on_delete=models.CASCADE, related_name="assists")

    class Meta:
        default_permissions = ()
        constraints = [
            models.UniqueConstraint(fields=["section", "membership"], name="assists_a_section_once")
        ]

    def __str__(self) -> str:
        return f"{self.membership}, section {self.section}"


class Invitation(RosterDetails):
    """A line of the roster. It is open until it is bound to an enrolment (`matching`), and then
    keeps the user name that the roster gave. Its link binds it to whoever opens it first.
    """

    school_class = models.ForeignKey(
        SchoolClass, on_delete=models.CASCADE, related_name="invitations"
    )
    name = models.CharField(max_length=150, blank=True)
    email = models.EmailField(blank=True)
    username = models.CharField(max_length=150, blank=True)
    token_hash = models.CharField(max_length=64, unique=True, null=True, blank=True, editable=False)
    token_expires_at = models.DateTimeField(null=True, blank=True, editable=False)
    created_at = clock.DateTimeField(auto_now_add=True)
    used_by = models.ForeignKey(
        Membership, null=True, blank=True, on_delete=models.SET_NULL, related_name="+"
    )
    used_at = models.DateTimeField(null=True, blank=True)
    # It was bound by a confirmed guess, so its link still works and its member may not read it.
    is_guessed = models.BooleanField(default=False, db_default=False, editable=False)
    # Another member has shown the school's proof for it, and no instructor has decided yet.
    claimed_by = models.ForeignKey(
        Membership, null=True, editable=False, on_delete=models.SET_NULL, related_name="+"
    )
    ruled_out = models.ManyToManyField(
        Membership,
        blank=True,
        related_name="+",
        help_text="Members of whom staff said: somebody else.",
    )

    class Meta:
        ordering = ["name", "email", "pk"]
        default_permissions = ()

    def __str__(self) -> str:
        return f"invitation {self.pk} to {self.school_class}"

    @property
    def label(self) -> str:
        return self.name or self.username or self.email


class Vacancy(models.Model):
    """The place of a student who has deleted their account (`vacancies`)."""

    school_class = models.ForeignKey(
        SchoolClass, on_delete=models.CASCADE, related_name="vacancies"
    )
    pseudonym = models.CharField(max_length=150, blank=True)  # empty if no class kept any work
    hashes = models.TextField()  # separated by spaces
    created_at = clock.DateTimeField(auto_now_add=True)
    is_news = models.BooleanField(default=True)  # no instructor has dismissed it yet
    taken_by = models.ForeignKey(
        settings.AUTH_USER_MODEL, null=True, blank=True, on_delete=models.SET_NULL, related_name="+"
    )

    class Meta:
        ordering = ["pk"]
        default_permissions = ()

    def __str__(self) -> str:
        return f"vacancy {self.pk} in {self.school_class}"


class WaitingRequests(models.Manager["JoinRequest"]):
    def get_queryset(self) -> models.QuerySet[JoinRequest]:
        return super().get_queryset().filter(is_waiting=True)


class JoinRequest(models.Model):
    """Somebody who waits to be let in. It gives no right to them or to the class's staff."""

    school_class = models.ForeignKey(
        SchoolClass, on_delete=models.CASCADE, related_name="join_requests"
    )
    user = models.ForeignKey(settings.AUTH_USER_MODEL, on_delete=models.CASCADE, related_name="+")
    how = models.CharField(max_length=8, choices=JoinMethod.choices)
    # the line whose link they used
    invitation = models.ForeignKey(
        Invitation, null=True, blank=True, on_delete=models.SET_NULL, related_name="+"
    )
    # the places for which they have come; with any, only an instructor lets them in
    vacancies = models.ManyToManyField(Vacancy, blank=True, related_name="+")
    created_at = clock.DateTimeField(auto_now_add=True)
    # A declined request stays, so that somebody who asks again is only let in singly.
    declined_at = models.DateTimeField(null=True, blank=True)
    is_waiting = models.BooleanField(default=True, db_default=True)

    objects = WaitingRequests()
    with_declined = models.Manager["JoinRequest"]()

    class Meta:
        ordering = ["pk"]
        default_permissions = ()
        constraints = [models.UniqueConstraint(fields=["school_class", "user"], name="asks_once")]

    def __str__(self) -> str:
        return f"{self.user} waiting for {self.school_class}"
