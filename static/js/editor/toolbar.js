// The toolbar above the text, with its keyboard shortcuts and the insert menu.
import { el, isForInputMethod, setText } from "../../player/dom.js";
import { continueList, emphasise, markLines } from "./formatting.js";
import { ICONS, iconButton } from "./icons.js";
import { openMenu, walkByArrows } from "./menu.js";

const CONTROL = /Mac|iP/.test(navigator.platform) ? "⌘" : "Ctrl+";
const STYLES = ["Text", "Heading", "Subheading"];

/** By title: the mark in the source, and on the page the command, its node and its attributes. */
const FORMATS = {
  Text: ["", "setParagraph", "paragraph"],
  Heading: ["## ", "setHeading", "heading", { level: 2 }],
  Subheading: ["### ", "setHeading", "heading", { level: 3 }],
  Bold: ["**", "toggleBold", "bold"],
  Italic: ["*", "toggleItalic", "italic"],
  Code: ["`", "toggleCode", "code"],
  "Bulleted list": ["- ", "toggleBulletList", "bulletList"],
  "Numbered list": ["1. ", "toggleOrderedList", "orderedList"],
  Quotation: ["> ", "toggleBlockquote", "blockquote"],
};

export function applyFormat(editor, title) {
  const [mark, command, , attributes] = FORMATS[title];
  const { surface } = editor;
  if (editor.isOutsideText) return editor.tellUntilChanged("Click into the lesson's text first.");
  if (!surface) return (/\S$/.test(mark) ? emphasise : markLines)(editor, mark);
  surface.tiptap.commands[command](attributes);
  return surface.focus();
}

/** Comes after the other tools, whose entries it shows. */
export function addToolbar(editor) {
  const entry = (title, key) => ({ title, key, run: () => editor.runEntry(`${title}…`) });
  const format = (title, key) => ({ title, key, run: () => applyFormat(editor, title) });
  const styles = STYLES.map((title) => [title, format(title).run]);
  const groups = [
    [
      { title: "Undo", run: () => editor.source.undo() },
      { title: "Redo", run: () => editor.source.redo() },
    ],
    [{ title: "Style", run: ({ currentTarget }) => openMenu(currentTarget, styles) }],
    [format("Bold", "b"), format("Italic", "i"), format("Code", "e"), entry("Link", "k")],
    [format("Bulleted list"), format("Numbered list"), format("Quotation")],
    [entry("Table"), entry("Formula"), entry("Picture")],
    [entry("Figure"), entry("Question")],
  ];
  const bar = editor.form.querySelector(".editor-toolbar");
  bar.append(...groups.map((tools) => el("div", {}, ...tools.map(toolButton))), insertMenu(editor));
  bar.addEventListener("mousedown", (event) => event.preventDefault()); // the text keeps the focus
  bar.hidden = false;
  followCursor(editor, bar);
  addSwitch(editor);
  listenToKeys(editor, groups.flat());
}

function toolButton({ title, key, run }) {
  const tip = key ? `${title} (${CONTROL}${key.toUpperCase()})` : title;
  const attributes = { type: "button", "data-tool": title, title: tip, onclick: run };
  return ICONS[title] ? iconButton(title, title, attributes) : el("button", attributes, title);
}

function followCursor(editor, bar) {
  const find = (title) => bar.querySelector(`[data-tool="${title}"]`);
  const isActive = (title) => editor.surface?.tiptap.isActive(...FORMATS[title].slice(2));
  const draw = () => {
    const history = editor.surface?.history;
    for (const title of Object.keys(FORMATS).filter(find))
      find(title).ariaPressed = isActive(title);
    setText(find("Style"), STYLES.find(isActive) ?? "Style");
    find("Undo").ariaDisabled = history?.past.length === 0;
    find("Redo").ariaDisabled = history?.future.length === 0;
  };
  find("Style").ariaHasPopup = "menu";
  editor.source.onMove(draw);
  editor.source.addEventListener("switched", draw);
  draw();
}

function addSwitch({ form, source }) {
  const toggle = form.querySelector("[data-source-switch]");
  const draw = () => Object.assign(toggle, { hidden: false, ariaPressed: source.isSource });
  toggle.onclick = () => source.choose(!source.isSource);
  source.addEventListener("switched", draw);
  draw();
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
    return el("section", {}, el("h2", {}, name), ...items);
  };
  const names = new Set(editor.entries.map(({ group }) => group).filter(Boolean));
  const attributes = { id: "editor-menu", class: "editor-menu", popover: true };
  const menu = el("div", attributes, ...[...names].map(section));
  const opener = { type: "button", class: "editor-insert", popovertarget: menu.id };
  menu.addEventListener("beforetoggle", () => {
    const { bottom } = menu.closest(".editor-toolbar").getBoundingClientRect();
    menu.style.setProperty("--top", `${Math.max(0, bottom)}px`);
  });
  return el("div", { onkeydown: walkByArrows }, el("button", opener, "Insert"), menu);
}

function listenToKeys(editor, tools) {
  const shortcuts = [...tools, { key: "s", run: () => editor.draft.flush() }];
  const taken = (event) => {
    if (event.altKey || event.shiftKey || isForInputMethod(event)) return false;
    if (!event.ctrlKey && !event.metaKey)
      return event.key === "Enter" && editor.source.isTyping && continueList(editor);
    const tool = shortcuts.find(({ key }) => key === event.key);
    if (!tool || event.metaKey !== (CONTROL === "⌘")) return false;
    if (!tool.title || !event.target.matches(".sheet-title")) tool.run();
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
