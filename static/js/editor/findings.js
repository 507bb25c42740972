// Errors and warnings, as the site lists them (templates/admin/lessons/parts/problems.html).

/** {line, type, remedy, text, words} from a problem's link. `words` is `text` without markup. */
export function readFinding(link) {
  const item = link.closest("li");
  return {
    line: Number(link.dataset.line),
    type: link.closest("details") ? "warning" : "error",
    remedy: item.dataset.remedy ?? "",
    words: item.dataset.words,
    text: item.querySelector("span").textContent.trim(),
  };
}

/** The same from a problem in JSON (lessons/content/problems.py). */
export function describeProblem({ line, remedy, words, is_pending }, type) {
  return { id: `${line} ${words}`, line, type, remedy, words, text: words, isPending: is_pending };
}

/**
 * `items` have a `line` of the text `old`. Gives them with their lines in the text `now`, without
 * those whose lines are gone, so that they stay in place until the site has read the new text.
 */
export function followLines(items, old, now) {
  if (old === now || !items.length) return items;
  const [before, after] = [old.split("\n"), now.split("\n")];
  const most = Math.min(before.length, after.length);
  let [head, tail] = [0, 0];
  while (head < most && before[head] === after[head]) head++;
  while (head + tail < most && before.at(-1 - tail) === after.at(-1 - tail)) tail++;
  const follow = (row) => {
    if (row < head) return row;
    if (row >= before.length - tail) return row + after.length - before.length;
    const moved = after.slice(head, after.length - tail).indexOf(before[row]);
    if (moved >= 0) return head + moved;
    return before.length === after.length ? row : -1; // reworded, or gone
  };
  return items
    .map((one) => ({ ...one, line: follow(one.line - 1) + 1 }))
    .filter(({ line }) => line);
}
