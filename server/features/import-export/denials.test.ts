import { randomUUID } from "node:crypto";
import { expect, test, vi } from "vitest";
import type { Import, Permission } from "../../../generated/gateway/types.ts";
import { AgentCatalogue } from "../../agents/catalogue.ts";
import { testCatalogues } from "../../agents/testing/test-catalogues.ts";
import type { Member } from "../../core/request/membership.ts";
import {
  expectNeeds,
  expectNeedsMember,
  keyWithout,
  memberWithout,
  outcomeOf,
  pass,
  stub,
} from "../../core/request/testing/access-checks.ts";
import { AccessTenant } from "../../test/fixtures/access-tenant.ts";
import { importedRecord } from "../rooms/room-changes.ts";
import { runExport } from "./export-job.ts";
import { LoggedSessions } from "./logged-sessions.ts";
import { FIRST_PARTS, PARTS } from "./parts/all-parts.ts";
import { archiveOf, tenantOf } from "./testing/archives.ts";
import { TransferClient } from "./testing/transfer-client.ts";
import { accessOf, requireImporting } from "./transfer-access.ts";

const ID = randomUUID();
const ACTING = ["session:create", "session:write"] as const;
const ROOM = { id: "chat", name: "Chat", agents: [{ agentType: "echo", events: ["message"], answerEvent: "message" }] };

/** Imports an item up to the first access to its store. */
async function importItem(name: string, item: object, membership: Member): Promise<void> {
  const none = async () => [];
  const context = {
    ...{ membership, tenantId: "acme", folder: "unused", knownEntries: [], sessions: new Map([[ID, ID]]), authorOf: () => "bob" },
    catalogues: testCatalogues(new AgentCatalogue()),
    call: async (method: string) => (method === "roomEvents" ? ["{}"] : pass()),
    configStore: { mayHaveEntries: async () => false, tenant: async () => ({ readNow: pass }) },
    uploads: { usage: async () => ({ quotaBytes: 100, totalBytes: 0 }), rows: pass },
    automations: { automations: { list: none, read: pass } },
    repositories: { store: { all: none }, registration: { locationOf: pass } },
    rooms: { exists: async () => false, create: pass },
  };
  const plan = await [...FIRST_PARTS, ...PARTS].find((part) => part.name === name)?.importer(stub(context));
  const write = await plan?.(stub(item), { warn: () => undefined, wasBegun: false });
  await write?.();
}

test.each<[string, object, Permission[]]>([
  ["automations", { id: ID, definition: { retention: { archiveAfterDays: 1 } } }, ["automation:write", "session:archive", ...ACTING]],
  ["automations", { id: ID, definition: { policy: { land: { way: "remote" } } } }, ["credential:manage"]],
  ["files", { id: ID }, ["file:write"]],
  ["repositories", { id: ID }, ["integration:manage"]],
  ["rooms", ROOM, ["room:create", "room:write", ...ACTING]],
  ["settings", { scope: "session", id: ID, key: `skill:${ID}`, value: true }, ["config:write", "skill:write"]],
  ["skills", { id: ID }, ["skill:write"]],
])("importing %s needs the permissions that creating them needs", async (name, item, permissions) => {
  await expectNeeds(permissions, (member) => importItem(name, item, member));
});

test("an import sets no retention policy for the tenant", async () => {
  const context = { membership: memberWithout(), tenantId: "acme", configStore: { tenant: async () => ({ readNow: async () => [] }) } };
  const plan = await PARTS.find(({ name }) => name === "settings")?.importer(stub(context));
  const warn = vi.fn();
  expect(await plan?.(stub({ scope: "tenant", key: "retention.deleteAfterDays", value: 1 }), { warn, wasBegun: false })).toBeNull();
  expect(warn).toHaveBeenCalledWith(expect.stringContaining("is not imported"));
});

test("a room is imported only if its caller may still create rooms", async () => {
  await expectNeeds(["room:create"], (caller) => importedRecord(ROOM, "bob", { caller, catalogue: new AgentCatalogue() }));
});

test("an export checks again when it runs that its caller may read all that it contains", async () => {
  const exporting = (what: string) => (membership: Member) =>
    runExport(stub({ what }), stub({ membership, job: {}, uploads: { rows: pass } }));
  const parts = ["file", "config", "project", "skill", "automation", "room", "member", "credential"] as const;
  const permissions = parts.map((part) => `${part}:read` as const);
  await expectNeeds(["session:read", ...permissions], exporting("tenant"));
  await expectNeeds(["session:read"], exporting("sessions"));
  expect(await outcomeOf(() => exporting("sessions")(memberWithout(...permissions)))).toBe("passed");
});

test("a job has the permissions that both the member and the API key of its request have", async () => {
  await expectNeedsMember((current) => accessOf(stub({ members: { current } }), "acme", stub({ key: null })));
  const members = { current: async () => memberWithout("room:read") };
  const apiKeys = { accessOf: async () => ({ membership: keyWithout(memberWithout(), "skill:read") }) };
  const key = { id: "key", permissions: ["file:read", "room:read", "skill:read"] };
  expect((await accessOf(stub({ members, apiKeys }), "acme", stub({ key }))).identity.permissions).toEqual(["file:read"]);
});

test("importing the file of another user needs file:read", async () => {
  const tenant = await AccessTenant.open();
  const fileId = await new TransferClient(tenant.gateway).upload("[]");
  await tenant.limitBob("file:read");
  await tenant.expectDenied("bob", ["POST imports", { fileId }], "does not include file:read", "jobs");
  await expectNeeds(["file:read"], (member) => requireImporting(member, stub({ createdBy: "ada" })));
  expect(await outcomeOf(() => requireImporting(memberWithout("file:read"), stub({ createdBy: "bob" })))).toBe("passed");
});

test.each([
  // Each of two threads has one batch of at most 100 sessions under way.
  ["its next sessions", 201],
  ["its next item", 1],
])("an import ends before %s when its caller loses access", async (_what, count) => {
  const tenant = await AccessTenant.open();
  const { complete } = LoggedSessions.prototype;
  let limited: Promise<unknown> | undefined;
  let admitted = 0;
  // Each batch gets here after its check. Its size depends on the time that its thread has needed.
  vi.spyOn(LoggedSessions.prototype, "complete").mockImplementation(async function (this: LoggedSessions, sessions) {
    admitted += sessions.length;
    limited ??= tenant.limitBob("session:create");
    await limited;
    return complete.call(this, sessions);
  });
  const bob = new TransferClient(tenant.gateway, "acme~bob");
  const { id } = await bob.call("POST", "imports", { fileId: await bob.upload(await archiveOf(await tenantOf(count))) });
  expect(await bob.ended<Import>(`imports/${id}`)).toMatchObject({ state: "failed", error: expect.stringContaining("session:create") });
  expect(admitted).toBeLessThan(Math.max(2, count));
  expect(await bob.sessions()).toHaveLength(admitted);
  expect(await bob.items("projects")).toEqual([]);
});
