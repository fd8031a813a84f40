import { globSync, readFileSync } from "node:fs";
import { dirname, join } from "node:path";
import type { JsonSchema, MessageModel } from "@diminuendo/typespec-protocol/model";
import { expect, onTestFinished, test } from "vitest";
import { MESSAGES, type MessageType } from "../../generated/gateway/messages.ts";
import { ROUTES } from "../../generated/gateway/routes.ts";
import { exampleObject } from "../../spec/test/example-files.ts";
import { definition, GATEWAY, refName, resolved } from "../../spec/test/gateway-model.ts";
import { isRecord } from "../core/util/objects.ts";
import {
  ENDPOINTS,
  type Endpoint,
  endpointAt,
  endpointNamed,
  FULL_EXAMPLES,
  findFixture,
  sampleText,
  urlOf,
} from "./endpoints/endpoints.ts";
import { FieldUsage } from "./endpoints/field-usage.ts";
import { shareTenants } from "./endpoints/share-tenants.ts";

/* Each field of the spec is added in turn to a valid request. The handler has to use it, if only to reject it. */

type Fields = Record<string, unknown>;

const SOURCES = globSync(join(import.meta.dirname, "../**/*.ts"))
  .filter((path) => !/server\/test\/|\/testing\/|test\.ts$/.test(path))
  .map((path) => ({ path, code: readFileSync(path, "utf8").replaceAll(/^\s*(\/\/|\/?\*).*$/gm, "") }));

/** Fields whose name means something else in the response: the session of an attempt or its comparison, and the name that confirms a purge. */
const HOMONYMS: ReadonlySet<string> = new Set(["Comparisons.feedback sessionId", "Comparisons.keep sessionId", "Tenants.purge name"]);

/** An estimate takes the attempts of a comparison as they are. */
const UNUSED: Readonly<Record<string, string[]>> = { "Comparisons.estimate": ["NewAttempt.settings is never read"] };

const tenantFor = shareTenants();

/** Returns the query parameters for the handler. `roomToken` is a credential, which never has to reach it. */
const queryOf = ({ parameters }: Endpoint) => parameters.filter((parameter) => parameter.in === "query" && parameter.name !== "roomToken");
const routeOf = ({ key }: Endpoint) => ROUTES.find(({ operation }) => operation === key) ?? expect.fail(`${key} has no route.`);

/** Returns the code, without comments, of the folders whose files name the generated type of an input, and that of paging. */
function sourceAround(type: string): string {
  // The handlers in a folder `api` pass their input to the folders beside it.
  const folders = SOURCES.filter(({ code }) => code.includes(type)).map(({ path }) => `${dirname(path).replace(/\/api$/, "")}/`);
  const isIncluded = (path: string) => path.endsWith("core/request/paging.ts") || folders.some((folder) => path.startsWith(folder));
  return SOURCES.flatMap(({ path, code }) => (isIncluded(path) ? [code] : [])).join();
}

/** Changes the input of a handler until the test ends. */
function intercept(row: { handle: (handlers: never, input: never, call: never) => unknown }, change: (input: Fields) => unknown): void {
  const { handle } = row;
  row.handle = (handlers, input, call) => handle(handlers, change(input) as never, call);
  onTestFinished(() => {
    row.handle = handle;
  });
}

/** Returns each field of the example of a type. A boolean or an enum has each of its values, because the example may have the default. */
function fieldsOf(type: string): [name: string, value: unknown][] {
  return Object.entries(FULL_EXAMPLES.get(type) ?? {}).flatMap(([name, example]) => {
    const values = typeof example === "boolean" ? [true, false] : (resolved(definition(type).properties?.[name] ?? {}).enum ?? [example]);
    return values.map((value): [string, unknown] => [name, value]);
  });
}

/** Returns the fields of its query and its body that an endpoint ignores. */
async function ignoredByEndpoint(endpoint: Endpoint): Promise<string[]> {
  const tenant = await tenantFor(endpoint);
  const usage = new FieldUsage();
  const query = Object.fromEntries(queryOf(endpoint).map(({ name, schema }) => [name, schema]));
  const input = { properties: { ...query, ...(endpoint.body === null ? {} : { body: endpoint.body }) } };
  intercept(routeOf(endpoint), (fields) => usage.watch(input, fields, "query"));
  const read = endpoint.method === "GET" ? await tenant.prepare(endpoint) : null;
  for (const { wireName, schema } of queryOf(endpoint)) {
    const request = read ?? (await tenant.prepare(endpoint));
    await tenant.send({ ...request, query: { [wireName]: sampleText(schema), ...request.query } });
  }
  const answered = resolved(endpoint.responses[0]?.content["application/json"] ?? {}).properties ?? {};
  const type = refName(endpoint.body?.$ref ?? "");
  for (const [name, example] of fieldsOf(type)) {
    // Without fields of its own and an answer to compare, a further request could find nothing.
    if (usage.isUsed(type, name) && !(name in answered) && ![example].flat().some(isRecord)) continue;
    const values = await endpoint.prepare(tenant);
    const body = await tenant.complete({ [name]: example }, values.body as Fields);
    const request = await tenant.prepare(endpoint, { ...values, body });
    const answer = await tenant.send(request);
    if (answer.body?.details?.[0]?.path === `/body/${name}`) usage.reject(endpoint.body ?? {}, name);
    if (answer.status >= 400 || !(name in answered) || HOMONYMS.has(`${endpoint.key} ${name}`)) continue;
    usage.compare(endpoint.body ?? {}, name, body[name], answer.body[name]);
    // An answer may repeat a value that was not stored.
    const isReadable = endpoint.method !== "POST" && endpointAt("GET", endpoint.path) !== undefined;
    const location = isReadable ? urlOf(request) : answer.headers.get("location");
    if (!location?.startsWith("/")) continue;
    const stored = (await (await tenant.gateway.request("GET", location, { token: tenant.token })).json()) as Fields;
    usage.compare(endpoint.body ?? {}, name, body[name], stored[name]);
  }
  return usage.ignored(sourceAround(`${endpoint.resource}${endpoint.name.replace(/^./, (letter) => letter.toUpperCase())}Input`));
}

/** Returns the fields of a message that are not for the pipeline. */
function ownFields({ model, sessionProperty }: MessageModel): Record<string, JsonSchema> {
  const fields = Object.entries(definition(model).properties ?? {});
  return Object.fromEntries(fields.filter(([name]) => !["type", "ref", "idempotencyKey", sessionProperty].includes(name)));
}

/** Returns the fields that the handler of a message ignores. */
async function ignoredByMessage(message: MessageModel): Promise<string[]> {
  const { type, model } = message;
  const tenant = await tenantFor();
  const usage = new FieldUsage();
  const schema = { $ref: `#/$defs/${model}`, properties: ownFields(message) };
  const minimal = exampleObject(model, "valid-minimal");
  const replyFields = definition(GATEWAY.events.find((event) => event.type === message.reply)?.model ?? "").properties ?? {};
  intercept(MESSAGES[type as MessageType], (fields) => usage.watch(schema, fields, model));
  const client = await tenant.gateway.connect(tenant.token);
  for (const [name, example] of fieldsOf(model).filter(([field]) => field in schema.properties)) {
    const { path, query, body } = await findFixture(type).prepare(tenant);
    const sent = await tenant.complete({ ...minimal, [name]: example }, { ...path, ...query, ...body });
    // A reply returns a resource in one of its fields.
    for (const [field, value] of Object.entries(await client.ask(sent))) {
      if (isRecord(value) && name in (resolved(replyFields[field] ?? {}).properties ?? {}))
        usage.compare(schema, name, sent[name], value[name]);
    }
  }
  return usage.ignored(sourceAround(`${model}Received`));
}

test.each(ENDPOINTS.filter((one) => one.body !== null || queryOf(one).length > 0))("$key ignores no field", async (endpoint) => {
  expect(await ignoredByEndpoint(endpoint)).toEqual(UNUSED[endpoint.key] ?? []);
});

test.each(GATEWAY.messages.filter((one) => Object.keys(ownFields(one)).length > 0))("$type ignores no field", async (message) => {
  expect(await ignoredByMessage(message)).toEqual([]);
});

/** Returns fields without one, which it does not read. */
function without(ignored: string, fields: unknown): Fields {
  const names = Reflect.ownKeys(fields as Fields).filter((name) => name !== ignored) as string[];
  return Object.fromEntries(names.map((name) => [name, (fields as Fields)[name]]));
}

test.each<[string, string, (input: Fields) => Fields, string]>([
  ["a query parameter", "Sessions.list", (input) => without("projectId", input), "query.projectId is never read"],
  [
    "a field that no answer has",
    "Imports.create",
    ({ body }) => ({ body: without("agentType", body) }),
    "NewImport.agentType is never read",
  ],
  [
    "a field after a spread",
    "Projects.create",
    ({ body }) => ({ body: { ...(body as Fields), description: "" } }),
    "NewProject.description is sent as",
  ],
])("a handler that ignores %s is found", async (_, key, ignore, finding) => {
  intercept(routeOf(endpointNamed(key)), ignore);
  expect(await ignoredByEndpoint(endpointNamed(key))).toContainEqual(expect.stringContaining(finding));
});

test("a handler that ignores a field of a message is found", async () => {
  intercept(MESSAGES.list_sessions, (message) => without("cwd", message));
  const message = GATEWAY.messages.find(({ type }) => type === "list_sessions") ?? expect.fail();
  expect(await ignoredByMessage(message)).toEqual(["ListSessions.cwd is never read"]);
});

test("a field that is only copied is found unless the source of its feature names it", () => {
  const usage = new FieldUsage();
  const copy = { ...(usage.watch({ properties: { color: {}, size: {} } }, { color: "red", size: 1 }, "query") as Fields) };
  expect(copy).toEqual({ color: "red", size: 1 });
  expect(usage.ignored("filter.size")).toEqual(["query.color is never read"]);
});
