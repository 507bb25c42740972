import re
from urllib.parse import urlsplit

from django.conf import settings
from django.core.exceptions import ValidationError
from django.db import models
from django.utils import timezone

from academy.classes.models import Role

ID_LENGTH_MAX = 255  # LTI Core, 5.3
URL_LENGTH_MAX = 1000
ANSWER_LENGTH_MAX = 400
ORIGIN = re.compile(r"https?://(\*\.)?[a-z0-9._-]+(:[0-9]+)?")


def origin_of(url: str) -> str:
    """Safe to put into a header. Empty for what is no http or https address."""
    try:
        parts = urlsplit(url)
    except ValueError:
        return ""
    origin = f"{parts.scheme}://{parts.netloc}".lower()
    return origin if ORIGIN.fullmatch(origin) else ""


def check_origins(text: str) -> None:
    for word in text.split():
        if not origin_of(word):
            raise ValidationError(f"{word} is not an address like https://lms.example.edu.")


def url_field(name: str, help_text: str = "", *, blank: bool = False) -> models.CharField[str, str]:
    return models.CharField(
        name,
        max_length=URL_LENGTH_MAX,
        blank=blank,
        validators=[check_origins],
        help_text=help_text,
    )


class Platform(models.Model):
    """The site's registration with an LMS. The LMS can log in everybody whom it has launched."""

    name = models.CharField(max_length=120, help_text="As people call it, such as Moodle.")
    issuer = models.CharField(max_length=ID_LENGTH_MAX, help_text="Also called the platform ID.")
    client_id = models.CharField("client ID", max_length=ID_LENGTH_MAX)
    deployment_ids = models.CharField(
        "deployment IDs",
        max_length=4000,
        blank=True,
        help_text="Separated by spaces. A launch from another deployment is refused, with a page "
        "that shows its ID.",
    )
    auth_url = url_field("authentication URL")
    token_url = url_field("access token URL")
    jwks_url = url_field("public keyset URL")
    token_audience = models.CharField(
        max_length=URL_LENGTH_MAX,
        blank=True,
        help_text="Only if the LMS asks for another audience than its access token URL.",
    )
    other_origins = url_field(
        "other addresses of the LMS",
        "Where people open the LMS, if that is not the host of the issuer or the authentication "
        "URL. Only these may show the site in a frame. Separated by spaces.",
        blank=True,
    )
    is_active = models.BooleanField(
        "active", default=True, help_text="Clear this to stop launches, rosters and grades."
    )

    class Meta:
        constraints = [
            models.UniqueConstraint(fields=["issuer", "client_id"], name="registered_once")
        ]

    def __str__(self) -> str:
        return self.name

    @property
    def is_canvas(self) -> bool:
        """Its issuer can be configured, but this path is the same on every host."""
        return "/api/lti/authorize" in self.auth_url

    @property
    def origins(self) -> list[str]:
        urls = [self.issuer, self.auth_url, *self.other_origins.split()]
        return sorted({origin_of(url) for url in urls} - {""})


class SigningKey(models.Model):
    """The newest key signs. All of them are published."""

    private_pem = models.TextField()
    created_at = models.DateTimeField(auto_now_add=True)

    class Meta:
        default_permissions = ()

    def __str__(self) -> str:
        return f"signing key {self.pk}"


class RegistrationLink(models.Model):
    """An administrator's permission for one dynamic registration."""

    token_hash = models.CharField(max_length=64, unique=True)
    expires_at = models.DateTimeField()

    class Meta:
        default_permissions = ()

    def __str__(self) -> str:
        return f"registration link {self.pk}"


class UsedNonce(models.Model):
    """In PostgreSQL, because a cache that forgets would let a launch be replayed."""

    value = models.CharField(max_length=100, primary_key=True)
    created_at = models.DateTimeField(auto_now_add=True)

    class Meta:
        default_permissions = ()

    def __str__(self) -> str:
        return "a used nonce"


class Identity(models.Model):
    """A person is their issuer and subject, and never their email address."""

    issuer = models.CharField(max_length=ID_LENGTH_MAX)
    subject = models.CharField(max_length=ID_LENGTH_MAX)
    user = models.ForeignKey(settings.AUTH_USER_MODEL, models.CASCADE, related_name="+")
    # None while only a roster has named the person.
    first_launch_at = models.DateTimeField(null=True, blank=True)

    class Meta:
        verbose_name = "LMS identity"
        verbose_name_plural = "LMS identities"
        default_permissions = ("view", "delete")
        constraints = [
            models.UniqueConstraint(fields=["issuer", "subject"], name="one_account_for_a_person"),
            models.UniqueConstraint(fields=["issuer", "user"], name="one_person_for_an_account"),
        ]

    def __str__(self) -> str:
        return f"account {self.user_id} at {self.issuer}"


class Course(models.Model):
    """What LTI calls a context. Several of them can feed one class."""

    platform = models.ForeignKey(Platform, models.CASCADE, related_name="courses")
    deployment_id = models.CharField(max_length=ID_LENGTH_MAX)
    context_id = models.CharField(max_length=ID_LENGTH_MAX)
    title = models.CharField(max_length=ID_LENGTH_MAX)
    school_class = models.ForeignKey(
        "classes.SchoolClass", models.SET_NULL, null=True, related_name="+"
    )
    # Empty if the platform does not offer the service.
    line_items_url = models.TextField(blank=True)
    members_url = models.TextField(blank=True)
    synced_at = models.DateTimeField(null=True)
    sync_problem = models.TextField(blank=True)
    # What the last launch allowed the site to do with grades: the last part of each scope's URL.
    scopes = models.TextField(default="lineitem score")
    outage = models.TextField(blank=True)  # why the platform takes no scores at all
    outage_since = models.DateTimeField(null=True)
    linked_pages = models.JSONField(default=list, db_default=[], editable=False)  # "8.5/election"

    class Meta:
        verbose_name = "LMS course"
        ordering = ["pk"]
        default_permissions = ()
        constraints = [
            models.UniqueConstraint(
                fields=["platform", "deployment_id", "context_id"], name="one_row_for_a_context"
            )
        ]

    def __str__(self) -> str:
        return self.title

    def allows(self, scope: str) -> bool:
        return scope.rpartition("/")[2] in self.scopes.split()


class Member(models.Model):
    """Somebody whom a launch or a roster has placed in a course, with their role there."""

    course = models.ForeignKey(Course, models.CASCADE, related_name="members")
    identity = models.ForeignKey(Identity, models.CASCADE, related_name="members")
    role = models.CharField(max_length=12, choices=Role.choices)
    is_listed = models.BooleanField(default=True)  # false if the last roster lacked them

    class Meta:
        default_permissions = ()
        constraints = [
            models.UniqueConstraint(fields=["course", "identity"], name="once_in_a_course")
        ]

    def __str__(self) -> str:
        return f"member {self.pk} of {self.course}"


class LineItem(models.Model):
    """A column in the platform's gradebook, and the column here that fills it."""

    course = models.ForeignKey(Course, models.CASCADE, related_name="line_items")
    column = models.ForeignKey("gradebook.Column", models.CASCADE, related_name="+")
    url = models.TextField(blank=True)  # empty until the job has found or created it
    needs_lookup = models.BooleanField(default=False)  # it may be missing on the platform
    is_active = models.BooleanField(default=True)
    problem = models.TextField(blank=True)  # why it has no address
    # When the platform's results are read back next, and when that last succeeded.
    compare_at = models.DateTimeField(default=timezone.now)
    compared_at = models.DateTimeField(null=True)

    class Meta:
        verbose_name = "LMS grade column"
        ordering = ["pk"]
        default_permissions = ()

    def __str__(self) -> str:
        return f"{self.column} in {self.course}"


class Score(models.Model):
    """The outbox: what a cell should say on the platform, and the platform's last answer."""

    class State(models.TextChoices):
        WAITING = "waiting", "waiting"
        ACCEPTED = "accepted", "accepted"
        REFUSED = "refused", "refused"
        DIFFERS = "differs", "different in the LMS"  # although the platform accepted it
        HELD = "held", "not released yet"
        # Canvas counts a cleared cell as 0 in its final score, and takes no exemption from a tool.
        TO_EXCUSE = "excuse", "to excuse in Canvas"
        EXCUSED = "excused", "excused in Canvas"  # the instructor says so

    line_item = models.ForeignKey(LineItem, models.CASCADE, related_name="scores")
    member = models.ForeignKey(Member, models.CASCADE, related_name="scores")
    # None clears the cell. A held score has no points either, so that none can leak from here.
    points = models.DecimalField(max_digits=12, decimal_places=8, null=True)
    max = models.DecimalField(max_digits=8, decimal_places=2, null=True)
    state = models.CharField(max_length=8, choices=State.choices)
    answer = models.CharField(max_length=ANSWER_LENGTH_MAX, blank=True)
    tried_at = models.DateTimeField(null=True)  # the timestamp that the platform was given
    status = models.PositiveSmallIntegerField(null=True)  # HTTP, of the last answer about this cell
    # Failures of this cell alone since it last changed. An outage does not count.
    tries = models.PositiveIntegerField(default=0)
    retry_at = models.DateTimeField(null=True)
    submitted_at = models.DateTimeField(null=True)  # the hand-in that the platform knows of

    class Meta:
        default_permissions = ()
        constraints = [
            models.UniqueConstraint(fields=["line_item", "member"], name="one_score_for_a_cell")
        ]

    def __str__(self) -> str:
        return f"score {self.pk}"
