// Builds the parts that play one run. None of them touches the page, so any view can stand on them.
// Each part names its dependencies in its constructor, and depends only on parts built before it.

import { placeOf, scenarioOf } from "../page/page_data.js";
import { markOf } from "../text/descriptions.js";
import { Clock } from "./clock.js";
import { Commands } from "./commands.js";
import { Playback } from "./playback.js";
import { RealCommands, RealRuns } from "./real.js";
import { Runs } from "./runs.js";
import { Session } from "./session.js";
import { Status } from "./status.js";
import { Transport } from "./transport.js";
import { Viewer } from "./viewer.js";
import { Waits } from "./waits.js";

/** `page`: the data attributes of the element. `poster`: the first chunk, if the page has it. */
export function assemble({ lab, poster, opening, page, figure = null, clock = new Clock() }) {
  const scenario = scenarioOf(lab, page.scenario);
  clock.speed = scenario.speed ?? 1;
  const viewer = new Viewer();
  const makeMark = (event) => markOf(event, lab, figure?.moments);
  const session = new Session(placeOf(page, scenario), makeMark);
  const playback = new Playback(
    session.store,
    (...events) => {
      viewer.emit("played", events);
      viewer.emit("passed", events);
    },
    (...events) => viewer.emit("passed", events),
  );
  const runs = new (lab.real ? RealRuns : Runs)({
    lab,
    poster,
    opening,
    page,
    session,
    clock,
    playback,
    viewer,
  });
  const transport = new Transport({ lab, clock }, [{ session, runs, viewer }]);
  const waits = new Waits({ session, clock, playback });
  const status = new Status({ session, clock, playback, runs });
  const parts = { lab, page, session, clock, playback, viewer, runs, transport, waits, status };
  return { ...parts, commands: new (lab.real ? RealCommands : Commands)(parts) };
}
