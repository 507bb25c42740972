"""The pure modules of the studio's board."""

import json
from collections import Counter
from collections.abc import Callable
from itertools import combinations
from typing import Any

import pytest

from labs.catalog.studio.board import palette
from labs.catalog.studio.design import Change, changed, plain, read, read_design
from labs.catalog.studio.free_play import FIRST_DESIGN, FREE_PLAY
from labs.catalog.studio.panels import TOPOLOGY
from labs.catalog.studio.placement import placements_of
from labs.studio.shop import list_chapters, read_solution
from tests.javascript.node import evaluate

pytestmark = pytest.mark.slow

Script = Callable[[str], Any]
MODULES = ("areas", "description", "drawings", "edits", "geometry", "layout", "readings")
MODULES += ("customers", "machines", "parts", "placement", "routes", "rows")
SHOP = plain(FIRST_DESIGN)  # people, balancer, shop, database
TWO_REGIONS = """
  editor.select(["balancer", "shop", "database"]);
  editor.duplicate();
  const two = edits.updated(editor.design, editor.selection, () => ({ region: "tokyo" }));
"""


@pytest.fixture
def js() -> Script:
    """Runs a script that has the modules, the palette, the shop and an editor of it."""
    imports = "".join(
        f"const {name} = await import('/static/studio/{name}.js');" for name in MODULES
    )
    return lambda script: evaluate(
        f"""async ([palette, shop]) => {{ {imports}
          const editor = new (await import('/static/studio/editor.js')).Editor(palette, shop);
          {script} }}""",
        [palette(FREE_PLAY), SHOP],
    )


def by_id(design: Any) -> dict[str, Any]:
    return {item["id"]: item for item in (*design["boxes"], *design["wires"])}


@pytest.mark.quick
def test_the_server_makes_the_same_design_of_any_edits_and_undo_takes_them_back(js: Script) -> None:
    changes, last, undone, redone = js("""
      let dice = 7;
      const pick = (list) => list[(dice = (dice * 48271) % 2147483647) % list.length];
      const any = () => pick(edits.itemsOf(editor.design))?.id;
      const add = () => editor.add(pick(palette.parts), { x: 3.5, y: 7 }, "x");
      const steps = [add, add, () => editor.remove(), () => editor.nudge(20, -2),
        () => (editor.toggle(any()), editor.duplicate()), () => editor.tidy(pick("xy")),
        () => (editor.beginWire(pick(editor.design.boxes)?.id), editor.endWire(any())),
        () => editor.undo()];
      const changes = [];
      for (const step of [...Array.from({ length: 150 }, () => pick(steps)), add]) {
        const before = editor.design;
        editor.select([any()]);
        step();
        changes.push(edits.difference(before, editor.design) ?? {});
      }
      const after = (name) => (changes.forEach(() => editor[name]()), editor.design);
      return [changes, editor.design, after("undo"), after("redo")];""")

    design = FIRST_DESIGN
    for change in changes:
        design = changed(design, read(change, Change))
    assert len(design.boxes) > 15
    assert by_id(plain(design)) == by_id(last)
    assert (undone, redone) == (SHOP, last)


def test_copies_get_their_own_names_wires_and_places_up_to_the_limit(js: Script) -> None:
    design, refusal = js("""
      let refusal;
      editor.addEventListener("refused", ({ detail }) => (refusal = detail));
      editor.select(["shop", "database"]);
      editor.copy();
      for (let i = 0; i < 39; i++) editor.paste();
      return [editor.design, refusal];""")

    boxes, wires = read_design(design).boxes, read_design(design).wires
    assert (boxes[4].id, boxes[4].name, boxes[4]["machines"]) == ("shop2", "Shop 2", 2)
    assert (wires[3].source, wires[3].target) == ("shop2", "database2")
    assert len({(box.x, box.y) for box in boxes}) == len({box.name for box in boxes}) == 80
    assert refusal == "A design has at most 80 components."


def test_a_merge_keeps_the_edits_of_both_and_no_wire_to_a_deleted_box(js: Script) -> None:
    both = js("""
      const mine = edits.withWire(edits.moved(shop, ["shop"], 0, 40), "balancer", "database");
      return edits.merged(shop, mine, edits.changed(shop, { remove: ["database"] }));""")

    assert list(by_id(both)) == ["people", "balancer", "shop", "w1", "w2"]
    assert by_id(both)["shop"]["y"] == 40


def test_tidy_follows_the_requests_and_keeps_regions_apart(js: Script) -> None:
    once, twice, regions = js(f"""{TWO_REGIONS}
      const wired = edits.withWire(two, "people", "balancer2");
      const heap = {{ ...wired, boxes: wired.boxes.map((box) => ({{ ...box, x: 0, y: 0 }})) }};
      const once = layout.tidied(palette, heap);
      const regions = areas.areasOf(palette, once.boxes);
      return [once, layout.tidied(palette, once), regions.map(({{ rect }}) => rect)];""")

    at = by_id(once)
    assert all(at[wire["source"]]["x"] < at[wire["target"]]["x"] for wire in once["wires"])
    assert all(
        a["x"] != b["x"] or abs(a["y"] - b["y"]) > 96 for a, b in combinations(once["boxes"], 2)
    )
    upper, lower = regions
    assert upper["y"] + upper["h"] < lower["y"]
    assert twice == once


def test_an_area_covers_no_box_from_elsewhere_and_a_wire_goes_around_a_box(js: Script) -> None:
    titles, middle = js("""
      const { boxes } = edits.updated(shop, ["shop"], () => ({ region: "tokyo" }));
      const rects = boxes.map(geometry.rectOf);
      return [areas.areasOf(palette, boxes).map(({ title }) => title),
              routes.along(routes.findRoute(rects[1], rects[3], { boxes: rects }), 0.5)];""")

    assert titles == ["Washington", "Tokyo", "Washington"]
    assert not 0 <= middle["y"] <= 96


def test_the_drawing_of_a_moment_has_the_edits_that_the_run_took_until_then(js: Script) -> None:
    assert js("""
      const mark = (t_us, id, text) =>
        ({ t_us, command: t_us, text, args: { change: { remove: [id] } } });
      const marks = [{ t_us: 1 }, mark(5, "shop"), mark(7, "people", "Nothing changed")];
      const taken = drawings.editsIn(marks);
      return [4, 5, 9].map((t_us) => drawings.drawingAt(shop, taken, t_us).boxes.length);""") == [
        4,
        3,
        3,
    ]


def test_a_machine_that_is_down_counts_for_the_cost_and_not_for_the_load(js: Script) -> None:
    assert js("""
      const node = (status, busy_percent, dropped) =>
        ({ status, state: { box: "shop", busy_percent, dropped, failed_per_s: 4, cost: 30 } });
      const { boxes, dearest, cost } = readings.readingsOf(palette, [
        { status: "up", state: { box: "database", cost: 80 } },
        node("up", 40, "1 time-out"), node("up", 60, "3 queue full"), node("down", 99, "9 limit"),
      ], []);
      const reading = boxes.get("shop");
      return [dearest, cost, reading.busy_percent, readings.troublesOf(reading)];
    """) == ["shop", 170, 60, ["8/s fail: queue full", "1 of 3 down"]]


def test_no_election_is_promised_without_a_replica(js: Script) -> None:
    harm = "Customers are turned away until a majority elects a leader."
    assert js(f"""
      const crowd = {{ status: "up", state: {{ box: "people", role: "people", harm: "{harm}" }} }};
      return ["up", "down"].map((status) => readings.readingsOf(palette, [
        crowd, {{ status, state: {{ box: "database", role: "replica" }} }},
      ], []).harm);
    """) == [harm, ""]


def test_what_stays_after_a_run_leaves_the_count_of_the_harmed_to_the_verdict(js: Script) -> None:
    assert js("""
      return [customers.dropCounts("3 customers were charged twice."),
        customers.describeCustomers({ served: 9, waiting: 0, failed: 0, harmed: 3 })];
    """) == ["Customers were charged twice.", "some are harmed"]


def test_lasting_trouble_is_announced_once_and_a_blip_never(js: Script) -> None:
    assert js("""
      const watch = new description.SymptomWatch();
      const loads = [90, 10, 90, 95, 99, 20, 90, 99, 90, 10, 10, 10, 10, 10, 10, 10];
      return loads.flatMap((busy_percent, step) => {
        const boxes = new Map([["shop", { busy_percent }]]);
        const news = watch.observe(shop, { boxes }, step * 500_000);
        return news ? [[step, news]] : [];
      });
    """) == [[4, "Shop: under heavy load."], [14, "Shop: back to normal."]]


def test_the_description_follows_the_requests_even_around_a_loop(js: Script) -> None:
    assert js("""
      const design = edits.withWire({ ...shop, boxes: shop.boxes.toReversed() }, "shop", "balancer");
      const boxes = new Map([["shop", { machines: [1, 2], down: 1, failed_per_s: 3 }]]);
      return [description.sortByPath(design).map(({ id }) => id).join(" "),
        description.summarise(design, { boxes })];
    """) == [
        "people balancer shop database",
        "4 components and 4 wires. Shop: partly down, requests fail.",
    ]


@pytest.mark.quick
def test_the_labs_board_offers_a_briefs_settings_and_a_new_box_turns_none_of_them_on() -> None:
    plain_names, asked_names, first = evaluate(
        """async (palette) => {
          const { firstSettings, narrowToObjectives } = await import('/static/studio/parts.js');
          const list = (objectives) => narrowToObjectives(palette, objectives).parts
            .flatMap(({ settings }) => settings.map(({ name }) => name));
          const all = palette.parts.map((part) => firstSettings(part, { boxes: [] }));
          const first = Object.assign({}, ...all);
          return [list({}), list({ no_split_brain: true }), first]; }""",
        TOPOLOGY["palette"],
    )
    assert set(asked_names) - set(plain_names) == {"failover", "witness"}
    assert "idempotency_key" not in asked_names and first == {}


def test_a_new_provider_is_one_that_is_missing_and_bears_its_name(js: Script) -> None:
    names = js("""
      const part = parts.partOf(palette, { part: "provider" });
      const [setting] = part.settings;
      setting.choices = ["none", "maps", "payment"];
      for (const x of [0, 200]) editor.drop(part, { x, y: 400 });
      const choose = (design) => edits.withSetting(design, ["provider2"], setting, "maps");
      const own = edits.updated(editor.design, ["provider2"], () => ({ name: "Bank" }));
      return [editor.design, choose(editor.design), choose(own)].map(({ boxes }) =>
        boxes.slice(-2).map(({ name, settings }) => `${name}: ${settings.provider}`).join());""")
    assert names == [
        "Maps: maps,Payment: payment",
        "Maps: maps,Maps 2: maps",
        "Maps: maps,Bank: maps",
    ]


@pytest.mark.parametrize(
    ("selected", "part", "added", "gone"),
    [
        (None, "cdn", {"people cdn", "cdn balancer"}, {"people balancer"}),
        ("database", "gateway", {"people gateway", "gateway balancer"}, {"people balancer"}),
        (None, "cache", {"shop cache"}, set()),
        ("w3", "cache", {"shop cache"}, set()),
        ("w3", "queue", {"shop queue", "queue workers", "workers database"}, {"shop database"}),
        ("database", "database", {"database database2"}, set()),
    ],
)
def test_a_new_component_is_wired_where_it_belongs_and_one_undo_takes_it_back(
    js: Script, selected: str | None, part: str, added: set[str], gone: set[str]
) -> None:
    after, undone = js(f"""
      editor.select([{json.dumps(selected)}]);
      editor.add(palette.parts.find(({{ name }}) => name === "{part}"), {{ x: 0, y: 0 }}, "x");
      return [editor.design, (editor.undo(), editor.design)];""")

    old, new = ({f"{w['source']} {w['target']}" for w in one["wires"]} for one in (SHOP, after))
    assert (new - old, old - new) == (added, gone)
    assert undone == SHOP


def test_another_type_keeps_the_wires_the_name_and_the_settings_that_apply(js: Script) -> None:
    types, fleet, functions = js("""
      const types = placement.listTypes(palette, shop, editor.find("shop"));
      const become = (type) => (editor.changeType(editor.find("shop"), type), editor.design);
      return [types.map(({ name }) => name), become("fleet"), become("functions")];""")

    assert types == ["service", "fleet", "functions"]
    assert by_id(fleet) == by_id(SHOP) | {"shop": by_id(SHOP)["shop"] | {"part": "fleet"}}
    assert read_design(functions).boxes[2].settings == {}


def test_on_a_calm_board_a_fleet_replaces_the_service_and_a_queue_needs_its_wire(
    js: Script,
) -> None:
    assert (
        js("""
      editor.palette = { ...palette, open: ["fleet", "queue"] };
      for (const type of ["fleet", "queue"])
        editor.add(palette.parts.find(({ name }) => name === type), { x: 0, y: 0 }, "y");
      return editor.design.boxes.map(({ part }) => part).join(" ");
    """)
        == "people balancer fleet database"
    )


@pytest.mark.parametrize("part", ["queue", "workers"])
def test_a_queue_takes_the_calls_of_every_service(js: Script, part: str) -> None:
    design = js(f"""
      const second = {{ ...editor.find("shop"), id: "second", y: 200 }};
      const wire = {{ id: "w9", source: "second", target: "database", settings: {{}} }};
      editor.commit({{ ...shop, boxes: [...shop.boxes, second], wires: [...shop.wires, wire] }}, "");
      editor.palette = {{ ...palette, open: ["queue", "workers"] }};
      editor.select(["database"]);
      editor.add(palette.parts.find(({{ name }}) => name === "{part}"), {{ x: 0, y: 0 }}, "y");
      return editor.design;""")
    wires = {f"{wire['source']} {wire['target']}" for wire in design["wires"]}
    rest = {"people balancer", "balancer shop"}
    assert wires - rest == {"shop queue", "second queue", "queue workers", "workers database"}


def test_the_drawn_machines_are_those_of_the_simulation(js: Script) -> None:
    brief = list_chapters()[-1]
    boxes = [one for one in read_solution(brief.slug).design.boxes if one.type.placed == "zones"]
    boxes += [one.having(shards=3) for one in boxes if one.part == "database"]
    drawn = js(f"""return {json.dumps(plain(boxes))}.map((box) =>
      machines.listMachines({json.dumps(palette(brief))}, box)
        .map(({{ name, zone }}) => [`${{box.id}}.${{name}}`, zone]));""")

    for box, machines in zip(boxes, drawn, strict=True):
        real = (one for one in placements_of(box, brief) if one.role != "autoscaler")
        assert dict(machines) == {one.id: one.zone * (one.role != "witness") for one in real}


def test_the_crowd_is_proportional_and_shows_even_a_single_failure(js: Script) -> None:
    crowds = js("""return [
      { served: 30, waiting: 20, failed: 10 }, { served: 999, waiting: 0, failed: 1 },
      { served: 9, waiting: 0, failed: 0, harmed: customers.countHarmed("3 customers were …") },
    ].map((one) => customers.listMoods(one, 24));""")

    assert [Counter(crowd) for crowd in crowds] == [
        {"served": 12, "waiting": 8, "failed": 4},
        {"served": 23, "failed": 1},
        {"served": 21, "harmed": 3},
    ]


def test_a_replica_has_no_failover_and_a_cdn_no_balancing_rule(js: Script) -> None:
    idle = js(f"""const design = {json.dumps(plain(read_solution("shop-10").design))};
      return Object.fromEntries(edits.itemsOf(design).map((item) =>
        [item.id, parts.listIdleSettings(palette, design, item)]));""")

    assert "failover" in idle["l-database"] and idle["database"] == []
    assert idle["cdn-limiter"] == idle["shop-cache"] == ["rule"] and idle["balancer-shop"] == []


def test_every_shop_fits_a_calm_board_and_no_wire_crosses_a_box(js: Script) -> None:
    solutions = [read_solution(brief.slug) for brief in list_chapters()]
    designs = [plain(design) for one in solutions for design in (one.design, one.alternative)]
    assert (
        js(f"""
      const faults = [];
      for (const design of {json.dumps(designs)})
        for (const columns of [2, 3, 4, 5]) {{
          const arranged = rows.arrangeInRows(palette, design, columns);
          const boxes = [...arranged.boxes, ...arranged.witnesses];
          const rects = boxes.map(geometry.rectOf);
          const rectOf = (id) => rects[boxes.findIndex((box) => box.id === id)];
          const count = (rect) => rects.filter((one) => geometry.overlaps(one, rect)).length;
          if (geometry.around(rects).w > columns * geometry.PITCH.x) faults.push("too wide");
          if (rects.some((rect) => count(rect) > 1)) faults.push("overlap");
          for (const {{ id, source, target }} of design.wires) {{
            const route = routes.findRoute(rectOf(source), rectOf(target), {{ boxes: rects, axis: "y" }});
            if (routes.listStretches(route).some(count)) faults.push(`${{id}} in ${{columns}} columns`);
          }}
        }}
      return faults;""")
        == []
    )


def test_two_regions_face_each_other_and_a_remote_witness_has_its_own(js: Script) -> None:
    layouts = js(f"""const design = {json.dumps(plain(read_solution("shop-10").design))};
      return [2, 3, 4, 5].map((columns) => {{
        const {{ boxes, witnesses }} = rows.arrangeInRows(palette, design, columns, 200);
        const housed = [...boxes.filter(({{ part }}) => part !== "provider"), ...witnesses];
        const unwired = rows.arrangeInRows(palette, {{ ...design, wires: [] }}, columns, 200);
        const gaps = (some) => ["shop", "database"].map((id) => {{
          const [home, abroad] = [id, `l-${{id}}`].map((one) => edits.find(some, one));
          return [abroad.x - home.x, abroad.y - home.y];
        }});
        const titles = areas.areasOf(palette, housed, "y").map(({{ title }}) => title);
        return [titles.sort(), gaps({{ ...design, boxes }}), gaps(unwired)];
      }});""")

    side_by_side = [[200, 0], [200, 0]]
    assert layouts == [[["London", "Toronto", "Washington"], side_by_side, side_by_side]] * 4


@pytest.mark.parametrize(("is_met", "state"), [(True, "met"), (False, "missed")])
def test_the_verdict_overrules_a_run_that_ended_otherwise(
    js: Script, is_met: bool, state: str
) -> None:
    result = js(f"""const canvas = {{ getContext: () => ({{}}) }}; // shapes.js measures text
      globalThis.document = {{ createElement: () => canvas, fonts: new EventTarget() }};
      const {{ Stage }} = await import("/static/studio/stage.js");
      const met = {json.dumps(is_met)};
      return Object.assign(Object.create(Stage.prototype), {{
        resolve: null,
        outcome: {{ scenario: "dark", met: !met, slow: 0, failed: 9, harm: "" }},
        board: {{ verdict: {{ days: [{{ name: "dark", met }}] }} }},
      }}).result;""")

    assert result["state"] == state and "lucky" in result["words"]
