"""A retry storm: retries that kept a component overloaded."""

from collections.abc import Iterator
from math import prod

from labs.catalog.studio.design import Change, Wire
from labs.catalog.studio.palette import COMPUTE
from labs.engine.faults import words
from labs.studio import edits
from labs.studio.causes.calls import list_callers
from labs.studio.causes.evidence import Evidence
from labs.studio.causes.remedies import Suspect

BUDGET_PERCENT = 20


def find_retry_storms(run: Evidence) -> Iterator[Suspect]:
    """Only at a component that an incident slowed. If load alone overloads one, retries make
    things worse, but the cause is its capacity.
    """
    slowed = {one.of for one in run.stats.scenario.incidents if one.what == "slow"}
    for wire in run.wires:
        target = run.ends(wire)[1]
        path = (*reversed(list_callers(run.wiring, wire)), wire)
        layers = [one for one in path if one["attempts"] > 1]
        was_slow = ("service" if target.part in COMPUTE else target.part) in slowed
        if not (layers and was_slow and run.is_overloaded(target)):
            continue
        if not layers[1:] and any(run.holds_up(one, target) for one in run.of_type("database")):
            continue
        times = prod(one["attempts"] for one in layers)
        text = (
            f"Retries on {words([run.name(one) for one in layers])} "
            f"{'multiplied' if layers[1:] else 'had no budget'}, so one request could reach "
            f"{target.title} {times} times. That retry storm kept it overloaded."
        )
        if layers[1:]:
            yield Suspect(layers[0].id, text, "retries in one layer", _keep_one_layer(run, layers))
        elif not layers[0]["budget_percent"]:
            change = edits.rewired(layers[0], budget_percent=BUDGET_PERCENT)
            symptom = f"Retries on {run.name(layers[0])} kept {target.title} overloaded."
            remedy = f"a retry budget of {BUDGET_PERCENT} %"
            yield Suspect(layers[0].id, text, remedy, change, symptom)


def _keep_one_layer(run: Evidence, layers: list[Wire]) -> Change:
    """A balancer's, if there is one, because it can choose another machine."""
    kept = next((one for one in reversed(layers) if run.ends(one)[0].role == "proxy"), layers[0])
    others = (one for one in run.wires if one != kept and one["attempts"] > 1)
    changes = [edits.rewired(one, attempts=1) for one in others]
    changes.append(edits.rewired(kept, budget_percent=kept["budget_percent"] or BUDGET_PERCENT))
    return Change(wires=tuple(wire for change in changes for wire in change.wires))
