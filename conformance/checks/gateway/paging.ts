import type { Check } from "../../runner/check.ts";
import { verify, verifyEqual, verifyMatch } from "../../runner/connection.ts";
import type { JsonObject } from "../../trace/format.ts";
import { createSession, durableEvents, join, readLog, runTurn, TURN_MS, waitForTurnEnd } from "./session-steps.ts";

/** More sessions than fit on the largest page. */
const SESSIONS = 205;
const CREATORS = 5;
const PAGE = 40;
/** Turns whose text together exceeds a page of the log or the history, with the size of each in KiB. */
const TURNS = 7;
const TURN_KIB = 900;

const bytesOf = (value: unknown) => Buffer.byteLength(JSON.stringify(value));

/** Checks of lists with several pages. */
export const PAGING_CHECKS: readonly Check[] = [
  {
    id: "gateway/paging/sessions",
    covers: ["WS-SESSION-3"],
    about: "The pages of a long list of sessions have no gaps or overlaps.",
    needs: {},
    async run(context) {
      const creators = await Promise.all(Array.from({ length: CREATORS }, () => context.connect()));
      const creating = creators.map(async (connection) => {
        const ids: string[] = [];
        for (let count = 0; count < SESSIONS / CREATORS; count += 1) ids.push(await createSession(connection, "echo"));
        return ids;
      });
      const created = (await Promise.all(creating)).flat();
      const connection = await context.connect();
      for (const [limit, first] of [
        [PAGE, PAGE],
        [200, 200],
        [undefined, 100],
      ]) {
        const listed: JsonObject[] = [];
        let cursor: string | null = null;
        do {
          const page: JsonObject = await connection.ask(
            { type: "list_sessions", ...(limit === undefined ? {} : { limit }), ...(cursor === null ? {} : { cursor }) },
            "WS-SESSION-3",
          );
          const sessions = page["sessions"] as JsonObject[];
          if (cursor === null) verifyEqual(sessions.length, first, "WS-SESSION-3", "The first page has the wrong length.");
          listed.push(...sessions);
          cursor = page["nextCursor"] as string | null;
          verify(listed.length <= SESSIONS, "WS-SESSION-3", "The pages overlap or never end.", listed.length);
        } while (cursor !== null);
        verifyEqual(new Set(listed.map(({ id }) => id)), new Set(created), "WS-SESSION-3", "Sessions are missing or listed twice.");
        const times = listed.map(({ updatedAt }) => String(updatedAt));
        verifyEqual(times, times.toSorted().reverse(), "WS-SESSION-3", "The sessions are not sorted by their last update.");
      }
    },
  },
  {
    id: "gateway/paging/bytes",
    covers: ["WS-EVENTS-1", "WS-HISTORY-1"],
    about: "Pages respect their size limit and omit nothing.",
    needs: {},
    async run(context) {
      const connection = await context.connect();
      const sessionId = await createSession(connection, "scripted");
      await join(connection, sessionId);
      const turns: string[] = [];
      for (let turn = 0; turn < TURNS; turn += 1) {
        turns.push(await runTurn(connection, sessionId, `flood ${TURN_KIB}`, { whenBusy: "queue" }));
        await waitForTurnEnd(connection, turns.at(-1) ?? "");
      }
      await connection.until({ type: "session_state", status: "ready" }, "WS-STATE-1");
      const live = durableEvents(context, connection.frames, sessionId);
      const max = context.limit("eventsPageBytes");
      const reader = await context.connect();
      const page = await reader.ask({ type: "get_events", sessionId, limit: 1000 }, "WS-EVENTS-1", TURN_MS);
      verifyMatch({ type: "events", hasMore: true, lastSeq: live.length, events: { $is: "array" } }, page, "WS-EVENTS-1");
      const events = page["events"] as JsonObject[];
      verify(bytesOf(events) <= max + events.length, "WS-EVENTS-1", "A page of the log exceeds the size limit.", bytesOf(events));
      verifyEqual(await readLog(reader, sessionId), live, "WS-EVENTS-1", "The pages of the log have a gap or overlap.");
      const conversation: JsonObject[] = [];
      let beforeSeq: number | null = null;
      do {
        const asked: JsonObject = { type: "get_history", sessionId, ...(beforeSeq === null ? {} : { beforeSeq }) };
        const history: JsonObject = await reader.ask(asked, "WS-HISTORY-1", TURN_MS);
        verifyMatch({ type: "history" }, history, "WS-HISTORY-1");
        const messages = history["messages"] as JsonObject[];
        verify(messages.length > 0, "WS-HISTORY-1", "A page of the history is empty although it is not the last one.");
        const bytes = bytesOf(messages);
        verify(
          bytes <= context.limit("listBytes") + messages.length,
          "WS-HISTORY-1",
          "A page of the history exceeds the size limit.",
          bytes,
        );
        conversation.unshift(...messages);
        beforeSeq = history["nextBeforeSeq"] as number | null;
      } while (beforeSeq !== null);
      const shape = conversation.map(({ role, turnId }) => `${String(role)} ${String(turnId)}`);
      const expected = turns.flatMap((turn) => [`user ${turn}`, `agent ${turn}`]);
      verifyEqual(shape, expected, "WS-HISTORY-1", "The pages of the history have a gap or overlap.");
      const texts = conversation.filter(({ role }) => role === "agent").map(({ text }) => String(text).length);
      verifyEqual(
        texts,
        turns.map(() => TURN_KIB * 1024),
        "WS-HISTORY-1",
        "The text of an agent message is incomplete.",
      );
    },
  },
];
