from django.conf import settings
from django.db import models


class Feed(models.Model):
    """A calendar application cannot log in, so the token in the feed's address stands for that."""

    user = models.OneToOneField(settings.AUTH_USER_MODEL, models.CASCADE, related_name="+")
    token = models.CharField(max_length=64, unique=True)
    created_at = models.DateTimeField(auto_now=True)

    class Meta:
        verbose_name = "calendar feed"
        default_permissions = ()

    def __str__(self) -> str:
        return f"calendar feed of account {self.user_id}"
