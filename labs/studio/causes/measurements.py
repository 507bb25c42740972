"""Describes what was measured in a failed run.

The judge reports this when it cannot prove a cause, so the sentences must not suggest one.
"""

from collections import Counter
from collections.abc import Iterator

from labs.engine.faults import words
from labs.studio.causes.calls import find_longest_delay
from labs.studio.causes.evidence import BUSY_PERCENT, Evidence


def describe_measurements(run: Evidence) -> str:
    """Always returns at least one sentence, even if nothing stood out."""
    sentences = [*_describe_losses(run), *_describe_load(run), *_describe_timeouts(run)]
    if run.result.p99_ms > run.limit_ms:
        sentences.append(find_longest_delay(run).text)
    return " ".join(sentences) or f"No component went down or reached {BUSY_PERCENT} % utilisation."


def _describe_losses(run: Evidence) -> Iterator[str]:
    if lost := [one.title for one in run.components if run.is_lost(one)]:
        yield f"{words(lost)} went down."


def _describe_load(run: Evidence) -> Iterator[str]:
    if busiest := next(iter(run.list_busy()), None):
        text = f"{busiest.title} reached {run.peaks[busiest.id]} % utilisation"
        shed = run.shed(busiest)
        yield f"{text}, and refused {_count(shed, 'request')}." if shed else f"{text}."


def _describe_timeouts(run: Evidence) -> Iterator[str]:
    timeouts = Counter({run.name(wire): run.count_harmful_timeouts(wire) for wire in run.wires})
    for name, count in (+timeouts).most_common(1):
        yield f"{_count(count, 'call')} timed out on {name}."


def _count(number: int, noun: str) -> str:
    return f"{number:,} {noun}{'s' * (number != 1)}"
