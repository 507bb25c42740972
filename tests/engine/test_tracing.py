"""A tracer finds what a sampled run hides, and changes nothing."""

from dataclasses import replace

import msgspec
import pytest

from labs.catalog import find, slugs
from labs.engine.chunks import Run
from labs.engine.events import MessageDroppedEvent, MessageEvent
from labs.engine.simulation import Simulation
from labs.engine.tracing import Tracer
from labs.parts import bench

pytestmark = pytest.mark.slow

WITH_WATERFALL = [s for s in slugs() if any(p["panel"] == "waterfall" for p in find(s).panels)]


def traced(lab, id, fault):
    tracer = Tracer(Simulation(lab, {}, 1), id, "trace")
    tracer.start()
    tracer.run_until(30_000)
    fault(tracer)
    tracer.run_until(60_000)
    tracer.search(tracer.events)
    return tracer


def course(tracer):
    """Without the numbers, which depend on what is shown."""
    return [
        (e.t_us, e.src, e.dst, e.arrives_us, e.fate, msgspec.structs.replace(e.body, trace=0))
        if isinstance(e, MessageEvent)
        else (e.t_us, e.reason)
        for e in tracer.found
    ]


def ids(tracer):
    begun = [*tracer.operations.values(), *(one.invoke for one in tracer.ended)]
    return [one.operation for one in sorted(begun, key=lambda one: one.t_us)]


def crash(cluster):
    cluster.crash(cluster.processes["database"])


def cut(cluster):
    cluster.worsen([(src, dst) for src, dst, _ in cluster.network.pairs()], cut=True)


@pytest.mark.parametrize("fault", [crash, cut])
def test_a_hidden_request_has_the_messages_that_it_has_where_all_are_shown(fault):
    busy = bench.lab()
    whole = replace(busy, setup=lambda parameters: replace(bench.setup({}), sample_every=1))
    kinds = set()
    for hidden, shown in zip(
        *(ids(traced(lab, None, fault)) for lab in (busy, whole)), strict=True
    ):
        found = traced(busy, hidden, fault)
        assert course(found) == course(traced(whole, shown, fault)) != []
        kinds |= {type(event) for event in found.found if hidden < 0}
    assert kinds == {MessageEvent, MessageDroppedEvent}


@pytest.mark.parametrize("slug", WITH_WATERFALL)
def test_tracing_changes_no_byte_of_a_run(slug):
    def cluster():
        return Simulation(find(slug), find(slug).scenario(None).parameters, 1)

    chunk, listing = Run(cluster()).next_chunk([]), Tracer(cluster(), None, "trace")
    assert Run(listing).next_chunk([]) == chunk
    slowest = max(listing.ended, key=lambda one: one.end.t_us - one.invoke.t_us)
    tracer = Tracer(cluster(), slowest.invoke.operation, "trace")
    assert Run(tracer).next_chunk([]) == chunk
    tracer.search(tracer.events)
    assert slowest.invoke.process in {e.dst for e in tracer.found if isinstance(e, MessageEvent)}
