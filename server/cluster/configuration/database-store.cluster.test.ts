import { expect, onTestFinished, test } from "vitest";
import type { Operation } from "#concordance-client";
import { LIMITS } from "../../../generated/concordance/limits.ts";
import { createLogger } from "../../core/observability/logger.ts";
import { testLog } from "../../core/observability/testing/test-log.ts";
import { ALONE } from "../../core/util/gateways.ts";
import { concordanceAt } from "../../features/settings/concordance-store/concordance-connection.ts";
import { ConfigStore } from "../../features/settings/config-store.ts";
import { ConfigurationService } from "../../features/settings/configuration-service.ts";
import type { StoreConnection } from "../../features/settings/store-connection.ts";
import { NO_RECORDER, refusal, testCaller } from "../../features/settings/testing/test-configuration.ts";
import { ConcordanceCluster, until } from "../../test/fixtures/concordance-process.ts";
import { seededRandom } from "../../test/fixtures/seeded-random.ts";
import { Database } from "../database/database.ts";
import { startCuttingProxy } from "../testing/cutting-proxy.ts";
import { startTestCluster } from "../testing/test-cluster.ts";
import { type DatabaseStoreOptions, databaseStore } from "./database-store.ts";

const logger = createLogger("silent");
const NAMESPACES = ["tenant:a", "tenant:a/b", "tenant:ab"];
/** The last two keys have another order in UTF-8 than in UTF-16. */
const KEYS = ["a", "ab", "B", "a'%_\\", "\uffff", "\u{1f600}"];
const VALUES = [null, 1e21, "\u0000\ud800", { z: 1, a: [{}] }, ""];
const MIB = "x".repeat(LIMITS.valueBytes - 2);

async function storeAt(url: string, options: Partial<DatabaseStoreOptions> = {}) {
  const database = new Database({ url, name: "test", connections: 4 });
  onTestFinished(() => database.close());
  return databaseStore({ database, gateways: ALONE, logger, ...options });
}

/** Returns the configuration of a gateway that receives no news. */
async function serviceAt(url: string, options: Partial<DatabaseStoreOptions>) {
  const connect = await storeAt(url, options);
  const config = { concordance: null, dataDir: "" };
  const gateways = { ...ALONE, isCluster: true };
  const store = new ConfigStore({ config, gateways, clusterStore: async () => connect, now: Date.now, logger, recorder: NO_RECORDER });
  onTestFinished(() => store.close());
  return { store, service: new ConfigurationService({ store, sessions: {} as never, logger: testLog() }) };
}

/** Returns a random call. */
function randomCall(below: (bound: number) => number): (store: StoreConnection) => Promise<unknown> {
  const pick = <Item>(items: readonly Item[]) => items[below(items.length)] as Item;
  const place = () => ({ namespace: pick(NAMESPACES), key: pick(KEYS) });
  const condition = () => (below(4) === 0 ? { cas: below(3) } : {});
  const operation = (): Operation => {
    const set = { op: "set", ...place(), ...condition(), value: pick(VALUES), ...(below(4) === 0 ? { expiresAt: 2 ** 52 } : {}) } as const;
    return pick([set, set, set, { op: "delete", ...place(), ...condition() }, { op: "check", ...place(), cas: below(2) }]);
  };
  const { namespace, key } = place();
  const [options, value, operations] = [
    { actor: pick(["ada", "bob"]), ...condition() },
    pick(VALUES),
    [operation(), operation(), operation()],
  ];
  const page = { prefix: pick(["", "a", "\uffff"]), limit: 1 + below(4), consistency: "linearizable" } as const;
  return pick<(store: StoreConnection) => Promise<unknown>>([
    ({ client }) => client.set(namespace, key, value, options),
    ({ client }) => client.delete(namespace, key, options),
    ({ client }) => client.batch(operations, options),
    ({ client }) => client.mget(operations.map(({ namespace, key }) => ({ namespace, key }))),
    async ({ client }) => {
      const first = await client.list(namespace, page);
      return [first, await client.list(namespace, { ...page, cursor: first.nextCursor ?? undefined })];
    },
  ]);
}

const nested = (depth: number): unknown => (depth === 0 ? 0 : [nested(depth - 1)]);
const large = ["1", "2", "3", "4", "5"].map((key) => ({ namespace: "tenant:large", key }));
const checks = (length: number) => Array.from({ length }, () => ({ op: "check", namespace: "tenant:a", key: "-", cas: 0 }) as const);
/** Calls at both sides of each limit. */
const AT_LIMITS: readonly ((store: StoreConnection) => Promise<unknown>)[] = [
  ...["", ".", "a\n", "\ud800", "é".repeat(256), `${"é".repeat(256)}x`].map(
    (key) => (store: StoreConnection) => store.client.set("tenant:a", key, 1),
  ),
  ...[nested(62), nested(63), undefined, `${MIB}x`].map((value) => (store: StoreConnection) => store.client.set("tenant:a", "k", value)),
  ...[0, 256, 257].map((length) => (store: StoreConnection) => store.client.batch(checks(length))),
  ...[{ cursor: "e30" }, { cursor: "?" }, { limit: 1001 }].map((page) => (store: StoreConnection) => store.client.list("tenant:a", page)),
  ({ client }) => client.batch(large.slice(0, 4).map((place) => ({ op: "set", ...place, value: MIB }))),
  ...large.map(
    ({ namespace, key }) =>
      (store: StoreConnection) =>
        store.client.set(namespace, key, MIB),
  ),
  ({ client }) => client.mget(large.slice(0, 4)),
  ({ client }) => client.mget(large),
  ({ client }) => client.list("tenant:large"),
  ...["tenant:a", "tenant:a/b", "tenant:larg"].map((root) => (store: StoreConnection) => store.namespaces(root)),
  ({ history }) => history.read("tenant:large", 0),
  ({ history }) => history.read("tenant:a", 0),
  ({ history }) => history.read("tenant:a/b", 20),
  ({ history }) => history.read("tenant:a", 1_000_000),
];

test("the database answers random calls, and calls at each limit, as Concordance does", async () => {
  const [{ addresses }, { databaseUrl }] = await Promise.all([ConcordanceCluster.start(1), startTestCluster()]);
  const stores = [concordanceAt({ addresses, apiKey: "dev" }), await storeAt(databaseUrl)].map((connect) => connect(() => undefined));
  onTestFinished(() => void stores.map((store) => store.close()));
  const below = seededRandom(22);
  const comparable = (name: string, value: unknown) =>
    ["updatedAt", "origin", "more", "clusterId"].includes(name) ? undefined : value === MIB ? "MiB" : value;
  const codes = new Set<string>();
  for (const [index, call] of [...Array.from({ length: 150 }, () => randomCall(below)), ...AT_LIMITS].entries()) {
    const outcomes = stores.map((store) => call(store).catch(({ code, data }) => ({ code, data: code === "TOO_LARGE" ? null : data })));
    const [expected, actual] = (await Promise.all(outcomes)).map((outcome) => JSON.parse(JSON.stringify(outcome, comparable)));
    expect(actual, `call ${index}`).toEqual(expected);
    codes.add(expected.code ?? "done");
  }
  expect([...codes].sort()).toEqual(["CAS_CONFLICT", "COMPACTED", "INVALID_JSON", "INVALID_REQUEST", "TOO_LARGE", "done"]);
});

test("no read is so costly that PostgreSQL compiles it, which takes longer than the read", async () => {
  const database = new Database({ url: (await startTestCluster()).databaseUrl, name: "test", connections: 1 });
  onTestFinished(() => database.close());
  const costs: number[] = [];
  const once: Database["once"] = async (sql, params) => {
    const [row] = await database.query<{ "QUERY PLAN": [{ Plan: { "Total Cost": number } }] }>(`EXPLAIN (FORMAT JSON) ${sql}`, params);
    costs.push(row?.["QUERY PLAN"][0].Plan["Total Cost"] ?? Number.NaN);
    return database.query(sql, params);
  };
  const { client, history } = databaseStore({ database: { once }, gateways: ALONE, logger, timeoutMs: () => 60_000 })(() => undefined);
  await Promise.all([client.mget(large), client.list("tenant:a"), history.read("tenant:a", 0)]);
  // The default of `jit_above_cost`.
  expect(costs.map((cost) => cost < 100_000)).toEqual([true, true, true]);
});

test("an outage fails calls with their outcome, and subscribers then receive what differs although the history is gone", async () => {
  const cluster = await startTestCluster();
  const proxy = await startCuttingProxy(cluster.databaseUrl);
  onTestFinished(() => proxy.close());
  const bounds = { changes: 4, bytes: 100 };
  let timeoutMs = 60_000;
  const [near, far] = [
    await serviceAt(cluster.databaseUrl, { bounds }),
    await serviceAt(proxy.url, { bounds, timeoutMs: () => timeoutMs }),
  ];
  const [caller, scope] = [testCaller(), "tenant"] as const;
  const set = (key: string, value: unknown, { service } = near) => service.set({ scope, key, value }, testCaller());
  for (const key of ["kept", "changed", "deleted"]) await set(key, 1);
  const { revision: since } = await far.service.subscribe({ scope }, caller);
  expect(await far.service.get({ scope, key: "changed" }, caller)).toEqual({ value: 1, version: 1 });

  // The write waits for the lock until its connection is cut, and is applied afterwards.
  const holder = new Database({ url: cluster.databaseUrl, name: "test", connections: 1 });
  onTestFinished(() => holder.close());
  const { unanswered } = await holder.transaction(async (query) => {
    await query("SELECT FROM config_state FOR UPDATE");
    const unanswered = refusal(set("unanswered", 1, far));
    const waiting = "SELECT FROM pg_stat_activity WHERE datname = current_database() AND wait_event_type = 'Lock'";
    await until("the write waits", async () => (await cluster.query(waiting)).length > 0);
    timeoutMs = 200;
    proxy.cut();
    return { unanswered };
  });
  expect(await unanswered).toMatchObject({ code: "CONFIG_UNAVAILABLE", data: { outcomeUnknown: true } });
  expect(await far.service.get({ scope, key: "changed" }, caller)).toEqual({ value: 1, version: 1, stale: true });
  const refused = await Promise.all([far.service.get({ scope, key: "kept" }, caller), set("kept", 2, far), far.store.check()].map(refusal));
  expect(refused.map(({ code, data }) => [code, data["outcomeUnknown"]])).toEqual(Array(3).fill(["CONFIG_UNAVAILABLE", undefined]));

  await near.service.delete({ scope, key: "deleted" }, testCaller());
  for (const value of [2, 3, 4, 5]) await set("changed", value);
  const history = async () => (await cluster.query("SELECT FROM config_changes")).length;
  expect(await history()).toBe(4);
  timeoutMs = 60_000;
  proxy.restore();
  await until("the differences have arrived", () => caller.updates.length === 3);
  expect(caller.updates.map(({ op, key, version }) => `${op} ${key} ${version}`)).toEqual([
    "set changed 5",
    "set unanswered 1",
    "delete deleted 2",
  ]);
  expect((await refusal(far.service.subscribe({ scope, since: since ?? 0 }, testCaller()))).code).toBe("COMPACTED");
  await set("changed", "x".repeat(97));
  expect(await history()).toBe(2);
  await until("the watch continues", () => caller.updates.length === 4);

  await near.service.set({ scope: "user", key: "theme", value: 1 }, testCaller("ada", "acme2"));
  await near.store.purge("acme");
  const left = await cluster.query("SELECT namespace FROM config_entries UNION ALL SELECT namespace FROM config_changes");
  expect(left).toEqual(Array(2).fill({ namespace: "tenant:acme2/user:ada/preferences" }));
  expect(await cluster.query("SELECT changes::integer, bytes::integer FROM config_state")).toEqual([{ changes: 1, bytes: 1 }]);
});
