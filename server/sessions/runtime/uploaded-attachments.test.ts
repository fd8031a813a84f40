import { readFile } from "node:fs/promises";
import { expect, test } from "vitest";
import type { DurableEvent, Media, Session, TurnStarted, Upload } from "../../../generated/gateway/types.ts";
import { ScriptedAgents } from "../../agents/testing/scripted-agents.ts";
import { useGateway } from "../../test/fixtures/shared-gateway.ts";
import { startTestGateway, type TestGateway } from "../../test/fixtures/test-gateway.ts";
import { OfficialClient } from "../../transports/acp/testing/official-client.ts";

const LARGE = Buffer.alloc(200_000, 0xff);

async function upload(gateway: TestGateway, name: string, content: Buffer): Promise<string> {
  const form = new FormData();
  form.append("file", new Blob([new Uint8Array(content)]), name);
  return ((await (await fetch(`${gateway.url}/api/v1/files`, { method: "POST", body: form })).json()) as Upload).id;
}

function attachmentsIn(events: readonly DurableEvent[]): Media[][] {
  return events.filter((event): event is TurnStarted => event.type === "turn_started").map(({ attachments = [] }) => attachments);
}

async function eventsOf(gateway: TestGateway, sessionId: string): Promise<DurableEvent[]> {
  return ((await (await gateway.request("GET", `/api/v1/sessions/${sessionId}/events`)).json()) as { items: DurableEvent[] }).items;
}

const download = async (gateway: TestGateway, url = "") => Buffer.from(await (await gateway.request("GET", url)).arrayBuffer());

test("uploaded files reach the agent on every way in, and outlive their deletion, a restart, a fork and an export", async () => {
  const agents = new ScriptedAgents();
  const first = await startTestGateway({ catalogue: agents.catalogue });
  const [small, large] = [await upload(first, "small.txt", Buffer.from("hi")), await upload(first, "large.bin", LARGE)];
  const attachments = [{ fileId: small }, { fileId: large, name: "renamed.bin" }];
  const client = await first.connect();
  const sessionId = await client.createSession("scripted");
  await client.join(sessionId);

  await client.request({ type: "run_turn", sessionId, text: "Look", attachments }, "ack");
  const turn = await agents.next();
  const [inline, local] = turn.input.attachments;
  expect(inline).toEqual({ name: "small.txt", mimeType: "text/plain", data: Buffer.from("hi").toString("base64") });
  expect(local).toMatchObject({ name: "renamed.bin", mimeType: "application/octet-stream", size: LARGE.length });
  expect(await readFile((local as { path: string }).path)).toEqual(LARGE);
  turn.complete();
  await client.next("turn_complete");
  await first.request("POST", `/api/v1/sessions/${sessionId}/turns`, { body: { text: "Look", attachments } });
  (await agents.next()).complete();
  await client.next("turn_complete");
  const editor = await OfficialClient.connect(first.url);
  await editor.agent.request("session/load", { sessionId, cwd: "/x", mcpServers: [] });
  const links = [small, large].map((id) => ({ type: "resource_link" as const, name: "", uri: `/api/v1/files/${id}` }));
  const prompt = [
    { type: "text" as const, text: "Look" },
    { ...links[0], name: "small.txt" },
    { ...links[1], name: "renamed.bin" },
  ];
  const prompted = editor.agent.request("session/prompt", { sessionId, prompt: prompt as never });
  (await agents.next()).complete();
  await prompted;

  const [shown, ...others] = attachmentsIn(await eventsOf(first, sessionId));
  expect(shown).toEqual([
    { name: "small.txt", mimeType: "text/plain", size: 2, fileId: small, data: Buffer.from("hi").toString("base64") },
    { name: "renamed.bin", mimeType: "application/octet-stream", size: LARGE.length, fileId: large, url: expect.stringMatching(/^\//) },
  ]);
  expect(others).toEqual([shown, shown]);

  for (const id of [small, large]) expect((await first.request("DELETE", `/api/v1/files/${id}`)).status).toBe(204);
  const exported = (await (await first.request("GET", `/api/v1/sessions/${sessionId}/export`)).text()).trim().split("\n");
  const [told] = attachmentsIn(exported.map((line) => JSON.parse(line) as DurableEvent));
  expect(told?.[1]?.data).toBe(LARGE.toString("base64"));
  const fork = (await (await first.request("POST", `/api/v1/sessions/${sessionId}/fork`, { body: {} })).json()) as Session;
  await first.close();

  const second = await startTestGateway({ dataDir: first.dataDir, catalogue: agents.catalogue });
  expect(await download(second, shown?.[1]?.url)).toEqual(LARGE);
  await second.request("DELETE", `/api/v1/sessions/${sessionId}`);
  const [copied] = attachmentsIn(await eventsOf(second, fork.id));
  expect(await download(second, copied?.[1]?.url)).toEqual(LARGE);
});

test("a turn with a file that does not exist, or belongs to another tenant, is rejected and does not run", async () => {
  const gateway = await useGateway({ withTokens: true });
  const form = new FormData();
  form.append("file", new Blob(["secret"]), "a.txt");
  const headers = { authorization: "Bearer other~eve" };
  const { id } = (await (await fetch(`${gateway.url}/api/v1/files`, { method: "POST", body: form, headers })).json()) as Upload;
  const client = await gateway.connect("acme~ada");
  const sessionId = await client.createSession();
  for (const fileId of [id, "00000000-0000-4000-8000-000000000000"]) {
    expect(await client.refusal({ type: "run_turn", sessionId, text: "Look", attachments: [{ fileId }] })).toBe("FILE_NOT_FOUND");
  }
  expect((await client.request({ type: "get_events", sessionId }, "events")).lastSeq).toBe(0);
});
