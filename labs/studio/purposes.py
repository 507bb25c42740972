"""Why a box is there: what it did in the runs, and which cheaper design shows that it is needed."""

from __future__ import annotations

from statistics import fmean

from labs.catalog.studio.brief import HOURS, ORDINARY, Brief
from labs.catalog.studio.design import Box, Change, Design, changed
from labs.catalog.studio.palette import COMPUTE, CORES, PARTS
from labs.catalog.studio.prices import quote
from labs.catalog.studio.wiring import Wiring
from labs.engine import faults
from labs.engine.errors import ParameterError
from labs.studio import fixes
from labs.studio.problems import problems
from labs.studio.trial import Trial

DUTIES = {
    "database": "keeps the data",
    "objects": "keeps the files",
    "provider": "does the provider's part",
    "workers": "does the queued jobs",
}


def measured(box: Box, brief: Brief, trials: list[Trial]) -> str:
    """Sentences about the work of a box. Ordinary days are averaged, as on the bill."""

    def most(name: str, of: str = "") -> tuple[int, str]:
        """The greatest value in any run, and the title of its day."""
        meters = ((trial.boxes[box.id], trial.result.title) for trial in trials)
        return max((meter[name] // max(1, meter.get(of, 1)), title) for meter, title in meters)

    def usual(name: str) -> float:
        return fmean(one.boxes[box.id][name] for one in trials if one.result.name == ORDINARY)

    requests, cells = usual("requests"), f" in each of {brief.scale:,} cells" * (brief.scale > 1)
    rate = requests * brief.sample / HOURS
    said = [f"On an ordinary day it gets {rate:,.{int(rate < 100)}f} requests a second{cells}."]
    simulated = "simulated " * (brief.sample > 1)
    if usual("hits"):
        said.append(f"It answers {usual('hits') / requests * 100:.0f} % of them by itself.")
    if terabytes := int(usual("daily_megabytes") * 30 / 10**6):
        said.append(f"Its bill includes {terabytes:,} TB a month that it sends to people.")
    if gigabytes := round(usual("stored_megabytes") / 1000):
        said.append(f"It stores {gigabytes:,} GB{' in all' * (brief.scale > 1)}.")
    if box.part == "gateway":
        said.append(
            "It refused up to {1:,} {0}requests (“{2}”).".format(simulated, *most("dropped"))
        )
    elif box.part == "queue":
        said.append("It held up to {1:,} {0}jobs (“{2}”).".format(simulated, *most("queue_most")))
    elif PARTS[box.part].placed == "zones" and box.part != "cache":
        busy, day = most("busy_percent", "rented_looks")
        said.append(
            f"Its mean utilisation was {usual('busy_percent') / usual('rented_looks'):.0f} % on an "
            f"ordinary day, and {busy} % on its hardest (“{day}”)."
            if busy
            else "Its cores were almost idle on every day. Waiting for another box takes no core."
        )
        dropped, day = most("dropped")
        if dropped:
            said.append(f"Up to {dropped:,} {simulated}requests failed there (“{day}”).")
    return " ".join(said)


def price(box: Box, brief: Brief, bill: dict[str, int]) -> str:
    items = [f"${dollars:,} for {item}" for item, dollars in bill.items() if dollars]
    paid = f"You pay {faults.words(items)}. " if len(items) > 1 else ""
    return f"{paid}{quote(box, brief)['text']}"


def duty(design: Design, brief: Brief, box: Box) -> str:
    """Of a box without which the design cannot work."""
    visits = Wiring(design, brief).visits()
    kinds = sorted({f"“{task.kind.name}”" for one, task in visits if one.id == box.id})
    does = DUTIES.get(box.part, "does the work" if box.part in COMPUTE else "leads the way")
    return f" Without it, nothing {does} for {faults.words(kinds) or 'the boxes behind it'}."


def cheaper(design: Design, brief: Brief, box: Box) -> tuple[str, Design] | None:
    """The design without a box, or else with less of it, and the words for that."""
    options = {"Without it": fixes.bypass(design, box)}
    options |= {words: Change(boxes=(less,)) for words, less in _smaller(box).items()}
    for words, change in options.items():
        try:
            other = changed(design, change)
        except ParameterError:  # a bypass needs too many wires
            continue
        if not any(problem.blocks for problem in problems(other, brief)):
            return words, other
    return None


def _smaller(box: Box) -> dict[str, Box]:
    has = {setting.name: box[setting.name] for setting in PARTS[box.part].settings}
    smaller = {}
    if has.get("most", 0) > has.get("machines", 0):
        smaller["Without autoscaling"] = box.having(most=has["machines"])
    if has.get("replicas"):
        smaller["Without its replicas"] = box.having(replicas=0)
    for name in ("machines", "shards"):
        if half := has.get(name, 0) // 2:
            smaller[f"With {half} of its {has[name]} {name}"] = box.having(**{name: half})
    if step := list(CORES).index(has.get("size", "small")):
        smaller["With half of its cores"] = box.having(size=list(CORES)[step - 1])
    return smaller
