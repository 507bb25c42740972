// @ts-check

import { DISK_FULL, DISK_FULL_STATUS } from "../outage.js";

const TIMEOUT_MS = 30000;
const OFFLINE = "The site is not responding. Check your connection.";
const REFUSED = "Your session has ended, or this is no longer available. Reload the page.";

/**
 * Resolves to the site's JSON, also for a form with errors. Rejects with words for the user.
 * @param {string} url
 * @param {RequestInit} [options]
 */
export async function fetchJson(url, options = {}) {
  const response = await fetch(url, {
    ...options,
    headers: { Accept: "application/json" },
    redirect: "manual",
    signal: AbortSignal.timeout(TIMEOUT_MS),
  }).catch(() => null);
  if (response?.status === DISK_FULL_STATUS) throw new Error(DISK_FULL);
  if (!response || response.status >= 500) throw new Error(OFFLINE);
  if (![200, 422].includes(response.status)) throw new Error(REFUSED);
  return response.json().catch(() => Promise.reject(new Error(OFFLINE)));
}
