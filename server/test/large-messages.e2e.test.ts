import { expect, test } from "vitest";
import { WebSocket } from "ws";
import { LIMITS } from "../../generated/gateway/limits.ts";
import { ScriptedAgents } from "../agents/testing/scripted-agents.ts";
import { useGateway } from "./fixtures/shared-gateway.ts";

/** A message of exactly so many bytes. */
function ofBytes(bytes: number, start: string): string {
  return `${start}${"x".repeat(bytes - start.length - 2)}"}`;
}

test("a photo of 2 MB reaches the agent with a prompt over the socket and over REST", async () => {
  const agents = new ScriptedAgents();
  const gateway = await useGateway({ catalogue: agents.catalogue });
  const client = await gateway.connect();
  const sessionId = await client.createSession("scripted");
  const photo = { name: "photo.jpg", mimeType: "image/jpeg", data: Buffer.alloc(2_000_000, 7).toString("base64") };
  const prompt = { text: "What is this?", attachments: [photo] };
  const sent = [
    () => client.request({ type: "run_turn", sessionId, ...prompt }, "ack"),
    () => gateway.request("POST", `/api/v1/sessions/${sessionId}/turns`, { body: { ...prompt, whenBusy: "queue" } }),
  ];
  for (const send of sent) {
    await send();
    const turn = await agents.next();
    expect(turn.input.attachments).toEqual([photo]);
    turn.complete();
  }
});

test("who has not authenticated may send less, until they do", async () => {
  const gateway = await useGateway({ withTokens: true });
  const max = LIMITS.unauthenticatedFrameBytes;
  const ping = (bytes: number) => ofBytes(bytes, '{"type":"ping","ref":"mine","pad":"');
  const client = await gateway.open();
  client.sendRaw(ping(max));
  expect(await client.next("error")).toMatchObject({ code: "UNAUTHENTICATED", ref: "mine" });
  await client.request({ type: "authenticate", token: "acme~ada" }, "authenticated");
  client.sendRaw(ping(max + 1));
  expect(await client.next("pong")).toMatchObject({ ref: "mine" });

  const stranger = await gateway.open();
  stranger.sendRaw(ping(max + 1));
  expect(await stranger.next("error")).toMatchObject({ code: "MESSAGE_TOO_LARGE", message: expect.stringContaining(String(max)) });
  expect((await stranger.closed).code).toBe(1009);

  const editor = new WebSocket(`${gateway.url.replace("http", "ws")}/acp`);
  const closed = new Promise<number>((resolve) => editor.once("close", resolve));
  await new Promise((resolve) => editor.once("open", resolve));
  editor.send(ofBytes(max + 1, '{"jsonrpc":"2.0","method":"_x","pad":"'));
  expect(await closed).toBe(1009);
});
