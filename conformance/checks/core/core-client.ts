import { CORE_PROFILE } from "../../../spec/core/profile.ts";
import type { Check } from "../../runner/check.ts";
import type { CheckContext } from "../../runner/check-context.ts";
import { type Connection, RuleBroken, short, verifyMatch } from "../../runner/connection.ts";
import type { JsonObject } from "../../trace/format.ts";
import { match, objectMembers } from "../../trace/match.ts";
import { durableEvents, ENDS } from "../gateway/session-steps.ts";

const ATTEMPTS = 3;

/** A prompt that most agents split into several chunks. */
export const PROMPT = 'Grüße,  "world" 😀\nThe quick brown fox jumps over the lazy dog, and then it runs back to the old forest.';

/** Creates a check of the core profile, which begins with a connected client. */
export function coreCheck(
  name: string,
  about: string,
  covers: readonly string[],
  run: (client: CoreClient, context: CheckContext) => Promise<void>,
): Check {
  return {
    id: `${CORE_PROFILE}/${name}`,
    about,
    covers,
    needs: { core: true },
    run: async (context) => run(await CoreClient.connect(context), context),
  };
}

/**
 * Creates a check that needs a running turn. `attempt` returns false if the echo ended too early. It is then repeated, and the report
 * says so if it always does.
 */
export function runningTurnCheck(
  name: string,
  about: string,
  covers: readonly string[],
  attempt: (client: CoreClient, context: CheckContext) => Promise<boolean>,
): Check {
  return coreCheck(name, about, covers, async (client, context) => {
    for (let count = 0; count < ATTEMPTS; count++) {
      if (await attempt(count === 0 ? client : await CoreClient.connect(context), context)) return;
    }
    context.note = "The echo always ended first, so only an idle session was checked. Let its turns take 200 ms.";
  });
}

/**
 * A client that finds frames wherever they have arrived, and so accepts any order and any further events. The monitors of its connection
 * check the orders that rules demand. Its methods throw `RuleBroken`.
 */
export class CoreClient {
  readonly connection: Connection;
  readonly #context: CheckContext;
  #refs = 0;

  constructor(context: CheckContext, connection: Connection) {
    this.#context = context;
    this.connection = connection;
  }

  static async connect(context: CheckContext): Promise<CoreClient> {
    return new CoreClient(context, await context.connect());
  }

  /** Returns the first matching frame from an index on, and waits for it if necessary. */
  async find(pattern: JsonObject, rule: string, from = 0): Promise<JsonObject> {
    const found = this.connection.frames.slice(from).find((frame) => match(pattern, frame, new Map()).length === 0);
    return found ?? this.connection.until(pattern, rule);
  }

  /** Sends a message, and returns its reply, which must match a pattern. */
  async ask(message: JsonObject, expected: JsonObject, rule: string): Promise<JsonObject> {
    const ref = `r${++this.#refs}`;
    const from = this.connection.frames.length;
    const model = this.#context.spec.gateway.messages.find(({ type }) => type === message["type"]);
    // Recognize a reply that lacks its `ref`, unless it looks like an announcement.
    const replies = model === undefined || model.announces.some(({ event }) => event === model.reply) ? [] : [model.reply];
    const withoutRef = { type: { $oneOf: ["error", ...replies] }, ref: { $absent: true } };
    const anyReply = { $oneOf: [{ ref }, withoutRef] };
    this.connection.send({ ...message, ref });
    try {
      const reply = await this.find(anyReply, "WS-REPLY-1", from);
      const isError = reply["type"] === "error";
      verifyMatch({ ref }, reply, isError ? "WS-REF-2" : "WS-REF-1");
      verifyMatch(expected, reply, rule);
      if (model !== undefined && (isError || reply["type"] === "ack")) {
        verifyMatch({ messageType: model.type }, reply, isError ? "WS-ERROR-1" : "WS-REPLY-1");
      }
      return reply;
    } catch (error) {
      if (!(error instanceof RuleBroken)) throw error;
      const shown = error.violation.expected === anyReply ? { expected: { ref, ...expected } } : {};
      throw new RuleBroken({ ...error.violation, ...shown, what: `After ${short(message)}: ${error.violation.what}` });
    }
  }

  /** Sends a message that must fail with an error code. */
  fails(message: JsonObject, code: string, rule: string): Promise<JsonObject> {
    return this.ask(message, { type: "error", code }, rule);
  }

  async identity(): Promise<JsonObject> {
    return objectMembers((await this.find({ type: "authenticated" }, "WS-AUTH-1"))["identity"]);
  }

  /** Creates a session of the echo agent, and returns its ID. */
  async create(fields: JsonObject = {}, rule = "WS-SESSION-1"): Promise<string> {
    const given = { agentType: "echo", ...fields };
    const reply = await this.ask({ type: "create_session", ...given }, { $not: { code: "AGENT_NOT_FOUND" } }, "CORE-ECHO-1");
    verifyMatch({ type: "session_created", session: { ...given, status: "inactive", archived: false, lastSeq: 0 } }, reply, rule);
    return String(objectMembers(reply["session"])["id"]);
  }

  /** Joins a session with a cursor, waits for the end of the replay, and returns the snapshot. */
  async join(sessionId: string, cursor: JsonObject = { afterSeq: 0 }, expected: JsonObject = {}, rule = "WS-JOIN-1"): Promise<JsonObject> {
    const pattern = { type: "state_snapshot", session: { id: sessionId }, ...expected };
    const snapshot = await this.ask({ type: "join_session", sessionId, ...cursor }, pattern, rule);
    if ("afterSeq" in cursor) {
      const synced = await this.find({ type: "session_synced", sessionId }, "WS-JOIN-2", this.connection.frames.indexOf(snapshot));
      verifyMatch({ seq: { $min: Number(snapshot["lastSeq"]) } }, synced, "WS-JOIN-2");
    }
    return snapshot;
  }

  /** Creates and joins a session, and returns its ID. */
  async enter(): Promise<string> {
    const sessionId = await this.create();
    await this.join(sessionId);
    return sessionId;
  }

  /** Starts a turn in an idle session, and returns its ID. */
  async start(sessionId: string, text = PROMPT, fields: JsonObject = {}): Promise<string> {
    const expected = { type: "ack", turnId: { $is: "uuid" } };
    const ack = await this.ask({ type: "run_turn", sessionId, text, ...fields }, expected, "WS-TURN-1");
    verifyMatch({ duplicate: { $optional: false } }, ack, "WS-TURN-3");
    return String(ack["turnId"]);
  }

  /** Returns the event that ends a turn. */
  end(turnId: string, rule = "WS-TURN-2"): Promise<JsonObject> {
    return this.find({ type: { $oneOf: ENDS }, turnId }, rule);
  }

  /** Runs a turn in a joined session, and returns its first and last event. */
  async turn(sessionId: string, text = PROMPT, fields: JsonObject = {}): Promise<{ turnId: string; started: JsonObject; end: JsonObject }> {
    const turnId = await this.start(sessionId, text, fields);
    const started = await this.find({ turnId, seq: { $is: "integer" } }, "WS-TURN-2");
    verifyMatch({ type: "turn_started", text }, started, "WS-TURN-2");
    const end = await this.end(turnId);
    verifyMatch({ type: "turn_complete", finalText: text, stopReason: "end_turn" }, end, "CORE-ECHO-1");
    await this.find({ type: "session_state", sessionId, previous: "running", seq: { $min: Number(started["seq"]) } }, "WS-STATE-1");
    return { turnId, started, end };
  }

  /** Returns the durable events of a session that have been read so far. */
  events(sessionId: string): JsonObject[] {
    return durableEvents(this.#context, this.connection.frames, sessionId);
  }

  /** Returns the log of a session, which must fit one page. */
  async log(sessionId: string): Promise<JsonObject[]> {
    const page = await this.ask({ type: "get_events", sessionId, limit: 1000 }, { type: "events", sessionId }, "WS-EVENTS-1");
    return page["events"] as JsonObject[];
  }
}
