"""Steps as rows of a story. All that a node said passes through `bounded`."""

from collections import Counter, defaultdict
from collections.abc import Iterator, Mapping, Sequence
from itertools import chain, islice, repeat
from typing import Any

import msgspec
from msgspec.structs import replace

from labs.engine.events import MessageEvent, NodeEvent, NoteEvent
from labs.exercises.definition import Exercise, counted
from labs.exercises.story.memory import Access
from labs.exercises.story.model import CLIENTS, Arrow, Fact, FactKind, Row
from labs.exercises.story.steps import Run, Step
from labs.sandbox.student.library.variables import Reader, clip, join
from labs.sandbox.student.protocol import Save, Send, SetTimer, sanitized
from labs.sandbox.student.tracing import Variable

TEXT_MAX = 300  # characters
FACTS_MAX = 12  # of one kind in a step
READS_MAX = 4
BRIEF_MAX, SENT_MAX = 85, 75  # characters
VARIABLE_MAX = 50  # characters
LATE_US = 100_000

NOWHERE = (0, 0)

Place = tuple[int, int]  # a line and its caller

spell = Reader().spell


def bounded(text: str) -> str:
    return " ".join(sanitized(text, TEXT_MAX).split())


def state(
    kind: FactKind, verb: str, text: str, line: int = 0, caller: int = 0, fate: str = ""
) -> Fact:
    return Fact(kind, bounded(verb), bounded(text), line, caller, fate)


def decode(text: str) -> Any:
    """A node can save what is no JSON."""
    try:
        return msgspec.json.decode(text)
    except ValueError, RecursionError:
        return text


def spell_fields(message: MessageEvent) -> str:
    """The long fields come last, where a narrow row cuts them off."""
    fields = decode(message.body.fields)
    if not fields or not isinstance(fields, dict):
        return ""
    parts = [f"{name}: {spell(value)}" for name, value in islice(fields.items(), 20)]
    return f"{{{', '.join(sorted(parts, key=lambda part: len(part) > 30))}}}"


def summarise(steps: Sequence[Step]) -> str:
    """`31 steps: 24 append_entries, 6 timers, …`"""
    names = Counter(step.message.body.type if step.message else step.kind for step in steps)
    parts = [
        counted(count, name)
        if name in ("timer", "fault", "start", "restart")
        else f"{count} {name}"
        for name, count in names.most_common(3)
    ]
    kinds = ", ".join(parts + ["…"] * (len(names) > 3))
    return f"{counted(len(steps), 'more step')}: {kinds}"


class Narrator:
    def __init__(
        self,
        run: Run,
        accesses: Mapping[Step, Access],
        evidence: Sequence[Step],
        exercise: Exercise,
    ) -> None:
        self.run, self.accesses, self.notes = run, accesses, exercise.notes
        rules = (rule for rule in exercise.all_rules if rule.name == run.check.checker)
        self.timers_matter = any(rule.liveness for rule in rules)
        self.line_runs = Counter(line for step in run.steps for line in step.lines)
        places = {place for step in run.steps if step.traced for place in step.traced.detail.places}
        self.callers = Counter(line for line, _ in places)
        # The variables that the violation rests on, and what each kind of input changes.
        last = (accesses[step].reads for step in evidence[-1:])
        causes = (accesses[step.cause].reads for step in evidence[-1:] if step.cause)
        self.relied_on = {name: line for reads in (*causes, *last) for name, line in reads.items()}
        self.habits: dict[Any, Counter[str]] = defaultdict(Counter)
        for step in run.steps:
            names = {change.name for change in accesses[step].changes}
            for name in names:
                self.habits[step.trigger, name].update(names)

    def find_lane(self, node: str) -> str:
        return CLIENTS if node in self.run.clients else node

    def list_away(self, step: Step) -> tuple[str, ...]:
        last_seq = max([step.order, *(event.seq for event in step.events)])
        past = (one for one in self.run.statuses if (one.t_us, one.seq) <= (step.t_us, last_seq))
        statuses = {one.node: one.status for one in past}
        return tuple(node for node, status in statuses.items() if status != "up")

    def tell(self, step: Step) -> Row:
        struck = (event.node for event in step.events if isinstance(event, NodeEvent))
        kinds = (self._loads, self._changes, self._saves, self._sends, self._timers, self._notes)
        facts = [fact for list_facts in kinds for fact in cap(list(list_facts(step)))]
        return Row(
            t_us=step.t_us,
            kind=step.kind,
            title=bounded(self._name(step)),
            payload=bounded(spell_fields(step.message)) if step.message else "",
            lanes=(step.node,) if step.node else tuple(struck),
            away=self.list_away(step),
            arrows=tuple(dict.fromkeys(self._arrows(step))),
            facts=(*map(self._abridge, order_facts(facts, step.lines)), *self._reads(step)),
            lines=tuple(step.lines),
        )

    def _abridge(self, fact: Fact) -> Fact:
        length, text = len(fact.text), fact.text
        if fact.kind == "send" and length > SENT_MAX and not fact.verb.startswith("answers"):
            length = text.index(" ") + 1 if " " in text else length
        elif length > BRIEF_MAX and fact.kind != "error" and " → " not in text[BRIEF_MAX // 2 :]:
            length = BRIEF_MAX - 15
        is_minor = fact.kind == "timer" and not self.timers_matter
        return replace(fact, text=text[:length], more=text[length:], is_minor=is_minor)

    def _name(self, step: Step) -> str:
        if message := step.message:
            copy = "a duplicate of " if message.fate == "duplicate" else ""
            sent_us = self.run.originals[message.seq].t_us
            sent = f", sent at {sent_us / 1e6:.3f} s" if step.t_us - sent_us >= LATE_US else ""
            return f"{step.node} gets {copy}{message.body.type} from {message.src}{sent}"
        return {
            "fault": step.name,
            "start": f"{step.node} starts",
            "restart": f"{step.node} restarts",
            "timer": f"{step.node} runs {f'its timer {step.name}' if step.name else 'a timer'}",
            "run_alone": f"{step.node} runs its timers for an hour",
        }[step.kind]

    def _arrows(self, step: Step) -> Iterator[Arrow]:
        """A message is drawn where it arrives, unless that is no step."""
        if step.message:
            yield Arrow(self.find_lane(step.message.src), step.node)
        for sent in step.sent:
            if (is_lost := sent.seq in self.run.fates) or sent.dst in self.run.clients:
                yield Arrow(step.node, self.find_lane(sent.dst), is_lost)

    def _list_effects(self, step: Step) -> list[tuple[Send | SetTimer | Save, Place]]:
        if not step.traced:
            return []
        places = [] if step.kind == "run_alone" else step.traced.detail.places
        told = ((line, caller if self.callers[line] > 1 else 0) for line, caller in places)
        return list(zip(step.traced.effects, chain(told, repeat(NOWHERE)), strict=False))

    def _loads(self, step: Step) -> Iterator[Fact]:
        if not step.traced or step.kind == "start":
            return
        disk, loads = step.traced.disk, step.traced.detail.loads
        for name, (line, effects_before) in loads.items():
            saves = (one for one in step.traced.effects[:effects_before] if isinstance(one, Save))
            *_, text = (
                disk.get(name, "null"),
                *(one.values[name] for one in saves if name in one.values),
            )
            if text != "null":
                yield state("load", "loads", f"{name} = {spell(decode(text))}", line)
            else:
                yield state("load", "finds nothing saved as", name, line)
        if step.kind == "restart":
            for name in islice((name for name in disk if name not in loads), FACTS_MAX):
                yield state("load", "has on its disk", f"{name} = {spell(decode(disk[name]))}")

    def _changes(self, step: Step) -> Iterator[Fact]:
        for change in self.accesses[step].changes:
            yield state("change", "", change.text, change.line)

    def _saves(self, step: Step) -> Iterator[Fact]:
        last = {
            name: (text, place)
            for effect, place in self._list_effects(step)
            if isinstance(effect, Save)
            for name, text in effect.values.items()
        }
        by_place: dict[Place, list[str]] = {}
        for name, (text, place) in islice(last.items(), 2 * FACTS_MAX):
            by_place.setdefault(place, []).append(f"{name} = {spell_saved(decode(text))}")
        for place, parts in by_place.items():
            yield state("save", "saves", ", ".join(parts), *place)

    def _sends(self, step: Step) -> Iterator[Fact]:
        """Equal messages to several nodes are one fact."""
        effects = self._list_effects(step)
        places = {(one.dest, one.type): place for one, place in effects if isinstance(one, Send)}
        groups: dict[tuple[str, str], list[MessageEvent]] = {}
        for sent in step.sent:
            groups.setdefault((sent.body.type, sent.body.fields), []).append(sent)
        for (type, _), group in islice(groups.items(), FACTS_MAX + 1):
            receivers = list(dict.fromkeys(one.dst for one in group))
            lost = {one.dst: self.run.fates[one.seq] for one in group if one.seq in self.run.fates}
            fate = ", ".join(dict.fromkeys(lost.values()))
            if lost and len(lost) < len(receivers):
                fate = f"to {', '.join(lost)}: {fate}"
            verb = "answers" if receivers[0] in self.run.clients else "sends"
            text, place = (
                f"{type} {spell_fields(group[0])}",
                places.get((receivers[0], type), NOWHERE),
            )
            yield state("send", f"{verb} {', '.join(receivers)}", text, *place, fate)

    def _timers(self, step: Step) -> Iterator[Fact]:
        """Only those that the source sets itself, without the timeouts of its calls."""
        last = {
            one.name: (one.delay_us, line)
            for one, (line, _) in self._list_effects(step)
            if isinstance(one, SetTimer) and line and not one.name.startswith("timeout")
        }
        for name, (delay_us, line) in last.items():
            if delay_us is None:
                yield state("timer", "cancels timer", name, line)
            elif step.kind not in ("start", "restart"):
                yield state("timer", "sets timer", f"{name}, {delay_us // 1000} ms", line)

    def _notes(self, step: Step) -> Iterator[Fact]:
        for note in (event for event in step.events if isinstance(event, NoteEvent)):
            if note.name == "print":
                yield state("print", "prints", note.fields["text"])
            elif note.name == "failed":
                yield state("error", "crashes", note.fields["error"].partition(": ")[2])
            elif note.name != "traceback" and note.name in self.notes:
                text = self.notes[note.name]["text"]
                for name, value in {"node": note.node, **note.fields}.items():
                    text = text.replace(f"{{{name}}}", spell(value))
                yield state("note", "", text)

    def _reads(self, step: Step) -> Iterator[Fact]:
        """What the step left alone: first what steps like it change too, and then what its rarest
        lines used. Beside changes, only the former and one collection are in the short form.
        """
        access = self.accesses[step]
        changed = {change.name for change in access.changes}
        habits = [(self.habits[step.trigger, name], name) for name in changed]
        usual = {one for seen, name in habits for one in seen if 5 * seen[one] >= seen[name]}
        missed = {name: line for name, line in self.relied_on.items() if name in usual - changed}
        used = access.reads | missed if step.lines and step.kind != "restart" else {}
        values = {name: access.variables[name] for name in used if name in access.variables}
        ranks = {
            name: (name not in usual, not brackets, self.line_runs[used[name]])
            for name, (brackets, _) in values.items()
        }
        names = sorted(ranks, key=ranks.__getitem__)[:READS_MAX]
        texts = [f"{name} = {spell_variable(values[name])}" for name in names]
        if texts:
            count = len(texts)
            if changed:
                count = min(2, sum(name in usual or bool(values[name][0]) for name in names))
            fact = state("read", "unchanged", ", ".join(texts))
            length = len(", ".join(texts[: count or None]))
            yield replace(
                fact, text=fact.text[:length], more=fact.text[length:], is_minor=not count
            )


def spell_variable(variable: Variable) -> str:
    """Of a long one, such as a log, the end tells most."""
    brackets, entries = variable
    text = join(brackets, entries)
    if len(text) <= VARIABLE_MAX or len(entries) < 2:
        return clip(text, 2 * VARIABLE_MAX)
    key, last = list(entries.items())[-1]
    return f"{brackets[:1]}…, {join(brackets, {key: clip(last, 24)})[1:]}"


def spell_saved(value: Any) -> str:
    """Of a long list, such as a log, the end tells most."""
    text = spell(value)
    if isinstance(value, list) and len(value) > 2 and len(text) > 60:
        return f"[{len(value) - 1} items, then {spell(value[-1])}]"
    return text


def order_facts(facts: list[Fact], lines: list[int]) -> list[Fact]:
    """As they happened, as far as their lines tell. One without a line follows its neighbour."""
    places, place, order = {line: at for at, line in enumerate(lines)}, 0, {}
    for fact in facts:
        place = len(lines) if fact.kind == "error" else places.get(fact.line, place)
        order[fact] = place
    return sorted(order, key=order.__getitem__)


def cap(facts: list[Fact]) -> list[Fact]:
    return facts if len(facts) <= FACTS_MAX else [*facts[:FACTS_MAX], Fact("note", "and more", "")]
