"""What happens to a running design."""

from pathlib import Path

import pytest
from msgspec.structs import replace

from labs.catalog.__main__ import main
from labs.catalog.studio import LAB, board
from labs.catalog.studio.design import COMPONENTS_MAX, Change, Component, Wire, changed, plain
from labs.catalog.studio.figures import NIGHT, offer_load
from labs.catalog.studio.free_play import FIRST_DESIGN, FREE_PLAY
from labs.catalog.studio.services import WARM_US
from labs.engine.errors import ParameterError
from labs.engine.events import FaultEvent, MetricEvent, NodeEvent
from labs.engine.testing import play
from labs.parts.rate_limits import limiter

pytestmark = pytest.mark.quick

S = 1_000_000
PEOPLE, BALANCER, SHOP, DATABASE = FIRST_DESIGN.boxes


def run(seconds, *script, **change):
    design = changed(FIRST_DESIGN, Change(**change))
    played = play(LAB, seconds * S, script, board.parameters(design, FREE_PLAY))
    assert not played.notes("failed")
    return played


def edit(at_us, **change):
    return at_us, "edit", {"change": plain(Change(**change))}


def node(played, id="people.Washington"):
    return played.simulation.processes[id].node


def told(played, kind):
    return [event for event in played.events if isinstance(event, kind)]


def times_us(played, percentile="p50"):
    name = f"answers_us.{percentile}"
    return [one.value for one in told(played, MetricEvent) if one.name == name]


def test_the_trace_is_the_golden_one(capsys):
    golden = Path(__file__).with_name("golden-free-play.txt").read_text(encoding="utf-8")
    command, _, trace = golden.partition("\n")
    main(command.split()[4:])
    assert capsys.readouterr().out == trace


def test_moving_and_renaming_a_box_disturbs_no_request():
    moved = run(4, edit(S, boxes=(replace(SHOP, x=9, name="Store"),)))
    assert times_us(moved) == times_us(run(4))


def test_a_machine_that_is_added_takes_load_and_can_be_stopped():
    stop = LAB.check_action("crash", {"node": "shop.3"}, LAB.check_parameters({}))
    played = run(4, edit(S, boxes=(SHOP.having(machines=3),)), (3 * S, "crash", stop))
    assert node(played, "shop.3").disk.meter.requests > 10
    assert [one.status for one in told(played, NodeEvent)] == ["up", "down"]


def test_without_the_database_requests_say_why_they_fail_until_the_edit_is_undone():
    undo = edit(2 * S, boxes=(DATABASE,), wires=FIRST_DESIGN.wires[-1:])
    played = run(4, edit(S, remove=("database",)), undo)
    assert "no route for data for order at shop.1" in node(played).memory.reasons
    assert node(played).snapshot()["failed_per_s"] == 0
    assert [one.status for one in told(played, NodeEvent)] == ["gone", "up"]


def test_a_box_that_is_half_as_fast_is_twice_as_busy():
    usual, slow = run(6), run(6, (0, "slow", {"node": "database"}))
    before, after = (node(one, "database.1-1").disk.meter.busy_percent for one in (usual, slow))
    assert after / before == pytest.approx(2, rel=0.1)


def test_a_database_in_another_region_costs_the_published_round_trip():
    far = run(2, boxes=(replace(DATABASE, region="tokyo"),))
    assert times_us(far)[-1] - times_us(run(2))[-1] == pytest.approx(166_000, rel=0.15)


@pytest.mark.parametrize(("think_s", "piles_up"), [(0, True), (1, False)])
def test_closed_users_stop_asking_while_they_wait(think_s, piles_up):
    crowd = replace(FREE_PLAY.users[0], think_s=think_s)
    parameters = board.parameters(FIRST_DESIGN, replace(FREE_PLAY, users=(crowd,)))
    played = play(LAB, 2 * S, [(0, "pause", {"node": "balancer"})], parameters)
    assert (node(played).memory.arrived > crowd.peak_per_s) == piles_up


def test_shards_share_the_requests():
    played = run(4, boxes=(DATABASE.having(shards=3),))
    assert all(node(played, f"database.{n}-1").memory.served > 15 for n in (1, 2, 3))


@pytest.mark.parametrize(("synchronous", "broken"), [(True, []), (False, ["nothing-lost"])])
def test_a_replica_takes_over_and_the_old_leader_comes_back_as_a_replica(synchronous, broken):
    database = replace(DATABASE, zones=("a", "b")).having(replicas=1, synchronous=synchronous)
    script = [(S, "zone_down", {"zone": "a"}), (4 * S, "zone_up", {"zone": "a"})]
    played = run(8, *script, boxes=(database,))
    assert [note.node for note in played.notes("took_over")] == ["database.1-2"]
    assert node(played, "database.1-1").snapshot()["role"] == "replica"
    assert node(played).snapshot()["failed_per_s"] == 0
    assert set(played.violations()) == {"objectives-met", *broken}


def test_a_fleet_grows_with_a_spike_and_shrinks_after_it():
    played = run(14, (0, "spike", {"seconds": 5}), boxes=(replace(SHOP, part="fleet"),))
    sizes = [note.fields["machines"] for note in played.notes("scaled")]
    assert max(sizes) > 3 and sizes[-1] == 2
    assert node(played, "shop.3").snapshot()["role"] == "spare"


def test_functions_start_cold_and_are_paid_by_use():
    functions = (replace(SHOP, part="functions", settings={}),)
    late, warm = run(4, edit(2 * S, boxes=functions)), run(2, boxes=functions)
    assert max(times_us(late, "p99")) > 400_000 > max(times_us(warm))
    idle = run(2, boxes=(*functions, PEOPLE.having(load_percent=0)))
    assert node(warm, "shop").snapshot()["cost"] > node(idle, "shop").snapshot()["cost"] == 0


@pytest.mark.parametrize("rule", limiter.RULES)
def test_a_limiter_drops_a_flood_and_says_why(rule):
    gateway = replace(BALANCER, part="gateway").having(rule=rule)
    played = run(2, (0, "flood", {"times": 10}), boxes=(gateway,))
    assert node(played, "balancer").snapshot()["dropped"].endswith("over the limit")
    assert node(played).memory.failed == 0


def test_a_design_with_the_most_boxes_runs():
    components = tuple(replace(SHOP, id=f"s{n}") for n in range(COMPONENTS_MAX - 4))
    ends = [
        pair
        for component in components
        for pair in (("balancer", component.id), (component.id, "database"))
    ]
    wires = tuple(Wire(id=f"{a}-{b}", source=a, target=b) for a, b in ends)
    memory = node(run(2, boxes=components, wires=wires)).memory
    assert memory.served > 30 and memory.failed == 0


def test_too_many_machines_are_refused_as_a_start_and_as_an_edit():
    components = tuple(Component(id=f"s{n}", part="service").having(machines=16) for n in range(20))
    with pytest.raises(ParameterError, match="a run can have 300"):
        LAB.check_parameters({"design": {"boxes": plain(components)}})
    played = run(2, edit(S, boxes=components))
    assert told(played, FaultEvent)[0].text.startswith("Nothing changed")
    assert played.simulation.parameters["design"] == plain(FIRST_DESIGN)


def test_a_request_starts_cold_exactly_if_no_idle_instance_is_warm():
    loads = [(1, 1), (6, 20), (9, 0), (21, 5)]
    script = [(at_s * S, "edit", offer_load(rate_per_s).args) for at_s, rate_per_s in loads]
    played = play(LAB, 24 * S, script, NIGHT.parameters)
    done_us, colds = {}, []
    for note in played.notes("invoked"):
        instance, cold_ms, work_ms = (note.fields[n] for n in ("instance", "cold_ms", "work_ms"))
        warm = [one for one, at_us in done_us.items() if 0 <= note.t_us - at_us < WARM_US]
        assert done_us.get(instance, 0) <= note.t_us
        assert not warm if cold_ms else instance in warm
        done_us[instance] = note.t_us + 1000 * (cold_ms + work_ms)
        colds += [note.t_us // S] * bool(cold_ms)
    assert len(colds) == node(played, "invoices").memory.diagnostics.cold_starts
    assert {6, 21} <= set(colds) and not played.violations()


def test_the_functions_of_a_busy_brief_write_no_note_for_each_request():
    assert not run(2, boxes=(replace(SHOP, part="functions", settings={}),)).notes("invoked")


def test_users_in_africa_get_an_edge_location_and_pay_the_distance_to_the_origin():
    brief = replace(FREE_PLAY, users=(replace(FREE_PLAY.users[0], region="johannesburg"),))
    cdn = (Wire(id="w1", source="people", target="cdn"), Wire(id="w0", source="cdn", target="shop"))
    near = changed(FIRST_DESIGN, Change(boxes=(Component(id="cdn", part="cdn"),), wires=cdn))
    direct, cached = (
        play(LAB, 2 * S, (), board.parameters(d, brief)) for d in (FIRST_DESIGN, near)
    )
    assert times_us(direct)[-1] > 220_000 > 50_000 > times_us(cached)[-1]
    assert node(cached, "cdn.Johannesburg").snapshot()["cost"] > 0
