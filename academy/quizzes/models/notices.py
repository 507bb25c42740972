"""Notices and corrected wordings for a class that is taking a quiz."""

from django.conf import settings
from django.db import models

from academy.quizzes.models.schedules import QuizSchedule

LEFT_OUT = "This question no longer counts, so you can skip it."
FULL_MARKS = "Everybody gets full marks for this question, so you can skip it."


class Notice(models.Model):
    """A message to the attempts at a quiz, or the corrected wording of one of its questions. It
    belongs to the class, so the lesson and the versions of its questions stay as they are.
    """

    schedule = models.ForeignKey(QuizSchedule, on_delete=models.CASCADE, related_name="notices")
    # The question that it is about, as published when it was sent. None: the whole quiz.
    question_version = models.ForeignKey(
        "lessons.QuestionVersion", null=True, blank=True, on_delete=models.PROTECT, related_name="+"
    )
    is_wording = models.BooleanField(default=False)  # it replaces the question's text
    source = models.TextField()  # CommonMark
    html = models.TextField()  # sanitised
    author = models.ForeignKey(
        settings.AUTH_USER_MODEL, null=True, on_delete=models.SET_NULL, related_name="+"
    )
    sent_at = models.DateTimeField()
    withdrawn_at = models.DateTimeField(null=True, blank=True)

    class Meta:
        ordering = ["-pk"]
        default_permissions = ()

    def __str__(self) -> str:
        return f"notice {self.pk} for {self.schedule}"

    @property
    def leaves_out(self) -> bool:
        return self.source == LEFT_OUT
