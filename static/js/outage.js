// @ts-check
// Names the reason why the site could not take a request.

export const DISK_FULL_STATUS = 507;
export const DISK_FULL =
  "The site's disk is full, so nothing was saved. Tell the people who run the site.";

let isDiskFull = false;

/** @param {number} status of the reply to a save, or 0 if there was none */
export function recordSaveStatus(status) {
  isDiskFull = status === DISK_FULL_STATUS;
}

/** Why the last save failed, as a sentence without its full stop. */
export function describeOutage() {
  return isDiskFull ? "The site's disk is full" : "The site is not responding";
}
