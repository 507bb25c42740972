from typing import Any

from django import template
from django.http import HttpRequest
from django.urls import reverse
from django.utils.html import json_script

from academy.form_drafts import store

register = template.Library()


@register.simple_tag(takes_context=True)
def draft_data(context: template.Context, *prefix: object) -> str:
    """The scripts' settings, with the user's drafts whose keys begin with these parts."""
    request: HttpRequest = context["request"]
    key = ":".join(map(str, prefix))
    mine = store.drafts_of(request.user)
    found = mine.filter(key=key) | mine.filter(key__startswith=f"{key}:")
    data = {
        "user": request.user.pk,
        "key": key,
        "drafts": list(found.order_by("pk").values("key", "content", "version")),
        "saveUrl": reverse("form_drafts:save"),
        "sessionUrl": reverse("form_drafts:session"),
        "loginUrl": reverse("account_login"),
    }
    return json_script(data, "draft-data")


@register.inclusion_tag("form_drafts/status.html", takes_context=True)
def form_draft(context: template.Context, key: str, saved: str) -> dict[str, Any]:
    """Makes the form around this tag save itself. `saved` is the status of a saved draft. The view
    calls `store.finish` with the same key when it accepts the form.
    """
    request: HttpRequest = context["request"]
    return {
        "request": request,
        "key": key,
        "saved": saved,
        "was_posted": request.method == "POST",
        "version": request.POST.get(store.VERSION_FIELD, ""),
    }
