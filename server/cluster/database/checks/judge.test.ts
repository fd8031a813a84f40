import { expect, test } from "vitest";
import type { DatabaseFacts } from "./facts.ts";
import { judgeDatabase } from "./judge.ts";

const schema = { name: "public", exists: true, mayCreate: true, collisions: [], otherOwners: [] };
const SOUND: DatabaseFacts = {
  ...{ version: 150_000, role: "app", database: "app", encoding: "UTF8", isStandby: false, isReadOnly: false, overridden: [] },
  ...{ hasLz4: true, hasPlpgsql: true, hasStandardStrings: true, bypassesRowSecurity: false, connectionLimit: 15, gateways: 0 },
  ...{
    fsync: "on",
    synchronousCommit: "on",
    standbyNames: "*",
    standbys: 1,
    schema,
    accounts: null,
    losesAccounts: false,
    isTooNew: false,
  },
};

test.each<[Partial<DatabaseFacts>, string]>([
  [{}, ""],
  [{ version: 140_099 }, "database failed"],
  [{ isStandby: true }, "database failed"],
  [{ hasLz4: false }, "database failed"],
  [{ gateways: 1 }, "connections warning"],
  [{ accounts: schema }, "connections failed"],
  [{ standbys: 0 }, "durability failed"],
  [{ standbyNames: "" }, "durability warning"],
  [{ synchronousCommit: "local", standbys: 0 }, "durability warning"],
  [{ synchronousCommit: "off" }, "durability warning"],
  [{ fsync: "off" }, "durability warning"],
])("a database with %j has the finding %j", (change, expected) => {
  const findings = judgeDatabase({ ...SOUND, ...change }, false).filter(({ status }) => status !== "ok");
  expect(findings.map(({ check, status }) => `${check} ${status}`).join()).toBe(expected);
});
