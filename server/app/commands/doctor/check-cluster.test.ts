import { expect, test } from "vitest";
import { type Server, serverFindings } from "./check-cluster.ts";

const STRICT: Server = { version: 150_000, isStandby: false, fsync: "on", synchronousCommit: "on", standbyNames: "*", standbys: 1 };

test.each<[Partial<Server>, string[]]>([
  [{}, ["ok", "ok"]],
  [{ version: 140_099 }, ["failed"]],
  [{ isStandby: true }, ["failed"]],
  [{ standbys: 0 }, ["ok", "failed"]],
  [{ standbyNames: "" }, ["ok", "warning"]],
  [{ synchronousCommit: "local", standbys: 0 }, ["ok", "warning"]],
  [{ synchronousCommit: "off" }, ["ok", "warning"]],
  [{ fsync: "off" }, ["ok", "warning"]],
])("a server with %j has the findings %j", (change, statuses) => {
  expect(serverFindings({ ...STRICT, ...change }).map(({ status }) => status)).toEqual(statuses);
});
