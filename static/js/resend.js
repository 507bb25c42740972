// @ts-check
// Sends a save again while it gets no reply. Nobody is told when a host vanishes, so a request to it
// hangs for minutes, and the copy may reach another host.
//
// The first request stays open, because on a site that is only busy it has the better place and the
// earlier arrival. Each copy replaces the one before, because a browser has only six connections.
// The site must recognise a copy, and must not let it replace a later save.

const SILENCE_MS = [5000, 10_000, 20_000, 40_000]; // before each copy; the last one repeats

/**
 * Settles as the first of the requests does.
 * @template Outcome
 * @param {(signal?: AbortSignal) => Promise<Outcome>} send gets a signal only for a copy
 * @param {() => boolean} [isWanted] false once a later save has taken this one's place
 * @returns {Promise<Outcome>}
 */
export async function resendUntilReply(send, isWanted = () => true) {
  const first = send();
  for (let copies = 0; ; copies++) {
    const copy = new AbortController();
    const requests = copies && isWanted() ? [first, send(copy.signal)] : [first];
    const pause_ms = SILENCE_MS[Math.min(copies, SILENCE_MS.length - 1)];
    let timer;
    /** @type {Promise<null>} */
    const silence = new Promise((resolve) => {
      timer = setTimeout(resolve, pause_ms * (0.75 + Math.random() / 2), null);
    });
    try {
      const replies = requests.map(async (request) => ({ outcome: await request }));
      const reply = await Promise.race([...replies, silence]);
      if (reply) return reply.outcome;
    } finally {
      clearTimeout(timer);
      copy.abort();
    }
  }
}
