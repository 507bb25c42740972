// The toolbar above the source, with its keyboard shortcuts and the insert menu.
import { el, svg } from "../../player/dom.js";
import { continueList, emphasise, markLines } from "./formatting.js";

const GROUPS = ["Pictures and files", "Labs", "Questions", "Text"];
const CONTROL = /Mac|iP/.test(navigator.platform) ? "⌘" : "Ctrl+";
const ICONS = {
  Undo: "M9 6 4 11l5 5M4 11h10a5 5 0 0 1 5 5v2",
  Redo: "m15 6 5 5-5 5M20 11H10a5 5 0 0 0-5 5v2",
  Bold: "M7 5h6a3.3 3.3 0 0 1 0 6.6H7zM7 11.6h7a3.7 3.7 0 0 1 0 7.4H7z",
  Italic: "M10 5h8M6 19h8M14 5l-4 14",
  Code: "m8 7-5 5 5 5M16 7l5 5-5 5",
  "Bulleted list": "M4 6h1M4 12h1M4 18h1M9 6h11M9 12h11M9 18h11",
  "Numbered list": "M4 5l1.5-1v6M3.5 14.5a1.7 1.7 0 1 1 2.8 1.8L3.5 20H7M11 7h9M11 17h9",
  Quotation: "M5 5v14M10 8h10M10 12h10M10 16h6",
  Link: "M10 14a4 4 0 0 0 5.7 0l3-3A4 4 0 0 0 13 5.3L12 6.3M14 10a4 4 0 0 0-5.7 0l-3 3a4 4 0 0 0 5.7 5.7l1-1",
  Picture: "M4 5h16v14H4zM4 16l5-5 4 4 2-2 5 5M15.5 9h.1",
};

/** Comes after the other tools, whose entries it shows. */
export function addToolbar(editor) {
  const inText = (run) => () => {
    if (editor.inMatter || editor.cards?.coveredCards().length)
      return editor.tellUntilChanged("Click into the lesson's text first.");
    editor.cards?.spareHiddenText();
    return run();
  };
  const entry = (title) => () => editor.runEntry(title);
  const lines = (mark) => inText(() => markLines(editor, mark));
  const words = (mark) => inText(() => emphasise(editor, mark));
  const groups = [
    [
      { title: "Undo", run: () => editor.source.undo() },
      { title: "Redo", run: () => editor.source.redo() },
    ],
    [
      { title: "Heading", run: lines("## ") },
      { title: "Subheading", run: lines("### ") },
      { title: "New page", run: entry("Start a page here…") },
    ],
    [
      { title: "Bold", key: "b", run: words("**") },
      { title: "Italic", key: "i", run: words("*") },
      { title: "Code", key: "e", run: words("`") },
    ],
    [
      { title: "Bulleted list", run: lines("- ") },
      { title: "Numbered list", run: lines("1. ") },
      { title: "Quotation", run: lines("> ") },
    ],
    [
      { title: "Link", key: "k", run: inText(entry("Link…")) },
      { title: "Picture", run: entry("Picture…") },
    ],
    [
      { title: "Figure", run: entry("Figure…") },
      { title: "Question", run: entry("Question…") },
    ],
  ];
  const bar = editor.form.querySelector(".editor-toolbar");
  bar.append(...groups.map((tools) => el("div", {}, ...tools.map(toolButton))), insertMenu(editor));
  bar.hidden = false;
  listenToKeys(editor, groups.flat());
}

function toolButton({ title, key, run }) {
  const tip = key ? `${title} (${CONTROL}${key.toUpperCase()})` : title;
  const face = ICONS[title]
    ? svg("svg", { viewBox: "0 0 24 24", "aria-hidden": "true" }, svg("path", { d: ICONS[title] }))
    : title;
  return el("button", { type: "button", title: tip, "aria-label": title, onclick: run }, face);
}

function insertMenu(editor) {
  const item = ({ title, help, run }) => {
    const onclick = () => {
      menu.hidePopover();
      run();
    };
    const attributes = { type: "button", "aria-label": title, "aria-description": help, onclick };
    return el("button", attributes, el("b", {}, title), el("span", {}, help));
  };
  const section = (name) => {
    const items = editor.entries.filter(({ group }) => group === name).map(item);
    return items.length ? el("section", {}, el("h3", {}, name), ...items) : null;
  };
  const names = new Set([...GROUPS, ...editor.entries.map(({ group }) => group).filter(Boolean)]);
  const attributes = { id: "editor-menu", class: "editor-menu", popover: true };
  const menu = el("div", attributes, ...[...names].map(section));
  const opener = { type: "button", class: "editor-insert", popovertarget: menu.id };
  menu.addEventListener("beforetoggle", () => {
    const { bottom, left } = menu.closest(".editor-toolbar").getBoundingClientRect();
    menu.style.setProperty("--top", `${Math.max(0, bottom)}px`);
    menu.style.setProperty("--left", `${left}px`);
  });
  return el("div", {}, el("button", opener, "Insert"), menu);
}

function listenToKeys(editor, tools) {
  const shortcuts = [...tools, { key: "s", run: () => editor.draft.flush() }];
  const taken = (event) => {
    if (event.altKey || event.shiftKey || event.isComposing) return false;
    if (!event.ctrlKey && !event.metaKey)
      return event.key === "Enter" && editor.source.isTyping && continueList(editor);
    const tool = shortcuts.find(({ key }) => key === event.key);
    if (!tool || event.metaKey !== (CONTROL === "⌘")) return false;
    tool.run();
    return true;
  };
  editor.source.element.addEventListener(
    "keydown",
    (event) => {
      if (!taken(event)) return;
      event.preventDefault();
      event.stopPropagation();
    },
    { capture: true },
  );
}
