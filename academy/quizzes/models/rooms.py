"""The log of an exam's room: entries, refusals and decisions about late answers."""

from django.conf import settings
from django.db import models

from academy.quizzes.models.schedules import QuizSchedule


class RoomEvent(models.Model):
    class Kind(models.TextChoices):
        BEGAN = "began", "Began"
        MOVED = "moved", "Changed device"
        OUTSIDE = "outside", "Tried from outside the network"
        LOCKED = "locked", "Entered too many wrong codes"
        ADMITTED = "admitted", "Admitted without the code"
        REVOKED = "revoked", "Admission withdrawn"
        REVIEWED = "reviewed", "Answers from another device reviewed"
        DECLINED = "declined", "Late answers declined"  # those that were stored until then

    schedule = models.ForeignKey(QuizSchedule, on_delete=models.CASCADE, related_name="room_events")
    user = models.ForeignKey(settings.AUTH_USER_MODEL, on_delete=models.CASCADE, related_name="+")
    kind = models.CharField(max_length=8, choices=Kind.choices)
    at = models.DateTimeField()
    address = models.GenericIPAddressField(null=True, blank=True)  # none for what staff did
    silent_since = models.DateTimeField(null=True, blank=True)  # of the device before a change

    class Meta:
        ordering = ["at", "pk"]
        default_permissions = ()

    def __str__(self) -> str:
        return f"{self.user}: {self.kind} in {self.schedule}"
