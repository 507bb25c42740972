// Regions as rectangles around their boxes. An area never covers a box from elsewhere:
// a region whose boxes stand among others has several areas. Pure.
import { around, grown, overlaps, rectOf } from "./geometry.js";
import { regionOf } from "./parts.js";

/** [{title, rect, boxes}]. Wires along the `axis` "y" need room for labels below the title. */
export function areasOf(palette, boxes, axis = "x") {
  const regions = grouped(boxes, (box) => regionOf(palette, box));
  return regions.map((area) => ({ ...area, rect: grown(area.rect, 18, axis === "y" ? 46 : 26) }));
}

/** The name of the region that is drawn at a point, if any. */
export function regionAt(areas, point) {
  return areas.find(({ rect }) => overlaps(rect, point))?.boxes[0].region;
}

function grouped(boxes, titleOf) {
  const groups = new Set(
    boxes.map((box) => ({ title: titleOf(box), rect: rectOf(box), boxes: [box] })),
  );
  for (const group of groups) {
    if (!group.title) continue;
    const foreign = [...groups].filter(({ title }) => title !== group.title);
    for (const other of groups) {
      if (other === group || other.title !== group.title) continue;
      const rect = around([group.rect, other.rect]);
      if (foreign.some((one) => overlaps(rect, one.rect))) continue;
      Object.assign(group, { rect, boxes: [...group.boxes, ...other.boxes] });
      groups.delete(other);
    }
  }
  return [...groups].filter(({ title }) => title);
}
