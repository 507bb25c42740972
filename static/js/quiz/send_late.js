// The page of an attempt whose time ran out. Answers that this browser still holds are sent now,
// because the site keeps them as late answers, which an instructor can accept.

import { post } from "../autosave.js";
import { LocalCopy } from "../local_copy.js";

const { user, attempt, url, csrf } = document.querySelector("[data-send-late]").dataset;

/** @param {LocalCopy} copy @returns {Promise<boolean>} whether the site has it now */
async function send(copy) {
  const held = copy.read();
  if (!held) return false;
  const slot = copy.key.split(":").at(-1);
  const body = new URLSearchParams(held.fields);
  body.set(`q${slot}-rev`, held.rev);
  const reply = await post(`${url}${slot}/draft/`, body, { headers: { "X-CSRFToken": csrf } });
  if (reply?.status !== 410) return false;
  copy.forget();
  return true;
}

const sent = await Promise.all(LocalCopy.under(user, attempt).map(send));
if (sent.includes(true)) location.reload();
