"""The help that a student has taken with their homework."""

from django.conf import settings
from django.db import models

from academy.quizzes.models.schedules import QuizSchedule


class Help(models.Model):
    """See `homework.help`."""

    schedule = models.ForeignKey(QuizSchedule, on_delete=models.CASCADE, related_name="+")
    user = models.ForeignKey(settings.AUTH_USER_MODEL, on_delete=models.CASCADE, related_name="+")
    subject = models.CharField(max_length=200)  # a brief, or a question and its variant
    at = models.DateTimeField()

    class Meta:
        default_permissions = ()
        constraints = [
            models.UniqueConstraint(fields=["schedule", "user", "subject"], name="helped_once")
        ]

    def __str__(self) -> str:
        return f"{self.user}: help with {self.subject}"
