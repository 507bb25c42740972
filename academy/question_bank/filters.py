"""The form that searches and filters the bank."""

from typing import Any

from django import forms
from django.db.models import Q, QuerySet
from django.http import QueryDict

from academy.accounts.models import User
from academy.question_bank import access
from lessons.concepts import own_concepts
from lessons.content import course_files
from lessons.course import outlines
from lessons.item_bank import selection
from lessons.models import Question
from lessons.questions import registry

ANY = ("", "Any")
KEYS = (ANY, ("variants", "Variants"), ("fixed", "Fixed key"))
SOURCES = (
    ANY,
    ("mine", "Mine"),
    ("shared", "From colleagues"),
    ("built-in", "Built-in"),
    ("withdrawn", "Withdrawn by me"),
)


def list_concept_choices() -> list[tuple[str, str]]:
    concepts = sorted(own_concepts.list_concepts(), key=lambda concept: concept.name.casefold())
    return [ANY, *((concept.slug, concept.name) for concept in concepts)]


def list_page_choices() -> list[tuple[str, Any]]:
    groups: list[tuple[str, Any]] = [ANY]
    for number, shape in outlines.load_shapes().items():
        pages = [(f"{number}/{page.id}", page.title) for page in shape.pages]
        groups.append((f"Lesson {number}", [(number, f"All of {number}"), *pages]))
    return groups


def list_type_choices() -> list[tuple[str, str]]:
    return [ANY, *((kind.name, kind.title) for kind in registry.types().values())]


class CriteriaForm(forms.Form):
    concept = forms.ChoiceField(required=False, choices=list_concept_choices)
    needs = forms.ChoiceField(label="Lesson or page", required=False, choices=list_page_choices)
    type = forms.ChoiceField(required=False, choices=list_type_choices)
    difficulty = forms.ChoiceField(
        required=False, choices=[ANY, *((level, level.title()) for level in registry.DIFFICULTIES)]
    )

    def apply_criteria(self, questions: QuerySet[Question]) -> QuerySet[Question]:
        chosen = self.cleaned_data
        criteria = selection.Criteria(
            concepts=chosen["concept"].split(),
            types=chosen["type"].split(),
            difficulties=chosen["difficulty"].split(),
        )
        return selection.filter_questions(questions.filter(match_page(chosen["needs"])), criteria)


class FilterForm(CriteriaForm):
    field_order = ("words",)

    words = forms.CharField(required=False, max_length=200, widget=forms.SearchInput)
    key = forms.ChoiceField(required=False, choices=KEYS)
    source = forms.ChoiceField(required=False, choices=SOURCES)

    def __init__(self, query: QueryDict, user: User) -> None:
        super().__init__(query)
        self.user = user

    def select_questions(self) -> QuerySet[Question]:
        """Those without a lesson come first, and then the others in the order of the course."""
        if not self.is_valid():
            return Question.objects.none()
        chosen = self.cleaned_data
        found = access.select_listed(self.user).filter(
            match_source(chosen["source"], self.user),
            *map(match_word, chosen["words"].split()),
            is_withdrawn=chosen["source"] == "withdrawn",
        )
        if chosen["key"]:
            found = found.filter(current__has_fixed_key=chosen["key"] == "fixed")
        found = self.apply_criteria(found).select_related("lesson", "owner")
        return found.order_by("-stands_alone", "lesson__order", "pk")


def match_word(word: str) -> Q:
    return Q(words__icontains=word) | Q(uid__icontains=word) | Q(current__source__icontains=word)


def match_page(wanted: str) -> Q:
    """Unlike an exam's criteria, this also finds a question that needs other pages too."""
    if not wanted:
        return Q()
    pages = selection.map_sections().items()
    sections = [section for section, page in pages if wanted in (page, page.partition("/")[0])]
    return Q(pages__has_any_keys=sections) | Q(lesson__number=wanted)


def match_source(source: str, user: User) -> Q:
    built_in = Q(uid__in=course_files.built_in_questions())
    own = Q(owner=user) | Q(lesson__held_by=user) | Q(lesson__published__author=user)
    sources = {"mine": own & ~built_in, "shared": ~own & ~built_in, "built-in": built_in}
    return sources.get(source, Q())
