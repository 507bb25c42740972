// Raft's voters on a map. A region has a column for each of its zones.
import { around, circle, cross, drawCrown, rect, side } from "/static/player/drawing.js";

const ROW = 26;
export const ZONES_HEIGHT = 2 * ROW + 2;

export const regionOf = (id) => id.split("-")[1];

/** All machines for voters, the leader if there is one, and the ids of the current members. */
export function clusterOf({ nodes }) {
  const machines = Object.values(nodes).filter(({ state }) => "members" in state);
  const age = (a, b) => b.state.term - a.state.term || b.state.last_index - a.state.last_index;
  const leader = machines.filter(({ state }) => state.role === "leader").sort(age)[0];
  const members = (leader ?? machines.toSorted(age)[0])?.state.members ?? [];
  return { machines, leader, members };
}

/** Draws the voters from `top` down in each card, and returns them as things for `placing`. */
export function voters(scene, view, places, top, { drawsZones = true } = {}) {
  const { machines, leader, members } = clusterOf(view.state);
  const { zones } = view.constants;
  const zoneAt = ({ card }, i) => {
    const width = (card.width - 4) / zones;
    return { x: card.x + 3 + i * width, y: card.y + top, width: width - 2, height: ZONES_HEIGHT };
  };
  for (const place of drawsZones ? Object.values(places) : [])
    for (let i = 0; i < zones; i++) rect(scene, zoneAt(place, i), { tone: "empty", radius: 4 });
  const idle = machines.filter(({ state, status }) => !state.slot && status !== "down");
  const free = Object.values(places).filter(({ region }) =>
    idle.some(({ id }) => regionOf(id) === region),
  );
  const things = [];
  for (const { id, status, state } of machines) {
    const isMember = members.includes(id);
    if (!state.slot && !isMember) continue;
    const [home, number] = [places[regionOf(id)], Number(id[1]) - 1];
    const zone = zoneAt(home, number % zones);
    const point = { x: side(zone, "top").x, y: zone.y + 14 + ROW * Math.floor(number / zones) };
    if (status === "down") cross(scene, point);
    else if (id === leader?.id) {
      circle(scene, point, 9, { tone: "leader", thick: true });
      drawCrown(scene, around(point, 18, 18), { isRound: true });
    } else
      circle(scene, point, 9, { fill: state.slot && isMember ? "solid" : "soft", tone: "info" });
    if (state.slot)
      things[state.slot - 1] = {
        key: `voter ${state.slot}`,
        name: `Voter ${state.slot} in ${home.title}`,
        area: around(point, zone.width + 2, ROW),
        places: free
          .filter((place) => place !== home)
          .map(({ title, card, pin, region }) => ({
            name: `Move to ${title}`,
            area: card,
            pin,
            action: "move",
            args: { node: id, region },
          })),
      };
  }
  return things;
}

export function describeVoters({ state, show }) {
  const { leader, members } = clusterOf(state);
  const sentences = show.places.flatMap(({ region, title }) => {
    const own = members.filter((id) => regionOf(id) === region);
    const running = own.filter((id) => state.nodes[id].status !== "down").length;
    const leads = own.includes(leader?.id) ? ", including the leader" : "";
    return own.length ? [`Voters in ${title}: ${running} of ${own.length} run${leads}.`] : [];
  });
  return { summary: sentences.join(" ") };
}
