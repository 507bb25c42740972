// Requests of the run's sample on their wires, in the player's slow motion. A dot is a request, a
// ring its answer, and a cross an error. Each is an element of its own, so the drawing below is not
// painted again.

import { SlowMotion } from "../player/cluster/slow_motion.js";
import { el, setAttribute } from "../player/dom.js";
import { boxIdOf } from "./readings.js";
import { along } from "./routes.js";

const DOTS_MAX = 40;
const ERRORS = ["refused", "failed"];

export class Traffic {
  constructor(lab, scene) {
    this.scene = scene;
    this.statusAt = lab.messages.Reply.fields.indexOf("status") + 1;
    this.slowMotion = new SlowMotion(lab);
    this.dots = Array.from({ length: DOTS_MAX }, () => el("i", { hidden: true }));
    this.element = el("div", { class: "board-traffic" }, ...this.dots);
  }

  draw(view) {
    const flying = view.reduced ? [] : this.slowMotion.at(view);
    const places = flying.flatMap((one) => this.placeOf(one));
    for (const [i, dot] of this.dots.entries()) {
      dot.toggleAttribute("hidden", !places[i]);
      if (!places[i]) continue;
      dot.style.transform = `translate(${places[i].x}px, ${places[i].y}px)`;
      setAttribute(dot, "class", places[i].kind);
    }
  }

  /** Empty for a message between machines that no wire connects. */
  placeOf({ message, part }) {
    const [src, dst] = [message.src, message.dst].map(boxIdOf);
    const [there, back] = [`${src} ${dst}`, `${dst} ${src}`].map((key) =>
      this.scene.curves.get(key),
    );
    if (there) return [{ ...along(there, part), kind: "" }];
    const kind = ERRORS.includes(message.body[this.statusAt]) ? "error" : "back";
    return back ? [{ ...along(back, 1 - part), kind }] : [];
  }
}
