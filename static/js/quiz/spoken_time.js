// @ts-check
// The time left in words. A screen reader reads "59:00" as a time of day.

/** @param {number} count @param {string} unit */
const formatCount = (count, unit) => (count ? `${count} ${unit}${count === 1 ? "" : "s"}` : "");

/** @param {number} seconds */
export function spellTimeLeft(seconds) {
  const parts = [
    formatCount(Math.floor(seconds / 3600), "hour"),
    formatCount(Math.floor(seconds / 60) % 60, "minute"),
    formatCount(seconds % 60, "second"),
  ];
  return `${parts.filter(Boolean).join(" ") || "No time"} left.`;
}

/**
 * Rounds down, to minutes and at last to tens of seconds, so that the text seldom changes.
 * @param {number} seconds
 */
export function spellRoundedTimeLeft(seconds) {
  if (seconds > 0 && seconds < 10) return "Less than 10 seconds left.";
  return spellTimeLeft(seconds - (seconds % (seconds < 60 ? 10 : 60)));
}
