// Raft's voters in four regions. With `show.movable`, the reader places them.
import { CAPTION, definePicture, rect, SMALL, side, text } from "/static/player/drawing.js";
import { distance, map, route } from "./map.js";
import { placing } from "./placing.js";
import { clusterOf, describeVoters, regionOf, voters, ZONES_HEIGHT } from "./voters.js";

function draw(scene, view) {
  const { machines, leader, members } = clusterOf(view.state);
  const isLost = (region) =>
    machines.every(({ id, status }) => regionOf(id) !== region || status === "down");
  const places = map(scene, view, view.show.movable ? 98 : 120, ZONES_HEIGHT + 48, isLost);
  const home = places[leader ? regionOf(leader.id) : view.constants.home];
  for (const place of Object.values(places)) {
    const follower = members.find((id) => regionOf(id) === place.region);
    if (leader && place !== home && follower)
      route(scene, view, [home, [leader.id]], [place, [follower]], (kind, { entries }) =>
        kind === "AppendEntries" && entries.length ? { tone: "leader", r: 5 } : null,
      );
    card(scene, view, place, isLost(place.region));
  }
  const things = voters(scene, view, places, 42);
  const hint = { y: 224, words: "To move a voter, pick it and then its new region" };
  if (view.show.movable) placing(scene, view, things, hint);
  else if (members.some((id) => regionOf(id) === "washington"))
    distance(scene, places[view.constants.home], places.washington);
  const running = members.filter((id) => view.state.nodes[id].status !== "down").length;
  const needed = Math.floor(members.length / 2) + 1;
  const verdict = running < needed ? "✗ No quorum" : "✓ Quorum";
  const words = `${verdict}: ${running} of ${members.length} voters run, ${needed} are needed`;
  const tone = running < needed ? "bad" : "ok";
  text(scene, view.width / 2, 248, words, { ...SMALL, strong: true, tone });
  text(
    scene,
    view.width / 2,
    267,
    "A box is a zone (a data centre), and a disc is a voter.",
    CAPTION,
  );
  return 277;
}

function card(scene, { constants }, { card: area, title, region, round_trip_ms }, isLost) {
  const { x } = side(area, "top");
  rect(scene, area, { tone: isLost ? "bad" : "wire", fill: "tint", radius: 10, layer: "back" });
  text(scene, x, area.y + 13, title, { ...SMALL, strong: true });
  const away = region === constants.home ? "near the client" : `${round_trip_ms} ms away`;
  text(scene, x, area.y + 30, away, CAPTION);
}

export default definePicture(
  draw,
  {
    largest({ state }) {
      const regions = clusterOf(state).members.map(regionOf);
      return Math.max(...regions.map((one) => regions.filter((other) => other === one).length));
    },
  },
  describeVoters,
);
