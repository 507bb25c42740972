from typing import Any

from django import template

from lessons.authoring.import_reports import load_report
from lessons.models import Lesson

register = template.Library()


@register.inclusion_tag("admin/lessons/parts/import_report.html", takes_context=True)
def import_report(context: dict[str, Any], lesson: Lesson) -> dict[str, Any]:
    """For the editor, while it shows the user's own draft. It is open just after the upload."""
    draft = context["mine"]
    if not draft or not draft.import_report or not context["form"]["draft_id"].value():
        return {}
    return {"report": load_report(draft), "is_open": "checked" in context["request"].GET}
