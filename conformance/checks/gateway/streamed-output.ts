import type { Check } from "../../runner/check.ts";
import type { CheckContext } from "../../runner/check-context.ts";
import { verify, verifyEqual } from "../../runner/connection.ts";
import type { JsonObject } from "../../trace/format.ts";
import { createSession, durableEvents, join, runTurn, waitForTurnEnd } from "./session-steps.ts";

/** Size of the chunks that the scripted agent sends for `flood`. */
const CHUNK_BYTES = 1024;
const FLOOD_KIB = 512;
/** Words that arrive far enough apart not to be merged, even on a slow machine. */
const SLOW_WORDS = ["one", " two", " three"];
const WORD_INTERVAL_MS = 1000;

/** Number of states of a progress bar. They are 20 ms apart. */
const PROGRESS_STATES = 30;
/** The first event, the last one, and one for timers that are imprecise. */
const UNPACED_EVENTS = 3;

/** Checks of how streamed text is merged into events. */
export const COALESCING_CHECKS: readonly Check[] = [
  {
    id: "gateway/coalescing/bounds",
    covers: ["WS-LOG-5"],
    about: "Text that arrives quickly is merged up to a maximum size; text that arrives slowly is not delayed.",
    needs: {},
    async run(context) {
      const connection = await context.connect();
      const sessionId = await createSession(connection, "scripted");
      await join(connection, sessionId);
      const deltas = (turnId: string) =>
        durableEvents(context, connection.frames, sessionId).filter(
          (event) => event["turnId"] === turnId && event["type"] === "text_delta",
        );
      const fast = await runTurn(connection, sessionId, `flood ${FLOOD_KIB}`);
      await waitForTurnEnd(connection, fast);
      const sizes = deltas(fast).map(({ text }) => Buffer.byteLength(String(text)));
      const largest = Math.max(...sizes);
      verify(
        largest < context.limit("coalesceBytes") + CHUNK_BYTES,
        "WS-LOG-5",
        "An event contains more merged text than allowed.",
        largest,
      );
      verify(sizes.length < FLOOD_KIB / 2, "WS-LOG-5", "Text that arrived quickly was not merged.", {
        pieces: FLOOD_KIB,
        events: sizes.length,
      });
      const slow = await runTurn(connection, sessionId, `words ${WORD_INTERVAL_MS} ${SLOW_WORDS.join("")}`);
      await waitForTurnEnd(connection, slow);
      verifyEqual(
        deltas(slow).map(({ text }) => text),
        SLOW_WORDS,
        "WS-LOG-5",
        "Text that arrived slowly was merged.",
      );
      const [first, second] = deltas(slow).map(({ ts }) => Number(ts));
      verify((second ?? 0) - (first ?? 0) > WORD_INTERVAL_MS / 2, "WS-LOG-5", "Text was delayed until more arrived.", {
        first: first ?? 0,
        second: second ?? 0,
      });
    },
  },
];

/** Checks of the rate at which progress bars write events. */
export const REDRAW_CHECKS: readonly Check[] = [
  {
    id: "gateway/redraws/terminal",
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
    id: "gateway/redraws/tool-call",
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
