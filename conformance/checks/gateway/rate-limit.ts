import { setTimeout as delay } from "node:timers/promises";
import type { Check } from "../../runner/check.ts";
import { awaitedLater } from "../../runner/check.ts";
import { type Connection, verify, verifyEqual, verifyMatch } from "../../runner/connection.ts";

/** Tolerance for late timers on a busy machine. */
const SLACK_MS = 1000;
/** Interval between the messages of a flood. */
const FLOOD_MS = 50;
const LIMITED = { type: "error", code: "RATE_LIMITED", retryAfterMs: { $min: 1 } };

/** Sends `count` pings and returns how many were answered with a pong. @throws RuleBroken if one is neither answered nor rejected */
async function burst(connection: Connection, count: number): Promise<number> {
  const from = connection.frames.length;
  for (let sent = 0; sent < count; sent += 1) connection.send({ type: "ping", ts: sent });
  while (connection.frames.length < from + count) await connection.next("WS-REPLY-1");
  return connection.frames.slice(from).filter(({ type }) => type === "pong").length;
}

/** Checks of the message rate limit of a connection. */
export const RATE_CHECKS: readonly Check[] = [
  {
    id: "gateway/rate-limit/window",
    covers: ["WS-RATE-1", "WS-RATE-2"],
    about: "Messages up to the limit per window are processed; the next one is rejected without effect, and succeeds after `retryAfterMs`.",
    needs: {},
    async run(context) {
      const max = context.limit("messagesPerWindow");
      const connection = await context.connect();
      const other = await context.connect();
      verifyEqual(await burst(connection, max), max, "WS-RATE-1", "A message within the limit was rejected.");
      const rejection = await connection.ask({ type: "create_session", agentType: "echo" }, "WS-RATE-1");
      const since = performance.now();
      const retryAfter = { $min: 1, $max: context.limit("messageWindow") };
      verifyMatch({ ...LIMITED, messageType: "create_session", retryAfterMs: retryAfter }, rejection, "WS-RATE-1");
      const listed = await other.ask({ type: "list_sessions" }, "WS-RATE-1");
      verifyMatch({ type: "session_list", sessions: [] }, listed, "WS-RATE-1");
      const wait = Number(rejection["retryAfterMs"]);
      await delay(wait / 2);
      const early = await connection.ask({ type: "ping" }, "WS-RATE-1");
      if (performance.now() - since < wait - SLACK_MS) verifyMatch(LIMITED, early, "WS-RATE-1");
      // A timer can fire a millisecond early.
      while (performance.now() - since < wait) await delay(Math.max(1, wait - (performance.now() - since)));
      const served = await connection.ask({ type: "create_session", agentType: "echo" }, "WS-RATE-2");
      verifyMatch({ type: "session_created" }, served, "WS-RATE-2");
    },
  },
  {
    id: "gateway/rate-limit/flood",
    covers: ["WS-RATE-3", "WS-RATE-1"],
    about: "A client that exceeds the limit in many consecutive windows is disconnected; one that does so occasionally is not.",
    needs: {},
    waits: true,
    async run(context) {
      const window = context.limit("messageWindow");
      const windows = context.limit("limitedWindowsBeforeClose");
      const max = context.limit("messagesPerWindow");
      const [flood, hasty] = await Promise.all([context.connect(), context.connect()]);
      const began = performance.now();
      const deadline = began + (windows + 3) * window;
      const haste = awaitedLater(
        (async () => {
          for (let turn = 0; turn < windows / 2; turn += 1) {
            const served = await burst(hasty, max + 1);
            verifyEqual(served, max, "WS-RATE-1", "Wrong number of accepted messages.");
            await delay(2 * window);
          }
        })(),
      );
      const sending = setInterval(() => flood.send({ type: "ping" }), FLOOD_MS);
      try {
        const { code } = await flood.closed("WS-RATE-3", deadline - began);
        verifyEqual(code, 4429, "WS-RATE-3", "Wrong close code.");
      } finally {
        clearInterval(sending);
      }
      const lasted = performance.now() - began;
      // The first and the last window may be incomplete.
      verify(lasted > (windows - 2) * window, "WS-RATE-3", "The connection was closed too early.", Math.round(lasted));
      await haste;
      verifyMatch({ type: "pong" }, await hasty.ask({ type: "ping" }, "WS-RATE-3"), "WS-RATE-3");
    },
  },
];
