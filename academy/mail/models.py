from django.conf import settings
from django.db import models

ANSWER_LENGTH_MAX = 300


class Message(models.Model):
    """One mail to one person. Neither its address nor its text is stored."""

    class Kind(models.TextChoices):
        INVITATION = "invitation"
        RESET = "reset", "Password reset"
        RECEIPT = "receipt"
        ANNOUNCEMENT = "announcement"
        REPLY = "reply"
        RELEASE = "release", "Reminder to release"
        APPLICANTS = "applicants", "People wait for a place"

    class State(models.TextChoices):
        WAITING = "waiting", "waiting to be sent"
        SENT = "sent", "sent"
        FAILED = "failed", "not delivered"
        DROPPED = "dropped", "no longer needed"

    kind = models.CharField(max_length=12, choices=Kind.choices)
    # None for an invitation, whose person has no account yet.
    user = models.ForeignKey(settings.AUTH_USER_MODEL, models.CASCADE, null=True, related_name="+")
    # The primary key of the invitation, the attempt, the announcement, the schedule, or the
    # class of a reply or of applicants.
    about = models.CharField(max_length=36, blank=True)
    state = models.CharField(max_length=8, choices=State.choices, default=State.WAITING)
    answer = models.CharField("last error", max_length=ANSWER_LENGTH_MAX, blank=True)
    created_at = models.DateTimeField(auto_now_add=True)
    tried_at = models.DateTimeField("last try", null=True)

    class Meta:
        default_permissions = ("view",)
        indexes = [models.Index(fields=["kind", "about"])]

    def __str__(self) -> str:
        return f"mail {self.pk}"


class Preferences(models.Model):
    """Somebody without a row gets all mail."""

    user = models.OneToOneField(settings.AUTH_USER_MODEL, models.CASCADE, related_name="+")
    receipts = models.BooleanField(default=True)
    announcements = models.BooleanField(default=True)

    class Meta:
        verbose_name = verbose_name_plural = "mail preferences"
        default_permissions = ()

    def __str__(self) -> str:
        return f"mail preferences of account {self.user_id}"


class Announcement(models.Model):
    """Unless it is to everybody, only its recipients and the class's instructors can read it."""

    school_class = models.ForeignKey("classes.SchoolClass", models.CASCADE, related_name="+")
    author = models.ForeignKey(
        settings.AUTH_USER_MODEL, models.SET_NULL, null=True, related_name="+"
    )
    subject = models.CharField(max_length=150)
    text = models.TextField(max_length=10_000)
    is_to_everybody = models.BooleanField(default=True, db_default=True)
    created_at = models.DateTimeField(auto_now_add=True)

    class Meta:
        ordering = ["-pk"]
        default_permissions = ()

    def __str__(self) -> str:
        return self.subject


class Recipient(models.Model):
    """One of the students to whom an announcement was addressed."""

    announcement = models.ForeignKey(Announcement, models.CASCADE, related_name="recipients")
    user = models.ForeignKey(settings.AUTH_USER_MODEL, models.CASCADE, related_name="+")
    read_at = models.DateTimeField(null=True)  # only ends the reminder; the staff are not told

    class Meta:
        default_permissions = ()
        constraints = [
            models.UniqueConstraint(fields=["announcement", "user"], name="addressed_once")
        ]

    def __str__(self) -> str:
        return f"announcement {self.announcement_id} to account {self.user_id}"
