"""Challenges of an attempt: the runs that were begun for one, which of them counts, and what a
replay says of it before handing in.

The run counts that the student chose; where they chose none, one that met the challenge does.

A run is begun here with what was dealt, whatever a browser asks for, and written down; only these
and their branches count. What a replay said while the attempt goes on is for the student. The mark
is made from the run as it was when the attempt ended (`seal`).
"""

import uuid
from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from datetime import timedelta
from typing import Any
from zoneinfo import ZoneInfo

from django.core.cache import cache
from django.db import transaction
from django.db.models import Exists, OuterRef, QuerySet
from django.urls import reverse

from academy.classes.time_zones import wall_clock
from academy.quizzes import signals
from academy.quizzes.attempts import endings, locks, refusals
from academy.quizzes.models import (
    Attempt,
    AttemptItem,
    AttemptRun,
    ChallengeAttempt,
    EndReason,
    ResponseEvent,
    State,
)
from academy.quizzes.schedules import policy
from academy.site.refusals import Refused
from labs import runs
from labs.engine.definition import Action, Lab
from labs.models import ChallengePassed, Run, RunCommand
from labs.pages import challenge_figures
from labs.places import Kind, Place
from labs.replay import challenges
from labs.runs import known_labs
from labs.users import User
from lessons.item_bank import question_store

RUNS_MAX = 30  # begun for one challenge of an attempt; branches do not count
SHOWN_MAX = 40  # runs and branches in a list
SEEN_S = 60  # after the end of an attempt a worker may still see a goal met that was met before
ASKED_S = 5  # a replay that was asked for is asked for again after this
STORED = ("met", "not_met")
FACTS = (
    "lab_version",
    "engine_version",
    "commands_digest",
    "outcome",
    "percent",
    "text",
    "evidence",
    "t_us",
    "digest",
)


@dataclass(frozen=True, slots=True, kw_only=True)
class ChallengeRun:
    """A run of a challenge in a list. `percent`: 100 where a worker saw the goal met, computing the
    run or replaying it.
    """

    id: uuid.UUID
    name: str
    label: str  # the name, and when it was begun
    url: str
    percent: int
    text: str = ""

    @property
    def met(self) -> bool:
        return self.percent >= 100


@dataclass(frozen=True, slots=True, kw_only=True)
class CountingRun:
    """Which run counts, as far as is known before handing in: the chosen one, else the newest that
    `met` the challenge.
    """

    met: ChallengeRun | None
    is_chosen: bool
    chosen: ChallengeRun | None = None  # none also where the chosen run was deleted

    @property
    def doubt(self) -> str:
        """Why a student may want to choose otherwise, to go on after the number of the question."""
        if not self.is_chosen:
            return "" if self.met else "no try has met the challenge yet."
        if self.met is None or (self.chosen and self.chosen.met):
            return ""
        chosen = (
            f"{self.chosen.name}, which has not met the challenge"
            if self.chosen
            else "a try that was deleted"
        )
        return f"you chose {chosen}. {self.met.name} has met it."


def is_challenge(item: AttemptItem) -> bool:
    """Whether something is dealt to be played in a lab."""
    return "challenge" in item.dealt


def has_figure(item: AttemptItem) -> bool:
    """A planted bug is hunted in the workbench."""
    slug, name = item.dealt["lab"], item.dealt["challenge"]
    if "program" in item.dealt or not known_labs.has(slug):
        return False
    return challenge_figures.has_figure(known_labs.find(slug), name)


def begin(item: AttemptItem, user: User) -> Run:
    """Another run of what was dealt. Raises attempts.Refused, runs.RunRequestRefused."""
    with transaction.atomic():
        attempt = locks.lock(item.attempt_id, user)
        if attempt.state != State.IN_PROGRESS:
            raise refusals.AttemptOver(
                "The attempt is over. You can keep playing, but that does not change the mark."
            )
        if item.runs.count() >= RUNS_MAX:
            raise Refused(
                f"You have used all {RUNS_MAX} tries for this challenge. You can still open an "
                f"earlier try and change what you did."
            )
        dealt = item.dealt
        run = runs.create(
            user,
            dealt["lab"],
            dealt["scenario"],
            dealt["parameters"],
            dealt["seed"],
            place_of(item),
            version=lab_of(item),
            challenge=dealt["challenge"],
        )
        AttemptRun.objects.create(item=item, run=run)
    return run


def lab_of(item: AttemptItem) -> Lab | None:
    """An attempt stays with the version of the lab that it was begun in, also after an upgrade."""
    first = Run.objects.filter(pk__in=item.runs.values("run")).order_by("created_at").first()
    return (first and runs.code_of(first)) or challenges.lab_for(item.dealt)


def place_of(item: AttemptItem) -> Place:
    """Where a run says it was started."""
    return Place.at(Kind.ATTEMPT, item.attempt_id, item.slot)


def class_of(run: Run) -> int | None:
    """The class in which the run was played for an attempt; None for any other run."""
    if run.place.attempt is None:
        return None
    found = Attempt.objects.filter(pk=run.place.attempt, user=run.owner_id)
    return found.values_list("school_class", flat=True).first()


def begun(item: AttemptItem) -> list[ChallengeRun]:
    """The runs of a challenge and their branches, newest first."""
    if not is_challenge(item):
        return []
    own = Run.objects.filter(
        owner=item.attempt.user_id,
        place=place_of(item),
        origin__in=[Run.Origin.NEW, Run.Origin.BRANCH],
    )
    found = list(own.order_by("-created_at")[:SHOWN_MAX])
    met = seen_met(item, found)
    zone = item.attempt.school_class.zone if item.attempt.school_class else ZoneInfo("UTC")
    lab_url = reverse("quizzes:lab", args=[item.attempt_id, item.slot])
    names = [one.name or f"Try {len(found) - n}" for n, one in enumerate(found)]
    return [
        ChallengeRun(
            id=one.pk,
            name=name,
            label=label(one, name, zone),
            url=f"{lab_url}?run={one.pk}",
            percent=100 if one.pk in met else 0,
        )
        for one, name in zip(found, names, strict=True)
    ]


def seen_met(item: AttemptItem, found: Sequence[Run]) -> set[uuid.UUID]:
    """Those in which the goal was met as a worker saw it, or as a replay of the whole log says,
    where nothing was done before that moment since.
    """
    seen = ChallengePassed.objects.filter(
        run__in=found, challenge=item.dealt["challenge"]
    ).values_list("run", flat=True)
    since = RunCommand.objects.filter(
        run=OuterRef("run"), created_at__gt=OuterRef("created_at"), at_us__lte=OuterRef("t_us")
    )
    # not the item's own verdicts alone: a reopened attempt has the runs of the one before
    replayed = ChallengeAttempt.objects.filter(
        ~Exists(since), run__in=found, challenge=item.dealt["challenge"], outcome="met"
    ).values_list("run", flat=True)
    return {*seen, *replayed}


def shown(item: AttemptItem, view: Mapping[str, Any]) -> Mapping[str, Any]:
    """The view of a question that is asked, with the runs there are where it is a challenge."""
    if not is_challenge(item):
        return view
    found, lab = begun(item), item.dealt["lab"]
    address = [item.attempt_id, item.slot]
    return {
        **view,
        # the consoles of real servers need a wider page
        "plays_in_place": has_figure(item) and not known_labs.is_real(lab),
        "lab_url": reverse("quizzes:lab", args=address),
        "runs_url": reverse("quizzes:runs", args=address),
        "begin_url": reverse("quizzes:begin_run", args=address),
        "runs": found,
        "counting": counting(found, view["run"]),
        "counted": counted(found, {"run": view["run"]}, {}),
        **({"hints": []} if item.attempt.quiz.is_exam else {}),
    }


def counting(found: Sequence[ChallengeRun], chosen: str) -> CountingRun:
    """`chosen`: the id of a run, "" for none."""
    met = next((one for one in found if one.met), None)
    return CountingRun(
        met=met,
        is_chosen=bool(chosen),
        chosen=next((one for one in found if str(one.id) == chosen), None),
    )


def counted(
    found: Sequence[ChallengeRun], answer: Mapping[str, Any], facts: Mapping[str, Any]
) -> str:
    """Which run counts and why, for looking back. `facts`: those of the mark, where they may be
    seen.
    """
    chosen = answer.get("run")
    run = chosen or facts.get("run")
    if not run:
        return "Any try that met the challenge counts." if found else "The challenge was not tried."
    name = next((one.label for one in found if str(one.id) == run), "A try that has been deleted")
    return f"{name}. This try was chosen." if chosen else f"{name}."


def left_unchosen(item: AttemptItem) -> Any:
    """The answer of an attempt that ended without a choice of a run, sealed from the runs as they
    were at that moment.
    """
    attempt = item.attempt
    if not is_challenge(item) or attempt.submitted_at is None:
        return None
    until = attempt.submitted_at
    if attempt.finalize_reason in (EndReason.TIME, EndReason.CLOSED):
        until += timedelta(seconds=policy.of_attempt(attempt).grace_s)
    question = question_store.load_question(item.question_version)
    return question_store.get_question_type(question).seal(
        question, endings.sealing(item, until), None
    )


def met_unchosen(items: QuerySet[AttemptItem, Any]) -> set[int]:
    """Those of these that were handed in blank though a run had met the challenge."""
    blank = items.filter(
        dealt__has_key="challenge",
        responses__kind=ResponseEvent.Kind.FINAL,
        responses__answer__isnull=True,
    )
    places = {place_of(item): item for item in blank.select_related("attempt")}
    met = ChallengePassed.objects.filter(
        run__place__in=places, run__origin__in=[Run.Origin.NEW, Run.Origin.BRANCH]
    )
    return {
        item.pk
        for place, passed_at in met.values_list("run__place", "passed_at")
        if (item := places[place]).attempt.submitted_at
        and passed_at <= item.attempt.submitted_at + timedelta(seconds=SEEN_S)
    }


def solution(item: AttemptItem) -> list[str]:
    """One way to meet the goal, step by step, for whoever teaches; nothing where the lab has it no
    more.
    """
    dealt, lab = item.dealt, is_challenge(item) and lab_of(item)
    if not lab:
        return []
    steps = next((one.solution for one in lab.challenges if one.name == dealt["challenge"]), ())
    return steps_in_words(lab, steps)


def steps_in_words(lab: Lab, steps: Sequence[tuple[int, str, Mapping[str, Any]]]) -> list[str]:
    return [f"{at_us / 1e6:g} s: {said(lab.action(action), args)}" for at_us, action, args in steps]


def said(action: Action, args: Mapping[str, Any]) -> str:
    """Stop (Node: leader)."""
    words = [f"{arg.label}: {spelled(args[arg.name])}" for arg in action.args if arg.name in args]
    return f"{action.title} ({'; '.join(words)})" if words else action.title


def spelled(value: Any) -> str:
    return ", ".join(map(str, value)) if isinstance(value, list) else str(value)


def label(run: Run, name: str, zone: ZoneInfo) -> str:
    branch = (
        f", changed at {run.branched_at_s} s"
        if run.origin == Run.Origin.BRANCH and run.branched_at_us is not None
        else ""
    )
    return f"{name}{branch}, started at {wall_clock(run.created_at, zone):%H:%M:%S} {zone.key}"


def look(item: AttemptItem, run: Run) -> ChallengeAttempt | str:
    """What a replay says of the run as it is now, or why it does not count; "" while that is being
    found out, and a worker is asked.
    """
    reason = challenges.why_not(
        run, set(item.runs.values_list("run", flat=True)), item.attempt.user, item.dealt
    )
    if reason:
        return reason
    found = verdict_of(item, run)
    if found is None and challenges.has_failed(run):
        return ChallengeAttempt(outcome="fault")  # not stored, because the lab may be repaired
    if found is None and cache.add(f"verify:{item.pk}:{run.pk}:{run.revision}", 1, ASKED_S):
        signals.verdict_wanted.send(Run, item=item.pk, run=str(run.pk))
    return found or ""


def verdict_of(item: AttemptItem, run: Run) -> ChallengeAttempt | None:
    digest = challenges.commands_digest(runs.log_of(run))
    return item.challenge_attempts.filter(
        run_uuid=run.pk, commands_digest=digest, lab_version=run.lab_version
    ).first()


def verify(item: AttemptItem, run: Run) -> None:
    """Replay, and write down what came out."""
    found = challenges.verify(run, item.dealt["challenge"])
    keep(item, run.pk, found.facts())


def keep(item: AttemptItem, run_id: uuid.UUID, facts: Mapping[str, Any]) -> None:
    """Write down what a replay found, `facts` as a `Verdict` of `labs.replay.challenges` has
    them. The same log is written down once.
    """
    if facts["outcome"] not in STORED:
        return
    row = ChallengeAttempt(
        item=item,
        run=Run.objects.filter(pk=run_id).first(),
        run_uuid=run_id,
        challenge=item.dealt["challenge"],
        **{name: facts[name] for name in FACTS} | {"text": facts["text"][:300]},
    )
    ChallengeAttempt.objects.bulk_create([row], ignore_conflicts=True)
