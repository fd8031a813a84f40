import type { Check } from "../../runner/check.ts";
import { verify, verifyEqual } from "../../runner/connection.ts";
import { createSession, durableEvents, join, runTurn, waitForTurnEnd } from "./session-steps.ts";

/** Size of the chunks that the scripted agent sends for `flood`. */
const CHUNK_BYTES = 1024;
const FLOOD_KIB = 512;
/** Words that arrive far enough apart not to be merged, even on a slow machine. */
const SLOW_WORDS = ["one", " two", " three"];
const WORD_INTERVAL_MS = 1000;

/** Checks of how streamed text is merged into events. */
export const COALESCING_CHECKS: readonly Check[] = [
  {
    id: "gateway-v1/coalescing/bounds",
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
