// @ts-check
// How long an attempt's page waits for an update before it fetches the clock itself. A working
// socket brings one sooner, until the time is up (academy/quizzes/pages/clock_socket.py).

const CALM_MS = 90_000;
export const ALERT_MS = 10_000;
const URGENT_MS = 5000;
const NEAR_MS = 120_000; // before the deadline

/**
 * @param {{left_ms: number, hasSocket: boolean, hasFailed: boolean}} page
 * @returns {number} milliseconds
 */
export function choosePollInterval({ left_ms, hasSocket, hasFailed }) {
  if (hasFailed || left_ms <= 0) return URGENT_MS;
  if (!hasSocket) return ALERT_MS;
  return Math.max(ALERT_MS, Math.min(CALM_MS, left_ms - NEAR_MS));
}
