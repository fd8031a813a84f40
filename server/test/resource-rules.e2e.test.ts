import { join } from "node:path";
import { expect, test } from "vitest";
import { MESSAGES, type MessageType } from "../../generated/gateway/messages.ts";
import type { JournalEntry } from "../../generated/gateway/types.ts";
import { definition, GATEWAY, resolved } from "../../spec/test/gateway-model.ts";
import { encodeCursor } from "../core/request/paging.ts";
import type { Answer } from "./endpoints/answer.ts";
import {
  CONCURRENT,
  endpointsWith,
  expectNoLostUpdate,
  expectOneWinner,
  outcomeOf,
  readResource,
  withHeaders,
} from "./endpoints/concurrent-writes.ts";
import { ENDPOINTS, type Endpoint, type EndpointRequest, exampleRequest, FULL_EXAMPLES } from "./endpoints/endpoints.ts";
import { uniqueName } from "./endpoints/fixture.ts";
import { printedRequest } from "./endpoints/printed-request.ts";
import { shareTenants } from "./endpoints/share-tenants.ts";
import type { TestTenant } from "./endpoints/test-tenant.ts";
import { readRows } from "./fixtures/disk-state.ts";

/*
 * The rules that all resources share, checked on each endpoint of the spec that they apply to. `isolation-resources.e2e.test.ts` checks in the
 * same way that the ID of another tenant's resource is treated as an unknown one.
 */

/** Writes that add no entry with the ID of their request to the journal, by the reason. */
const UNRECORDED: Readonly<Record<string, readonly string[]>> = {
  "Stores nothing: its link opens what the caller can already use.": ["SessionPreviews.create"],
  "Stores nothing, because each page load of a visitor needs one.": ["RoomTokens.create"],
  "A prepared session is recorded when it is created.": ["PreparedSession.prepare", "PreparedSession.discard"],
  "Changes nothing.": [
    "Agents.check",
    "Automations.preview",
    "Comparisons.estimate",
    "ModelLists.create",
    "Retention.preview",
    "Retention.previewAutomation",
  ],
  "Changes no resource. What the agent uses is recorded as usage.": ["SessionDrafts.create", "SessionConversations.summarize"],
  "Is an event in the log of a session, from which the journal gets its entries later.": [
    ...["runTurn", "stop", "steer", "answer", "rewind", "restoreFile"].map((name) => `Sessions.${name}`),
    ...["SessionQueue.update", "SessionQueue.withdraw", "SessionSettings.update", "SessionFiles.save"],
    ...["SessionPauses.resume", "SessionPauses.stop"],
    ...["SessionDiscards.create", "SessionDiscards.undo", "SessionBranch.update", "SessionConversations.start"],
    ...["SessionPullRequests.push", "SessionPullRequests.sendFeedback", "SessionCommits.create", "SessionCommits.deliver"],
  ],
  "The start of a sign-in is recorded.": ["AgentSignIns", "PersonalSignIns"].flatMap((name) => [`${name}.sendCode`, `${name}.cancel`]),
  "Is recorded as the turn, answer or tool call that it carries.": ["AgUi.run", "AgUi.connect", "Mcp.send"],
  "Sends a message, and changes no resource.": ["Notifications.test", "Webhooks.redeliver"],
  "Has nothing to do in the fixture: no dead job, no old key, no new member.": [
    "Jobs.retryAll",
    "Credentials.rotate",
    "Invitations.accept",
  ],
  "A switch of the agent that follows from it is recorded as a new conversation.": ["LimitChoices.write"],
  "Is an event in the log of a room.": ["Rooms.trigger"],
  "An upload is recorded as a file when it is complete.": ["Uploads.create", "Uploads.append", "Uploads.delete"],
};

/** Writes that add an entry for each key of their example. */
const RECORDED_BY_KEY = ["Me.updatePreferences", "TenantSettings.update"];
/** Writes that also record their request, because its effect at a host can outlast it. */
const RECORDED_BEFORE = ["SessionPullRequests.merge"];
/** Writes of operators that change their personal data. */
const RECORDED_IN_TENANT = ["AgentSignIns.start", "SignedInAgents.delete"];

const UUID = /[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}/g;

const tenantFor = shareTenants();

const has = ({ parameters }: Endpoint, parameter: string) => parameters.some(({ name }) => name === parameter);
const isCreating = ({ responses }: Endpoint) => responses.some(({ status }) => status === 201);
const hasUuid = ({ parameters }: Endpoint) => parameters.some((one) => one.in === "path" && resolved(one.schema).format === "uuid");
const hasEtag = ({ responses }: Endpoint) => responses.some(({ status, headers }) => status < 300 && headers.includes("etag"));
/** GitHub holds these resources. */
const isOfGithub = ({ resource }: Endpoint) => resource === "Github";
const upper = <Value>(value: Value): Value => JSON.parse(JSON.stringify(value).replace(UUID, (id) => id.toUpperCase()));

const CONDITIONAL = endpointsWith("ifMatch");
/** A drained gateway exits, so it answers no second request. */
const WRITES = ENDPOINTS.filter(({ method, key }) => method !== "GET" && key !== "Gateways.drain");

function withUpperIds(request: EndpointRequest): EndpointRequest {
  return hasUuid(request.endpoint) ? { ...request, path: upper(request.path) } : request;
}

/** Checks the status, the request ID, and that the IDs of the path return in lower case. `send` has checked the rest of the answer. */
function expectSuccess({ endpoint, path }: EndpointRequest, answer: Answer, requestId: string): void {
  expect([answer.status, answer.headers.get("x-request-id")], answer.text).toEqual([endpoint.responses[0]?.status, requestId]);
  for (const id of Object.values(path).join().match(UUID) ?? []) expect(answer.text).not.toContain(id.toUpperCase());
}

/** Checks the location and the ETag of a new resource. */
async function expectLocated(tenant: TestTenant, endpoint: Endpoint, { headers, body }: Answer): Promise<void> {
  const read = await tenant.gateway.request("GET", headers.get("location") ?? "", { token: tenant.token });
  expect(await read.json()).toMatchObject({ id: body.id });
  // The ETags of exports and imports follow their progress, and no write takes them.
  if (!CONDITIONAL.some(({ resource }) => resource === endpoint.resource)) return;
  expect(read.headers.get("etag")?.split(".")[0]).toBe(headers.get("etag")?.split(".")[0]);
}

test.each(ENDPOINTS.filter((endpoint) => endpoint.path.includes("{") && endpoint.authenticated && !endpoint.fixture.hasGlobalIds))(
  "$key answers 404 for an unknown ID, unless it creates the resource",
  async (endpoint) => {
    const tenant = await tenantFor(endpoint);
    const { path } = exampleRequest(endpoint);
    const isPut = endpoint.method === "PUT" && isCreating(endpoint);
    const request = isPut || endpoint.takesFiles ? await tenant.prepare(endpoint) : exampleRequest(endpoint);
    if (isPut) expect(outcomeOf(await tenant.send(withHeaders({ ...request, path }, { "if-match": "*" })))).toBe("VERSION_CONFLICT");
    expect((await tenant.send({ ...request, path })).status).toBe(isPut ? 201 : 404);
  },
);

test.each(ENDPOINTS.filter((endpoint) => !WRITES.includes(endpoint)))(
  "$key answers its printed example with its status, its headers and a body of its type, also for IDs in upper case, and with 304 for its ETag",
  async (endpoint) => {
    const tenant = await tenantFor(endpoint);
    const request = withHeaders(await printedRequest(tenant, endpoint), { "x-request-id": "mine-1" });
    const answer = await tenant.send(withUpperIds(request));
    expectSuccess(request, answer, "mine-1");
    if (endpoint.method !== "GET") return;
    if (hasUuid(endpoint)) expectSuccess(request, await tenant.send(request), "mine-1");
    if (!hasEtag(endpoint)) return;
    const etag = answer.headers.get("etag");
    const statusFor = async (listed: string) => (await tenant.send(withHeaders(request, { "if-none-match": listed }))).status;
    expect(await Promise.all([`${etag}`, `"other", W/${etag}`, "*", '"other"'].map(statusFor))).toEqual([304, 304, 304, 200]);
  },
);

test("IDs in messages reach their handlers in lower case", () => {
  const checked = GATEWAY.messages.flatMap(({ type, model }) => {
    const example = FULL_EXAMPLES.get(model) ?? {};
    const message = upper(example);
    expect(MESSAGES[type as MessageType].validate(message), type).toBe(true);
    const ids = Object.entries(definition(model).properties ?? {}).filter(([, schema]) => resolved(schema).format === "uuid");
    for (const [name] of ids) expect(message[name], `${type} ${name}`).toBe(example[name]);
    return ids;
  });
  expect(checked).not.toEqual([]);
});

test("IDs in bodies and filters may be in upper case", async () => {
  const tenant = await tenantFor();
  const { id } = await tenant.call("Projects.create");
  const projectId = id.toUpperCase();
  expect(await tenant.call("Sessions.create", { body: { agentType: "echo", projectId } })).toMatchObject({ projectId: id });
  expect(await tenant.call("Sessions.list", { query: { projectId } })).toMatchObject({ items: [{ projectId: id }] });
});

test.each(CONDITIONAL)("$key changes nothing if a precondition is false", async (endpoint) => {
  const tenant = await tenantFor(endpoint);
  const request = await tenant.prepare(endpoint);
  const { etag, text } = await readResource(tenant, request);
  const rejected = [
    [{ "if-match": '"999999"' }, "VERSION_CONFLICT"],
    [{ "if-match": etag.slice(1, -1) }, "VERSION_CONFLICT"],
    [{ "if-match": "" }, "VERSION_CONFLICT"],
    [{ "if-match": '"999999"', "if-none-match": "*" }, "VERSION_CONFLICT"],
    [{ "if-none-match": "*" }, "PRECONDITION_FAILED"],
    [{ "if-match": etag, "if-none-match": `"999999", W/${etag}` }, "PRECONDITION_FAILED"],
  ] as const;
  for (const [headers, code] of rejected)
    expect(outcomeOf(await tenant.send(withHeaders(request, headers))), JSON.stringify(headers)).toBe(code);
  expect(await readResource(tenant, request)).toMatchObject({ etag, text });
});

test.each(CONDITIONAL)("$key accepts the current version in every form, and answers with the next", async (endpoint) => {
  const tenant = await tenantFor(endpoint);
  for (const form of ["TAG", "*", '"999999", W/TAG']) {
    const request = await tenant.prepare(endpoint);
    const { etag } = await readResource(tenant, request);
    const answer = await tenant.send(withHeaders(request, { "if-match": form.replace("TAG", etag), "if-none-match": '"999999"' }));
    expect(outcomeOf(answer), form).toBe("ok");
    if (endpoint.method === "DELETE") continue;
    expect(answer.headers.get("etag")).not.toBe(etag);
    expect(answer.headers.get("etag")).toBe((await readResource(tenant, request)).etag);
  }
});

test.each(CONDITIONAL.filter(({ method }) => method !== "DELETE"))("$key applies all concurrent updates", async (endpoint) =>
  expectNoLostUpdate(await tenantFor(endpoint), endpoint),
);

test.each(CONDITIONAL)("$key applies one of concurrent writes with the same If-Match", async (endpoint) =>
  expectOneWinner(await tenantFor(endpoint), endpoint),
);

test.each(CONDITIONAL.filter(isCreating))("$key creates a resource once for concurrent writes with If-None-Match: *", async (endpoint) => {
  const tenant = await tenantFor(endpoint);
  const request = withHeaders({ ...(await tenant.prepare(endpoint)), path: exampleRequest(endpoint).path }, { "if-none-match": "*" });
  const answers = await Promise.all(Array.from({ length: CONCURRENT }, () => tenant.send(request)));
  expect(answers.map(({ status }) => status).filter((status) => status !== 412)).toEqual([201]);
});

test.each(endpointsWith("cursor"))("$key returns each item on exactly one page, and rejects bad paging", async (endpoint) => {
  const tenant = await tenantFor(endpoint);
  const request = await tenant.prepare(endpoint);
  // Each preparation adds an item to a list, if an endpoint or a fixture can.
  const isTopLevel = !endpoint.path.includes("{");
  if (isTopLevel && !isOfGithub(endpoint)) for (let count = 1; count < 3; count++) await tenant.prepare(endpoint);
  const grows = isTopLevel && ENDPOINTS.some((one) => isCreating(one) && one.path.replace(/\/\{\w+\}$/, "") === endpoint.path);
  const list = (query: Record<string, string>) => tenant.send({ ...request, query: { ...request.query, ...query } });
  const readAll = async (limit: number) => {
    const items: string[] = [];
    for (let cursor: string | null | undefined; cursor !== null;) {
      const { body } = await list({ limit: String(limit), ...(cursor === undefined ? {} : { cursor }) });
      expect(body.items.length).toBeLessThanOrEqual(limit);
      items.push(...body.items.map((item: { id?: unknown }) => JSON.stringify(item.id ?? item)));
      cursor = body.nextCursor;
    }
    return items.sort();
  };
  const maximum = resolved(endpoint.parameters.find(({ name }) => name === "limit")?.schema ?? {}).maximum ?? 0;
  // Work in the background may change a list between two readings.
  await expect
    .poll(async () => {
      const all = await readAll(maximum);
      expect(all.length).toBeGreaterThanOrEqual(grows ? 3 : 0);
      expect(await readAll(Math.max(1, Math.floor(all.length / 3)))).toEqual(all);
      return true;
    })
    .toBe(true);
  for (const query of [{ cursor: "nonsense" }, { cursor: encodeCursor([-1, -1, -1]) }, { limit: "0" }, { limit: String(maximum + 1) }]) {
    expect(outcomeOf(await list(query)), JSON.stringify(query)).toBe("INVALID_MESSAGE");
  }
});

/** Returns the types and actors of the entries in the journal that the requests with an ID have caused. */
async function entriesOf(tenant: TestTenant, endpoint: Endpoint, requestId: string): Promise<Pick<JournalEntry, "type" | "actor">[]> {
  if (endpoint.forOperators && !RECORDED_IN_TENANT.includes(endpoint.key)) {
    return readRows(join(tenant.gateway.dataDir, "platform.db"), `SELECT type, actor FROM journal WHERE correlation_id = '${requestId}'`);
  }
  // Changes in the configuration store are recorded in the background, in their order.
  const last = uniqueName();
  await tenant.call("TenantSettings.update", { body: { settings: { last } }, headers: { "x-request-id": last } });
  let entries: JournalEntry[] = [];
  const newest = async () => {
    entries = (await tenant.call("Journal.list", { query: { order: "newest" } })).items;
    return entries.map(({ correlationid }) => correlationid);
  };
  await expect.poll(newest, { interval: 5 }).toContain(last);
  return entries.filter(({ correlationid }) => correlationid === requestId);
}

/** Sends a request several times at once, again, and changed, all with one idempotency key. Returns the answer of the one that is handled. */
async function sendRepeatedly(tenant: TestTenant, request: EndpointRequest, key: string): Promise<Answer> {
  const keyed = withHeaders(request, { "idempotency-key": key });
  const answers = await Promise.all(Array.from({ length: CONCURRENT }, () => tenant.send(keyed)));
  const handled = answers.filter((answer) => !answer.headers.has("idempotency-replayed") && outcomeOf(answer) !== "CONFLICT");
  expect(handled.map(outcomeOf)).toEqual(["ok"]);
  const answer = handled[0] as Answer;
  const replay = await tenant.send(keyed);
  expect([replay.status, replay.headers.get("idempotency-replayed")]).toEqual([answer.status, "true"]);
  // A stored answer has no secrets.
  expect(answer.body ?? {}).toMatchObject(replay.body ?? {});
  return answer;
}

// One test has all rules of a successful write, because the write uses up its fixture.
test.each(WRITES)(
  "$key, as in its printed example, takes effect and is recorded once, with IDs in upper case, beside rejected and repeated requests",
  async (endpoint) => {
    const tenant = await tenantFor(endpoint);
    const requestId = uniqueName();
    const prepared = withHeaders(await printedRequest(tenant, endpoint), { "x-request-id": requestId });
    const request = withUpperIds(prepared);
    if (has(endpoint, "ifMatch")) await tenant.send(withHeaders(request, { "if-match": '"999999"' }));
    const answer = await (has(endpoint, "idempotencyKey") ? sendRepeatedly(tenant, request, requestId) : tenant.send(request));
    expectSuccess(prepared, answer, requestId);
    if (endpoint.method === "POST" && isCreating(endpoint) && hasEtag(endpoint) && !isOfGithub(endpoint)) {
      await expectLocated(tenant, endpoint, answer);
    }
    const actor = `${endpoint.forOperators ? "operator" : "user"}:${tenant.userId}`;
    const keys = RECORDED_BY_KEY.includes(endpoint.key) ? Object.values(Object.values(request.body ?? {})[0] ?? {}) : [true];
    const count = Object.values(UNRECORDED).flat().includes(endpoint.key) ? 0 : keys.filter((value) => value !== null).length;
    const entries = await entriesOf(tenant, endpoint, requestId);
    expect(
      entries.map((entry) => entry.actor),
      entries.map(({ type }) => type).join(),
    ).toEqual(Array(count + Number(RECORDED_BEFORE.includes(endpoint.key))).fill(actor));
  },
);
