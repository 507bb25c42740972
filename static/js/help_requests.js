// Ask or report opens in a dialog outside the page's forms, so it never touches an answer. It never
// navigates either, even when the session has ended.

import { DISK_FULL, DISK_FULL_STATUS } from "./outage.js";

const POLL_MS = 10000;
const TIMEOUT_MS = 30000;
const OFFLINE = "The site is not responding. Check your connection, then try again.";
const LOGGED_OUT = "Your session has ended. Log in again in another tab, then reopen this dialog.";

const dialog = document.querySelector(".ask-dialog");
const content = dialog.querySelector("[data-content]");
const failure = dialog.querySelector(".ask-failure");
const replies = document.querySelector(".ask-replies");
const drafts = new Map(); // unsent texts, by place
let openPlace = "";

const findAll = (name, place) => document.querySelectorAll(`[data-${name}="${CSS.escape(place)}"]`);

/** Resolves to a piece of this site's own HTML. Rejects with words for the student. */
async function fetchPart(url, options = {}) {
  const response = await fetch(url, {
    ...options,
    headers: { "X-Requested-With": "fetch" },
    signal: AbortSignal.timeout(TIMEOUT_MS),
  }).catch(() => null);
  if (response?.status === DISK_FULL_STATUS) throw new Error(DISK_FULL);
  if (!response || response.status >= 500) throw new Error(OFFLINE);
  const isElsewhere = new URL(response.url).pathname !== new URL(url, location.href).pathname;
  if (isElsewhere || ![200, 422].includes(response.status)) {
    const refusal = await response.json().catch(() => ({}));
    throw new Error(refusal.text ?? LOGGED_OUT);
  }
  const part = document.createRange().createContextualFragment(await response.text());
  return { part, isAccepted: response.ok };
}

async function loadThread(url, options) {
  const place = openPlace;
  failure.textContent = "";
  try {
    const { part, isAccepted } = await fetchPart(url, options);
    if (options && isAccepted) {
      drafts.delete(place);
      replies?.toggleAttribute("data-polls", true);
    }
    labelLinks(place, part.firstElementChild.dataset.thread);
    for (const banner of findAll("reply", place)) banner.remove();
    if (place === openPlace) showThread(part);
  } catch (error) {
    if (!options) content.replaceChildren();
    failure.textContent = error.message;
    failure.scrollIntoView({ block: "nearest" });
  }
}

function showThread(part) {
  content.replaceChildren(part);
  const field = content.querySelector("textarea");
  if (field) field.value = drafts.get(openPlace) ?? "";
  const problem = content.querySelector("[data-refusal], [aria-invalid]");
  (problem ?? content.querySelector("[data-latest]") ?? field)?.focus();
}

function labelLinks(place, state) {
  for (const link of findAll("ask", place)) link.dataset.state = state;
}

/** Only new replies are added, so a screen reader does not repeat the others. */
async function pollReplies() {
  if (document.hidden || !("polls" in replies.dataset)) return;
  const { part } = await fetchPart(replies.dataset.url);
  for (const banner of [...part.children]) {
    const place = banner.dataset.reply;
    const form = dialog.open && place === openPlace && content.querySelector("form");
    if (form && !drafts.get(place)) loadThread(form.action);
    else if (!findAll("reply", place).length) replies.append(banner);
    labelLinks(place, "new reply");
  }
}

document.addEventListener("click", (event) => {
  const link = event.target.closest("a[data-ask]");
  if (!link || event.ctrlKey || event.metaKey) return;
  event.preventDefault();
  openPlace = link.dataset.ask;
  // A reply's banner opens the link at its place, which knows the variant and keeps the focus.
  const source = [...findAll("ask", openPlace)].find((other) => other.matches(".ask-link")) ?? link;
  const url = new URL(source.href);
  const run = source.closest("figure, .question, main")?.querySelector("lab-run")?.dataset.run;
  if (run) url.searchParams.set("run", run);
  source.focus();
  content.textContent = "Loading…";
  dialog.showModal();
  loadThread(url);
});

dialog.addEventListener("input", ({ target }) => {
  if (target.name === "text") drafts.set(openPlace, target.value);
});
dialog.addEventListener("submit", (event) => {
  event.preventDefault();
  const body = new URLSearchParams(new FormData(event.target));
  loadThread(event.target.action, { method: "POST", body });
});
dialog.querySelector("[data-close]").addEventListener("click", () => dialog.close());
if (replies) setInterval(() => pollReplies().catch(() => {}), POLL_MS); // the next poll may work
