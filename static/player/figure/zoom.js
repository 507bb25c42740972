// @ts-check
// Enlarges a picture to the space that it has, as long as its figure fits the window. The picture
// is laid out for a smaller width, so its labels grow with its shapes. figure.css sets the limits.

/**
 * @param {HTMLElement} picture
 * @param {HTMLElement[]} parts Of the figure, which are on the screen together with the picture.
 * @param {(zoom: number) => void} draw
 */
export function fitPicture(picture, parts, draw) {
  const style = getComputedStyle(picture);
  const [width, zoomMax, surroundings] = ["--drawn-width", "--zoom-max", "--surroundings"].map(
    (name) => Number(style.getPropertyValue(name)),
  );
  const room = picture.parentElement?.clientWidth ?? 0;
  const widest = Math.max(1, Math.min(room / width || 1, zoomMax));
  draw(widest);
  const height = parts.reduce((sum, part) => sum + part.offsetHeight, surroundings);
  const share = 1 - (height - innerHeight) / picture.offsetHeight;
  if (widest > 1 && share < 1) draw(Math.max(1, widest * share));
}
