// The lab of a challenge, or a night on call, shows the time that its attempt has left.

import { startCountdown } from "./countdown.js";

startCountdown(document.querySelector("[data-clock]"));
