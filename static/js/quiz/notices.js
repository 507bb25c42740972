// Notices and corrected wordings from the instructor. The page lists them at its top, which a
// student who is at work does not see, so each one also pops up until the student dismisses it. A
// notice that arrives neither moves the focus nor touches an answer.

export class Notices {
  /** `attempt` is any text that identifies the attempt, on all of its pages. */
  constructor(list, attempt) {
    this.list = list;
    this.key = `dismissed notices ${attempt}`;
    this.dismissed = new Set(this.recall());
    this.unread = document.createElement("div");
    this.unread.setAttribute("aria-live", "assertive");
    const button = document.createElement("button");
    Object.assign(button, { type: "button", className: "button small", textContent: "Got it" });
    button.addEventListener("click", () => this.dismiss());
    this.popUp = document.createElement("aside");
    this.popUp.className = "new-notices ui";
    this.popUp.ariaLabel = "New notices";
    this.popUp.append(this.unread, button);
    this.popUp.addEventListener("focusin", ({ relatedTarget }) => {
      if (!this.popUp.contains(relatedTarget)) this.cameFrom = relatedTarget;
    });
    list.after(this.popUp);
    this.showUnread();
  }

  /** What the page shows now, in the site's notation. */
  get ids() {
    return this.list.dataset.notices;
  }

  /** `html` and `prompts` are pieces of this site's own pages. */
  update({ html, prompts }) {
    const list = document.createRange().createContextualFragment(html).firstElementChild;
    if (list.dataset.notices === this.ids) return;
    this.list.replaceWith(list);
    this.list = list;
    for (const prompt of document.querySelectorAll("[data-prompt]"))
      if (prompt.dataset.prompt in prompts) prompt.innerHTML = prompts[prompt.dataset.prompt];
    this.showUnread();
  }

  /** Only new ones are added, so a screen reader does not repeat the others. */
  showUnread() {
    const idOf = (notice) => notice.dataset.noticeId;
    const wanted = [...this.list.children].filter((one) => !this.dismissed.has(idOf(one)));
    const shown = [...this.unread.children];
    for (const one of shown) if (!wanted.map(idOf).includes(idOf(one))) one.remove();
    const added = wanted.filter((one) => !shown.map(idOf).includes(idOf(one)));
    this.unread.prepend(...added.reverse().map((one) => one.cloneNode(true)));
    this.unread.scrollTop = 0;
    const isOpen = wanted.length > 0;
    this.popUp.classList.toggle("open", isOpen);
    this.unread.tabIndex = isOpen ? 0 : -1; // long notices scroll
  }

  dismiss() {
    for (const one of this.unread.children) this.dismissed.add(one.dataset.noticeId);
    this.showUnread();
    this.cameFrom?.focus({ preventScroll: true });
    try {
      sessionStorage.setItem(this.key, JSON.stringify([...this.dismissed]));
    } catch {
      // storage is off, so they pop up again on the next page
    }
  }

  recall() {
    try {
      return JSON.parse(sessionStorage.getItem(this.key));
    } catch {
      return [];
    }
  }
}
