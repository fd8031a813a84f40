import { once } from "node:events";
import { connect, type Socket } from "node:net";
import { setTimeout as delay } from "node:timers/promises";
import { expect, onTestFinished, test } from "vitest";
import { CLOSE_CODES } from "../../../../generated/gateway/close-codes.ts";
import { TenantGate } from "../../../core/platform/tenant-gate.ts";
import { type Claims, CredentialAccess, Member, OperatorAccess } from "../../../core/request/membership.ts";
import { SseClient } from "../../../test/fixtures/sse-client.ts";
import { startTestGateway, type TestGateway } from "../../../test/fixtures/test-gateway.ts";
import { RawClient } from "../../../transports/acp/testing/raw-client.ts";
import type { TokenVerifier } from "../auth/authenticator.ts";
import { ACCESS_ENDS, type AccessEnd, type AccessHolder, accessError, OpenAccess } from "./open-access.ts";

/** Takes `tenant~user~session` for a token of that session. */
const sessionVerifier: TokenVerifier = {
  async verify(token): Promise<Claims> {
    const [tenantId = "", userId = "", sessionId = ""] = token.split("~");
    return { tenantId, userId, email: "", expiresAt: null, sessionId };
  },
};

const start = () => startTestGateway({ withTokens: true, verifier: sessionVerifier });

/** Sends the head of a request over a bare socket, and what it has of the body. */
async function begin(gateway: TestGateway, lines: readonly string[], body = ""): Promise<Socket> {
  const socket = connect(gateway.app.address.port, "127.0.0.1");
  onTestFinished(() => void socket.destroy());
  socket.on("error", () => undefined);
  await once(socket, "connect");
  socket.write(`${[...lines, "host: 127.0.0.1"].join("\r\n")}\r\n\r\n${body}`);
  return socket;
}

/** Opens one of each kind by a token. The results resolve when the gateway has closed them. */
async function openAll(gateway: TestGateway, token: string, sessionId: string) {
  const authorization = `Bearer ${token}`;
  const socket = await gateway.connect(token);
  await socket.join(sessionId);
  const editor = await RawClient.initialized(gateway.url, { token });
  const events = await SseClient.open(`${gateway.url}/api/v1/sessions/${sessionId}/events`, { authorization });
  await events.next("session_synced");
  const activity = await SseClient.open(`${gateway.url}/api/v1/activity`, { authorization });
  expect([events.status, activity.status]).toEqual([200, 200]);
  const initialized = await gateway.request("POST", "/acp", {
    token,
    body: { jsonrpc: "2.0", id: 0, method: "initialize", params: { protocolVersion: 1 } },
  });
  const connectionId = initialized.headers.get("acp-connection-id") ?? "";
  const editorStream = await SseClient.open(`${gateway.url}/acp`, { authorization, "acp-connection-id": connectionId });
  const open = gateway.app.access.size;
  const upload = await begin(
    gateway,
    [
      "POST /api/v1/files HTTP/1.1",
      `authorization: ${authorization}`,
      "content-type: multipart/form-data; boundary=x",
      "content-length: 1000000",
    ],
    '--x\r\ncontent-disposition: form-data; name="file"; filename="a.txt"\r\n\r\nbeginning',
  );
  await expect.poll(() => gateway.app.access.size, { interval: 5 }).toBe(open + 1);
  return {
    socket: socket.closed.then(({ code }) => code),
    editor: editor.closed.then(({ code }) => code),
    events: events.ended.then(() => "ended"),
    activity: activity.ended.then(() => "ended"),
    editorStream: editorStream.ended.then(() => "ended"),
    upload: once(upload, "close").then(() => "ended"),
  };
}

/** Resolves to how each has ended. @param otherwise result for those that are still open when it resolves */
async function endsOf(opened: Record<string, Promise<unknown>>, ...otherwise: Promise<unknown>[]): Promise<Record<string, unknown>> {
  const entries = Object.entries(opened).map(async ([name, end]) => [name, await Promise.race([end, ...otherwise])]);
  return Object.fromEntries(await Promise.all(entries));
}

const allEnded = (code: number) => ({
  socket: code,
  editor: code,
  events: "ended",
  activity: "ended",
  editorStream: "ended",
  upload: "ended",
});
const allOpen = { socket: "open", editor: "open", events: "open", activity: "open", editorStream: "open", upload: "open" };

test("an ended session closes its sockets, editors, streams and uploads, and no other session's", async () => {
  const gateway = await start();
  const owner = await gateway.connect("acme~ada~desk");
  const sessionId = await owner.createSession();
  const lost = await openAll(gateway, "acme~ada~laptop", sessionId);
  const kept = await openAll(gateway, "acme~ada~phone", sessionId);
  gateway.app.access.endSession("laptop");
  expect(await endsOf(lost)).toEqual(allEnded(CLOSE_CODES.NOT_AUTHENTICATED));
  expect(await endsOf(kept, delay(100, "open"))).toEqual(allOpen);
  expect((await gateway.request("GET", "/api/v1/sessions", { token: "acme~ada~laptop" })).status).toBe(401);
  const again = await gateway.open();
  expect(await again.refusal({ type: "authenticate", token: "acme~ada~laptop" })).toBe("AUTH_FAILED");
  expect((await gateway.request("GET", "/api/v1/sessions", { token: "acme~ada~phone" })).status).toBe(200);
});

test("a removed member loses all of them, and the others nothing", async () => {
  const gateway = await start();
  const owner = await gateway.connect("acme~ada~desk");
  const sessionId = await owner.createSession();
  const removed = await openAll(gateway, "acme~eve~laptop", sessionId);
  await owner.request({ type: "manage_members", action: "remove", userId: "eve" }, "member_list");
  expect(await endsOf(removed)).toEqual(allEnded(CLOSE_CODES.FORBIDDEN));
  expect(await owner.request({ type: "ping" }, "pong")).toBeDefined();
  await expect.poll(() => gateway.app.access.size, { interval: 5 }).toBe(1);
});

test("a deleted API key loses all of them, and its owner nothing", async () => {
  const gateway = await start();
  const owner = await gateway.connect("acme~ada~desk");
  const sessionId = await owner.createSession();
  const body = { name: "CI", permissions: ["session:read", "file:write"] };
  const created = await gateway.request("POST", "/api/v1/api-keys", { token: "acme~ada~desk", body });
  const { key, id } = (await created.json()) as { key: string; id: string };
  const opened = await openAll(gateway, key, sessionId);
  expect((await gateway.request("DELETE", `/api/v1/api-keys/${id}`, { token: "acme~ada~desk" })).status).toBe(204);
  expect(await endsOf(opened)).toEqual(allEnded(CLOSE_CODES.NOT_AUTHENTICATED));
  expect(await owner.request({ type: "ping" }, "pong")).toBeDefined();
});

test("a connection that authenticates again with an API key that may not read sessions receives nothing of them", async () => {
  const gateway = await start();
  const ada = await gateway.connect("acme~ada~desk");
  const body = { name: "Upload", permissions: ["file:write"] };
  const created = await gateway.request("POST", "/api/v1/api-keys", { token: "acme~ada~desk", body });
  const { key } = (await created.json()) as { key: string };
  const client = await gateway.connect("acme~ada~desk");
  const sessionId = await ada.createSession();
  await client.join(sessionId);
  await client.request({ type: "authenticate", token: key }, "authenticated");
  const before = client.heard.length;
  await ada.join(sessionId);
  const { turnId = "" } = await ada.request({ type: "run_turn", sessionId, text: "secret" }, "ack");
  await ada.turnEnd(turnId);
  await client.request({ type: "ping" }, "pong");
  expect(client.heard.slice(before).map(({ type }) => type)).toEqual(["pong"]);
});

/** Records why it was closed. */
class Holder implements AccessHolder {
  end: AccessEnd | null = null;
  accessEnded(end: AccessEnd): void {
    this.end = end;
  }
}

test("what is opened by a caller whose access has ended since the authentication is closed at once", () => {
  const access = new OpenAccess(() => 0);
  const [eve, ada] = ["eve", "ada"].map((userId) => new Member(userId, "acme", "", "member")) as [Member, Member];
  access.end((membership) => membership === eve, ACCESS_ENDS.removed);
  access.endSession("laptop");
  const [removed, signedOut, kept] = [new Holder(), new Holder(), new Holder()];
  access.hold(removed, { membership: eve, expiresAt: null });
  access.hold(signedOut, { membership: new CredentialAccess(ada, { signIn: { sessionId: "laptop" } }), expiresAt: null });
  access.hold(kept, { membership: new CredentialAccess(ada, { signIn: { sessionId: "phone" } }), expiresAt: null });
  expect([removed.end, signedOut.end, kept.end]).toEqual([ACCESS_ENDS.removed, ACCESS_ENDS.signedOut, null]);
  expect(access.size).toBe(1);
});

test("other permissions close what depends on one that was lost or gained, and nothing else", () => {
  const access = new OpenAccess(() => 0);
  const eve = new Member("eve", "acme", "", "admin");
  const [audit, sessions, billing, request] = [new Holder(), new Holder(), new Holder(), new Holder()];
  access.hold(audit, { membership: eve, expiresAt: null }, "audit:read");
  access.hold(sessions, { membership: eve, expiresAt: null }, "session:read");
  access.hold(billing, { membership: eve, expiresAt: null }, "billing:write");
  access.hold(request, { membership: eve, expiresAt: null });
  eve.role = "billing_admin";
  access.changed((membership) => membership === eve);
  expect([audit, sessions, billing, request].map(({ end }) => end)).toEqual([ACCESS_ENDS.changed, null, ACCESS_ENDS.changed, null]);
});

test("tokens of an ended session are rejected for as long as one can be valid, then forgotten", () => {
  let now = 0;
  const access = new OpenAccess(() => now);
  access.endSession("laptop");
  now = 10 * 60_000 + 5000;
  expect(() => access.check("laptop")).toThrow("The session was ended.");
  expect(() => access.check("phone")).not.toThrow();
  expect(() => access.check(undefined)).not.toThrow();
  now = 11 * 60_000;
  expect(() => access.check("laptop")).not.toThrow();
});

test("an end is remembered for a minute and an ended session for longer, whatever ends after them", () => {
  let now = 0;
  const access = new OpenAccess(() => now);
  const [eve, ada] = ["eve", "ada"].map((userId) => new Member(userId, "acme", "", "member")) as [Member, Member];
  access.end((membership) => membership === eve, ACCESS_ENDS.removed);
  access.endOpen((membership) => membership === ada, ACCESS_ENDS.removed);
  access.endSession("laptop");
  const endsAt = (time: number) => {
    now = time;
    access.end(() => false, ACCESS_ENDS.changed);
    return [eve, ada].map((membership) => {
      const holder = new Holder();
      access.hold(holder, { membership, expiresAt: null });
      return holder.end;
    });
  };
  expect([...endsAt(59_999), ...endsAt(60_000)]).toEqual([ACCESS_ENDS.removed, null, null, null]);
  now = 11 * 60_000 - 1;
  access.endSession("phone");
  expect(() => access.check("laptop")).toThrow("The session was ended.");
});

test("a closed tenant loses what is open and what is opened later, except for operators", () => {
  const gate = new TenantGate();
  const access = new OpenAccess(() => 0, gate);
  const ada = new Member("ada", "acme", "", "owner");
  const [open, operator, neighbour, late] = [new Holder(), new Holder(), new Holder(), new Holder()];
  access.hold(open, { membership: ada, expiresAt: null });
  access.hold(operator, { membership: new OperatorAccess(ada, {}), expiresAt: null });
  access.hold(neighbour, { membership: new Member("ada", "globex", "", "owner"), expiresAt: null });
  gate.set("acme", "purging");
  access.endClosedTenants();
  access.hold(late, { membership: ada, expiresAt: null });
  const codes = [open, operator, neighbour, late].map(({ end }) => end && accessError(end).code);
  expect([codes, access.size]).toEqual([["TENANT_ARCHIVED", null, null, "TENANT_ARCHIVED"], 2]);
});

test("a request whose credential has ended is unauthenticated, and one whose role has changed is forbidden", () => {
  const { expired, keyRevoked, removed, changed } = ACCESS_ENDS;
  const codes = [expired, keyRevoked, removed, changed].map((end) => accessError(end).code);
  expect(codes).toEqual(["AUTH_FAILED", "AUTH_FAILED", "FORBIDDEN", "FORBIDDEN"]);
});
