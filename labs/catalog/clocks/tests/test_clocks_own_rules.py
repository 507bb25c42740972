"""Rules and limits that are the lab's own, and no claim of a paper."""

import pytest

from labs.catalog.clocks.account import UNCONFIRMED_MAX
from labs.catalog.clocks.tests.setups import Cluster

pytestmark = pytest.mark.quick


@pytest.mark.parametrize(("checked", "title"), [(False, "Nap"), (True, "Tiger")])
def test_a_write_replaces_what_its_server_knows_unless_its_version_is_checked(checked, title):
    """A limit that the brief names. With the context of Dynamo, §4.4, both titles would stay."""
    cluster = Cluster(conflicts="siblings", check_version=checked)
    read = cluster.do("A", "set_title", "Queen", to="B").number("title")
    cluster.do("B", "set_title", "Tiger", to="A")
    assert cluster.do("A", "set_title_if", "Nap", read).read("title") == (title,)


def test_a_server_takes_only_so_many_bookings_until_the_others_confirm_them():
    cluster = Cluster()
    for _ in range(UNCONFIRMED_MAX + 1):
        a = cluster.do("A", "book", 1, to="BC")
    assert a.disk.balance == UNCONFIRMED_MAX
    for id in "BC":
        assert a.disk.unconfirmed
        cluster.do(id, "on_timer", "resend", to="A")
    assert not a.disk.unconfirmed
