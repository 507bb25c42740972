"""Gives each of the site's routes an address that leads to the class and one of its students."""

import re
import uuid
from collections.abc import Iterable, Iterator
from typing import Any, NamedTuple

from django.apps import apps
from django.urls import URLPattern, URLResolver, get_resolver, resolve

from academy.accounts import one_time_links
from academy.accounts.models import User
from academy.calendars.models import Feed
from academy.classes import members
from academy.classes.models import SchoolClass
from academy.exercises.models import Submission, Version
from academy.help_requests.models import HelpRequest
from academy.insight.simulation import demonstration
from academy.learning.models import SharedReport
from academy.lti.models import Course
from academy.lti.protocol import registration
from academy.oncall.models import Shift
from academy.operations.bench.term import lms, opening, projects
from academy.quizzes.models import Attempt, QuizSchedule
from academy.sample_class import midterm
from academy.studio.models import Design
from lessons.models import Draft, Lesson

LESSON, PAGE, LAB = "8.5", "election", "raft"
PARAMETER = re.compile(r"\(\?P<(\w+)>(?:[^()]|\([^()]*\))*\)|<(?:\w+:)?(\w+)>")
OF_AN_ASSESSMENT = re.compile(r"<(schedule|attempt|uid)>|^/attempts/|^/quizzes/<name>|/replies/")
QUERIES = {  # with which a route is requested besides
    "/search/": ["q=leader+election"],
    "/classes/<pk>/gradebook/grades.csv": ["as=xlsx", "as=canvas"],
    "/classes/<pk>/progress/export/": ["as=xlsx"],
    "/classes/<pk>/regrades/questions/<uid>/new/": ["assessment=<schedule>"],
    "/classes/<pk>/plan/skip-page/": [f"page={LESSON}/{PAGE}"],
    "/classes/<pk>/plan/add-page/": [f"page={LESSON}/{PAGE}"],
    "/lti/register/<token>/": [f"openid_configuration={lms.ADDRESS}"],
}
type Values = dict[str, Any]


class Address(NamedTuple):
    route: str  # such as /classes/<pk>/
    name: str  # the route with its query, and the kind of assessment if it has one
    path: str


def list_addresses(school_class: SchoolClass, student: User) -> Iterator[Address]:
    """A parameter that is unknown here gets a placeholder, which tells 404 from 405."""
    by_prefix = find_values(school_class, student)
    assessments = {
        kind: describe_attempt(attempt)
        for kind, schedule in find_schedules(school_class).items()
        for attempt in school_class.attempts.filter(user=student, quiz=schedule.quiz)
    }
    for pattern in dict.fromkeys(list_patterns(get_resolver().url_patterns)):
        route = name_route(pattern)
        values = {name: uuid.UUID(int=0) for name in re.findall(r"<uuid:(\w+)>", pattern)}
        for prefix in filter(route.startswith, by_prefix):
            values |= by_prefix[prefix]
        kinds = assessments if OF_AN_ASSESSMENT.search(route) else {"": {}}
        for kind, own in kinds.items():
            if own and "<uuid:pk>" in pattern:
                values["pk"] = own["attempt"]
            for name in (route, *(f"{route}?{query}" for query in QUERIES.get(route, ()))):
                yield Address(route, f"{name} {kind}".strip(), fill_in(name, values | own))


def list_patterns(patterns: Iterable[URLPattern | URLResolver], before: str = "") -> Iterator[str]:
    for entry in patterns:
        pattern = before + str(entry.pattern).removeprefix("^")
        if isinstance(entry, URLResolver):
            yield from list_patterns(entry.url_patterns, pattern)
        else:
            yield pattern


def name_route(pattern: str) -> str:
    return "/" + PARAMETER.sub(r"<\1\2>", pattern).removeprefix("^").removesuffix("$")


def find_route(path: str) -> str:
    return name_route(resolve(path).route)


def fill_in(route: str, values: Values) -> str:
    return PARAMETER.sub(lambda parameter: str(values.get(parameter[2], 0)), route)


def find_schedules(school_class: SchoolClass) -> dict[str, QuizSchedule]:
    """One of each kind of assessment."""
    schedules = school_class.quiz_schedules.select_related("quiz")
    return {
        "exam": schedules.get(quiz__title=opening.EXAM),
        "midterm": schedules.get(quiz__title=midterm.TITLE),
        "quiz": schedules.filter(quiz__task="", quiz__is_exam=False).earliest("pk"),
        "code": schedules.get(quiz__name=f"exercise_{opening.EXERCISE}"),
        "design": schedules.get(quiz__name=f"brief_{opening.BRIEF}"),
        "incident": schedules.get(quiz__name=f"incident_{opening.INCIDENT}"),
    }


def describe_attempt(attempt: Attempt) -> Values:
    essay = attempt.items.filter(question_version__question__type="essay").first()
    item = essay or attempt.items.earliest("slot")
    values: Values = {
        "schedule": attempt.quiz.schedules.get(school_class=attempt.school_class).pk,
        "attempt": attempt.pk,
        "item": item.pk,
        "slot": item.slot,
        "uid": item.question_version.question.uid,
        "name": attempt.quiz.name,
    }
    work = Shift.objects.filter(attempt=attempt).first()
    return values | ({"id": work.pk} if work else {})


def find_values(school_class: SchoolClass, student: User) -> dict[str, Values]:
    """The parameters of the routes that begin with each prefix. A later prefix overrides."""
    enrolment, runs = student.memberships.get(), list(student.runs.filter(share_key=None))
    lesson, chapter = Lesson.objects.get(number=LESSON), projects.EXHIBITED[-1]
    design, course = Design.objects.get(user=student, slug=chapter), Course.objects.get()
    assert lesson.published
    draft = Draft.objects.create(
        lesson=lesson,
        author=demonstration.instructor(),
        source=lesson.published.source,
        base=lesson.published.n,
    )
    report = HelpRequest.objects.filter(user=student).earliest("pk")
    help_request, report.pk, report.school_class = report.pk, None, None
    report.save()
    code = {"user": student, "slug": opening.EXERCISE, "item": None}
    versions, submissions = Version.objects.filter(**code), Submission.objects.filter(**code)
    shifts = Shift.objects.filter(user=student, attempt=None)
    return {
        "/": {"number": LESSON, "page_id": PAGE, "slug": LAB, "figure": "election"},
        "/classes/": {
            "pk": school_class.pk,
            "enrolment": enrolment.pk,
            "section": enrolment.section_id,
            "column": find_schedules(school_class)["midterm"].column.pk,
            "category": school_class.categories.earliest("pk").pk,
            "exam_id": school_class.exams.get(title=opening.EXAM).pk,
            "request_id": help_request,
            "course": course.pk,
        },
        "/classes/<pk>/gallery/": {"slug": chapter},
        "/labs/<slug>/pictures/": {"name": "election"},
        "/labs/<slug>/recordings/": {"slug": "etcd", "figure": "quorum"},
        "/mistakes/": {"request_id": report.pk},
        "/runs/": {"run_id": runs[0].pk, "a": runs[0].pk, "b": runs[1].pk},
        "/exercises/": {"slug": opening.EXERCISE, "id": find_id(submissions)},
        "/exercises/<slug>/changes/": {"slug": "counter", "slot": 1},
        "/exercises/<slug>/versions/": {"id": find_id(versions)},
        "/studio/": {"slug": chapter, "id": design.pk, "key": design.share_key},
        "/on-call/": {"slug": projects.OPEN_INCIDENT},
        "/on-call/<id>/": {"id": shifts.get(slug=opening.INCIDENT).pk},
        "/lti/courses/": {"pk": course.pk},
        "/lessons/<number>/draft/": {"pk": draft.pk},
        "/manual/": {"slug": "exams"},
        "/manual/images/": {"slug": "class"},
        "/practice/": {"kind": "briefs"},
        "/concepts/": {"slug": "majority"},
        "/topics/": {"slug": "consensus"},
        "/admin/": {"app_label": "lessons"},
        **find_admin_values(),
        "/admin/lessons/lesson/": {"pk": lesson.pk, "object_id": lesson.pk},
        "/admin/accounts/user/": {"id": student.pk, "object_id": student.pk},
        **issue_links(school_class, student),
    }


def find_id(rows: Any) -> uuid.UUID:
    return rows.values_list("pk", flat=True).first() or uuid.UUID(int=0)


def find_admin_values() -> dict[str, Values]:
    return {
        f"/admin/{model._meta.app_label}/{model._meta.model_name}/": {
            "object_id": model._base_manager.order_by("pk").values_list("pk", flat=True).last()
        }
        for model in apps.get_models()
    }


def issue_links(school_class: SchoolClass, student: User) -> dict[str, Values]:
    """The addresses whose key or token is all that their visitor needs."""
    invitation = school_class.invitations.create(name="Lea Lund", email="lea@bench.invalid")
    [(_, token)] = members.make_links(school_class, school_class.invitations.all())
    return {
        "/classes/invited/": {"token": token},
        "/classes/<pk>/": {"invitation": invitation.pk},
        "/shared/": {"key": student.runs.exclude(share_key=None).get().share_key},
        "/path/shared/": {"key": SharedReport.objects.get(user=student).key},
        "/calendar/feed/": {"token": Feed.objects.get(user=student).token},
        "/lti/register/": {"token": registration.new_link()},
        "/accounts/reset/": resolve(one_time_links.reset_path(student)).kwargs,
        "/accounts/link/<token>/<pk>/": resolve(one_time_links.make_login_path(student)).kwargs,
    }
