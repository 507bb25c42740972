"""Which run or night on call a class is shown now. The row exists while the lecture lasts."""

from __future__ import annotations

import uuid

from django.db import models

from academy.classes.models import SchoolClass
from labs.models import Run

PLACE = "lecture:"


class Lecture(models.Model):
    """It has a run or a shift, whose owner is the presenter."""

    id = models.UUIDField(primary_key=True, default=uuid.uuid4, editable=False)
    school_class = models.OneToOneField(SchoolClass, on_delete=models.CASCADE, related_name="+")
    run = models.ForeignKey(Run, null=True, on_delete=models.CASCADE, related_name="+")
    shift = models.ForeignKey("oncall.Shift", null=True, on_delete=models.CASCADE, related_name="+")
    # The figure in which the run is shown, as `figure_of` describes it. None: the workbench.
    figure = models.JSONField(null=True, blank=True)

    class Meta:
        default_permissions = ()

    def __str__(self) -> str:
        return self.place

    @property
    def place(self) -> str:
        """The place of every run that is started or branched in this lecture."""
        return f"{PLACE}{self.pk}"
