// The button beside each error and warning. It corrects the text where the site names a remedy
// (lessons/content/problems.py), and otherwise opens the form of the part that has the problem.
import { button, el } from "../../player/dom.js";
import { HEADING_ID, proseRows, withKeys } from "./blocks.js";
import { field, openDialog, select } from "./dialog.js";
import { followLines, readFinding } from "./findings.js";
import { nounOf } from "./kinds.js";
import { linksIn, MISSING_PICTURE } from "./markup.js";
import { selectWithin } from "./page/parts.js";
import { convertLines } from "./pasting.js";

const INVISIBLE = /[\u00ad\u200b\u2060\u{e0000}-\u{e007f}]/gu;

const changeLine = (change) => (editor, row, argument) =>
  editor.rewrite(editor.lines.with(row, change(editor.lines[row], argument)).join("\n"), row);

/** By name: [label, (editor, row, argument) => …]. */
const REMEDIES = {
  https: ["Use https", changeLine((line) => line.replace(/(?<=\]\(|<)http:/g, "https:"))],
  invisible: ["Remove it", changeLine((line) => line.replace(INVISIBLE, ""))],
  level: ["Correct the level", changeLine((line, n) => line.replace(/^#+/, "#".repeat(n)))],
  layout: ["Convert it", convertLines],
  divide: ["Split the page", dividePage],
  rename: ["Make it a separate one", rename],
  anchor: ["Choose the heading…", chooseHeading],
  picture: ["Choose the picture…", choosePicture],
  feedback: ["Add feedback…", (editor) => editor.openForm(editor.blockAt("question"))],
  concept: ["Remove the concept", removeConcept],
};

/** {label, run} for a finding of the review, or null if there is only the text to correct. */
export function remedyFor(editor, finding) {
  const row = finding.line - 1;
  const [name, argument] = finding.remedy.split(":");
  const part = partWith(editor, finding);
  const at = (run) => () => {
    editor.source.goTo(finding.line);
    return run();
  };
  if (name in REMEDIES) {
    const [label, run] = REMEDIES[name];
    return { label, run: at(() => run(editor, row, argument)) };
  }
  if (!part) return null;
  const label = editor.forms.has(part.kind) ? `Edit the ${nounOf(part)}…` : "Show the source";
  return { label, run: at(() => openPart(editor, part)) };
}

/** On the page, a link or a formula is edited at the cursor. */
function openPart(editor, part) {
  if (!editor.surface || !["link", "formula"].includes(part.kind)) return editor.openForm(part);
  const isIt = ({ marks, attrs }) =>
    part.source
      ? attrs.source === part.source
      : marks.some((mark) => mark.attrs.href === part.address);
  selectWithin(editor.surface, (node) => (isIt(node) ? 0 : -1));
  return editor.partAt() && editor.openForm(editor.partAt());
}

function choosePicture(editor, row) {
  const { surface, source, lines } = editor;
  if (surface) selectWithin(surface, ({ text = "" }) => text.search(MISSING_PICTURE));
  else source.select(editor.offsetOf(row) + lines[row].search(MISSING_PICTURE));
  return editor.partAt() && editor.openForm(editor.partAt());
}

/** In prose, that is the link which the problem names. */
function partWith(editor, { line, words }) {
  const text = editor.lines[line - 1];
  if (text === undefined) return null;
  const isNamed = ({ address }) =>
    address
      .split(/[:#?]/)
      .slice(1)
      .some((piece) => piece && words.includes(piece));
  const link = linksIn(text).find(isNamed);
  const part = editor.findInSource(line - 1, link ? link.wordsEnd : -1);
  const span = editor.surface?.spans.findLast(({ first }) => first < line);
  if (!span) return part;
  const { node, first, last } = span;
  if (node.type.name === "embed")
    return part ?? { kind: node.attrs.kind, first, last, text: span.text };
  return link ? { kind: "link", ...link } : findFormula(node, words);
}

function findFormula(block, words) {
  const sources = [];
  const collect = ({ type, attrs }) =>
    void (type.name.startsWith("formula") && sources.push(attrs.source));
  collect(block);
  block.descendants(collect);
  const letters = (text) => text.replace(/[\\$\s]/g, "");
  const named = sources.filter((one) => letters(words).includes(letters(one).slice(0, 20)));
  const [source = sources[0]] = named.sort((a, b) => b.length - a.length);
  return source && /formula/i.test(words) ? { kind: "formula", source } : null;
}

/** Gives every list of problems its buttons, in the preview and above the editor. */
export function addRemedies(editor) {
  const { review, source } = editor;
  const checked = editor.value;
  const namePlace = (line) => {
    const { surface } = editor;
    const page = surface.findPage(surface.spans.findLast(({ first }) => first < line));
    return surface.manuscript?.pages[page]?.title || "The lesson";
  };
  const decorate = (root, text) => {
    for (const link of root?.querySelectorAll("li[data-words] > a[data-line]") ?? []) {
      const find = () => followLines([readFinding(link)], text, editor.value)[0];
      const finding = find();
      link.textContent = editor.surface ? namePlace(finding?.line) : `line ${link.dataset.line}`;
      const [full, plain = full.insertAdjacentElement("afterend", el("span"))] =
        link.parentElement.querySelectorAll(":scope > span");
      full.hidden = Boolean(editor.surface);
      plain.textContent = full.hidden ? link.parentElement.dataset.words : "";
      link.parentElement.querySelector(".finding-remedy")?.remove();
      const remedy = finding && remedyFor(editor, finding);
      const run = () => find() && remedyFor(editor, find())?.run();
      if (remedy) link.parentElement.append(button(remedy.label, run, "finding-remedy"));
    }
  };
  const update = () => {
    const { preview } = editor;
    // Once the text has changed, the findings beside the blocks take the place of the old verdict.
    if (editor.surface && editor.value !== checked)
      document.querySelector("#checked:not(:has([data-waits-for]))")?.remove();
    decorate(document, checked);
    if (editor.surface) return;
    // The frame has its findings before it has finished loading.
    if (preview.showing !== undefined) decorate(preview.main?.ownerDocument, preview.showing);
    source.text.mark(review.findings);
  };
  review.addEventListener("reviewed", update);
  source.addEventListener("switched", update);
  update();
}

/** Suggests the heading, or else the paragraph, that is nearest to the middle of the page. */
async function dividePage(editor, row) {
  const outline = await editor.currentOutline();
  if (!outline) return undefined;
  const { lines } = editor;
  const first = Math.max(row, (outline.headings[0]?.line ?? 1) - 1);
  const isNext = ({ id, line }) => line - 1 > first && outline.pages.some((page) => page.id === id);
  const end = (outline.headings.find(isNext)?.line ?? lines.length) - 1;
  const starts = [...proseRows(lines)].filter(
    (n) => first + 2 < n && n < end && lines[n].trim() && !lines[n - 1].trim(),
  );
  const headings = starts.filter((n) => /^#{2,3} /.test(lines[n]));
  const distance = (n) => Math.abs(n - (first + end) / 2);
  const [best] = (headings.length ? headings : starts).sort((a, b) => distance(a) - distance(b));
  if (best === undefined)
    return editor.tell("Click where the next page should begin, and choose Insert, Page break.");
  editor.source.goTo(best + 1);
  return editor.runEntry("Page break");
}

/** For a copy. Answers are stored under ids for ever, so the new id is random instead of the next. */
function rename(editor, row) {
  const { lines } = editor;
  const block = editor.blockAt();
  if (!block)
    return editor.rewrite(lines.with(row, lines[row].replace(HEADING_ID, "")).join("\n"), row);
  const fresh = (name) => `${name.slice(0, 33)}-${Math.random().toString(36).slice(2, 8)}`;
  const blocks = editor.blocks();
  const change = (n, old, name) =>
    lines.splice(n, 1, lines[n].replace(new RegExp(`${old}\\s*$`), name));
  if (block.kind === "lab") {
    const [old, name] = [block.options.name, fresh(block.options.name)];
    change(
      lines.findIndex((line, n) => n > block.first && /^\s*:name:/.test(line)),
      old,
      name,
    );
    const next = blocks.find(({ first }) => first > block.last);
    if (next?.kind === "guide" && next.argument === old) {
      change(next.first, old, name);
      for (let n = next.first; n < next.last; n++)
        lines[n] = lines[n].replace(new RegExp(`(?<=\\(lab:)${old}(?=[#?)])`, "g"), name);
    }
  } else {
    const inside = blocks.filter(({ first }) => block.first <= first && first <= block.last);
    const isCopied = (one) =>
      editor.review.findings.some(
        ({ line, remedy }) => line === one.first + 1 && remedy === "rename",
      );
    for (const one of inside.filter((one) => one.first === block.first || isCopied(one)))
      change(one.first, one.argument, fresh(one.argument));
  }
  return editor.rewrite(lines.join("\n"), row);
}

/** Other lessons link to a heading that was reworded or deleted. */
async function chooseHeading(editor, _, anchor) {
  const outline = await editor.currentOutline();
  if (!outline) return;
  const { headings, matter } = outline;
  const heading = select(headings.map(({ id, text }) => ({ name: id, title: text })));
  openDialog({
    title: "Keep the links to this lesson working",
    action: "Save",
    body: [field("The links lead to", heading, `They led to “${anchor.replaceAll("-", " ")}”.`)],
    submit() {
      const { id, line } = headings[heading.selectedIndex];
      const { lines } = editor;
      // The heading takes the old id, because concepts need a heading. Links to its own id follow.
      lines[line - 1] = `${lines[line - 1].replace(HEADING_ID, "")} {#${anchor}}`;
      const renamed = (one) => (one === id ? anchor : one);
      const isKnown = HEADING_ID.test(editor.lines[line - 1]);
      const moved = matter.moved.map(([old, to]) => [old, to === `#${id}` ? `#${anchor}` : to]);
      const values = {
        pages: matter.pages
          .filter(([one]) => one !== anchor || !matter.pages.some(([other]) => other === id))
          .map(([one, title]) => [renamed(one), title]),
        groups: matter.groups.map(([one, title]) => [renamed(one), title]),
        review: renamed(matter.review),
        optional: renamed(matter.optional),
        moved: isKnown ? [...moved, [id, `#${anchor}`]] : moved,
      };
      const isChanged = ([key, value]) => JSON.stringify(value) !== JSON.stringify(matter[key]);
      const changed = withKeys(lines, Object.entries(values).filter(isChanged));
      editor.rewrite(
        changed.join("\n").replaceAll(`](#${id})`, `](#${anchor})`),
        line - 1 + changed.length - lines.length,
      );
    },
  });
}

async function removeConcept(editor, _, slug) {
  const outline = await editor.currentOutline();
  const concepts = outline?.matter.concepts.filter((one) => one !== slug);
  if (concepts) editor.rewrite(withKeys(editor.lines, [["concepts", concepts]]).join("\n"), 0);
}
