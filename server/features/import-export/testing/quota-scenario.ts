import { expect } from "vitest";
import type { FileUsage } from "../../../../generated/gateway/types.ts";
import { CHATGPT } from "./conversations.ts";
import { countsOf, type TransferClient } from "./transfer-client.ts";

const conversations = (...ids: string[]) => JSON.stringify(ids.map((id) => ({ ...CHATGPT, conversation_id: id })));
const keeping = (limit: number) => [{ name: "*", history: { enabled: true, limit } }, { name: "typing" }];
const MESSAGE = { event: "message", data: "x".repeat(10_000) };

/** Fills a quota with imported sessions and room history, and frees it. @param kill kills the gateway; returns a client of its successor */
export async function fillAndFreeQuota(first: TransferClient, kill: () => Promise<TransferClient>): Promise<void> {
  let client = first;
  const usage = () => client.call<Required<FileUsage>>("GET", "files/usage");
  const storedMessages = async () => Math.floor((await usage()).roomHistoryBytes / MESSAGE.data.length);
  const send = (event: object = MESSAGE) => client.refusal("POST", "rooms/chat/events", event);

  await client.import(conversations("a"));
  const { importedSessionBytes: ofOne, totalBytes } = await usage();
  await client.call("PATCH", "settings", { settings: { "files.quotaBytes": totalBytes + ofOne + 20_000 } });
  for (const dryRun of [true, false]) {
    const ended = await client.import(conversations("a", "b", "c"), { dryRun });
    expect(countsOf(ended)).toEqual({ sessions: "1 done, 1 existing, 1 failed" });
    expect(ended.problems).toContainEqual(expect.stringContaining("files.quotaBytes"));
  }

  await client.call("PATCH", "settings", { settings: { "files.quotaBytes": (await usage()).totalBytes + 35_000 } });
  await client.call("POST", "rooms", { id: "chat", name: "Chat", events: keeping(10) });
  expect([await send(), await send()]).toEqual([undefined, undefined]);
  client = await kill();
  await expect.poll(storedMessages).toBe(2);
  const { roomHistoryBytes, ...rest } = await usage();
  expect(rest).toMatchObject({ importedSessionBytes: 2 * ofOne, totalBytes: rest.usedBytes + 2 * ofOne + roomHistoryBytes });
  expect((await Promise.all([send(), send(), send()])).sort()).toEqual(["QUOTA_EXCEEDED", "QUOTA_EXCEEDED", undefined]);
  expect(await send({ ...MESSAGE, event: "typing" })).toBeUndefined();

  await client.call("PATCH", "settings", { settings: { "files.quotaBytes": 1 } });
  await client.call("PATCH", "rooms/chat", { events: keeping(1) });
  await expect.poll(storedMessages).toBe(1);
  // Each event displaces the one before it.
  for (let count = 0; count < 7; count++) expect(await send()).toBeUndefined();
  expect(await send({ ...MESSAGE, data: `${MESSAGE.data}x` })).toBe("QUOTA_EXCEEDED");

  await client.call("DELETE", "rooms/chat");
  for (const { id } of await client.sessions()) await client.call("DELETE", `sessions/${id}`);
  await expect.poll(usage).toMatchObject({ importedSessionBytes: 0, roomHistoryBytes: 0, totalBytes: (await usage()).deletedBytes });
}
