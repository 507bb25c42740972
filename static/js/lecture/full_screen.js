// @ts-check
// Full screen for the presenter. A browser grants it only after a key or a click, and not after
// every key, so each step asks again until the presenter has left it on purpose.

let isDeclined = false;

export async function enterFullScreen() {
  isDeclined = false;
  if (document.fullscreenElement) return;
  try {
    // A clicker's start button alternates F5 and Escape, so ask to keep Escape, in both dialects.
    const options = /** @type {FullscreenOptions} */ ({ keyboardLock: "browser" });
    await document.documentElement.requestFullscreen(options);
    await /** @type {any} */ (navigator).keyboard?.lock(["Escape"]);
  } catch {
    // The slide still fills the window.
  }
}

export function offerFullScreen() {
  if (!isDeclined) enterFullScreen();
}

export function toggleFullScreen() {
  if (!document.fullscreenElement) return void enterFullScreen();
  isDeclined = true;
  document.exitFullscreen();
}
