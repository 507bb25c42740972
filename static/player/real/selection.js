// The bar below the picture, with the actions that fit the selected server or link.

import { adaptToTouch, button, el } from "../dom.js";
import { actionForm, complete, offered } from "../widgets/actions.js";

const OWN_PLACES = ["console", "interrupt", "keep_alive", "restart_all"];

export class Selection {
  constructor({ lab, figure, viewer, commands }, onServer) {
    Object.assign(this, { lab, viewer, commands, onServer });
    const inFigure = figure.controls.flatMap(({ options }) => options.map(({ action }) => action));
    const { without = [], hint = "Select a server or a link to break it." } = figure.show;
    const elsewhere = [...OWN_PLACES, ...inFigure, ...without];
    this.hint = hint;
    this.general = lab.actions.filter(
      ({ name, target }) => target === "none" && !elsewhere.includes(name),
    );
    this.element = el("div", { class: "real-selection", role: "group", "aria-label": "Actions" });
  }

  select(thing, name) {
    const key = Object.values(thing).join(" ");
    Object.assign(this, { thing, name, key, asked: null });
    if (thing.type === "node") this.onServer(thing.id);
    this.viewer.invalidate();
  }

  update({ state }) {
    const general = this.general
      .filter(({ name }) => name !== "heal" || state.links.length)
      .map((action) => ({ action, title: action.title, args: {} }));
    const offers = [...(this.thing ? offered(this.lab, state, this.thing) : []), ...general];
    const shown = [this.key, this.asked?.title, ...offers.map(({ title }) => title)].join();
    if (shown === this.shown) return;
    this.shown = shown;
    const hadFocus = this.element.contains(document.activeElement);
    this.element.replaceChildren(
      adaptToTouch(el("span", {}, this.thing ? `${this.name}:` : this.hint)),
      ...(this.asked ? this.form(state) : offers.map((offer) => this.button(offer))),
    );
    if (hadFocus) this.element.querySelector("input, select, button")?.focus();
  }

  button(offer) {
    const { action, title, args } = offer;
    const made = button(title, () =>
      complete(action, args) ? this.send(action, args) : this.ask(offer),
    );
    Object.assign(made, { title: action.help }).dataset.action = action.name;
    return made;
  }

  form(state) {
    const { action, args } = this.asked;
    const form = actionForm(this.lab, state, action, args, (all) => this.send(action, all));
    return [form, button("Cancel", () => this.ask(null))];
  }

  ask(offer) {
    this.asked = offer;
    this.viewer.invalidate();
  }

  send(action, args) {
    this.ask(null);
    this.viewer.engage();
    this.commands.act(action, args);
  }
}
