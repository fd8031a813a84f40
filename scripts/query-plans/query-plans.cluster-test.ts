import pg from "pg";
import { expect, onTestFinished, test } from "vitest";
import { MIGRATIONS } from "../../server/cluster/database/schema.ts";
import { startTestCluster } from "../../server/cluster/testing/test-cluster.ts";
import { POSTGRES_EXCEPTIONS } from "./exceptions.ts";
import { postgresProblems } from "./postgres-problems.ts";
import { gatewaySchemas } from "./schemas.ts";
import { sqliteProblems } from "./sqlite-problems.ts";
import { findStatements, isForPostgres, type Problem, readSources, report } from "./statements.ts";

test("no statement for PostgreSQL reads a whole table that grows, except those that are listed with a reason", async () => {
  const client = new pg.Client((await startTestCluster()).databaseUrl);
  await client.connect();
  onTestFinished(() => client.end());
  await client.query(["CREATE TABLE cluster (version integer NOT NULL)", ...MIGRATIONS].join(";\n"));
  const copies = gatewaySchemas();
  const statements = findStatements(readSources()).filter(isForPostgres);
  const problems: Problem[] = [];
  for (const statement of statements) {
    const isForCopy = sqliteProblems(statement, copies).every(({ fault }) => fault.startsWith("scans"));
    problems.push(...(await postgresProblems(statement, client)).filter(({ fault }) => !isForCopy || fault.startsWith("scans")));
  }
  expect(statements.length).toBeGreaterThan(100);
  expect(report(problems, POSTGRES_EXCEPTIONS)).toEqual([]);
});
