"""The slide, run or night on call that a class is shown now. The row exists only meanwhile."""

from __future__ import annotations

import uuid

from django.conf import settings
from django.db import models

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
