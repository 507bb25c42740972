"""What each step did to its node's variables and disk.

A trace has the variables and the lines that ran. Which variables a line uses or assigns is read
from its text, so an alias hides that, though never the change itself. Without a trace, the values
of `node.show` stand in for the variables.
"""

import re
from collections import defaultdict
from collections.abc import Iterator, Sequence
from dataclasses import dataclass, field
from functools import cache
from itertools import islice

from labs.engine.events import StateEvent
from labs.exercises.case_run import TimeLimit
from labs.exercises.story.steps import Step
from labs.sandbox.student.library.variables import NAMES_MAX, clip, join
from labs.sandbox.student.protocol import Save
from labs.sandbox.student.tracing import Variable

WHOLE_MAX = 44  # characters; of a longer variable, only the entries that changed are told
ENTRIES_MAX = 3
CODE_MAX = 200  # characters of a line that are read
WORD = re.compile(r"[A-Za-z_]\w*")
INDEX = re.compile(r"\[[^\[\]]*\]")
TARGET = re.compile(
    r"\s*del (.*)|([^(=]*)(?<![!<>:])=(?!=)"
    r"|.*?\b(\w+)\.(?:add|append|clear|discard|extend|insert|pop|remove|setdefault|\w*update)\w*\("
)


@dataclass(frozen=True, slots=True)
class Change:
    name: str
    text: str
    line: int
    is_loss: bool  # something was removed or overwritten, or a number fell


@dataclass(slots=True)
class Access:
    """Of one step."""

    changes: list[Change] = field(default_factory=list)
    reads: dict[str, int] = field(default_factory=dict)  # used and not changed; with a line
    variables: dict[str, Variable] = field(default_factory=dict)  # after it
    sources: list[Step] = field(default_factory=list)  # which last wrote what it used
    lost: list[str] = field(default_factory=list)  # entries that it removed or replaced
    unsaved: list[Step] = field(default_factory=list)  # whose changes its loads did not bring back


class Code:
    """The names that the lines of a source use and assign."""

    def __init__(self, source: str) -> None:
        self.lines = dict(enumerate(source.split("\n"), start=1))
        self.read = cache(self._read)

    def _read(self, number: int) -> tuple[list[str], list[str]]:
        text = self.lines.get(number, "")[:CODE_MAX].partition("#")[0]
        if ".show" in text:
            return [], []
        target = TARGET.match(INDEX.sub("", INDEX.sub("", text)))
        assigned = "".join(filter(None, target.groups())) if target else ""
        used = re.sub(r"""(?<!f)"[^"]*"|\bmsg\.\w+|\w+=(?!=)""", "", text)
        return WORD.findall(used), WORD.findall(assigned)


def follow_memory(steps: Sequence[Step], source: str, time_limit: TimeLimit) -> dict[Step, Access]:
    code, found = Code(source), {}
    nodes: dict[str, Memory] = defaultdict(Memory)
    for step in steps:
        time_limit.check()
        found[step] = nodes[step.node].apply(step, code) if step.node else Access()
    return found


class Memory:
    """Of one node. A crash leaves it as it was, so that the restart shows what was lost."""

    def __init__(self) -> None:
        self.variables: dict[str, Variable] = {}
        self.writers: dict[str, Step] = {}
        self.savers: dict[str, Step] = {}

    def apply(self, step: Step, code: Code) -> Access:
        used = {word: line for line in step.lines for word in code.read(line)[0]}
        assigned = {word: line for line in step.lines for word in code.read(line)[1]}
        load_lines = [line for line, _ in step.traced.detail.loads.values()] if step.traced else []
        before, access = self.variables, Access()
        self.variables = access.variables = read_variables(step, before)
        for name, now in self.variables.items():
            word, was = name.rpartition(".")[2], before.get(name)
            if (was != now or word in used) and name in self.writers:
                access.sources.append(self.writers[name])
            if was != now and name in self.writers and assigned.get(word) in load_lines:
                access.unsaved.append(self.writers[name])
            if was != now or step.kind == "restart":
                self.writers[name] = step
            if was != now and step.kind != "start":
                old = was[1].items() if was and was[0] else ()
                access.lost += (
                    text
                    for key, text in old
                    if is_lost(text, now[1].get(key)) and text != now[1].get(key)
                )
                for text, is_loss in compare(name, was, now):
                    access.changes.append(Change(name, text, assigned.get(word, 0), is_loss))
            elif (
                word in used
                and step.kind in ("message", "timer")
                and not (word.isupper() and now[0])
            ):
                access.reads[name] = used[word]
        if traced := step.traced:
            loaded = (
                traced.detail.loads if step.lines else traced.disk if step.kind == "restart" else ()
            )
            access.sources += [self.savers[name] for name in loaded if name in self.savers]
            for effect in traced.effects:
                if isinstance(effect, Save):
                    self.savers |= dict.fromkeys(effect.values, step)
        return access


def read_variables(step: Step, before: dict[str, Variable]) -> dict[str, Variable]:
    kept = {} if step.kind == "restart" else before
    if step.traced and step.lines:
        merged = {**kept, **step.traced.detail.changed}
        return dict(islice(((name, one) for name, one in merged.items() if one), NAMES_MAX))
    for event in step.events:
        if isinstance(event, StateEvent):
            shown = event.changed["shown"]
            pairs = shown["items"] if isinstance(shown, dict) else shown
            kept = kept | {name: ("", {"": text}) for name, text in pairs}
    return kept


def compare(name: str, was: Variable | None, now: Variable) -> Iterator[tuple[str, bool]]:
    """Each difference in words, and whether it is a loss."""
    if was is None:
        if now[1]:
            yield f"{name}: {clip(join(*now), 110)}", False
        return
    old, new = was[1], now[1]
    keys = [key for key in old | new if old.get(key) != new.get(key)]
    is_loss = any(is_lost(old.get(key), new.get(key)) for key in keys)
    is_short = max(len(join(*was)), len(join(*now))) <= WHOLE_MAX
    if (
        was[0] != now[0]
        or not now[0]
        or (is_short and (len(keys) > 1 or now[0] != "{:}" or len(old) < 2))
    ):
        yield f"{name}: {contrast(join(*was), join(*now))}", is_loss
    elif now[0] == "{}":
        gone = ", ".join(key for key in keys if key in old)
        come = ", ".join(key for key in keys if key in new)
        parts = (gone and f"loses {clip(gone, 80)}", come and f"gains {clip(come, 80)}")
        yield f"{name} {' and '.join(filter(None, parts))}", is_loss
    else:
        if removed := [key for key in keys if key not in new]:
            text = f"{name}[{clip(', '.join(removed), 40)}] removed"
            yield f"{text}: {old[removed[0]]}" if len(removed) == 1 else text, True
        keys = [key for key in keys if key in new]
        for key in keys[:ENTRIES_MAX]:
            if key not in old:
                yield f"{name}[{key}] = {new[key]}", False
            else:
                text = contrast(old[key], new[key])
                yield f"{name}[{key}]: {text}", is_lost(old[key], new.get(key))
        if rest := keys[ENTRIES_MAX:]:
            yield f"{name}[{clip(', '.join(rest), 40)}] changed too", is_loss


def contrast(old: str, new: str) -> str:
    """Long texts lose the beginning that they share."""
    same = next((at for at, (a, b) in enumerate(zip(old, new, strict=False)) if a != b), 0)
    cut = old.rfind(", ", 0, same - 10) if same > WHOLE_MAX else -1
    if cut > 0:
        old, new = f"…{old[cut + 2 :]}", f"…{new[cut + 2 :]}"
    return f"{clip(old, 70)} → {clip(new, 70)}"


def is_lost(old: str | None, new: str | None) -> bool:
    if old is None or new is None:
        return new is None
    if old.isdecimal() and new.isdecimal():
        return (len(new), new) < (len(old), old)
    return old[:1] in "[{" and len(new) <= len(old)
