import uuid

from django.conf import settings
from django.db import models

KEY_MAX = 200


class FormDraft(models.Model):
    """The unsaved content of a form. The site never reads the content and returns it
    only to its author, so a draft cannot change a mark or reach a student.
    """

    author = models.ForeignKey(settings.AUTH_USER_MODEL, on_delete=models.CASCADE, related_name="+")
    key = models.CharField(max_length=KEY_MAX)  # names the form, such as "mark:17"
    content = models.TextField()
    # Changes with every save. A counter would repeat after a draft is deleted and begun again.
    version = models.UUIDField(default=uuid.uuid4)
    saved_at = models.DateTimeField(auto_now=True)

    class Meta:
        default_permissions = ()
        constraints = [
            models.UniqueConstraint(fields=["author", "key"], name="one_draft_per_form_and_author")
        ]

    def __str__(self) -> str:
        return self.key
