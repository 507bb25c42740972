"""Valkey's console, and the rights of its user."""

import json

import pytest

from labs.real import command
from labs.real.systems.valkey import CACHE, CLUSTER, LABS, SENTINEL, commands, resp
from labs.real.systems.valkey.sentinel.system import SENTINEL_COMMANDS
from tests.real.consoles import (
    expect_outputs,
    list_not_refused,
    play_script,
    type_lines,
    type_without_servers,
)
from tests.real.loops import in_a_thread

pytestmark = pytest.mark.quick

PRIMARY = "valkey-1"


async def use_data_types(user):
    await expect_outputs(
        user,
        PRIMARY,
        ('127.0.0.1:6379> ZADD racers 10 "Norem" 8 Sam', "(integer) 2"),
        ("zrange racers (8 +inf byscore withscores", '1) "Norem"\n2) "10"'),
        ("XADD s 1-1 a b\nXRANGE s - +", '"1-1"\n1) 1) "1-1"\n   2) 1) "a"\n      2) "b"'),
        (r'SET bytes "\xff\n\"é"', "OK"),
        ("GET bytes", r'"\xff\n\"\xc3\xa9"'),
        ("valkey-cli -n 1 GET bytes", "(nil)"),
        ("valkey-cli --raw ZRANGE racers 0 -1", "Sam\nNorem"),
        ("BLPOP jobs 0", '1) "jobs"\n2) "first"'),
        ("RPUSH jobs first", "(integer) 1"),
        ("CONFIG GET min-replicas-to-write", '1) "min-replicas-to-write"\n2) "0"'),
        ("CONFIG GET requirepass", '1) "requirepass"\n2) "(hidden)"'),
        ("SENTINEL get-master-addr-by-name shop", '1) "127.0.0.11"\n2) "6379"'),
    )
    lines = ("SUBSCRIBE news", "PUBLISH news hi", "help zscore", "CLIENT LIST", "SENTINEL masters")
    subscribed, _, described, clients, primaries = await type_lines(user, PRIMARY, *lines)
    assert subscribed.output.endswith('1) "message"\n2) "news"\n3) "hi"\n^C')
    assert described.output.startswith("ZSCORE key member\nsummary: ")
    assert clients.output.startswith("id=") and '2) "shop"' in primaries.output


async def use_transactions(user):
    wrong_type = "(error) WRONGTYPE Operation against a key holding the wrong kind of value"
    await expect_outputs(
        user,
        PRIMARY,
        ("MULTI\nINCR n\nLPOP n\nEXEC", f"OK\nQUEUED\nQUEUED\n1) (integer) 1\n2) {wrong_type}"),
        ("WATCH n\nINCR n\nMULTI\nINCR n\nEXEC", "OK\n(integer) 2\nOK\nQUEUED\n(nil)"),
    )
    aborted, after = await type_lines(user, PRIMARY, "MULTI\nINCR n\nDEL order:1\nEXEC", "GET n")
    assert "EXECABORT" in aborted.output and after.output == '"2"'


async def check_rights(system):
    """ACL DRYRUN runs nothing."""

    async def describe(name):
        [found] = await system.admin.call(PRIMARY, "COMMAND", "INFO", name.replace(" ", "|"))
        return found

    async def is_allowed(name, arity):
        words = [*name.split(), *["0"] * arity][: max(abs(arity), len(name.split()))]
        return await system.admin.call(PRIMARY, "ACL", "DRYRUN", "student", *words) == "OK"

    for name in commands.COMMON:
        _, arity, flags, *_ = await describe(name)
        assert ("write" in flags) == (name in commands.WRITES), name
        assert await is_allowed(name, abs(arity)) or "movablekeys" in flags, name
    for name in (*commands.REFUSED, "CONFIG GET", "CONFIG SET", "ACL SETUSER", "SCRIPT LOAD"):
        found = await describe(name)  # Sentinel's are unknown here, and anybody may log in
        if found and not found[9] and "no_auth" not in found[2]:
            assert not await is_allowed(name, abs(found[1])), name
    student = system.client(user="student")
    for words, error in (
        (("PUBLISH", "__sentinel__:hello", "nothing"), "NOPERM"),
        (("SETRANGE", "wide", 2 << 20, "x"), "maximum allowed size"),
    ):
        with pytest.raises(resp.ErrorReply, match=error):
            await student.call(PRIMARY, *words)


@pytest.mark.slow
@pytest.mark.needs("bubblewrap")
def test_the_documented_commands_work_within_the_rights_of_the_user():
    async def script(user):
        await use_data_types(user)
        await use_transactions(user)
        await check_rights(user.cluster.system)
        [refused] = await type_lines(user, "valkey-2", "SET a 1")
        assert refused.refused and refused.output.endswith("a replica, so select valkey-1.")
        await user.do("wait", state="on")
        await user.type(PRIMARY, "SENTINEL FAILOVER shop")
        await user.until(lambda: user.cluster.system.audited != PRIMARY, "the failover")
        assert not user.cluster.goals["fail-over-without-loss"].met

    played = play_script(SENTINEL, script)
    assert not any(played.cluster.system.password.encode() in one.events for one in played.chunks)


@pytest.mark.full
@pytest.mark.needs("bubblewrap")
def test_a_file_of_commands_gives_one_object_for_each_line(tmp_path, capsys):
    lines = ["SET a 1", "", json.dumps("GET a\nGET b"), "GTE a", "GET " + "x" * 3000]
    (tmp_path / "lines").write_text("\r\n".join(lines))
    arguments = [CACHE.slug, "--commands", str(tmp_path / "lines"), "--json"]
    assert in_a_thread(command.main, arguments, "real") == 0
    assert list(map(json.loads, capsys.readouterr().out.splitlines())) == [
        {"line": "SET a 1", "output": "OK", "refused": False},
        {"line": "GET a\nGET b", "output": '"1"\n(nil)', "refused": False},
        {"line": "GTE a", "output": 'Unknown command "GTE". Did you mean GET?', "refused": True},
        {"line": lines[-1], "output": "A command has 1 to 3000 characters.", "refused": True},
    ]


@pytest.mark.parametrize(("lab", "key"), [(SENTINEL, "order:1"), (CLUSTER, "{cart1}a")])
def test_no_command_changes_a_key_of_the_lab(lab, key):
    lines = [f"{name} other {key}" for name in commands.WRITES]
    escaped = f'DEL "\\x{ord(key[0]):x}{key[1:]}"'
    assert list_not_refused(lab, [*lines, escaped], "belongs to the lab's client") == []


@pytest.mark.parametrize("lab", LABS, ids=lambda lab: lab.slug)
def test_what_is_for_operators_is_refused_with_a_reason(lab):
    offered = {*lab.system.commands, *SENTINEL_COMMANDS}
    lines = [name for name in commands.REFUSED if name not in offered | {"ACL", "CONFIG"}]
    lines += ["CONFIG SET maxmemory 0", "ACL LIST", "PUBLISH __sentinel__:hello x"]
    lines += [f"valkey-cli {options} PING" for options in ("-h elsewhere", "-p 16379", "--rdb x")]
    assert list_not_refused(lab, lines) == []


@pytest.mark.parametrize(
    ("line", "said"),
    [
        ("ZAD a 1 b", "Did you mean ZADD?"),
        ("sentinel mastres", "Did you mean SENTINEL MASTERS?"),
        ("'CLIENT LIST'", "Unknown command"),
        (r'"\xff" a', "Unknown command"),
        ("GET 'x", "a quote is not closed"),
        ("CLUSTER INFO", "this lab is no Valkey Cluster"),
        ("valkey-cli -p 26379 GET a", "meant for another node"),
    ],
)
def test_a_mistake_is_explained(line, said):
    [entry] = type_without_servers(SENTINEL, line)
    assert entry.refused and said in entry.output and entry.output.encode()


def test_a_line_break_in_an_argument_starts_no_second_command():
    parsed = commands.parse(r'get "a\r\nPING"', commands.READS)
    sent = bytearray(resp.encode((parsed.name, *parsed.arguments)))
    assert resp.parse(sent) == (["GET", "a\r\nPING"], len(sent))
