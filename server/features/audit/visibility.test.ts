import { text } from "node:stream/consumers";
import { expect, test } from "vitest";
import { Member } from "../../core/request/membership.ts";
import { memberWithout, stub } from "../../core/request/testing/access-checks.ts";
import { eventEntry } from "../../core/storage/journal-entry.ts";
import { openTestStorage, registerSession } from "../../core/storage/testing/test-storage.ts";
import { AuditOperations, JournalOperations } from "./journal-operations.ts";
import { JournalReader } from "./journal-reader.ts";
import type { StreamedEntries } from "./journal-streams.ts";

const ACME = { kind: "registry", tenantId: "acme" } as const;
const ACTOR = { actor: "user:ada", address: "192.0.2.1", correlationId: null };
const SESSIONS = { open: "1".repeat(36), secret: "2".repeat(36), gone: "3".repeat(36) };

/** A journal about sessions of `ada`, of which `eve` is invited to the private ones. Each entry has its name as its data. */
async function journal() {
  const { storage } = await openTestStorage();
  for (const id of Object.values(SESSIONS)) await registerSession(storage, "acme", id);
  const entry = (name: string, type: string, subject: string, isAudited = true) =>
    eventEntry(ACTOR, stub({ type, subject, data: { name }, ...(isAudited && { after: {} }) }));
  await storage.transact(ACME, [
    { sql: `UPDATE sessions SET visibility = 'private', members = '["eve"]' WHERE id <> ?`, params: [SESSIONS.open] },
    { sql: "DELETE FROM sessions WHERE id = ?", params: [SESSIONS.gone] },
    entry("member", "member.added", "members/eve"),
    entry("turn", "turn.started", `sessions/${SESSIONS.open}`, false),
    ...Object.entries(SESSIONS).flatMap(([name, id]) => [
      entry(name, "session.created", `sessions/${id}`),
      entry(`${name}Key`, "configuration.changed", `sessions/${id}/key`),
    ]),
  ]);
  return new JournalReader(storage, () => [{ prefix: "sessions/", table: "sessions", id: "id", name: "''" }]);
}

const namesIn = (json: string) => [...json.matchAll(/"+name"+:"+(\w+)/g)].map(([, name]) => name).join(" ");

test("members read the entries of the sessions that they see, and auditors also those without content of the others", async () => {
  const reader = await journal();
  const [entries, audit] = [new JournalOperations(reader, stub({})), new AuditOperations(reader, stub({}))];
  const page = stub({ order: "oldest", limit: 50 });
  for (const [userId, ofMember, ofAuditor] of [
    ["bob", "turn open openKey", "member turn open openKey secret gone"],
    ["eve", "turn open openKey secret secretKey", "member turn open openKey secret secretKey gone"],
    ["ada", "turn open openKey secret secretKey gone goneKey", "member turn open openKey secret secretKey gone goneKey"],
  ] as const) {
    const as = (role: "member" | "owner") => stub({ membership: new Member(userId, "acme", "", role), accepts: () => false });
    expect(namesIn(JSON.stringify(await entries.list(page, as("member")))), userId).toBe(ofMember);
    const all = JSON.stringify(await entries.list(page, as("owner")));
    expect([namesIn(all), all.includes(ACTOR.address)], userId).toEqual([ofAuditor, true]);
    const audited = ofAuditor.replace(" turn", "");
    expect(namesIn(JSON.stringify(await audit.list(page, as("owner")))), userId).toBe(audited);
    for (const format of ["csv", "jsonl"]) {
      const exported: object = await audit.export(stub({ format }), as("owner"));
      expect(namesIn(await text((exported as { body: AsyncIterable<string> }).body)), `${userId} ${format}`).toBe(audited);
    }
  }
});

test("an open stream has what its caller may read now, and addresses only while they are an auditor", async () => {
  const reader = await journal();
  const opened: StreamedEntries[] = [];
  const streams = stub({ open: async (entries: StreamedEntries) => opened.push(entries) });
  const membership = memberWithout();
  const call = stub({ membership, accepts: () => true });
  await new JournalOperations(reader, streams).list(stub({}), call);
  await new AuditOperations(reader, streams).list(stub({}), call);
  const sent = async (index: number) => {
    const [{ tenantId, scope, serialize }] = opened.slice(index) as [StreamedEntries];
    const { rows } = await reader.read(tenantId, { scope: scope(), order: "oldest", start: 0, limit: 50 });
    const json = rows.map(serialize).join();
    return [namesIn(json), json.includes(ACTOR.address)];
  };
  expect(await sent(0)).toEqual(["member turn open openKey secret gone", true]);
  expect(await sent(1)).toEqual(["member open openKey secret gone", true]);
  membership.grant = memberWithout("audit:read").grant;
  expect(await sent(0)).toEqual(["turn open openKey", false]);
});
