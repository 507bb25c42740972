import secrets

from django.conf import settings
from django.db import models

from lessons.routes.files import SLUG_MAX

NAME_MAX = 80


class RouteChoice(models.Model):
    """The route that somebody follows. Without a row it is the default."""

    # Not a OneToOneField, because a guest's rows move to an account only along foreign keys.
    user = models.ForeignKey(settings.AUTH_USER_MODEL, models.CASCADE, related_name="+")
    route = models.CharField(max_length=SLUG_MAX)  # its slug
    # The classes whose plans it was preferred to. The plan of any other class replaces it.
    declined_plans = models.JSONField(default=list, db_default=[])
    chosen_at = models.DateTimeField(auto_now=True)

    class Meta:
        default_permissions = ()
        constraints = [models.UniqueConstraint(fields=["user"], name="one_route_per_user")]

    def __str__(self) -> str:
        return f"account {self.user_id} follows {self.route}"


def make_key() -> str:
    return secrets.token_urlsafe(16)


class SharedReport(models.Model):
    """A copy of a student's results, for anybody who has its key. Revoking the link deletes it."""

    user = models.ForeignKey(settings.AUTH_USER_MODEL, models.CASCADE, related_name="+")
    route = models.CharField(max_length=200)  # `showcases.ROUTE`, or as in `Attempt.final_of`
    key = models.CharField(max_length=32, unique=True, default=make_key, editable=False)
    name = models.CharField(max_length=NAME_MAX, blank=True)  # as the student typed it
    content = models.JSONField()  # a `Showcase`, or else a `finals.reports.Report`
    shared_at = models.DateTimeField(auto_now=True)

    class Meta:
        default_permissions = ()
        constraints = [models.UniqueConstraint(fields=["user", "route"], name="one_link_per_route")]

    def __str__(self) -> str:
        return f"account {self.user_id} shares the results of {self.route}"
