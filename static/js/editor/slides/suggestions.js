// Asks the site for figures that fit the slides (lessons/search/figure_suggestions.py).
import { ask } from "../questions/site.js";

const BATCH = 6;
const SHOWN_MAX = 2; // under one slide
const found = new Map(); // by a slide's description

const keyOf = ({ lab, figure }) => `${lab} ${figure}`;

/** Calls `onFound` after each batch. Suggestions are optional, so a failure only ends them. */
export async function fetchSuggestions(editor, slides, signal, onFound) {
  const texts = [...new Set(slides.map(({ slide }) => slide.alt))].filter((alt) => !found.has(alt));
  while (texts.length) {
    const batch = texts.splice(0, BATCH);
    const answer = await ask(editor, "suggest", { texts: batch }, signal).catch(() => null);
    if (!answer) return;
    for (const [n, text] of batch.entries()) found.set(text, answer.figures[n]);
    onFound();
  }
}

/**
 * The figures for each slide's item. A figure is suggested once, preferably where it fits best, and
 * not if the lesson has it.
 */
export function assignSuggestions(items) {
  const labs = items.filter(({ kind }) => kind === "lab").map(({ block }) => block);
  const taken = new Set(labs.map(({ argument, options }) => `${argument} ${options.figure}`));
  const slides = items.filter(({ slide, isOut }) => slide && !isOut);
  const assigned = new Map(slides.map((item) => [item, []]));
  for (let rank = 0; rank < SHOWN_MAX; rank++)
    for (const item of slides) {
      const figure = found.get(item.slide.alt)?.[rank];
      if (!figure || taken.has(keyOf(figure))) continue;
      taken.add(keyOf(figure));
      assigned.get(item).push(figure);
    }
  return assigned;
}
