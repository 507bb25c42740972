// The relatives of the run that is shown, in one line below the timeline: what it branched from with
// the way back, and what branched from it.

import { el } from "../dom.js";
import { ask } from "../page/api.js";
import { commandLabel, seconds } from "../text/descriptions.js";

const SHOWN_MAX = 12;

/**
 * `/runs/<id>/family/` as {run, parent, siblings, children}, or null where the server does not
 * tell.
 */
export function relativesOf(runUrl, run) {
  return ask(`${runUrl}${run}/family/`);
}

export class Lineage {
  constructor({ lab, page, session, viewer, runs }, signal) {
    Object.assign(this, { lab, page, session, runs });
    this.known = null; // what the server told of the run that is shown
    this.element = el("div", { class: "branch", hidden: true });
    viewer.on("run", () => this.show(), signal);
    session.addEventListener("welcome", () => this.look(), { signal });
    if (session.greeted) this.look();
  }

  /** Asks for the relatives; only whose run it is has any to see. */
  async look() {
    const { session, page } = this;
    const { run } = session;
    if (!run || page.letter || !session.rights.act) return;
    const known = await relativesOf(page.runUrl, run);
    if (!known || session.run !== run) return;
    this.known = known;
    this.show();
  }

  show() {
    const known = this.known?.run.id === this.session.run ? this.known : null;
    const parts = [...this.shared(), ...this.origin(known), ...this.branches(known)];
    this.element.hidden = parts.length === 0;
    this.element.replaceChildren(...parts);
  }

  /** Follows the link that puts this try beside its earlier run, if there is one. */
  compare() {
    this.element.querySelector(":scope > a")?.click();
  }

  /** Seen by a link. */
  shared() {
    const { session } = this;
    if (!session.run || session.run !== session.place.sharedRun) return [];
    return [
      el(
        "span",
        {},
        "This is a shared run, as it was when the link was made. If you act in it, " +
          "the site makes a copy for you.",
      ),
    ];
  }

  /**
   * Where a branch comes from. In the tab that made it, as what was just done; later, and
   * elsewhere, as what it is.
   */
  origin(known) {
    const { runs, session, page } = this;
    const { parent } = runs;
    // side by side the heads say where a run comes from
    if (!parent || (page.letter && !parent.made)) return [];
    const at_us = parent.at_us ?? known?.run.branched_at_us;
    const when = at_us === undefined || at_us === null ? "" : ` at ${seconds(at_us)}`;
    const earlier = known?.parent ? `“${known.parent.label}”` : "an earlier run";
    const words = parent.made
      ? `You acted in the past${when}, so this is a new try.`
      : `This is a ${when ? "new try" : "copy"} of ${earlier}${when}.`;
    const back = el(
      "button",
      {
        type: "button",
        class: "link",
        onclick: () => runs.backTo({ ...parent, at_us: at_us ?? undefined }),
      },
      "Back to the earlier run",
    );
    return [
      el("span", {}, words),
      back,
      page.letter ? null : this.compareLink(parent.run, session.run),
    ].filter(Boolean);
  }

  branches(known) {
    const children = known?.children ?? [];
    const siblings = known?.siblings ?? [];
    return [
      this.list(children, "later try", "later tries"),
      this.list(siblings, "other try of the earlier run", "other tries of the earlier run"),
    ].filter(Boolean);
  }

  list(relatives, one, many) {
    if (!relatives.length) return null;
    const rows = relatives.slice(0, SHOWN_MAX).map((relative) => this.row(relative));
    const more =
      relatives.length > SHOWN_MAX
        ? el("li", {}, `and ${relatives.length - SHOWN_MAX} more, in the list of your runs`)
        : null;
    return el(
      "details",
      { class: "relatives" },
      el("summary", {}, relatives.length === 1 ? `1 ${one}` : `${relatives.length} ${many}`),
      el("ul", {}, ...rows, more),
    );
  }

  /** The moment it left at, what was done there first, and the two ways to see it. */
  row({ id, label, branched_at_us, commands }) {
    const [first] = commands;
    const command = first ? commandLabel(this.lab, first.action, first.args) : "nothing done yet";
    const at_us = branched_at_us ?? first?.at_us ?? null;
    const open = () => this.runs.goTo({ run: id, at_us }, `This is the try “${command}”.`);
    const named = label === this.known.run.label ? command : `${label}: ${command}`;
    return el(
      "li",
      {},
      el("time", {}, at_us === null ? "copy" : seconds(at_us)),
      el("span", {}, named),
      el(
        "button",
        { type: "button", class: "link", onclick: open, "aria-label": `Open the try ${named}` },
        "Open",
      ),
      this.compareLink(this.session.run, id, named),
    );
  }

  compareLink(a, b, of = "the earlier run and this try") {
    return el(
      "a",
      {
        href: `${this.page.runUrl}${a}/beside/${b}/`,
        "aria-label": `Side by side: ${of}`,
      },
      "Side by side",
    );
  }
}
