import { expect, test } from "vitest";
import type { Permission } from "../../../generated/gateway/types.ts";
import { testLog } from "../../core/observability/testing/test-log.ts";
import { GatewayError } from "../../core/request/gateway-error.ts";
import { Member } from "../../core/request/membership.ts";
import { expectNeeds, memberWithout, outcomeOf, pass, stub } from "../../core/request/testing/access-checks.ts";
import { Approvers } from "../../sessions/approvers.ts";
import { sessionNotFound } from "../../sessions/errors.ts";
import { ConfigurationService } from "./configuration-service.ts";
import { MeOperations } from "./devices/me-operations.ts";
import { ProjectsOperations } from "./projects/projects-operations.ts";
import { type ConfigTarget, locate } from "./scopes.ts";
import { checkSetting } from "./values/known-settings.ts";
import { approverLists, defaultVisibilities } from "./values/setting-readers.ts";

const ID = "3f2b8c1e-6a4d-4f0a-9b7c-2d1e5a6b7c8d";
const SESSION = { scope: "session", sessionId: ID } as const;

test.each<[ConfigTarget, Permission, Permission]>([
  [{ scope: "user" }, "config:read", "config:write"],
  [{ scope: "tenant" }, "config:read", "config:manage"],
  [SESSION, "session:read", "config:write"],
  [{ scope: "project", projectId: ID }, "project:read", "config:write"],
  [{ scope: "device", deviceId: "d" }, "config:read", "config:write"],
])("reading %j needs %s, and writing also %s", async (target, read, write) => {
  await expectNeeds([read], (member) => locate(target, member, "read"));
  await expectNeeds([read, write], (member) => locate(target, member, "write"));
  expect(locate(target, memberWithout(write), "read").readPermission).toBe(read);
});

test("a member who may only read the configuration reads their preferences and devices, and changes none", async () => {
  const me = new MeOperations({ store: stub({ tenant: pass, existing: pass, mayHaveEntries: pass }), now: Date.now });
  const input = stub({ deviceId: "d", body: { preferences: { a: 1 } } });
  for (const name of ["readPreferences", "listDevices", "readDevice"] as const) {
    await expectNeeds(["config:read"], (membership) => me[name](input, stub({ membership })));
    expect(await outcomeOf(() => me[name](input, stub({ membership: memberWithout("config:write") }))), name).toBe("passed");
  }
  for (const name of ["updatePreferences", "writeDevice", "deleteDevice"] as const) {
    await expectNeeds(["config:read", "config:write"], (membership) => me[name](input, stub({ membership })));
  }
});

test.each([
  ["get", false],
  ["list", false],
  ["subscribe", false],
  ["set", true],
  ["delete", true],
  ["batch", true],
] as const)("config/%s reaches no hidden session, and is a change: %s", async (method, isChange) => {
  const findFor = async ({ userId }: Member) => (userId === "bob" ? {} : Promise.reject(sessionNotFound(ID)));
  const service = new ConfigurationService({
    store: stub({ tenant: pass, mayHaveEntries: pass }),
    sessions: stub({ findFor }),
    logger: testLog(),
  });
  const call = (membership: Member, key = "a") => {
    const operations = [
      { op: "set", scope: "user", key: "a" },
      { op: "set", ...SESSION, key },
    ];
    return outcomeOf(() => service[method](stub({ ...SESSION, key, operations }), stub({ membership })));
  };
  expect([await call(memberWithout()), await call(new Member("ada", "acme", "", "owner"))]).toEqual([
    "passed",
    expect.stringMatching(/^SESSION_NOT_FOUND/),
  ]);
  expect(await call(memberWithout("config:write"))).toMatch(isChange ? /^FORBIDDEN/ : /^passed/);
  expect(await call(memberWithout(), `skill:${ID}`)).toMatch(isChange ? /^INVALID_MESSAGE/ : /^passed/);
});

test("a restriction ends only the subscriptions to its session, of those who lose it", async () => {
  const ended: string[] = [];
  const subscriptions = {
    begin: async (
      { target }: { target: ConfigTarget },
      { membership }: { membership: Member },
      _since: unknown,
      keep: (name: string) => void,
    ) => keep(`${membership.userId} ${target.scope}`),
    end: (_namespace: string, name: string) => ended.push(name),
  };
  const store = stub({ mayHaveEntries: async () => true, tenant: async () => ({ subscriptions }) });
  const service = new ConfigurationService({ store, sessions: { findFor: async () => ({}) }, logger: testLog() });
  for (const userId of ["ada", "bob", "eve"]) {
    const caller = { membership: new Member(userId, "acme", "", "member"), subscriber: { notify: () => undefined } };
    for (const target of [SESSION, { scope: "tenant" }]) await service.subscribe(stub(target), caller);
  }
  service.restrict({ tenantId: "acme", sessionId: ID, readers: ["ada"] });
  expect(ended).toEqual(["bob session", "eve session"]);
});

test("the mode of a project holds for others, so the creators of sessions may not choose it", async () => {
  const approvers = new Approvers({ approversOf: async () => ["session_creator", "turn_starter"], roleOf: async () => undefined });
  const projects = new ProjectsOperations(stub({ store: { tenant: async () => ({}) }, approvers, now: Date.now }));
  const call = stub({ membership: memberWithout(), resourceId: async () => ID });
  expect(await outcomeOf(() => projects.create(stub({ body: { name: "Fast", settings: { modeId: "auto" } } }), call))).toMatch(
    /^FORBIDDEN/,
  );
});

test("while the store is unavailable, sessions are as visible as was read last for their tenant, or else private", async () => {
  let read = async (): Promise<object> => ({ entry: { value: "unknown" } });
  const store = stub({ mayHaveEntries: async () => true, tenant: async () => ({ read }) });
  const [visibilityOf, listOf] = [defaultVisibilities(store), approverLists(store)];
  expect([await visibilityOf("acme"), await listOf("acme")]).toEqual(["tenant", null]);
  read = () => Promise.reject(new GatewayError("CONFIG_UNAVAILABLE", "The store is away."));
  expect([await visibilityOf("acme"), await listOf("acme"), await visibilityOf("globex")]).toEqual(["tenant", null, "private"]);
  read = () => Promise.reject(new GatewayError("TENANT_SUSPENDED", "Suspended."));
  await expect(visibilityOf("acme")).rejects.toMatchObject({ code: "TENANT_SUSPENDED" });
});

test("the audience of sessions is checked only among the settings of the tenant", () => {
  const check = (place: string, value: string) => () => checkSetting("acme", `tenant:acme/${place}`, "sessions.defaultVisibility", value);
  expect(check("settings", "other")).toThrow("one of: tenant, private");
  expect(check("settings", "tenant")).not.toThrow();
  expect(check("user:ada/preferences", "other")).not.toThrow();
});

test.each(["set", "batch"] as const)("config/%s of a retention period needs the permissions for its effect", async (method) => {
  const service = new ConfigurationService({ store: stub({ tenant: pass }), sessions: stub({}), logger: testLog() });
  const write = { op: "set", scope: "tenant", key: "retention.deleteAfterDays", value: 1 };
  await expectNeeds(["config:read", "config:manage", "session:delete", "session:manage"], (membership) =>
    service[method](stub({ ...write, operations: [write] }), stub({ membership })),
  );
});
