// What is too wide for the page scrolls inside: where it does, the keyboard must be able to get
// there.
const wide = [...document.querySelectorAll(".formula, .prose table, main pre")];

function look() {
  for (const one of wide) {
    if (one.scrollWidth > one.clientWidth) one.tabIndex = 0;
    else one.removeAttribute("tabindex");
  }
}

addEventListener("resize", look);
addEventListener("toggle", look, { capture: true });
look();

// Paper cannot scroll. print.css scales a wide formula down, or the browser would shrink every
// sheet, and a diagram whose labels become too small gets its text beside it.
const DIAGRAM_WIDTH_MAX = 1300;

function fitToPaper() {
  for (const math of document.querySelectorAll(".formula math")) {
    const width_em = math.scrollWidth / Number.parseFloat(getComputedStyle(math).fontSize);
    const isWide = math.scrollWidth > math.closest(".formula").clientWidth;
    if (isWide) math.style.setProperty("--width-em", width_em);
  }
}

addEventListener("beforeprint", () => {
  fitToPaper();
  for (const image of document.querySelectorAll(".diagram img"))
    if (image.getAttribute("width") > DIAGRAM_WIDTH_MAX)
      image.closest(".diagram").querySelector("details")?.setAttribute("open", "");
});
document.fonts.ready.then(fitToPaper);
