"""The solutions that ship with the site: comparisons of answers with them."""

from collections.abc import Mapping
from functools import lru_cache
from typing import Any

from academy.quiz_management import code_similarity, design_similarity
from labs.catalog.studio.brief import Brief
from labs.catalog.studio.design import Design, read_design
from labs.exercises import registry, solutions
from labs.studio import ladder, library
from lessons.questions import briefs
from lessons.questions.model import Program


def compare_code(program: Program, fingerprint: code_similarity.Fingerprint) -> int:
    """The percentage in common with the closest reference, which is also the annotated solution."""
    if program.module:  # the references are in Python
        return 0
    references = fingerprint_references(program.slug, program.starter)
    return max(code_similarity.percent(fingerprint, reference) for reference in references)


@lru_cache(maxsize=64)
def fingerprint_references(slug: str, starter: str) -> list[code_similarity.Fingerprint]:
    """Includes related exercises, because the last step of Raft also solves the first."""
    sources = {registry.find(related).reference.text for related in solutions.list_related(slug)}
    return [
        code_similarity.fingerprint(Program(slug=slug, source=source, starter=starter))
        for source in sources
    ]


def is_reference_design(dealt: Mapping[str, Any], drawing: Any) -> bool:
    if not drawing or (reference := briefs.find_reference(dealt)) is None:
        return False
    brief = library.briefs().get(dealt["studio_brief"])
    handed_out = list_handed_out(brief) if brief else []
    return design_similarity.is_copy(read_design(drawing), reference, handed_out)


def list_handed_out(brief: Brief) -> list[Design]:
    """For a chapter of the shop: its start, and our designs of the earlier chapters."""
    if not brief.chapter:
        return []
    earlier = [ladder.read_solution(one.slug) for one in ladder.list_earlier(brief)]
    shown = [design for one in earlier for design in (one.design, one.alternative)]
    return [library.starter(brief), *shown]
