// Tiptap and ProseMirror, as the package django-prose-editor ships them.
import * as tiptap from "../../../django_prose_editor/editor.js";

export const { Fragment, Slice } = tiptap.pm.model;
export const { NodeSelection, Plugin, Selection, TextSelection } = tiptap.pm.state;
export const { Decoration, DecorationSet } = tiptap.pm.view;
export const { keydownHandler } = tiptap.pm.keymap;
export const Tiptap = tiptap;
