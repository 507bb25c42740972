// The session can end while somebody is writing. The page then asks for the login, and the page that
// comes back in this tab may send the work that the browser kept.

const KEY = "left for the login";

function withStorage(use) {
  try {
    return use(sessionStorage);
  } catch {
    return null; // storage is off
  }
}

/** Whether this page was opened again after its session had ended. */
export const isBackFromLogin = withStorage((kept) => kept.getItem(KEY)) === location.pathname;
if (isBackFromLogin) sessionStorage.removeItem(KEY);

let notice = null;

export const needsLogin = () => notice !== null;

export function askForLogin(url, work = "your answers") {
  withStorage((kept) => kept.setItem(KEY, location.pathname));
  notice ??= makeNotice(url, work);
  // a modal dialog makes the rest of the page inert
  const place = [...document.querySelectorAll("dialog:modal")].at(-1) ?? document.body;
  if (notice.parentNode !== place) place.append(notice);
}

function makeNotice(url, work) {
  const link = document.createElement("a");
  link.href = `${url}?${new URLSearchParams({ next: location.pathname + location.search })}`;
  link.textContent = "Log in again";
  const made = document.createElement("p");
  made.className = "message error request-failed ui";
  made.setAttribute("role", "alert");
  made.append(`Your session has ended. This browser keeps ${work}. `, link);
  return made;
}

/** The session works. A login in another tab has changed the token that forms need. */
export function loggedIn(token) {
  for (const field of document.querySelectorAll("[name=csrfmiddlewaretoken]")) field.value = token;
  if (!notice) return;
  withStorage((kept) => kept.removeItem(KEY));
  notice.remove();
  notice = null;
  dispatchEvent(new Event("online")); // editors then send what waits
}
