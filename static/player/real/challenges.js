// The challenge that a real run was started for, and on the lab's own page a way to start each.
import { ProgressAnnouncer } from "../challenge/progress.js";
import { button, el, setAttribute, setText } from "../dom.js";

export class Challenges {
  constructor({ lab, page, session, viewer, runs }) {
    Object.assign(this, { lab, session });
    this.title = el("b", { "aria-live": "polite", "aria-atomic": "true" });
    this.announcer = new ProgressAnnouncer(lab);
    this.progress = el("span");
    this.current = el("p", { class: "real-challenge" }, this.title, " ", this.progress);
    const item = (challenge) =>
      el(
        "li",
        {},
        el("p", {}, el("b", {}, `${challenge.title}. `), challenge.brief),
        ...challenge.hints.map((hint, i) =>
          el("details", {}, el("summary", {}, `Hint ${i + 1}`), hint),
        ),
        button("Start this challenge", () => {
          viewer.engage();
          runs.startChallenge(challenge);
        }),
      );
    const offered = page.own && !page.whyNot && lab.challenges.length > 0;
    const list = el("ul", {}, ...lab.challenges.map(item));
    const all = offered && el("details", {}, el("summary", {}, "Try a challenge"), list);
    this.element = el("div", { class: "real-challenges" }, this.current, all);
    this.element.append(this.announcer.element);
  }

  update({ state }) {
    const { run, challenge: name } = this.session;
    const challenge = run && this.lab.challenges.find((one) => one.name === name);
    this.current.hidden = !challenge;
    this.announcer.update(challenge ? state.goals[name] : undefined);
    if (!challenge) return;
    const { progress, text } = state.goals[name] ?? {};
    setText(this.title, `${progress >= 1 ? "Challenge met" : "Challenge"}: ${challenge.title}.`);
    setText(this.progress, text ?? "");
    setAttribute(this.current, "data-met", progress >= 1);
  }
}
