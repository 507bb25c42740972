// @ts-check
// The types of a drawing and of its readings. This module has no code.

/** @import { Fields } from "../player/figure/types.js" */
/** @import { Customers } from "./customers.js" */
/** @import { Machine } from "./machines.js" */

/**
 * @typedef {{id: string, part: string, settings: Fields}} Box
 * @typedef {{id: string, source: string, target: string, settings: Fields}} Wire
 * @typedef {{boxes: Box[], wires: Wire[]}} Design
 * @typedef {{name: string, settings: {name: string}[]}} PaletteItem
 * @typedef {{parts: PaletteItem[], wire: PaletteItem}} Palette
 */

/**
 * @typedef {object} BoxReading
 * @property {Machine[]} machines
 * @property {number} down How many of the machines.
 * @property {number} cutOff How many of the machines.
 * @property {boolean} flooded
 * @property {number} slower A factor.
 * @property {number} busy_percent
 * @property {number} failed_per_s
 * @property {number} queue
 */

/**
 * @typedef {{peak_percent: number, queue: number}} Load
 * @typedef {{name: string, title: string, met: boolean, seed: number, turn: number, p99_ms: number,
 *   p99_ms_max: number, availability_percent: number, availability_percent_min: number,
 *   loads?: Record<string, Load>}} ScenarioResult
 */

/** @typedef {{boxes: Map<string, BoxReading>, customers: Customers, harm: string}} Readings */

/**
 * @typedef {{design: Design, single: Box | Wire | null, source: string | null}} Editing
 * @typedef {object} Move
 * @property {string[]} parts
 * @property {string[]} fields
 * @property {string} result
 * @property {(editor: Editing) => [instruction: string, selector: string] | undefined} advise
 */

export {};
