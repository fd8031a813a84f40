import type { Check } from "../../runner/check.ts";
import type { CheckContext } from "../../runner/check-context.ts";
import { verify, verifyEqual, verifyMatch } from "../../runner/connection.ts";
import type { Json, JsonObject } from "../../trace/format.ts";
import { createSession, join, runTurn, waitForTurnEnd } from "../gateway/session-steps.ts";

const MANY = 45;
/** A page size that does not divide `MANY`. */
const LIMIT = 7;
const TURNS = 6;

/** Checks of long lists, and of event streams. */
export const PAGE_CHECKS: readonly Check[] = [
  {
    id: "rest/pages/lists",
    covers: ["REST-PAGE-1"],
    about: "The pages of sessions, projects and devices contain each item once, also if items are created or deleted in between.",
    needs: {},
    async run(context) {
      for (let count = 0; count < MANY; count += 1) {
        await context.request({ method: "POST", path: "/api/v1/sessions", body: { agentType: "scripted", name: `s${count}` } });
        await context.request({ method: "POST", path: "/api/v1/projects", body: { name: `p${count}` } });
        await context.request({ method: "PUT", path: `/api/v1/me/devices/d${count}`, body: { name: `d${count}` } });
      }
      for (const resource of ["sessions", "projects", "me/devices"]) {
        const pages = await pagesOf(context, resource);
        const ids = pages.flat().map(({ id }) => id);
        verifyEqual(
          [ids.length, new Set(ids).size],
          [MANY, MANY],
          "REST-PAGE-1",
          `The pages of ${resource} do not contain each item exactly once.`,
        );
        verify(
          pages.slice(0, -1).every(({ length }) => length === LIMIT),
          "REST-PAGE-1",
          `A page of ${resource} other than the last one is not full.`,
          pages.map(({ length }) => length),
        );
        await whileDeleting(context, resource, ids.map(String));
      }
    },
  },
  {
    id: "rest/pages/foreign-cursors",
    covers: ["REST-PAGE-1"],
    about: "An invalid cursor fails with INVALID_MESSAGE on every list.",
    needs: {},
    async run(context) {
      const session = await context.request({ method: "POST", path: "/api/v1/sessions", body: { agentType: "scripted" } });
      const id = String((session.body as JsonObject)["id"]);
      const lists = context.spec.gateway.operations.filter(
        ({ parameters, forOperators }) => !forOperators && parameters.some(({ wireName }) => wireName === "cursor"),
      );
      for (const { path, parameters } of lists) {
        const needed = parameters
          .filter(({ required, in: place }) => required && place === "query")
          .map(({ wireName }) => `&${wireName}=a`);
        // In Base64: an object, an empty list, null, and lists with invalid numbers.
        for (const cursor of ["nonsense", "e30", "W10", "bnVsbA", "W251bGxd", "Wy0xXQ", "WzEuNV0"]) {
          const url = `${path.replace("{sessionId}", id)}?cursor=${cursor}${needed.join("")}`;
          const answer = await context.request({ method: "GET", path: url });
          // The versions of a missing file may be rejected before the cursor is checked.
          const codes = needed.length === 0 ? ["INVALID_MESSAGE"] : ["INVALID_MESSAGE", "FILE_NOT_FOUND"];
          verifyMatch({ body: { code: { $oneOf: codes } } }, { body: answer.body, url }, "REST-PAGE-1");
        }
      }
    },
  },
  {
    id: "rest/pages/streams",
    covers: ["REST-SSE-1", "REST-EVENTS-1"],
    about: "A stream started at any position during a turn contains every event once and in order, identical to the pages of the log.",
    needs: {},
    async run(context) {
      const connection = await context.connect();
      const sessionId = await createSession(connection, "echo");
      await join(connection, sessionId);
      const path = `/api/v1/sessions/${sessionId}/events`;
      const streams: { after: number; connection: Awaited<ReturnType<CheckContext["open"]>> }[] = [];
      let last = 0;
      for (let turn = 0; turn < TURNS; turn += 1) {
        const turnId = await runTurn(connection, sessionId, `word `.repeat(20 + turn));
        const after = Math.max(0, last - turn);
        streams.push({
          after,
          connection: await context.open({ path, sse: true, headers: { "last-event-id": String(after) } }, "REST-SSE-1"),
        });
        await waitForTurnEnd(connection, turnId);
        last = Number((await connection.until({ type: "session_state", status: "ready" }, "WS-STATE-1"))["seq"]);
      }
      const log = (await pagesOf(context, `sessions/${sessionId}/events`, 50)).flat();
      verifyEqual(
        log.map(({ seq }) => seq),
        Array.from({ length: last }, (_, index) => index + 1),
        "REST-EVENTS-1",
        "The pages of the log have a gap or a duplicate.",
      );
      for (const { after, connection: stream } of streams) {
        await stream.until({ id: String(last) }, "REST-SSE-1");
        const streamed = stream.frames.filter(({ id }) => id !== undefined);
        verifyEqual(
          streamed.map(({ id }) => Number(id)),
          log.slice(after).map(({ seq }) => seq),
          "REST-SSE-1",
          `The stream after ${after} has a gap or a duplicate.`,
        );
        verifyEqual(
          streamed.map(({ data }) => data),
          log.slice(after),
          "REST-SSE-1",
          "A streamed event differs from the log.",
        );
      }
    },
  },
];

/** Reads a list page by page. @throws RuleBroken if it does not end */
async function pagesOf(context: CheckContext, resource: string, limit = LIMIT): Promise<JsonObject[][]> {
  const pages: JsonObject[][] = [];
  let cursor: Json = "";
  do {
    const next: string = cursor === "" ? "" : `&cursor=${encodeURIComponent(String(cursor))}`;
    const { body } = await context.request({ method: "GET", path: `/api/v1/${resource}?limit=${limit}${next}` });
    const { items, nextCursor } = body as { items: JsonObject[]; nextCursor: string | null };
    pages.push(items);
    cursor = nextCursor;
    verify(pages.length <= 10 * MANY, "REST-PAGE-1", `The pages of ${resource} never end.`);
  } while (cursor !== null);
  return pages;
}

/** Checks that deleting an item of the first page does not skip items of the next one. */
async function whileDeleting(context: CheckContext, resource: string, ids: readonly string[]): Promise<void> {
  const path = `/api/v1/${resource}`;
  const first = (await context.request({ method: "GET", path: `${path}?limit=${LIMIT}` })).body as { nextCursor: string };
  await context.request({ method: "DELETE", path: `${path}/${ids[0]}` });
  const second = await context.request({ method: "GET", path: `${path}?limit=${LIMIT}&cursor=${encodeURIComponent(first.nextCursor)}` });
  verifyEqual(
    (second.body as { items: JsonObject[] }).items.map(({ id }) => id),
    ids.slice(LIMIT, 2 * LIMIT),
    "REST-PAGE-1",
    `An item of ${resource} was skipped after an earlier one was deleted.`,
  );
}
