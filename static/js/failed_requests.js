// A part of a page that does not come would leave its reader waiting without a word. The words
// stand over the page until something else works, or until a lost connection is back.
const WORDS = [
  [507, "The site's disk is full, so nothing was saved. Tell the people who run the site."],
  [503, "The site is busy. Wait a moment, then try again."],
  [
    500,
    "Something went wrong on the server. Try again. If it happens again, " +
      "tell the people who run the site.",
  ],
  [400, "This is not possible any more. Reload the page to see what has changed."],
  [0, "The site is not responding. Check your connection, then try again."],
];

let notice = null;

function show(...content) {
  notice?.remove();
  notice = document.createElement("p");
  notice.className = "message error request-failed ui";
  notice.setAttribute("role", "alert");
  document.body.append(notice);
  notice.append(...content);
}

function tell({ detail }) {
  const status = detail.xhr?.status ?? 0;
  show(WORDS.find(([from]) => status >= from)[1]);
  const shown = notice;
  if (status === 0) addEventListener("online", () => shown.remove(), { once: true });
}

function offerLogin({ detail }) {
  if (notice?.isConnected && notice.querySelector("a")) return;
  const link = document.createElement("a");
  link.href = detail.url;
  link.textContent = "Go to the login";
  show(`${detail.text} `, link);
}

document.addEventListener("login-needed", offerLogin);
document.addEventListener("htmx:responseError", tell);
document.addEventListener("htmx:sendError", tell);
document.addEventListener("htmx:afterOnLoad", ({ detail }) => {
  if (detail.xhr.status < 400) notice?.remove();
});
