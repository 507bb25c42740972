"""What the page of a shift shows once it is judged: the replays, and the alert."""

from typing import Any

from django import forms

from academy.oncall.charts import draw_chart, format_clock
from academy.oncall.console import describe_settings
from academy.oncall.explanations import explain_answer, explain_restoration
from academy.oncall.models import Night, Shift
from academy.oncall.nights.repairs import is_final
from labs.catalog.studio.design import read, read_design
from labs.studio.incidents import alerts, judge
from labs.studio.incidents.actions import ARRIVAL
from labs.studio.incidents.files import ShopNight, Variant
from labs.studio.search.faults import KINDS, describe_load

SIGNALS = {
    "errors": ("Users' errors", "%"),
    "latency": ("Users' p99 latency", "ms"),
    "cpu": ("Highest CPU load", "%"),
    "queue": ("Longest queue", "requests"),
    "age": ("Age of the oldest job", "s"),
    "lag": ("Highest replication lag", "s"),
    "misses": ("Highest miss rate of a cache", "%"),
}


class AlertForm(forms.Form):
    signal = forms.ChoiceField()
    threshold = forms.IntegerField(label="Threshold", min_value=0, max_value=10_000)
    window = forms.IntegerField(
        label="Window, in minutes", min_value=1, max_value=alerts.WINDOW_MAX
    )

    def __init__(self, query: Any, replay: judge.Replay) -> None:
        super().__init__(query if "signal" in query else None, label_suffix="")
        choices = [(name, ", in ".join(SIGNALS[name])) for name in SIGNALS if name in replay]
        self.fields["signal"] = forms.ChoiceField(choices=choices)


def draw_alert(shift: Shift, alert: alerts.Alert) -> dict[str, Any]:
    began, runs = shift.plan.began, shift.replays
    signal, threshold, window = alert
    nights = [runs[name][signal] for name in alerts.list_nights(runs)]
    trial, top = alerts.try_alert(alert, runs, began), max(1, threshold, *map(max, nights))
    return {
        "minutes": trial.minutes,
        "false": trial.false_alarms,
        "advice": compare_with_best(trial, alerts.find_best(runs, began)),
        "charts": [
            draw_chart(
                f"Quiet night {night}" if night else "The incident",
                SIGNALS[signal][1],
                values,
                tone=signal,
                axis=(0, top),
                marks=[(at, "alarm") for at in alerts.find_alarms(values, threshold, window)],
                threshold=threshold,
            )
            for night, values in enumerate(nights)
        ],
    }


def compare_with_best(trial: alerts.Trial, best: tuple[alerts.Alert, int] | None) -> str:
    if best is None:
        return "No alert catches this incident without a false alarm."
    alert, minutes = best
    if trial == alerts.Trial(minutes, false_alarms=0):
        return "No alert catches this incident sooner without a false alarm."
    title = SIGNALS[alert.signal][0]
    return f"An alert on “{title}” can catch it after {minutes} min, without a false alarm."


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


def find_worst(errors: dict[str, list[int]], part: str) -> str:
    """The name of the part's replay that ended worst, or "" if it has none."""
    names = (name for name in errors if name.startswith(part))
    return max(names, key=lambda name: sum(errors[name][-judge.LASTING :]), default="")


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
    incident = variant.incident
    for cause in incident.causes:
        if cause.setting == answer.amplifier:
            texts["amplifier"] = cause.text
    for fix in incident.fixes:
        if answer.fix == (fix.setting,):
            texts["fix"] = fix.text
    drawn = {}
    for part, text in texts.items():
        if worst := find_worst(errors, part):
            title = f"{'With' if part == 'fix' else 'Without'} {whose} {part}"
            drawn[part] = draw_replay(title, errors[worst], low, text)
    return drawn


def build(shift: Shift, query: Any) -> dict[str, Any]:
    restoration = shift.verdict["restoration"]
    errors = {name: series["errors"] for name, series in shift.replays.items()}
    low = max(0, 90 - max(map(max, (restoration["errors"], *errors.values()))) // 10 * 10)
    if isinstance(shift.plan, ShopNight):
        nights = shift.replays["happened"], restoration, shift.replays["mitigated"]
        nobody, yours, ours = compare_failures(*nights)
        page = explain_shop_night(shift, shift.plan, errors, low, ours)
    else:
        nobody = yours = ""
        page = explain_post_mortem(shift, errors, low)
    form = AlertForm(query, shift.replays["happened"])
    has_alert = form.is_valid() and not shift.plan.is_introductory
    return page | {
        "replays": [
            draw_replay("If nobody had acted", errors["happened"], low, nobody),
            draw_replay("Your night", restoration["errors"], low, yours),
            *page["replays"],
        ],
        "restoration": restoration,
        "form": form,
        "alert": draw_alert(shift, alerts.Alert(**form.cleaned_data)) if has_alert else None,
    }


def count_failures(night: judge.Replay, end: int | None = None) -> int | None:
    """After the student took over. None for a shift that was judged without this count."""
    if "requests" not in night:
        return None
    minutes = zip(night["requests"][ARRIVAL:end], night["errors"][ARRIVAL:end], strict=True)
    return sum(requests * percent for requests, percent in minutes) // 100


def compare_failures(*nights: judge.Replay) -> list[str]:
    """Nights differ in length, so only the minutes that all of them have are counted."""
    end = min(len(night["errors"]) for night in nights)
    return [describe_failures(night, end) for night in nights]


def describe_failures(night: judge.Replay, end: int) -> str:
    if (failed := count_failures(night, end)) is None:
        return ""
    errors = night["errors"][ARRIVAL:end]
    return (
        f"About {failed:,} requests failed in the first {len(errors)} minutes after you took over, "
        f"and {max(errors)}\N{NO-BREAK SPACE}% in the worst minute."
    )


def explain_shop_night(
    shift: Shift, plan: ShopNight, errors: dict[str, list[int]], low: int, our_failures: str
) -> dict[str, Any]:
    night, ours = Night.objects.get(shift=shift), shift.replays["mitigated"]
    found = night.found
    titles = {"no fault": "Without the fault", "no rush": "Without the rush"}
    mitigation = f"{our_failures} {describe_settings(plan.mitigation, plan.design)}"
    struck = (box.title for box in read_design(night.drawing).boxes if box.id == found.struck)
    return {
        "replays": [
            *(draw_replay(titles[name], errors[name], low) for name in titles if name in errors),
            draw_replay("With our mitigation", errors["mitigated"], low, mitigation),
        ],
        "night": night,
        "failed": count_failures(shift.verdict["restoration"]),
        "our_failed": count_failures(ours),
        "can_repair": not is_final(night),
        "kind": KINDS[found.kind],
        "struck": next(struck, ""),
        "bears_load": not judge.is_outage({"errors": errors.get("no fault", [])}),
        "began": format_clock(plan.began),
        "load": describe_load(found.load),
    }


def explain_post_mortem(shift: Shift, errors: dict[str, list[int]], low: int) -> dict[str, Any]:
    variant, answer = shift.variant, read(shift.post_mortem, judge.PostMortem)
    diagnosis = shift.verdict["diagnosis"]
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
    references = draw_answers(variant, judge.write_reference(variant), ours, low, "our")
    lost = [
        {
            "part": part,
            "points": points,
            "answer": own[part]["text"],
            "reasons": explain_answer(
                variant, answer, part, shift.replays[find_worst(errors, part)]
            ),
            "evidence": variant.incident.debrief.evidence.get(part),
            "reference": references.get(part),
        }
        for part, points in judge.PARTS.items()
        if not diagnosis[part]
    ]
    return {
        "replays": own.values(),
        "lost": lost,
        "diagnosis": diagnosis,
        "reasons": explain_restoration(shift.verdict["restoration"]),
        "story": variant.incident.debrief,
    }
