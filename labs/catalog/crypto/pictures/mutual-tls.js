// An order in Alice's name on its way to the shop, which may ask for the client's certificate. The
// key exchange is only dots, and the router is left out.
import { circle, definePicture, drawRoad, inFlight, settingsOf } from "/static/player/drawing.js";
import { connectionVerdict, DATA, latestConnection } from "./connection.js";

const [CHECK, SHOP] = [1, 2];
const CALLERS = {
  Alice: { title: "Alice", icon: "person", tone: "info", lines: ["has a", "certificate"] },
  Mallory: { title: "Mallory", icon: "attacker", tone: "accent", lines: ["poses as", "Alice"] },
};

function draw(scene, view) {
  const known = latestConnection(view.state);
  const isMutual = settingsOf(view.state.nodes.shop).mutual === "on";
  const caller = known.Mallory?.outcome === "posing" ? "Mallory" : "Alice";
  const places = { Alice: 0, Mallory: caller === "Alice" ? CHECK / 2 : 0, shop: CHECK };
  const positionOf = ({ src, dst, part }) => places[src] + (places[dst] - places[src]) * part;
  const hops = inFlight(view).filter(({ fields }) => fields.id === known[caller]?.id);
  const hop = hops.find(({ type }) => type === "Data");
  const order = known[caller]?.sent.find(({ step }) => step === DATA);
  const hasCertificate = order?.words.endsWith("+ cert");
  const proof = hasCertificate
    ? { icon: "certificate", text: "Alice's certificate", tone: "token" }
    : { text: "no certificate sent", tone: "muted", dashed: true };
  const isRejected = known.shop?.outcome === "rejected";
  // An order that was accepted before mutual TLS was turned on did not pass this gate.
  const isOutdated = isMutual && !hasCertificate && known.shop?.outcome === "accepted";
  const request =
    order && !isOutdated
      ? {
          at: hop ? positionOf(hop) : isRejected ? CHECK : SHOP,
          cargo: [[{ icon: "lock", text: "An encrypted order from “Alice”" }], [proof]],
          badge: hasCertificate && "certificate",
          blocked: isRejected && "ok",
        }
      : {
          at: 0,
          cargo: [[{ text: hops.length ? "The shop proves who it is" : "The next order" }]],
        };
  const stops = [
    CALLERS[caller],
    {
      title: "Client certificate",
      isOff: !isMutual,
      control: "mutual",
      lines: [isMutual ? "required" : "not required"],
    },
    { title: "Shop", icon: "server", lines: ["has a", "certificate"] },
  ];
  const road = drawRoad(scene, view, stops, { ...request, tone: CALLERS[caller].tone });
  for (const hello of hops.filter(({ type }) => type !== "Data"))
    circle(scene, road.pointAt(positionOf(hello) * SHOP), 5, {
      tone: "muted",
      fill: "solid",
      layer: "marks",
    });
  return connectionVerdict(scene, view, road.bottom, isOutdated ? {} : known, "✓ served");
}

export default definePicture(draw);
