"""The questions that an exam can ask, with what a draft needs to know about each."""

from collections.abc import Collection, Hashable, Iterable
from dataclasses import dataclass, replace

from django.db.models import Q, QuerySet

from academy.accounts.models import User
from academy.classes import holds
from academy.classes.models import SchoolClass
from academy.exams import scope
from academy.exams.models import Exam
from academy.question_bank.access import select_listed
from academy.quizzes.schedules import released_keys
from labs.studio.dealt import pools
from lessons.item_bank import effort, ranking, selection
from lessons.item_bank.selection import Criteria
from lessons.models import Question, QuestionVersion
from lessons.questions import changes, registry
from lessons.questions.model import QuestionType

TASK_TYPES = frozenset({"bug", "challenge", "design", "exercise", "oncall"})


@dataclass(frozen=True, slots=True, kw_only=True)
class Candidate(ranking.Candidate):
    is_about_homework: bool = False  # of the exam's weeks

    @property
    def kind(self) -> QuestionType:
        return registry.type_of(self.question.type)

    @property
    def has_public_task(self) -> bool:
        """Even a private question may only name something that the site offers for practice."""
        has_own_brief = self.version.spec.get("studio_brief") in (self.uid, pools.SLUG)
        return self.question.type in TASK_TYPES and not has_own_brief

    @property
    def profile(self) -> Hashable:
        """Questions with the same profile can stand in for each other on a paper."""
        question, version = self.question, self.version
        return (
            (version.points, self.points, frozenset(version.concepts), version.has_fixed_key),
            (question.type, question.difficulty, question.is_private, self.skill),
            self.is_about_homework and self.uid,  # so that all students are asked about that task
        )

    @property
    def time_s(self) -> float:
        return effort.estimate_time_s(self.version)


def describe_versions(exam: Exam, versions: Iterable[QuestionVersion | None]) -> list[Candidate]:
    sections, homework = selection.map_sections(), scope.map_homework(exam)

    def find_part(question: Question) -> str:
        needed = {sections.get(section) for section in question.pages}
        parts = (part for part in reversed(exam.parts) if not needed.isdisjoint(part["pages"]))
        return next((part["title"] for part in parts), "")

    return [
        Candidate(
            version=version,
            part=homework.get(version.question.uid) or find_part(version.question),
            is_about_homework=version.question.uid in homework,
        )
        for version in versions
        if version
    ]


def select_allowed(school_class: SchoolClass, user: User) -> QuerySet[Question]:
    usable = select_listed(user).filter(is_withdrawn=False, type__in=registry.types())
    return usable.exclude(lesson__in=holds.select_withheld(school_class))


def find_available(school_class: SchoolClass, user: User, uids: Collection[str]) -> set[str]:
    """Those that the user, or another instructor of the class, may still use."""
    colleagues = holds.select_instructors().filter(school_class=school_class).exclude(user=user)
    available: set[str] = set()
    for instructor in (user, *(member.user for member in colleagues.select_related("user"))):
        if missing := set(uids) - available:
            allowed = select_allowed(school_class, instructor).filter(uid__in=missing)
            available.update(allowed.values_list("uid", flat=True))
    return available


def search_questions(
    allowed: QuerySet[Question], user: User, criteria: Criteria
) -> QuerySet[Question]:
    """Also finds the user's own questions and those about programs, which name no pages."""
    on_pages = selection.filter_questions(Question.objects.all(), Criteria(pages=criteria.pages))
    is_pageless = Q(owner=user, pages=[]) | Q(type__in=changes.list_type_names(), pages=[])
    in_scope = allowed.filter(Q(pk__in=on_pages) | is_pageless)
    return selection.filter_questions(in_scope, replace(criteria, pages=()))


def list_drawable(exam: Exam, user: User, search: Criteria | None = None) -> list[Candidate]:
    """The candidates for a draw: quick types unless others are asked for, and nothing
    from the exam of a lesson, which its author is probably saving for another day. Nor does it
    take a question whose key is known: a quick public one with a fixed key, or one that a class
    was shown.
    """
    criteria = search or Criteria(pages=exam.pages)
    types = criteria.types or list(filter(registry.is_quick, registry.types()))
    allowed = select_allowed(exam.school_class, user).exclude(is_private=True, stands_alone=False)
    released = {uid for uids in released_keys.map_released().values() for uid in uids}
    quick = list(filter(registry.is_quick, registry.types()))
    is_known = Q(is_private=False, current__has_fixed_key=True, type__in=quick)
    allowed = allowed.exclude(is_known | Q(uid__in=released))
    criteria = replace(criteria, types=types)
    if search:
        questions = search_questions(allowed, user, criteria)
    else:
        questions = selection.filter_questions(allowed, criteria)
        questions |= allowed.filter(uid__in=scope.map_homework(exam))
    return describe_versions(exam, (question.current for question in questions))


def list_alike(first: Candidate, others: Iterable[Candidate]) -> list[str]:
    """Its id, then those of the others that can stand in for it."""
    alike = (other.uid for other in others if other.profile == first.profile)
    return list(dict.fromkeys([first.uid, *alike]))
