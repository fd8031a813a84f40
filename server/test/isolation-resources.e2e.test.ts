import { expect, test } from "vitest";
import type { Answer } from "./endpoints/answer.ts";
import { ENDPOINTS, type Endpoint, type EndpointRequest, exampleRequest } from "./endpoints/endpoints.ts";
import { shareTenants } from "./endpoints/share-tenants.ts";
import type { TestTenant } from "./endpoints/test-tenant.ts";

const OF_TENANTS = ENDPOINTS.filter(({ authenticated, forOperators }) => authenticated && !forOperators);
const WITH_IDS = OF_TENANTS.filter(({ path }) => path.includes("{"));
const READS = OF_TENANTS.filter(({ method }) => method === "GET");

const tenantFor = shareTenants();

/** Returns the name of the first ID in a path. */
function firstId(path: string): string {
  return /\{(\w+)\}/.exec(path)?.[1] ?? "";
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
async function expectIsolated(owner: TestTenant, endpoint: Endpoint): Promise<void> {
  const { key, fixture } = endpoint;
  const stranger = owner.neighbor();
  const prepared = await owner.prepare(endpoint);
  const existing = { ...prepared, headers: { ...prepared.headers, "x-request-id": "same" } };
  const name = firstId(endpoint.path);
  const missing = { ...existing, path: { ...existing.path, [name]: exampleRequest(endpoint).path[name] ?? "" } };
  const before = await stateOf(owner, existing);
  const [toExisting, toMissing] = [await stranger.send(existing), await stranger.send(missing)];
  expect(await stateOf(owner, existing), key).toEqual(before);
  if (!fixture.hasGlobalIds) expect(revealed(toExisting, existing.path[name]), key).toEqual(revealed(toMissing, missing.path[name]));
  // A `PUT` that creates does so in the tenant of its caller.
  const creates = endpoint.method === "PUT" && endpoint.responses.some(({ status }) => status === 201);
  expect((fixture.hasGlobalIds ? await owner.send(missing) : toMissing).status, key).toBe(creates ? 201 : 404);
}

/** The endpoints of a fixture are one test, so that they share its state. */
const GROUPS = [...Map.groupBy(WITH_IDS, ({ fixture, resource }) => fixture.requests ?? resource).values()].map((endpoints) => ({
  resources: [...new Set(endpoints.map(({ resource }) => resource))].join(", "),
  endpoints,
}));

test.each(GROUPS)("$resources: another tenant is answered as if a resource did not exist, and changes nothing", async ({ endpoints }) => {
  const owner = await tenantFor(endpoints[0]);
  owner.keepsState = true;
  for (const endpoint of endpoints) await expectIsolated(owner, endpoint);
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
