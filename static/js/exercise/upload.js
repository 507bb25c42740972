// @ts-check
// The upload on an exercise's page. It refuses early what the site would refuse after the transfer.

/**
 * @param {{name: string, size: number}[]} files
 * @param {number} bytesMax
 * @param {boolean} isGuest
 */
function findProblem(files, bytesMax, isGuest) {
  const large = files.find(({ size }) => size > bytesMax);
  if (large) return `${large.name} is too large. The limit is ${bytesMax / 1e6} MB.`;
  const hasModule = files.some(({ name }) => /\.wasm$/i.test(name));
  return isGuest && hasModule ? "Log in or sign up to upload a module." : "";
}

/**
 * @param {HTMLFormElement} form
 * @param {() => Promise<unknown>} saveFirst so that what was just typed stays as a version
 */
export function watchUpload(form, saveFirst) {
  const input = /** @type {HTMLInputElement} */ (form.elements.namedItem("files"));
  const { bytesMax, guest } = form.dataset;
  input.addEventListener("change", () => {
    const files = [...(input.files ?? [])];
    input.setCustomValidity(findProblem(files, Number(bytesMax), guest !== undefined));
    input.reportValidity();
  });
  form.addEventListener("submit", async (event) => {
    event.preventDefault();
    await saveFirst();
    form.submit();
  });
}
