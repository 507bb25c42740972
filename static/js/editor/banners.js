// @ts-check
// Keeps the banners above the editor from crowding out the text. Errors always stay.
import { button } from "../../player/dom.js";

const WINDOW_SHARE_MAX = 0.2;
const DISMISSIBLE = ":scope > :is(.message:not(.error), .academy-fine, .lesson-weeks)";

/** @param {{focus(): void}} editor */
export function tidyBanners(editor) {
  const banners = /** @type {HTMLElement} */ (document.querySelector(".editor-banners"));
  for (const banner of banners.querySelectorAll(DISMISSIBLE)) {
    const hide = () => {
      banner.remove();
      editor.focus();
    };
    banner.append(
      Object.assign(button("", hide, "banner-close"), { ariaLabel: "Hide this notice" }),
    );
  }
  // Just after publishing, adding the lesson to a class is the next step.
  const isCrowded = banners.offsetHeight > innerHeight * WINDOW_SHARE_MAX;
  if (isCrowded && !banners.querySelector(".message.success"))
    banners.querySelector(".lesson-weeks details")?.removeAttribute("open");
}
