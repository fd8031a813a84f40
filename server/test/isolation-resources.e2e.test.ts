import { assert, expect, test } from "vitest";
import type { Answer } from "./endpoints/answer.ts";
import { ENDPOINTS, type Endpoint, type EndpointRequest, endpointAt, exampleRequest } from "./endpoints/endpoints.ts";
import { shareTenants } from "./endpoints/share-tenants.ts";
import { TestTenant } from "./endpoints/test-tenant.ts";

const OF_TENANTS = ENDPOINTS.filter(({ authenticated, forOperators }) => authenticated && !forOperators);
const WITH_IDS = OF_TENANTS.filter(({ path }) => path.includes("{"));
const READS = OF_TENANTS.filter(({ method }) => method === "GET");
/** Paths of resources that belong to one person. The names of MCP connections are those of the tenant's servers. */
const PERSONAL = /^\/api\/v1\/(me(?!\/mcp-connections)|inbox|exports|imports|uploads)\//;

const tenantFor = shareTenants();

/** Returns the name of the first ID in a path. */
function firstId(path: string): string {
  return /\{(\w+)\}/.exec(path)?.[1] ?? "";
}

/** Whether an endpoint is a `PUT` that creates. It does so for its caller, whoever else has a resource of that name. */
function creates({ method, responses }: Endpoint): boolean {
  return method === "PUT" && responses.some(({ status }) => status === 201);
}

/** Reads the resource of a request, and the resources and lists that contain it. */
async function stateOf(owner: TestTenant, request: EndpointRequest): Promise<string[]> {
  const around = READS.filter((read) => `${request.endpoint.path}/`.startsWith(`${read.path}/`));
  const { path, query = {}, headers = {} } = request;
  return Promise.all(around.map(async (endpoint) => (await owner.send({ endpoint, path, query, headers })).text));
}

/** Returns what an answer reveals beside an ID and the time. */
function revealed({ status, headers, text }: Answer, id = ""): object {
  return { status, headers: [...headers.keys()], text: text.replaceAll(id, "").replace(/"[\d-]+T[\d:.]+Z"/g, "") };
}

/** Checks that an endpoint answers another tenant as if the resource did not exist, and leaves it as it is. */
async function expectIsolated(owner: TestTenant, existing: EndpointRequest): Promise<void> {
  const { endpoint } = existing;
  const { key, fixture } = endpoint;
  const stranger = owner.neighbor();
  const name = firstId(endpoint.path);
  const missing = { ...existing, path: { ...existing.path, [name]: exampleRequest(endpoint).path[name] ?? "" } };
  const before = await stateOf(owner, existing);
  const [toExisting, toMissing] = [await stranger.send(existing), await stranger.send(missing)];
  expect(await stateOf(owner, existing), key).toEqual(before);
  if (!fixture.hasGlobalIds) expect(revealed(toExisting, existing.path[name]), key).toEqual(revealed(toMissing, missing.path[name]));
  expect((fixture.hasGlobalIds ? await owner.send(missing) : toMissing).status, key).toBe(creates(endpoint) ? 201 : 404);
}

/** Checks that neither another member nor the same user in another tenant finds, lists or changes a personal resource. */
async function expectPersonal(owner: TestTenant, existing: EndpointRequest): Promise<void> {
  const { endpoint, path } = existing;
  const { gateway, agents } = owner;
  const [id = "", list] = [path[firstId(endpoint.path)], endpointAt("GET", endpoint.path.split("/{")[0] ?? "")];
  const before = await stateOf(owner, existing);
  const others = [new TestTenant(gateway, agents, "bob", owner.id), new TestTenant(gateway, agents, owner.userId, owner.neighbor().id)];
  for (const other of others) {
    if (list !== undefined) expect((await other.send({ endpoint: list, path })).text, list.key).not.toContain(id);
    expect((await other.send(existing)).status, `${endpoint.key} as ${other.token}`).toBe(creates(endpoint) ? 201 : 404);
  }
  if (list !== undefined && !creates(endpoint)) expect((await owner.send({ endpoint: list, path })).text, list.key).toContain(id);
  expect(await stateOf(owner, existing), endpoint.key).toEqual(before);
}

/**
 * Checks that a child, such as a review, is answered below another parent as if it did not exist, is in no list there, and stays as it is.
 * Skips children with a name or a number, which every parent can have.
 */
async function expectOnlyBelowParent(owner: TestTenant, existing: EndpointRequest): Promise<void> {
  const { endpoint, path } = existing;
  const [, collection = "", parentPath = "", child = ""] = /^(([^{]+\{\w+\})[^{]+)\/\{(\w+)\}/.exec(endpoint.path) ?? [];
  const [id = "", readParent, list] = [path[child], endpointAt("GET", parentPath), endpointAt("GET", collection)];
  if (!/^[0-9a-f-]{32,}$/.test(id)) return;
  assert(readParent, `No endpoint reads ${parentPath}.`);
  const parent = firstId(parentPath);
  const misplaced = { ...existing, path: { ...path, [parent]: (await owner.prepare(readParent)).path[parent] ?? "" } };
  const unknown = id.replaceAll(/[a-f]/g, "a");
  const before = await stateOf(owner, existing);
  const toMisplaced = await owner.send(misplaced);
  const toUnknown = await owner.send({ ...misplaced, path: { ...misplaced.path, [child]: unknown } });
  expect(toMisplaced.status, endpoint.key).toBeGreaterThanOrEqual(400);
  expect(revealed(toMisplaced, id), endpoint.key).toEqual(revealed(toUnknown, unknown));
  expect(await stateOf(owner, existing), endpoint.key).toEqual(before);
  if (endpoint.method === "GET") expect((await owner.send(existing)).status, endpoint.key).toBe(200);
  if (list === undefined) return;
  expect((await owner.send({ endpoint: list, path })).text, list.key).toContain(id);
  expect((await owner.send({ endpoint: list, path: misplaced.path })).text, list.key).not.toContain(id);
}

/** The endpoints of a fixture are one test, so that they share its state. */
const GROUPS = [...Map.groupBy(WITH_IDS, ({ fixture, resource }) => fixture.requests ?? resource).values()].map((endpoints) => ({
  resources: [...new Set(endpoints.map(({ resource }) => resource))].join(", "),
  endpoints,
}));

test.each(GROUPS)("$resources: another tenant, person or parent neither finds nor changes them", async ({ endpoints }) => {
  const owner = await tenantFor(endpoints[0]);
  owner.keepsState = true;
  for (const endpoint of endpoints) {
    const prepared = await owner.prepare(endpoint);
    const existing = { ...prepared, headers: { ...prepared.headers, "x-request-id": "same" } };
    await expectIsolated(owner, existing);
    await expectOnlyBelowParent(owner, existing);
    if (PERSONAL.test(endpoint.path)) await expectPersonal(owner, existing);
  }
});

test("the resources of a tenant are in no list of another", async () => {
  const owner = await tenantFor();
  const listed = async (tenant: TestTenant) => {
    const lists = READS.filter(({ path }) => !path.includes("{"));
    return (await Promise.all(lists.map(async (list) => (await tenant.send(exampleRequest(list))).text))).join();
  };
  const items = WITH_IDS.filter(({ fixture }) => !fixture.hasGlobalIds && !fixture.privateGateway);
  const ids: string[] = [];
  for (const [endpoint] of Map.groupBy(items, ({ path }) => path.split("{")[0]).values()) {
    if (endpoint !== undefined) ids.push((await owner.prepare(endpoint)).path[firstId(endpoint.path)] ?? "");
  }
  await expect.poll(() => listed(owner).then((text) => ids.filter((id) => !text.includes(id)))).toEqual([]);
  const others = await listed(owner.neighbor());
  expect([owner.id, ...ids].filter((id) => others.includes(id))).toEqual([]);
});
