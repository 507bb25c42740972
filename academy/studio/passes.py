"""Which briefs a student has passed. The first pass is stored, so no later verdict can undo it."""

from typing import Any

from django.db.models import Exists, Q

from academy.accounts.models import User
from academy.quizzes.models import Attempt
from academy.studio import judgements
from academy.studio.clients import commissions
from academy.studio.models import Design, FirstPass, Judgement
from academy.studio.workspaces import Workspace
from labs.studio import library
from labs.studio.dealt import pools
from labs.users import AnyUser


def find(user: User, slug: str) -> FirstPass | None:
    """Ask `briefs.why_limited` before you show its drawing or its verdict."""
    return FirstPass.objects.filter(user=user.pk, slug=slug).first()


def list_passed(user: AnyUser) -> set[str]:
    """The slugs of the briefs."""
    return set(FirstPass.objects.filter(user=user.pk).values_list("slug", flat=True))


def record(judgement: Judgement, verdict: dict[str, Any]) -> None:
    """A pass needs the full mark on all scenarios, so a verdict on a limited brief gives none. The
    verdict for a mark waits for `record_answers`, and a dealt answer stays in its attempt.
    """
    design = judgement.design
    if design is None or design.is_repair or verdict.get("mark_percent") != 100:
        return
    if design.slug == pools.PRACTICE_SLUG and not commissions.record_pass(judgement):
        return
    workspace = Workspace(judgement.user, design, "")
    if not workspace.is_dealt and judgements.covers(judgement.brief, workspace.task.brief):
        store_pass(judgement, verdict)


def record_answers(sender: Any, attempt: Attempt, **kwargs: Any) -> None:
    """Receives `result_out`. An exam's own brief stays secret, and later work is not replaced."""
    passed = Judgement.objects.filter(
        kind=Judgement.Kind.MARK,
        item__attempt=attempt,
        verdict__mark_percent=100,
        brief__slug__in=list(library.briefs()),
    )
    for judgement in passed.order_by("created_at"):
        own = {"user": attempt.user_id, "slug": judgement.brief["slug"]}
        is_superseded = Q(passed_at__gt=attempt.submitted_at) | Exists(
            Design.objects.filter(**own, item=None, brief={}, saved_at__gt=attempt.submitted_at)
        )
        if not FirstPass.objects.filter(is_superseded, **own).exists():
            store_pass(judgement, judgement.verdict)


def store_pass(judgement: Judgement, verdict: dict[str, Any]) -> None:
    latest = {"drawing": judgement.drawing, "brief": judgement.brief, "verdict": verdict}
    FirstPass.objects.update_or_create(
        user=judgement.user,
        slug=judgement.brief["slug"],
        defaults=latest,
        create_defaults=latest | {"passed_at": judgement.created_at},
    )
