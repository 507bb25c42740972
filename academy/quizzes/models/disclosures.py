"""When students could first see the solutions of an assessment."""

from django.conf import settings
from django.db import models

from academy.quizzes.models.attempts import Log
from academy.quizzes.models.schedules import QuizSchedule


class Disclosure(Log):
    """It stays when the solutions are hidden again. See `schedules.disclosures`."""

    schedule = models.ForeignKey(QuizSchedule, on_delete=models.CASCADE, related_name="disclosures")
    user = models.ForeignKey(settings.AUTH_USER_MODEL, on_delete=models.CASCADE, related_name="+")
    at = models.DateTimeField()

    class Meta:
        default_permissions = ()
        constraints = [
            models.UniqueConstraint(fields=["schedule", "user"], name="one_disclosure_per_student")
        ]

    def __str__(self) -> str:
        return f"{self.user}: solutions of {self.schedule}"
