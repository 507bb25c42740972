// A page that shows the progress of long work sends its form for the next step.

setTimeout(() => document.querySelector("form[data-continue]").submit(), 300);
