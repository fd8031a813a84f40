import { expect, test } from "vitest";
import { LIMITS } from "../../../generated/gateway/limits.ts";
import { stub } from "../../core/request/testing/access-checks.ts";
import { byUser } from "../../core/storage/journal-entry.ts";
import { openTestStorage, registerSession } from "../../core/storage/testing/test-storage.ts";
import { TurnControl } from "../../sessions/runtime/turn-control.ts";
import { newRecord, type SessionRecord } from "../../sessions/session-record.ts";
import { newSettings } from "../registration.ts";
import { RepositoryStore } from "../remotes/repository-store.ts";
import { deleteRulesOf, PermissionRules } from "./permission-rules.ts";
import { askToRun } from "./testing/requests.ts";

const ADA = { tenantId: "acme", userId: "ada" };
const BOB = { tenantId: "acme", userId: "bob" };
const TEST = askToRun("npm test", "Yes, and don't ask again for npm test * commands");

function session(fields: Partial<SessionRecord> = {}): SessionRecord {
  const record = newRecord(crypto.randomUUID(), stub({ agentType: "claude", metadata: {} }), 0);
  return { ...record, source: stub({ repositoryId: "shop", name: "shop" }), ...fields };
}

async function setUp() {
  const { storage } = await openTestStorage();
  await registerSession(storage);
  const rules = new PermissionRules({ storage, now: Date.now });
  const callOf = (membership: typeof ADA) => ({ membership, actor: byUser(membership.userId) });
  const list = async (person = ADA) => (await rules.list({ limit: 1000 }, stub(callOf(person)))).body.items;
  const withdraw = (ruleId: string, person: typeof ADA) => rules.delete({ ruleId }, stub(callOf(person)));
  return { storage, rules, list, withdraw };
}

test("a rule holds for its person, repository and agent, and not where strangers write the prompts", async () => {
  const { rules, list } = await setUp();
  await rules.keep(ADA, session(), TEST, "once");
  expect(await list()).toEqual([]);
  for (const _ of [1, 2]) await rules.keep(ADA, session(), TEST, "always");
  expect(await list()).toMatchObject([{ repositoryId: "shop", agentType: "claude", scope: "prefix", pattern: "npm test" }]);
  expect(await rules.allows(ADA, session(), TEST)).toBe(true);
  expect(await rules.allows(BOB, session(), TEST)).toBe(false);
  const others: Partial<SessionRecord>[] = [
    { source: stub({ repositoryId: "other", name: "shop" }) },
    { source: null },
    { agentType: "codex" },
    { restrictions: { git: "read" } },
    { metadata: { automation: {} } },
    { metadata: { room: {} } },
    { metadata: { slack: { thread: "1" } } },
  ];
  for (const fields of others) expect(await rules.allows(ADA, session(fields), TEST)).toBe(false);
});

test("a request that a rule allows is audited, without its command", async () => {
  const { storage, rules } = await setUp();
  const record = session();
  await rules.keep(ADA, record, TEST, "always");
  const control = new TurnControl(
    stub({
      record,
      log: { tenantId: "acme" },
      loop: { state: { active: { turn: { turnId: "first", userId: "ada" } } } },
      hooks: { standingApprovals: () => rules },
    }),
  );
  control.admitApprover = async () => undefined;
  const answers = [control.isAllowed(TEST), control.isAllowed(TEST, "always"), control.isAllowed(askToRun("make", "Always allow"))];
  expect(await Promise.all(answers)).toEqual([true, true, false]);
  const sql = "SELECT subject, actor, data FROM journal WHERE type = 'permission_rule.applied' AND change IS NOT NULL";
  expect(await storage.query({ kind: "registry", tenantId: "acme" }, sql, [])).toEqual([
    { subject: `sessions/${record.id}`, actor: "user:ada", data: '{"turnId":"first","kind":"execute"}' },
  ]);
});

test("only its person can withdraw a rule, and it ends with their membership", async () => {
  const { storage, rules, list, withdraw } = await setUp();
  for (const person of [ADA, BOB]) await rules.keep(person, session(), TEST, "always");
  const { id } = (await list())[0] ?? expect.fail();
  await expect(withdraw(id, BOB)).rejects.toMatchObject({ code: "NOT_FOUND" });
  await withdraw(id, ADA);
  expect(await rules.allows(ADA, session(), TEST)).toBe(false);
  expect(await list(BOB)).toHaveLength(1);
  await storage.transact({ kind: "registry", tenantId: "acme" }, [deleteRulesOf("bob")]);
  expect(await list(BOB)).toEqual([]);
});

test("a rule beyond the limit replaces the oldest", async () => {
  const { rules, list } = await setUp();
  const keepAll = async (numbers: number[]) => {
    const commands = numbers.map((number) => `c${number}`);
    await rules.keep(
      ADA,
      session(),
      askToRun(commands.join(";"), `Yes, and don't ask again for ${commands.join(", ")} commands`),
      "always",
    );
  };
  const numbers = [...Array(LIMITS.permissionRules + 1).keys()];
  for (let from = 0; from < numbers.length; from += 100) await keepAll(numbers.slice(from, from + 100));
  expect((await list()).map(({ pattern }) => pattern)).toEqual(
    numbers
      .slice(1)
      .map((number) => `c${number}`)
      .reverse(),
  );
});

test("the rules of a repository are deleted with it", async () => {
  const { storage, rules, list } = await setUp();
  const [store, actor] = [new RepositoryStore(storage), byUser("ada")];
  const shop = {
    ...newSettings({}, "/shop"),
    id: "shop",
    kind: "folder",
    location: "/shop",
    createdBy: "ada",
    createdAt: 0,
    version: 1,
  } as const;
  await store.insert("acme", shop, actor, []);
  for (const name of ["shop", "site"]) await rules.keep(ADA, session({ source: stub({ repositoryId: name, name }) }), TEST, "always");
  await store.delete("acme", shop, actor);
  expect(await list()).toMatchObject([{ repositoryId: "site" }]);
});
