"""The contract that every lab in the catalogue is tested against.

The tests that take only a lab's definition apply to all labs. The others are driven by the data in
a lab's `tests/contract.py` (see `labs.engine.contract`), and a lab without that file has none of
them. Runs are deterministic, so one that several tests need is computed once.

CI plays the golden traces and the digests of all labs, and the other runs only for the main ones.
"""

import json
import os
import subprocess
import sys
from dataclasses import replace
from functools import cache
from importlib import import_module
from pathlib import Path

import msgspec
import pytest
from hypothesis import given, settings
from hypothesis import strategies as st

from academy.operations.testing.pytest_tiers import MAIN_LABS
from academy.runtime.paths import ROOT as PACKAGE
from academy.runtime.paths import shipped
from labs.catalog import find, folder, slugs
from labs.catalog.__main__ import main
from labs.engine import events, limits
from labs.engine.chunks import Run
from labs.engine.commands import Command
from labs.engine.contract import Trial
from labs.engine.dump import dump, load
from labs.engine.goals import WindowGoal
from labs.engine.metrics import Metrics
from labs.engine.schema import javascript
from labs.engine.simulation import Simulation
from labs.engine.testing import Played, attempt, play, play_challenge

pytestmark = pytest.mark.slow

ROOT = Path(__file__).resolve().parents[2]
LABS = slugs()
S = 1_000_000
SECONDS = 8
# The soak tier repeats most. So does `test-lab`, which has no tiers and only one lab to test.
IS_FULL = "full" in os.environ.get("ACADEMY_TEST_TIERS", "full")
SOAK = os.environ.get("ACADEMY_TEST_TIERS", "soak").endswith("soak")


def contract_of(slug):
    name = f"labs.catalog.{slug.replace('-', '_')}.tests.contract"
    pytest.register_assert_rewrite(name)
    return import_module(name).CONTRACT


CONTRACTS = {
    slug: contract_of(slug) for slug in LABS if (folder(slug) / "tests" / "contract.py").exists()
}


def mark_tier(slug, is_in_ci=True):
    return [] if is_in_ci and slug in MAIN_LABS else [pytest.mark.full]


each_lab = pytest.mark.parametrize(
    "slug", [pytest.param(slug, marks=mark_tier(slug)) for slug in LABS]
)


def each(name, cases_of, labs=LABS, sampled=False, is_cheap=False):
    """Parametrizes a test with a slug, and as `name` with each of `cases_of(slug)`. CI runs the
    cases of the main labs, only their first if the test is `sampled`, and all if it `is_cheap`.
    """
    cases = [
        pytest.param(slug, case, marks=[] if is_cheap else mark_tier(slug, not (sampled and at)))
        for slug in labs
        for at, case in enumerate(cases_of(slug))
    ]
    return pytest.mark.parametrize(("slug", name), cases, ids=lambda one: getattr(one, "name", one))


# Determinism


def command_log(lab, draw):
    """A few random acts at rising times, every one of which the lab accepts."""
    parameters = lab.check_parameters({})
    nodes = [id for id, node in lab.setup(parameters).nodes.items() if node.kind == "server"]
    names = nodes + list(lab.selectors)
    targets = st.sampled_from(names)
    everybody = list(lab.setup(parameters).nodes)
    started = Simulation(lab, parameters, 1, record=False)
    started.start()
    timers = sorted(
        {timer for process in started.processes.values() for timer in process.timers}
        | {"unheard-of"}
    )
    at_us, log = 0, []
    for seq in range(1, draw(st.integers(0, 6)) + 1):
        at_us += draw(st.integers(0, 2_500_000))
        action = draw(st.sampled_from(lab.actions))
        args = {}
        for arg in action.args:
            if arg.type == "node":
                args[arg.name] = draw(targets)
            elif arg.type == "nodes":
                args[arg.name] = draw(st.lists(targets, min_size=1, max_size=min(3, len(names))))
            elif arg.type == "process":
                args[arg.name] = draw(st.sampled_from(everybody))
            elif arg.type == "message":
                args[arg.name] = draw(st.integers(1, 3000))
            elif arg.type == "timer":
                args[arg.name] = draw(st.sampled_from(timers))
        log.append(
            Command(seq, at_us, action.name, lab.check_action(action.name, args, parameters))
        )
    return log


def chunks_of(run, log, until_us=SECONDS * S):
    chunks = []
    while run.frontier_us < until_us and not run.finished:
        chunks.append(run.next_chunk(log))
    return chunks


@each_lab
@settings(max_examples=25 if SOAK else 4 if IS_FULL else 2, deadline=None)
@given(data=st.data(), seed=st.integers(0, 2**31 - 1), at=st.integers(0, 3))
def test_a_run_with_dumps_and_rewinds_has_the_bytes_of_its_log_replayed_at_once(
    slug, data, seed, at
):
    """Live, a command arrives when its chunk is already computed. The chunk is thrown away and
    computed again from a dump. Before chunk `at` another worker takes over.
    """
    lab = find(slug)
    log = command_log(lab, data.draw)
    live, known, chunks = Run(Simulation(lab, {}, seed)), [], []
    while live.frontier_us < SECONDS * S and not live.finished:
        saved = dump(live)
        if live.index == at:
            live = load(lab, saved)
            assert dump(live) == saved
        chunk = live.next_chunk(known)
        late = [command for command in log[len(known) :] if command.at_us < chunk.to_us]
        if late:
            live, known = load(lab, saved), [*known, *late]
        else:
            chunks.append(chunk)
    assert chunks == chunks_of(Run(Simulation(lab, {}, seed)), log)


DIGESTS = f"""
import sys
from labs.budget.guard import guard_installed_labs
from labs.catalog.__main__ import main
guard_installed_labs()
for slug in sys.argv[1:]:
    main([slug, "--seed", "7", "--until", "{20 if SOAK else SECONDS}s", "--digest"])
"""


@pytest.fixture(scope="module")
def digests(request):
    """Slug -> its digest under each hash seed. One process plays all the labs that are selected."""
    items = [one for one in request.session.items if "digests" in getattr(one, "fixturenames", ())]
    selected = [one.callspec.params["slug"] for one in items]
    printed = [
        subprocess.check_output(
            [sys.executable, "-c", DIGESTS, *selected],
            cwd=ROOT,
            env={**os.environ, "PYTHONHASHSEED": seed},
            text=True,
        ).split()
        for seed in (("0", "1", "4242") if SOAK else ("0", "1"))
    ]
    return dict(zip(selected, zip(*printed, strict=True), strict=True))


@pytest.mark.parametrize("slug", LABS)
def test_two_processes_under_different_hash_seeds_give_the_same_digest(slug, digests):
    assert len(set(digests[slug])) == 1
    assert len(digests[slug][0]) == 32


@pytest.mark.quick
@each(
    "golden", lambda slug: sorted(folder(slug).glob("tests/golden-*.txt")), CONTRACTS, is_cheap=True
)
def test_a_golden_trace_is_what_its_first_line_prints(slug, golden, capsys):
    """Rewriting one is a decision, and calls for a new version of the lab."""
    command, trace = golden.read_text(encoding="utf-8").split("\n", 1)
    assert main(command.removeprefix("# python -m labs.catalog ").split()) == 0
    assert capsys.readouterr().out == trace


# The definition and its scenarios

BULKY = (events.MessageEvent, events.StateEvent, events.TimerEvent, events.FlowEvent)
IDLE_RUNS = {}


def left_alone(slug, scenario, until_us, parameters):
    """What happens before `until_us` in a scenario that nobody touches, without the bulky events.
    The run is kept, and goes on when a later test needs more of it.
    """
    lab, key = find(slug), (slug, scenario.name, repr(parameters))
    if key not in IDLE_RUNS:
        played = Played.start(lab, scenario.script, scenario.parameters | parameters, scenario.seed)
        for chunk in played.chunks(0 if parameters else SECONDS * S):
            check_schema(lab, chunk)
        IDLE_RUNS[key] = played
    played = IDLE_RUNS[key].advance(until_us)
    played.events[:] = [event for event in played.events if not isinstance(event, BULKY)]
    return replace(played, events=[event for event in played.events if event.t_us < until_us])


def check_schema(lab, chunk):
    rows = msgspec.json.decode(chunk.events, type=list[events.AnyEvent])
    assert 0 < len(rows) <= limits.CHUNK_EVENTS_MAX
    assert all(chunk.from_us <= row.t_us < chunk.to_us for row in rows)
    sent = {row.body[0] for row in rows if isinstance(row, events.MessageEvent)}
    unknown = sent - {message.__name__ for message in lab.messages}
    assert not unknown, f"Lab.messages lacks {', '.join(unknown)}"
    assert json.loads(chunk.frame(3))["revision"] == 3


@each_lab
def test_every_scenario_gives_events_of_the_schema_within_the_limits(slug):
    for scenario in find(slug).scenarios:
        played = left_alone(slug, scenario, SECONDS * S, {})  # which checks its first chunks
        errors = [f"{note.node}: {note.fields['error']}" for note in played.notes("failed")]
        assert not errors, f"A handler raised an exception. {errors[0]}"


@each("scenario", lambda slug: find(slug).scenarios, CONTRACTS, sampled=True)
def test_a_scenario_breaks_only_what_it_is_about(slug, scenario):
    contract = CONTRACTS[slug]
    played = left_alone(slug, scenario, contract.scenario_seconds * S, {})
    assert set(played.violations()) == contract.breaks.get(scenario.name, set())
    assert not played.notes("failed")
    contract.check_scenario(scenario.name, played)


def is_shipped(picture):
    """Whether the project has a picture of this name, which any lab may borrow."""
    former = shipped("static") / "player" / "figure" / "pictures" / picture
    packages = (PACKAGE / "labs" / "catalog", PACKAGE / "labs" / "real")
    return former.is_file() or any(any(path.glob(f"**/pictures/{picture}")) for path in packages)


@pytest.mark.quick
@pytest.mark.parametrize("slug", LABS)
def test_every_pointer_in_a_definition_resolves(slug):
    lab = find(slug)
    info = json.loads(json.dumps(lab.info()))
    first = Run(Simulation(lab, {}, lab.scenarios[0].seed))
    states = [
        p.node.snapshot() for p in first.simulation.processes.values() if p.node.kind == "server"
    ]
    fields = set().union(*states)
    assert {s["action"] for s in info["steps"]} <= {a["name"] for a in info["actions"]}
    assert "role" not in info["topology"] or info["topology"]["role"] in fields
    for figure in lab.figures:
        file = folder(slug) / "pictures" / f"{figure.picture}.js"
        assert file.is_file() or is_shipped(file.name), f"The figure {figure.name} lacks {file}"
    for panel in info["panels"]:
        file = shipped("static") / "player" / "panels" / f"{panel['panel']}.js"
        is_on_stage = panel["panel"] == "figure"
        assert is_on_stage or file.exists(), f"There is no panel {panel['panel']!r}: {file}"
        assert {panel[k] for k in ("entries", "first", "commit", "applied") if k in panel} <= fields
        assert {f["name"] for f in panel.get("fields", ())} <= fields
        assert panel.get("panel") != "state-machine" or panel["field"] in fields
    assert all(s.why or s.seed == 1 for s in lab.scenarios), "Say `why` a seed was chosen."
    keys = [a["key"] for a in info["actions"] if a["key"]]
    assert len(keys) == len(set(keys))


@pytest.mark.quick
@pytest.mark.parametrize("slug", LABS)
def test_every_number_of_a_figure_reads_a_field_that_a_snapshot_has(slug):
    lab = find(slug)
    for figure in lab.figures:
        if read := {number.of for number in figure.numbers if number.source == "field"}:
            parameters = lab.scenario(figure.scenario).parameters | figure.parameters
            processes = Simulation(lab, parameters, 1).processes.values()
            unknown = read.difference(*(process.node.snapshot() for process in processes))
            assert not unknown, f"The figure {figure.name} reads {min(unknown)!r}; no node has it."


@pytest.mark.quick
def test_the_browsers_copy_of_the_schema_is_the_generated_one():
    assert (ROOT / "static" / "player" / "schema.js").read_text() == javascript()


# Checkers

CLEAN = set()


def play_clean(slug, trial):
    played = play(find(slug), trial.seconds * S, trial.script, trial.parameters, trial.seed)
    broken = played.violations()
    assert {name: broken[name] for name in broken if name not in trial.may_break} == {}
    assert not played.notes("failed")
    CLEAN.add((slug, repr(trial)))
    return played


each_switch = each("switch", lambda slug: find(slug).switches)


@each_switch
def test_without_a_rule_that_can_be_turned_off_its_checker_fires(slug, switch):
    played = play(
        find(slug),
        switch.until_us,
        switch.script,
        {**switch.parameters, switch.name: False},
        switch.seed,
    )
    broken = list(played.violations())
    assert switch.exposed_by in broken, (
        f"Without the rule {switch.exposed_by} should break; what broke is {broken or 'nothing'}."
    )
    assert not played.notes("failed")


@each_switch
def test_with_the_rule_the_same_run_keeps_every_promise(slug, switch):
    play_clean(slug, Trial(switch.until_us / S, switch.script, switch.parameters, switch.seed))


@each("mutant", lambda slug: CONTRACTS[slug].mutants, CONTRACTS, sampled=True)
def test_a_named_checker_catches_a_mutant_in_a_run_that_is_clean_without_it(
    slug, mutant, monkeypatch
):
    trial = mutant.trial
    for clean in (replace(trial, seed=trial.seed + more) for more in range(3 if SOAK else 1)):
        if (slug, repr(clean)) not in CLEAN:
            play_clean(slug, clean)
    assert mutant.checker not in trial.may_break
    monkeypatch.setattr(*mutant.patch())
    played = Played.start(find(slug), trial.script, trial.parameters, trial.seed)
    played.advance_to_violation(mutant.checker, trial.seconds * S)
    assert mutant.checker in played.violations()
    assert not played.notes("failed")


@pytest.mark.quick
@pytest.mark.parametrize("slug", [slug for slug in CONTRACTS if CONTRACTS[slug].mutants])
def test_every_invariant_catches_a_mutant(slug):
    catching = {mutant.checker for mutant in CONTRACTS[slug].mutants}
    assert {invariant.name for invariant in find(slug).invariants} <= catching


@each("faults", lambda slug: CONTRACTS[slug].faults, CONTRACTS, sampled=True)
def test_random_faults_break_no_guarantee_and_the_lab_recovers(slug, faults):
    trials = CONTRACTS[slug].faults[faults]
    for trial in trials if SOAK else trials[: (len(trials) + 2) // 3]:
        print(trial)  # shown with a failure
        played = play_clean(slug, trial)
        CONTRACTS[slug].check_recovery(played)
        saved = dump(played.run)
        assert dump(load(find(slug), saved)) == saved


# Challenges

AFTER_US = 12 * S
each_challenge = each("challenge", lambda slug: find(slug).challenges)


def challenge_of(slug, name):
    return next(one for one in find(slug).challenges if one.name == name)


def solve(slug, name, seed=None):
    """The steps of progress that the solution of a challenge makes, and when its run ends."""
    challenge = challenge_of(slug, name)
    until_us = challenge.solution[-1][0] + AFTER_US
    played = play_challenge(find(slug), challenge, challenge.solution, until_us, seed)
    assert slug not in CONTRACTS or not played.notes("failed")
    reached = played.goal(name)
    assert reached == 1, f"Under seed {seed} the solution reaches {reached:.0%}."
    steps = [one for one in played.events if isinstance(one, events.GoalEvent)]
    progress = sorted((one.t_us, one.challenge, one.progress, one.text) for one in steps)
    return progress, played.run.frontier_us


solved = cache(solve)


def met_us(slug, name):
    """What must not meet a goal gets at least the time that the solution needs."""
    return solved(slug, name)[1]


@each_challenge
def test_a_challenge_has_a_solution_that_meets_it_under_more_seeds_than_its_own(slug, challenge):
    assert challenge.solution
    moments = [at_us for at_us, _, _ in challenge.solution]
    assert moments == sorted(moments)
    solved(slug, challenge.name)
    if SOAK or challenge == find(slug).challenges[0]:
        for seed in (5, 6) if SOAK else (5,):
            solve(slug, challenge.name, seed)


@each(
    "challenge",
    lambda slug: [c for c in find(slug).challenges if issubclass(c.goal, WindowGoal)],
    sampled=True,
)
def test_progress_does_not_depend_on_the_order_of_metric_names(slug, challenge, monkeypatch):
    expected, close_window = solved(slug, challenge.name), Metrics.close_window

    def close_in_reverse(metrics):
        metrics.closed = dict(reversed(close_window(metrics)))
        return list(metrics.closed.items())

    monkeypatch.setattr(Metrics, "close_window", close_in_reverse)
    assert solve(slug, challenge.name) == expected


@each_challenge
def test_a_challenge_is_not_met_by_nothing_or_by_half_of_its_solution(slug, challenge):
    lab, until_us = find(slug), max(SECONDS * S, met_us(slug, challenge.name))
    idle = left_alone(slug, lab.scenario(challenge.scenario), until_us, challenge.parameters)
    assert idle.goal(challenge.name) < 1, "It is met by doing nothing."
    half = challenge.solution[: len(challenge.solution) // 2]
    # votes that nearly split can do so at the first crash
    if half and challenge.name != "three-split-votes":
        assert attempt(lab, challenge, half, until_us) < 1, f"It is met by {half}."


@each("challenge", lambda slug: [one for one in find(slug).challenges if one.near_miss])
def test_a_challenge_is_not_met_by_its_near_miss(slug, challenge):
    until_us = max(challenge.near_miss[-1][0] + AFTER_US, met_us(slug, challenge.name))
    reached = attempt(find(slug), challenge, challenge.near_miss, until_us)
    assert reached < 1, "The near miss meets the goal."


@each("tried", lambda slug: CONTRACTS[slug].attempts, CONTRACTS, sampled=True)
def test_an_attempt_at_a_challenge_gets_as_far_as_it_should(slug, tried):
    challenge = challenge_of(slug, tried.challenge)
    reached = attempt(find(slug), challenge, tried.script, tried.seconds * S)
    assert reached < 1 if tried.reaches is None else reached == tried.reaches


@pytest.mark.quick
@pytest.mark.parametrize("slug", LABS)
def test_no_browser_is_told_a_solution(slug):
    told = msgspec.json.encode(find(slug).info()).decode()
    assert '"solution"' not in told
    assert "near_miss" not in told
