import { randomBytes } from "node:crypto";
import type { Check } from "../../runner/check.ts";
import { verify, verifyEqual } from "../../runner/connection.ts";
import type { JsonObject } from "../../trace/format.ts";
import { CoreClient, coreCheck } from "./core-client.ts";

/** The size that WS-SESSION-11 names. */
const METADATA_BYTES = 16 * 1024;

/** Checks of the messages that manage sessions. */
export const SESSION_CHECKS: readonly Check[] = [
  coreCheck(
    "sessions/life",
    "A session is created, renamed, archived, unarchived and deleted, and another connection is informed of each step.",
    ["WS-SESSION-1", "WS-SESSION-2", "WS-SESSION-5", "WS-SESSION-6", "WS-SESSION-7", "WS-SESSION-9", "WS-SESSION-10", "WS-TURN-9"],
    async (client, context) => {
      const other = await CoreClient.connect(context);
      await client.fails({ type: "create_session", agentType: "no-such-agent" }, "AGENT_NOT_FOUND", "WS-SESSION-2");
      const metadata = { tags: ["a", 1], nested: { empty: null } };
      const sessionId = await client.create({ name: "First", metadata });
      await other.find({ type: "session_created", session: { id: sessionId } }, "WS-SESSION-9");
      const change = async (message: JsonObject, type: string, fields: JsonObject, rule: string) => {
        const session = { id: sessionId, metadata, ...fields };
        await client.ask({ ...message, sessionId }, { type, session }, rule);
        await other.find({ type, session }, "WS-SESSION-9");
        await client.join(sessionId, { afterSeq: 0 }, { session }, rule);
      };
      await change({ type: "rename_session", name: "Second" }, "session_updated", { name: "Second" }, "WS-SESSION-5");
      await change({ type: "archive_session" }, "session_archived", { archived: true }, "WS-SESSION-6");
      for (const whenBusy of ["reject", "queue", "interrupt"]) {
        await client.fails({ type: "run_turn", sessionId, text: "Hello", whenBusy }, "SESSION_ARCHIVED", "WS-TURN-9");
      }
      await change({ type: "unarchive_session" }, "session_unarchived", { archived: false }, "WS-SESSION-6");
      await client.turn(sessionId, "Hello");
      const joined = await CoreClient.connect(context);
      await joined.join(sessionId);
      const deleted = { type: "session_deleted", sessionId };
      await client.ask({ type: "delete_session", sessionId }, deleted, "WS-SESSION-7");
      await joined.find(deleted, "WS-SESSION-10");
      await other.find(deleted, "WS-SESSION-9");
      await client.fails({ type: "join_session", sessionId }, "SESSION_NOT_FOUND", "WS-SESSION-7");
    },
  ),
  coreCheck(
    "sessions/list",
    "Sessions are listed in pages, the most recently updated first, and archived ones only on request.",
    ["WS-SESSION-3", "WS-SESSION-4"],
    async (client) => {
      // The name separates these sessions from the others of the tenant.
      const query = randomBytes(8).toString("hex");
      const create = () => client.create({ name: query });
      const ids = [await create(), await create(), await create()] as const;
      const list = async (fields: JsonObject, expected: readonly string[], rule: string) => {
        const sessions: JsonObject[] = [];
        const pattern = { type: "session_list", sessions: { $oneOf: [0, 1, 2].map(($size) => ({ $size })) } };
        let cursor: JsonObject | null = {};
        for (let pages = 0; cursor !== null && pages <= ids.length; pages++) {
          const page = await client.ask({ type: "list_sessions", query, limit: 2, ...fields, ...cursor }, pattern, "WS-SESSION-3");
          sessions.push(...(page["sessions"] as JsonObject[]));
          cursor = page["nextCursor"] ? { cursor: page["nextCursor"] } : null;
        }
        const what = `The pages of \`list_sessions\` with ${JSON.stringify({ query, ...fields })} have the wrong sessions.`;
        verifyEqual(sessions.map(({ id }) => id).sort(), expected.toSorted(), rule, what);
        const times = sessions.map(({ updatedAt }) => Date.parse(String(updatedAt)));
        const newestFirst = times.toSorted((a, b) => b - a);
        verifyEqual(times, newestFirst, "WS-SESSION-3", "The sessions are not in descending order of `updatedAt`.");
        return times;
      };
      await client.join(ids[0]);
      const began = Number((await client.turn(ids[0], "Hello")).started["ts"]);
      const [newest = 0] = await list({}, ids, "WS-SESSION-3");
      // A server may round times down to seconds.
      verify(newest >= began || newest === began - (began % 1000), "WS-SESSION-3", "A turn has not changed `updatedAt` of its session.");
      await client.ask({ type: "archive_session", sessionId: ids[1] }, { type: "session_archived" }, "WS-SESSION-6");
      await list({}, [ids[0], ids[2]], "WS-SESSION-4");
      await list({ includeArchived: true }, ids, "WS-SESSION-4");
      await client.ask({ type: "delete_session", sessionId: ids[0] }, { type: "session_deleted" }, "WS-SESSION-7");
      await list({}, [ids[2]], "WS-SESSION-7");
    },
  ),
  coreCheck("sessions/metadata", "Metadata has a maximum size.", ["WS-SESSION-11"], async (client) => {
    const text = "x".repeat(METADATA_BYTES - JSON.stringify({ text: "" }).length);
    await client.create({ metadata: { text } }, "WS-SESSION-11");
    await client.fails({ type: "create_session", agentType: "echo", metadata: { text: `${text}x` } }, "INVALID_MESSAGE", "WS-SESSION-11");
  }),
];
