// @ts-check
// Has the site parse the Markdown of fields (lessons/authoring/page_editor/fields.py). The fields of
// one form share a request.
import { token } from "../../drafts/session.js";
import { post } from "../post.js";

/**
 * @typedef {{text: string, is_line?: boolean, in_question?: boolean, is_pasted?: boolean}} Request
 * @typedef {{text: string, blocks: any[], html: Record<string, string>}} Reading
 */

const BATCH_MAX = 200; // as on the site

/** The HTML of formulas, pictures and diagrams, by their source. @type {Map<string, string>} */
export const drawings = new Map();
/** @type {{requests: Request[], answer: Promise<{readings: Reading[]}>} | null} */
let batch = null;

function startBatch() {
  /** @type {Request[]} */
  const requests = [];
  const answer = Promise.resolve().then(() => {
    batch = null;
    const url = document.getElementById("question-tools")?.dataset.fields;
    return post(url, { fields: JSON.stringify(requests) }, token());
  });
  return { requests, answer };
}

/** @param {Request} request */
export async function readField(request) {
  if (!batch || batch.requests.length === BATCH_MAX) batch = startBatch();
  const index = batch.requests.push(request) - 1;
  const reading = (await batch.answer).readings[index];
  for (const [source, html] of Object.entries(reading.html)) drawings.set(source, html);
  return reading;
}
