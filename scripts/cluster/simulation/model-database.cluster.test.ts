import { randomUUID } from "node:crypto";
import { expect, onTestFinished, test } from "vitest";
import { Random } from "../../../concordance/simulation/random.ts";
import { SECTION } from "../../../packages/event-log/wal-format.ts";
import { CLAIM, type ClaimRow, RELEASE } from "../../../server/cluster/claims/claims.ts";
import { Database, violates } from "../../../server/cluster/database/database.ts";
import { joinPayloads, writeTick } from "../../../server/cluster/logs/log-table.ts";
import type { Heartbeat } from "../../../server/cluster/membership/failure-detector.ts";
import { DECLARE_GONE, HEARTBEAT, JOIN, SUCCEED } from "../../../server/cluster/membership/membership.ts";
import { startTestCluster } from "../../../server/cluster/testing/test-cluster.ts";
import { ModelDatabase } from "./model-database.ts";

test("the model of the simulation answers random statements as PostgreSQL does", async () => {
  const database = new Database({ url: (await startTestCluster()).databaseUrl, name: "test", connections: 1 });
  onTestFinished(() => database.close());
  const { query } = database;
  const model = new ModelDatabase();
  const random = new Random(1);
  const gateways: string[] = [];
  const logs = [randomUUID(), randomUUID(), randomUUID()];
  const counts = (heartbeats: readonly Heartbeat[]) => Object.fromEntries(heartbeats.map(({ id, count }) => [id, count]));
  const outcomes = new Set<unknown>();
  /** Each returns the answers of PostgreSQL and of the model. */
  const statements: Record<string, (id: string, key: string) => Promise<[unknown, unknown]>> = {
    async heartbeat(id) {
      const [rows, heartbeats] = [await query<Heartbeat>(HEARTBEAT, [id, 0, null]), model.heartbeat(id)];
      return [rows.length === 0 ? null : counts(rows.filter((row) => row.id !== id)), heartbeats && counts(heartbeats)];
    },
    async declareGone(id) {
      const count = (model.heartbeats.get(id)?.count ?? 0) - random.below(8);
      return [(await query(DECLARE_GONE, [id, count, null])).length > 0, model.declareGone(id, count)];
    },
    async succeed(id, key) {
      // Seldom, so that gateways live long enough for the other statements.
      const owner = model.claims.get(key)?.owner;
      const former = owner !== undefined && owner !== id && random.chance(0.3) ? owner : randomUUID();
      const keys = logs.filter(() => random.chance(0.7));
      await query(SUCCEED, [id, former, keys]);
      if (model.succeed(id, former, keys).includes(key) && former === owner) outcomes.add("succeed inherited");
      const claims = await query<{ key: string }>("SELECT key, owner, serial FROM claims");
      const members = await query<{ id: string }>("SELECT id FROM gateways WHERE NOT gone");
      const real = [new Map(claims.map(({ key, ...claim }) => [key, claim])), new Set(members.map((member) => member.id))];
      return [real, [model.claims, new Set(model.heartbeats.keys())]];
    },
    async claim(id, key) {
      const serial = random.below(3);
      const [row] = await query<ClaimRow>(CLAIM, [id, key, "acme", serial]);
      const { isMember, isTaken, id: owner } = row as ClaimRow;
      const own = isTaken ? "taken" : "again";
      return [isMember ? (owner ? { owner } : own) : "fenced", model.claim(id, key, serial)];
    },
    async release(id, key) {
      const serial = random.below(3);
      await query(RELEASE, [id, key, serial]);
      model.release(id, key, serial);
      return [(await query("SELECT owner, serial FROM claims WHERE key = $1", [key]))[0], model.claims.get(key)];
    },
    async append(id, logId) {
      const [number, isRepeated] = [model.lastNumber(logId) + random.below(2) || 1, random.chance(0.5)];
      const section = { kind: SECTION.turn, tenantId: "acme", logId, number, firstSeq: 0, payload: Buffer.from("text") };
      const written = await writeTick(query, { gateway: id, ...joinPayloads([section]), removed: [] }, [0, null, "{}"], isRepeated).then(
        ([writer]) => (writer === undefined ? "fenced" : "stored"),
        (error: unknown) => (violates(error, "log_pkey") ? "taken" : error),
      );
      return [written, model.append(id, logId, number, "text", isRepeated)];
    },
  };
  for (let step = 0; step < 600; step++) {
    if (model.heartbeats.size < 3) {
      const id = randomUUID();
      gateways.push(id);
      model.join(id, 6000);
      await query(JOIN, [id, "http://127.0.0.1:1", "0", 6000]);
    }
    const [name, statement] = random.pick(Object.entries(statements));
    const [real, modelled] = await statement(random.pick([...model.heartbeats.keys(), random.pick(gateways)]), random.pick(logs));
    expect(real, `step ${step}: ${name}`).toEqual(modelled);
    if (typeof real === "string") outcomes.add(`${name} ${real}`);
  }
  expect([...outcomes].sort()).toEqual([
    "append fenced",
    "append stored",
    "append taken",
    "claim again",
    "claim fenced",
    "claim taken",
    "succeed inherited",
  ]);
});
