import { setTimeout as delay } from "node:timers/promises";
import type { Check } from "../../runner/check.ts";
import { awaitedLater } from "../../runner/check.ts";
import type { CheckContext } from "../../runner/check-context.ts";
import { type Connection, verify, verifyEqual, verifyMatch } from "../../runner/connection.ts";
import type { JsonObject } from "../../trace/format.ts";
import { createSession, durableEvents, ENDS, join, readLog, runTurn, TURN_MS, waitForTurnEnd } from "./session-steps.ts";

/** Number of clients that join during a turn, each with another cursor. */
const JOINERS = 12;
const TURNS = 6;
/** Words of a turn, with the delay between them in ms. */
const WORDS = Array.from({ length: 150 }, (_, index) => `w${index}`).join(" ");
const PACE_MS = 10;

/** Reads until the event `seq` of a session arrives. @throws RuleBroken on a timeout */
async function readTo(connection: Connection, sessionId: string, seq: number, rule: string): Promise<void> {
  const isThere = () =>
    connection.frames.some(
      (frame) => frame["sessionId"] === sessionId && Number(frame["seq"]) >= seq && frame["type"] !== "session_synced",
    );
  while (!isThere()) await connection.next(rule, TURN_MS);
}

/** Starts a turn that streams words, and returns its session and connection. */
async function streaming(context: CheckContext): Promise<{ connection: Connection; sessionId: string; turnId: string }> {
  const connection = await context.connect();
  const sessionId = await createSession(connection, "scripted");
  await join(connection, sessionId);
  const turnId = await runTurn(connection, sessionId, `words ${PACE_MS} ${WORDS}`);
  await connection.until({ turnId, type: "text_delta" }, "WS-TURN-2", new Map(), TURN_MS);
  return { connection, sessionId, turnId };
}

/** Checks of live events and replays. */
export const REPLAY_CHECKS: readonly Check[] = [
  {
    id: "gateway/replay/while-streaming",
    covers: ["WS-JOIN-2", "WS-LOG-4"],
    about: "A client that joins during a turn receives every event after its cursor once and in order.",
    needs: {},
    async run(context) {
      const { connection, sessionId, turnId } = await streaming(context);
      const joiners: { connection: Connection; afterSeq: number }[] = [];
      const ending = awaitedLater(waitForTurnEnd(connection, turnId));
      for (let index = 0; index < JOINERS; index += 1) {
        const joiner = await context.connect();
        const afterSeq = Math.max(0, Number(durableEvents(context, connection.frames, sessionId).at(-1)?.["seq"] ?? 0) - 3 * index);
        joiner.send({ type: "join_session", sessionId, afterSeq });
        joiners.push({ connection: joiner, afterSeq });
        await delay(PACE_MS * 5);
      }
      const { seq } = await ending;
      const log = await readLog(connection, sessionId);
      for (const joiner of joiners) {
        await readTo(joiner.connection, sessionId, Number(seq), "WS-JOIN-2");
        const seen = durableEvents(context, joiner.connection.frames, sessionId).filter((event) => Number(event["seq"]) <= Number(seq));
        verifyEqual(
          seen,
          log.slice(joiner.afterSeq, Number(seq)),
          "WS-JOIN-2",
          `The events after ${joiner.afterSeq} have a gap or a duplicate.`,
        );
        const isSynced = () => joiner.connection.frames.some(({ type }) => type === "session_synced");
        while (!isSynced()) await joiner.connection.next("WS-JOIN-2", TURN_MS);
        const synced = joiner.connection.frames.filter(({ type }) => type === "session_synced");
        verifyEqual(synced.length, 1, "WS-JOIN-2", "`session_synced` was not sent exactly once.");
      }
    },
  },
  {
    id: "gateway/replay/same-everywhere",
    covers: ["WS-LOG-4"],
    about: "An event is identical when received live, in a replay, in a page of the log and as a server-sent event.",
    needs: {},
    async run(context) {
      const connection = await context.connect();
      const sessionId = await createSession(connection, "scripted");
      await join(connection, sessionId);
      const prompt = "think One\nsay Two\ntool search\nfail thing\nwrite a.txt hello\nplan one, two\nrun echo hi\nusage 12\nsay Thrée";
      const turnId = await runTurn(connection, sessionId, prompt);
      await waitForTurnEnd(connection, turnId);
      await connection.until({ type: "session_state", status: "ready" }, "WS-STATE-1");
      const live = durableEvents(context, connection.frames, sessionId);
      verifyEqual(await readLog(connection, sessionId), live, "WS-LOG-4", "The events of `get_events` differ from the live ones.");
      const late = await context.connect();
      await join(late, sessionId);
      verifyEqual(durableEvents(context, late.frames, sessionId), live, "WS-LOG-4", "The replayed events differ from the live ones.");
      const path = `/api/v1/sessions/${sessionId}/events?afterSeq=0`;
      const stream = await context.open({ path, sse: true, headers: { accept: "text/event-stream" } }, "WS-LOG-4");
      const streamed: unknown[] = [];
      while (streamed.length < live.length) {
        const { id, data } = await stream.next("WS-LOG-4");
        if (id !== undefined) streamed.push(data);
      }
      verifyEqual(streamed, live, "WS-LOG-4", "The server-sent events differ from the live ones.");
    },
  },
  {
    id: "gateway/replay/one-order",
    covers: ["WS-LOG-3", "WS-TURN-5"],
    about: "All clients of a session receive the same order of events, also when they act concurrently.",
    needs: {},
    async run(context) {
      const connections = await Promise.all(["owner", "owner", "member", "viewer"].map((as) => context.connect(as)));
      const [first, second, third] = connections;
      if (first === undefined || second === undefined || third === undefined) return;
      const sessionId = await createSession(first, "scripted");
      for (const connection of connections) await join(connection, sessionId);
      const acting = [first, second, third].map(async (connection) => {
        const turns: string[] = [];
        for (let turn = 0; turn < TURNS; turn += 1)
          turns.push(await runTurn(connection, sessionId, `say ${turn}\ntool t`, { whenBusy: "queue" }));
        return turns;
      });
      const turns = (await Promise.all(acting)).flat();
      const hasEnded = (turnId: string) => first.frames.some((frame) => frame["turnId"] === turnId && ENDS.includes(String(frame["type"])));
      while (!turns.every(hasEnded)) await first.next("WS-TURN-2", TURN_MS);
      const log = await readLog(first, sessionId);
      const last = Number(log.at(-1)?.["seq"]);
      for (const connection of connections) {
        await readTo(connection, sessionId, last, "WS-LOG-3");
        verifyEqual(
          durableEvents(context, connection.frames, sessionId).slice(0, last),
          log,
          "WS-LOG-3",
          "A client received different events, or in a different order.",
        );
      }
      verifyEqual(new Set(turns).size, turns.length, "WS-TURN-5", "Two turns have the same id.");
    },
  },
  {
    id: "gateway/replay/kill-under-load",
    covers: ["WS-LOG-2", "WS-LOG-1", "WS-TURN-2", "WS-TURN-3"],
    about: "All events that clients received, and all turns that were acknowledged, exist after `kill -9` under load.",
    needs: { restarts: true },
    async run(context) {
      const seen = new Map<string, JsonObject[]>();
      const accepted = new Map<string, { sessionId: string; turnId: string }>();
      for (let round = 1; round <= 2; round += 1) {
        const playing = await Promise.all([1, 2, 3].map(() => streaming(context)));
        await delay(PACE_MS * 20 * round);
        for (const [index, { connection, sessionId }] of playing.entries()) {
          const clientTurnId = `round-${round}-${index}`;
          const turnId = await runTurn(connection, sessionId, "say Waited", { whenBusy: "queue", clientTurnId });
          accepted.set(clientTurnId, { sessionId, turnId });
        }
        await context.servers.control("kill", "gateway");
        for (const { connection, sessionId } of playing) {
          await connection.closed("WS-LOG-2");
          seen.set(sessionId, durableEvents(context, connection.frames, sessionId));
        }
        await context.servers.control("start", "gateway");
      }
      const after = await context.connect();
      for (const [sessionId, events] of seen) {
        await join(after, sessionId, 0, "WS-LOG-2");
        const log = durableEvents(context, after.frames, sessionId);
        verifyEqual(log.slice(0, events.length), events, "WS-LOG-2", "Events that a client received are missing or have changed.");
      }
      for (const [clientTurnId, { sessionId, turnId }] of accepted) {
        const again = await after.ask({ type: "run_turn", sessionId, text: "say Waited", clientTurnId }, "WS-TURN-3", TURN_MS);
        verifyMatch({ type: "ack", turnId, duplicate: true }, again, "WS-TURN-3");
        const ofTurn = () => after.frames.filter((frame) => frame["turnId"] === turnId && frame["seq"] !== undefined);
        while (!ofTurn().some(({ type }) => ENDS.includes(String(type)))) await after.next("WS-TURN-2", TURN_MS);
        verifyEqual(
          ofTurn().filter(({ type }) => type === "turn_started").length,
          1,
          "WS-TURN-2",
          "An accepted turn did not start exactly once.",
        );
        verify(
          ofTurn().at(0)?.["type"] === "turn_started",
          "WS-TURN-2",
          "The first event of the turn is not `turn_started`.",
          ofTurn().at(0),
        );
      }
    },
  },
];
