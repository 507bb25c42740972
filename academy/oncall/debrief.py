"""What the page of a shift shows once its post-mortem is judged: the replays, and the alert."""

from __future__ import annotations

from typing import Any

from django import forms

from academy.oncall.charts import draw_chart
from academy.oncall.console import SIGNALS, describe_settings
from academy.oncall.models import Shift
from labs.catalog.studio.design import read
from labs.studio.incidents import judge
from labs.studio.incidents.files import Variant


class AlertForm(forms.Form):
    signal = forms.ChoiceField(
        choices=[
            ("errors", "Users' errors, in %"),
            ("latency", "Users' p99 latency, in ms"),
            ("cpu", "Highest CPU load, in %"),
            ("queue", "Longest queue"),
        ]
    )
    threshold = forms.IntegerField(label="Threshold", min_value=0, max_value=10_000)
    window = forms.IntegerField(label="Window, in minutes", min_value=1, max_value=15)


def try_alert(shift: Shift, signal: str, threshold: int, window: int) -> dict[str, Any]:
    """An alarm before the trigger is a false one."""
    began = shift.variant.events[shift.variant.trigger].at
    nights = {"happened": "The incident"}
    nights |= {f"quiet {n}": f"Quiet night {n}" for n in range(1, judge.OTHER_NIGHTS + 1)}
    values = {name: shift.replays[name][signal] for name in nights}
    alarms = {name: judge.find_alarms(values[name], threshold, window) for name in nights}
    true = [minute for minute in alarms["happened"] if minute > began]
    top = max(1, threshold, *map(max, values.values()))
    return {
        "minutes": true[0] - began if true else None,
        "false": sum(map(len, alarms.values())) - len(true),
        "charts": [
            draw_chart(
                title,
                SIGNALS[signal][1],
                values[name],
                tone=signal,
                axis=(0, top),
                marks=[(minute, "alarm") for minute in alarms[name]],
                threshold=threshold,
            )
            for name, title in nights.items()
        ],
    }


def draw_replay(title: str, errors: list[int], low: int, text: str = "") -> dict[str, Any]:
    is_good = not judge.is_outage({"errors": errors})
    bad = sum(percent >= judge.OUTAGE_PERCENT for percent in errors)
    result = f"over after {bad} bad min" if bad else "no outage"
    tone, served = "ok" if is_good else "bad", [100 - one for one in errors]
    return {
        "chart": draw_chart(title, "%", served, tone=tone, axis=(low, 100)),
        "result": result if is_good else "a lasting outage",
        "tone": tone,
        "text": text,
    }


def draw_answers(
    variant: Variant, answer: judge.PostMortem, errors: dict[str, list[int]], low: int, whose: str
) -> dict[str, dict[str, Any]]:
    """By part, for those whose replays are in `errors`. A fix shows its worst night."""
    amplifiers = {one: label for label, one in judge.list_amplifiers(variant.design).items()}
    texts = {
        "trigger": variant.events[answer.trigger].text,
        "amplifier": f"{amplifiers.get(answer.amplifier, answer.amplifier.of)}.",
        "fix": describe_settings(answer.fix, variant.design),
    }
    drawn = {}
    for part, text in texts.items():
        if nights := [errors[name] for name in errors if name.startswith(part)]:
            title = f"{'With' if part == 'fix' else 'Without'} {whose} {part}"
            worst = max(nights, key=lambda one: sum(one[-judge.LASTING :]))
            drawn[part] = draw_replay(title, worst, low, text)
    return drawn


def build(shift: Shift, query: Any) -> dict[str, Any]:
    variant, answer = shift.variant, read(shift.post_mortem, judge.PostMortem)
    diagnosis, restoration = shift.verdict["diagnosis"], shift.verdict["restoration"]
    errors = {name: series["errors"] for name, series in shift.replays.items()}
    low = max(0, 90 - max(map(max, (restoration["errors"], *errors.values()))) // 10 * 10)
    own = draw_answers(variant, answer, errors, low, "your")
    for part, drawn in own.items():
        drawn["marks"] = (judge.PARTS[part] * diagnosis[part], judge.PARTS[part])
        drawn["is_waived"] = diagnosis[part] and drawn["tone"] == "bad"
    own["fix"]["result"] = f"holds on {diagnosis['held']} of {judge.OTHER_NIGHTS} other nights"
    if not diagnosis["affordable"]:
        own["fix"] |= {"result": "over budget", "tone": "bad"}
    ours = {
        name.removeprefix(judge.REFERENCE): values
        for name, values in errors.items()
        if name.startswith(judge.REFERENCE)
    }
    form = AlertForm(query if "signal" in query else None, label_suffix="")
    return {
        "replays": [
            draw_replay("If nobody had acted", errors["happened"], low),
            draw_replay("Your night", restoration["errors"], low),
            *own.values(),
        ],
        "references": draw_answers(variant, judge.write_reference(variant), ours, low, "our"),
        "diagnosis": diagnosis,
        "restoration": restoration,
        "grace": judge.GRACE,
        "story": variant.incident.debrief,
        "form": form,
        "alert": try_alert(shift, **form.cleaned_data) if form.is_valid() else None,
    }
