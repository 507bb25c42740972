// Copying within the editor, also between lessons. ProseMirror carries the nodes, and this adds
// their footnotes. Whatever comes from elsewhere goes through ../pasting.js.
import { withAttrs } from "./manuscript.js";

export const OWN_TYPE = "application/x-academy-footnotes";

export function addClipboard(_, surface) {
  const { element, view, schema } = surface;
  let footnotes = [];
  const collect = () => {
    footnotes = surface.manuscript?.listFootnotes([view.state.selection.content().content]) ?? [];
  };
  const attach = ({ defaultPrevented, clipboardData }) => {
    if (defaultPrevented) clipboardData.setData(OWN_TYPE, JSON.stringify(footnotes));
  };
  for (const type of ["copy", "cut"]) {
    element.addEventListener(type, collect, { capture: true });
    element.addEventListener(type, attach);
  }
  const receive = (event) => {
    const { clipboardData } = event;
    if (!surface.manuscript || !clipboardData.types.includes(OWN_TYPE)) return;
    surface.makeWayForText();
    const { manuscript } = surface;
    const [carried, html] = [OWN_TYPE, "text/html"].map((type) => clipboardData.getData(type));
    const foreign = JSON.parse(carried)
      .map((json) => schema.nodeFromJSON(json))
      .filter((one) => !manuscript.notes.some(({ node }) => node.eq(one)));
    if (!foreign.length) return;
    const { body } = new DOMParser().parseFromString(html, "text/html");
    const added = foreign.map((node) => {
      const label = manuscript.findFreeLabel(node.attrs.label, carried);
      for (const { dataset } of body.querySelectorAll("[data-label]"))
        if (JSON.parse(dataset.label) === node.attrs.label) dataset.label = JSON.stringify(label);
      return { node: withAttrs(node, { label }) };
    });
    event.preventDefault();
    surface.change({ manuscript: manuscript.with({ notes: [...manuscript.notes, ...added] }) });
    view.pasteHTML(body.innerHTML);
  };
  element.addEventListener("paste", receive, { capture: true });
}
