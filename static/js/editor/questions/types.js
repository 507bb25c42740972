// @ts-check
// The types that the dialogs for the bank, imports and exports share. This module has no code.

/** @import { Editor } from "../types.js" */
/** @import { Chosen } from "./picked_keys.js" */

/** @typedef {Pick<Editor, "number" | "post"> & {value?: string}} Host The editor or a stand-in. */

/**
 * @typedef {object} BankQuestion
 * @property {string} uid
 * @property {string} words
 * @property {string} lesson
 * @property {string} type
 * @property {string} difficulty
 * @property {string[]} concepts
 */

/**
 * @typedef {object} Bank
 * @property {BankQuestion[]} questions
 * @property {[name: string, title: string][]} types
 * @property {[slug: string, name: string][]} concepts Each is followed by its lesson.
 * @property {[id: string, title: string, lesson: string][]} pages
 * @property {string[]} difficulties
 */

/**
 * @typedef {"concept" | "pages" | "type" | "difficulty"} Criterion
 * @typedef {{text: string, count: number} & Partial<Record<Criterion, string>>} Draw
 */

/**
 * A question in the report of an import or an export.
 * @typedef {object} Reported
 * @property {string} title
 * @property {string} prompt
 * @property {string[]} problems
 * @property {boolean} [left_out]
 * @property {Chosen | null} [chosen] What is imported.
 * @property {Undecided | null} [undecided] If the file has no clear key.
 */

/**
 * @typedef {{reason: string, choices: string[], chosen: Chosen}} Undecided
 * @typedef {Reported & {line: number, category: string, key: string, key_source: string}} Read
 * @typedef {Read & {existing: string}} Imported `existing` says where its author has it already.
 * @typedef {{roles: string[], has_headings: boolean, notation: string}} Layout
 */

/**
 * @typedef {object} ImportTable
 * @property {Layout} layout
 * @property {string[][]} samples By column.
 * @property {string[][]} roles
 * @property {string[][]} notations
 * @property {boolean} needs_notation
 */

/**
 * @typedef {object} Preview
 * @property {string} format
 * @property {Imported[]} questions
 * @property {string[]} remarks
 * @property {ImportTable | null} table
 * @property {import("../encoding_field.js").Guess | null} [guess]
 */

/**
 * @typedef {object} ImportItem
 * @property {Imported} question
 * @property {HTMLElement} element
 * @property {HTMLInputElement | null} box
 * @property {Chosen | null | undefined} chosen
 */

export {};
