// @ts-check
// Tells a formula that has just been typed from text with prices in it.

const AMOUNT = String.raw`\d[\d.,]*[kKmMB]?`;
const DASH = "[-–/]";
const NO_MATHS = String.raw`[^$\\^_=+<>*{}]*`;
const AFTER_PRICE = String.raw`(?:[.,;:!?)]\s+\p{L}|\s+\p{L}{2})`; // as in "$10, a" and "$5 or"
const PRICE = String.raw`${AMOUNT}(?:${DASH}|${AFTER_PRICE}${NO_MATHS})\$`;
const OPENING = String.raw`(?<![\w$\\\x60]|\$${AMOUNT}${DASH})\$(?!${PRICE})`; // not in "$5-$8"

export const TYPED_FORMULA = new RegExp(String.raw`${OPENING}[^\s$](?:[^$]*[^\s$(/])?\$$`, "u");
