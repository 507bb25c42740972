// The two views of a lesson's Markdown: its pages, and its source beside a preview. The tools get
// this object as their source (see source.js), and it passes their calls to the view that is shown.
//
// Events: "changed", "moved" and "switched".
import { el } from "../../player/dom.js";
import { lessonMode } from "./lesson_mode.js";
import { sourceOf } from "./source.js";

const KEY = "editor view";

export class Views extends EventTarget {
  constructor(form, surface) {
    super();
    Object.assign(this, { form, surface, shown: surface, area: form.elements.source });
    this.element = form.querySelector(".editor-views");
    for (const type of ["changed", "moved"])
      surface.addEventListener(type, () => this.relay(surface, type));
    for (const name of ["select", "replace", "goTo", "focus", "undo", "redo", "pointAt"])
      this[name] = (...values) => this.shown[name](...values);
    for (const name of ["value", "selection", "place", "isTyping"])
      Object.defineProperty(this, name, {
        get: () => this.shown[name],
        set: (value) => Object.assign(this.shown, { [name]: value }),
      });
  }

  relay(view, type) {
    if (view !== this.shown) return;
    this.dispatchEvent(new Event(type));
  }

  onChange(tell) {
    this.addEventListener("changed", tell);
  }

  onMove(tell) {
    this.addEventListener("moved", tell);
  }

  /** The text area is what the form sends. */
  sync() {
    if (this.shown.element !== this.area) this.area.value = this.value;
  }

  get isSource() {
    return this.shown !== this.surface;
  }

  get prefersSource() {
    return useStorage(() => localStorage.getItem(KEY)) === "Source";
  }

  /** The author's own choice, which the next visit follows. */
  async choose(isSource) {
    useStorage(() => localStorage.setItem(KEY, isSource ? "Source" : "Page"));
    await this.switchTo(isSource);
    this.focus();
  }

  async switchTo(isSource) {
    if (isSource) this.loading ??= this.loadSource();
    const next = isSource ? await this.loading : this.surface;
    if (next === this.shown) return;
    const line = this.value.slice(0, this.selection.from).split("\n").length;
    if (next.value !== this.value) next.value = this.value;
    this.shown = next;
    this.form.dataset.view = isSource ? "source" : "page";
    this.dispatchEvent(new Event("switched"));
    this.goTo(line);
  }

  /** Most authors never need Ace. If it cannot be fetched, the text area takes its place. */
  async loadSource() {
    for (const src of this.form.dataset.aceUrls.trim().split(/\s+/))
      await new Promise((done) => {
        document.head.append(el("script", { src, onload: done, onerror: done }));
      });
    this.sync();
    this.text = sourceOf(this.area, (ace) => ({ mode: lessonMode(ace) }));
    this.text.onChange(() => this.relay(this.text, "changed"));
    this.text.onMove(() => this.relay(this.text, "moved"));
    return this.text;
  }
}

function useStorage(use) {
  try {
    return use();
  } catch {
    return null; // the browser forbids storage
  }
}
