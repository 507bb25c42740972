// An attempt's page while the student works on it: the answers are saved as they change, the clock
// follows the site's, and a submission survives an outage.

import { LocalCopy } from "../local_copy.js";
import { Answers } from "./answers.js";
import { startCountdown } from "./countdown.js";
import { Submission } from "./submission.js";

const LAST_SAVE_MS = 3000;

const form = document.querySelector("form#attempt");
const answers = new Answers(form, () => clock.ask());
const clock = startCountdown(document.querySelector("[data-clock]"), async (state) => {
  form.inert = state !== "running";
  answers.tell();
  await Promise.race([answers.flush(), new Promise((done) => setTimeout(done, LAST_SAVE_MS))]);
  if (state === "over" && !answers.isSubmitting) answers.open(location.pathname);
});
new Submission(answers, document.querySelector("[data-submitting]"), () => clock.isSiteUp());
answers.start();

addEventListener("pageshow", (event) => {
  // the Back button shows an old page, whose revisions are stale
  if (event.persisted) location.reload();
});

LocalCopy.sweep();
