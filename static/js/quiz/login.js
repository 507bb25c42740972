// The session can end during an attempt. The page then asks for the login, and the page that comes
// back in this tab may send the answers that the browser kept.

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

export function askForLogin(url) {
  if (notice) return;
  withStorage((kept) => kept.setItem(KEY, location.pathname));
  const link = document.createElement("a");
  link.href = `${url}?${new URLSearchParams({ next: location.pathname + location.search })}`;
  link.textContent = "Log in again";
  notice = document.createElement("p");
  notice.className = "message error request-failed ui";
  notice.setAttribute("role", "alert");
  notice.append("Your session has ended. This browser keeps your answers. ", link);
  document.body.append(notice);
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
