import { expect, test } from "vitest";
import { REQUEST_SHAPES } from "../../../generated/gateway/request-shapes.ts";
import { GATEWAY, refName } from "../../../spec/test/gateway-model.ts";
import type { GatewayError } from "../../core/request/gateway-error.ts";
import { FULL_EXAMPLES } from "../../test/endpoints/endpoints.ts";
import { rejectUnknown } from "./reject-unknown.ts";

/** Returns the details of a request's rejection as lines; none if it is accepted. */
function problems(operation: string, request: object): string[] {
  try {
    rejectUnknown(structuredClone(request), REQUEST_SHAPES[operation] ?? expect.fail(`There is no ${operation}.`));
    return [];
  } catch (error) {
    return ((error as GatewayError).data.details ?? []).map(({ path, message }) => `${path} ${message}`);
  }
}

test.each([
  ["Landings.create", { body: { stop_before_merge: true } }, "/body/stop_before_merge", "stopBeforeMerge"],
  ["Sessions.list", { query: { project_id: "a" } }, "/query/project_id", "projectId"],
  ["Automations.create", { body: { policy: { land: { maxcost: "1" } } } }, "/body/policy/land/maxcost", "maxCost"],
  ["Automations.update", { body: { triggers: [{ type: "schedule", timezone: "UTC" }] } }, "/body/triggers/0/timezone", "timeZone"],
  ["Sessions.runTurn", { body: { attachments: [{ fileId: "a", fileID: "b" }] } }, "/body/attachments/0/fileID", "fileId"],
  ["Billing.writeBudget", { body: { members: { "a/b": { day: { hrad: "5" } } } } }, "/body/members/a~1b/day/hrad", "hard"],
  ["AgUiThreads.run", { query: { visiblity: "private" } }, "/query/visiblity", "visibility"],
])("%s rejects %j, and suggests the nearest name", (operation, request, path, nearest) => {
  expect(problems(operation, request)).toEqual([expect.stringMatching(`^${path} is not a known .* is ${nearest}$`)]);
});

test.each([
  ["a field of another member of a union", "Automations.create", { triggers: [{ type: "webhook", cron: "" }] }, "/triggers/0/cron is not"],
  ["an inherited name", "Projects.create", JSON.parse('{"__proto__": {}}'), "/__proto__ is not"],
  ["a body where it takes none", "Sessions.archive", { force: true }, "/force is not a known field. There are none here"],
  ["a read-only field as a setting", "Members.update", { customRole: "auditor" }, "/customRole is read-only"],
  ["a read-only field of a new resource", "Invitations.create", { expiresAt: "" }, "/expiresAt is read-only"],
  ["an ID that the gateway chooses", "Projects.create", { id: "mine" }, "/id is read-only"],
  ["a read-only field within a field", "Sessions.create", { source: { branch: "main" } }, "/source/branch is read-only"],
  ["an optional one", "Agents.write", { models: [{ pricing: {} }] }, "/models/0/pricing is not"],
  ["a misspelling in a resource that was read", "Projects.update", { id: "a", createdAt: "", Name: "B" }, "/Name is not"],
])("a request with %s is rejected", (_, operation, body, problem) => {
  expect(problems(operation, { body })).toEqual([expect.stringContaining(`/body${problem}`)]);
});

test.each([
  ["Sessions.create", { body: { metadata: { any: { thing: 1 } } } }],
  ["Sessions.archive", { body: {} }],
  ["Projects.update", { body: { id: "a", name: "B" } }],
  ["ApiKeys.update", { body: FULL_EXAMPLES.get("ApiKeyWithSecret") }],
  ["SessionQueue.update", { body: { turnId: "a", text: "B", userId: "c", attachments: [] } }],
  ["Automations.create", { body: FULL_EXAMPLES.get("Automation") }],
  ["AgUi.run", { body: { context: [], messages: [{ future: 1 }] } }],
  ["FileLinks.content", { query: { utm_source: "mail" } }],
  ["Operations.health", { query: { probe: "1" } }],
])("%s accepts names that it does not use (%#)", (operation, request) => {
  expect(problems(operation, request)).toEqual([]);
});

test("a handler receives no read-only field of a resource that is sent back, except those that it compares", () => {
  const body = { id: "a", state: "active", name: "B", createdAt: "", webhookUrl: "secret" };
  rejectUnknown({ body }, REQUEST_SHAPES["Automations.update"] ?? {});
  expect(body).toEqual({ id: "a", state: "active", name: "B" });
});

test("every endpoint accepts its example, and every change its own response", () => {
  for (const { resource, name, method, body, responses } of GATEWAY.operations.filter((one) => one.body !== null)) {
    // Of an agent, clients send back the `definition`.
    const response = method === "POST" || resource === "Agents" ? null : responses[0]?.content["application/json"];
    for (const type of [body, response].map((schema) => refName(schema?.$ref ?? ""))) {
      expect(problems(`${resource}.${name}`, { body: FULL_EXAMPLES.get(type) }), `${type} in ${resource}.${name}`).toEqual([]);
    }
  }
});

test("an error stays short, however many and long the names are", () => {
  const body = Object.fromEntries(Array.from({ length: 1000 }, (_, index) => [`${index}${"x".repeat(1000)}`, 1]));
  expect(problems("Projects.create", { body }).join().length).toBeLessThan(1000);
});
