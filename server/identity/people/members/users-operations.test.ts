import { expect, test } from "vitest";
import type { Role } from "../../../../generated/gateway/types.ts";
import type { Call } from "../../../core/request/call.ts";
import { Member } from "../../../core/request/membership.ts";
import type { MemberRow } from "./member-store.ts";
import { UsersOperations } from "./users-operations.ts";

const ROWS: Record<string, Partial<MemberRow>> = {
  "acme/ada": { email: "ada@acme.example" },
  "acme/eve": { email: "eve@acme.example", removed: 1 },
  "acme/kim": { email: null, removed: 1 },
  "acme/bot": { email: null },
  "other/max": { email: "max@other.example" },
};
const NAMES: Record<string, string> = { ada: "Ada Quill", kim: "Kim Erased", max: "Max Other" };

test.each([
  ["viewer", "ada", "Ada Quill"],
  ["viewer", "eve", "eve"],
  ["admin", "eve", "eve@acme.example"],
  ["admin", "bot", undefined],
  ["owner", "kim", undefined],
  ["owner", "max", undefined],
] satisfies [Role, string, string | undefined][])("for a %s, %s has the name %j", async (role, userId, name) => {
  const members = { read: async (tenantId: string, id: string) => ROWS[`${tenantId}/${id}`] as MemberRow | undefined };
  const operations = new UsersOperations(members, { nameOf: async (id) => NAMES[id] ?? null });
  const call = { membership: new Member("me", "acme", "", role) } as unknown as Call;
  expect((await operations.readName({ userId }, call)).body).toEqual({ userId, name });
});
