import { setTimeout as delay } from "node:timers/promises";
import type { Check } from "../../runner/check.ts";
import { type Connection, verify, verifyMatch } from "../../runner/connection.ts";
import { limitFileSize } from "../../target/full-disk.ts";
import type { JsonObject } from "../../trace/format.ts";
import { createSession, join, runTurn, waitForTurnEnd } from "./session-steps.ts";

const RETRY_MS = 100;
/** Time for the server to notice that the disk has space again. */
const RECOVERY_MS = 30_000;

/** Checks of a server with a full disk. */
export const FULL_DISK_CHECKS: readonly Check[] = [
  {
    id: "gateway/full-disk/refused-and-back",
    covers: ["WS-ERROR-1", "WS-LOG-2"],
    about:
      "On a full disk, writes fail with `INTERNAL` without details and everything else works; writes succeed again once there is space.",
    needs: { restarts: true },
    async run(context) {
      const connection = await context.connect();
      const sessionId = await createSession(connection, "echo");
      await join(connection, sessionId);
      await waitForTurnEnd(connection, await runTurn(connection, sessionId, "Before"));
      const before = await connection.ask({ type: "get_events", sessionId }, "WS-EVENTS-1");
      const server = await context.servers.process("gateway");
      await limitFileSize(server, 1);
      const rejected = await connection.ask({ type: "create_session", agentType: "echo" }, "WS-ERROR-1");
      verifyMatch(
        { type: "error", code: "INTERNAL", messageType: "create_session", retryAfterMs: { $optional: { $min: 1 } } },
        rejected,
        "WS-ERROR-1",
      );
      verifyMatch({ type: "pong" }, await connection.ask({ type: "ping" }, "WS-ERROR-1"), "WS-ERROR-1");
      const during = await connection.ask({ type: "get_events", sessionId }, "WS-EVENTS-1");
      verifyMatch({ events: before["events"] ?? null }, during, "WS-LOG-2");
      await limitFileSize(server, "unlimited");
      verifyMatch({ type: "session_created" }, await recovered(connection), "WS-ERROR-1");
    },
  },
];

/** Retries until the server can write again, and returns its response. */
async function recovered(connection: Connection): Promise<JsonObject> {
  const deadline = performance.now() + RECOVERY_MS;
  for (;;) {
    const answer = await connection.ask({ type: "create_session", agentType: "echo" }, "WS-ERROR-1");
    if (answer["type"] === "session_created") return answer;
    verify(performance.now() < deadline, "WS-ERROR-1", "The server did not recover after the disk had space again.", answer);
    await delay(RETRY_MS);
  }
}
