// A slide's paragraph of Markdown, which has one picture for each step (lessons/content/media.py).
import { picture, readPicture } from "../markup.js";

const NAME = /^slide-(with-notes-)?[0-9a-f]{16}\.webp$/;
const TITLE_MAX = 80;
// "Solution: a quorum" is an ordinary title, so one such word is not enough.
const PRIVATE_TITLE = new RegExp(
  "^(answers|solutions)$|\\b(exam|quiz|homework|exercise|model|sample) (answer|solution)|answer key" +
    "|\\b(staff|instructors?|teachers?|TAs?) only|do not (show|share|distribute)",
  "i",
);

/** {steps, name, alt, title, hasNotes, seemsPrivate} of its last step; or null. */
export function readSlide(source = "") {
  const steps = source.split("\n").map(readPicture);
  if (!steps.every((step) => NAME.test(step?.name))) return null;
  const { name, alt } = steps.at(-1);
  const title = alt.split(/(?<=\D[.?!]|\d\d\.|\s\d\.) /)[0].replace(/\.$/, "");
  const hasNotes = steps.some((step) => NAME.exec(step.name)[1]);
  const seemsPrivate = PRIVATE_TITLE.test(title);
  return { steps, name, alt, hasNotes, seemsPrivate, title: shorten(title) };
}

function shorten(title) {
  return title.length > TITLE_MAX ? `${title.slice(0, TITLE_MAX).replace(/\s+\S*$/, "")}…` : title;
}

/** A paragraph for each step. Until now, an earlier step had only the words that it added. */
export function separateSteps({ steps }) {
  let words = "";
  return steps.map((step, n) => {
    const isWhole = n === steps.length - 1 || step.alt.startsWith(words);
    words = isWhole ? step.alt : `${words} ${step.alt}`;
    return picture({ ...step, alt: words });
  });
}
