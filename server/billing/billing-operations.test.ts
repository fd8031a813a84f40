import { expect, test } from "vitest";
import type { BillingLedgerInput, BillingUsageInput } from "../../generated/gateway/operations.ts";
import { AgentCatalogue } from "../agents/catalogue.ts";
import { testCatalogues } from "../agents/testing/test-catalogues.ts";
import type { Call } from "../core/request/call.ts";
import { memberWithout, outcomeOf, stub } from "../core/request/testing/access-checks.ts";
import { byUser } from "../core/storage/journal-entry.ts";
import type { SqlValue } from "../core/storage/requests.ts";
import { openTestStorage, registerSession } from "../core/storage/testing/test-storage.ts";
import { SerialQueue } from "../core/util/queues.ts";
import { setSessionFields } from "../sessions/session-store.ts";
import { billingModule } from "./billing-module.ts";
import { LedgerReader } from "./ledger-reader.ts";

const REGISTRY = { kind: "registry", tenantId: "acme" } as const;
const NOW = "2027-02-10T12:00:00.000Z";
const callOf = (membership = memberWithout()): Call => stub({ membership, actor: byUser("bob"), storeResponse: () => [] });
const BOB = callOf();

async function start() {
  const { storage } = await openTestStorage();
  const { id } = await registerSession(storage);
  const settings = { creditGrants: "operator", isOperator: false };
  const catalogue = new AgentCatalogue();
  const outdated: string[] = [];
  const { billing } = billingModule(
    stub({ storage, config: settings, gateways: { queue: () => new SerialQueue() }, now: () => Date.parse(NOW) }),
    {
      catalogues: testCatalogues(catalogue),
      hooks: {
        outdateAgents: async ({ agentTypes }) => void outdated.push(...agentTypes),
        isOperator: async () => settings.isOperator,
        memberIds: async () => [],
      },
    },
  ).operations;
  const insert = (into: string, rows: SqlValue[][]) =>
    storage.transact(
      REGISTRY,
      rows.map((params) => ({ sql: `INSERT INTO ${into} VALUES (${params.map(() => "?").join(", ")})`, params })),
    );
  return { storage, settings, catalogue, outdated, billing, insert, id };
}

test("operators grant credits also where tenants do not, if their role allows it, and the audit has the grant", async () => {
  const { storage, settings, billing } = await start();
  const mayGrant = async (call: Call) => (await billing.balance({}, call)).body.mayGrant;
  expect(await mayGrant(BOB)).toBe(false);
  settings.isOperator = true;
  expect([await mayGrant(BOB), await mayGrant(callOf(memberWithout("billing:write")))]).toEqual([true, false]);
  const granted = { amount: "2.5", note: "Trial", createdAt: NOW };
  expect((await billing.grant({ body: { amount: "2.5", note: "Trial" } }, BOB)).body).toEqual(granted);
  expect((await billing.ledger({ limit: 9 }, BOB)).body.items).toEqual([{ id: 1, kind: "grant", userId: "bob", ...granted }]);
  expect(
    await storage.query(REGISTRY, "SELECT subject, time, actor, data, change FROM journal WHERE type = 'credits.granted'", []),
  ).toEqual([
    {
      subject: "billing/balance",
      time: Date.parse(NOW),
      actor: "user:bob",
      data: '{"amount":"2.5"}',
      change: '{"before":null,"after":{"amount":"2.5"}}',
    },
  ]);
});

test("a limit needs one agent that costs credits, and of two changes of the same version one fails", async () => {
  const { catalogue, billing } = await start();
  const { etag: ifMatch } = (await billing.readBudget({}, BOB)).headers;
  const write = () => outcomeOf(() => billing.writeBudget({ body: { tenant: { day: { hard: "5" } } }, ifMatch }, BOB));
  catalogue.add({ free: { runtime: "demo", script: "echo", pricing: { reserve: "0" } } });
  expect(await write()).toMatch(/^INVALID_MESSAGE/);
  catalogue.add({ priced: { runtime: "demo", script: "echo", pricing: { reserve: "1" } } });
  expect(await Promise.all([write(), write()])).toEqual(["passed", expect.stringMatching(/^VERSION_CONFLICT/)]);
});

test("an agent restarts when its price changes, and invalid prices that version 0.2.0 has stored are ignored", async () => {
  const { outdated, billing, insert } = await start();
  await insert("budget (document, version)", [['{"prices":{"echo":{"reserve":"0","turn":"-1"}}}', 1]]);
  expect((await billing.readBudget({}, BOB)).body).toEqual({});
  for (const body of [{ prices: { echo: { reserve: "1", turn: "1" } } }, {}, { prices: {} }])
    await billing.writeBudget(stub({ body }), BOB);
  expect(outdated).toEqual(["echo", "echo"]);
});

test("a listing of usage has each session once, while they overtake each other and new ones come", async () => {
  const { storage, billing, insert } = await start();
  const columns = "day, user_id, project_id, model, agent_type, turns, model_turns, input_tokens, cached_tokens, output_tokens";
  const use = (id: string, credits: number) =>
    insert(`usage (${columns}, session_id, credits)`, [["2027-01-01", "ada", "", `m${credits}`, "echo", 1, 1, 0, 0, 0, id, credits]]);
  for (const id of "abcde") await use(id, 1);
  const pages: string[] = [];
  for (let cursor: string | null = ""; cursor !== null && pages.length < 5;) {
    const input: BillingUsageInput = { by: "session", limit: 2, ...(cursor === "" ? {} : { cursor }) };
    const { items, nextCursor } = (await billing.usage(input, BOB)).body;
    pages.push(items.map(({ key }) => key).join(""));
    cursor = nextCursor;
    const { id } = await registerSession(storage);
    await storage.transact(REGISTRY, [setSessionFields(id, { createdAt: Date.parse(NOW) + 1 })]);
    for (const busy of ["a", "e", id]) await use(busy, 1 + pages.length);
  }
  expect(pages).toEqual(["ab", "ec", "d"]);
});

test("the ledger is filtered, paged from its newest entry, and exported from its oldest", async () => {
  const { storage, billing, insert } = await start();
  const at = (ms: number) => new Date(ms).toISOString();
  const into = "credit_ledger (kind, amount, session_id, turn_id, user_id, note, created_at)";
  await insert(into, [
    ["grant", 20e6, null, null, null, "", 1],
    ["reservation", -5e6, "s1", "t1", "ada", null, 2],
    ["reservation", -3e6, "s2", "t2", "bob", null, 3],
    ["spending", -1.5e6, "s1", "t1", "ada", null, 4],
  ]);
  expect((await billing.balance({}, BOB)).body).toMatchObject({ available: "10.5", reserved: "8" });
  const page = async (input: Partial<BillingLedgerInput>) => (await billing.ledger({ limit: 9, ...input }, BOB)).body;
  const ids = async (input: Partial<BillingLedgerInput>) => (await page(input)).items.map(({ id }) => id);
  expect(await ids({ kind: "reservation" })).toEqual([3, 2]);
  expect(await ids({ sessionId: "s1" })).toEqual([4, 2]);
  expect(await ids({ userId: "bob" })).toEqual([3]);
  expect(await ids({ from: at(2), to: at(4) })).toEqual([3, 2]);
  const first = await page({ limit: 2 });
  expect(first.items).toMatchObject([{ id: 4 }, { id: 3 }]);
  expect(await page({ limit: 2, cursor: first.nextCursor ?? "" })).toEqual({
    items: [
      { id: 2, kind: "reservation", amount: "-5", sessionId: "s1", turnId: "t1", userId: "ada", createdAt: at(2) },
      { id: 1, kind: "grant", amount: "20", createdAt: at(1) },
    ],
    nextCursor: null,
  });
  const linesOf = async (body: unknown) => {
    let csv = "";
    for await (const part of body as AsyncIterable<string>) csv += part;
    return csv.split("\r\n").slice(1, -1);
  };
  expect(await linesOf((await billing.export({ userId: "ada" }, BOB)).body)).toEqual([
    `2,${at(2)},reservation,-5,ada,s1,t1,`,
    `4,${at(4)},spending,-1.5,ada,s1,t1,`,
  ]);
  await insert(into, Array(1000).fill(["grant", 1, null, null, null, null, 5]));
  const all = await linesOf(new LedgerReader(storage).exportCsv("acme", {}));
  expect(all.map((line) => Number.parseInt(line, 10))).toEqual(Array.from({ length: 1004 }, (_, index) => index + 1));
});

test("usage is summed within its days, and sorted by credits, then by tokens, and days by their date", async () => {
  const { storage, billing, insert, id } = await start();
  const columns = "day, agent_type, user_id, credits, uncharged_credits, input_tokens, output_tokens";
  const rows = [
    ["2027-01-01", "a", "ada", 0, 0, 3, 3],
    ["2027-01-01", "b", "ada", 0, 0, 3, 3],
    ["2027-01-02", "c", "bob", 0, 0, 7, 0],
    ["2027-01-02", "d", "bob", 0, 0, 0, 8],
    ["2027-01-03", "e", "ada", 0, 3e6, 0, 0],
    ["2027-01-03", "f", "bob", 2e6, 0, 0, 0],
    ["2027-01-04", "g", "ada", 1e6, 1e6, 1, 2],
    ["2027-01-04", "g", "bob", 1e6, 1e6, 3, 4],
  ];
  await storage.transact(REGISTRY, [{ sql: "UPDATE sessions SET name = ''", params: [] }]);
  await insert(
    `usage (${columns}, model, session_id, project_id, turns, model_turns, cached_tokens, cache_write_tokens)`,
    rows.map((row, index) => [...row, `m${index}`, id, "shop", 1, 2, 3, 4]),
  );
  const page = async (input: Partial<BillingUsageInput>) => (await billing.usage({ by: "agent", limit: 9, ...input }, BOB)).body;
  const keys = async (input: Partial<BillingUsageInput>) => (await page(input)).items.map(({ key }) => key).join(" ");
  expect(await keys({})).toBe("g e f d c a b");
  expect(await keys({ by: "day" })).toBe("2027-01-01 2027-01-02 2027-01-03 2027-01-04");
  expect(await keys({ by: "project" })).toBe("shop");
  expect(await keys({ from: "2027-01-02", to: "2027-01-03" })).toBe("e f d c");
  expect(await keys({ limit: 2, cursor: (await page({ limit: 3 })).nextCursor ?? "" })).toBe("d c");
  const sums = {
    turns: 2,
    inputTokens: 4,
    cachedInputTokens: 6,
    cacheWriteTokens: 8,
    outputTokens: 6,
    credits: "2",
    unchargedCredits: "2",
  };
  expect((await page({ by: "session", from: "2027-01-04" })).items).toEqual([{ key: id, ...sums }]);
  const own = await billing.ownUsage({ by: "agent", to: "2027-01-03", limit: 2 }, BOB);
  expect(own.body.items).toMatchObject([{ key: "f" }, { key: "d" }]);
  const rest = await billing.ownUsage({ by: "agent", to: "2027-01-03", limit: 2, cursor: own.body.nextCursor ?? "" }, BOB);
  expect(rest.body).toMatchObject({ items: [{ key: "c" }], nextCursor: null });
  await storage.transact(REGISTRY, [{ sql: "UPDATE sessions SET name = 'Plans', visibility = 'private', created_by = 'bob'", params: [] }]);
  expect((await page({ by: "session" })).items).toMatchObject([{ name: "Plans" }]);
});
