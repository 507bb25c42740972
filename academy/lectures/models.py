"""The slide, run or night on call that a class is shown now. The row exists only meanwhile.

`poll_store` explains the tables of polls and votes.
"""

import uuid

from django.conf import settings
from django.db import models
from django.db.models.functions import Now

from academy.classes.models import SchoolClass
from labs.models import Run
from labs.places import Kind, Place


class Lecture(models.Model):
    """A slide names its presenter. Any other lecture has a run or a shift, whose owner presents."""

    id = models.UUIDField(primary_key=True, default=uuid.uuid4, editable=False)
    school_class = models.OneToOneField(SchoolClass, on_delete=models.CASCADE, related_name="+")
    run = models.ForeignKey(Run, null=True, on_delete=models.CASCADE, related_name="+")
    shift = models.ForeignKey("oncall.Shift", null=True, on_delete=models.CASCADE, related_name="+")
    # The figure in which the run is shown, as `figure_of` describes it. None: the workbench.
    figure = models.JSONField(null=True, blank=True)
    # The presenter's last cue, in case Redis loses it.
    cue = models.JSONField(null=True, blank=True)
    # The rest is set only for a slide.
    presenter = models.ForeignKey(
        settings.AUTH_USER_MODEL, null=True, on_delete=models.CASCADE, related_name="+"
    )
    presentation = models.UUIDField(null=True)  # the same for all slides until the lecture ends
    page = models.TextField(default="", db_default="")  # such as "8.5/election"
    slide = models.TextField(default="", db_default="")  # its key in that page's deck

    class Meta:
        default_permissions = ()

    def __str__(self) -> str:
        return self.place

    @property
    def place(self) -> Place:
        """The place of every run that is started or branched in this lecture."""
        return Place.at(Kind.LECTURE, self.pk)


class StoredPoll(models.Model):
    school_class = models.ForeignKey(
        SchoolClass, on_delete=models.CASCADE, related_name="+", db_index=False
    )
    place = models.TextField()
    poll = models.JSONField()
    stored_at = models.DateTimeField(db_default=Now())

    class Meta:
        default_permissions = ()
        constraints = [models.UniqueConstraint(fields=["school_class", "place"], name="poll_place")]

    def __str__(self) -> str:
        return self.place


class StoredVote(models.Model):
    school_class = models.ForeignKey(SchoolClass, on_delete=models.CASCADE, related_name="+")
    poll = models.TextField()
    round = models.SmallIntegerField()
    voter = models.TextField()
    vote = models.JSONField()
    stored_at = models.DateTimeField(db_default=Now())

    class Meta:
        default_permissions = ()
        constraints = [models.UniqueConstraint(fields=["poll", "voter", "round"], name="one_vote")]

    def __str__(self) -> str:
        return f"A vote in the poll {self.poll}"
