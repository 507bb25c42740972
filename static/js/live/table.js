// @ts-check
// Only rows that have changed are replaced, so a refresh keeps the focus and the scroll position.

/** @type {WeakMap<Element, string>} */
const sources = new WeakMap();

/**
 * @param {HTMLElement} body
 * @param {[number, string][]} rows Each row's id and HTML, in order.
 */
export function updateRows(body, rows) {
  const focused = body.querySelector("a:focus");
  rows.forEach(([id, html], place) => {
    const row = updateRow(document.getElementById(`seat-${id}`), html);
    if (body.children[place] !== row) body.insertBefore(row, body.children[place] ?? null);
  });
  while (body.children.length > rows.length) body.lastElementChild?.remove();
  if (focused) restoreFocus(focused);
}

/**
 * @param {Element | null} old
 * @param {string} html
 */
function updateRow(old, html) {
  if (old && sources.get(old) === html) return old;
  const template = document.createElement("template");
  template.innerHTML = html;
  const row = template.content.children[0];
  sources.set(row, html);
  old?.replaceWith(row);
  return row;
}

/**
 * Focuses what has taken the place of a row's link.
 * @param {Element} link
 */
export function restoreFocus(link) {
  const row = document.getElementById(link.closest("tr")?.id ?? "");
  const links = Array.from(row?.querySelectorAll("a") ?? []);
  const same = links.find((other) => other.getAttribute("href") === link.getAttribute("href"));
  (same ?? links.at(-1))?.focus({ preventScroll: true });
}
