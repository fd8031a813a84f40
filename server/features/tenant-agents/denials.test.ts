import { expect, test } from "vitest";
import { memberWithout, outcomeOf, pass, stub } from "../../core/request/testing/access-checks.ts";
import { AccessTenant } from "../../test/fixtures/access-tenant.ts";
import { TenantAgents } from "./tenant-agents.ts";

const MODEL = { api: "openai", model: "small", apiKey: "KEY" };

test.each([
  [{ command: "agent" }, /^FORBIDDEN/],
  [{ ...MODEL, tools: ["files", "run"] }, /^FORBIDDEN/],
  [{ ...MODEL, tools: ["files"] }, /^passed/],
])("without a sandbox, a tenant adds only agents that run no programs: %j", async (body, withoutSandbox) => {
  const write = (hasSandbox: boolean) => {
    const sandboxPolicy = { support: { launcher: hasSandbox ? {} : null } };
    const options = { store: { list: pass }, catalogue: { entries: new Map() }, limits: { networks: [] }, config: {}, sandboxPolicy };
    return outcomeOf(() => new TenantAgents(stub(options)).write(stub({ membership: memberWithout() }), "own", stub(body), {}));
  };
  expect(await write(false)).toMatch(withoutSandbox);
  expect(await write(true)).toBe("passed");
});

test("testing an agent before it is stored requires session:create", async () => {
  const caller = { membership: memberWithout("session:create") };
  expect(await outcomeOf(() => new TenantAgents(stub({})).write(stub(caller), "own", stub(MODEL), {}, pass))).toMatch(/^FORBIDDEN/);
});

test("only those with credential:manage see the definition of a tenant's agent", async () => {
  const tenant = await AccessTenant.open({ config: { integrationNetworks: ["127.0.0.1"] } });
  const url = `${tenant.gateway.url}/internal`;
  await tenant.ok("ada", "PUT agents/own", { api: "openai", url, model: "small", key: "a1confidential" });
  const seen = () =>
    Promise.all(["agents", "agents/own"].map(async (path) => JSON.stringify(await tenant.ok("bob", `GET ${path}`)).includes(url)));
  expect(await seen()).toEqual([true, true]);
  await tenant.limitBob("credential:manage");
  expect(await seen()).toEqual([false, false]);
});
