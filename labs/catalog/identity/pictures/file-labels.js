// The two ways from Carla's secret file to Mallory: reading it, and a copy that the game makes.
import {
  chooseFont,
  commandsSoFar,
  definePicture,
  drawOutcome,
  drawRoad,
  inFlight,
  settingsOf,
  text,
} from "/static/player/drawing.js";
import { VERDICTS } from "./attempt.js";

const MALLORY = { title: "Mallory", icon: "attacker", tone: "accent" };
const FILE = { title: "Customers", icon: "file", tone: "token", lines: ["Carla's"] };

const describeLabels = (isMandatory, rule) => ({
  title: "Labels",
  isOff: !isMandatory,
  control: "model",
  lines: isMandatory ? rule : ["not used"],
});
const describeData = (words, content) => [
  [{ text: words }],
  [{ icon: "file", text: content, tone: "token" }],
];

function describeGame({ hops, requests, got, isMandatory, content }) {
  const stops = [
    FILE,
    { title: "Game", icon: "page", tone: "accent", lines: ["runs as", "Carla"] },
    describeLabels(isMandatory, ["no write", "down"]),
    { title: "Notes", icon: "file", lines: ["Mallory's"] },
    MALLORY,
  ];
  const write = requests.find(({ action }) => action === "write");
  const hop = hops.find(({ fields }) => fields.data);
  const reads = describeData("The game reads, with Carla's rights", content);
  const writes = describeData("The game writes into Mallory's notes", content);
  const tries = describeData("The game may not write to the notes", content);
  const copies = describeData("Mallory reads her own notes", content);
  const trace = () => {
    if (write?.refusal) return { at: 2, blocked: "ok", cargo: tries };
    if (got) return { at: 4, cargo: copies };
    if (hop?.dst === "Carla") return { at: hop.part, cargo: reads };
    if (hop?.dst === "files") return { at: 1 + hop.part * (isMandatory ? 1 : 2), cargo: writes };
    if (hop) return { at: 3 + hop.part, cargo: copies };
    return write ? { at: 3, cargo: writes } : { at: 0, cargo: reads };
  };
  return { stops, boundary: 2, request: { icon: "file", tone: "token", ...trace() } };
}

function describeRead({ hops, requests, got, isMandatory, content, isShared }) {
  const stops = [
    FILE,
    describeLabels(isMandatory, ["no read up"]),
    { title: "Owner's list", lines: isShared ? ["Carla,", "Mallory"] : ["only Carla"] },
    MALLORY,
  ];
  const end = isShared ? Number(isMandatory) : 2;
  const refusal = requests.find(({ user }) => user === "intern")?.refusal;
  const hop = hops.find(({ src, dst }) => [src, dst].includes("intern"));
  const asks = { from: 3, tone: "accent", cargo: [[{ text: "“Let me read the customer file”" }]] };
  const returns = { icon: "file", tone: "token", cargo: describeData("Mallory reads", content) };
  const trace = () => {
    if (refusal) return { ...asks, at: refusal === "not shared" ? 2 : 1, blocked: "ok" };
    if (got || hop?.fields.data) return { ...returns, at: hop ? 3 * hop.part : 3 };
    return { ...asks, at: hop ? 3 - (3 - end) * hop.part : 3 };
  };
  return { stops, boundary: 1, request: trace() };
}

function nameLevels(scene, view, road) {
  const style = { ...chooseFont(view), strong: true };
  text(scene, 6, road.bottom + 7, "Secret", { ...style, anchor: "start" });
  text(scene, view.width - 6, road.bottom + 7, "Public", { ...style, anchor: "end" });
}

function draw(scene, view) {
  const { files, intern } = view.state.nodes;
  const { episode } = files.state;
  const [{ content, shared_with }] = files.state.files;
  const command = commandsSoFar(view).findLast(({ action }) =>
    ["run_game", "share", "set_model"].includes(action),
  );
  const isCurrent = episode.id >= (command?.t_us ?? 0);
  const result = isCurrent && intern.state.got?.episode === episode.id ? intern.state.got : null;
  const isMandatory = settingsOf(files).model === "mac";
  const { stops, boundary, request } = (
    command?.action === "run_game" ? describeGame : describeRead
  )({
    hops: inFlight(view).filter(({ fields }) => fields.id >= (command?.t_us ?? 0)),
    requests: isCurrent ? episode.requests : [],
    got: result?.content,
    isShared: shared_with.length > 0,
    isMandatory,
    content,
  });
  const road = drawRoad(scene, view, stops, request, {
    zone: isMandatory && { until: boundary, tone: "warn" },
  });
  if (isMandatory) nameLevels(scene, view, road);
  const y = road.bottom + 20;
  if (!command) return drawOutcome(scene, view, y, "Carla has done nothing yet", VERDICTS.idle);
  if (!result) return drawOutcome(scene, view, y, "Mallory is waiting", VERDICTS.idle);
  return result.content
    ? drawOutcome(scene, view, y, "Mallory has the addresses", VERDICTS.breached)
    : drawOutcome(scene, view, y, "Mallory has no addresses", VERDICTS.foiled);
}

export default definePicture(draw);
