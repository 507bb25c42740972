"""Diagrams that have been drawn (`lessons.diagrams.store`). A missing one is drawn again."""

from django.db import models


class Diagram(models.Model):
    sha256 = models.CharField(max_length=64, unique=True)  # of its source
    drawing = models.JSONField()
    created_at = models.DateTimeField(auto_now_add=True)

    class Meta:
        default_permissions = ()

    def __str__(self) -> str:
        return f"Diagram {self.sha256}"
