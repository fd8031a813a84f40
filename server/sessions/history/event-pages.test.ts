import { expect, test } from "vitest";
import type { EventPage } from "../../../generated/gateway/types.ts";
import { useGateway } from "../../test/fixtures/shared-gateway.ts";

test("afterSeq of another epoch is ignored: the page starts at 1", async () => {
  const gateway = await useGateway();
  const client = await gateway.connect();
  const sessionId = await client.createSession();
  const { epoch } = await client.join(sessionId);
  await client.runTurn(sessionId, "hello");
  const firstSeq = async (query: string, headers: Record<string, string> = {}) => {
    const response = await gateway.request("GET", `/api/v1/sessions/${sessionId}/events?limit=1${query}`, { headers });
    return ((await response.json()) as { items: { seq: number }[] }).items[0]?.seq;
  };
  expect(await firstSeq("&afterSeq=2")).toBe(3);
  expect(await firstSeq(`&afterSeq=2&epoch=${String(epoch)}`)).toBe(3);
  expect(await firstSeq("&afterSeq=2&epoch=another")).toBe(1);
  expect(await firstSeq("&epoch=another", { "last-event-id": "2" })).toBe(1);
  expect(await firstSeq("&afterSeq=1", { "last-event-id": "3" })).toBe(4);
  const page = async (query: string) =>
    (await (await gateway.request("GET", `/api/v1/sessions/${sessionId}/events?${query}`)).json()) as EventPage;
  const { nextCursor, lastSeq } = await page("limit=2");
  expect(await firstSeq(`&afterSeq=1&epoch=another&cursor=${nextCursor}`)).toBe(3);
  expect(await page(`limit=1&afterSeq=${lastSeq - 1}`)).toMatchObject({ items: [{ seq: lastSeq }], nextCursor: null, lastSeq, epoch });
});

test("the history names the newest event, from which a client reads on", async () => {
  const gateway = await useGateway();
  const client = await gateway.connect();
  const sessionId = await client.createSession();
  const lastSeq = async () => (await client.request({ type: "get_history", sessionId }, "history")).lastSeq;
  expect(await lastSeq()).toBe(0);
  await client.join(sessionId);
  await client.runTurn(sessionId, "hello");
  expect(await lastSeq()).toBe((await client.request({ type: "get_events", sessionId }, "events")).lastSeq);
});
