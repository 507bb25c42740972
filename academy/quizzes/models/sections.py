"""When one section of a class takes a quiz."""

from django.db import models

from academy.quizzes.models.schedules import QuizSchedule


class SectionDates(models.Model):
    """All three replace the schedule's dates together, so that a later change to the class's dates
    cannot put a section's dates out of order. An empty one means that there is no such limit.
    """

    schedule = models.ForeignKey(
        QuizSchedule, on_delete=models.CASCADE, related_name="section_dates"
    )
    section = models.ForeignKey(
        "classes.Section", on_delete=models.CASCADE, related_name="quiz_dates"
    )
    opens_at = models.DateTimeField(null=True, blank=True)
    due_at = models.DateTimeField(null=True, blank=True)
    closes_at = models.DateTimeField(null=True, blank=True)

    class Meta:
        verbose_name = "dates of a section"
        verbose_name_plural = "dates of sections"
        ordering = ["pk"]
        default_permissions = ()
        constraints = [
            models.UniqueConstraint(
                fields=["schedule", "section"], name="one_set_of_dates_for_a_section"
            )
        ]

    def __str__(self) -> str:
        return f"{self.schedule}, section {self.section}"
