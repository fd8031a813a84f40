import { mkdir, writeFile } from "node:fs/promises";
import { dirname } from "node:path";
import { expect, test, vi } from "vitest";
import { GatewayError } from "../core/request/gateway-error.ts";
import { stub } from "../core/request/testing/access-checks.ts";
import { BY_GATEWAY } from "../core/storage/journal-entry.ts";
import { openTestStorage } from "../core/storage/testing/test-storage.ts";
import { SerialQueue } from "../core/util/queues.ts";
import { useLimits } from "./clones/testing/clone-records.ts";
import { githubRepositoriesModule } from "./github-repositories-module.ts";
import { HostGrantStore } from "./network-grants/host-grant-store.ts";
import { Remotes } from "./remotes/remotes.ts";
import { RepositoryStore } from "./remotes/repository-store.ts";

const SITE = { owner: "acme", name: "site" };
/** A member without any permission. */
const CALL = stub({ membership: { tenantId: "acme", userId: "ada", may: () => false }, actor: BY_GATEWAY });
const NOT_CONNECTED = new GatewayError("INTEGRATION_NOT_CONNECTED", "");

async function prepared() {
  const { storage } = await openTestStorage();
  for (const tenantId of ["acme", "globex"])
    await storage.transact({ kind: "registry", tenantId }, [{ sql: "DELETE FROM repositories", params: [] }]);
  const github = {
    apiUrl: vi.fn(async () => "https://git.example/api/v3"),
    ask: vi.fn(async (_tenantId: string, { owner, name }: typeof SITE) => ({ owner: { login: owner }, name, default_branch: "main" })),
  };
  const context = stub({ storage, now: () => 1, gateways: { queue: () => new SerialQueue() } });
  const store = new RepositoryStore(storage);
  const remotes = new Remotes(stub({ layout: storage.layout, store, github }));
  return { ...githubRepositoriesModule(context, stub({ integrations: { github } })), context, storage, github, store, remotes };
}

test("a repository is registered once for each tenant, without trust, credential or commands", async () => {
  const { service, store } = await prepared();
  const [one, other] = await Promise.all([service.expand(SITE, CALL), service.expand({ ...SITE, ref: "main" }, CALL)]);
  expect(other).toEqual({ ...one, ref: "main" });
  expect(await service.expand({ owner: "ACME", name: "Site" }, CALL)).toEqual(one);
  const safe = { isTrusted: false, credential: null, setupCommand: null, testCommand: null, runCommand: null };
  expect(await store.all("acme")).toMatchObject([{ ...safe, id: one.repositoryId, location: "https://git.example/acme/site.git" }]);
  expect(await service.convert("globex", SITE, "bob")).not.toEqual(one);
});

test.each([
  ["acme", [{ location: "https://git.example/acme/next.git", isTrusted: true }]],
  ["other", [{ location: "https://git.example/other/next.git", isTrusted: false }, { location: "https://git.example/acme/site.git" }]],
])("a repository that is now %s/next gets that location, and keeps its consent only with its owner", async (login, expected) => {
  const { service, store, github } = await prepared();
  await service.convert("acme", SITE, "ada");
  github.ask.mockResolvedValueOnce({ owner: { login }, name: "next", default_branch: "main" });
  const { repositoryId } = await service.expand(SITE, CALL);
  const all = await store.all("acme");
  expect(all).toMatchObject(expected);
  expect(all[0]?.id).toBe(repositoryId);
});

test("nothing is registered if GitHub lacks it or the limit is reached, except for stored data", async () => {
  const { service, store, github } = await prepared();
  useLimits({ repositories: 1 });
  github.ask.mockRejectedValueOnce(new GatewayError("NOT_FOUND", ""));
  await expect(service.expandForProject({ ...SITE, name: "typo" }, CALL)).rejects.toMatchObject({ code: "NOT_FOUND" });
  const first = await service.expand(SITE, CALL);
  await expect(service.expand({ ...SITE, name: "second" }, CALL)).rejects.toMatchObject({ code: "CONFLICT" });
  await service.convert("acme", { ...SITE, name: "stored" }, "ada");
  expect(await service.expand(SITE, CALL)).toEqual(first);
  expect(await store.all("acme")).toMatchObject([{ name: "acme/stored", isTrusted: true }, { name: "acme/site" }]);
});

test("a repository that is registered without a connection reaches no server, and later gets that of the integration", async () => {
  const { service, store, github, remotes } = await prepared();
  for (const method of [github.ask, github.apiUrl]) method.mockRejectedValue(NOT_CONNECTED);
  await expect(service.expand(SITE, CALL)).rejects.toBe(NOT_CONNECTED);
  const { repositoryId } = await service.expandForProject(SITE, CALL);
  await expect(remotes.ofRepository("acme", repositoryId)).rejects.toBe(NOT_CONNECTED);
  for (const method of [github.ask, github.apiUrl]) method.mockReset();
  expect(await service.expand(SITE, CALL)).toEqual({ repositoryId });
  const location = "https://git.example/acme/site.git";
  expect([await remotes.ofRepository("acme", repositoryId), ...(await store.all("acme"))]).toMatchObject([{ location }, { location }]);
});

test("the start of a tenant gives the hosts that were permitted for a name to the registered repository", async () => {
  const { startTenant, context, storage, store } = await prepared();
  const grants = ["acme/site", "other"].map((repository) => ({ host: "example.com:443", repository, createdBy: "ada" }));
  const file = storage.layout.repositoryHostGrants("acme");
  await mkdir(dirname(file), { recursive: true });
  await writeFile(file, JSON.stringify(grants));
  await startTenant("acme");
  await startTenant("acme");
  const [site, ...others] = await store.all("acme");
  expect([site?.name, others]).toEqual(["acme/site", []]);
  expect(await new HostGrantStore(context).read({ tenantId: "acme" })).toEqual([{ ...grants[0], repository: site?.id }, grants[1]]);
});
