import { expect, test } from "vitest";
import type { AuditEntry } from "#sdk";
import { plain } from "../../style.ts";
import { auditLine } from "./audit-lines.ts";

function entry(fields: Partial<AuditEntry>): AuditEntry {
  return {
    specversion: "1.0",
    id: "018f4e1c-0000-7000-8000-000000000001",
    source: "/tenants/acme",
    type: "member.role_changed",
    subject: "members/jonas",
    time: "2030-01-31T12:00:00.000Z",
    data: {},
    sequence: 1,
    actor: "user:ada",
    before: null,
    after: null,
    ...fields,
  };
}

const line = (fields: Partial<AuditEntry>, width = 200) => auditLine(entry(fields), { who: 3, width }, plain);

test.each<[string, Partial<AuditEntry>]>([
  ["ada  changed the role of jonas  role: viewer → admin", { before: { role: "viewer" }, after: { role: "admin" } }],
  [
    "Ada  changed the role of Jonas  role: viewer → admin",
    { before: { role: "viewer" }, after: { role: "admin" }, actorname: "Ada", subjectname: "Jonas" },
  ],
  ["ada  removed the member jonas", { type: "member.removed", before: { role: "viewer" }, after: null }],
  [
    "ada  changed the role support  permissions: +config:read -file:read",
    {
      type: "role.changed",
      subject: "roles/support",
      before: { permissions: ["session:read", "file:read"] },
      after: { permissions: ["session:read", "config:read"] },
    },
  ],
  [
    "ada  created the session s-1  agent type: echo",
    { type: "session.created", subject: "sessions/s-1", after: { nameLength: 4, agentType: "echo", projectId: null, archived: false } },
  ],
  [
    "ada  changed the budget  each member day hard: 5, members u_xVdr day hard: 19, prices myGpt models bigOne input tokens: 1",
    {
      type: "budget.changed",
      subject: "billing/budget",
      before: {},
      after: {
        eachMember: { day: { hard: "5" } },
        members: { u_xVdr: { day: { hard: "19" } } },
        prices: { myGpt: { models: { bigOne: { inputTokens: "1" } } } },
      },
    },
  ],
  ["ada  joined  role: owner", { type: "member.joined", subject: "members/ada", after: { role: "owner" } }],
  [
    "key  was denied Sessions.delete (29 times)",
    { type: "access.denied", actorname: "key", data: { action: "Sessions.delete", count: 29 } },
  ],
  ["the gateway  brand new thing: x", { type: "brand.new_thing", subject: "brands/x", actor: "system" }],
  ["ada  created the setting a b  value: [31m", { type: "setting.changed", subject: "settings/a\nb", after: { value: "\u001b[31m[31m" } }],
])("an entry is shown as %j", (text, fields) => {
  expect(line(fields)).toBe(`2030-01-31 12:00:00  ${text}`);
});

test("a line is never wider than the terminal", () => {
  const fields = { before: { role: "viewer" }, after: { role: "admin" } };
  const whole = line(fields);
  expect(line(fields, whole.length)).toBe(whole);
  for (let width = 1; width < whole.length; width++) {
    expect(line(fields, width).length).toBeLessThanOrEqual(width);
  }
});
