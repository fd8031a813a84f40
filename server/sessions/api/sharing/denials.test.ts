import { expect, test } from "vitest";
import { AccessTenant, type ApiRequest } from "../../../test/fixtures/access-tenant.ts";

/** Returns the path of a new private session of `eve`, to which `ada` and `bob` are invited. */
async function shared(tenant: AccessTenant): Promise<string> {
  const path = `sessions/${(await tenant.ok("eve", "POST sessions", { agentType: "echo", visibility: "private" })).id}`;
  for (const user of ["ada", "bob"]) await tenant.ok("eve", `PUT ${path}/members/${user}`);
  return path;
}

test("members of a private session need session:manage to change who sees it", async () => {
  const tenant = await AccessTenant.open();
  await tenant.ok("dan", "GET me");
  const path = await shared(tenant);
  const requests: ApiRequest[] = [[`PUT ${path}/members/dan`], [`DELETE ${path}/members/dan`], [`PATCH ${path}`, { visibility: "tenant" }]];
  for (const request of requests) await tenant.expectNeeds(["session:write", "session:manage"], request, path);
});

test("everybody can leave a private session, and its creator needs session:write to remove others", async () => {
  const tenant = await AccessTenant.open();
  const path = await shared(tenant);
  await tenant.limitBob("session:write", "session:manage");
  await tenant.ok("bob", `DELETE ${path}/members/bob`);
  expect((await tenant.call("bob", `GET ${path}`)).body).toMatchObject({ code: "SESSION_NOT_FOUND" });
  await tenant.ok("ada", "PATCH members/eve", { role: "viewer" });
  await tenant.expectDenied("eve", [`DELETE ${path}/members/ada`], "does not include session:write", path);
  await tenant.ok("ada", "PATCH members/eve", { role: "member" });
  await tenant.ok("eve", `DELETE ${path}/members/ada`);
});

test("opening a private session needs session:read", async () => {
  const tenant = await AccessTenant.open();
  const { id } = await tenant.ok("ada", "POST sessions", { agentType: "echo", visibility: "private" });
  const opened = await tenant.expectNeeds(["session:read"], [`POST private-sessions/${id}/open`], `sessions/${id}`);
  expect(opened).toMatchObject({ members: ["bob"] });
});
