import type { Check } from "../../runner/check.ts";
import type { CheckContext } from "../../runner/check-context.ts";
import { Connection, verify, verifyEqual, verifyMatch } from "../../runner/connection.ts";
import { createSession, durableEvents, ENDS, join, readLog, runTurn } from "./session-steps.ts";

/** Tolerance for delays on a busy machine. */
const SLACK_MS = 5000;

/** Starts a turn whose agent ignores cancellation, so that a shutdown takes time. */
async function hanging(context: CheckContext): Promise<{ connection: Connection; sessionId: string; turnId: string }> {
  const connection = await context.connect();
  const sessionId = await createSession(connection, "scripted");
  await join(connection, sessionId);
  const turnId = await runTurn(connection, sessionId, "say One\nhang");
  await connection.until({ type: "text_delta", turnId }, "WS-TURN-2");
  return { connection, sessionId, turnId };
}

/** Returns true if the server accepts a new connection. */
async function isTaken(context: CheckContext): Promise<boolean> {
  // A closed port counts as a rejection.
  const opened = await context.tryOpen({ path: "/ws" }).catch(() => null);
  return opened instanceof Connection && (await opened.poll(SLACK_MS)) !== null;
}

/** Checks of the shutdown of the server. */
export const SHUTDOWN_CHECKS: readonly Check[] = [
  {
    id: "gateway/shutdown/in-order",
    covers: ["WS-STOP-1", "WS-TURN-2"],
    about:
      "On SIGTERM the server notifies and closes all connections, rejects new ones, ends running turns, and exits in time with code 0.",
    needs: { restarts: true },
    async run(context) {
      const { connection: busy, sessionId, turnId } = await hanging(context);
      const [idle, viewer, nobody] = await Promise.all([
        context.connect(),
        context.connect("viewer"),
        context.open({ path: "/ws", as: null }, "WS-STOP-1"),
      ]);
      const server = await context.servers.process("gateway");
      const began = performance.now();
      server.signal("SIGTERM");
      const notice = { type: "server_shutdown", reason: { $is: "text" }, reconnectAfterMs: context.limit("reconnectAfterShutdown") };
      for (const connection of [idle, busy, viewer, nobody]) await connection.until(notice, "WS-STOP-1");
      verify(!(await isTaken(context)), "WS-STOP-1", "The server accepted a new connection during the shutdown.");
      for (const connection of [idle, busy, viewer, nobody]) {
        const { code } = await connection.closed("WS-STOP-1", context.limit("shutdownTime") + SLACK_MS);
        verifyEqual(code, 1001, "WS-STOP-1", "Wrong close code.");
      }
      verifyEqual(await server.ended, 0, "WS-STOP-1", "Wrong exit code.");
      const took = performance.now() - began;
      verify(took < context.limit("shutdownTime") + SLACK_MS, "WS-STOP-1", "The shutdown took too long.", Math.round(took));
      await context.servers.control("start", "gateway");
      const back = await context.connect();
      const log = await readLog(back, sessionId);
      const ends = log.filter((event) => event["turnId"] === turnId && ENDS.includes(String(event["type"])));
      verifyEqual(ends.length, 1, "WS-TURN-2", "The running turn did not end exactly once.");
      const seen = durableEvents(context, busy.frames, sessionId);
      verifyEqual(log.slice(0, seen.length), seen, "WS-LOG-2", "Events that a client received are missing after the restart.");
    },
  },
  {
    id: "gateway/shutdown/messages-meanwhile",
    covers: ["WS-STOP-1"],
    about: "A message received during the shutdown is rejected or ignored.",
    needs: { restarts: true },
    async run(context) {
      const { connection, sessionId } = await hanging(context);
      const server = await context.servers.process("gateway");
      server.signal("SIGTERM");
      await connection.until({ type: "server_shutdown" }, "WS-STOP-1");
      connection.send({ type: "run_turn", sessionId, text: "say Late", whenBusy: "queue", ref: "late" });
      await connection.closed("WS-STOP-1", context.limit("shutdownTime") + SLACK_MS);
      const answer = connection.frames.find(({ ref }) => ref === "late");
      if (answer !== undefined) verifyMatch({ type: "error", code: "SHUTTING_DOWN" }, answer, "WS-STOP-1");
      await server.ended;
      await context.servers.control("start", "gateway");
      const log = await readLog(await context.connect(), sessionId);
      verify(!log.some(({ text }) => text === "say Late"), "WS-STOP-1", "The server accepted a turn during the shutdown.");
    },
  },
  {
    id: "gateway/shutdown/second-signal",
    covers: ["WS-STOP-2"],
    about: "A second signal ends the server without waiting for agents.",
    needs: { restarts: true },
    async run(context) {
      const { connection } = await hanging(context);
      const server = await context.servers.process("gateway");
      const began = performance.now();
      server.signal("SIGTERM");
      await connection.until({ type: "server_shutdown" }, "WS-STOP-2");
      server.signal("SIGTERM");
      const how = await server.ended;
      const took = performance.now() - began;
      const isAtOnce = how !== 0 || took < context.limit("agentShutdownTimeout");
      verify(isAtOnce, "WS-STOP-2", "The server continued the graceful shutdown.", { how, took: Math.round(took) });
      verify(took < SLACK_MS, "WS-STOP-2", "The server did not exit at once.", Math.round(took));
    },
  },
];
