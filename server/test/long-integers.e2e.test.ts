import { execFile } from "node:child_process";
import { promisify } from "node:util";
import { expect, test } from "vitest";
import { TransferClient } from "../features/import-export/testing/transfer-client.ts";
import { openSocket } from "../features/rooms/testing/socket-io-client.ts";
import { issue } from "../features/rooms/testing/visitors.ts";
import { expectLong, expectLongFrame, expectLongOnSockets, LONG, LONG_JSON, storeLong, textOf } from "./fixtures/long-integers.ts";
import { temporaryFolder } from "./fixtures/temporary-folder.ts";
import { startTestGateway } from "./fixtures/test-gateway.ts";

test("free JSON keeps its integers through a restart, a fork, an export and an import", async () => {
  const first = await startTestGateway();
  const paths = await storeLong(first);
  await first.close();
  const gateway = await startTestGateway({ dataDir: first.dataDir });
  for (const path of paths) await expectLong(gateway, "GET", path);
  await expectLong(gateway, "POST", `${paths[1]}/fork`, {});

  const { archive } = await new TransferClient(gateway).export();
  const other = await startTestGateway();
  expect(await new TransferClient(other).import(archive)).toMatchObject({ state: "done", problems: [] });
  for (const path of ["sessions", "projects", "settings", "rooms/chat/events"]) await expectLong(other, "GET", path);
});

test("every transport passes them on", async () => {
  const gateway = await startTestGateway();
  await storeLong(gateway);
  await expectLongOnSockets(gateway);
  // A large body is parsed in slices.
  await expectLong(gateway, "POST", "sessions", { instructions: "💡".repeat(20_000), agentType: "echo", metadata: LONG });

  const params = { name: "create_session", arguments: { agentType: "echo", metadata: LONG } };
  await expectLong(gateway, "POST", "mcp", { jsonrpc: "2.0", id: 1, method: "tools/call", params });

  const visitor = await gateway.connect(await issue(gateway));
  await visitor.request({ type: "join_room", roomId: "chat" }, "room_joined");
  const socket = openSocket(gateway.url, { transports: ["websocket"] });
  await socket.emitWithAck("dialogue:join", { roomId: "chat" });
  const packets: unknown[] = [];
  socket.io.engine.on("data", (packet) => packets.push(packet));
  const event = { roomId: "chat", event: "message", data: { sent: LONG } };
  await expectLongFrame(visitor.socket, '"sent"', () => socket.emitWithAck("dialogue:trigger", event));
  await socket.emitWithAck("dialogue:getHistory", { roomId: "chat" });
  expect(packets.at(-1)).toContain(`{"sent":${LONG_JSON}}`);
});

test("the command line sends and prints them", async () => {
  const gateway = await startTestGateway();
  const env = { PATH: process.env["PATH"], HOME: await temporaryFolder() };
  const run = (...args: string[]) =>
    promisify(execFile)(process.execPath, ["clients/cli/diminuendo.js", "config", ...args, "--url", gateway.url], { env });
  await run("set", "long", LONG_JSON);
  expect((await run("get", "long")).stdout.replace(/\s/g, "")).toContain(LONG_JSON);
});

test("the payload of a webhook keeps them for conditions and the prompt", async () => {
  const gateway = await startTestGateway();
  const triggers = [{ type: "webhook", scheme: "none", conditions: [{ field: "body.id", values: [String(LONG.id)] }] }];
  const automation = { name: "Long", agentType: "echo", prompt: "{{body.id}}", triggers };
  const { webhookUrl } = JSON.parse(await textOf(gateway, "POST", "automations", automation));
  expect((await gateway.request("POST", new URL(webhookUrl).pathname, { body: LONG })).status).toBe(202);
  const messages = async () => {
    const [session] = JSON.parse(await textOf(gateway, "GET", "sessions")).items;
    return session && textOf(gateway, "GET", `sessions/${session.id}/messages`);
  };
  await expect.poll(messages, { timeout: 30_000 }).toContain(String(LONG.id));
});

test("typed fields are validated as numbers", async () => {
  const gateway = await startTestGateway();
  const client = await gateway.connect();
  expect(await client.ask({ type: "create_session", agentType: "echo", metadata: LONG.id })).toMatchObject({
    code: "INVALID_MESSAGE",
    details: [{ path: "/metadata", message: "must be object" }],
  });
  const sessionId = await client.createSession();
  const fork = async (seq: number | bigint) => {
    const { code, details } = JSON.parse(
      await (await gateway.request("POST", `/api/v1/sessions/${sessionId}/fork`, { body: { seq } })).text(),
    );
    return { code, details };
  };
  expect(await fork(LONG.id)).toEqual(await fork(Number(LONG.id)));
});
