import { expect, test } from "vitest";
import { GatewayProcess } from "../fixtures/gateway-process.ts";
import { SseClient } from "../fixtures/sse-client.ts";
import { temporaryFolder } from "../fixtures/temporary-folder.ts";
import { TestClient } from "../fixtures/test-client.ts";
import { NOTHING, SimulatedDisk } from "./testing/simulated-disk.ts";

async function post(url: string, body: FormData | object): Promise<{ id: string; key: string }> {
  const content = body instanceof FormData ? { body } : { body: JSON.stringify(body), headers: { "content-type": "application/json" } };
  const response = await fetch(url, { method: "POST", ...content });
  expect(response.status, await response.clone().text()).toBe(201);
  return (await response.json()) as { id: string; key: string };
}

test.skipIf(process.platform !== "linux")("a power cut keeps uploads and keys, and no client resumes among other events", async () => {
  const disk = new SimulatedDisk(await temporaryFolder());
  const first = await GatewayProcess.start({ dataDir: disk.dataDir, env: disk.env });
  const before = await TestClient.connect(first.url);
  const sessionId = await before.createSession();
  const { epoch } = await before.join(sessionId);
  const kept = await before.runTurn(sessionId, "kept");
  const form = new FormData();
  form.set("file", new File(["content"], "notes.txt"));
  const file = await post(`${first.url}/api/v1/files`, form);
  const key = await post(`${first.url}/api/v1/api-keys`, { name: "CI", permissions: ["file:read"] });
  await disk.whenSynced(/\.journal$|registry\.db-wal$/);
  // The disk takes nothing after this moment.
  const dataDir = disk.cut(NOTHING);
  const journal = await SseClient.open(`${first.url}/api/v1/journal`);
  const lost = await before.runTurn(sessionId, "lost");
  const entry = await journal.next("turn.completed", ({ data }) => JSON.stringify(data).includes(lost.turnId));
  await first.kill();

  const { url } = await GatewayProcess.start({ dataDir });
  const headers = { authorization: `Bearer ${key.key}` };
  // Only a key that is known is limited to its permissions.
  expect((await fetch(`${url}/api/v1/sessions`, { headers })).status).toBe(403);
  const download = await fetch(`${url}/api/v1/files/${file.id}/content`, { headers });
  expect(await download.text()).toBe("content");
  const after = await TestClient.connect(url);
  const renewed = await after.join(sessionId);
  expect((await after.request({ type: "get_history", sessionId }, "history")).epoch).toBe(renewed.epoch);
  await after.runTurn(sessionId, "other");
  expect((await after.runTurn(sessionId, "events")).seq).toBeGreaterThan(lost.seq);
  const resume = async (cursor: { afterSeq: number; epoch?: string }) =>
    (await (await TestClient.connect(url)).join(sessionId, cursor)).resume;
  expect(await resume({ afterSeq: lost.seq, epoch })).toBe("reset");
  expect(await resume({ afterSeq: lost.seq })).toBe("reset");
  expect(await resume({ afterSeq: kept.seq })).toBe("continued");
  expect(await resume({ afterSeq: lost.seq, epoch: renewed.epoch })).toBe("continued");
  const stream = await SseClient.open(`${url}/api/v1/sessions/${sessionId}/events`, { "last-event-id": String(lost.seq) });
  expect((await stream.next("state_snapshot")).data).toMatchObject({ resume: "reset" });
  expect((await stream.next("turn_complete")).data).toEqual(kept);
  const entries = await fetch(`${url}/api/v1/journal`, { headers: { accept: "text/event-stream", "last-event-id": entry.id } });
  expect(entries.ok).toBe(false);
  expect(await entries.text()).toContain("COMPACTED");
});
