"""The limits of consoles and clusters, with shells and programs that the tests make."""

import asyncio
import json
from dataclasses import replace
from types import SimpleNamespace

import pytest

from labs.engine.errors import ParameterError
from labs.real import cluster as clusters
from labs.real import command, limits, programs
from labs.real.cluster import Cluster
from labs.real.console import Console, Plan, PlanStep, Shell, Table, Text
from labs.real.journal import encode
from labs.real.scripts import Operator
from labs.real.system import Launch, Machine, System
from labs.real.systems.etcd.lab import LAB, PRE_VOTE, TAKE_LOCK
from labs.real.systems.etcd.system import ETCD
from labs.sandbox.server.jail import ServerLimits
from tests.real.loops import in_a_loop, run, until

pytestmark = pytest.mark.quick

LONG = {
    "text": Text("x" * 10**6),
    "table": Table(["a"], [["x"]] * 10**5),
    "plan": Plan([PlanStep(0, "x")] * 10**4),
    "headings": Table(["x" * 10**5], []),
}


class Unruly(Shell):
    timeout_s = 0.05

    async def execute(self, line):
        if line in LONG:
            return self.print(LONG[line])
        while line == "endless":
            self.print("y")
        if line == "watch":
            self.detach(after_s=0)
        if line == "nonsense":
            json.loads("a secret that the server sent")
        return await asyncio.Event().wait()

    async def interrupted(self):
        self.show(Text("cancelled on the server"))


UNRULY = replace(
    LAB,
    consoles=(Console(name="own", shell=Unruly, nodes=("etcd-1",)),),
    actions=(PRE_VOTE, TAKE_LOCK),
)


@pytest.fixture
def unruly():
    """A cluster that is never started."""
    return Cluster(UNRULY, {})


async def answer(cluster, line):
    terminal = cluster.terminals["own"]
    serving = asyncio.create_task(terminal.serve())
    cluster.command("console", {"console": "own", "node": "etcd-1", "line": line})
    await terminal.lines.join()
    serving.cancel()
    return [one.fields["block"] for one in cluster.history if one.name == "printed"]


@pytest.mark.parametrize("line", [*LONG, "endless"])
def test_the_output_of_a_command_is_bounded(unruly, line):
    *shown, last = run(answer(unruly, line))
    assert sum(len(encode(one)) for one in shown) <= limits.OUTPUT_BYTES_MAX
    assert bool(shown) == (line != "headings") and "too long" in last.text


def test_a_command_that_hangs_is_cancelled_on_the_server_too(unruly):
    said = [one.text for one in run(answer(unruly, "hang"))]
    assert said == ["cancelled on the server", "No answer within 0.05 seconds."]


def test_a_few_commands_can_wait_without_a_timeout_and_each_can_be_stopped(unruly):
    async def script():
        terminal, user = unruly.terminals["own"], Operator(unruly)
        unruly.spawn(terminal.serve())
        for line in ["watch"] * (limits.DETACHED_MAX + 1) + ["hang"]:
            await user.type("etcd-1", line)
        for job, left in ((2, [1, 3, 4]), (0, [1, 3])):
            await user.do("interrupt", job=job)
            await user.see("answered")
            assert list(terminal.shell.jobs) == left

    run(script())
    said = [one.fields["block"].text for one in unruly.history if one.name == "printed"]
    assert "4 are running already" in said[0] and said.count("^C") == 2


def test_an_answer_that_cannot_be_read_is_no_crash(unruly):
    assert run(answer(unruly, "nonsense")) == [
        Text("The answer of the server could not be read.", "error")
    ]


@pytest.mark.parametrize("line", ["", " ", "x" * 3001, "a\0b", "\x1b[2J", "\ud800", 7, None, ["a"]])
def test_a_line_must_be_short_printable_text(line):
    with pytest.raises(ParameterError):
        LAB.check_action("console", {"node": "etcd-1", "line": line}, LAB.fill_parameters({}))


def test_a_console_keeps_to_its_servers_and_to_a_short_queue(unruly):
    for node in ["etcd-2"] + ["etcd-1"] * (limits.LINES_WAITING_MAX + 1):
        unruly.command("console", {"console": "own", "node": node, "line": "hang"})
    said = [one.text for one in unruly.events if hasattr(one, "command")]
    assert "cannot talk to that server" in said[0] and "too many commands" in said[-1]
    assert unruly.terminals["own"].lines.qsize() == limits.LINES_WAITING_MAX


def test_a_state_that_is_too_large_is_left_out(unruly):
    unruly.update("etcd-1", keys=["x" * limits.FIELDS_BYTES_MAX])
    assert unruly.state("etcd-1")["keys"] == []
    assert "more than can be shown" in unruly.events[-1].text


@in_a_loop
async def test_a_cluster_ends_when_it_is_idle_and_when_its_time_is_up():
    idle, busy = Cluster(LAB, {}), Cluster(LAB, {})
    for one in (idle, busy):
        one.healthy.set()
        one.began_ns -= limits.IDLE_S * 10**9
    busy.command("keep_alive", {})
    await asyncio.gather(idle.next_chunk(), busy.next_chunk())
    assert (idle.ending, busy.ending) == (clusters.IDLE, "")
    busy.began_ns -= limits.RUN_S * 10**9
    busy.command("keep_alive", {})
    await busy.next_chunk()
    assert busy.ending == clusters.TIME_IS_UP


@pytest.mark.parametrize(
    ("version", "fits"), [("3.4.23", True), ("3.40.1", False), ("3.7.4", False)]
)
def test_a_program_on_the_path_is_taken_only_in_its_pinned_version(
    tmp_path, monkeypatch, version, fits
):
    on_arm = '[ "$ETCD_UNSUPPORTED_ARCH" = arm64 ] || exit 1'  # as etcd 3.4 does there
    (tmp_path / "etcd").write_text(f"#!/bin/sh\n{on_arm}\necho etcd Version: {version}\n")
    (tmp_path / "etcd").chmod(0o755)
    monkeypatch.setenv("PATH", str(tmp_path))
    monkeypatch.setattr("labs.sandbox.downloads.homes", lambda: [tmp_path, tmp_path])
    assert bool(programs.find(ETCD)) == fits


def test_building_a_template_removes_what_a_killed_worker_left_behind(tmp_path, monkeypatch):
    (tmp_path / "tmp1234" / "disk").mkdir(parents=True)
    monkeypatch.setattr("labs.sandbox.downloads.homes", lambda: [tmp_path, tmp_path])
    template = programs.Template(name="empty", program=ETCD, build=lambda *_: None)
    built = programs.built(template, SimpleNamespace(version="1", path=tmp_path / "etcd"))
    assert [path for path in tmp_path.iterdir() if path.is_dir()] == [built]


def test_a_program_that_cannot_be_downloaded_ends_the_run_with_the_reason(tmp_path, monkeypatch):
    (tmp_path / "fails.py").write_text("raise SystemExit(1)")
    monkeypatch.setattr(programs.conda_forge, "__file__", str(tmp_path / "fails.py"))
    monkeypatch.setattr(programs, "find", lambda program: None)
    played = run(command.play(LAB, "election"))
    assert "has no etcd 3.4, and it could not be downloaded" in played.cluster.ending
    assert command.conclude(played.cluster) == command.UNKNOWN


def test_a_download_reports_each_stage_but_not_every_block(tmp_path, monkeypatch):
    (tmp_path / "downloads.py").write_text(
        f"import runpy; script = runpy.run_path({programs.conda_forge.__file__!r})\n"
        "progress = script['InstallProgress']([600, 400], script['print_progress'])\n"
        "first, second = (progress.on_download_start(entry) for entry in (0, 1))\n"
        "progress.on_download_progress(first, 600, 600)\n"
        "for size in range(401): progress.on_download_progress(second, size, 400)\n"
    )
    monkeypatch.setattr(programs.conda_forge, "__file__", str(tmp_path / "downloads.py"))
    monkeypatch.setattr(programs, "find", lambda program: None)
    notes = run(command.play(LAB, "election")).cluster.history
    stages = [tuple(note.fields.values()) for note in notes if note.name == "starting"]
    assert stages[0] == ("downloading", 600, 1000, "etcd")
    assert stages[-1] == ("installing", 0, 2, "etcd")
    assert len(stages) < 100


class Chatty(System):
    """Its servers print their help text, again and again."""

    def machine(self, id):
        return Machine(launches=[Launch(program=ETCD, arguments=["--help"])], running=False)

    async def workload(self):
        while not any(getattr(one, "name", "") == "log" for one in self.limits_reached()):
            await self.cluster.machines["etcd-1"].run(self.machine("etcd-1").launches[0])
        self.cluster.machines["etcd-1"].jail.limits = ServerLimits(tasks=1)

    def limits_reached(self):
        return [one for one in self.cluster.events if hasattr(one, "text")]


@pytest.mark.slow
@pytest.mark.needs("bubblewrap")
@in_a_loop
async def test_a_log_is_bounded_and_a_jail_over_its_limit_ends_the_cluster():
    async with Cluster(replace(UNRULY, system=Chatty), {}) as cluster:
        await until(lambda: cluster.ending)
    assert "etcd-1 used more than 1 processes" in cluster.ending
    lines = [one for one in cluster.events if getattr(one, "node", "") and hasattr(one, "fields")]
    allowed = limits.LOG_LINES_BURST + limits.LOG_LINES_PER_S * cluster.now_us / 1e6
    assert limits.LOG_LINES_BURST <= sum(one.name == "log" for one in lines) <= allowed
    assert all(one.jail.process.poll() is not None for one in cluster.machines.values())
