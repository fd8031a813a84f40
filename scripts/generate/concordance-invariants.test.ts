import { expect, test } from "vitest";
import { METHOD_SAFETY } from "../../generated/concordance/calls.ts";
import { codeOfRpc, ERROR_CODES } from "../../generated/concordance/error-codes.ts";
import { LIMITS } from "../../generated/concordance/limits.ts";
import { METHODS } from "../../generated/concordance/methods.ts";
import { PATHS } from "../../generated/concordance/paths.ts";
import { ROUTES } from "../../generated/concordance/routes.ts";
import { CONCORDANCE, storeDefinition, storeResolved } from "../../spec/test/concordance-model.ts";

/* Rules that hold across the spec of Concordance. `npm run spec:diff` guards its names, fields and numbers. */

test("what must fit together fits together", () => {
  expect(LIMITS.batchBytes).toBeLessThan(LIMITS.frameBytes);
  expect(LIMITS.pageBytes + LIMITS.valueBytes).toBeLessThan(LIMITS.subscriberBufferBytes);
  expect(LIMITS.valueBytes).toBeLessThan(LIMITS.batchBytes);
  expect(LIMITS.raftHeartbeat * 2).toBeLessThan(LIMITS.electionTimeoutMin);
  // A command beyond the size of an append goes with it, and as JSON in JSON each character may be escaped.
  expect((LIMITS.appendBytes + 2 * LIMITS.batchBytes) * 2).toBeLessThan(LIMITS.peerFrameBytes);
  expect(LIMITS.changesLimit + LIMITS.batchOperations).toBeLessThan(LIMITS.changeLogChanges);
});

test("the limits stand at the fields that they are of", () => {
  const field = (type: string, name: string) => storeResolved(storeDefinition(type).properties?.[name] ?? {});
  const parameter = (operation: string, name: string) => {
    const found = CONCORDANCE.operations.find((candidate) => `${candidate.resource}.${candidate.name}` === operation);
    return storeResolved(found?.parameters.find((candidate) => candidate.name === name)?.schema ?? {});
  };
  expect(storeDefinition("Namespace")).toMatchObject({ maxLength: LIMITS.namespaceBytes, "x-max-bytes": LIMITS.namespaceBytes });
  expect(storeDefinition("Key")).toMatchObject({ maxLength: LIMITS.keyBytes, "x-max-bytes": LIMITS.keyBytes });
  expect(storeDefinition("KeyPrefix")).toMatchObject({ maxLength: LIMITS.keyBytes, "x-max-bytes": LIMITS.keyBytes });
  expect(storeDefinition("Actor").maxLength).toBe(LIMITS.actorLength);
  expect(storeDefinition("ErrorMessage").maxLength).toBe(LIMITS.errorMessageLength);
  for (const type of ["NewEntry", "KvSetParams", "SetOperation"]) expect(field(type, "value")["x-max-json-bytes"]).toBe(LIMITS.valueBytes);
  for (const type of ["NewBatch", "KvBatchParams"]) {
    expect(field(type, "operations")).toMatchObject({
      minItems: 1,
      maxItems: LIMITS.batchOperations,
      "x-max-json-bytes": LIMITS.batchBytes,
    });
  }
  expect(field("KvMgetParams", "keys")).toMatchObject({ minItems: 1, maxItems: LIMITS.mgetKeys });
  expect(field("KvListParams", "limit")).toMatchObject({ minimum: 1, maximum: LIMITS.listLimit, default: LIMITS.listLimit });
  expect(parameter("Kv.list", "limit")).toMatchObject({ minimum: 1, maximum: LIMITS.listLimit, default: LIMITS.listLimit });
  expect(parameter("Changes.list", "limit")).toMatchObject({ minimum: 1, maximum: LIMITS.changesLimit, default: LIMITS.changesLimit });
  expect(parameter("Changes.list", "waitMs")).toMatchObject({ minimum: 0, maximum: LIMITS.longPoll, default: 0 });
  expect(field("PeerAppendRequest", "entries").maxItems).toBe(LIMITS.appendEntries);
  expect(storeDefinition("Version")).toMatchObject({ type: "integer", minimum: 0, maximum: Number.MAX_SAFE_INTEGER });
});

test("a number leads back to its code, the general one where two have it; one that nobody knows leaves all open", () => {
  for (const [code, { rpcCode }] of Object.entries(ERROR_CODES))
    expect(codeOfRpc(rpcCode)).toBe(code === "TOO_LARGE" ? "INVALID_REQUEST" : code);
  expect(codeOfRpc(-1)).toBe("INTERNAL");
});

test("what a write may have done after an error is open with two codes only, and they say so", () => {
  const open = Object.entries(ERROR_CODES).filter(([, { outcomeUnknown }]) => outcomeUnknown);
  expect(open.map(([code]) => code).sort()).toEqual(["INTERNAL", "PROPOSAL_TIMEOUT"]);
  for (const [code] of open) {
    expect(CONCORDANCE.errorCodes.find(({ name }) => name === code)?.doc).toMatch(/may have taken effect|may still take effect/);
  }
});

test("a rejection that the caller must mend is not worth repeating", () => {
  for (const [code, { httpStatus, retryable }] of Object.entries(ERROR_CODES)) {
    if (httpStatus >= 500) expect([code, retryable]).toEqual([code, true]);
    if (httpStatus >= 400 && httpStatus < 409) expect([code, retryable]).toEqual([code, false]);
  }
});

test("the generated routes are the endpoints of the spec", () => {
  const endpoints = CONCORDANCE.operations.map(({ resource, name, method, path, access, parameters }) => ({
    operation: `${resource}.${name}`,
    method,
    path,
    access,
    forwardable: parameters.some((parameter) => parameter.name === "forward"),
  }));
  expect(ROUTES.map((route) => ({ ...route, path: route.path.replace(/:(\w+)/g, "{$1}") }))).toMatchObject(endpoints);
  expect(PATHS).toEqual(Object.fromEntries(endpoints.map(({ operation, path }) => [operation, path])));
});

test("the generated tables of servers and clients are the methods of the spec", () => {
  expect(Object.values(METHODS).map(({ method, access, forwardable }) => [method, access, forwardable])).toEqual(
    CONCORDANCE.methods.map(({ name, access, params }) => [name, access, "forward" in (storeDefinition(params).properties ?? {})]),
  );
  expect(METHOD_SAFETY).toEqual(Object.fromEntries(CONCORDANCE.methods.map(({ name, repeatable }) => [name, repeatable])));
});

test("a change needs the full key, and only a read may always be repeated", () => {
  for (const { name, access, repeatable } of CONCORDANCE.methods) expect(repeatable === "read", name).toBe(access === "read");
  for (const { resource, method, path, access } of CONCORDANCE.operations) {
    expect(access === "write", path).toBe(method !== "GET" || resource === "Snapshot");
  }
});

test("who makes a change is `api` unless it is said", () => {
  for (const type of ["NewEntry", "NewBatch", "KvSetParams", "KvDeleteParams", "KvBatchParams"]) {
    expect([type, storeDefinition(type).properties?.["actor"]?.default]).toEqual([type, "api"]);
  }
});

test("what any node takes it forwards unless it is told not to", () => {
  const forwards = [
    ...CONCORDANCE.methods.map(({ params }) => storeDefinition(params).properties?.["forward"]),
    ...CONCORDANCE.operations.map(({ parameters }) => parameters.find(({ name }) => name === "forward")?.schema),
  ].filter((schema) => schema !== undefined);
  expect(forwards).not.toEqual([]);
  for (const schema of forwards) expect(schema).toMatchObject({ type: "boolean", default: true });
});
