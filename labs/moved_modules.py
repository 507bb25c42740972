"""Old names of modules go on working for code that was written for an earlier version; a warning
says where the module is now.
"""

from __future__ import annotations

import sys
import warnings
from collections.abc import Callable, Sequence
from functools import partial
from importlib import import_module
from importlib.abc import InspectLoader, Loader, MetaPathFinder
from importlib.machinery import ModuleSpec
from importlib.util import find_spec
from types import CodeType, ModuleType
from typing import Any

MOVED = {
    "academy.accounts.links": "academy.accounts.one_time_links",
    "academy.accounts.seen": "academy.accounts.last_seen",
    "academy.archive": "academy.operations.archive",
    "academy.bench": "academy.operations.bench",
    "academy.class_quizzes": "academy.quiz_management",
    "academy.classes.enrolment": "academy.classes.roster_import",
    "academy.classes.words": "academy.formats.plurals",
    "academy.classes.zones": "academy.classes.time_zones",
    "academy.drill": "academy.operations.drill",
    "academy.exercises.queue": "academy.exercises.submissions",
    "academy.exercises.worker": "academy.exercises.jobs",
    "academy.gradebook.book": "academy.gradebook.cell_values",
    "academy.gradebook.explain": "academy.gradebook.explanations",
    "academy.gradebook.proof": "academy.gradebook.consistency",
    "academy.insight.answers": "academy.insight.answer_counts",
    "academy.insight.firsts": "academy.insight.first_attempts",
    "academy.judging.queue": "academy.judging.requests",
    "academy.launch": "academy.operations.launch",
    "academy.launch.__main__": "academy.operations.__main__",
    "academy.launch.account": "academy.operations.launch.processes.account",
    "academy.launch.browser": "academy.operations.testing.browser",
    "academy.launch.child": "academy.runtime.child_process",
    "academy.launch.command": "academy.operations.launch.django_command",
    "academy.launch.conda_forge": "labs.real.conda_forge",
    "academy.launch.debian_packages": "academy.operations.testing.debian_packages",
    "academy.launch.external_servers": "academy.operations.launch.servers.external",
    "academy.launch.given": "academy.operations.launch.servers.external",
    "academy.launch.lab_test": "academy.operations.testing.lab_test",
    "academy.launch.main": "academy.operations.cli",
    "academy.launch.own_postgresql": "academy.operations.launch.servers.private_postgresql",
    "academy.launch.own_redis": "academy.operations.launch.servers.private_redis",
    "academy.launch.place": "academy.runtime.paths",
    "academy.launch.programs": "academy.operations.launch.site_programs",
    "academy.launch.proof": "academy.operations.launch.self_check",
    "academy.launch.pytest_databases": "academy.operations.testing.pytest_databases",
    "academy.launch.pytest_tiers": "academy.operations.testing.pytest_tiers",
    "academy.launch.ready": "academy.operations.launch.readiness",
    "academy.launch.server_account": "academy.operations.launch.processes.account",
    "academy.launch.server_programs": "academy.operations.launch.servers.executables",
    "academy.launch.services": "academy.operations.launch.servers.services",
    "academy.launch.software": "academy.operations.launch.servers.executables",
    "academy.launch.suite": "academy.operations.testing.test_run",
    "academy.launch.supervise": "academy.operations.launch.processes.supervisor",
    "academy.launch.test_run": "academy.operations.testing.test_run",
    "academy.launch.watchdog": "academy.operations.launch.processes.watchdog",
    "academy.limits": "academy.web.request_limits",
    "academy.log_masking": "academy.runtime.log_masking",
    "academy.open_files": "academy.runtime.open_files",
    "academy.origin": "academy.web.websocket_origin",
    "academy.plurals": "academy.formats.plurals",
    "academy.privacy.people": "academy.privacy.account_lookup",
    "academy.privacy.shapes": "academy.privacy.exported_columns",
    "academy.privacy.table": "academy.privacy.personal_data",
    "academy.quizzes.alone": "academy.jobs.advisory_lock",
    "academy.quizzes.attempt_staff_views": "academy.quiz_management.attempt_views",
    "academy.quizzes.cautions": "academy.quizzes.schedules.rule_warnings",
    "academy.quizzes.challenges": "academy.quizzes.attempts.challenges",
    "academy.quizzes.dealing": "academy.quizzes.attempts.question_selection",
    "academy.quizzes.draft_views": "academy.quizzes.pages.drafts",
    "academy.quizzes.forms": "academy.quiz_management.forms",
    "academy.quizzes.interventions": "academy.quizzes.marking.interventions",
    "academy.quizzes.lab_views": "academy.quizzes.pages.labs",
    "academy.quizzes.likeness": "academy.quiz_management.similarity",
    "academy.quizzes.marking.advisory_lock": "academy.jobs.advisory_lock",
    "academy.quizzes.marking.programs": "academy.quizzes.marking.judges",
    "academy.quizzes.mastery": "academy.quizzes.marking.mastery",
    "academy.quizzes.offers": "academy.quizzes.pages.available_quizzes",
    "academy.quizzes.policy": "academy.quizzes.schedules.policy",
    "academy.quizzes.regrade_changes": "academy.quizzes.regrades.question_changes",
    "academy.quizzes.regrade_effects": "academy.quizzes.regrades.effects",
    "academy.quizzes.regrade_marks": "academy.quizzes.regrades.modes",
    "academy.quizzes.regrade_models": "academy.quizzes.models.regrades",
    "academy.quizzes.regrade_replay": "academy.quizzes.regrades.replay",
    "academy.quizzes.regrade_tasks": "academy.jobs.tasks",
    "academy.quizzes.regrade_urls": "academy.quizzes.regrades.urls",
    "academy.quizzes.regrade_views": "academy.quizzes.regrades.views",
    "academy.quizzes.regrade_work": "academy.quizzes.regrades.batches",
    "academy.quizzes.regrades.tasks": "academy.jobs.tasks",
    "academy.quizzes.regrading": "academy.quizzes.regrades.requests",
    "academy.quizzes.schedule_models": "academy.quizzes.models.schedules",
    "academy.quizzes.schedules.secrecy": "academy.quizzes.schedules.embargoes",
    "academy.quizzes.scheduling": "academy.quiz_management.scheduling",
    "academy.quizzes.showing": "academy.quizzes.pages.presentation",
    "academy.quizzes.staff_showing": "academy.quiz_management.overview",
    "academy.quizzes.staff_urls": "academy.quiz_management.urls",
    "academy.quizzes.staff_views": "academy.quiz_management.views",
    "academy.quizzes.templatetags.staff_words": "academy.quiz_management.templatetags.staff_words",
    "academy.quizzes.views": "academy.quizzes.pages.attempts",
    "academy.redis_addresses": "academy.runtime.redis_addresses",
    "academy.request_limits": "academy.web.request_limits",
    "academy.site.desk": "academy.site.dashboard",
    "academy.site.nul": "academy.site.malformed_input",
    "academy.site.nul_characters": "academy.site.malformed_input",
    "academy.site.quiet": "academy.site.refusal_log",
    "academy.static": "academy.web.static_files",
    "academy.static_files": "academy.web.static_files",
    "academy.studio.exhibits": "academy.studio.gallery_entries",
    "academy.studio.worker": "academy.studio.jobs",
    "academy.tables.understood": "academy.tables.parsed_table",
    "academy.websocket_deflate": "academy.web.websocket_deflate",
    "academy.websocket_origin": "academy.web.websocket_origin",
    "academy.websocket_user": "academy.web.websocket_user",
    "academy.wire": "academy.web.websocket_deflate",
    "labs.achieved": "labs.runs.progress",
    "labs.allowance": "labs.live.quotas",
    "labs.answers": "labs.pages.json_api",
    "labs.beside_views": "labs.pages.compare",
    "labs.brief": "labs.pages.brief",
    "labs.catalog.balancing.crowd": "labs.parts.crowd",
    "labs.catalog.capacity.labels": "labs.catalog.capacity.panels",
    "labs.catalog.request_path.labels": "labs.catalog.request_path.panels",
    "labs.catalog.studio.days": "labs.catalog.studio.scenarios",
    "labs.catalog.studio.fronts": "labs.catalog.studio.edge",
    "labs.catalog.studio.machine": "labs.catalog.studio.server",
    "labs.catalog.studio.mistakes": "labs.catalog.studio.validation_errors",
    "labs.catalog.studio.people": "labs.catalog.studio.load_generator",
    "labs.catalog.studio.places": "labs.catalog.studio.placement",
    "labs.catalog.studio.tally": "labs.catalog.studio.stats",
    "labs.copies": "labs.runs.copies",
    "labs.engine.busy_context": "labs.engine.node",
    "labs.engine.by_hand": "labs.engine.stepping",
    "labs.engine.dice": "labs.engine.rng",
    "labs.engine.fast_contexts": "labs.engine.node",
    "labs.engine.heap": "labs.engine.event_queue",
    "labs.engine.histories.smaller": "labs.engine.histories.minimize",
    "labs.engine.trace": "labs.engine.text_log",
    "labs.exchange": "labs.runs.files",
    "labs.exercises.trial": "labs.exercises.case_run",
    "labs.expiry": "labs.runs.expiry",
    "labs.family": "labs.runs.lineage",
    "labs.frames": "labs.live.frames",
    "labs.hub": "labs.live.hub",
    "labs.judging": "labs.replay.histories",
    "labs.live.errands": "labs.live.one_off_requests",
    "labs.live.scripts": "labs.live.redis_client",
    "labs.live.timeline_marks": "labs.live.timeline_markers",
    "labs.marks": "labs.live.timeline_markers",
    "labs.measuring": "labs.replay.predictions",
    "labs.player": "labs.pages.player",
    "labs.rights": "labs.runs.rights",
    "labs.run_views": "labs.pages.runs",
    "labs.sandbox.jail.proof": "labs.sandbox.jail.self_check",
    "labs.sandbox.maelstrom.trial": "labs.sandbox.maelstrom.runner",
    "labs.slices": "labs.live.worker",
    "labs.source": "labs.pages.source",
    "labs.stream": "labs.live.stream",
    "labs.studio.purposes": "labs.studio.explanations",
    "labs.studio.trial": "labs.studio.scenario_run",
    "labs.sweep_views": "labs.pages.sweeps",
    "labs.sweeps": "labs.replay.sweeps",
    "labs.verification": "labs.replay.challenges",
    "labs.views": "labs.pages.lab",
    "lessons.addresses": "lessons.course.addresses",
    "lessons.asking": "lessons.item_bank.question_store",
    "lessons.authoring.bank_views": "lessons.authoring.exchange_views",
    "lessons.authoring.pages": "lessons.authoring.admin_pages",
    "lessons.authoring.question_banks": "lessons.authoring.exchange_views",
    "lessons.authoring.rights": "lessons.access.rights",
    "lessons.bank": "lessons.models.questions",
    "lessons.banks": "lessons.exchange",
    "lessons.concept_map": "lessons.concepts.concept_map",
    "lessons.concept_views": "lessons.concepts.views",
    "lessons.content.bounds": "lessons.content.text_limits",
    "lessons.content.check": "lessons.content.references",
    "lessons.content.coverage": "lessons.concepts.coverage",
    "lessons.content.library": "lessons.content.course_files",
    "lessons.content.matter": "lessons.content.front_matter",
    "lessons.content.prerequisites": "lessons.concepts.prerequisites",
    "lessons.context": "lessons.pages.context",
    "lessons.embeds": "lessons.course.embeds",
    "lessons.exporting": "lessons.publishing.exporting",
    "lessons.glossary": "lessons.concepts.glossary",
    "lessons.importing": "lessons.publishing.importing",
    "lessons.indexing": "lessons.search.indexing",
    "lessons.media.refusal": "lessons.conversion.refusal",
    "lessons.modules": "lessons.course.modules",
    "lessons.outlines": "lessons.course.outlines",
    "lessons.own_concepts": "lessons.concepts.own_concepts",
    "lessons.pasting.archives": "lessons.conversion.archives",
    "lessons.progress_views": "lessons.progress.views",
    "lessons.published_concepts": "lessons.concepts.published_concepts",
    "lessons.question_bank": "lessons.item_bank.question_store",
    "lessons.question_models": "lessons.models.questions",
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
    "lessons.quiz_changes": "lessons.item_bank.quiz_changes",
    "lessons.quizzes": "lessons.item_bank",
    "lessons.readers": "lessons.access.readers",
    "lessons.reading": "lessons.models.reading",
    "lessons.reading_models": "lessons.models.reading",
    "lessons.revisions": "lessons.publishing.revisions",
    "lessons.search_index": "lessons.search.indexing",
    "lessons.search_views": "lessons.search.views",
    "lessons.search_words": "lessons.search.english",
    "lessons.shapes": "lessons.course.outlines",
    "lessons.task_quizzes": "lessons.item_bank.task_quizzes",
    "lessons.taught": "lessons.concepts.published_concepts",
    "lessons.unavailable": "lessons.pages.unavailable",
    "lessons.views": "lessons.pages.views",
}

# The names that changed when their module moved, by the module's present name.
RENAMED = {
    "lessons.concepts.coverage": {
        "broken_promises": "check_promises",
        "other_front_matter": "check_front_matter",
        "problems": "find_problems",
        "promises": "read_promises",
        "row": "build_row",
        "rows": "build_rows",
    },
    "lessons.concepts.glossary": {
        "alphabetically": "group_by_letter",
        "capital": "capitalise_term",
        "entries": "list_entries",
        "headword": "get_headword",
    },
    "lessons.concepts.own_concepts": {
        "every": "list_concepts",
        "named": "find_concepts",
        "of_lesson": "list_lesson_concepts",
        "publish": "publish_concepts",
        "stored": "load_stored_concepts",
    },
    "lessons.concepts.prerequisites": {"wrong": "check_needs"},
    "lessons.concepts.published_concepts": {
        "Sight": "ConceptLab",
        "every": "load_readable_concepts",
        "heading": "find_heading",
        "nearest_block": "find_nearest_block",
        "sights": "list_concept_labs",
        "text_of": "parse_published_text",
    },
    "lessons.concepts.views": {
        "concept": "show_concept",
        "course_map": "show_map",
        "glossary": "show_glossary",
    },
    "lessons.conversion.archives": {"contents": "read_member", "members": "unpack_archive"},
    "lessons.course.embeds": {
        "Shown": "EmbeddedPart",
        "fill": "embed_parts",
        "lab_info": "find_lab_info",
        "place_of": "name_place",
        "player": "render_player",
        "template_of": "choose_template",
    },
    "lessons.course.modules": {
        "built_in": "make_built_in_module",
        "every": "load_modules",
        "free_number": "find_free_number",
        "grouped": "group_lessons",
        "lesson_numbered": "find_lesson",
        "move": "move_lesson",
        "of": "find_module",
        "order_for": "choose_order",
        "too_early": "find_misordered_lessons",
    },
    "lessons.course.outlines": {
        "of_data": "decode_shape",
        "of_text": "build_shape",
        "shape": "load_shape",
    },
    "lessons.pages.context": {"course": "build_course_context"},
    "lessons.pages.unavailable": {"answer": "render_unavailable"},
    "lessons.pages.views": {"lesson": "show_lesson"},
    "lessons.progress.tracking": {
        "begun_places": "select_begun_places",
        "forget": "reset_progress",
        "opened": "record_visit",
        "place": "find_last_place",
        "published": "list_published",
        "stop": "find_resume_section",
        "take": "record_reading",
        "take_whole": "mark_lesson_read",
    },
    "lessons.progress.views": {
        "keep": "store_report",
        "read": "receive_report",
        "reset": "reset_progress",
        "whole": "mark_as_read",
    },
    "lessons.publishing.exporting": {
        "What": "Outcome",
        "difference": "diff_lesson",
        "export": "export_lesson",
        "is_ours": "is_known_text",
        "lines": "split_lines",
        "published": "select_published",
        "shown": "show_line_ends",
        "text_of": "decode_file",
        "withdrawn": "select_withdrawn",
        "write": "write_atomically",
    },
    "lessons.publishing.importing": {
        "anchors_on_site": "collect_anchors",
        "faults": "find_faults",
        "keep_shapes": "store_shapes",
        "lab_fault": "make_lab_fault",
        "missing": "make_folder_fault",
        "published": "list_published",
        "questions_on_site": "collect_names",
        "remember": "store_faults",
        "take": "import_files",
        "type_fault": "make_type_fault",
    },
    "lessons.publishing.revisions": {
        "add": "add_revision",
        "base_of": "find_merge_base",
        "edit": "publish_edit",
        "holds_all": "contains_all_edits",
        "lock": "lock_lesson",
        "settle": "settle_conflict",
        "show": "publish_revision",
        "withdraw": "withdraw_lesson",
    },
    "lessons.item_bank.question_store": {
        "KEPT": "CACHED_MAX",
        "hash_of": "hash_question",
        "kind_of": "get_question_type",
        "publish": "publish_quizzes",
        "question_of": "load_question",
        "quizzes_on": "find_concept_quizzes",
        "read_back": "parse_question",
        "slots": "build_slots",
        "take": "store_questions",
        "withdraw": "withdraw_quizzes",
        "words_of": "summarise_prompt",
    },
    "lessons.item_bank.quiz_changes": {
        "affected": "describe_effects",
        "change_of": "describe_change",
    },
    "lessons.search.english": {"paraphrased": "replace_idioms"},
    "lessons.search.indexing": {
        "entry": "make_entry",
        "everything": "rebuild_index",
        "forget": "remove_lesson",
        "lesson": "index_lesson",
        "of_briefs": "make_brief_entries",
        "of_concepts": "make_concept_entries",
        "of_exercises": "make_exercise_entries",
        "of_labs": "make_lab_entries",
        "of_sections": "make_section_entries",
        "replace": "replace_entries",
    },
    "lessons.search.queries": {
        "Found": "SearchResults",
        "as_kept": "make_raw_query",
        "best": "rank_entries",
        "find": "search_entries",
        "found": "build_results",
        "headlines": "make_headlines",
        "in_words": "split_words",
        "kind": "describe_kind",
        "marked": "highlight_field",
        "named_by": "score_naming",
        "names_of": "list_entry_names",
        "nearest": "correct_spelling",
        "quoted": "quote_word",
        "rank_of": "make_rank",
        "readable": "select_readable",
        "resemblance": "score_resemblance",
        "result": "build_result",
        "stems": "stem_words",
        "synonyms": "load_synonyms",
        "terms_of": "parse_terms",
        "url": "build_url",
        "vocabulary": "load_vocabulary",
        "with_marks": "load_highlighted",
    },
    "lessons.search.views": {"search": "show_search", "within_rate": "is_within_rate"},
}


def new_name(old: str) -> str | None:
    """Where the module is now, if it or its package moved."""
    if old in MOVED:
        return MOVED[old]
    package, _, name = old.rpartition(".")
    moved = new_name(package) if package else None
    return f"{moved}.{name}" if moved else None


def find_renamed(module: ModuleType, name: str) -> Any:
    """Looks up an old name. A module gets this as its `__getattr__` once it is imported by its own
    old name, so code that uses the new module name cannot rely on the old names in it.
    """
    new = RENAMED[module.__name__].get(name)
    if new is None:
        raise AttributeError(f"module {module.__name__!r} has no attribute {name!r}")
    warnings.warn(f"{name} of {module.__name__} is {new} now.", DeprecationWarning, stacklevel=2)
    return getattr(module, new)


class MovedModules(MetaPathFinder, Loader):
    """Imports the module under its new name. It comes before the other finders, which would run a
    second copy of a module in a package that moved.
    """

    def find_spec(
        self, name: str, path: Sequence[str] | None, target: ModuleType | None = None
    ) -> ModuleSpec | None:
        new = new_name(name)
        found = find_spec(new) if new else None
        if found is None:
            return None
        return ModuleSpec(name, self, is_package=found.submodule_search_locations is not None)

    def get_code(self, name: str) -> CodeType | None:
        """For `python -m` with the old name."""
        new = new_name(name) or name
        spec = find_spec(new)
        loader = spec.loader if spec else None
        return loader.get_code(new) if isinstance(loader, InspectLoader) else None

    def create_module(self, spec: ModuleSpec) -> ModuleType:
        new = new_name(spec.name) or spec.name
        warnings.warn(f"The module {spec.name} is {new} now.", DeprecationWarning, stacklevel=2)
        module = import_module(new)
        if new in RENAMED:
            vars(module)["__getattr__"] = partial(find_renamed, module)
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
                if name in RENAMED.get(module.__name__, ()):
                    return find_renamed(module, name)
                if hasattr(module, name):
                    text = f"{name} of {folder} is in {module.__name__} now."
                    warnings.warn(text, DeprecationWarning, stacklevel=2)
                    return getattr(module, name)
        raise AttributeError(f"module {folder!r} has no attribute {name!r}")

    return find


def install() -> None:
    sys.meta_path.insert(0, MovedModules())
