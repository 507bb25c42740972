// The requests of the editor and the recorder.

const WHY = {
  403: "You are logged out or may no longer edit lessons. Log in in another tab, and try again.",
  413: "This is too large to upload.",
};

const LINES = "application/x-ndjson";

/**
 * Gives the answer's JSON or text. Throws an Error whose message is for the user. If the site has
 * to convert a file, `onProgress(step)` hears how far it is, and aborting stops the conversion.
 */
export async function post(url, fields, csrf, signal, onProgress) {
  const body = fields instanceof FormData ? fields : new FormData();
  if (body !== fields) for (const [name, value] of Object.entries(fields)) body.set(name, value);
  const headers = { "X-CSRFToken": csrf, Accept: "application/json" };
  if (onProgress) headers.Accept += `, ${LINES}`;
  onProgress?.("Sending the file");
  const { status, answer } = await fetch(url, { method: "POST", body, headers, signal })
    .then((response) => read(response, onProgress))
    .catch((error) => {
      throw signal?.aborted ? error : new Error("The site cannot be reached. Try again.");
    });
  if (status < 300) return answer;
  const error = new Error(answer.text ?? WHY[status] ?? `The site answered ${status}.`);
  throw Object.assign(error, { status });
}

export function locateMedia(name) {
  return document.querySelector("[data-media-folder]").dataset.mediaFolder + name;
}

export function limitUpload(file, megabytesMax) {
  if (file.size > megabytesMax * 1024 * 1024)
    throw new Error(`A file may have up to ${megabytesMax} MB. Save a smaller copy.`);
}

async function read(response, onProgress) {
  const type = response.headers.get("Content-Type");
  if (type === LINES) return follow(response, onProgress);
  const answer = await (type?.includes("json") ? response.json() : response.text());
  return { status: response.status, answer };
}

/** Reads the lines that academy/web/conversions.py sends. */
async function follow(response, onProgress) {
  const reader = response.body.pipeThrough(new TextDecoderStream()).getReader();
  let unfinished = "";
  let last;
  for (let piece = await reader.read(); !piece.done; piece = await reader.read()) {
    const lines = piece.value.split("\n");
    lines[0] = unfinished + lines[0];
    unfinished = lines.pop();
    for (const line of lines) {
      last = JSON.parse(line);
      if (last.progress) onProgress(last.progress);
    }
  }
  const { status, body } = last;
  return { status, answer: body.startsWith("{") ? JSON.parse(body) : body };
}
