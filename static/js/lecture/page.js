// The page of a lecture without slides; see docs/teaching/each-week.md.
import { Attendance } from "./attendance.js";

const page = document.querySelector("[data-lecture]");
const player = page.querySelector("lab-run");
const attendance = new Attendance(page, () => attendance.reload());
if (player) customElements.whenDefined("lab-run").then(() => attendance.attach(player));
