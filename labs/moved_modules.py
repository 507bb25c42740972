"""Old names of modules go on working for code that was written for an earlier version; a warning
says where the module is now.
"""

from __future__ import annotations

import sys
import warnings
from collections.abc import Callable, Sequence
from importlib import import_module
from importlib.abc import InspectLoader, Loader, MetaPathFinder
from importlib.machinery import ModuleSpec
from importlib.util import find_spec
from types import CodeType, ModuleType
from typing import Any

MOVED = {
    "academy.accounts.links": "academy.accounts.one_time_links",
    "academy.accounts.seen": "academy.accounts.last_seen",
    "academy.classes.words": "academy.plurals",
    "academy.classes.zones": "academy.classes.time_zones",
    "academy.gradebook.book": "academy.gradebook.cell_values",
    "academy.gradebook.explain": "academy.gradebook.explanations",
    "academy.gradebook.proof": "academy.gradebook.consistency",
    "academy.insight.answers": "academy.insight.answer_counts",
    "academy.insight.firsts": "academy.insight.first_attempts",
    "academy.launch.account": "academy.launch.server_account",
    "academy.launch.given": "academy.launch.external_servers",
    "academy.launch.programs": "academy.launch.site_programs",
    "academy.launch.proof": "academy.launch.self_check",
    "academy.launch.ready": "academy.launch.readiness",
    "academy.launch.software": "academy.launch.server_programs",
    "academy.launch.suite": "academy.launch.test_run",
    "academy.limits": "academy.request_limits",
    "academy.origin": "academy.websocket_origin",
    "academy.privacy.people": "academy.privacy.account_lookup",
    "academy.privacy.shapes": "academy.privacy.exported_columns",
    "academy.privacy.table": "academy.privacy.personal_data",
    "academy.quizzes.alone": "academy.quizzes.marking.advisory_lock",
    "academy.quizzes.attempt_staff_views": "academy.class_quizzes.attempt_views",
    "academy.quizzes.cautions": "academy.quizzes.schedules.rule_warnings",
    "academy.quizzes.challenges": "academy.quizzes.attempts.challenges",
    "academy.quizzes.dealing": "academy.quizzes.attempts.question_selection",
    "academy.quizzes.draft_views": "academy.quizzes.pages.drafts",
    "academy.quizzes.forms": "academy.class_quizzes.forms",
    "academy.quizzes.interventions": "academy.quizzes.marking.interventions",
    "academy.quizzes.lab_views": "academy.quizzes.pages.labs",
    "academy.quizzes.likeness": "academy.class_quizzes.similarity",
    "academy.quizzes.mastery": "academy.quizzes.marking.mastery",
    "academy.quizzes.offers": "academy.quizzes.pages.available_quizzes",
    "academy.quizzes.policy": "academy.quizzes.schedules.policy",
    "academy.quizzes.regrade_changes": "academy.quizzes.regrades.question_changes",
    "academy.quizzes.regrade_effects": "academy.quizzes.regrades.effects",
    "academy.quizzes.regrade_marks": "academy.quizzes.regrades.modes",
    "academy.quizzes.regrade_models": "academy.quizzes.models.regrades",
    "academy.quizzes.regrade_replay": "academy.quizzes.regrades.replay",
    "academy.quizzes.regrade_tasks": "academy.quizzes.regrades.tasks",
    "academy.quizzes.regrade_urls": "academy.quizzes.regrades.urls",
    "academy.quizzes.regrade_views": "academy.quizzes.regrades.views",
    "academy.quizzes.regrade_work": "academy.quizzes.regrades.batches",
    "academy.quizzes.regrading": "academy.quizzes.regrades.requests",
    "academy.quizzes.schedule_models": "academy.quizzes.models.schedules",
    "academy.quizzes.scheduling": "academy.class_quizzes.scheduling",
    "academy.quizzes.showing": "academy.quizzes.pages.presentation",
    "academy.quizzes.staff_showing": "academy.class_quizzes.overview",
    "academy.quizzes.staff_urls": "academy.class_quizzes.urls",
    "academy.quizzes.staff_views": "academy.class_quizzes.views",
    "academy.quizzes.templatetags.staff_words": "academy.class_quizzes.templatetags.staff_words",
    "academy.quizzes.views": "academy.quizzes.pages.attempts",
    "academy.site.desk": "academy.site.dashboard",
    "academy.site.nul": "academy.site.malformed_input",
    "academy.site.nul_characters": "academy.site.malformed_input",
    "academy.site.quiet": "academy.site.refusal_log",
    "academy.static": "academy.static_files",
    "academy.wire": "academy.websocket_deflate",
    "labs.achieved": "labs.runs.progress",
    "labs.allowance": "labs.live.quotas",
    "labs.answers": "labs.pages.json_api",
    "labs.beside_views": "labs.pages.compare",
    "labs.brief": "labs.pages.brief",
    "labs.copies": "labs.runs.copies",
    "labs.catalog.balancing.crowd": "labs.parts.crowd",
    "labs.engine.busy_context": "labs.engine.fast_contexts",
    "labs.engine.histories.smaller": "labs.engine.histories.minimize",
    "labs.exchange": "labs.runs.files",
    "labs.expiry": "labs.runs.expiry",
    "labs.family": "labs.runs.lineage",
    "labs.frames": "labs.live.frames",
    "labs.hub": "labs.live.hub",
    "labs.judging": "labs.replay.histories",
    "labs.marks": "labs.live.timeline_marks",
    "labs.measuring": "labs.replay.predictions",
    "labs.player": "labs.pages.player",
    "labs.rights": "labs.runs.rights",
    "labs.run_views": "labs.pages.runs",
    "labs.slices": "labs.live.worker",
    "labs.source": "labs.pages.source",
    "labs.stream": "labs.live.stream",
    "labs.sweep_views": "labs.pages.sweeps",
    "labs.sweeps": "labs.replay.sweeps",
    "labs.verification": "labs.replay.challenges",
    "labs.views": "labs.pages.lab",
    "lessons.asking": "lessons.question_bank",
    "lessons.authoring.pages": "lessons.authoring.admin_pages",
    "lessons.bank": "lessons.question_models",
    "lessons.content.bounds": "lessons.content.text_limits",
    "lessons.content.check": "lessons.content.references",
    "lessons.content.library": "lessons.content.course_files",
    "lessons.content.matter": "lessons.content.front_matter",
    "lessons.indexing": "lessons.search_index",
    "lessons.questions.dealing": "lessons.questions.shuffling",
    "lessons.questions.fitting": "lessons.questions.compatibility",
    "lessons.questions.form": "lessons.questions.item_flaws",
    "lessons.questions.lines": "lessons.questions.body_lines",
    "lessons.questions.orders": "lessons.questions.order_scores",
    "lessons.questions.places": "lessons.questions.positions",
    "lessons.questions.sent": "lessons.questions.answer_fields",
    "lessons.questions.shares": "lessons.questions.partial_credit",
    "lessons.questions.showing": "lessons.questions.rendering",
    "lessons.questions.values": "lessons.questions.value_answers",
    "lessons.reading": "lessons.reading_models",
    "lessons.shapes": "lessons.outlines",
    "lessons.taught": "lessons.published_concepts",
}


class MovedModules(MetaPathFinder, Loader):
    """Finds what no other finder does: the module under its new name."""

    def find_spec(
        self, name: str, path: Sequence[str] | None, target: ModuleType | None = None
    ) -> ModuleSpec | None:
        return ModuleSpec(name, self) if name in MOVED else None

    def get_code(self, name: str) -> CodeType | None:
        """For `python -m` with the old name."""
        spec = find_spec(MOVED[name])
        loader = spec.loader if spec else None
        return loader.get_code(MOVED[name]) if isinstance(loader, InspectLoader) else None

    def create_module(self, spec: ModuleSpec) -> ModuleType:
        new = MOVED[spec.name]
        warnings.warn(f"The module {spec.name} is {new} now.", DeprecationWarning, stacklevel=2)
        module = import_module(new)
        spec.loader_state = module.__spec__
        return module

    def exec_module(self, module: ModuleType) -> None:
        """The module has run already. The import system gave it the spec of the old name; its own
        comes back.
        """
        assert module.__spec__ is not None
        module.__spec__ = module.__spec__.loader_state


def former_names(folder: str, *modules: str) -> Callable[[str], Any]:
    """The `__getattr__` of a folder that was one module: what that had is in these modules now."""

    def find(name: str) -> Any:
        if not name.startswith("__") and find_spec(f"{folder}.{name}") is None:
            for module in map(import_module, modules):
                if hasattr(module, name):
                    text = f"{name} of {folder} is in {module.__name__} now."
                    warnings.warn(text, DeprecationWarning, stacklevel=2)
                    return getattr(module, name)
        raise AttributeError(f"module {folder!r} has no attribute {name!r}")

    return find


def install() -> None:
    sys.meta_path.append(MovedModules())
