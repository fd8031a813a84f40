import { writeFile } from "node:fs/promises";
import { dirname } from "node:path";
import { expect, test, vi } from "vitest";
import { LIMITS } from "../../../generated/gateway/limits.ts";
import type { HostGrant } from "../../../generated/gateway/types.ts";
import type { Isolation } from "../../agents/process/isolation.ts";
import { readGrantedHosts } from "../../agents/sandbox/network/granted-hosts.ts";
import { Layout } from "../../core/storage/data-folder/layout.ts";
import { CredentialScopeGuard } from "../../sessions/credential-scope.ts";
import { grantFiles, withGrants } from "../../sessions/grant-files.ts";
import { readSetup, writeSetup } from "../../sessions/reduction/setup-record.ts";
import { AccessTenant, type ApiRequest } from "../../test/fixtures/access-tenant.ts";
import { createRepository } from "../../test/fixtures/git-repository.ts";
import { startTestGateway } from "../../test/fixtures/test-gateway.ts";
import fixture from "./testing/host-grants.fixture.ts";

const PLAIN = { id: "a", source: null, restrictions: null };
const at = (sessionId: string) => `sessions/${sessionId}/host-grants`;
const permit = (sessionId: string, host: string, scope = "session"): ApiRequest => [`POST ${at(sessionId)}`, { host, scope }];

test("members permit and revoke hosts within their rights and the operator's bound", async () => {
  const location = await createRepository();
  const gateway = await startTestGateway({ withTokens: true, config: fixture.config, env: { REPOSITORY_ROOTS: `*=${dirname(location)}` } });
  const layout = new Layout(gateway.dataDir);
  const tenant = await AccessTenant.on(gateway);
  const repositoryId = (await tenant.ok("ada", "POST repositories", { kind: "folder", location })).id;
  const create = async (fields = {}, user = "ada"): Promise<string> =>
    (await tenant.ok(user, "POST sessions", { agentType: "echo", ...fields })).id;
  const [id, plain] = [await create({ source: { repositoryId } }), await create()];
  const hostsOf = async (sessionId: string) => (await tenant.ok("ada", `GET ${at(sessionId)}`)).grants.map(({ host }: HostGrant) => host);
  const outcome = async (request: ApiRequest) => (await tenant.call("ada", ...request)).body.code;

  await expect.poll(async () => (await tenant.ok("ada", `GET sessions/${id}`)).source.state).toBe("ready");
  await writeSetup(layout, id, { command: "make", report: "It has failed." });
  const own = await tenant.expectNeeds(["host:grant", "session:write"], permit(id, "A.Example.com.:443"), at(id));
  expect(await readSetup(layout, id)).toEqual({ command: "make" });
  await tenant.expectNeeds(["integration:manage"], permit(id, "b.example.com:22", "repository"), at(id));
  expect(await hostsOf(id)).toEqual(["a.example.com:443", "b.example.com:22"]);
  expect(await hostsOf(await create({ source: { repositoryId } }))).toEqual(["b.example.com:22"]);

  expect(await outcome(permit(id, "a.example.com:443"))).toBe("CONFLICT");
  for (const host of ["a.example.com", "*.example.com:443", "https://a.example.com:443", "10.0.0.0/8:1"])
    expect(await outcome(permit(plain, host))).toBe("INVALID_MESSAGE");
  for (const host of ["example.org:443", "localhost:5432", "10.0.0.1:1"]) expect(await outcome(permit(plain, host))).toBe("INVALID_STATE");
  expect(await outcome(permit(plain, "a.example.com:443", "repository"))).toBe("INVALID_STATE");
  const { key } = await tenant.ok("ada", "POST api-keys", { name: "Agent", permissions: ["host:grant", "session:write", "session:read"] });
  const byKey = await gateway.request("POST", `/api/v1/${at(plain)}`, { token: key, body: { host: own.host, scope: "session" } });
  expect(await byKey.json()).toMatchObject({ code: "FORBIDDEN", detail: expect.stringContaining("API keys cannot") });
  const personal = vi.spyOn(CredentialScopeGuard.prototype, "excludes").mockReturnValue(true);
  await tenant.expectDenied("eve", permit(plain, own.host), "Only they can permit", at(plain));
  // The session becomes personal during the request.
  personal.mockReturnValueOnce(false);
  expect((await tenant.call("eve", ...permit(plain, own.host))).text).toContain("Only they can direct its agent");
  personal.mockRestore();
  expect(await hostsOf(plain)).toEqual([]);

  await tenant.limitBob("host:grant");
  const offers = await Promise.all(["ada", "eve", "bob"].map((user) => tenant.ok(user, `GET ${at(id)}?host=c.example.com:443`)));
  expect(offers).toEqual([
    { grants: [], scopes: ["session", "repository"] },
    { grants: [], scopes: ["session"] },
    { grants: [], scopes: [], reason: expect.stringContaining("host:grant") },
  ]);

  const secret = await create({ visibility: "private" }, "eve");
  await tenant.ok("eve", ...permit(secret, "d.example.com:443"));
  expect((await tenant.call("ada", "GET audit")).text).toContain("d.example.com:443");

  await tenant.ok("eve", `DELETE ${at(id)}/${own.id}`);
  await tenant.ok("ada", `DELETE repositories/${repositoryId}`);
  expect([await hostsOf(id), await outcome(permit(id, own.host, "repository"))]).toEqual([[], "INVALID_STATE"]);

  await writeFile(layout.sessionHostGrants(id), JSON.stringify(Array(LIMITS.hostGrants - 1).fill(own)));
  const last = await Promise.all([1, 2].map((port) => outcome(permit(id, `e.example.com:${port}`))));
  expect(last.sort()).toEqual(["INVALID_STATE", undefined]);

  await tenant.ok("eve", ...permit(plain, own.host));
  expect(await hostsOf((await tenant.ok("ada", `POST sessions/${plain}/fork`, {})).id)).toEqual([]);
  const inSandbox = async () => (await readGrantedHosts(grantFiles(layout, "acme", { ...PLAIN, id: plain }))).endpoints;
  expect(await inSandbox()).toEqual([{ host: "a.example.com", port: 443 }]);
  await gateway.close();
  const narrowed = await AccessTenant.on(await startTestGateway({ withTokens: true, dataDir: gateway.dataDir }));
  expect(await narrowed.ok("ada", `GET ${at(plain)}`)).toMatchObject({ grants: [{ isActive: false }], scopes: [] });
  expect(await inSandbox()).toEqual([]);
});

test.each([
  [{ git: "read" as const }, {}, true],
  [{ hosts: ["public"] }, {}, false],
  [{ credentials: "none" as const }, {}, false],
  [null, { hasOwnHosts: true }, false],
])("with the restrictions %j and the rules %j, grants apply: %s", (restrictions, rules, applies) => {
  expect(withGrants(rules as Isolation, new Layout("data"), "acme", { ...PLAIN, restrictions })?.grants !== undefined).toBe(applies);
});
