// The replication lab's values are the names of pictures, such as "cat" or "cat 2". This draws
// them, so that equal and stale replicas can be told apart without reading.
import { around, path, rect } from "/static/player/drawing.js";

// Polygons on a grid from -9 to 9. One that runs anticlockwise is a hole.
const MOTIFS = {
  cat: "-7,-7 -3,-4 3,-4 7,-7 7,3 4,7 -4,7 -7,3|-4,-1 -4,2 -2,2 -2,-1|2,-1 2,2 4,2 4,-1",
  poster: "-6,-8 6,-8 6,8 -6,8|-1,-1 -4.5,6 4.5,6|2,-6 0,-4 2,-2 4,-4",
  fish: "-8,0 -4,-4 1,-4 4,-1 8,-5 8,5 4,1 1,4 -4,4",
  star: "0,-8 2,-3 8,-2 4,2 5,8 0,4 -5,8 -4,2 -8,-2 -2,-3",
  heart: "0,-3 2,-6 6,-6 8,-3 7,1 0,8 -7,1 -8,-3 -6,-6 -2,-6",
  house: "0,-8 8,0 6,0 6,7 2,7 2,2 -2,2 -2,7 -6,7 -6,0 -8,0",
  tree: "0,-8 5,-2 3,-2 7,4 1,4 1,8 -1,8 -1,4 -7,4 -3,-2 -5,-2",
  boat: "-8,3 8,3 5,7 -5,7|-2,-8 6,1 -2,1",
  kite: "0,-8 6,-2 0,8 -6,-2",
  flag: "-6,-8 7,-8 4,-4 7,0 -4,0 -4,8 -6,8",
};
const TONES = {
  cat: 1,
  poster: 5,
  fish: 3,
  star: 2,
  heart: 5,
  house: 5,
  tree: 3,
  boat: 6,
  kite: 2,
  flag: 6,
};

/** A square of this size around a point, which is an empty frame without a value. */
export function profilePicture(scene, at, size, value, layer = "shapes") {
  const frame = around(at, size, size);
  const [name] = value?.split(" ") ?? [];
  if (!MOTIFS[name]) return rect(scene, frame, { tone: "wire", dashed: true, radius: 4, layer });
  const tone = TONES[name];
  const place = (pair) => {
    const [x, y] = pair.split(",").map((n) => (n * size) / 22);
    return `${at.x + x} ${at.y + y}`;
  };
  const polygons = MOTIFS[name].split("|").map((one) => `M${one.split(" ").map(place).join("L")}Z`);
  rect(scene, frame, { tone, radius: 4, layer });
  return path(scene, polygons.join(""), { tone, fill: "solid", layer });
}
