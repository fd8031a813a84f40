import type { Check } from "../../runner/check.ts";
import { verifyEqual, verifyMatch } from "../../runner/connection.ts";
import type { JsonObject } from "../../trace/format.ts";
import { ENDS } from "../gateway/session-steps.ts";
import { CoreClient, coreCheck, PROMPT, runningTurnCheck } from "./core-client.ts";

/** Checks of the log. They compare it with the live events of the same server, and allow for further events at any time. */
export const REPLAY_CHECKS: readonly Check[] = [
  coreCheck(
    "replay/cursors",
    "A replay continues after its cursor, or starts again if the cursor is of another log.",
    ["WS-JOIN-1", "WS-JOIN-2", "WS-JOIN-4", "WS-LOG-4"],
    async (client, context) => {
      const sessionId = await client.create();
      const idle = { activeTurn: null, pendingRequests: [] };
      const { epoch = null } = await client.join(sessionId, { afterSeq: 0 }, { ...idle, lastSeq: 0, replayFrom: 1, participants: 1 });
      await client.turn(sessionId);
      const live = client.events(sessionId);
      const replay = async (cursor: JsonObject, resume: string, skipped: number, rule: string) => {
        const other = await CoreClient.connect(context);
        const snapshot = await other.join(sessionId, cursor, { resume, replayFrom: skipped + 1 }, rule);
        verifyMatch({ ...idle, epoch, lastSeq: { $min: live.length }, participants: { $min: 2 } }, snapshot, "WS-JOIN-1");
        verifySame(other.events(sessionId), live.slice(skipped), "WS-LOG-4", "in a replay");
      };
      for (const afterSeq of [0, 2, live.length]) await replay({ afterSeq, epoch }, "continued", afterSeq, "WS-JOIN-2");
      await replay({ afterSeq: 3 }, "continued", 3, "WS-JOIN-2");
      await replay({ afterSeq: 2, epoch: "another-log" }, "reset", 0, "WS-JOIN-4");
      await replay({ afterSeq: live.length + 1000, epoch }, "reset", 0, "WS-JOIN-4");
      // The monitors detect a second subscription by its duplicates.
      await client.join(sessionId, { afterSeq: 2, epoch }, { replayFrom: 3 }, "WS-JOIN-2");
      await client.turn(sessionId, "Again");
    },
  ),
  coreCheck(
    "replay/live",
    "A client without a cursor receives the same new events as others, until it leaves.",
    ["WS-JOIN-3", "WS-JOIN-6", "WS-LOG-3"],
    async (client, context) => {
      const sessionId = await client.enter();
      const other = await CoreClient.connect(context);
      const leave = () => other.ask({ type: "leave_session", sessionId }, { type: "ack" }, "WS-JOIN-6");
      await leave();
      await client.turn(sessionId, "Before");
      const snapshot = await other.join(sessionId, {}, { resume: "live" }, "WS-JOIN-3");
      const lastSeq = Number(snapshot["lastSeq"]);
      verifyMatch({ replayFrom: lastSeq + 1 }, snapshot, "WS-JOIN-3");
      const { turnId, end } = await client.turn(sessionId);
      await other.end(turnId, "WS-JOIN-3");
      verifySame(other.events(sessionId), client.events(sessionId).slice(lastSeq, Number(end["seq"])), "WS-LOG-3", "for a second client");
      await leave();
      await client.turn(sessionId, "After");
      // The monitors report any event of the session that precedes the reply.
      await other.ask({ type: "ping" }, { type: "pong" }, "WS-PING-1");
    },
  ),
  runningTurnCheck(
    "replay/lost-connection",
    "A turn continues without its connection, and a client that joins during it misses nothing.",
    ["WS-JOIN-8", "WS-JOIN-5", "WS-JOIN-2"],
    async (client, context) => {
      const other = await CoreClient.connect(context);
      const sessionId = await client.enter();
      const turnId = await client.start(sessionId);
      await client.find({ type: "text_delta", turnId }, "CORE-ECHO-1");
      await client.connection.end();
      const snapshot = await other.join(sessionId);
      const before = other.events(sessionId).slice(0, Number(snapshot["lastSeq"]));
      const text = before.map((event) => (event["type"] === "text_delta" ? event["text"] : "")).join("");
      verifyMatch({ activeTurn: before.some(({ type }) => ENDS.includes(String(type))) ? null : { turnId, text } }, snapshot, "WS-JOIN-5");
      const end = await other.end(turnId, "WS-JOIN-8");
      verifyMatch({ type: "turn_complete", finalText: PROMPT }, end, "WS-JOIN-8");
      return snapshot["activeTurn"] !== null;
    },
  ),
  coreCheck("replay/events", "Pages of the log contain the events that were sent live.", ["WS-EVENTS-1", "WS-LOG-4"], async (client) => {
    const sessionId = await client.enter();
    await client.turn(sessionId, "Hello");
    const live = client.events(sessionId);
    for (const afterSeq of [0, 3, live.length - 2, live.length]) {
      const expected = { type: "events", sessionId, lastSeq: { $min: live.length } };
      const page = await client.ask({ type: "get_events", sessionId, afterSeq, limit: 2 }, expected, "WS-EVENTS-1");
      const rest = Number(page["lastSeq"]) - afterSeq;
      verifyMatch({ events: [{ seq: afterSeq + 1 }, { seq: afterSeq + 2 }].slice(0, rest), hasMore: rest > 2 }, page, "WS-EVENTS-1");
    }
    verifySame(await client.log(sessionId), live, "WS-LOG-4", "in `get_events`");
  }),
  coreCheck("replay/history", "The history has the prompts and answers, in pages from the end.", ["WS-HISTORY-1"], async (client) => {
    const sessionId = await client.enter();
    const page = (fields: JsonObject, expected: JsonObject) =>
      client.ask({ type: "get_history", sessionId, ...fields }, { type: "history", sessionId, ...expected }, "WS-HISTORY-1");
    const messages: JsonObject[] = [];
    await page({}, { messages, nextBeforeSeq: null });
    for (const text of ["One", "Two"]) {
      const { turnId, started, end } = await client.turn(sessionId, text);
      messages.push({ role: "user", text, turnId, seq: Number(started["seq"]) }, { role: "agent", text, turnId, seq: Number(end["seq"]) });
    }
    await page({}, { messages, nextBeforeSeq: null });
    const { nextBeforeSeq = null } = await page({ limit: 3 }, { messages: messages.slice(1), nextBeforeSeq: { $is: "integer" } });
    await page({ limit: 3, beforeSeq: nextBeforeSeq }, { messages: messages.slice(0, 1), nextBeforeSeq: null });
  }),
];

/** Checks that some events begin with those that were sent live. */
function verifySame(events: readonly JsonObject[], live: readonly JsonObject[], rule: string, where: string): void {
  for (const [index, event] of live.entries()) {
    verifyEqual(events[index] ?? null, event, rule, `Event ${event["seq"]} ${where} differs from the live one.`);
  }
}
