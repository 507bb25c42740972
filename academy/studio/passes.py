"""Which briefs a student has passed. The first pass is stored, so no later verdict can undo it."""

from __future__ import annotations

from typing import Any

from academy.studio import judgements
from academy.studio.models import FirstPass, Judgement
from academy.studio.workspaces import Workspace


def find(user: Any, slug: str) -> FirstPass | None:
    """Ask `briefs.why_embargoed` before you show its drawing or its verdict."""
    return FirstPass.objects.filter(user=user.pk, slug=slug).first()


def list_passed(user: Any) -> set[str]:
    """The slugs of the briefs."""
    return set(FirstPass.objects.filter(user=user.pk).values_list("slug", flat=True))


def record(judgement: Judgement, verdict: dict[str, Any]) -> None:
    """A pass needs the full mark on all scenarios, so a verdict under embargo gives none. Neither
    does the verdict for a mark, which its student may not be allowed to see yet.
    """
    design = judgement.design
    if design is None or verdict.get("mark_percent") != 100:
        return
    if judgements.covers(judgement.brief, Workspace(judgement.user, design, "").task.brief):
        latest = {"drawing": judgement.drawing, "brief": judgement.brief, "verdict": verdict}
        FirstPass.objects.update_or_create(
            user=judgement.user,
            slug=judgement.brief["slug"],
            defaults=latest,
            create_defaults=latest | {"passed_at": judgement.created_at},
        )
