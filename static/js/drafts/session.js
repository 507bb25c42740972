// The user for whom this page was made, their stored drafts, and whether they are still logged in.
import { askForLogin, loggedIn } from "../login.js";

export const ANSWER_MS = 20000;

/** From the template tag `draft_data`. */
export const page = JSON.parse(document.getElementById("draft-data").textContent);

export const token = () => document.querySelector("[name=csrfmiddlewaretoken]").value;

/** Resolves to "ok", "offline" or "login". Renews the forms' token, or asks for the login. */
export async function checkSession() {
  const headers = { Accept: "application/json" };
  const session = await fetch(page.sessionUrl, { headers, signal: AbortSignal.timeout(ANSWER_MS) })
    .then((reply) => (reply.ok ? reply.json() : null))
    .catch(() => null);
  if (!session) return "offline";
  if (session.user !== page.user) {
    askForLogin(page.loginUrl, "your text");
    return "login";
  }
  loggedIn(session.csrf);
  return "ok";
}

// The user may have logged in or out in another tab.
document.addEventListener("visibilitychange", () => document.hidden || checkSession());
