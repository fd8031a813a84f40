import { setTimeout as delay } from "node:timers/promises";
import { expect, test } from "vitest";
import type { AuditEntry, AuditPage, JournalEntry, JournalPage } from "../../../generated/gateway/types.ts";
import { csvCell } from "../../core/util/escaping.ts";
import { changeRows, registryPath } from "../../test/fixtures/disk-state.ts";
import { useGateway } from "../../test/fixtures/shared-gateway.ts";
import type { TestGateway } from "../../test/fixtures/test-gateway.ts";

const ADA = "acme~ada";
const BOB = "acme~bob";

async function get<Body>(gateway: TestGateway, path: string, token = ADA): Promise<Body> {
  return (await (await gateway.request("GET", `/api/v1${path}`, { token })).json()) as Body;
}

/** A tenant with an owner, a member and some sessions. */
async function tenantWith(sessions: number): Promise<TestGateway> {
  const gateway = await useGateway({ withTokens: true });
  const ada = await gateway.connect(ADA);
  await gateway.connect(BOB);
  for (let index = 0; index < sessions; index++) await ada.createSession("echo");
  return gateway;
}

async function everyPage(gateway: TestGateway, query: string, token = ADA): Promise<JournalEntry[]> {
  const entries: JournalEntry[] = [];
  for (let cursor = ""; ;) {
    const { items, nextCursor } = await get<JournalPage>(gateway, `/journal?${query}${cursor}`, token);
    entries.push(...items);
    if (nextCursor === null) return entries;
    cursor = `&cursor=${nextCursor}`;
  }
}

test("pages contain every entry once, in both orders, also if old entries were removed", async () => {
  const gateway = await tenantWith(7);
  const forwards = await everyPage(gateway, "order=oldest&limit=3");
  expect(forwards.map(({ sequence }) => sequence)).toEqual(forwards.map((_, index) => index + 1));
  expect((await everyPage(gateway, "limit=2")).toReversed()).toEqual(forwards);
  changeRows(registryPath(gateway.dataDir, gateway.tenantId("acme")), "DELETE FROM journal WHERE sequence < 4");
  expect(await everyPage(gateway, "order=oldest&limit=3")).toEqual(forwards.slice(3));
  expect((await everyPage(gateway, "limit=3")).toReversed()).toEqual(forwards.slice(3));
});

test("filters select by type, subject, actor and time", async () => {
  const gateway = await tenantWith(3);
  const all = await everyPage(gateway, "order=oldest");
  const typesOf = async (query: string) => (await everyPage(gateway, `order=oldest&${query}`)).map(({ type }) => type);
  expect(await typesOf("type=session.")).toEqual(["session.created", "session.created", "session.created"]);
  expect(await typesOf("type=member.joined,session.created")).toHaveLength(5);
  expect(await typesOf("type=session.create_d")).toEqual([]);
  expect(await typesOf("type=,member.,")).toEqual(["member.joined", "member.joined"]);
  expect(await typesOf(`subject=members/bob`)).toEqual(["member.joined"]);
  expect(await typesOf("actor=user:bob")).toEqual(["member.joined"]);
  const from = all[2]?.time ?? "";
  expect(await typesOf(`from=${from}`)).toEqual(all.filter(({ time }) => time >= from).map(({ type }) => type));
  expect(await typesOf(`to=${from}`)).toEqual(all.filter(({ time }) => time < from).map(({ type }) => type));
});

test("a member without audit:read sees only sessions of the tenant, without addresses, and no audit", async () => {
  const gateway = await tenantWith(1);
  const [entry, ...others] = await everyPage(gateway, "", BOB);
  expect(others).toEqual([]);
  expect(entry).toMatchObject({ type: "session.created", actor: "user:ada" });
  expect(entry).not.toHaveProperty("address");
  expect((await gateway.request("GET", "/api/v1/audit", { token: BOB })).status).toBe(403);
  expect((await gateway.request("GET", "/api/v1/audit/export", { token: BOB })).status).toBe(403);
  const eve = await everyPage(gateway, "", "globex~eve");
  expect(eve.map(({ type, subject }) => [type, subject])).toEqual([["member.joined", "members/eve"]]);
});

/** Reads a stream until it has some events with IDs. */
async function eventsOf(gateway: TestGateway, count: number, headers: Record<string, string>, act: () => Promise<void>) {
  const closing = new AbortController();
  const response = await fetch(`${gateway.url}/api/v1/journal?type=session.`, {
    headers: { accept: "text/event-stream", authorization: `Bearer ${ADA}`, ...headers },
    signal: closing.signal,
  });
  if (response.status !== 200) return (await response.json()) as { code: string };
  await act();
  let text = "";
  for await (const piece of response.body?.pipeThrough(new TextDecoderStream()) ?? []) {
    text += piece;
    if (text.split("\nevent: ").length > count && text.endsWith("\n\n")) break;
  }
  closing.abort();
  return [...text.matchAll(/id: (\d+):[-0-9a-f]{36}\nevent: (\S+)\n/g)].map(([, id, type]) => [Number(id), type]);
}

test("a stream sends new entries, and continues after Last-Event-ID without a gap", async () => {
  const gateway = await tenantWith(2);
  const ada = await gateway.connect(ADA);
  const create = async () => void (await ada.createSession("echo"));
  const live = await eventsOf(gateway, 2, {}, async () => {
    await create();
    await delay(50);
    await create();
  });
  expect(live).toEqual([
    [5, "session.created"],
    [6, "session.created"],
  ]);
  expect(await eventsOf(gateway, 3, { "last-event-id": "3" }, async () => undefined)).toEqual([
    [4, "session.created"],
    [5, "session.created"],
    [6, "session.created"],
  ]);
  changeRows(registryPath(gateway.dataDir, gateway.tenantId("acme")), "DELETE FROM journal WHERE sequence < 5");
  expect(await eventsOf(gateway, 0, { "last-event-id": "3" }, async () => undefined)).toMatchObject({ code: "COMPACTED" });
  expect(await eventsOf(gateway, 2, { "last-event-id": "4" }, async () => undefined)).toHaveLength(2);
  // As after a restored backup: the client may lack any of the entries that exist.
  expect(await eventsOf(gateway, 0, { "last-event-id": "7" }, create)).toMatchObject({ code: "COMPACTED" });
  expect(await eventsOf(gateway, 1, { "last-event-id": "6" }, create)).toEqual([[7, "session.created"]]);
});

test("the audit has changes with their differences, and is exported whole", async () => {
  const gateway = await useGateway({ withTokens: true });
  const ada = await gateway.connect(ADA);
  await ada.request({ type: "manage_members", action: "add", userId: "=cmd()", role: "viewer" }, "member_list");
  await ada.request({ type: "manage_members", action: "set_role", userId: "=cmd()", role: "member" }, "member_list");
  const { items } = await get<AuditPage>(gateway, "/audit?diff=true&limit=2");
  expect(items.map(({ type, before, after, diff }) => ({ type, before, after, diff }))).toEqual([
    {
      type: "member.role_changed",
      before: { role: "viewer" },
      after: { role: "member" },
      diff: [{ op: "replace", path: "/role", value: "member" }],
    },
    { type: "member.added", before: null, after: { role: "viewer" }, diff: [{ op: "replace", path: "", value: { role: "viewer" } }] },
  ]);
  const lines = await gateway.request("GET", "/api/v1/audit/export", { token: ADA });
  const exported = (await lines.text())
    .trimEnd()
    .split("\n")
    .map((line) => JSON.parse(line) as AuditEntry);
  const { items: all } = await get<AuditPage>(gateway, "/audit?order=oldest");
  expect(exported).toEqual(all);
  const csv = await (await gateway.request("GET", "/api/v1/audit/export?format=csv&type=member.added", { token: ADA })).text();
  expect(csv.split("\r\n")).toHaveLength(3);
  expect(csv).toMatch(/^sequence,time,type,subject,/);
});

test.each([
  ["plain", "plain"],
  ["=1+1", "'=1+1"],
  ["-2", "'-2"],
  ["@SUM(A1)", "'@SUM(A1)"],
  ["\t=1", "\t'=1"],
  [" ＝1+1", " '＝1+1"],
  ["members/a;=1+1", "members/a;'=1+1"],
  ["members/a-b=c", "members/a-b=c"],
  ['+say "hi", twice', `"'+say ""hi"", twice"`],
  ["two\nlines", '"two\nlines"'],
])("the CSV cell of %j is %j", (text, cell) => {
  expect(csvCell(text)).toBe(cell);
});
