import { setTimeout as delay } from "node:timers/promises";
import type { Check } from "../../runner/check.ts";
import type { CheckContext } from "../../runner/check-context.ts";
import { type Connection, verify, verifyMatch } from "../../runner/connection.ts";
import type { JsonObject } from "../../trace/format.ts";
import { createSession, TURN_MS } from "./session-steps.ts";

/** Tolerance for the start of the rate-limit window. */
const SLACK_MS = 200;

/** Sends one message after the other, as fast as the rate limit allows. */
class Pace {
  readonly #connection: Connection;
  readonly #scene: CheckContext;
  readonly #sent: number[] = [];

  constructor(connection: Connection, context: CheckContext) {
    this.#connection = connection;
    this.#scene = context;
  }

  async ask(message: JsonObject): Promise<JsonObject> {
    const first = this.#sent.at(-this.#scene.limit("messagesPerWindow"));
    if (first !== undefined) await delay(Math.max(0, first + this.#scene.limit("messageWindow") + SLACK_MS - performance.now()));
    const answer = await this.#connection.ask(message, "WS-JOIN-7", TURN_MS);
    this.#sent.push(performance.now());
    return answer;
  }
}

/** Creates sessions, on as many connections as the rate limit requires. @throws RuleBroken */
async function* create(context: CheckContext, count: number): AsyncGenerator<string> {
  const max = context.limit("messagesPerWindow");
  let connection = await context.connect();
  for (let made = 0; made < count; made += 1) {
    if (made > 0 && made % max === 0) {
      connection.peer.close(1000);
      connection = await context.connect();
    }
    yield await createSession(connection, "echo");
  }
}

/** Checks of the number of sessions that a connection can join. */
export const JOINED_SESSIONS_CHECKS: readonly Check[] = [
  {
    id: "gateway/joined-sessions/limit",
    covers: ["WS-JOIN-7"],
    about: "A connection can join the maximum number of sessions, and another one only after leaving one.",
    needs: { ownTenant: true },
    waits: true,
    async run(context) {
      const max = context.limit("joinedSessions");
      const connection = await context.connect();
      const pace = new Pace(connection, context);
      const sessions: string[] = [];
      for await (const sessionId of create(context, max + 1)) {
        sessions.push(sessionId);
        if (sessions.length > max) break;
        verifyMatch({ type: "state_snapshot" }, await pace.ask({ type: "join_session", sessionId }), "WS-JOIN-7");
      }
      const [first = "", more = ""] = [sessions[0], sessions[max]];
      const rejection = await pace.ask({ type: "join_session", sessionId: more });
      verifyMatch({ type: "error", code: "INVALID_STATE", messageType: "join_session" }, rejection, "WS-JOIN-7");
      verifyMatch({ type: "state_snapshot" }, await pace.ask({ type: "join_session", sessionId: first }), "WS-JOIN-7");
      verifyMatch({ type: "ack" }, await pace.ask({ type: "leave_session", sessionId: first }), "WS-JOIN-7");
      verifyMatch({ type: "state_snapshot" }, await pace.ask({ type: "join_session", sessionId: more }), "WS-JOIN-7");
      verify(!connection.isClosed, "WS-JOIN-7", "The connection was closed.");
    },
  },
];
