// Narrows the list of what can be added to a plan to the titles that contain the typed words.
function filter(field) {
  const words = field.value.toLowerCase().split(/\s+/).filter(Boolean);
  const readTitle = (part) => part.querySelector("[data-words]").textContent.toLowerCase();
  const groups = [...field.form.querySelectorAll(".plan-offers details")];
  for (const group of groups) {
    const offers = [...group.querySelectorAll("label")];
    for (const offer of offers) {
      const title = `${readTitle(group)} ${readTitle(offer)}`;
      offer.hidden = !words.every((word) => title.includes(word));
    }
    for (const heading of group.querySelectorAll(".page-group")) heading.hidden = words.length > 0;
    group.hidden = offers.every((offer) => offer.hidden);
    group.open = words.length > 0 || group.querySelector(":checked") !== null;
  }
  field.form.querySelector("[data-nothing]").hidden = groups.some((group) => !group.hidden);
}

document.addEventListener("input", ({ target }) => {
  if (target.matches("[data-filter]")) filter(target);
});

// Enter would submit the form before anything is selected.
document.addEventListener("keydown", (event) => {
  if (event.key === "Enter" && event.target.matches("[data-filter]")) event.preventDefault();
});
