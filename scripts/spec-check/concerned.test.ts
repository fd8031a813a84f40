import { existsSync } from "node:fs";
import { expect, test, vi } from "vitest";
import { loadChecks } from "../../conformance/checks/load-checks.ts";
import { selectChecks } from "../../conformance/runner/select-checks.ts";
import { readSpec } from "../../conformance/spec/spec.ts";
import { CHANGED_NAMES, onlyChanged } from "../test/only-changed.ts";
import { conformanceChecks, SPEC_TESTS, serverTests } from "./checks.ts";
import { concernedParts } from "./concerned.ts";

const { document, gateway, profiles } = await readSpec();
const concerned = (before: Partial<typeof gateway>) =>
  concernedParts({ protocols: [{ ...gateway, ...before }] }, { protocols: [gateway] }).map(({ name }) => name);

test("a change concerns new endpoints, and the parts that contain a changed type", () => {
  expect(concerned({})).toEqual([]);
  expect(concerned({ operations: gateway.operations.filter(({ name }) => name !== "redeliver") })).toEqual([
    expect.stringMatching(/redeliver$/),
  ]);
  expect(concerned({ $defs: { ...gateway.$defs, RenameSession: {} } })).toEqual(["rename_session"]);
  const nested = concerned({ $defs: { ...gateway.$defs, WebhookAttempt: {} } });
  expect(nested).toContain("gateway GET /api/v1/webhooks/{webhookId}/deliveries");
  expect(nested).not.toContain("gateway GET /api/v1/webhooks");
});

test("a comment concerns nothing, and a new event only itself, unlike a changed one", () => {
  const { ConversationStarted: _, ...$defs } = gateway.$defs;
  const reworded = JSON.parse(JSON.stringify(gateway).replaceAll(/"(doc|description)":"/g, "$&Formerly: "));
  expect(concerned(reworded)).toEqual([]);
  const withoutEvent = JSON.parse(JSON.stringify($defs).replaceAll(',{"$ref":"#/$defs/ConversationStarted"}', ""));
  expect(concerned({ $defs: withoutEvent })).toEqual(["conversation.started"]);
  expect(concerned({ $defs: { ...$defs, ConversationStarted: {} } })).toContain("events");
});

test("every test file and check that a change can select exists", async () => {
  const parts = concernedParts({ protocols: [] }, document);
  const paths = Object.keys({ ...SPEC_TESTS, ...serverTests(parts, ["server/owner-migration.ts"]) });
  expect(paths.filter((path) => !existsSync(path))).toEqual([]);
  const checks = await loadChecks();
  const patterns = (await conformanceChecks(parts, [])).filter((pattern) => !checks.some(({ id }) => id === pattern));
  expect(patterns.length).toBeGreaterThan(0);
  expect(patterns.filter((pattern) => selectChecks(checks, profiles, [pattern]).length === 0)).toEqual([]);
});

test("shared tests run all their cases, unless the command names the changes", () => {
  const cases = ["first", "GET /a", "GET /a/b", "ping"];
  expect(onlyChanged(cases, String)).toEqual(cases);
  vi.stubEnv(CHANGED_NAMES, "/a ping");
  expect(onlyChanged(cases, String)).toEqual(["first", "GET /a", "ping"]);
});
