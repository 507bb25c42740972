// Users in London, the EU's border, and the database behind it. One read replica can be placed on
// either side of the border.
import {
  definePicture,
  HEADING,
  link,
  path,
  rect,
  server,
  side,
  text,
} from "/static/player/drawing.js";

const [USER, CODE, DATABASE] = ["user-london", "origin-london", "database-madrid"];
const [BORDER, BOTTOM] = [122, 268];
const QUERY = { tone: 2, r: 5 };

function draw(scene, view) {
  const { nodes } = view.state;
  const span = Math.min(view.width - 2, 600);
  const left = (view.width - span) / 2;
  const width = Math.min(200, span / 2 - 28);
  const boxAt = (x, y) => ({ x, y, width, height: 72 });
  const [west, east] = [left + 10, left + span - width - 10];
  const [users, london] = [boxAt(west, 32), boxAt(east, 32)];
  const [madrid, frankfurt] = [boxAt(west, 164), boxAt(east, 164)];
  border(scene, left, span);
  waiting(scene, view, users);
  server(scene, view, madrid, {
    title: "Madrid",
    tone: 2,
    lines: ["customer database", away(view, "madrid")],
  });
  replica(scene, view, london, "london");
  replica(scene, view, frankfurt, "frankfurt");
  const ways = {
    [DATABASE]: [side(users, "bottom"), side(madrid, "top")],
    "replica-london": [side(users, "right"), side(london, "left")],
    "replica-frankfurt": [side(users, "bottom"), side(frankfurt, "top")],
  };
  const source = nodes[CODE].state.source || DATABASE;
  const [from, to] = ways[source];
  link(scene, view, [CODE, from], [source, to], {
    tone: 2,
    look: (kind) => kind === "Query" && QUERY,
  });
  return BOTTOM + 2;
}

function border(scene, x, width) {
  const ground = { fill: "tint", radius: 0, layer: "back" };
  rect(scene, { x, y: 0, width, height: BORDER }, { ...ground, tone: "wire" });
  rect(scene, { x, y: BORDER, width, height: BOTTOM - BORDER }, { ...ground, tone: "info" });
  path(scene, `M${x} ${BORDER}h${width}`, { tone: "info", thick: true, dashed: true });
  text(scene, x + 10, 16, "Outside the EU", HEADING);
  text(scene, x + 10, BOTTOM - 16, "Inside the EU", { ...HEADING, tone: "info" });
}

function waiting(scene, view, box) {
  const ms = Math.round(view.state.nodes[USER].state.page_us / 1000);
  const [tone, mark] = ms > view.show.limit_ms ? ["bad", "✗"] : ["ok", "✓"];
  server(scene, view, box, {
    title: "Users in London",
    icon: "person",
    tone: ms ? tone : "plain",
    lines: ms
      ? [{ text: `${mark} wait ${ms} ms`, tone, strong: true }, "for a page's queries"]
      : [],
  });
}

const placeOf = ({ show }, region) => show.places.find((one) => one.region === region);
const away = (view, region) => `${placeOf(view, region).round_trip_ms} ms per query`;

/** The replica, or the empty place that takes it with a click. */
function replica(scene, view, box, region) {
  const node = view.state.nodes[`replica-${region}`];
  const { title } = placeOf(view, region);
  const { slot, stores } = node.state;
  const isForbidden = stores && !view.show.eu.includes(region);
  const [look, words] = isForbidden
    ? [
        { tone: "bad", thick: true },
        { text: "✗ forbidden replica", tone: "bad", strong: true },
      ]
    : slot
      ? [{ tone: 2, node }, "read replica"]
      : [
          { tone: "wire", dashed: true },
          { text: "place the replica here", tone: "accent" },
        ];
  server(scene, view, box, { title, ...look, lines: [words, away(view, region)] });
  scene.target(region, box, {
    label: slot ? `Remove the replica from ${title}` : `Place the replica in ${title}`,
    onclick: () => view.send("set_replica_in", { value: slot ? "nowhere" : region }),
  });
}

function describe(view) {
  const { nodes } = view.state;
  const rows = ["madrid", "london", "frankfurt"].map((region) => {
    const { slot, stores } = nodes[`replica-${region}`]?.state ?? {};
    const isInside = view.show.eu.includes(region);
    const copy = stores && !isInside ? "a forbidden replica" : slot ? "a read replica" : "nothing";
    const holds = region === "madrid" ? "the customer database" : copy;
    return [placeOf(view, region).title, isInside ? "yes" : "no", holds, away(view, region)];
  });
  const ms = Math.round(nodes[USER].state.page_us / 1000);
  return {
    summary: ms ? `Users in London wait ${ms} ms for each page.` : "The users are in London.",
    parts: [{ title: "Places", columns: ["Place", "In the EU", "Holds", "From London"], rows }],
  };
}

export default definePicture(
  draw,
  {
    wait: ({ state }) => state.nodes[USER].state.page_us / 1000 || null,
    outside: ({ state }) => Number(state.nodes["replica-london"].state.stores),
  },
  describe,
);
