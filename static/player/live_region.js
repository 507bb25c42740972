// @ts-check
// Speaks to screen readers. It is not a `status`, because Orca stops at one and says only
// "statusbar". It takes plain text, because each piece of markup would be a message of its own.

const KEEP_MS = 10_000; // after which the reader would only meet it again, out of its context

export class LiveRegion {
  /** @param {string} name The element's class. */
  constructor(name, urgency = "polite") {
    this.element = document.createElement("span");
    this.element.className = `visually-hidden ${name}`;
    this.element.setAttribute("aria-live", urgency);
    this.element.setAttribute("aria-atomic", "true");
  }

  /** @param {string} text */
  say(text) {
    const { element } = this;
    // The same text again would be no change, and so would not be spoken.
    element.textContent = text && text === element.textContent ? `${text}\u00a0` : text;
    clearTimeout(this.timer);
    this.timer = setTimeout(() => {
      element.textContent = "";
    }, KEEP_MS);
  }
}

/**
 * Makes one text of those parts that have words, and ends each as a sentence.
 * @param {(string | false | null | undefined)[]} parts
 */
export function joinSentences(...parts) {
  return parts
    .map((part) => (part || "").replace(/[✓✕✗]/g, "").replace(/\s+/g, " ").trim())
    .filter(Boolean)
    .map((part) => (/[.?!:][”)]?$/.test(part) ? part : `${part}.`))
    .join(" ");
}

/** Leads to what was just offered. Tab does too, but a screen reader may keep that to itself. */
export const GO_KEY = "Alt+G";

/** @param {KeyboardEvent} event */
export function isGoKey({ code, key, altKey, ctrlKey, metaKey }) {
  return altKey && !ctrlKey && !metaKey && (/^[a-z]$/.test(key) ? key === "g" : code === "KeyG");
}
