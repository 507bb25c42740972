"""The tables of a question are enough to work out its answer."""

import pytest

from labs.catalog.replication import LAB
from labs.catalog.replication.member import ALBUMS
from labs.catalog.replication.scripts import cut_off, read, stop
from labs.engine.actions import at
from labs.engine.testing import agree

pytestmark = pytest.mark.quick

S = 1_000_000
REST = at(5, "set_workload", workload="by hand")


def answers(measure, solve, scenario, script, **parameters):
    def on_paper(tables):
        return solve(tables["copies"].rows, tables["saved"].rows)

    question = (measure, 12 * S), [("copies", 7 * S), ("saved", 7 * S)], scenario, script
    return agree(LAB, on_paper, *question, least=1, workload="only writes", **parameters)


def highest(copies):
    return max(copies, key=lambda copy: (int(copy[3]), copy[0]))


def test_writes_after_the_newest_running_copy_are_lost():
    def solve(copies, saved):
        kept = int(highest(copy for copy in copies if copy[1] == "up")[3])
        return str(sum(int(version) > kept for *_, version in saved))

    script = [cut_off(3.9, "s1"), REST, stop(5.5, "s1")]
    assert len(answers("lost-writes", solve, "asynchronous", script, think_ms=600)) > 1


def test_the_highest_version_stays():
    script = [cut_off(2, "s1"), REST, at(8, "heal")]
    found = answers("settled-picture", lambda copies, _: highest(copies)[2], "two-leaders", script)
    writers = {who for who, album in ALBUMS.items() for one in found if one.split()[0] in album}
    assert writers == {"Ana", "Ben"}


@pytest.mark.parametrize("r", [1, 2, 3])
def test_a_read_returns_the_highest_version_of_r_copies(r):
    def solve(copies, saved):
        heard = [copies[2], *(copy for copy in copies if copy[0] in copies[2][4])]
        return highest(heard[:r])[2] if len(heard) >= r else "an error"

    script = [cut_off(1, "s1"), cut_off(1, "s3"), REST, at(6, "mend_link", a="s2", b="s3")]
    script.append(read(8, "s3", "Ben"))
    found = answers("quorum-read", solve, "quorum", script, r=r, w=1, asks="any server")
    assert found == {"an error"} if r == 3 else len(found) > 1
