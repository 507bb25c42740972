// Words from a form's field as Markdown that shows exactly those words, and back.

/** On one line. */
export function escaped(words) {
  return words
    .replace(/\s+/g, " ")
    .trim()
    .replace(/[\\*_`[\]<${|]|~(?=~)|(?<=~)~/g, "\\$&")
    .replace(/^(\d+(?=[.)])|(?=[#>+:~=-]))/, "$1\\");
}

export function unescaped(markdown) {
  return markdown.replace(/\\([!-/:-@[-`{-~])/g, "$1");
}

export function link(words, address) {
  const safe = address.replace(/[\s()<>]/g, (one) => (one.trim() ? encoded(one) : "%20"));
  return `[${escaped(words)}](${safe})`;
}

/** A caption is Markdown inside a title, so its escapes need escaping. */
export function picture({ name, alt, caption }) {
  const title = escaped(caption).replace(/[\\"]/g, "\\$&");
  return `![${escaped(alt)}](media:${name}${title ? ` "${title}"` : ""})`;
}

const PICTURE = /^\s*!\[((?:\\.|[^\\\]])*)\]\(media:([^\s)]+)(?: "((?:\\.|[^\\"])*)")?\)\s*$/;

/** Of a line that is only a picture; else null. */
export function readPicture(line) {
  const [, alt, name, title = ""] = PICTURE.exec(line) ?? [];
  return name ? { name, alt: unescaped(alt), caption: unescaped(unescaped(title)) } : null;
}

const encoded = (sign) => `%${sign.charCodeAt(0).toString(16)}`;
