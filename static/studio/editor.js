// The design on the board, its selection and history, and what one can do to them. No DOM.
//
// `design` is what is shown. `draft` is the result of the last edit. They differ only while a run
// shows the drawing of another moment.
// Events: "edited" (a new draft), "shown" (draw again), "said" and "refused" (words).
import { areasOf, regionAt } from "./areas.js";
import * as edits from "./edits.js";
import { clearOf, middle, PITCH, rectOf, snapped } from "./geometry.js";
import { begun, recorded, redone, undone } from "./history.js";
import { tidied } from "./layout.js";
import { counted, firstSettings, mayAsk, regionOf, titleOf } from "./parts.js";
import { store, stored } from "./storage.js";

const PROXIES = ["balancer", "gateway"];
const CLIPBOARD = "studio clipboard";

export class Editor extends EventTarget {
  constructor(palette, design, readOnly) {
    super();
    Object.assign(this, { palette, design, readOnly });
    this.history = begun(design);
    this.selection = []; // ids of boxes and wires
    this.source = null; // id of the box at which a new wire begins
    this.modes = { snap: true, several: false };
  }

  get draft() {
    return this.history.present;
  }

  get selected() {
    return edits.itemsOf(this.design).filter(({ id }) => this.selection.includes(id));
  }

  /** The selected box or wire, if there is exactly one. */
  get single() {
    return this.selection.length === 1 ? this.selected[0] : undefined;
  }

  get selectionTitle() {
    if (this.single) return titleOf(this.design, this.single);
    const boxes = this.selected.filter(({ part }) => part).length;
    const wires = this.selection.length - boxes;
    const counts = [boxes && counted(boxes, "component"), wires && counted(wires, "wire")];
    return counts.filter(Boolean).join(" and ");
  }

  find(id) {
    return edits.find(this.design, id);
  }

  emit(type, detail) {
    this.dispatchEvent(new CustomEvent(type, { detail }));
  }

  show(design, selection = this.selection) {
    this.design = design;
    this.selection = selection.filter((id) => this.find(id));
    if (!this.find(this.source)) this.source = null;
    this.emit("shown");
  }

  select(ids) {
    this.show(this.design, [...new Set(ids)]);
  }

  toggle(id) {
    const others = this.selection.filter((one) => one !== id);
    this.select(this.selection.includes(id) ? others : [...others, id]);
  }

  toggleMode(name) {
    this.modes[name] = !this.modes[name];
    this.emit("shown");
  }

  // History

  /** Makes a design the draft. `words` tell a screen reader what happened. */
  commit(design, words, { selection, series } = {}) {
    const { limits } = this.palette;
    const over = ["boxes", "wires"].find((list) => design[list].length > limits[list]);
    const noun = over === "boxes" ? "components" : over;
    if (over) this.emit("refused", `A design has at most ${limits[over]} ${noun}.`);
    if (over || this.readOnly || !edits.difference(this.design, design)) this.emit("shown");
    else this.goTo(recorded(this.history, design, series), words, selection);
  }

  /** Takes over a draft that was changed elsewhere. */
  adopt(design) {
    if (edits.difference(this.draft, design))
      this.goTo(recorded(this.history, design), "The drawing was changed in another window.");
  }

  undo() {
    if (this.history.past.length) this.goTo(undone(this.history), "Undone.");
  }

  redo() {
    if (this.history.future.length) this.goTo(redone(this.history), "Redone.");
  }

  goTo(history, words, selection) {
    this.history = history;
    this.emit("edited");
    this.show(this.draft, selection);
    this.emit("said", words);
  }

  // Edits

  /**
   * Adds a box behind the selected box, or into the selected wire, if such wires can work.
   * Otherwise it stands alone near `place`. Requests go along `axis`.
   */
  add(part, place, axis) {
    const { design, single } = this;
    const entry = this.findEntry(part);
    const caller = this.findCaller(part);
    if (entry) this.insert(part, entry);
    else if (caller) {
      const behind = { ...caller, [axis]: caller[axis] + PITCH[axis] };
      const free = axis === "x" ? clearOf([behind], design.boxes, "y")[0] : this.findRoom(behind);
      const [next, id] = this.withPart(design, part, free, caller);
      const words = `Added ${part.title} behind ${edits.nameOf(caller)}.`;
      this.commit(edits.withWire(next, caller.id, id), words, { selection: [id] });
    } else if (this.fitsInto(single, part)) this.insert(part, single);
    else this.drop(part, clearOf([place], design.boxes)[0]);
  }

  /** The selected box if it can call the part, or else the only service that calls that box. */
  findCaller(part) {
    const { design, single, palette } = this;
    if (!single?.part) return undefined;
    const callers = design.wires
      .filter(({ target }) => target === single.id)
      .map(({ source }) => this.find(source));
    const services = callers.filter((box) => box?.part === "service");
    const candidates = services.length === 1 ? [single, ...services] : [single];
    return candidates.find((box) => mayAsk(palette, box, { part: part.name }));
  }

  /**
   * Clients call only one address, so a balancer or a rate limiter belongs in their wire, whichever
   * of its ends is selected. The first one goes there without a selection too.
   */
  findEntry(part) {
    const { design, single } = this;
    if (!PROXIES.includes(part.name)) return undefined;
    const isFirst = !single && !design.boxes.some((box) => PROXIES.includes(box.part));
    const isEntry = ({ source, target }) =>
      this.find(source)?.part === "people" &&
      this.find(target)?.part !== "objects" &&
      (isFirst ||
        source === single?.id ||
        (target === single?.id && !PROXIES.includes(single.part)));
    return design.wires.find((wire) => isEntry(wire) && this.fitsInto(wire, part));
  }

  /** On a narrow board, a row grows to both sides of its caller. */
  findRoom(place) {
    const clear = (x) => clearOf([{ ...place, x }], this.design.boxes, "x")[0];
    const [right, left] = [clear(place.x), clear(place.x - PITCH.x)];
    return right.x - place.x > PITCH.x ? left : right;
  }

  drop(part, place) {
    const [next, id] = this.withPart(this.design, part, place);
    this.commit(next, `Added ${part.title}.`, { selection: [id] });
  }

  fitsInto(wire, part) {
    const [source, target] = [this.find(wire?.source), this.find(wire?.target)];
    if (!source || !target) return false;
    return mayAsk(this.palette, source, { part: part.name }) && part.asks.includes(target.part);
  }

  insert(part, wire) {
    const [source, target] = [this.find(wire.source), this.find(wire.target)];
    const roomy = edits.withRoomAt(this.design, target, target.x > source.x ? "x" : "y");
    const [next, id] = this.withPart(roomy, part, target, source, target);
    const words = `Added ${part.title} into the wire from ${titleOf(this.design, wire)}.`;
    this.commit(edits.through(next, wire, id), words, { selection: [id] });
  }

  /** [the design, the id of its new box]. It is in the region of a neighbour, or of its place. */
  withPart(design, part, place, ...neighbours) {
    const { palette } = this;
    const region =
      neighbours.find((box) => regionOf(palette, box))?.region ??
      regionAt(areasOf(palette, design.boxes), middle(rectOf(place))) ??
      palette.region;
    const next = edits.withBox(design, {
      id: part.name,
      part: part.name,
      name: part.title,
      x: this.snap(place.x),
      y: this.snap(place.y),
      region,
      zones: palette.zones.slice(0, 1),
      settings: firstSettings(part),
    });
    return [next, next.boxes.at(-1).id];
  }

  snap(value) {
    return this.modes.snap ? snapped(value) : snapped(value, 1);
  }

  /** Begins a wire at a box; null gives it up. */
  beginWire(id) {
    this.source = id;
    this.emit("shown");
  }

  /** Any wire can be drawn. One that cannot work is marked as a problem, with the reason. */
  endWire(target) {
    const { source } = this;
    this.beginWire(null);
    if (!source || source === target || !this.find(target)?.part) return;
    const next = edits.withWire(this.design, source, target);
    const wire = next.wires.at(-1);
    this.commit(next, `Connected ${titleOf(next, wire)}.`, { selection: [wire.id] });
  }

  nudge(dx, dy) {
    const next = edits.moved(this.design, this.selection, dx, dy);
    this.commit(next, `Moved ${this.selectionTitle}.`, { series: `move ${this.selection}` });
  }

  remove() {
    const next = edits.changed(this.design, { remove: this.selection });
    this.commit(next, `Deleted ${this.selectionTitle}.`);
  }

  copy() {
    this.copied = edits.excerpt(this.design, this.selection);
    store(CLIPBOARD, this.copied);
    this.emit("said", `Copied ${this.selectionTitle}.`);
  }

  cut() {
    this.copy();
    this.remove();
  }

  paste(excerpt = stored(CLIPBOARD) ?? this.copied) {
    if (!excerpt) return this.emit("refused", "There is nothing to paste. Copy a component first.");
    const next = edits.pasted(this.design, excerpt);
    const selection = next.boxes.slice(this.design.boxes.length).map(({ id }) => id);
    return this.commit(next, `Added ${counted(selection.length, "component")}.`, { selection });
  }

  duplicate() {
    this.paste(edits.excerpt(this.design, this.selection));
  }

  tidy(axis) {
    this.commit(tidied(this.palette, this.design, axis), "Tidied the drawing.");
  }
}
