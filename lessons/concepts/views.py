"""Pages of the course's concepts: each one, all by letter, and the map of what needs what. Each
concept is open to the readers of its lesson.
"""

from typing import Any

from django.http import Http404, HttpRequest, HttpResponse
from django.shortcuts import render
from django.views.decorators.http import require_safe

from lessons.concepts import concept_map, published_concepts
from lessons.concepts.glossary import group_by_letter
from lessons.content.topics import list_topics_about
from lessons.item_bank import question_store


@require_safe
def show_concept(request: HttpRequest, slug: str) -> HttpResponse:
    """Shows a concept's definition, its section and labs, its prerequisites and its dependants."""
    shown = published_concepts.load_readable_concepts(request.user)
    taught = shown.get(slug)
    if taught is None:
        raise Http404(f"There is no concept {slug}.")
    text = published_concepts.parse_published_text(taught.lesson)
    page = {
        "one": taught,
        "heading": published_concepts.find_heading(taught.concept, text),
        "sights": published_concepts.list_concept_labs(taught.concept, text),
        "needs": concept_map.list_prerequisites(taught, shown),
        "builds": [node.taught for node in concept_map.list_dependants(taught, shown)],
        "topics": list_topics_about([slug]),
        "quizzes": question_store.find_concept_quizzes(slug, request.user),
    }
    return render(request, "lessons/concept.html", page)


@require_safe
def show_glossary(request: HttpRequest) -> HttpResponse:
    """Lists all topics, and all concepts by letter, or those of one lesson: `?lesson=8.5`."""
    shown = list(published_concepts.load_readable_concepts(request.user).values())
    lessons = list({taught.lesson.number: taught.lesson for taught in shown}.values())
    number = request.GET.get("lesson", "")
    chosen = next((lesson for lesson in lessons if lesson.number == number), None)
    if number and chosen is None:
        raise Http404("There is no such lesson, or it has no concepts.")
    listed = [taught for taught in shown if chosen is None or taught.lesson == chosen]
    page = {
        "letters": group_by_letter(listed),
        "lessons": lessons,
        "chosen": chosen,
        "count": len(listed),
        "topics": list_topics_about({taught.concept.slug for taught in listed}),
    }
    return render(request, "lessons/glossary.html", page)


@require_safe
def show_map(request: HttpRequest) -> HttpResponse:
    """Maps the concepts of one lesson, `?lesson=8.5`, or those around one, `?concept=majority`."""
    shown = published_concepts.load_readable_concepts(request.user)
    lessons = {taught.lesson.number: taught.lesson for taught in shown.values()}
    slug, number = request.GET.get("concept"), request.GET.get("lesson")
    if (slug and slug not in shown) or (number and number not in lessons):
        raise Http404("The map has no such concept or lesson.")
    page: dict[str, Any] = {"lessons": list(lessons.values()), "concepts": list(shown.values())}
    if slug:
        chosen = shown[slug]
        page |= {
            "chosen": chosen,
            "lesson": chosen.lesson,
            "prerequisites": concept_map.build_prerequisite_tree(chosen, shown).children,
            "dependants": concept_map.list_dependants(chosen, shown),
        }
    elif lessons:
        number = number or next(iter(lessons))
        page |= {"lesson": lessons[number], "trees": concept_map.build_lesson_trees(number, shown)}
    return render(request, "lessons/map.html", page)
