// The preview beside the source. The first one is the form sent into the frame, as without scripts;
// later ones are fetched and put into it. It follows the cursor, and a click in it moves the cursor.
//
// The event "open" follows a double click that has moved the cursor.
import { readFinding } from "./findings.js";
import { morph } from "./morph.js";

const PAUSE_MS = 500;
const OWN_CLICKS = "a, button, input, select, summary, label, lab-run";

export class Preview extends EventTarget {
  constructor(editor) {
    super();
    const { form, source } = editor;
    Object.assign(this, { editor, form, source });
    this.frame = form.querySelector("iframe[name=preview]");
    this.button = form.querySelector("[data-preview]");
    this.state = form.querySelector(".academy-state");
    this.scrolled = 0;
    this.follows = editor.row > 0; // whether the cursor has moved since it was last followed
    this.frame.addEventListener("load", () => this.loaded());
    source.onChange(() => this.soon());
    source.addEventListener("switched", () => this.soon());
    source.onMove(() => {
      this.follows = true;
      requestAnimationFrame(() => this.isBehind || editor.surface || this.follow());
    });
    this.load();
  }

  /** The whole page anew. One at a time, or an earlier page could be taken for the later text's. */
  load() {
    if (this.isLoading) return;
    this.isLoading = true;
    this.scrolled = this.main ? this.frame.contentWindow.scrollY : 0;
    this.source.sync();
    this.sent = this.source.value;
    this.form.requestSubmit(this.button);
  }

  get main() {
    return this.frame.contentDocument?.querySelector("main");
  }

  get isBehind() {
    return this.showing !== this.source.value;
  }

  loaded() {
    this.isLoading = false;
    if (!this.main) return;
    this.frame.contentWindow.scrollTo(0, this.scrolled);
    this.frame.contentDocument.addEventListener("click", (event) => this.clicked(event));
    this.shown(this.sent);
    // labs and pictures get their height later
    new this.frame.contentWindow.ResizeObserver(() => this.isBehind || this.follow()).observe(
      this.main,
    );
    if (this.isBehind) this.soon();
  }

  soon() {
    clearTimeout(this.waiting);
    this.waiting = setTimeout(() => this.source.isSource && this.update(), PAUSE_MS);
  }

  async update() {
    clearTimeout(this.waiting);
    this.asked?.abort();
    this.asked = new AbortController();
    const { value } = this.source;
    const body = new FormData(this.form);
    body.set("source", value);
    try {
      const response = await fetch(this.form.dataset.previewUrl, {
        method: "POST",
        body,
        signal: this.asked.signal,
      });
      if (!response.ok)
        throw new Error(WHY[response.status] ?? `the site answered ${response.status}`);
      const fresh = new DOMParser()
        .parseFromString(await response.text(), "text/html")
        .querySelector("main");
      if (!fresh) throw new Error("you are logged out. Log in in another tab, then come back");
      if (!this.main || !morph(this.main, fresh)) return this.load();
      Object.assign(this.main.dataset, fresh.dataset);
      this.shown(value);
    } catch (error) {
      const why = error instanceof TypeError ? "the site is not responding" : error.message;
      if (error.name !== "AbortError") this.state.textContent = `Not up to date: ${why}.`;
    }
    return undefined;
  }

  shown(text) {
    this.showing = text;
    const found = [...this.main.querySelectorAll(".preview-findings [data-line]")].map(readFinding);
    const outline = JSON.parse(this.main.dataset.outline || "null");
    this.state.textContent = "";
    this.follow();
    if (this.source.isSource) this.editor.review.accept({ text, found, outline });
  }

  /** [element, line] for each paragraph, block and question, in the order of the page. */
  places() {
    const lines = JSON.parse(this.main.dataset.lines);
    const parts = lines.length ? [...this.main.children].slice(-lines.length) : [];
    const inside = (part, at) =>
      part.matches(".prose")
        ? [...part.querySelectorAll(":scope > :not(.section-time, .page-start)")].map((one, n) => [
            one,
            lines[at][n],
          ])
        : [
            [part, lines[at][0]],
            ...[...part.querySelectorAll("[data-line]:not(a)")].map((one) => [
              one,
              Number(one.dataset.line),
            ]),
          ];
    const head = this.main.querySelector(".lesson-head");
    return [[head, 1], ...parts.flatMap(inside)].filter(([, line]) => line);
  }

  /** Marks the place of the cursor, and scrolls to it if the cursor has moved. */
  follow() {
    const { contentDocument: page, contentWindow: view } = this.frame;
    const mark = page?.querySelector(".preview-cursor");
    if (!mark) return;
    const line = this.editor.row + 1;
    const before = this.places().filter(([, begins]) => begins <= line);
    const nearest = Math.max(...before.map(([, begins]) => begins));
    const [element] = before.find(([, begins]) => begins === nearest);
    // a guide shows its steps on its lab
    const seen = element.offsetHeight ? element : element.previousElementSibling;
    const { top, height } = (seen ?? element).getBoundingClientRect();
    const place = top + view.scrollY;
    mark.style.setProperty("top", `${place}px`);
    mark.style.setProperty("height", `${height}px`);
    const room = view.innerHeight;
    if (this.follows && (top < 0 || top + Math.min(height, room / 2) > room))
      view.scrollTo({ top: line === 1 ? 0 : place - Math.max(16, (room - height) / 3) });
    this.follows = false;
  }

  /** Links that lead away open beside the editor; all else leads to its line. */
  clicked(event) {
    const link = event.target.closest?.("a[href]");
    if (link?.dataset.line) {
      event.preventDefault();
      this.source.goTo(Number(link.dataset.line));
    } else if (link && !link.getAttribute("href").startsWith("#")) {
      event.preventDefault();
      window.open(link.href, "_blank", "noopener");
    } else if (!event.target.closest?.(OWN_CLICKS) && !this.isBehind) {
      const [, line] = this.places().findLast(([one]) => one.contains(event.target)) ?? [];
      if (!line) return;
      this.source.goTo(line);
      this.follows = false;
      if (event.detail === 2) this.dispatchEvent(new Event("open"));
    }
  }
}

const WHY = {
  400: "the text is too long",
  403: "you are logged out, or can no longer edit this lesson",
  413: "the text is too long",
};
