import { expect, test } from "vitest";
import { LIMITS } from "../../../../generated/gateway/limits.ts";
import type { DurableEvent, Media, Session, TurnStarted } from "../../../../generated/gateway/types.ts";
import { useGateway } from "../../../test/fixtures/shared-gateway.ts";
import { startTestGateway, type TestGateway } from "../../../test/fixtures/test-gateway.ts";
import { OfficialClient } from "../../../transports/acp/testing/official-client.ts";
import { AgentCatalogue } from "../../catalogue.ts";
import { testAgentEntry } from "../testing/start-test-agent.ts";

/** Maximum number of bytes that an event contains as base64. */
const INLINE_BYTES = (LIMITS.eventBytes / 2 / 4) * 3;
const catalogue = () => new AgentCatalogue({ tester: testAgentEntry() });

/** Returns the media shown by tools and by the agent itself. */
function shownIn(events: readonly DurableEvent[]): (Media | undefined)[] {
  return events.flatMap((event) => {
    if (event.type === "text_delta") return [event.media];
    if (event.type !== "tool_result") return [];
    return (event.content ?? []).map((item) => (item.type === "text" ? item.media : undefined));
  });
}

async function eventsOf(gateway: TestGateway, sessionId: string): Promise<DurableEvent[]> {
  const response = await gateway.request("GET", `/api/v1/sessions/${sessionId}/events`);
  return ((await response.json()) as { items: DurableEvent[] }).items;
}

async function download(gateway: TestGateway, url = ""): Promise<Buffer> {
  const response = await gateway.request("GET", url);
  expect(response.status).toBe(200);
  return Buffer.from(await response.arrayBuffer());
}

test("an image that fits an event is in it, and a larger one is a file that outlives restart, fork and export", async () => {
  const first = await startTestGateway({ catalogue: catalogue() });
  const client = await first.connect();
  const sessionId = await client.createSession("tester");
  await client.join(sessionId);
  for (const size of [INLINE_BYTES, INLINE_BYTES + 1]) {
    const { turnId = "" } = await client.request({ type: "run_turn", sessionId, text: `picture ${size}` }, "ack");
    expect(await client.turnEnd(turnId)).toMatchObject({ type: "turn_complete", finalText: "[image image/png]" });
  }
  const [small, smallSaid, large, largeSaid] = shownIn(await eventsOf(first, sessionId));
  expect(small).toEqual({ mimeType: "image/png", size: INLINE_BYTES, data: Buffer.alloc(INLINE_BYTES, 1).toString("base64") });
  expect(smallSaid).toEqual(small);
  expect(large).toEqual({ mimeType: "image/png", size: INLINE_BYTES + 1, url: expect.stringMatching(/^\/api\/v1\//) });
  expect(largeSaid).toEqual(large);

  const bytes = Buffer.alloc(INLINE_BYTES + 1, 1);
  const exported = await (await first.request("GET", `/api/v1/sessions/${sessionId}/export`)).text();
  const lines = exported.trim().split("\n");
  expect(shownIn(lines.map((line) => JSON.parse(line) as DurableEvent)).at(-1)).toEqual({ ...large, data: bytes.toString("base64") });
  const forked = (await (await first.request("POST", `/api/v1/sessions/${sessionId}/fork`, { body: {} })).json()) as Session;
  await first.close();

  const second = await startTestGateway({ dataDir: first.dataDir, catalogue: catalogue() });
  expect(await download(second, large?.url)).toEqual(bytes);
  await second.request("DELETE", `/api/v1/sessions/${sessionId}`);
  const copy = shownIn(await eventsOf(second, forked.id)).at(-1);
  expect(copy?.url).toContain(forked.id);
  expect(await download(second, copy?.url)).toEqual(bytes);
});

test("on /acp an image is one, when it is shown and when the session is loaded, and a large one is a link", async () => {
  const gateway = await useGateway({ catalogue: catalogue() });
  const editor = await OfficialClient.connect(gateway.url);
  const { sessionId } = await editor.agent.request("session/new", { cwd: "/x", mcpServers: [], _meta: { agentType: "tester" } });
  for (const size of [3, INLINE_BYTES + 1]) {
    await editor.agent.request("session/prompt", { sessionId, prompt: [{ type: "text", text: `picture ${size}` }] });
  }
  const shown = (frames: readonly unknown[]) =>
    frames.flatMap((frame) => {
      const { content } = (frame as { params?: { update?: { content?: unknown } } }).params?.update ?? {};
      const blocks = Array.isArray(content) ? content.map((item: { content: unknown }) => item.content) : [content];
      return blocks.filter(
        (block): block is { type: string } => (block as { type?: string } | undefined)?.type !== "text" && block !== undefined,
      );
    });
  const live = shown(editor.frames);
  const image = { type: "image", mimeType: "image/png", data: "AQEB" };
  const link = { type: "resource_link", mimeType: "image/png", size: INLINE_BYTES + 1 };
  expect(live).toMatchObject([image, image, link, link]);
  const other = await OfficialClient.connect(gateway.url);
  await other.agent.request("session/load", { sessionId, cwd: "/x", mcpServers: [] });
  expect(shown(other.frames)).toEqual(live);
});

test("everyone who follows a session sees the images that a person sends", async () => {
  const gateway = await useGateway({ catalogue: catalogue() });
  const editor = await OfficialClient.connect(gateway.url);
  const { sessionId } = await editor.agent.request("session/new", { cwd: "/x", mcpServers: [], _meta: { agentType: "tester" } });
  const [small, large] = [Buffer.alloc(3, 1), Buffer.alloc(100_000, 2)];
  const picture = (bytes: Buffer) => ({ type: "image" as const, mimeType: "image/png", data: bytes.toString("base64") });
  await editor.agent.request("session/prompt", { sessionId, prompt: [{ type: "text", text: "say hi" }, picture(small), picture(large)] });

  const started = (await eventsOf(gateway, sessionId)).find(({ type }) => type === "turn_started");
  const [first, second] = (started as TurnStarted).attachments ?? [];
  expect(first).toMatchObject({ mimeType: "image/png", data: picture(small).data, size: 3 });
  expect(await download(gateway, second?.url)).toEqual(large);

  const other = await OfficialClient.connect(gateway.url);
  await other.agent.request("session/load", { sessionId, cwd: "/x", mcpServers: [] });
  const sent = other.updates(sessionId).filter(({ sessionUpdate }) => sessionUpdate === "user_message_chunk");
  expect(sent).toMatchObject([
    { content: { type: "text", text: "say hi" } },
    { content: picture(small) },
    { content: { type: "resource_link", size: large.length } },
  ]);
});
