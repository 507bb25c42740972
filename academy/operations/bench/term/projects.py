"""Gives one student the term's code, designs, runs and nights on call, and links to some."""

import sys
import time

import msgspec
from django.db import transaction

from academy.accounts.models import User
from academy.calendars.models import Feed
from academy.classes import codes
from academy.exercises import tokens
from academy.exercises.models import Submission, Version
from academy.jobs.models import Job
from academy.judging.requests import enqueue
from academy.learning.models import SharedReport, make_key
from academy.learning.paths import Path
from academy.learning.sharing import showcases
from academy.oncall import shifts
from academy.oncall.models import Shift
from academy.operations.bench.term.opening import EXERCISE, INCIDENT
from academy.planning.terms import Term
from academy.quizzes.homework import jobs as homework
from academy.quizzes.models import Attempt, State
from academy.studio import judgements
from academy.studio.models import Decision, Design, Exhibit, FirstPass, Judgement
from labs.catalog.studio.design import plain
from labs.engine.definition import ENGINE_VERSION
from labs.exercises import registry
from labs.models import Run
from labs.runs import copies, known_labs
from labs.sandbox import jail
from labs.studio.incidents.actions import Action
from labs.studio.incidents.judge import write_reference
from labs.studio.judge import judge
from labs.studio.ladder import list_chapters, read_solution

EXERCISES, VERSIONS, LABS = 8, 15, 20
EXHIBITED = ("shop-5", "shop-10")  # the last is also shared
OPEN_INCIDENT = "bank"
JUDGED_S_MAX = 600


def do_projects(term: Term, user: User) -> None:
    solve_tasks(user)
    shifts.start(user, OPEN_INCIDENT)
    build_shop(user)
    write_code(term, user)
    play_labs(term, user)
    wait_for_judges(user)
    count_homework(term, user)
    share_work(user)


@transaction.atomic
def solve_tasks(user: User) -> None:
    shift = shifts.start(user, INCIDENT)
    shifts.save(shift, "actions", plain([Action(what="wait")]))
    shifts.save(shift, "post_mortem", plain(write_reference(shift.variant)))
    shifts.ask_judge(shift)
    if jail.availability():  # or nobody could judge the code
        source = registry.find(EXERCISE).reference.text
        enqueue(Submission(user=user, slug=EXERCISE, kind=Submission.Kind.TESTS, source=source))


def build_shop(user: User) -> None:
    """Passes every chapter with its solution, which is judged with one seed."""
    for brief in list_chapters():
        solution = read_solution(brief.slug).design
        verdict = plain(judge(solution, brief, (1,), explain=False))
        drawn = {"user": user, "slug": brief.slug, "drawing": plain(solution)}
        judged = judgements.columns(plain(solution), brief)
        judged |= {"user": user, "state": "done", "verdict": verdict}
        design = Design.objects.create(name=brief.title, is_chapter=True, revision=30, **drawn)
        Judgement.objects.create(kind=Judgement.Kind.DESIGN, design=design, **judged)
        FirstPass.objects.create(brief=plain(brief), verdict=verdict, **drawn)
        Decision.objects.create(
            user=user, slug=brief.slug, choice="I added a replica. " * 5, cost="It costs more. " * 5
        )
        if brief.slug in EXHIBITED:
            exhibit = Exhibit.objects.create(seat=user.memberships.get(), **drawn)
            Judgement.objects.create(kind=Judgement.Kind.EXHIBIT, exhibit=exhibit, **judged)


def write_code(term: Term, user: User) -> None:
    slugs = [entry.name for entry in term.entries if entry.kind == "exercise"]
    Version.objects.bulk_create(
        Version(
            user=user,
            slug=slug,
            number=number,
            kind=Version.Kind.SAVED,
            source=f"{registry.find(slug).reference.text}# {number}\n",
        )
        for slug in slugs[:EXERCISES]
        for number in range(1, VERSIONS + 1)
    )


def play_labs(term: Term, user: User) -> None:
    slugs = [entry.name for entry in term.entries if entry.kind == "lab"]
    labs = [known_labs.find(slug) for slug in slugs[:LABS] if not known_labs.is_real(slug)]
    Run.objects.bulk_create(
        Run(
            owner=user,
            lab=lab.slug,
            lab_version=lab.version,
            engine_version=ENGINE_VERSION,
            scenario=lab.scenarios[0].name,
            seed=seed,
        )
        for lab in labs
        for seed in (1, 2)
    )


def wait_for_judges(user: User) -> None:
    unmarked = Attempt.objects.filter(user=user).exclude(state=State.GRADED)
    for _ in range(JUDGED_S_MAX):
        if not (unmarked.exists() or Job.objects.filter(user=user.pk).exists()):
            return
        time.sleep(1)
    sys.exit(f"The term's tasks were not judged within {JUDGED_S_MAX} s.")


def count_homework(term: Term, user: User) -> None:
    """Dates the passes to the first week, so that they were on time."""
    at = term.weeks[0].starts_at
    Shift.objects.filter(user=user, slug=INCIDENT).update(asked_at=at)
    Submission.objects.filter(user=user).update(created_at=at)
    FirstPass.objects.filter(user=user).update(passed_at=at)
    for schedule in term.school_class.quiz_schedules.exclude(quiz__task=""):
        homework.collect(schedule, user.pk)


def share_work(user: User) -> None:
    copies.share(user, user.runs.earliest("created_at"))
    Design.objects.filter(user=user, slug=EXHIBITED[-1]).update(share_key=make_key())
    work = msgspec.to_builtins(showcases.gather_work(Path(user)))
    SharedReport.objects.create(user=user, route=showcases.ROUTE, content=work)
    Feed.objects.create(user=user, token=codes.new_token())
    tokens.create(user, "Laptop")
