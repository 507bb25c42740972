// @ts-check
// Loads the board only when the reader scrolls to it. It has about 180 modules, which a class that
// logs in for an exam would otherwise fetch for a picture far down the home page.

const sight = new IntersectionObserver((entries) => {
  if (!entries.some((entry) => entry.isIntersecting)) return;
  sight.disconnect();
  import("./element.js");
});
for (const board of document.querySelectorAll("studio-board")) sight.observe(board);
