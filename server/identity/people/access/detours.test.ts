import { once } from "node:events";
import { connect } from "node:net";
import { text } from "node:stream/consumers";
import { expect, onTestFinished, test } from "vitest";
import { LIMITS } from "../../../../generated/gateway/limits.ts";
import { PERMISSIONS_OF } from "../../../../generated/gateway/permissions.ts";
import { useGateway } from "../../../test/fixtures/shared-gateway.ts";
import { startTestGateway, type TestGateway } from "../../../test/fixtures/test-gateway.ts";
import { answerTo, HttpClient } from "../../../transports/acp/transport/testing/http-client.ts";

/** Ways to a permission that somebody does not have. */

const ADA = "acme~ada";

async function call(gateway: TestGateway, token: string, method: string, path: string, body?: unknown) {
  const response = await gateway.request(method, `/api/v1/${path}`, { token, ...(body === undefined ? {} : { body }) });
  const answer = await response.text();
  return { status: response.status, body: (answer === "" ? {} : JSON.parse(answer)) as Record<string, string> };
}

const keyOf = async (gateway: TestGateway, token: string, permissions: readonly string[]) =>
  (await call(gateway, token, "POST", "api-keys", { name: "CI", permissions })).body["key"] ?? "";

test("nobody but an owner makes owners by invitation, not even with all permissions, nor after losing the role", async () => {
  const gateway = await useGateway({ withTokens: true, config: { autoJoinRole: null } });
  const ada = await gateway.connect(ADA);
  await call(gateway, ADA, "PUT", "roles/everything", { permissions: PERMISSIONS_OF.owner });
  await ada.request({ type: "manage_members", action: "add", userId: "eve", customRole: "everything" }, "member_list");
  await ada.request({ type: "manage_members", action: "add", userId: "bob", role: "owner" }, "member_list");
  expect(await call(gateway, "acme~eve", "POST", "invitations", { role: "owner" })).toMatchObject({ status: 403 });
  expect((await call(gateway, "acme~eve", "POST", "invitations", { role: "admin" })).status).toBe(201);
  const { body: invitation } = await call(gateway, "acme~bob", "POST", "invitations", { role: "owner" });
  await ada.request({ type: "manage_members", action: "set_role", userId: "bob", customRole: "everything" }, "member_list");
  const accept = () => call(gateway, "acme~mia", "POST", `invitations/${invitation["id"]}/accept`, { token: invitation["token"] });
  expect((await accept()).status).toBe(404);
  await ada.request({ type: "manage_members", action: "set_role", userId: "bob", role: "owner" }, "member_list");
  expect(await accept()).toMatchObject({ status: 200, body: { role: "owner" } });
});

test("a request that a member began before the removal, and completes after it, changes nothing", async () => {
  const gateway = await startTestGateway({ withTokens: true });
  const ada = await gateway.connect(ADA);
  await gateway.connect("acme~eve");
  const socket = connect(gateway.app.address.port, "127.0.0.1");
  onTestFinished(() => void socket.destroy());
  await once(socket, "connect");
  const body = JSON.stringify({ agentType: "echo", name: "Too late" });
  const open = gateway.app.access.size;
  const head = ["POST /api/v1/sessions HTTP/1.1", "host: 127.0.0.1", "authorization: Bearer acme~eve", "connection: close"];
  socket.write(`${[...head, "content-type: application/json", `content-length: ${body.length}`].join("\r\n")}\r\n\r\n`);
  await expect.poll(() => gateway.app.access.size, { interval: 5 }).toBe(open + 1);
  await ada.request({ type: "manage_members", action: "remove", userId: "eve" }, "member_list");
  socket.write(body);
  expect(await text(socket)).toMatch(/^HTTP\/1.1 403 /);
  expect((await ada.request({ type: "list_sessions" }, "session_list")).sessions).toEqual([]);
});

test("an API key does not get the permissions of its owner by the owner's connection of an editor", async () => {
  const gateway = await useGateway({ withTokens: true });
  const editor = await HttpClient.open(gateway, ADA);
  const key = await keyOf(gateway, ADA, ["session:read"]);
  const program = new HttpClient(gateway, key);
  program.connectionId = editor.connectionId;
  expect((await program.send({ id: 1, method: "session/list", params: {} })).status).toBe(404);
  expect((await program.stream()).status).toBe(404);
  expect((await program.end()).status).toBe(404);
  const own = await HttpClient.open(gateway, key);
  await own.send({ id: 1, method: "session/list", params: {} });
  expect(await answerTo(await own.stream(), 1)).toHaveProperty("result");
});

test("wrong keys of one program do not lock out the valid keys of others behind the same address", async () => {
  const gateway = await startTestGateway({ withTokens: true });
  const key = await keyOf(gateway, ADA, ["session:read"]);
  const { body: old } = await call(gateway, ADA, "POST", "api-keys", { name: "Old", permissions: ["session:read"] });
  const statusOf = async (token = "") => (await call(gateway, token, "GET", "sessions")).status;
  await call(gateway, ADA, "DELETE", `api-keys/${old["id"]}`);
  for (let attempt = 0; attempt < LIMITS.authenticationAttempts; attempt++) expect(await statusOf(old["key"])).toBe(401);
  expect(await statusOf(old["key"])).toBe(429);
  expect(await statusOf(key)).toBe(200);
});
