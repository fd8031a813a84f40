import { readFileSync } from "node:fs";
import { expect, test } from "vitest";
import { CONCORDANCE } from "../../../spec/test/concordance-model.ts";
import { GATEWAY } from "../../../spec/test/gateway-model.ts";
import { publishedExamples } from "../example-requests.ts";
import type { OpenApi } from "../openapi.ts";
import { withTaskOrder } from "../tasks.ts";
import { fieldTable } from "./fields.ts";
import { operationHeading } from "./operation-pages.ts";
import { tagPageName } from "./page-links.ts";

const EXAMPLES = publishedExamples(GATEWAY).full;
const OPENAPI = JSON.parse(readFileSync(new URL("../../../generated/openapi/gateway.json", import.meta.url), "utf8")) as OpenApi;
const PROTOCOLS = [
  { protocol: GATEWAY, examples: EXAMPLES },
  { protocol: CONCORDANCE, examples: publishedExamples(CONCORDANCE).full },
];

/** A page of the reference. */
function page(protocol: { name: string }, name: string): string {
  return readFileSync(new URL(`../../../generated/reference/${protocol.name}/${name}.md`, import.meta.url), "utf8");
}

/** Returns the content below a heading of a page, up to the next heading of its level or above. */
function section(text: string, heading: string): string {
  const lines = text.split("\n");
  const start = lines.findIndex((line) => line.replace(/^#+ /, "") === heading && line.startsWith("#"));
  if (start < 0) throw new Error(`There is no heading ${heading}.`);
  const level = lines[start]?.indexOf(" ") ?? 0;
  const end = lines.findIndex((line, at) => at > start && /^#+ /.test(line) && line.indexOf(" ") <= level);
  return lines.slice(start, end < 0 ? undefined : end).join("\n");
}

/** The JSON that stands in the blocks of a text, and the bodies of its HTTP messages. */
function examplesIn(text: string): unknown[] {
  return [...text.matchAll(/^```(json|http)\n([\s\S]*?)\n```$/gm)].flatMap(([, language, content = ""]) => {
    const body = language === "json" ? content : content.slice(content.indexOf("\n\n") + 1).trim();
    return body.startsWith("{") && !body.includes("\n{") ? [JSON.parse(body)] : [];
  });
}

test("every message and event stands on its page, with its example and all of its fields", () => {
  for (const [name, things] of [
    ["messages", GATEWAY.messages],
    ["events", GATEWAY.events],
  ] as const) {
    const text = page(GATEWAY, name);
    for (const { type, model, doc } of things) {
      const found = section(text, `\`${type}\``);
      expect(found).toContain(doc);
      expect(examplesIn(found)).toEqual([EXAMPLES.get(model)]);
      for (const field of Object.keys(GATEWAY.$defs[model]?.properties ?? {})) expect(found).toContain(`| \`${field}\` |`);
    }
  }
});

test("every method and notification stands on its page, with a call, its answer and its errors", () => {
  for (const { protocol, examples, name } of [
    { ...PROTOCOLS[0], name: "acp" },
    { ...PROTOCOLS[1], name: "stream" },
  ]) {
    if (protocol === undefined || examples === undefined) throw new Error("There is no such protocol.");
    const text = page(protocol, name);
    for (const { name: method, params, result, errors } of protocol.methods) {
      const found = section(text, `\`${method}\``);
      expect(examplesIn(found)).toEqual([
        { jsonrpc: "2.0", id: 1, method, params: examples.get(params) },
        { jsonrpc: "2.0", id: 1, result: examples.get(result) },
      ]);
      for (const code of errors) expect(found).toContain(`[\`${code}\`](errors.md#${code.toLowerCase()})`);
    }
    for (const { name: method, params } of protocol.notifications) {
      expect(examplesIn(section(text, `\`${method}\``))).toEqual([{ jsonrpc: "2.0", method, params: examples.get(params) }]);
    }
    for (const { rows } of protocol.accessTables) for (const row of rows) expect(text).toContain(`| \`${row.name}\` |`);
  }
});

test("every endpoint stands on its page, with a request, its answers, its parameters and its errors", () => {
  for (const { protocol, examples } of PROTOCOLS) {
    for (const operation of protocol.operations) {
      const { path, method, parameters, body, responses, errors } = operation;
      const [tag = ""] = OPENAPI.paths[path]?.[method.toLowerCase()]?.tags ?? [];
      const found = section(page(protocol, protocol === GATEWAY ? tagPageName(tag) : "rest"), operationHeading(operation));
      const [request = ""] = found.split("```http\n").slice(1);
      expect(request).toMatch(new RegExp(`^${method} /[^\\s{}]+ HTTP/1\\.1\n`));
      const shown = examplesIn(found);
      const bodies = [body, ...responses.flatMap(({ content }) => Object.values(content))];
      for (const schema of bodies) {
        if (schema?.$ref === undefined) continue;
        expect(shown).toContainEqual(examples.get(schema.$ref.slice("#/$defs/".length)));
      }
      for (const { status } of responses.filter((response) => response.status < 400)) expect(found).toContain(`HTTP/1.1 ${status} `);
      for (const { wireName } of parameters) expect(found).toContain(`| \`${wireName}\` |`);
      for (const code of errors) expect(found).toContain(`[\`${code}\`](errors.md#${code.toLowerCase()})`);
    }
  }
});

test("an endpoint has the fields of its request and response before its errors", () => {
  const found = section(page(GATEWAY, "rest-projects"), "`POST /api/v1/projects`");
  expect(found).toMatch(/### Request.*\| `name` \|.*### Response.*\| `createdAt` \|.*### Errors[^|]*$/s);
});

test("the description of a resource stands on the page of its endpoints, and links them", () => {
  const [tag = ""] = OPENAPI.paths["/api/v1/api-keys"]?.["get"]?.tags ?? [];
  const found = section(page(GATEWAY, tagPageName(tag)), "About API keys");
  expect(found).toContain(GATEWAY.resourceDocs?.["ApiKeys"] ?? "a description");
  expect(found).toContain("Endpoints: [`GET /api/v1/api-keys`](#get-");
});

test("plain types are printed in place, with their descriptions, values and rules", () => {
  const to = (name: string) => ({ $ref: `#/$defs/${name}` });
  const properties = {
    a: { ...to("Name"), description: "Author." },
    b: { anyOf: [to("Size"), { type: "null" as const }] },
    c: to("Names"),
    d: to("Kind"),
    e: to("Tree"),
  };
  const text = fieldTable(
    { properties },
    {
      Name: { type: "string", description: "A name.\n\nDeprecated: use IDs.", maxLength: 9 },
      Size: { type: "string", enum: ["s", "m"] },
      Names: { type: "array", items: to("Name"), maxItems: 2 },
      Kind: { anyOf: [{ type: "string" }, { type: "string", const: "new" }] },
      Tree: { type: "array", items: to("Tree") },
    },
  );
  expect(text.split("\n").slice(2)).toEqual([
    "| `a` | string |  | Author. <br>Deprecated: use IDs. At most 9 characters. |",
    '| `b` | string or null |  | One of `"s"`, `"m"`. |',
    "| `c` | array of string |  | At most 2 items. <br>Each item: A name.<br>Deprecated: use IDs. At most 9 characters. |",
    '| `d` | string |  | Known values: `"new"`. |',
    "| `e` | [Tree](types.md#tree) |  |  |",
  ]);
});

test("a stream lists its events, and shows how to follow it", () => {
  const found = section(page(GATEWAY, "rest-sessions"), "`GET /api/v1/sessions/{sessionId}/events`");
  for (const type of ["state_snapshot", "tool_call", "session_synced"]) expect(found).toContain(`| [\`${type}\`](events.md#${type}) |`);
  expect(found).toMatch(/curl -N .*accept: text\/event-stream.*\nid: \d+\nevent: turn_complete\ndata: \{/s);
  expect(page(GATEWAY, "rest-journal")).toMatch(/\nid: \d+:\S+\nevent: turn\.completed\n/);
});

test("tags have the order of the tasks, and each belongs to exactly one", () => {
  const ordered = (...tags: string[]) =>
    withTaskOrder({ ...OPENAPI, tags: [{ name: "A" }, { name: "B" }], "x-tagGroups": [{ name: "Task", tags }] }).tags;
  expect(ordered("B", "A")).toEqual([{ name: "B" }, { name: "A" }]);
  expect(() => ordered("A")).toThrow('"B" needs exactly one task. Set `x-task` in its @tagMetadata to one of "Task".');
  expect(() => ordered("A", "B", "A")).toThrow('"A" needs exactly one task');
  expect(() => ordered("A", "B", "C")).toThrow('unknown tag "C"');
  const tags = [{ name: "A", "x-task": "Task" }, { name: "B" }];
  const joined = withTaskOrder({ ...OPENAPI, tags, "x-tagGroups": [{ name: "Task", tags: ["B"] }] });
  expect([joined.tags, joined["x-tagGroups"]]).toEqual([[{ name: "B" }, { name: "A" }], [{ name: "Task", tags: ["B", "A"] }]]);
});

test("the essential endpoints are few, and open the start page and the OpenAPI document", () => {
  const names = Object.entries(OPENAPI.paths).flatMap(([path, item]) =>
    Object.entries(item).flatMap(([method, one]) => (one["x-essential"] && one["x-badges"] ? `${method.toUpperCase()} ${path}` : [])),
  );
  expect(names).toContain("POST /api/v1/sessions");
  expect(names.length).toBeLessThanOrEqual(20);
  const paths = new Set(names.map((name) => name.split(" ")[1]));
  expect(new Set(Object.keys(OPENAPI.paths).slice(0, paths.size))).toEqual(paths);
  for (const text of [page({ name: "." }, "index"), (OPENAPI.info as { description?: string }).description ?? ""]) {
    const [, first = ""] = text.split(/^## /m);
    expect(first.match(/(?<=`)[A-Z]+ [^`]+/g)?.sort()).toEqual(names.sort());
    expect(first).toContain("`POST /api/v1/turns` (session:write, session:read)");
  }
});

test("every error code stands on its page, with an example", () => {
  for (const { protocol } of PROTOCOLS) {
    const text = page(protocol, "errors");
    for (const { name, doc, status } of protocol.errorCodes) {
      const found = section(text, `\`${name}\``);
      expect(found).toContain(doc);
      expect(found).toContain(`HTTP status \`${status}\``);
      expect(examplesIn(found)).toHaveLength(1);
      expect(JSON.stringify(examplesIn(found))).toContain(`"code":"${name}"`);
    }
  }
});

test("every close code, permission, role, limit, state and move stands in its table, with its value", () => {
  for (const { protocol } of PROTOCOLS) {
    const closings = page(protocol, "close-codes");
    for (const { name, code } of protocol.closeCodes) expect(closings).toContain(`| \`${code}\` | \`${name}\` |`);
    const limits = page(protocol, "limits");
    for (const { name, value, unit } of protocol.limits) expect(limits).toContain(`| \`${name}\` | ${value} ${unit} |`);
  }
  const permissions = page(GATEWAY, "permissions");
  for (const { value, doc } of GATEWAY.permissions) {
    const roles = GATEWAY.roles.filter((role) => role.permissions.includes(value)).map(({ name }) => `\`${name}\``);
    expect(permissions).toContain(`| \`${value}\` | ${doc} | ${roles.join(", ")} |`);
  }
  for (const { name } of GATEWAY.roles) expect(permissions).toContain(`| \`${name}\` |`);
  const states = page(GATEWAY, "states");
  for (const { name, live, moves } of GATEWAY.stateMachines.flatMap((machine) => machine.states)) {
    expect(states).toContain(`| \`${name}\` | ${live ? "yes" : ""} | ${moves.map((move) => `\`${move}\``).join(", ")} |`);
  }
});

test("every type has a heading, and every example of one that is no message or event is shown", () => {
  for (const { protocol, examples } of PROTOCOLS) {
    const text = page(protocol, "types");
    const elsewhere = new Set([...protocol.messages, ...protocol.events].map(({ model }) => model));
    for (const type of Object.keys(protocol.$defs)) {
      const found = section(text, type);
      if (elsewhere.has(type)) expect(found).toMatch(/See \[`[\w.]+`\]\((messages|events)\.md#/);
      else if (examples.has(type)) expect(examplesIn(found)).toEqual([examples.get(type)]);
    }
  }
});
