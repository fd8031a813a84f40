import type { Check } from "../../runner/check.ts";
import type { CheckContext } from "../../runner/check-context.ts";
import { verify } from "../../runner/connection.ts";
import type { JsonObject } from "../../trace/format.ts";
import { createSession, durableEvents, join, runTurn, waitForTurnEnd } from "./session-steps.ts";

/** Number of states of a progress bar. They are 20 ms apart. */
const PROGRESS_STATES = 30;
/** The first event, the last one, and one for timers that are imprecise. */
const UNPACED_EVENTS = 3;

/** Checks of the rate at which progress bars write events. */
export const REDRAW_CHECKS: readonly Check[] = [
  {
    id: "gateway-v2/redraws/terminal",
    covers: ["WS-REDRAW-1"],
    about: "A command that redraws its line writes few events, which end with its last state.",
    needs: {},
    async run(context) {
      const prompt = `run for i in $(seq ${PROGRESS_STATES}); do printf '\\r%s%%' $i; sleep 0.02; done`;
      const output = (await pacedEvents(context, prompt, "terminal.stream", "WS-REDRAW-1")).map(({ data }) => data).join("");
      verify(output.endsWith(`${PROGRESS_STATES}%`), "WS-REDRAW-1", "The last state of the line is missing.", output);
    },
  },
  {
    id: "gateway-v2/redraws/tool-call",
    covers: ["WS-REDRAW-2"],
    about: "A tool call that keeps replacing its content writes few events.",
    needs: {},
    async run(context) {
      await pacedEvents(context, `progress ${PROGRESS_STATES}`, "tool_call_update", "WS-REDRAW-2");
    },
  },
];

/** Runs a turn, and returns its events of a type. @throws RuleBroken if there are none, or too many for their duration */
async function pacedEvents(context: CheckContext, prompt: string, type: string, rule: string): Promise<JsonObject[]> {
  const connection = await context.connect();
  const sessionId = await createSession(connection, "scripted");
  await join(connection, sessionId);
  await waitForTurnEnd(connection, await runTurn(connection, sessionId, prompt));
  const events = durableEvents(context, connection.frames, sessionId).filter((event) => event["type"] === type);
  verify(events.length > 0, rule, `The turn has no ${type}.`);
  const ms = Number(events.at(-1)?.["ts"]) - Number(events[0]?.["ts"]);
  const allowed = ms / context.limit("redrawTime") + UNPACED_EVENTS;
  verify(events.length <= allowed, rule, "The events are less than `redrawTime` apart.", { events: events.length, ms });
  return events;
}
