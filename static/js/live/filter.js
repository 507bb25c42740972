// @ts-check

/** @param {string} text */
const fold = (text) => text.normalize("NFD").replace(/\p{M}/gu, "").toLowerCase();

/**
 * Whether a row is in the chosen group, if any, and has every typed word, with or without accents.
 * @param {{groups?: string, words?: string}} row
 * @param {string} group
 * @param {string} typed
 */
export function matches({ groups = "", words = "" }, group, typed) {
  const isInGroup = !group || groups.split(" ").includes(group);
  return (
    isInGroup &&
    fold(typed)
      .split(/[\s,]+/)
      .every((word) => fold(words).includes(word))
  );
}
