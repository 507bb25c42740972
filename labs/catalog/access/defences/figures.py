"""The trials, each with its scenario and its figure."""

from typing import Literal

from labs.catalog.access.defences import csrf, ssrf, webhooks, xss
from labs.catalog.access.defences.trial import Defence, Trial
from labs.engine.definition import Scenario, Step
from labs.engine.figures import Control, Figure, choice, readout
from labs.engine.settings import OFF_ON

TRIALS = (xss.TRIAL, csrf.TRIAL, ssrf.TRIAL, webhooks.TRIAL)


def make_control(defence: Defence) -> Control:
    name, label, options = defence
    kind: Literal["toggle", "choice"] = "toggle" if options == OFF_ON else "choice"
    start = next(iter(options))
    return choice(name, label, options, start, action=f"choose_{name}", arg="value", kind=kind)


def make_figure(trial: Trial, name: str, title: str, task: str) -> Figure:
    return Figure(
        name=name,
        title=title,
        task=task,
        picture="defences",
        alt="One request passes the shop's gates. Below it are all attacks and all honest "
        "requests, each with its outcome.",
        scenario=trial.topic,
        controls=tuple(map(make_control, trial.defences)),
        numbers=(
            readout("breaches", "Attacks that work", drawn=True),
            readout("refused", "Honest requests that fail", drawn=True),
        ),
        show={"cases": [case._asdict() for case in trial.cases]},
        moments={
            **{action.name: "" for action in trial.list_moves()},
            "round_ended": "{breaches} got through",
            "integrity": "",
        },
        status="none",
    )


TRIAL_FIGURES = (
    make_figure(
        xss.TRIAL,
        "sanitiser",
        "Cross-site scripting",
        "Tap a review to follow it. Let no script run, but keep Bob's bold text and his link.",
    ),
    make_figure(
        csrf.TRIAL,
        "forged-requests",
        "Cross-site request forgery",
        "Tap a request to follow it. Stop Mallory's forms and her link, but none of Alice's.",
    ),
    make_figure(
        ssrf.TRIAL,
        "picture-urls",
        "Server-side request forgery",
        "Tap a URL to follow it. Keep the shop from fetching its own secrets, but fetch every "
        "picture.",
    ),
    make_figure(
        webhooks.TRIAL,
        "replays",
        "Signed webhooks",
        "Tap a call to follow it. Give Mallory no free ticket, but accept every real payment.",
    ),
)
TRIAL_STEPS = tuple(
    Step(
        name=f"follow-{trial.topic}",
        title=f"Follow “{trial.cases[0].label}”",
        action=f"watch_{trial.topic}",
        args={"value": trial.cases[0].name},
    )
    for trial in TRIALS
)
TRIAL_SCENARIOS = tuple(
    Scenario(
        name=trial.topic,
        title=trial.title,
        parameters={"habit": "nothing", "latency_ms": 400, "topic": trial.topic},
        why="The weakest defences let attacks through, and the strictest refuse customers.",
        steps=(step.name,),
    )
    for trial, step in zip(TRIALS, TRIAL_STEPS, strict=True)
)
