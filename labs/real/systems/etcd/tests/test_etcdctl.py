"""etcd's console. The expected output is that of the real etcdctl 3.4.16."""

import json
import re

import pytest

from labs.engine.events import NoteEvent, OperationEvent
from labs.real.systems.etcd import commands, scripts
from labs.real.systems.etcd.history import NOT_TAKEN
from labs.real.systems.etcd.lab import LAB
from labs.real.systems.etcd.system import leaders
from tests.real.consoles import (
    expect_outputs,
    list_not_refused,
    play_script,
    type_lines,
    type_without_servers,
)

pytestmark = pytest.mark.quick

PASTED_TXN = """etcdctl --endpoints=$ENDPOINTS txn --interactive

compares:
value("user1") = "bad"

success requests (get, put, delete):
del user1

failure requests (get, put, delete):
put user1 good
etcdctl get user1"""


async def use_keys(user, node):
    await expect_outputs(
        user,
        node,
        ("export ETCDCTL_API=3", ""),
        ("$ etcdctl put foo bar  # it's revision 2", "OK"),
        ("etcdctl --endpoints=localhost:2379 put foo1 \\\n 'a#b'\nput -- foo2 -1", "OK\nOK"),
        ("put foo new --prev-kv", "OK\nfoo\nbar"),
    )
    await user.until(lambda: user.cluster.state(node)["more_keys"] == 2, "a count of the keys")
    await expect_outputs(
        user,
        node,
        ("get foo foo2", "foo\nnew\nfoo1\na#b"),
        ("get --prefix --limit=1 --order=DESCEND foo", "foo2\n-1"),
        ('get "" --prefix --keys-only', "foo\n\nfoo1\n\nfoo2\n"),
        ("get --from-key foo2 --hex", "\\x66\\x6f\\x6f\\x32\n\\x2d\\x31"),
        ("get foo --rev 2 --print-value-only", "bar"),
        ("get foo -w table", "Error: table not supported as output format"),
        ("watch foo --prefix", "DELETE\nfoo1\n\nDELETE\nfoo2\n\n^C"),
        ("del foo1 foo9", "2"),
        ("get foo1", ""),
        ("compact 3", "compacted revision 3"),
        ("get foo --rev=2", "Error: etcdserver: mvcc: required revision has been compacted"),
    )
    as_json, as_fields = await type_lines(user, node, "get foo -w json", "get foo -wfields")
    pair = '{"key":"Zm9v","create_revision":2,"mod_revision":5,"version":2,"value":"bmV3"}'
    assert as_json.output.endswith(f'"kvs":[{pair}],"count":1}}')
    assert json.loads(as_json.output)["header"]["revision"] == 6
    assert as_fields.output.endswith('"Value" : "new"\n"Lease" : 0\n"More" : false\n"Count" : 1')


async def use_transactions(user, node):
    await expect_outputs(
        user,
        node,
        (PASTED_TXN, "FAILURE\n\nOK\nuser1\ngood"),
        ("txn -i", "compares:"),
        ('mod("user1") > "0"', ""),
        ("", "success requests (get, put, del):"),
        ("put user1 better", ""),
        ("", "failure requests (get, put, del):"),
        ("put user1 worse", ""),
        ("", "SUCCESS\n\nOK"),
        ("txn", "compares:"),
        ("get user1", "The unfinished transaction was not sent.\nuser1\nbetter"),
        ('txn <<<\'ver("user1") = "2"\n\nget user1\n\n\'', "SUCCESS\n\nuser1\nbetter"),
    )


async def use_locks(user, node):
    terminal = user.cluster.terminals["etcdctl"]
    for line, waiter in (("lock m", "lock m"), ("elect e p1", "elect e p2")):
        await user.type(node, line)
        holder = terminal.latest.number
        await user.until(lambda: list_printed(user, holder), "the first to hold it")  # noqa: B023
        await user.type(node, waiter)
        [key] = list_printed(user, holder)[0].split("\n")[:1]
        assert re.fullmatch(r"[me]/[0-9a-f]+", key) and not list_printed(user, holder + 1)
        await user.type(node, f"get {key}")  # no write in the history explains this key
        await user.do("interrupt", job=holder)
        await user.until(lambda: list_printed(user, holder + 1), "the handover")  # noqa: B023
    listening, *_ = await type_lines(user, node, "elect -l e", "lease list")
    assert listening.output.endswith("\np2\n^C")
    await expect_outputs(
        user,
        node,
        ("get m/ --prefix", ""),
        ("lease grant 60", "lease 0000000000000001 granted with TTL(60s)"),
        ("lease list", "found 1 leases\n0000000000000001"),
        ("lease keep-alive 1", "lease 0000000000000001 keepalived with TTL(60)\n^C"),
    )


def list_printed(user, job):
    notes = (getattr(event, "fields", {}) for event in user.cluster.history)
    return [note["block"].text for note in notes if note.get("job") == job and "block" in note]


async def look_at_the_cluster(user, leader, follower):
    status, health, members, moved = await type_lines(
        user,
        follower,
        "endpoint status -w table --cluster",
        "endpoint health",
        "member list",
        f"move-leader {follower}",
    )
    assert status.output.split("\n")[1].startswith("|        ENDPOINT        |        ID        |")
    assert re.findall(r"kB \| +(\w+) \|", status.output).count("true") == 1
    assert re.fullmatch(r"[\d.]+:2379 is healthy: successfully committed .*ms", health.output)
    assert ", started, etcd-1, http://127.0.0.11:2380, http://127.0.0.11:2379, f" in members.output
    assert moved.refused and f"another node: select the leader, {leader}" in moved.output


@pytest.mark.slow
@pytest.mark.needs("bubblewrap")
def test_the_documented_commands_work_and_reach_the_history():
    async def script(user):
        cluster, leader = user.cluster, await user.find("leader")
        follower = await user.find("follower")
        await use_keys(user, leader)
        await use_transactions(user, leader)
        await use_locks(user, leader)
        await look_at_the_cluster(user, leader, follower)
        assert cluster.invariants[0].tick(cluster) is None and not cluster.invariants[0].violated
        await user.until(lambda: scripts.agree(cluster), "all members to catch up")
        await user.do("partition", nodes=[follower])
        await user.type(leader, "txn\n\nput user1 best")
        await user.type(follower, "get user --prefix --consistency=s")

    cluster = play_script(LAB, script).cluster
    ended = [one for one in cluster.history if isinstance(one, OperationEvent)]
    writes = {(one.type, one.key, one.value) for one in ended if one.f == "write"}
    assert {("ok", "user1", "better"), ("fail", "user1", NOT_TAKEN)} <= writes
    assert ("ok", "delete", "foo2") in {(one.type, one.f, one.key) for one in ended}
    notes = [one for one in cluster.history if isinstance(one, NoteEvent)]
    assert {("deleted", "a range of keys from foo1"), ("read", "all keys")} <= {
        (one.name, one.fields.get("key")) for one in notes
    }
    assert "user1 = best was acknowledged" in cluster.invariants[0].violated.text


@pytest.mark.full
@pytest.mark.needs("bubblewrap")
def test_a_command_with_several_endpoints_survives_the_loss_of_its_member():
    async def script(user):
        leader, terminal = await user.find("leader"), user.cluster.terminals["etcdctl"]

        async def enter(line, client="etcdctl --endpoints=$ENDPOINTS"):
            await user.type(leader, f"{client} {line}")
            return terminal.latest.number

        watch, holder = await enter("watch price"), await enter("lock m")
        await user.until(lambda: list_printed(user, holder), "the lock")
        waiter = await enter("lock m")
        await user.type(leader, "put price 80")
        await user.until(lambda: list_printed(user, watch), "the first event")
        await user.do("crash", node=leader)
        await user.until(lambda: leaders(user.cluster), "a new leader")
        alone = f"The connection to {leader} was refused or closed."
        assert list_printed(user, await enter("get price", client="etcdctl")) == [alone]
        assert list_printed(user, await enter("get price")) == ["price\n80"]
        await enter("txn")
        for line in ("\n", "put price 75", "\n", "\n"):
            await user.type(leader, line)
        await user.until(lambda: list_printed(user, watch)[1:], "the second event")
        assert list_printed(user, watch) == ["PUT\nprice\n80", "PUT\nprice\n75"]
        await user.do("interrupt", job=holder)
        await user.until(lambda: list_printed(user, waiter), "the handover")
        assert list_printed(user, waiter)[0].startswith("m/")

    play_script(LAB, script)


@pytest.mark.parametrize("name", [name for name in commands.COMMANDS if name != "help"])
def test_no_command_takes_a_login_a_file_or_another_endpoint(name):
    required = [word for word in commands.COMMANDS[name].split() if "[" not in word]
    line = " ".join([name, *("1" for _ in required)])
    endings = ("--user=student", "--cacert=/data/none", "--endpoints=127.0.0.11:2380", "1 1 | true")
    assert list_not_refused(LAB, [f"{line} {ending}" for ending in endings]) == []


def test_what_is_for_operators_or_starts_a_program_is_refused_with_a_reason():
    names = [name for name in commands.REFUSED if not name.startswith(("-", "watch"))]
    lines = [*names, "lock m true", "watch a -- true 1", "watch -i", "get a -w protobuf", "A=1"]
    assert list_not_refused(LAB, lines) == []


@pytest.mark.parametrize(
    ("line", "said"),
    [
        ("etcdctl gte foo", 'Unknown command "gte". Did you mean get?'),
        ("etcdclt get a", "Did you mean etcdctl?"),
        ("from a", "Type help for a list."),
        ("lease grnt 5", "Did you mean lease grant?"),
        ("membr list", "Did you mean member list?"),
        ("get a --prefx", 'Unknown option "--prefx". Did you mean --prefix?'),
        ("get a --prefix=yes", "--prefix takes no value."),
        ("put a", "Usage: etcdctl put KEY"),
        ("put a b; help", "Usage: etcdctl put KEY"),
        ("put a 'b", "no closing quotation"),
        ('txn\nvalu("a") = "b"', "Did you mean value?"),
        ("txn <<<'\nlease revoke 1'", "only get, put and del"),
        ("txn\n\nput a b --lease=7", "lease not found"),
    ],
)
def test_a_mistake_is_explained(line, said):
    [entry] = type_without_servers(LAB, line)
    assert entry.refused and said in entry.output


def test_help_is_about_the_command_that_was_named():
    group, one = type_without_servers(LAB, "lease", "etcdctl get --help")
    assert group.output.count("etcdctl lease") == 5 and one.output.count("etcdctl") == 1
