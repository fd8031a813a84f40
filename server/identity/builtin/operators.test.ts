import { expect, test } from "vitest";
import { testLog } from "../../core/observability/testing/test-log.ts";
import { OperatorInvitations } from "../../core/platform/operator-invitations.ts";
import { GatewayDatabase } from "../../core/platform/platform-database.ts";
import { BY_GATEWAY } from "../../core/storage/journal-entry.ts";
import { openTestStorage } from "../../core/storage/testing/test-storage.ts";
import { SerialQueue } from "../../core/util/queues.ts";
import type { MemberRow } from "../people/members/member-store.ts";
import { Operators } from "./operators.ts";

test("an invitation makes somebody owner once, also if they repeat the request or the gateway restarts", async () => {
  const { storage } = await openTestStorage();
  const registry = { kind: "registry", tenantId: "main" } as const;
  const read = async () => (await storage.query<MemberRow>(registry, "SELECT * FROM members WHERE user_id = 'mia'", []))[0];
  const change = (sql: string) => storage.transact(registry, [{ sql, params: [] }]);
  await change("INSERT INTO members (user_id, role, created_at, updated_at) VALUES ('ada', 'owner', 1, 1)");
  const invitations = new OperatorInvitations(new GatewayDatabase(storage), Date.now);
  const operators = new Operators({
    invitations,
    storage,
    sessions: { openTenant: async () => undefined, isActive: () => true, isStored: async () => false },
    members: { read },
    index: { isEmpty: async () => false },
    changes: new SerialQueue(),
    roleChanges: { apply: () => undefined },
    now: Date.now,
    logger: testLog((line) => expect.fail(JSON.stringify(line))),
  });
  const { token } = await invitations.create("main", BY_GATEWAY);
  const accept = (userId: string) => operators.accept(token, { userId, email: `${userId}@example.com` });
  expect(await accept("mia")).toBe("main");
  expect(await read()).toMatchObject({ email: "mia@example.com", role: "owner" });
  await change("UPDATE members SET role = 'member' WHERE user_id = 'mia'");
  expect([await accept("mia"), await accept("eve")]).toEqual(["main", null]);
  await operators.complete();
  expect(await read()).toMatchObject({ role: "member" });
});
