"""Reads from a request which question a page of regrades is about, and in which assessment."""

from dataclasses import dataclass
from typing import Any

from django.http import Http404, HttpRequest
from django.shortcuts import get_object_or_404

from academy.classes.gates import require_instructor_of_open_class
from academy.classes.models import SchoolClass
from academy.quizzes.models import QuizSchedule
from academy.quizzes.models.regrades import IN_FORCE, KEY_MODES
from academy.quizzes.regrades import class_keys, reach, requests
from lessons.models import Question, QuestionVersion


@dataclass(frozen=True, slots=True, kw_only=True)
class Subject:
    school_class: SchoolClass
    question: Question
    assessments: list[QuizSchedule]  # all that use the question
    schedule: QuizSchedule | None  # None if there are none
    version: QuestionVersion  # whose key the page shows, and a regrade would mark by
    offer: requests.Offer | None

    @property
    def context(self) -> dict[str, Any]:
        return {
            "class": self.school_class,
            "held": self.question,
            "schedule": self.schedule,
            "elsewhere": [one for one in self.assessments if one != self.schedule],
            "offer": self.offer,
        }


def find_subject(request: HttpRequest, pk: int, uid: str) -> Subject:
    """Only for the instructors of the class."""
    school_class = require_instructor_of_open_class(request, pk)
    question = get_object_or_404(
        Question.objects.select_related("current__question", "lesson"), uid=uid
    )
    if question.current is None:
        raise Http404("This question was never published.")
    assessments = reach.list_assessments(school_class, question)
    offer = next(iter(requests.offered(school_class, question)), None)
    sent = request.POST if request.method == "POST" else request.GET
    schedule, version = None, question.current
    if sent.get("assessment"):
        schedule = pick_assessment(assessments, sent["assessment"])
    elif assessments:
        schedule = max(assessments, key=lambda one: bool(offer and one.quiz_id in offer.quizzes))
    if schedule:
        offer = offer if offer and schedule.quiz_id in offer.quizzes else None
        if sent.get("version"):
            version = pick_version(school_class, question, sent["version"])
        else:
            version = offer.version if offer else find_present_key(schedule, question)
    return Subject(
        school_class=school_class,
        question=question,
        assessments=assessments,
        schedule=schedule,
        version=version,
        offer=offer,
    )


def pick_assessment(assessments: list[QuizSchedule], sent: object) -> QuizSchedule:
    for schedule in assessments:
        if str(schedule.pk) == sent:
            return schedule
    raise Http404("No such assessment of this class asks the question.")


def pick_version(school_class: SchoolClass, question: Question, sent: object) -> QuestionVersion:
    for version in question.versions.all():
        is_visible = not version.corrects_id or class_keys.is_own(school_class, version)
        if str(version.n) == sent and is_visible:
            return version
    raise Http404("The question has no such version.")


def find_present_key(schedule: QuizSchedule, question: Question) -> QuestionVersion:
    """The class's own key if that is in force, or else the version that a new attempt gets."""
    rules = schedule.rules.filter(question=question, state__in=IN_FORCE, mode__in=KEY_MODES)
    last = max(rules, key=lambda rule: rule.position, default=None)
    if last and last.to_version.corrects_id:
        return last.to_version
    return question.versions.get(pk=schedule.kept_versions.get(question.uid, question.current_id))
