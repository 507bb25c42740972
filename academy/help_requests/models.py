from django.conf import settings
from django.db import models

from academy.quizzes.models import Attempt, State

TEXT_MAX = 4_000  # characters


class HelpRequest(models.Model):
    """One message and its reply. A follow-up is another request at the same place."""

    # Without a class, it reports a mistake to the site's authors.
    school_class = models.ForeignKey(
        "classes.SchoolClass", models.CASCADE, null=True, related_name="+"
    )
    user = models.ForeignKey(settings.AUTH_USER_MODEL, models.CASCADE, related_name="+")
    place = models.TextField()  # a key that `places` resolves
    title = models.TextField()  # never a question's prompt, which may be hidden later
    url = models.TextField()
    text = models.TextField()
    is_regrade = models.BooleanField(default=False)
    created_at = models.DateTimeField(auto_now_add=True)

    item = models.ForeignKey("quizzes.AttemptItem", models.CASCADE, null=True, related_name="+")
    run = models.ForeignKey("labs.Run", models.SET_NULL, null=True, related_name="+")
    # The variant and the answer are copied, because practice replaces both.
    question_version = models.ForeignKey(
        "lessons.QuestionVersion", models.SET_NULL, null=True, related_name="+"
    )
    dealt = models.JSONField(default=dict)
    answer = models.JSONField(null=True)
    typed = models.JSONField(null=True)

    passed_on_at = models.DateTimeField(null=True)  # by an assistant, to the instructors
    reply = models.TextField(blank=True)  # staff can close a request without one
    closed_by = models.ForeignKey(
        settings.AUTH_USER_MODEL, models.SET_NULL, null=True, related_name="+"
    )
    closed_at = models.DateTimeField(null=True)
    is_unread = models.BooleanField(default=False)  # the reply; staff are not told

    class Meta:
        ordering = ["pk"]
        default_permissions = ()

    def __str__(self) -> str:
        return f"help request {self.pk}"

    @property
    def graded_attempt(self) -> Attempt | None:
        return self.item.attempt if self.item and not self.item.attempt.practice else None

    @property
    def is_urgent(self) -> bool:
        attempt = self.graded_attempt
        return attempt is not None and attempt.state == State.IN_PROGRESS

    @property
    def may_be_regrade(self) -> bool:
        return self.graded_attempt is not None and not self.is_urgent

    @property
    def revision(self) -> str:
        """A reply's form sends this back, so that it cannot replace a reply unseen."""
        return self.closed_at.isoformat() if self.closed_at else ""
