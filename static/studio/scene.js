// A design in SVG: areas below, then wires, labels and boxes. Drawing is a function of its arguments.
import { svg } from "../player/dom.js";
import { sum } from "../player/state/lists.js";
import { areasOf } from "./areas.js";
import { describeConnections } from "./description.js";
import { nameOf, same } from "./edits.js";
import { around, grown, measureOverlap, rectOf } from "./geometry.js";
import { senderOf, summaryOf, zonesOf } from "./parts.js";
import { figure } from "./readings.js";
import { findRoute, listLabelPlaces, listPlacesAlong, listStretches } from "./routes.js";
import {
  AreaLabel,
  AreaShape,
  BoxShape,
  LOAD_DEPTH,
  layOutLabel,
  WireLabel,
  WireShape,
  WitnessShape,
} from "./shapes.js";

const HAIR = 0.01; // a label had better cover many wires than any words
const HEAD = 12; // around the tip of an arrow, which no other wire's label should cover
const RATE = "100/s"; // a run adds about so much to the label of a wire

// A wire that an edit does not touch keeps its identity, so a drag summarises none again.
const summaries = new WeakMap();

function summarise(palette, wire) {
  if (!summaries.has(wire)) summaries.set(wire, summaryOf(palette, wire));
  return summaries.get(wire);
}

/** Shapes by key. Those that a drawing did not ask for are removed. */
class Layer {
  constructor(attributes) {
    this.element = svg("g", attributes);
    this.shapes = new Map();
    this.used = new Set();
  }

  /** A shape is placed, and filled, only if the arguments for that are new. */
  draw(key, make, place, content) {
    if (!this.shapes.has(key)) this.element.append(this.shapes.set(key, make()).get(key).element);
    const shape = this.shapes.get(key);
    if (!same(place, shape.shown?.place)) shape.place(place);
    if (!same(content, shape.shown?.content)) shape.fill(content);
    shape.shown = { place, content };
    this.used.add(key);
  }

  sweep() {
    for (const [key, { element }] of this.shapes) {
      if (this.used.delete(key)) continue;
      this.shapes.delete(key);
      element.remove();
    }
  }
}

export class Scene {
  constructor(palette) {
    this.palette = palette;
    this.axis = null; // along which wires leave their boxes, unless the shape of the drawing decides
    this.isCalm = false; // without rates on the wires, and without a lone region
    this.isEditable = false; // a calm picture shows zones only if the design uses them
    const decoration = { "aria-hidden": "true" };
    this.layers = [new Layer(decoration), new Layer(), new Layer(decoration), new Layer()];
    [this.areas, this.wires, this.labels, this.boxes] = this.layers;
    const groups = this.layers.map(({ element }) => element);
    this.element = svg("svg", { class: "board-scene", role: "none" }, ...groups);
  }

  /** `lit`: ids of boxes beside which the others are pale. `region` is marked as a target. */
  draw({ design, selection = [], problems = [], readings, customers, costs, loads, lit, region }) {
    const { palette, hasZones, isCalm } = this.design === design ? this : this.arrange(design);
    const stateOf = ({ id }, ...ends) => {
      const own = problems.filter(({ box, wire }) => (wire || box) === id);
      const marks = {
        chosen: selection.includes(id),
        pale: lit && !ends.every((end) => lit.has(end)),
        doubtful: own.length,
        broken: own.some(({ blocks }) => blocks),
      };
      return { marks, problem: own[0] };
    };
    for (const [i, { title, rect, boxes }] of this.ownAreas.entries()) {
      const [ids, isTarget] = [
        boxes.map(({ id, of }) => of ?? id).join(" "),
        boxes[0].region === region,
      ];
      this.areas.draw(i, () => new AreaShape(), rect, { isTarget });
      this.labels.draw(`region ${i}`, () => new AreaLabel(), rect, { title, ids });
    }
    for (const { wire, points, label, ends, title, summary } of this.routes) {
      const flow = readings?.flows.get(ends);
      const state = stateOf(wire, wire.source, wire.target);
      const content = { wire, title, flow, ...state };
      this.wires.draw(wire.id, () => new WireShape(palette, wire), points, content);
      const rate = flow && !isCalm ? [`${figure(flow.per_s)}/s`] : [];
      const phrases = state.problem ? ["!"] : [...rate, ...summary];
      const written = { phrases, side: label.side, marks: state.marks };
      if (phrases.length) this.labels.draw(wire.id, () => new WireLabel(wire), label, written);
    }
    for (const { id, database, ...place } of this.witnesses) {
      const content = { box: database, nodes: readings?.boxes.get(database.id)?.nodes };
      this.wires.draw(id, () => new WitnessShape(palette, database), place, content);
    }
    for (const { x, y, ...box } of design.boxes) {
      const reading = readings?.boxes.get(box.id);
      const connections = this.connections.get(box.id);
      const isReplica = this.replicas.has(box.id);
      const crowd = box.part === "people" && { customers, harm: readings?.harm };
      const facts = {
        box,
        reading,
        load: loads?.[box.id],
        connections,
        hasZones,
        isReplica,
        witnesses: this.witnesses.some(({ database }) => database.id === box.id) && "apart",
        isCalm,
        ...crowd,
        ...costs?.get(box.id),
      };
      const content = { ...facts, ...stateOf(box, box.id) };
      this.boxes.draw(
        `${box.id} ${box.part} ${box.w}`,
        () => new BoxShape(palette, box),
        { x, y },
        content,
      );
    }
    for (const layer of this.layers) layer.sweep();
  }

  arrange(design) {
    const boxes = new Map(design.boxes.map((box) => [box.id, box]));
    const { witnesses = [] } = design;
    const rects = [...design.boxes, ...witnesses].map(rectOf);
    const whole = design.wires.filter((wire) => boxes.has(wire.source) && boxes.has(wire.target));
    const extent = around(rects);
    const axis = this.axis ?? (extent.h > 1.5 * extent.w ? "y" : "x");
    this.design = design;
    this.routes = [];
    // the short wires get the straight lanes
    const lengthOf = ({ source, target }) => {
      const [from, to] = [boxes.get(source), boxes.get(target)];
      return Math.abs(to.x - from.x) + 2 * Math.abs(to.y - from.y);
    };
    for (const wire of whole.toSorted((a, b) => lengthOf(a) - lengthOf(b))) {
      const [from, to] = [boxes.get(wire.source), boxes.get(wire.target)];
      const ends = `${senderOf(design, from)} ${to.id}`;
      const route = this.route(wire, rectOf(from), rectOf(to), { boxes: rects, axis });
      const title = `${nameOf(from)} to ${nameOf(to)}`;
      this.routes.push({ wire, ends, title, summary: summarise(this.palette, wire), ...route });
    }
    this.witnesses = witnesses.map(({ id, of, x, y }) => {
      const [database, wire] = [boxes.get(of), { source: of, target: id }];
      const { points } = this.route(wire, rectOf(database), rectOf({ x, y }), {
        boxes: rects,
        axis,
      });
      return { id, database, x, y, points };
    });
    this.routes.sort((a, b) => whole.indexOf(a.wire) - whole.indexOf(b.wire));
    const copying = whole.filter(({ source }) => boxes.get(source).part === "database");
    this.replicas = new Set(copying.map(({ target }) => target));
    this.curves = new Map(this.routes.map(({ ends, points }) => [ends, points]));
    this.connections = new Map(
      [...boxes].map(([id, box]) => [id, describeConnections(design, box)]),
    );
    const housed = design.boxes.filter(({ part }) => !this.isCalm || part !== "provider");
    const areas = areasOf(this.palette, [...housed, ...witnesses], axis);
    this.ownAreas = this.isCalm && areas.length === 1 ? [] : areas;
    this.placeLabels(rects);
    const isSpread = (box) => !["", "zone a"].includes(zonesOf(this.palette, box));
    const areTaught =
      !this.isCalm || (this.palette.open?.includes("service.zones") ?? this.isEditable);
    this.hasZones = areTaught || design.boxes.some(isSpread);
    return this;
  }

  /** It avoids the wires so far, except those with which it forks or merges. */
  route({ source, target }, from, to, surroundings) {
    const taken = [];
    for (const { wire, stretches } of this.routes)
      if ((wire.source === source) === (wire.target === target)) taken.push(...stretches);
    const points = findRoute(from, to, { ...surroundings, taken });
    return { points, stretches: listStretches(points) };
  }

  /** Each label takes the first of its places that is free, or else the one that covers least. */
  placeLabels(rects) {
    const taken = [
      ...rects.map((rect) => ({ ...rect, h: rect.h + (this.isCalm ? LOAD_DEPTH : 0) })),
      ...this.ownAreas.map(({ rect }) => ({ x: rect.x + 18, y: rect.y - 11, w: 100, h: 22 })),
    ];
    for (const route of this.routes.toSorted((a, b) => b.summary.length - a.summary.length)) {
      const phrases = this.isCalm ? route.summary : [RATE, ...route.summary];
      const others = this.routes.filter((one) => one !== route && this.isCalm && phrases.length);
      const lines = others.flatMap(({ stretches }) => stretches.map((one) => grown(one, HAIR)));
      const heads = others.map(({ points }) => grown(around(points.slice(-1)), HEAD));
      const weigh = (label) => {
        const { x, y, w, h } = layOutLabel(phrases, label.side);
        const rect = { x: label.x + x, y: label.y + y, w, h };
        const measure = (obstacles) => sum(obstacles.map((other) => measureOverlap(rect, other)));
        const hidden = measure(taken) + measure(heads);
        return { label, rect, hidden, covered: hidden + measure(lines) };
      };
      const options = listLabelPlaces(route.points).map(weigh);
      if (others.length && options.every(({ hidden }) => hidden))
        options.push(...listPlacesAlong(route.points).map(weigh));
      const { label, rect } = options.reduce((a, b) => (b.covered < a.covered - HAIR ? b : a));
      route.label = label;
      if (phrases.length) taken.push(rect);
    }
  }

  /** [id, the phrases that describe it] for each box and wire, as it is drawn now. */
  listPhrases() {
    const shapes = [...this.boxes.shapes.values(), ...this.wires.shapes.values()];
    return shapes
      .filter(({ phrases }) => phrases)
      .map(({ element, phrases }) => [element.dataset.id, phrases]);
  }

  find(id) {
    return this.element.querySelector(`[data-id="${CSS.escape(id)}"]`);
  }
}
