// Work that the site has not confirmed yet, kept in this browser. Every key names the user, so on
// a shared computer nobody is offered the work of somebody else.

const PREFIX = "attempt:"; // for drafts too: browsers still hold answers under this name
const KEEP_MS = 14 * 24 * 3600 * 1000;

function store() {
  try {
    return window.localStorage;
  } catch {
    return null; // storage is off
  }
}

export class LocalCopy {
  constructor(user, ...place) {
    this.key = PREFIX + [user, ...place].join(":");
  }

  /** The copies whose user and place begin with these parts. */
  static under(...parts) {
    const start = PREFIX + [...parts, ""].join(":");
    const keys = Object.keys(store() ?? {}).filter((key) => key.startsWith(start));
    return keys.map((key) => new LocalCopy(key.slice(PREFIX.length)));
  }

  /** Removes the old copies of all users. */
  static sweep() {
    for (const copy of LocalCopy.under())
      if (!(copy.read()?.at > Date.now() - KEEP_MS)) copy.forget();
  }

  /** Returns false if the storage is full or off. */
  keep(held) {
    try {
      store().setItem(this.key, JSON.stringify(held));
      return true;
    } catch {
      return false;
    }
  }

  /** `{fields, at}` with whatever else was kept, or null. */
  read() {
    try {
      const held = JSON.parse(store()?.getItem(this.key) ?? "null");
      return held && typeof held.fields === "string" && Number.isFinite(held.at) ? held : null;
    } catch {
      return null;
    }
  }

  /** With `fields`, the copy goes only if it holds exactly those. */
  forget(fields) {
    const held = this.read();
    if (fields === undefined || !held || held.fields === fields) store()?.removeItem(this.key);
  }
}
