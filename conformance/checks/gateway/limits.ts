import { setTimeout as delay } from "node:timers/promises";
import type { Check } from "../../runner/check.ts";
import { awaitedLater } from "../../runner/check.ts";
import { type Connection, verify, verifyEqual, verifyMatch } from "../../runner/connection.ts";
import type { JsonObject } from "../../trace/format.ts";
import { createSession, readLog, runTurn, TURN_MS } from "./session-steps.ts";

const POLL_MS = 500;
/** Timeout of a turn with the maximum output. */
const LONG_TURN_MS = 240_000;
/** Size of an agent's chunk that fits one event, in KiB. */
const PIECE_KIB = 900;
const KIB = 1024;
/** Maximum response time for other clients during the turn. */
const PROMPT_MS = 5000;
/** Fraction of the minimum duration that is accepted, since the first burst is not throttled. */
const RATE_SLACK = 0.7;

/** Waits until the only session of the tenant runs no turn, and resolves with the session. @throws RuleBroken */
async function settled(connection: Connection, withinMs: number): Promise<JsonObject> {
  const deadline = performance.now() + withinMs;
  for (;;) {
    const { sessions } = await connection.ask({ type: "list_sessions" }, "WS-SESSION-3", TURN_MS);
    const [session] = sessions as JsonObject[];
    const isBusy = ["activating", "running", "deactivating"].includes(String(session?.["status"]));
    if (session !== undefined && !isBusy && Number(session["lastSeq"]) > 0) return session;
    verify(performance.now() < deadline, "WS-TURN-2", "The turn did not end.", session);
    await delay(POLL_MS);
  }
}

/** Checks of limits on agent output. */
export const LIMIT_CHECKS: readonly Check[] = [
  {
    id: "gateway/limits/event-bytes",
    covers: ["WS-LOG-6"],
    about: "Text that fits into an event is complete; longer text is truncated with a note.",
    needs: {},
    async run(context) {
      const max = context.limit("eventBytes");
      const connection = await context.connect();
      const sessionId = await createSession(connection, "scripted");
      const fits = Math.floor(max / KIB) - 8;
      for (const kib of [fits, fits + 20]) {
        await runTurn(connection, sessionId, `flood ${kib}`);
        await settled(connection, TURN_MS);
      }
      const log = await readLog(connection, sessionId);
      for (const event of log) {
        const bytes = Buffer.byteLength(JSON.stringify(event));
        verify(bytes <= max, "WS-LOG-6", `\`${String(event["type"])}\` exceeds the size limit.`, bytes);
      }
      const [whole = "", cut = ""] = log.filter(({ type }) => type === "turn_complete").map(({ finalText }) => String(finalText));
      verifyEqual(whole.length, fits * KIB, "WS-LOG-6", "Text that fits was truncated.");
      verify(/^x+[^x]/.test(cut) && cut.length < (fits + 20) * KIB, "WS-LOG-6", "The truncated text has no note.", cut.slice(-60));
    },
  },
  {
    id: "gateway/limits/turn-bytes",
    covers: ["WS-AGENT-1"],
    about: "The output of an agent is throttled, and the turn fails when it exceeds the size limit.",
    needs: {},
    async run(context) {
      const max = context.limit("turnBytes");
      const connection = await context.connect();
      const sessionId = await createSession(connection, "scripted");
      const pieces = Math.ceil(max / (PIECE_KIB * KIB)) + 2;
      const turnId = await runTurn(connection, sessionId, Array.from({ length: pieces }, () => `line ${PIECE_KIB}`).join("\n"));
      const other = await context.connect("stranger");
      let isOver = false;
      const besides = awaitedLater(
        (async () => {
          for (; !isOver; await delay(POLL_MS)) {
            const asked = performance.now();
            verifyMatch({ type: "pong" }, await other.ask({ type: "ping" }, "WS-AGENT-1", TURN_MS), "WS-AGENT-1");
            const took = Math.round(performance.now() - asked);
            verify(took < PROMPT_MS, "WS-AGENT-1", "Other clients were delayed.", took);
          }
        })(),
      );
      const { lastSeq, status } = await settled(connection, LONG_TURN_MS).finally(() => {
        isOver = true;
      });
      await besides;
      verify(status === "error" || status === "inactive", "WS-AGENT-1", "The agent was not stopped.", status);
      const tail = await connection.ask(
        { type: "get_events", sessionId, afterSeq: Math.max(0, Number(lastSeq) - 4) },
        "WS-AGENT-1",
        TURN_MS,
      );
      const end = (tail["events"] as JsonObject[]).find(({ type }) => type === "turn_error");
      verifyMatch({ type: "turn_error", turnId, code: "AGENT_FAILED" }, end, "WS-AGENT-1");
      const head = await connection.ask({ type: "get_events", sessionId, limit: 1 }, "WS-AGENT-1", TURN_MS);
      const [start] = head["events"] as JsonObject[];
      const took = Number(end?.["ts"]) - Number(start?.["ts"]);
      const min = (max / context.limit("agentOutputRate")) * 1000 * RATE_SLACK;
      verify(took > min, "WS-AGENT-1", "The agent's output was read faster than allowed.", Math.round(took));
    },
  },
  {
    id: "gateway/limits/agent-line",
    covers: ["WS-AGENT-1"],
    about: "A line of the maximum size is accepted from an agent; a longer one ends the turn.",
    needs: {},
    async run(context) {
      const connection = await context.connect();
      const sessionId = await createSession(connection, "scripted");
      const max = Math.floor(context.limit("agentLineBytes") / KIB);
      // The rest of the line is the message that contains the text.
      for (const [kib, end] of [
        [max - 1, "turn_complete"],
        [max, "turn_error"],
      ] as const) {
        const turnId = await runTurn(connection, sessionId, `line ${kib}`);
        await settled(connection, TURN_MS);
        const log = await readLog(connection, sessionId);
        const last = log.findLast((event) => event["turnId"] === turnId);
        verifyMatch({ type: end, ...(end === "turn_error" ? { code: "AGENT_FAILED" } : {}) }, last, "WS-AGENT-1");
      }
    },
  },
];
