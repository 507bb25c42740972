// The form for a lesson's front matter. The site has parsed the YAML for its review, so the present
// values come from there, and only the keys that change are written.
import { el } from "../../player/dom.js";
import { matterEnd, proseRows, withKeys } from "./blocks.js";
import { field, openDialog, textInput } from "./dialog.js";
import { escaped, unescaped } from "./markup.js";
import { select } from "./questions/controls.js";

const oneLine = ({ value }) => value.replace(/\s+/g, " ").trim();

export async function settingsDialog(editor) {
  const outline = await editor.currentOutline();
  if (!outline) return;
  const { matter, headings, anchors } = outline;
  const sections = headings.filter(({ level }) => level === 2).map(({ id, text }) => [id, text]);
  const isSection = (id) => sections.some(([one]) => one === id);
  const start = (id) =>
    select([["", "This lesson has none"], ...sections.slice(1)], isSection(id) ? id : "", () => {});
  const title = textInput({ value: matter.title, required: true, maxlength: 200 });
  const lead = el("textarea", { rows: 3, maxlength: 400 }, matter.lead);
  const [review, optional] = [start(matter.review), start(matter.optional)];
  const unlinked = textInput({ value: matter.unlinked.join(", ") });
  const pages = matter.pages.filter(([id]) => isSection(id));
  const groups = matter.groups.filter(([id]) => outline.pages.some((page) => page.id === id));
  const moved = matter.moved.filter(([, to]) => to[0] !== "#" || anchors.includes(to.slice(1)));
  const lost = [
    ...matter.pages.filter((one) => !pages.includes(one)).map(([, name]) => `the page “${name}”`),
    ...matter.groups
      .filter((one) => !groups.includes(one))
      .map(([, name]) => `the group “${name}”`),
    ...(moved.length < matter.moved.length ? ["the forwarding of old links"] : []),
  ];
  const dialog = openDialog({
    title: "Lesson settings",
    action: "Save",
    body: [
      lost.length
        ? el(
            "p",
            { class: "draft-notice" },
            `A heading was deleted, so saving removes ${lost.join(" and ")}.`,
          )
        : "",
      field("Title", title),
      field("Summary", lead, "One or two sentences, shown under the title and in the course."),
      field(
        "The review begins at",
        review,
        "It looks back on the lesson, and has a page of its own.",
      ),
      field("The optional reading begins at", optional, "Readers finish the lesson without it."),
      field(
        "Words that are not linked",
        unlinked,
        "Optional, separated by commas. Other names of concepts link to their definitions.",
      ),
    ],
    submit() {
      if (!oneLine(title)) throw new Error("Enter a title.");
      if (optional.value && optional.selectedIndex <= review.selectedIndex)
        throw new Error("The optional reading must begin after the review.");
      const values = {
        title: oneLine(title),
        lead: oneLine(lead),
        review: review.value,
        optional: optional.value,
        unlinked: unlinked.value
          .split(",")
          .map((word) => word.trim())
          .filter(Boolean),
        pages,
        groups,
        moved,
      };
      const isChanged = ([key, value]) => JSON.stringify(value) !== JSON.stringify(matter[key]);
      const lines = withTitle(editor.lines, matter.title, values.title);
      editor.rewrite(withKeys(lines, Object.entries(values).filter(isChanged)).join("\n"), 0);
    },
  });
  editor.unfinished.keep(dialog, { form: "matter" });
}

/** A first heading that says more than the title was written on purpose, and stays. */
function withTitle(lines, old, title) {
  const row = [...proseRows(lines)].find((one) => lines[one].startsWith("# "));
  if (row === undefined) return lines.toSpliced(matterEnd(lines) + 1, 0, `# ${escaped(title)}`, "");
  const follows = old !== title && unescaped(lines[row]) === `# ${old}`;
  return follows ? lines.with(row, `# ${escaped(title)}`) : lines;
}
