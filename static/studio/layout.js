// Tidy: boxes stand in layers along the way of a request, and each region has a band of its own.
// Within a layer, a box stands near those that ask it (the barycentre rule). Pure.
import { groupBy, mean } from "../player/state/lists.js";
import { changed } from "./edits.js";
import { PITCH, snapped } from "./geometry.js";
import { regionOf } from "./parts.js";

const BAND_GAP = 0.3; // of a pitch: room for the name of the next region

/** Requests go along `axis`: "x" is from left to right, "y" from top to bottom. */
export function tidied(palette, design, axis = "x") {
  const side = axis === "x" ? "y" : "x";
  const askers = askersOf(palette, design);
  const layers = layersOf(askers);
  const boxes = design.boxes.toSorted((a, b) => a[side] - b[side]);
  const regional = boxes.filter((box) => regionOf(palette, box));
  const first = Math.min(...regional.map(({ id }) => layers.get(id)));
  const entrance = boxes.filter(({ id }) => layers.get(id) < first);
  const rows = new Map();

  /** Places a band around the row `middleOf(its height)`, and returns that height. */
  function place(band, middleOf) {
    const columns = [...groupBy(band, ({ id }) => layers.get(id))].sort(([a], [b]) => a - b);
    const height = Math.max(...columns.map(([, column]) => column.length));
    const pull = ({ id }) => mean(askers.get(id).flatMap((asker) => rows.get(asker) ?? []));
    for (const [, column] of columns)
      for (const [i, { id }] of column.sort((a, b) => pull(a) - pull(b)).entries())
        rows.set(id, middleOf(height) + i - (column.length - 1) / 2);
    return height;
  }

  let top = 0;
  const inner = boxes.filter((box) => !entrance.includes(box));
  for (const band of groupBy(inner, (box) => regionOf(palette, box)).values())
    top += place(band, (height) => top + (height - 1) / 2) + BAND_GAP;
  place(entrance, () => Math.max(0, top - BAND_GAP - 1) / 2);
  const placed = (box) => ({
    ...box,
    [axis]: layers.get(box.id) * PITCH[axis],
    [side]: snapped(rows.get(box.id) * PITCH[side]),
  });
  return changed(design, { boxes: boxes.map(placed) });
}

/** For each box the ids of those that ask it. A copy in another region stays in the same layer. */
export function askersOf(palette, { boxes, wires }) {
  const byId = new Map(boxes.map((box) => [box.id, box]));
  const askers = new Map(boxes.map(({ id }) => [id, []]));
  for (const [a, b] of wires.map(({ source, target }) => [byId.get(source), byId.get(target)]))
    if (a && b && (a.part !== b.part || regionOf(palette, a) === regionOf(palette, b)))
      askers.get(b.id).push(a.id);
  return askers;
}

/** The longest way to each box. A wire that closes a circle does not count. */
export function layersOf(askers) {
  const layers = new Map();
  function layerOf(id) {
    if (!layers.has(id)) {
      layers.set(id, -1);
      layers.set(id, 1 + Math.max(-1, ...askers.get(id).map(layerOf)));
    }
    return layers.get(id);
  }
  for (const id of askers.keys()) layerOf(id);
  return layers;
}
