import { expect, test } from "vitest";
import { memberWithout, outcomeOf, pass, stub } from "../core/request/testing/access-checks.ts";
import { AccessTenant } from "../test/fixtures/access-tenant.ts";
import { AcpAdmission } from "./acp/acp-admission.ts";
import { AcpSession } from "./acp/acp-session.ts";
import { RawClient } from "./acp/testing/raw-client.ts";
import { HttpClient } from "./acp/transport/testing/http-client.ts";

const INITIALIZE = { jsonrpc: "2.0", id: 1, method: "initialize", params: { protocolVersion: 1 } };

test("a page of another origin does not reach /acp, even with a valid token", async () => {
  const { gateway } = await AccessTenant.open();
  const [token, origin] = ["acme~ada", "https://other.example"];
  await expect(RawClient.open(gateway.url, { token, origin })).rejects.toThrow("403");
  await RawClient.open(gateway.url, { token });
  const post = async (headers: Record<string, string>) =>
    (await gateway.request("POST", "/acp", { token, headers, body: INITIALIZE })).status;
  expect([await post({ origin }), await post({})]).toEqual([403, 200]);
});

test("REST and /acp need a token, and a notification needs the permission of its method", async () => {
  const tenant = await AccessTenant.open();
  const { gateway } = tenant;
  expect(await (await gateway.request("GET", "/api/v1/sessions")).json()).toMatchObject({ code: "UNAUTHENTICATED" });
  const editor = await RawClient.initialized(gateway.url);
  expect(await editor.refusal("session/list")).toBe("UNAUTHENTICATED");
  const { id: sessionId } = await tenant.ok("ada", "POST sessions", { agentType: "echo" });
  await tenant.limitBob("session:write");
  await editor.result("authenticate", { methodId: "token", _meta: { token: "acme~bob" } });
  expect(await editor.result("session/list")).toMatchObject({ sessions: [{ sessionId }] });
  editor.notify("session/cancel", { sessionId });
  await expect
    .poll(() => tenant.ok("ada", "GET journal?type=access."))
    .toMatchObject({ items: [{ actor: "user:bob", data: { action: "session/cancel" } }] });
  expect(await editor.refusal("session/prompt", { sessionId, prompt: [{ type: "text", text: "go" }] })).toBe("FORBIDDEN");
});

test("a connection to /acp over HTTP is unknown to other users, tenants and credentials", async () => {
  const tenant = await AccessTenant.open();
  const { key } = await tenant.ok("ada", "POST api-keys", { name: "ci", permissions: ["session:read"] });
  const { connectionId } = await HttpClient.open(tenant.gateway, "acme~ada");
  const statuses: number[] = [];
  for (const token of ["acme~eve", "globex~ada", key, "acme~ada"]) {
    const client = Object.assign(new HttpClient(tenant.gateway, token), { connectionId });
    statuses.push((await client.send({ id: 1, method: "session/list", params: {} })).status);
  }
  expect(statuses).toEqual([404, 404, 404, 202]);
});

test("an editor does not follow a session that has become private since its request", async () => {
  const openAs = (userId: string) => {
    const session = { record: { id: "session", createdBy: "ada", visibility: "tenant" }, snapshot: pass };
    const broadcaster = { leaveLog: () => undefined };
    const opened = new AcpSession(
      stub({ session, broadcaster, member: { userId }, client: { offers: () => false, belongsTo: () => true } }),
    );
    session.record.visibility = "private";
    return outcomeOf(() => opened.open(stub({})));
  };
  expect([await openAs("bob"), await openAs("ada")]).toEqual([expect.stringMatching(/^SESSION_NOT_FOUND/), "passed"]);
});

test("an editor that authenticates again without session:read leaves its tenant and its sessions", () => {
  const ignore = () => undefined;
  const steps: string[] = [];
  const broadcaster = { joinTenant: () => steps.push("joined"), leaveTenant: () => steps.push("left") };
  const access = { hold: ignore, release: ignore };
  const admission = new AcpAdmission(stub({ broadcaster, access, configuration: { leave: ignore }, now: Date.now }));
  const connection = stub({ membership: null, leaveAll: () => steps.push("left sessions") });
  admission.add(connection, stub({ membership: memberWithout() }));
  expect(steps).toEqual(["joined"]);
  admission.admit(connection, stub({ membership: memberWithout("session:read") }));
  expect(steps).toEqual(["joined", "left", "left sessions"]);
});
