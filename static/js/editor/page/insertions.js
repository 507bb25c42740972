// What is inserted empty and then filled in on the page. Under Source, forms do this instead.

export function insertTable(surface) {
  const { tableCell, tableRow, table } = surface.schema.nodes;
  const thrice = (make) => Array.from({ length: 3 }, make);
  const makeRow = () =>
    tableRow.create(
      null,
      thrice(() => tableCell.createAndFill()),
    );
  surface.insertNodes(table.create(null, thrice(makeRow)));
}

export function insertNote(surface) {
  surface.insertNodes(surface.schema.nodes.note.createAndFill());
}

export function insertCode(surface) {
  surface.insertNodes(surface.schema.node("codeBlock"));
}

export function insertFootnote(surface, editor) {
  const { view, schema, tiptap } = surface;
  const { tr, selection } = view.state;
  if (
    !selection.$to.parent.isTextblock ||
    ["note", "codeBlock"].some((one) => tiptap.isActive(one))
  ) {
    editor.tellUntilChanged(
      "Put the cursor into a paragraph, where the footnote's number belongs.",
    );
    return;
  }
  const label = editor.freeName("note");
  tr.insert(selection.to, schema.node("footnoteCall", { label }));
  view.dispatch(tr.insert(tr.doc.content.size, schema.nodes.footnote.createAndFill({ label })));
  showFootnote(surface, label);
}

export function showFootnote(surface, label) {
  const index = surface.doc.children.findIndex(({ attrs }) => attrs.label === label);
  if (index < 0) return;
  surface.selectBlock(index, { atEnd: true });
  surface.reveal();
}
