import type { JsonSchema, OperationModel } from "@diminuendo/typespec-protocol/model";
import { expect, test } from "vitest";
import { classify } from "./classify.ts";
import { type Level, SCHEMA_RULES } from "./oasdiff-rules.ts";
import type { OpenApi } from "./openapi.ts";
import { type Sample, sample } from "./sample.ts";

/** Returns true if a change between two versions of the sample breaks clients. */
function breaks(before: (spec: Sample) => unknown, after: (spec: Sample) => unknown): boolean {
  const [old, now] = [sample(), sample()];
  before(old);
  after(now);
  return classify(old, now).some(({ changes }) => changes.some(({ breaking }) => breaking));
}

/** Puts a schema into a field of a message or event. */
const field = (type: string, schema: object) => (spec: Sample) => Object.assign(spec.chat.$defs[type]?.properties ?? {}, { field: schema });
/** Makes a schema the body of a request or response. */
const body = (schema: object) => (spec: Sample) => Object.assign(spec.endpoint, { body: schema });
const answer = (schema: object) => (spec: Sample) =>
  Object.assign(spec.endpoint.responses[0]?.content ?? {}, { "application/json": schema });

test.each(SCHEMA_RULES)("%s", (_rule, before, after, request, response) => {
  expect({
    "request-property": breaks(field("Say", before), field("Say", after)),
    "request-body": breaks(body(before), body(after)),
    "response-property": breaks(field("Said", before), field("Said", after)),
    "response-body": breaks(answer(before), answer(after)),
  }).toEqual({
    "request-property": request !== "INFO",
    "request-body": request !== "INFO",
    "response-property": response !== "INFO",
    "response-body": response !== "INFO",
  });
});

test("the same schema is no change", () => {
  for (const [, before, after] of SCHEMA_RULES) {
    for (const schema of [before, after]) {
      expect(breaks(field("Say", schema), field("Say", schema))).toBe(false);
      expect(breaks(field("Said", schema), field("Said", schema))).toBe(false);
    }
  }
});

/** A change of a parameter, which is text on the wire. */
const PARAMETERS: [rule: string, before: JsonSchema, after: JsonSchema, level: Level][] = [
  ["request-parameter-type-changed", { type: "string" }, { type: "integer" }, "ERR"],
  ["request-parameter-type-generalized", { type: "integer" }, { type: "string" }, "INFO"],
  ["request-parameter-type-changed, to a text of some form", { type: "integer" }, { type: "string", pattern: "^a" }, "ERR"],
  ["request-parameter-type-generalized, to a list", { type: "string" }, { type: "array", items: { type: "string" } }, "INFO"],
  ["request-parameter-type-changed, to a list of something else", { type: "string" }, { type: "array", items: { type: "integer" } }, "ERR"],
  [
    "request-parameter-type-changed, to a list of two",
    { type: "string" },
    { type: "array", items: { type: "string" }, minItems: 2 },
    "ERR",
  ],
  ["request-parameter-max-length-decreased", { type: "string", maxLength: 5 }, { type: "string", maxLength: 4 }, "ERR"],
  ["request-parameter-enum-value-added", { type: "string", enum: ["a"] }, { type: "string", enum: ["a", "b"] }, "INFO"],
];

test.each(PARAMETERS)("%s", (_rule, before, after, level) => {
  const parameter = (schema: JsonSchema) => (spec: Sample) => Object.assign(spec.endpoint.parameters[1] ?? {}, { schema });
  expect(breaks(parameter(before), parameter(after))).toBe(level !== "INFO");
});

type Edit = (operation: OperationModel, openapi: Required<OpenApi>["paths"][string][string], api: OpenApi) => unknown;
const same: Edit = () => {};
const parameter =
  (required: boolean): Edit =>
  ({ parameters }) =>
    parameters.push({ name: "new", wireName: "new", in: "query", required, schema: { type: "string" }, doc: "" });
const security =
  (...ways: object[]): Edit =>
  (_operation, openapi) =>
    Object.assign(openapi, { security: ways });
const response =
  (status: number): Edit =>
  ({ responses }) =>
    responses.push({ status, doc: "", headers: [], content: {} });
const header =
  (required: boolean, type = "string"): Edit =>
  ({ responses }, openapi) => {
    responses[0]?.headers.push("x-new");
    Object.assign(openapi.responses?.["200"]?.headers ?? {}, { "X-New": { required, schema: { type } } });
  };
const media =
  (...types: string[]): Edit =>
  (_operation, openapi) =>
    Object.assign(openapi.requestBody ?? {}, { content: Object.fromEntries(types.map((type) => [type, {}])) });
const answers =
  (...types: string[]): Edit =>
  ({ responses }) =>
    Object.assign(responses[0] ?? {}, { content: Object.fromEntries(types.map((type) => [type, { type: "string" }])) });
const withoutBody: Edit = (operation, openapi) => {
  operation.body = null;
  delete openapi.requestBody;
};
const requiredBody =
  (required: boolean): Edit =>
  (_operation, openapi) =>
    Object.assign(openapi.requestBody ?? {}, { required });
const scheme =
  (change: object): Edit =>
  (_operation, _openapi, { components }) =>
    Object.assign(components?.securitySchemes ?? {}, { Login: { type: "oauth2", flows: {}, ...change } });

/** Changes of an operation. */
const OPERATIONS: [rule: string, before: Edit, after: Edit, level: Level][] = [
  ["new-required-request-parameter", same, parameter(true), "ERR"],
  ["new-optional-request-parameter", same, parameter(false), "INFO"],
  ["request-parameter-removed", parameter(false), same, "WARN"],
  ["request-parameter-became-required", parameter(false), parameter(true), "ERR"],
  ["request-parameter-became-optional", parameter(true), parameter(false), "INFO"],
  ["new-request-path-parameter", same, (operation) => (operation.path += "/{part}"), "ERR"],
  ["request-body-added-required", withoutBody, requiredBody(true), "ERR"],
  ["request-body-added-optional", withoutBody, requiredBody(false), "INFO"],
  ["request-body-removed", same, withoutBody, "ERR"],
  ["request-body-became-required", requiredBody(false), requiredBody(true), "ERR"],
  ["request-body-became-optional", requiredBody(true), requiredBody(false), "INFO"],
  ["request-body-media-type-added", media("text/plain"), media("text/plain", "text/csv"), "INFO"],
  ["request-body-media-type-removed", media("text/plain", "text/csv"), media("text/plain"), "ERR"],
  ["response-media-type-added", answers("text/plain"), answers("text/plain", "text/csv"), "INFO"],
  ["response-media-type-removed", answers("text/plain", "text/csv"), answers("text/plain"), "ERR"],
  ["response-success-status-added", same, response(202), "INFO"],
  ["response-success-status-removed", response(202), same, "ERR"],
  ["response-non-success-status-added", same, response(409), "INFO"],
  ["response-non-success-status-removed", response(409), same, "INFO"],
  ["response-header-added", same, header(true), "INFO"],
  ["required-response-header-removed", header(true), same, "ERR"],
  ["optional-response-header-removed", header(false), same, "WARN"],
  ["response-header-became-optional", header(true), header(false), "ERR"],
  ["response-header-type-changed", header(true), header(true, "integer"), "ERR"],
  ["response-header-type-generalized", header(true, "integer"), header(true, "number"), "ERR"],
  ["response-header-type-specialized", header(true, "number"), header(true, "integer"), "INFO"],
  ["api-security-removed", security({ Bearer: [] }, { Login: [] }), security({ Bearer: [] }), "ERR"],
  ["api-security-added", security({ Bearer: [] }), security({ Bearer: [] }, { Login: [] }), "INFO"],
  ["api-security-scope-added", security({ Login: ["a"] }), security({ Login: ["a", "b"] }), "ERR"],
  ["api-security-scope-removed", security({ Login: ["a", "b"] }), security({ Login: ["a"] }), "INFO"],
  ["api-security-component-added", same, scheme({}), "INFO"],
  ["api-security-component-removed", scheme({}), same, "INFO"],
  [
    "api-security-component-oauth-token-url-changed",
    scheme({ flows: { a: { tokenUrl: "/a" } } }),
    scheme({ flows: { a: { tokenUrl: "/b" } } }),
    "INFO",
  ],
  [
    "api-security-component-oauth-scope-added",
    scheme({ flows: { a: { scopes: {} } } }),
    scheme({ flows: { a: { scopes: { b: "" } } } }),
    "INFO",
  ],
  ["api-operation-id-changed", same, (operation) => (operation.name = "post"), "INFO"],
  ["api-tag-changed", same, (operation) => (operation.resource = "Places"), "INFO"],
];

test.each(OPERATIONS)("%s", (_rule, before, after, level) => {
  const edited = (edit: Edit) => (spec: Sample) => {
    const api = spec.openapi["chat"] ?? {};
    edit(spec.endpoint, api.paths?.["/rooms/{room}"]?.["post"] ?? {}, api);
  };
  expect(breaks(edited(before), edited(after))).toBe(level !== "INFO");
});

/*
 * Two verdicts are stricter than oasdiff's, which reports these changes as information because all requests stay valid. Clients of
 * these protocols break nevertheless.
 */
test("another default breaks clients that omit the field, because the server fills it in", () => {
  const text = (change: object) => field("Say", { type: "string", ...change });
  expect(breaks(text({ default: "a" }), text({ default: "b" }))).toBe(true);
  expect(breaks(text({ default: "a" }), text({}))).toBe(true);
});

test("another type of an authentication scheme breaks clients that send their credentials in the old way", () => {
  const scheme = (type: string) => (spec: Sample) =>
    Object.assign(spec.openapi["chat"]?.components?.securitySchemes ?? {}, { Bearer: { type, scheme: "bearer" } });
  expect(breaks(scheme("http"), scheme("apiKey"))).toBe(true);
});
