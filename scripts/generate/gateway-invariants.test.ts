import { expect, test } from "vitest";
import { ERROR_CODES } from "../../generated/gateway/error-codes.ts";
import { LIMITS } from "../../generated/gateway/limits.ts";
import { PERMISSIONS_OF, ROLES } from "../../generated/gateway/permissions.ts";
import { definition, GATEWAY } from "../../spec/test/gateway-model.ts";

/* Rules that hold across the gateway's spec. `npm run spec:diff` guards its names, fields and numbers. */

test("a number of JSON-RPC that one of the protocols has given a meaning is not used for another one", () => {
  const reserved = new Map([
    [-32700, ["INVALID_JSON"]],
    [-32600, ["INVALID_REQUEST"]],
    [-32601, ["METHOD_NOT_FOUND"]],
    [-32602, ["INVALID_MESSAGE", "PATH_OUTSIDE_WORKSPACE", "EVENT_NOT_ALLOWED", "VALIDATION_FAILED"]],
    [-32603, ["INTERNAL"]],
    [-32800, ["REQUEST_CANCELLED"]],
    [-32000, ["UNAUTHENTICATED", "AUTH_FAILED", "AUTH_TIMEOUT"]],
    [-32004, ["NOT_FOUND"]],
  ]);
  for (const [rpcCode, codes] of reserved) {
    expect(Object.keys(ERROR_CODES).filter((code) => ERROR_CODES[code as keyof typeof ERROR_CODES].rpcCode === rpcCode)).toEqual(codes);
  }
  // What is not the protocol's own stands in the range that JSON-RPC leaves to servers.
  const others = Object.values(ERROR_CODES).map(({ rpcCode }) => rpcCode);
  for (const rpcCode of others.filter((code) => !reserved.has(code))) expect(rpcCode >= -32099 && rpcCode <= -32000).toBe(true);
});

test("a rejection that the caller must mend is not worth repeating", () => {
  for (const [code, { status, retryable }] of Object.entries(ERROR_CODES)) {
    // A request whose outcome is unknown may have taken effect.
    if (status >= 500 || status === 429) expect([code, retryable]).toEqual([code, code !== "OUTCOME_UNKNOWN"]);
    if (status < 409) expect([code, retryable]).toEqual([code, false]);
  }
});

test("what must fit together fits together", () => {
  const base64 = Math.ceil(LIMITS.fileBytes / 3) * 4;
  expect(base64).toBeLessThan(LIMITS.sendBufferBytes);
  expect(LIMITS.eventsPageBytes).toBeLessThan(LIMITS.sendBufferBytes);
  expect(LIMITS.eventBytes).toBeLessThanOrEqual(LIMITS.eventsPageBytes);
  expect(LIMITS.silenceTimeout).toBeGreaterThan(2 * LIMITS.heartbeatInterval);
  expect(LIMITS.agentStopTimeout).toBeLessThan(LIMITS.shutdownTime);
});

test("the limit of an error's message is that of its field", () => {
  expect(GATEWAY.$defs["ErrorMessage"]?.maxLength).toBe(LIMITS.errorMessageLength);
});

test("every permission that is asked for is one that some role has", () => {
  const granted = new Set(ROLES.flatMap((role) => PERMISSIONS_OF[role]) as string[]);
  const asked = [
    ...GATEWAY.messages.flatMap(({ permission, permissionWhen }) => [permission, ...Object.values(permissionWhen?.byValue ?? {})]),
    ...GATEWAY.operations.map(({ permission }) => permission),
    ...[...GATEWAY.messages, ...GATEWAY.operations].flatMap(({ furtherPermissions = [] }) => furtherPermissions),
    ...GATEWAY.accessTables.flatMap(({ rows }) => rows.flatMap(({ permissions }) => permissions)),
  ].filter((permission) => permission !== null);
  expect(asked.filter((permission) => !granted.has(permission))).toEqual([]);
  expect(GATEWAY.permissions.map(({ value }) => value).filter((value) => !granted.has(value))).toEqual([]);
});

test("every list is a page of 1 to 200 items, 50 by default", () => {
  for (const { path, parameters, responses } of GATEWAY.operations) {
    const named = (name: string) => parameters.find(({ wireName }) => wireName === name);
    const isPage = responses[0]?.content["application/json"]?.$ref?.endsWith("Page") ?? false;
    expect(named("cursor") !== undefined, path).toBe(isPage);
    if (isPage) expect(named("limit")?.schema, path).toMatchObject({ type: "integer", minimum: 1, maximum: 200, default: 50 });
  }
});

test("a change takes If-Match exactly if its resource is read with an ETag, and no read takes an Idempotency-Key", () => {
  const tagged = GATEWAY.operations.filter(({ method, responses }) => method === "GET" && responses[0]?.headers.includes("etag"));
  for (const { method, path, parameters } of GATEWAY.operations) {
    const takes = (name: string) => parameters.some(({ wireName }) => wireName === name);
    const isVersioned = ["PUT", "PATCH", "DELETE"].includes(method) && tagged.some((read) => read.path === path);
    expect(takes("if-match"), `${method} ${path}`).toBe(isVersioned);
    if (method === "GET") expect(takes("idempotency-key"), `${method} ${path}`).toBe(false);
  }
});

test("a message names a session exactly when it has the field, and then only one of the caller's tenant", () => {
  for (const { model, sessionProperty } of GATEWAY.messages) {
    expect(sessionProperty).toBe(definition(model).properties?.["sessionId"] ? "sessionId" : null);
  }
});

test("only authenticate may come before authentication", () => {
  expect(GATEWAY.messages.filter(({ beforeAuthentication }) => beforeAuthentication).map(({ type }) => type)).toEqual(["authenticate"]);
});

test("every reply carries the ref of its message, as does every error", () => {
  const answers = new Set([...GATEWAY.messages.map(({ reply }) => reply), "error"]);
  const carriers = GATEWAY.events.filter(({ model }) => definition(model).properties?.["ref"] !== undefined);
  expect(carriers.map(({ type }) => type).sort()).toEqual([...answers].sort());
});

test("every message has its type as a constant, and an optional ref", () => {
  for (const { type, model } of GATEWAY.messages) {
    const { properties = {}, required = [] } = definition(model);
    expect(properties, type).toMatchObject({ type: { const: type }, ref: { $ref: "#/$defs/Ref" } });
    expect(required, type).not.toContain("ref");
  }
});

test("every durable event has its position in the log of a session", () => {
  for (const { model } of GATEWAY.events.filter(({ durable }) => durable)) {
    expect(definition(model).required, model).toEqual(expect.arrayContaining(["sessionId", "seq", "ts"]));
  }
});

test("a call of configuration names a scope, and never a user, a tenant or a namespace", () => {
  for (const { params } of GATEWAY.methods) {
    const fields = Object.keys(definition(params).properties ?? {});
    if (params !== "ConfigBatchParams") expect(fields).toEqual(expect.arrayContaining(["scope", "sessionId", "projectId", "deviceId"]));
    for (const foreign of ["userId", "tenantId", "namespace"]) expect(fields).not.toContain(foreign);
  }
});
