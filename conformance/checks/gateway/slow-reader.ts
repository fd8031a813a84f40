import type { Check } from "../../runner/check.ts";
import type { CheckContext } from "../../runner/check-context.ts";
import { type Connection, verify, verifyEqual, verifyMatch } from "../../runner/connection.ts";
import type { JsonObject } from "../../trace/format.ts";
import { createSession, durableEvents, join, runTurn, TURN_MS, waitForTurnEnd } from "./session-steps.ts";

/** Text of a turn in KiB, which fits into one event. It is sent twice: in chunks, and again in the last event. */
const TURN_KIB = 700;
const TURN_BYTES = 2 * TURN_KIB * 1024;
/** Each round sends at most one turn more, so this leaves 26 MiB to the socket buffers. Those of a proxy often take more than 16 MiB. */
const MAX_ROUNDS = 20;
/** Maximum response time for other clients while one does not read. */
const PROMPT_MS = 5000;

/** Runs turns while another client does not read. @throws RuleBroken if that delays the active clients */
async function floodBeside(context: CheckContext, active: Connection, sessionId: string, turns: number): Promise<void> {
  // Use a new connection each time, so that the rate limit does not apply to their sum.
  const asking = await context.connect();
  for (let turn = 0; turn < turns; turn += 1) {
    const turnId = await runTurn(asking, sessionId, `flood ${TURN_KIB}`, { whenBusy: "queue" });
    await waitForTurnEnd(active, turnId, "WS-SLOW-2");
  }
  const asked = performance.now();
  verifyMatch({ type: "pong" }, await asking.ask({ type: "ping" }, "WS-SLOW-2"), "WS-SLOW-2");
  const took = performance.now() - asked;
  asking.peer.close(1000);
  verify(took < PROMPT_MS, "WS-SLOW-2", "Another client was delayed.", Math.round(took));
}

/** Reads until an event arrives. Resolves with the close code if the connection closes before, otherwise with null. @throws RuleBroken */
async function readOn(connection: Connection, context: CheckContext, sessionId: string, last: number): Promise<number | null> {
  while (Number(durableEvents(context, connection.frames.slice(-1), sessionId)[0]?.["seq"] ?? 0) < last) {
    if ((await connection.poll(TURN_MS)) === null) return (await connection.closed("WS-SLOW-1", 0)).code;
  }
  return null;
}

/** Checks of a client that does not read. */
export const SLOW_READER_CHECKS: readonly Check[] = [
  {
    id: "gateway/slow-reader/closed-and-back",
    covers: ["WS-SLOW-1", "WS-SLOW-2"],
    about: "A client that does not read is disconnected without delaying others, and misses no event after reconnecting.",
    needs: {},
    async run(context) {
      const active = await context.connect();
      const sessionId = await createSession(active, "scripted");
      await join(active, sessionId);
      const seen: JsonObject[] = [];
      const fewest = Math.floor(context.limit("sendBufferBytes") / TURN_BYTES);
      const rounds: { turns: number; code: number | null }[] = [];
      const wasClosedAsSlow = () => rounds.at(-1)?.code === 4408;
      let turns = fewest;
      // The socket buffers differ between connections. Approach the point at which the server closes the connection from below, so that
      // the client can still read the close code before the server gives up sending it.
      while (rounds.length < MAX_ROUNDS && !wasClosedAsSlow()) {
        const slow = await context.connect();
        await join(slow, sessionId, seen.length, "WS-SLOW-1");
        slow.peer.pause();
        await floodBeside(context, active, sessionId, turns);
        slow.peer.resume();
        const last = Number(durableEvents(context, active.frames, sessionId).at(-1)?.["seq"] ?? 0);
        const code = await readOn(slow, context, sessionId, last);
        rounds.push({ turns, code });
        verify(code === null || code === 4408 || code === 1006, "WS-SLOW-1", "Wrong close code.", code);
        verify(
          turns > fewest || code === null,
          "WS-SLOW-1",
          "The connection was closed although the buffered data was within the limit.",
          code,
        );
        seen.push(...durableEvents(context, slow.frames, sessionId));
        slow.peer.close(1000);
        // Without a close frame, the client has resumed too late.
        turns += code === 1006 ? -1 : 1;
      }
      verify(wasClosedAsSlow(), "WS-SLOW-1", "No connection was closed with the code for slow consumers.", rounds);
      const back = await context.connect();
      await join(back, sessionId, seen.length, "WS-SLOW-1");
      const all = durableEvents(context, active.frames, sessionId);
      const whole = [...seen, ...durableEvents(context, back.frames, sessionId)];
      verifyEqual(whole.slice(0, all.length), all, "WS-SLOW-1", "Events are missing, or differ from the live ones.");
    },
  },
];
