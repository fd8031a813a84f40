import { expect, test, vi } from "vitest";
import { Backoff } from "../../../packages/async/backoff.ts";
import { StorageError } from "../../../packages/event-log/storage-error.ts";
import { GatewayError } from "./gateway-error.ts";
import { checkFields, checkServerFields, checkSettingFields } from "./known-fields.ts";
import { checkPreconditions, found, hasPreconditions, type Preconditions, rejectFixedFields, retryOnConflict } from "./resource.ts";
import { outcomeOf } from "./testing/access-checks.ts";

test.each<[Preconditions, number | null, RegExp]>([
  [{ ifMatch: '"3.running"' }, 3, /^passed/],
  [{ ifMatch: '"2"' }, 3, /^VERSION_CONFLICT: .*changed/],
  [{ ifMatch: "*" }, null, /^VERSION_CONFLICT: .*no longer exists/],
  [{ ifNoneMatch: "*" }, null, /^passed/],
  [{ ifNoneMatch: "*" }, 0, /^PRECONDITION_FAILED/],
  [{ ifNoneMatch: '"2"' }, 3, /^passed/],
  [{ ifMatch: '"3"', ifNoneMatch: '"3"' }, 3, /^PRECONDITION_FAILED/],
  [{ ifMatch: '"2"', ifNoneMatch: '"3"' }, 3, /^VERSION_CONFLICT/],
])("a write with %j to version %s ends with %s", async (preconditions, version, outcome) => {
  expect(await outcomeOf(() => checkPreconditions(preconditions, version, "role"))).toMatch(outcome);
  expect([hasPreconditions(preconditions), hasPreconditions({})]).toEqual([true, false]);
});

test("only null and undefined are not found", () => {
  for (const missing of [null, undefined]) expect(() => found(missing, "role")).toThrow("The role does not exist.");
  expect([found(0, "role"), found("", "role")]).toEqual([0, ""]);
});

test("a change is repeated after a conflict in a store, up to a limit, and after no other error", async () => {
  vi.spyOn(Backoff.prototype, "wait").mockResolvedValue(undefined);
  const attempts = async (fail: () => unknown) => {
    const change = vi.fn(async () => fail());
    const code = await retryOnConflict(change).catch((error: GatewayError) => error.code);
    return [change.mock.calls.length, code];
  };
  const after = (error: Error) => attempts(() => Promise.reject(error));
  expect(await after(new StorageError("condition", ""))).toEqual([50, "RATE_LIMITED"]);
  expect(await after(new GatewayError("VERSION_CONFLICT", ""))).toEqual([50, "RATE_LIMITED"]);
  expect(await after(new GatewayError("CONFLICT", ""))).toEqual([1, "CONFLICT"]);
  expect(await after(new StorageError("full", ""))).toEqual([1, undefined]);
  expect(await attempts(() => checkPreconditions({ ifMatch: '"1"' }, 2, "role"))).toEqual([1, "VERSION_CONFLICT"]);
});

test("settings have no unknown fields, not even those that every object inherits", () => {
  expect(() => checkSettingFields(null)).not.toThrow();
  expect(() => checkFields({ a: 1, toString: 1 }, { a: true }, "/x")).toThrow('The field "toString" is unknown. Use: a.');
  expect(() => checkFields({ ["x".repeat(61)]: 1 }, { a: true }, "/x")).toThrow(/"x{50,60}[^x]/);
  expect(() => checkServerFields({ command: "a", args: [], env: {}, url: "b", headers: {} }, "/x")).not.toThrow();
});

test("a patch may repeat a fixed field, but not change it", () => {
  const current = { members: ["ada"], source: { ref: "main", state: "ready" } };
  const send = (patch: object) => () => rejectFixedFields(patch, current, { members: "", "source/ref": "", instructions: "" });
  expect(send({ members: ["ada"], source: { ref: "main", state: "cloning" }, instructions: null, other: 1 })).not.toThrow();
  for (const patch of [{ members: null }, { source: { ref: "next" } }, { instructions: "Be brief." }]) {
    expect(send(patch)).toThrow("cannot change");
  }
});
