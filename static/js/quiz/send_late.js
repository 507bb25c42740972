// The page of an attempt whose time ran out, or that moved to another device. Answers that this
// browser still holds are sent now, because the site keeps them for an instructor to accept.

import { post } from "../autosave.js";
import { LocalCopy } from "../local_copy.js";
import { resendUntilReply } from "../resend.js";

const { user, attempt, url, csrf } = document.querySelector("[data-send-late]").dataset;

const copies = LocalCopy.under(user, attempt).filter((copy) => copy.read());
const fields = copies.map((copy) => {
  const held = copy.read();
  return `${held.fields}&q${copy.key.split(":").at(-1)}-rev=${encodeURIComponent(held.rev)}`;
});
const body = new URLSearchParams(fields.join("&"));
const send = (signal) => post(url, body, { headers: { "X-CSRFToken": csrf }, signal });
const reply = copies.length ? await resendUntilReply(send) : null;
if (reply?.ok) {
  for (const copy of copies) copy.forget();
  location.reload();
}
