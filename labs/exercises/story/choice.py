"""Which steps tell the failure.

Happens-before keeps nearly every message of a cluster, so steps are ranked instead. A step counts
for more the closer it is to the evidence, along messages and along the variables that steps write
and use. That is followed backwards, to what led to the evidence, and forwards, to what became of
the offending requests, because many bugs are a step that left something undone. A step also counts
for more if it changed or lost something, or ran code that seldom runs. It counts for less once its
lines and changes have been told, which folds heartbeats.

The weights were tuned on the exercises' wrong solutions. They decide only what is folded.
"""

import re
from collections import Counter
from collections.abc import Hashable, Iterable, Mapping, Sequence

from labs.engine.definition import Action
from labs.engine.events import FaultEvent, MessageEvent, OperationEvent
from labs.exercises.monitors import WATCH_US
from labs.exercises.story.memory import Access
from labs.exercises.story.steps import Run, Step
from labs.sandbox.student.protocol import Save

STEPS_MAX = 12  # of nodes; faults come on top
EVIDENCE_MAX = 6
FAULTS_MAX = 6
SCORE_MIN = 0.06
WORD = re.compile(r"\w+")

# Factors of closeness: for each link, for all that follows the evidence, and for other nodes.
ALONG_MESSAGE, ALONG_VARIABLE, FORWARDS, UNINVOLVED = 0.9, 0.8, 0.6, 0.7
# Factors for what a step does: it restarts, only sends, loses data, or loses an offending value.
RESTART, SENDS, LOSS, OFFENDING_LOSS = 1.3, 0.4, 1.4, 2.5
# Factors for each chosen step that is like it, on its node or another, or next to it by a message.
REPEATED, REPEATED_ELSEWHERE, LINKED = 0.25, 0.6, 1.15

Marks = frozenset[Hashable]


def choose_steps(
    run: Run,
    accesses: Mapping[Step, Access],
    evidence: list[Step],
    actions: Iterable[Action],
) -> set[Step]:
    marks = {step: list_marks(step, accesses[step]) for step in run.steps if step.kind != "fault"}
    scores = score_steps(run, accesses, evidence, marks)
    chosen: list[Step] = []
    covered: set[Hashable] = set()

    def score(step: Step) -> float:
        return float(scores[step] * (1 + len(marks[step] - covered)) ** 0.5)

    def take(step: Step) -> None:
        chosen.append(step)
        scores.pop(step, None)
        covered.update(marks[step])
        for other in scores:
            if marks[other] <= marks[step]:
                scores[other] *= REPEATED if other.node == step.node else REPEATED_ELSEWHERE
            if other.cause is step or step.cause is other:
                scores[other] *= LINKED

    # An answer stands for its request, which the verdict names anyway.
    answered = {(sent.dst, sent.body.in_reply_to) for step in evidence for sent in step.sent}
    needed = [
        step
        for step in evidence
        if not (step.message and (step.message.src, step.message.body.msg_id) in answered)
        or any(sent.dst in run.clients for sent in step.sent)
        or any(event.seq in run.check.evidence for event in step.events)
    ]
    for step in needed[:1] + needed[1:][1 - EVIDENCE_MAX :]:
        take(step)
    while scores and len(chosen) < STEPS_MAX and max(scores.values()) >= SCORE_MIN:
        take(max(scores, key=score))
    return {*chosen, *choose_faults(run, chosen, actions)}


def score_steps(
    run: Run, accesses: Mapping[Step, Access], evidence: list[Step], marks: Mapping[Step, Marks]
) -> dict[Step, float]:
    """The last step comes first, so that it wins a tie."""
    steps = list(marks)
    runs = Counter(mark for step in steps for mark in marks[step])
    closeness, proven_us = measure_closeness(steps, accesses, evidence), find_proof_us(run)
    scores = {
        step: closeness[step] * weigh(step, accesses[step], min(map(runs.__getitem__, marks[step])))
        for step in reversed(steps)
        if step.t_us <= proven_us
    }
    values = list_values(run)
    for step in sorted(scores, key=scores.__getitem__, reverse=True):
        lost = set(WORD.findall(" ".join(accesses[step].lost)))
        if any(words and words <= lost for words in values):
            scores[step] *= OFFENDING_LOSS
            break  # the other replicas lose it in the same way
    return scores


def choose_faults(run: Run, chosen: Sequence[Step], actions: Iterable[Action]) -> list[Step]:
    """The last ones that struck. A restart is told only once.

    Most faults strike by changing a node or a link. One that has changed neither was idle if its
    action `shows` all that it does, and it lay in wait if its command led to further faults.
    """
    faults = {step: one for step in run.steps for one in step.events if isinstance(one, FaultEvent)}
    showing = {action.name for action in actions if action.fault and action.shows}
    restarts = {step.t_us for step in chosen if step.kind == "restart"}
    by_command: dict[int, list[Step]] = {}
    for step, fault in faults.items():
        by_command.setdefault(fault.command, []).append(step)
    waiting = {first for first, *further in by_command.values() if further}
    return [
        step
        for step, fault in faults.items()
        if (len(step.events) > 1 or not (fault.name in showing or step in waiting))
        and not (fault.name == "restart" and step.t_us in restarts)
    ][-FAULTS_MAX:]


def list_values(run: Run) -> list[set[str]]:
    """The words of what each offending operation sent."""
    return [
        set(WORD.findall(str(event.value)))
        for event in run.events
        if isinstance(event, OperationEvent)
        and event.seq in run.check.evidence
        and event.type == "invoke"
        and event.value is not None
    ]


def find_proof_us(run: Run) -> int:
    """When the evidence was complete. A monitor notices that at its next look."""
    times = (event.t_us for event in run.events if event.seq in run.check.evidence)
    last_us = max(times, default=0)
    return last_us if run.check.t_us - last_us <= WATCH_US and last_us else run.check.t_us


def find_evidence(run: Run) -> list[Step]:
    """The steps that recorded the evidence, or received or answered an offending request."""
    found = {run.owners.get(seq) for seq in run.check.evidence}
    invoked = {
        event.operation
        for event in run.events
        if isinstance(event, OperationEvent) and event.seq in run.check.evidence
    }
    requests = [run.messages[seq + 1] for seq in invoked if seq + 1 in run.messages]
    asked = {(one.src, one.body.msg_id) for one in requests}

    def is_answer(sent: MessageEvent) -> bool:
        return (sent.dst, sent.body.in_reply_to) in asked

    return [
        step
        for step in run.steps
        if step.kind != "fault"
        and (step in found or step.message in requests or any(map(is_answer, step.sent)))
    ]


def measure_closeness(
    steps: Sequence[Step], accesses: Mapping[Step, Access], evidence: Sequence[Step]
) -> dict[Step, float]:
    def list_links(step: Step) -> list[tuple[Step, float]]:
        links = [(source, ALONG_VARIABLE) for source in accesses[step].sources]
        links += [(source, 1.0) for source in accesses[step].unsaved]
        return [*links, (step.cause, ALONG_MESSAGE)] if step.cause else links

    before = dict.fromkeys(steps, 0.0) | dict.fromkeys(evidence, 1.0)
    after = dict(before)
    for step in reversed(steps):
        for earlier, share in list_links(step):
            before[earlier] = max(before[earlier], before[step] * share)
    for step in steps:
        for earlier, share in list_links(step):
            after[step] = max(after[step], after[earlier] * share)
    involved = {step.node for step in evidence}
    end_us = max((step.t_us for step in steps), default=0) + 1
    return {
        step: (0.1 + 0.1 * step.t_us / end_us + before[step] + FORWARDS * after[step])
        * (1 if step.node in involved else UNINVOLVED)
        for step in steps
    }


def list_marks(step: Step, access: Access) -> Marks:
    """What makes steps alike: their input, lines, changes and messages."""
    changed = frozenset((one.name, one.is_loss) for one in access.changes)
    sent = (("sends", one.body.type) for one in step.sent)
    return frozenset((step.trigger, *step.lines, changed, *changed, *sent))


def weigh(step: Step, access: Access, runs: int) -> float:
    """`runs`: in how many steps its rarest mark occurs."""
    if step.kind == "start":
        effects = step.traced.effects if step.traced else ()
        return 0.4 if any(isinstance(one, Save) for one in effects) else 0.01
    if step.kind == "restart":
        weight = RESTART
    elif access.changes:
        weight = 1.0
    else:
        weight = SENDS if step.sent else 0.15
    if any(change.is_loss for change in access.changes):
        weight *= LOSS
    return float(weight * (0.4 + runs**-0.5))
