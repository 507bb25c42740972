// Copying within the editor, also between lessons. ProseMirror carries the nodes, and this adds
// their footnotes. Whatever comes from elsewhere goes through ../pasting.js.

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
  const receive = ({ clipboardData }) => {
    if (!surface.manuscript || !clipboardData.types.includes(OWN_TYPE)) return;
    surface.makeWayForText();
    const { manuscript } = surface;
    const known = new Set(manuscript.notes.map(({ node }) => node.attrs.label));
    const added = JSON.parse(clipboardData.getData(OWN_TYPE))
      .filter(({ attrs }) => !known.has(attrs.label))
      .map((json) => ({ node: schema.nodeFromJSON(json) }));
    if (added.length)
      surface.change({ manuscript: manuscript.with({ notes: [...manuscript.notes, ...added] }) });
  };
  element.addEventListener("paste", receive, { capture: true });
}
