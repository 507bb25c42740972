// @ts-check
// Copy picture, Save picture, Save film and Copy link. Each loads its code when it is pressed.
import { button, el, setText } from "../dom.js";

/** @import { Fields } from "../figure/types.js" */
/** @typedef {HTMLElement & Fields} Player */

const NOT_DRAWN = "The figure has not been drawn yet. Try again when you see it.";
const NOT_COPIED = "This browser did not let the page copy the picture. Use Save picture instead.";
const NOT_LOADED = "The code for this could not be loaded. Reload the page and try again.";
const URL_LIFETIME_MS = 60_000; // some browsers read the file only after asking where to save it

/** @param {HTMLElement} extras A figure's menu, which gets the items once. */
export function addExportMenu(extras) {
  const player = /** @type {Player | null} */ (extras.closest("lab-run"));
  if (player && !extras.querySelector(".export-status")) new ExportMenu(player).addTo(extras);
}

class ExportMenu {
  /** @param {Player} player */
  constructor(player) {
    this.player = player;
    /** @type {AbortController | null} */
    this.filming = null;
    this.words = el("span", { role: "status" });
    this.progress = el("progress", { "aria-label": "Film", hidden: true });
    this.field = el("input", { type: "text", readonly: true, "aria-label": "Link", hidden: true });
    // One button starts and cancels, so that it keeps the focus. A double click only starts.
    this.filmButton = button("Save film", (/** @type {MouseEvent} */ { detail }) => {
      if (!this.filming) this.run(() => this.saveFilm());
      else if (detail < 2) this.filming.abort();
    });
  }

  /** @param {HTMLElement} extras */
  addTo(extras) {
    const pictureButtons = [
      button("Copy picture", () => this.run(() => this.copyPicture())),
      button("Save picture", () => this.run(() => this.savePicture())),
      this.filmButton,
    ];
    const buttons = [
      ...(this.exhibit.figure.picture ? pictureButtons : []), // a challenge may have only panels
      button("Copy link", () => this.run(() => this.copyLink())),
    ];
    for (const item of buttons) item.className = "link";
    const status = el("p", { class: "export-status" }, this.words, this.progress, this.field);
    extras.append(...buttons, status);
  }

  /** @returns {Fields} */
  get exhibit() {
    const { view } = this.player;
    return view.freePlay?.exhibit ?? view;
  }

  /** @param {() => Promise<string>} action Resolves to its result in words. */
  async run(action) {
    this.field.hidden = true;
    setText(this.words, "");
    try {
      setText(this.words, await action());
    } catch (error) {
      setText(this.words, /** @type {Error} */ (error).message);
    }
  }

  /** What the reader sees now. The run plays on while the code is loading. */
  capture() {
    const { exhibit, player } = this;
    if (!exhibit.moment) throw new Error(NOT_DRAWN);
    const { moment } = exhibit;
    const earlier = player.session.store === moment.store ? player.session.earlier : [];
    return { exhibit, moment, earlier, scenario: player.runs.scenario, site: player.dataset.site };
  }

  drawPicture() {
    const source = this.capture();
    return load(import("./sheet.js")).then(({ drawPicture }) => drawPicture(source));
  }

  async copyPicture() {
    if (!navigator.clipboard?.write) return NOT_COPIED;
    const picture = this.drawPicture();
    // Safari wants the call during the click, so the item holds a promise.
    const writing = navigator.clipboard.write([new ClipboardItem({ "image/png": picture })]);
    const [, isCopied] = await Promise.all([picture, succeeds(writing)]);
    return isCopied ? "Picture copied. Paste it into your slides or notes." : NOT_COPIED;
  }

  async savePicture() {
    const name = this.nameFile("png");
    download(await this.drawPicture(), name);
    return `Saved as ${name}.`;
  }

  async saveFilm() {
    const [source, name] = [this.capture(), this.nameFile("mp4")];
    this.filming = new AbortController();
    const { signal } = this.filming;
    this.showFilming(true);
    try {
      const { makeFilm } = await load(import("./film.js"));
      const { file, length_s } = await makeFilm(source, signal, (done) => {
        this.progress.value = done;
      });
      download(file, name);
      return `Saved as ${name} (${Math.round(length_s)} seconds).`;
    } catch (error) {
      if (signal.aborted) return "The film was cancelled.";
      throw error;
    } finally {
      this.filming = null;
      this.showFilming(false);
    }
  }

  /** @param {boolean} isFilming */
  showFilming(isFilming) {
    setText(this.filmButton, isFilming ? "Cancel film" : "Save film");
    setText(this.words, isFilming ? "Drawing the film…" : "");
    this.progress.removeAttribute("value");
    this.progress.hidden = !isFilming;
  }

  async copyLink() {
    const link = findLink(this.player, this.exhibit.figure);
    if (navigator.clipboard && (await succeeds(navigator.clipboard.writeText(link))))
      return "Link copied.";
    Object.assign(this.field, { value: link, hidden: false });
    this.field.focus();
    this.field.select();
    return "Copy the link from here:";
  }

  /** @param {string} extension */
  nameFile(extension) {
    return `${this.player.lab.slug}-${this.exhibit.figure.name}.${extension}`;
  }
}

/**
 * The figure's place in the text that the reader has open. Slides and drafts are not open to
 * everybody, so from there the link leads to the figure on its lab's page, as it does in free play.
 * @param {Player} player
 * @param {Fields} figure
 */
function findLink(player, figure) {
  const { exportUrl = "", place = "", figure: shown } = player.dataset;
  const anchor = player.closest("figure.lab-figure")?.id;
  const isPrivate = place.includes(":draft") || player.closest("[data-presenter]");
  if (anchor && !isPrivate && (shown || figure.name === player.figure?.name || !player.figure))
    return `${location.origin}${location.pathname}#${anchor}`;
  const url = new URL(exportUrl, location.href);
  if (figure.challenge) url.searchParams.set("challenge", figure.challenge.name);
  else url.searchParams.set(shown ? "figure" : "play", figure.name);
  return url.href;
}

/** @param {Promise<unknown>} promise */
function succeeds(promise) {
  return promise.then(
    () => true,
    () => false,
  );
}

/**
 * @template T
 * @param {Promise<T>} importing
 */
function load(importing) {
  return importing.catch(() => {
    throw new Error(NOT_LOADED);
  });
}

/**
 * @param {Blob} file
 * @param {string} name
 */
function download(file, name) {
  const href = URL.createObjectURL(file);
  el("a", { href, download: name }).click();
  setTimeout(() => URL.revokeObjectURL(href), URL_LIFETIME_MS);
}
