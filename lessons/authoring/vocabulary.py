"""The names that a lesson can use, for the editor's completion, help and dialogs."""

from collections.abc import Mapping
from typing import Any

from django.http import HttpRequest, JsonResponse
from django.views.decorators.cache import never_cache
from django.views.decorators.gzip import gzip_page
from django.views.decorators.http import require_safe

from labs import catalog
from labs.pages.gallery import is_replaced
from labs.real import registry as real
from lessons.access import rights
from lessons.concepts import own_concepts
from lessons.content import cards, references
from lessons.content.lab_references import range_of
from lessons.content.text import parse
from lessons.course import embeds
from lessons.publishing import importing
from lessons.questions import registry

type Named = list[dict[str, Any]]  # each has a `name` and a `title`


@gzip_page
@require_safe
@never_cache
def list_names(request: HttpRequest, number: str) -> JsonResponse:
    rights.require_writer(request)
    return JsonResponse(
        {
            "labs": [describe_lab(info) for info in list_labs()],
            "lessons": list_lessons(but=number),
            "concepts": [
                {"name": concept.slug, "title": concept.name}
                for concept in own_concepts.list_concepts()
            ],
            "drawings": [{"name": name, "title": ""} for name in references.drawings()],
            "exercises": list_cards("exercise"),
            "briefs": list_cards("brief"),
            "types": [
                {"name": kind.name, "title": kind.title, "options": sorted(kind.options)}
                for kind in registry.types().values()
            ],
        }
    )


def list_cards(kind: str) -> Named:
    return [{"name": slug, "title": title} for slug, title in cards.list_titles(kind).items()]


def list_labs() -> list[Mapping[str, Any]]:
    """Lists the simulated and the real labs that a lesson can show without a design of the
    studio.
    """
    infos = filter(None, map(embeds.find_lab_info, (*catalog.slugs(), *real.labs())))
    return [
        info
        for info in infos
        if all(parameter["type"] != "document" for parameter in info["parameters"])
    ]


def describe_lab(info: Mapping[str, Any]) -> dict[str, Any]:
    figures = info["figures"]
    notes = [{"name": name, "title": note.get("text", "")} for name, note in info["notes"].items()]
    return {
        "name": info["slug"],
        "title": info["title"],
        "figures": [
            describe_figure(figure) | {"is_replaced": is_replaced(info["slug"], figure["name"])}
            for figure in figures
        ],
        **{
            kind: list_titles(info[kind])
            for kind in ("scenarios", "steps", "challenges", "measures", "givens")
        },
        "controls": list_titles([control for figure in figures for control in figure["controls"]]),
        "numbers": list_titles([number for figure in figures for number in figure["numbers"]]),
        "events": list_titles([*info["actions"], *notes, *info["checkers"], *info["challenges"]]),
        "parameters": [describe_parameter(parameter) for parameter in info["parameters"]],
    }


def describe_figure(figure: Mapping[str, Any]) -> dict[str, Any]:
    """Includes the controls and numbers that a guide can compare."""
    names = {kind: list_titles(figure[kind]) for kind in ("controls", "numbers")}
    return list_titles([figure])[0] | names


def list_titles(items: list[Mapping[str, Any]]) -> Named:
    titles = {item["name"]: item.get("title") or item.get("label", "") for item in items}
    return [{"name": name, "title": title} for name, title in titles.items()]


def describe_parameter(parameter: Mapping[str, Any]) -> dict[str, Any]:
    values = ("true", "false") if parameter["type"] == "bool" else parameter["choices"]
    limits = f"{range_of(parameter)} {parameter['help']}"
    return {
        "name": parameter["name"],
        "title": f"{parameter['label']}: {limits}",
        "label": parameter["label"],
        "hint": parameter["help"] if values else limits,
        "values": [{"name": str(value), "title": ""} for value in values],
    }


def list_lessons(but: str) -> Named:
    return [
        {
            "name": lesson.number,
            "title": lesson.title,
            "sections": [
                {"name": heading.id, "title": heading.text}
                for heading in parse(lesson.published.source).outline
            ],
        }
        for lesson in importing.list_published()
        if lesson.published and lesson.number != but
    ]
