// The settings of a quiz: its title, whether it is an exam, and how many questions a pool gives.
import { el } from "../../../player/dom.js";
import { field, openDialog } from "../dialog.js";
import { escapeProducts, select, text, unescapeProducts } from "./controls.js";

export const USES = [
  ["", "Practice: every reader can take it"],
  ["true", "Exam: only classes that set it can see it"],
];

/** The fields for the title and the use of a quiz. They edit `options` in place. */
export function quizFields(options) {
  const set = (name) => (value) => Object.assign(options, { [name]: value });
  const isExam = "exam" in options && !/^(false|no)$/i.test(options.exam);
  const setUse = (value) => {
    if (value) options.exam = value;
    else delete options.exam; // an empty `:exam:` means an exam
  };
  setUse(isExam ? "true" : "");
  return [
    field(
      "Title of the quiz",
      text(unescapeProducts(options.title ?? ""), (typed) => set("title")(escapeProducts(typed))),
    ),
    field("Use", select(USES, options.exam ?? "", setUse)),
  ];
}

function bankFields(options) {
  const input = (name) =>
    text(options[name] ?? "", (typed) => Object.assign(options, { [name]: typed }));
  return [
    field("Also ask from the bank", input("ask"), "Ids, with commas between them."),
    field("Also draw from the bank", input("draw"), "For example: 2 concept=majority type=numeric"),
  ];
}

export function optionLines(options) {
  const given = Object.entries(options).filter(([, value]) => value.trim());
  return given.map(([name, value]) => `:${name}: ${value.trim()}`);
}

export function editQuiz(editor, block) {
  const options = { ...block.options };
  const inside = editor.blocks().filter((one) => one.parent?.first === block.first);
  const pools = inside.map((one) => one.options.pool).filter(Boolean);
  const picked = (options.pick ?? "").split(",").map((one) => one.replace(/\s/g, "").split("="));
  const picks = [...new Set(pools)].map((pool) => {
    const size = pools.filter((one) => one === pool).length;
    const value = Object.fromEntries(picked)[pool] ?? 1;
    const input = el("input", { type: "number", min: 1, max: Math.max(size - 1, 1), value });
    const label = `Questions to draw from the pool “${pool}”`;
    return { pool, input, row: field(label, input, `It has ${size}, and must keep one back.`) };
  });
  const dialog = openDialog({
    title: "Edit the quiz",
    action: "Save",
    body: [...quizFields(options), ...picks.map(({ row }) => row), ...bankFields(options)],
    submit() {
      options.pick = picks.map(({ pool, input }) => `${pool}=${input.value}`).join(", ");
      const [fence, ...lines] = block.text.split("\n");
      const body = lines.slice(lines.findIndex((line) => !/^\s*:[a-z][\w-]*:/.test(line)));
      editor.replace(block, [fence, ...optionLines(options), ...body].join("\n"));
    },
  });
  editor.unfinished.keep(dialog, { form: "quiz", block });
}
