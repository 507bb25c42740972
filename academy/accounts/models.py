"""Who is here: students, guests (students without a password yet) and staff."""

from django.contrib.auth.hashers import check_password, make_password
from django.contrib.auth.models import AbstractUser
from django.db import models
from django.db.models import Q


class User(AbstractUser):
    # A guest has no usable password and no email; signing up keeps the row and clears this, so the
    # guest's runs stay.
    is_guest = models.BooleanField(
        "guest", default=False, help_text="Came in without an account; expires when idle."
    )
    # A student of a sample class, who cannot log in and is deleted with that class.
    is_simulated = models.BooleanField(default=False, db_default=False, editable=False)
    # The last day this account opened a page. A day, not a moment: one write per account and day.
    seen_on = models.DateField("last seen", null=True, blank=True, editable=False)

    # Where a log-in renewed the hash of the same password: "<session hash that the new one would
    # give>:<the one that sessions keep>".
    renewal = models.CharField(max_length=129, blank=True, default="", editable=False)

    class Meta(AbstractUser.Meta):
        constraints = [
            models.CheckConstraint(
                name="a_guest_is_never_staff",
                condition=Q(is_guest=False) | Q(is_staff=False, is_superuser=False),
            ),
        ]
        indexes = [models.Index(fields=["seen_on"], name="idle_guests", condition=Q(is_guest=True))]
        permissions = [
            ("hand_out_reset_link", "Can hand out a one-time password link to a student")
        ]

    def __str__(self) -> str:
        return self.username

    def check_password(self, raw_password: str | None) -> bool:
        """As Django does it. A renewed hash logs nobody out, is no change of password, and never
        undoes one made in the same moment.
        """

        def renew(password: str) -> None:
            old, kept = self.password, self.get_session_auth_hash()
            self.password = make_password(password)
            self.renewal = f"{super(User, self).get_session_auth_hash()}:{kept}"
            User.objects.filter(pk=self.pk, password=old).update(
                password=self.password, renewal=self.renewal
            )

        return check_password(raw_password, self.password, renew)

    def get_session_auth_hash(self) -> str:
        """Sessions with another one end: they began before the password was changed."""
        own = super().get_session_auth_hash()
        renewed, _, kept = self.renewal.partition(":")
        return kept if renewed == own else own
