"""Runs of questions that were simulated ahead of time (`lessons.item_bank.variant_stock`)."""

from django.db import models

from lessons.models.questions import QuestionVersion


class VariantStock(models.Model):
    """The runs of one version of a question, in one version of its lab."""

    version = models.ForeignKey(QuestionVersion, on_delete=models.CASCADE, related_name="stocks")
    lab_version = models.PositiveIntegerField()
    engine_version = models.PositiveIntegerField()
    # Simulated so far, including those that repeated a variant. It begins below zero if the
    # question had public runs, which come first.
    runs = models.SmallIntegerField(default=0)
    runs_wanted = models.PositiveSmallIntegerField(default=0)
    wanted_at = models.DateTimeField(null=True)  # null if nobody has asked for the question
    failures = models.PositiveSmallIntegerField(default=0)

    class Meta:
        default_permissions = ()
        constraints = [
            models.UniqueConstraint(
                fields=["version", "lab_version", "engine_version"], name="one_stock_per_version"
            )
        ]

    def __str__(self) -> str:
        return f"Runs of {self.version}"


class PreparedVariant(models.Model):
    stock = models.ForeignKey(VariantStock, on_delete=models.CASCADE, related_name="variants")
    digest = models.CharField(max_length=64)  # the variant's id
    purpose = models.CharField(max_length=8)  # ignored if the question has a fixed key
    dealt = models.JSONField()  # contains the run's seed and the key
    # The seeds of the previews and printed papers that got it, and must get it again.
    pins = models.JSONField(default=list)

    class Meta:
        default_permissions = ()
        constraints = [
            models.UniqueConstraint(fields=["stock", "digest"], name="each_variant_stocked_once")
        ]

    def __str__(self) -> str:
        return f"Variant {self.digest}"
