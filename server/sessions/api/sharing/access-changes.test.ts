import { expect, test } from "vitest";
import { payloads } from "../../../../packages/event-log/text-frame.ts";
import { isReader, type Readers } from "../../../core/request/session-access.ts";
import { stub } from "../../../core/request/testing/access-checks.ts";
import type { Restriction } from "../../log/broadcaster.ts";
import { newRecord, type SessionRecord } from "../../session-record.ts";
import { AccessChanges } from "./access-changes.ts";

/** Returns a session of `ada`. @param members null if the whole tenant sees it */
function sessionWith(members: readonly string[] | null): SessionRecord {
  const record = newRecord("s", { agentType: "echo", name: "Test", projectId: null, metadata: {}, cwd: null, createdBy: "ada" }, 1);
  return members === null ? record : { ...record, visibility: "private", members };
}

test.each<[Readers, string[] | null, string[]]>([
  [null, ["ben"], ["eve: session_deleted"]],
  [["ada", "ben"], [], ["ben: session_deleted"]],
  [["ada"], ["ben"], ["ben: session_created"]],
  [["ada", "ben"], null, ["eve: session_created"]],
  [null, null, []],
])("when the readers %j become the members %j, only those whose access changes are told", async (before, members, expected) => {
  const told: string[] = [];
  const restrictions: Restriction[] = [];
  const active: string[] = [];
  const broadcaster = {
    async announceEverywhere(frame: Buffer, { only = null, without = [] }: { only?: Readers; without?: readonly string[] }) {
      const [json = "{}"] = payloads(frame);
      const users = ["ada", "ben", "eve"].filter((user) => isReader(only, user) && !without.includes(user));
      told.push(...users.map((user) => `${user}: ${JSON.parse(json).type}`));
    },
    restrict: async (restriction: Restriction) => void restrictions.push(restriction),
  };
  const changes = new AccessChanges(stub(broadcaster), stub({ changed: (tenantId: string) => active.push(tenantId) }));
  await changes.announce("acme", stub({ record: sessionWith(members), state: { queue: [], active: null } }), before);
  expect(told).toEqual(expected);
  expect(restrictions).toEqual(members === null ? [] : [{ tenantId: "acme", sessionId: "s", readers: ["ada", ...members] }]);
  expect(active).toEqual(["acme"]);
});

test("all features take part in a change that leaves a session private, and each can prevent it", async () => {
  const changes = new AccessChanges(stub({}), stub({}));
  for (const sql of ["first", "second"]) {
    changes.beforeRestriction(async ({ tenantId, sessionId, readers }) => [{ sql, params: [tenantId, sessionId, ...readers] }]);
  }
  const params = ["acme", "s", "ada", "ben"];
  expect(await changes.statementsFor("acme", sessionWith(["ben"]))).toEqual(["first", "second"].map((sql) => ({ sql, params })));
  changes.beforeRestriction(() => Promise.reject(new Error("In use")));
  await expect(changes.statementsFor("acme", sessionWith([]))).rejects.toThrow("In use");
  expect(await changes.statementsFor("acme", sessionWith(null))).toEqual([]);
});
