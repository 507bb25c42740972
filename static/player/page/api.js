// What the player asks of the site over HTTP: a new run, a copy, a link, a trial with other seeds.

const BUSY_TRIES_MAX = 10;

/**
 * Returns `send(url, body, {headers, signal}) -> answer`, a POST of JSON; rejects with words a
 * student can use. If the site was too busy to begin the request, it is sent again.
 */
export function sender(token) {
  return async function send(url, body = {}, options = {}, tries = 1) {
    const headers = {
      ...options.headers,
      "Content-Type": "application/json",
      "X-CSRFToken": cookie("csrftoken") ?? token,
      Accept: "application/json",
    };
    const response = await fetch(url, {
      method: "POST",
      headers,
      body: JSON.stringify(body),
      signal: options.signal,
      credentials: "same-origin",
    }).catch(() => null);
    if (!response)
      throw new Error(
        "The server cannot be reached, so nothing was done. Try again when you are online.",
      );
    const answer = await response.json().catch(() => ({}));
    if (answer.code === "busy" && response.status === 503 && tries < BUSY_TRIES_MAX) {
      const pause_ms = 1000 * Number(response.headers.get("Retry-After"));
      await new Promise((resolve) => setTimeout(resolve, pause_ms));
      return send(url, body, options, tries + 1);
    }
    if (answer.code === "login" && answer.url)
      document.dispatchEvent(new CustomEvent("login-needed", { detail: answer }));
    if ([401, 403, 404].includes(response.status)) dispatchEvent(new Event("session-lost"));
    if (!response.ok)
      throw new Error(
        answer.text ??
          `The server could not do this (${response.status}). Reload the page and try again.`,
        { cause: { ...answer, status: response.status } },
      );
    renewTokens(answer.csrf ?? cookie("csrftoken"));
    token = answer.csrf ?? token;
    return answer;
  };
}

/** The JSON at this address, or null where it cannot be had. */
export async function ask(url) {
  const response = await fetch(url, {
    headers: { Accept: "application/json" },
    credentials: "same-origin",
  }).catch(() => null);
  return response?.ok ? response.json().catch(() => null) : null;
}

/** A random (version 4) UUID; crypto.randomUUID is missing on plain http other than localhost. */
export function uuid() {
  const bytes = crypto.getRandomValues(new Uint8Array(16));
  bytes[6] = (bytes[6] & 0x0f) | 0x40;
  bytes[8] = (bytes[8] & 0x3f) | 0x80;
  const hex = Array.from(bytes, (byte) => byte.toString(16).padStart(2, "0")).join("");
  return hex.replace(/^(.{8})(.{4})(.{4})(.{4})(.{12})$/, "$1-$2-$3-$4-$5");
}

function cookie(name) {
  return document.cookie
    .split("; ")
    .find((one) => one.startsWith(`${name}=`))
    ?.slice(name.length + 1);
}

/**
 * A visitor who became a guest has a new token; forms that are already on the page would be refused
 * with the old one.
 */
function renewTokens(token) {
  if (!token) return;
  for (const input of document.querySelectorAll("input[name=csrfmiddlewaretoken]"))
    input.value = token;
}
