import { readFileSync } from "node:fs";
import { Ajv2020 } from "ajv/dist/2020.js";
import { expect, test } from "vitest";
import { CONCORDANCE } from "../../spec/test/concordance-model.ts";
import { GATEWAY } from "../../spec/test/gateway-model.ts";
import { modelValidator } from "../../spec/test/reference-validators.ts";
import { testAll } from "../test/test-all.ts";
import type { OpenApi, OpenApiOperation } from "./openapi.ts";
import { errorExample } from "./openapi-details.ts";
import { firstSentence } from "./reference/markdown.ts";

const DOCUMENTS = [GATEWAY, CONCORDANCE].map((protocol) => ({
  protocol,
  document: JSON.parse(readFileSync(new URL(`../../generated/openapi/${protocol.name}.json`, import.meta.url), "utf8")) as OpenApi,
}));
const OPERATIONS = DOCUMENTS.flatMap(({ protocol, document }) =>
  protocol.operations.map((operation): [string, typeof operation, OpenApiOperation, typeof protocol] => [
    `${protocol.name} ${operation.method} ${operation.path}`,
    operation,
    document.paths[operation.path]?.[operation.method.toLowerCase()] as OpenApiOperation,
    protocol,
  ]),
);

testAll(
  "an endpoint has a short title (else add @summary), and says how it may be refused",
  OPERATIONS,
  ([, _operation, { summary = "", responses }]) => {
    expect(summary).toMatch(/^[A-Z][^`]*[^.`]$/);
    expect(summary.length).toBeLessThanOrEqual(40);
    expect(Object.keys(responses).filter((status) => status.startsWith("4"))).not.toEqual([]);
  },
);

test("an endpoint names the permission that it requires", () => {
  const silent = OPERATIONS.filter(([, { permission }, { description }]) => permission !== null && !description?.includes(permission));
  expect(silent.map(([name]) => name)).toEqual([]);
});

test("every endpoint has the conditions for its callers as data", () => {
  const [gateway, concordance] = DOCUMENTS.map(({ document }) => document.paths);
  const without = (paths: OpenApi["paths"] = {}, key: string) =>
    Object.values(paths).flatMap((item) => Object.values(item).flatMap((one) => (key in one ? [] : one.operationId)));
  expect([...without(gateway, "x-permissions"), ...without(concordance, "x-access")]).toEqual([]);
  expect(gateway).toMatchObject({
    "/api/v1/turns": { post: { "x-permissions": ["session:write", "session:read"] } },
    "/api/v1/tenants": { get: { "x-permissions": [], "x-for-operators": true } },
  });
});

const ajv = new Ajv2020({ strict: false });
const BINARY = new Set(["application/vnd.sqlite3", "application/zip", "application/octet-stream", "*/*"]);

testAll(
  "an endpoint shows an example of every body of JSON that it takes and gives, and what its bytes are",
  OPERATIONS,
  ([, operation, found]) => {
    const { requestBody, responses } = found;
    if (operation.body !== null) expect(requestBody?.content["application/json"]?.example).toBeDefined();
    for (const { status, content, events } of operation.responses) {
      for (const [mediaType, schema] of Object.entries(content)) {
        const told = responses[String(status)]?.content?.[mediaType];
        if (schema?.$ref !== undefined) expect(told?.example).toBeDefined();
        const item = events && { $ref: events.$ref?.replace("$defs", "components/schemas") };
        if (mediaType === "application/x-ndjson") expect(told).toHaveProperty("x-oai-itemSchema", item);
        if (item && mediaType === "text/event-stream")
          expect(told?.schema).toEqual(operation.method === "GET" ? item : { anyOf: [item, { type: "string" }] });
        else if (schema === null) expect(told?.schema).toEqual(BINARY.has(mediaType) ? undefined : { type: "string" });
      }
    }
  },
);

testAll(
  "an endpoint has an example for each of its required parameters, of their types",
  OPERATIONS,
  ([, operation, { parameters = [] }, { name }]) => {
    for (const { wireName, schema } of operation.parameters.filter(({ required }) => required)) {
      const { example } = parameters.find((parameter) => parameter.name?.toLowerCase() === wireName.toLowerCase()) ?? {};
      const judge = schema.$ref === undefined ? ajv.compile(schema) : modelValidator(schema.$ref.slice("#/$defs/".length), name);
      expect([wireName, example, judge(example)]).toEqual([wireName, example, true]);
    }
  },
);

test("an error is shown as it comes: with its code, its status and its words", () => {
  for (const { protocol, document } of DOCUMENTS) {
    const shown = Object.entries(document.components?.examples ?? {});
    const codes = new Set(protocol.operations.flatMap(({ errors }) => errors));
    expect(new Set(shown.map(([code]) => code))).toEqual(codes);
    const judge = modelValidator(protocol.name === "gateway" ? "ProblemDetails" : "ErrorBody", protocol.name);
    for (const [code, { value }] of shown)
      expect([code, judge(value), JSON.stringify(value).includes(`"${code}"`)]).toEqual([code, true, true]);
  }
  const [code] = GATEWAY.errorCodes.filter(({ name }) => name === "SESSION_NOT_FOUND");
  if (code === undefined) throw new Error("There is no such code.");
  expect(errorExample({ type: "about:blank", title: "", status: 0, code: "", detail: "", instance: "r1" }, code)).toEqual({
    type: "about:blank",
    title: "Not Found",
    status: 404,
    code: "SESSION_NOT_FOUND",
    detail: "The session does not exist in the caller's tenant.",
    instance: "r1",
  });
});

test("a response without a body that is no deletion has its own description", () => {
  const others = OPERATIONS.filter(([, { method }]) => method.toUpperCase() !== "DELETE");
  const texts = others.map(([name, , { responses }]) => `${name}: ${JSON.stringify(responses["204"])}`);
  expect(texts.filter((text) => /resource was deleted|no content to send/.test(text))).toEqual([]);
});

test.each([
  ["One. Two.", "One."],
  ["One line\nand another. `b` follows.", "One line and another."],
  ["It has e.g. dots, v1.2 and ends.\n\n- a list", "It has e.g. dots, v1.2 and ends."],
  ["It ends before a list.\n- `a`: one", "It ends before a list."],
  ["It breaks the rules: `details` names the field.", "It breaks the rules."],
  ["No end", "No end"],
  ["", ""],
])("the first sentence of %j is %j", (text, sentence) => {
  expect(firstSentence(text)).toBe(sentence);
});
