"""The jail of a server. The programs in it touch only what the test made."""

import asyncio
import errno
import os
import signal
import socket
import subprocess
import sys
from contextlib import asynccontextmanager

import psutil
import pytest

from academy.runtime.paths import ROOT
from labs.sandbox.jail import JailError, seccomp
from labs.sandbox.jail.runtime import ENVIRONMENT, runtime
from labs.sandbox.server import jail as jails
from labs.sandbox.server import self_check, syscalls
from labs.sandbox.server.jail import ServerJail, ServerLimits
from tests.real.loops import in_a_loop, run, until

pytestmark = [pytest.mark.slow, pytest.mark.needs("bubblewrap")]
HOST = """
import asyncio, time
from labs.sandbox.jail.runtime import ENVIRONMENT, runtime
from labs.sandbox.server.jail import ServerJail

async def main():
    jail = ServerJail(on_line=lambda line: print(line, flush=True))
    await jail.locked
    source = "import os, time; os.fork() or (os.setsid(), print('up', flush=True)); time.sleep(200)"
    await jail.start("server", [*runtime().command, "-c", source], ENVIRONMENT)
    await asyncio.sleep(200)

asyncio.run(main())
"""


@asynccontextmanager
async def jailed(**limits):
    """A jail, and `say(source)`, which runs Python in it and returns its first line."""
    lines = asyncio.Queue()
    jail = ServerJail(limits=ServerLimits(**limits), on_line=lines.put_nowait)

    async def say(source):
        guarded = (
            f"try: exec({source!r})\nexcept Exception as e: print(getattr(e, 'errno', repr(e)))"
        )
        await jail.start("test", [*runtime().command, "-u", "-c", guarded], ENVIRONMENT)
        return await lines.get()

    try:
        await jail.locked
        yield jail, say
    finally:
        jail.close()


@pytest.mark.quick
def test_the_jail_refuses_every_probe():
    assert run(self_check.objection()) == ""


def test_the_probes_notice_a_missing_layer(monkeypatch):
    allow_all = seccomp.instruction(seccomp.RETURN, seccomp.ALLOW)
    monkeypatch.setattr(syscalls, "program", lambda machine: allow_all)
    monkeypatch.setattr(jails, "ISOLATION", (*jails.ISOLATION, "--share-net"))
    said = run(self_check.objection())
    for probe in (
        "connect to the host",
        "Unix socket",
        "UDP socket",
        "in memory",
        "shared segment",
    ):
        assert probe in said


def test_without_bubblewrap_the_reason_is_given(monkeypatch):
    runtime()
    monkeypatch.setenv("PATH", "")
    assert run(self_check.objection()) == "bubblewrap is not installed."


@in_a_loop
async def test_the_kernel_bounds_disk_heap_and_descriptors_and_the_environment_is_empty():
    async with jailed(disk_mb=1, heap_mb=64, descriptors=32) as (_, say):
        assert await say("open('/data/a', 'wb').write(bytes(2 << 20))") == str(errno.ENOSPC)
        assert await say("bytearray(80 << 20); print('got it')") == "MemoryError()"
        assert await say("[open('/dev/null') for _ in range(40)]; print()") == str(errno.EMFILE)
        assert await say("import os; print(sorted(os.environ))") == str(sorted(ENVIRONMENT))
        assert await say("import os; os.fstat(3); os.fstat(4); print()") == str(errno.EBADF)
        assert await say("print('x' * 100_000)") == "x" * jails.LINE_BYTES_MAX


@pytest.mark.parametrize(
    ("limits", "source", "words"),
    [
        ({"tasks": 6}, "[os.fork() for _ in range(3)]", "more than 6 processes"),
        ({"memory_mb": 40}, "m = mmap.mmap(-1, 50 << 20); m.write(b'x' * len(m))", "40 MB"),
        ({"processor_s": 1}, "os.fork()\nwhile time.process_time() < 0.6: pass", "1 seconds"),
    ],
    ids=["tasks", "shared memory", "processor time of all processes"],
)
@in_a_loop
async def test_a_total_over_its_limit_is_named(limits, source, words):
    async with jailed(**limits) as (jail, say):
        assert jail.excess() == ""
        await say(f"import mmap, os, time\n{source}\nprint()\ntime.sleep(100)")
        await until(jail.excess)
        assert words in jail.excess()


@in_a_loop
async def test_pause_and_kill_reach_every_process_and_the_disk_stays():
    async with jailed() as (jail, say):
        await jail.write("/data/kept", "yes")
        await say("import os, time; os.fork() or (os.setsid(), print()); time.sleep(100)")
        [agent] = psutil.Process(jail.process.pid).children()
        servers = agent.children(recursive=True)
        assert len(servers) == 2
        await jail.signal(signal.SIGSTOP)
        await until(lambda: {one.status() for one in servers} == {psutil.STATUS_STOPPED})
        await jail.kill()
        assert agent.children(recursive=True) == []
        assert await jail.read("/data/kept") == "yes"


@in_a_loop
async def test_the_host_takes_only_tcp_sockets_and_closes_a_jail_that_talks_nonsense(tmp_path):
    async with jailed() as (jail, _):
        jail.loop.remove_reader(jail.line)
        own_line, (jail.line, agent) = jail.line, socket.socketpair(type=socket.SOCK_SEQPACKET)
        jail.loop.add_reader(jail.line, jail._receive)
        with own_line, agent, socket.socket(socket.AF_UNIX) as wrong:
            socket.send_fds(agent, [b"{}"], [wrong.fileno()])
            with pytest.raises(JailError, match="wrong kind"):
                await jail.new_socket()
            with (tmp_path / "file").open("w") as file:
                socket.send_fds(agent, [b"{}"], [file.fileno()])
            with pytest.raises(JailError, match="has stopped"):
                await jail.new_socket()
        assert jail.closed


def test_a_host_that_is_killed_leaves_no_server(eventually):
    with subprocess.Popen([sys.executable, "-c", HOST], cwd=ROOT, stdout=subprocess.PIPE) as host:
        try:
            assert host.stdout.readline() == b"up\n"
            left = psutil.Process(host.pid).children(recursive=True)
        finally:
            os.kill(host.pid, signal.SIGKILL)
    assert len(left) == 4
    eventually("the end of the jail", lambda: not any(map(is_alive, left)))


def is_alive(process):
    try:
        return process.is_running() and process.status() != psutil.STATUS_ZOMBIE
    except psutil.NoSuchProcess:
        return False
