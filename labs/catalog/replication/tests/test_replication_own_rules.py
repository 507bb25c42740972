"""Rules and limits that are the lab's own, and no claim of a paper."""

import pytest

from labs.catalog.replication import LAB
from labs.catalog.replication import messages as m
from labs.catalog.replication.scripts import cut_off, read, write
from labs.catalog.replication.tests.setups import run, seen, server
from labs.engine.testing import receive

pytestmark = pytest.mark.quick


@pytest.mark.parametrize(
    ("reads", "values"), [("own copy", ["poster", "cat"]), ("leader", ["cat"])]
)
def test_a_session_does_not_keep_a_write_that_a_failover_drops(reads, values):
    """A limit that the brief names: a copy shows a write before it is confirmed."""
    before = (write(1, "s1"), cut_off(2, "s1"), write(3, "s1"), read(4, "s1", "Ben"))
    played = run(*before, read(9, "s2", "Ben"), replication="majority", sessions=True, reads=reads)
    assert [note.fields["value"] for note in played.notes("saved")] == ["cat"]
    assert seen(played) == values
    assert ("monotonic-reads" in played.violations()) == (reads == "own copy")


def test_a_repeated_request_would_write_again_so_no_fault_duplicates_messages():
    """A limit that the brief names: servers do not remember the requests that they answered."""
    node, ctx = server(replication="asynchronous")
    node.lead(ctx)
    first, second = m.Request(1, "write", "post", "cat"), m.Request(2, "write", "post", "poster")
    for request in (first, second, first):
        receive(node, ctx, "Ana", request)
    assert [row.value for row in node.disk.log if row.key] == ["cat", "poster", "cat"]
    assert not {"duplicating_link", "duplicate_message"} & {one.name for one in LAB.actions}
