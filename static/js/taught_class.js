// @ts-check
// The staff's menu on a lesson acts for the class whose pages they opened last.

const YEAR_S = 31_536_000;
const id = document.querySelector("[data-taught-class]")?.getAttribute("data-taught-class");
// biome-ignore lint/suspicious/noDocumentCookie: the Cookie Store is not in every browser
document.cookie = `taught_class=${id}; path=/; max-age=${YEAR_S}; samesite=lax`;

export {};
