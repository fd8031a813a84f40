import pg from "pg";
import { expect, onTestFinished, test } from "vitest";
import { fromSqlite } from "../../server/cluster/database/tables/from-sqlite.ts";
import { SCOPE_SETTING } from "../../server/cluster/database/tables/scopes.ts";
import { toPostgres } from "../../server/cluster/registries/dialect.ts";
import { selectTenantsWhere } from "../../server/cluster/registries/tenants-where.ts";
import { clusterOf } from "../../server/cluster/testing/on-postgres.ts";
import { MIGRATIONS } from "../../server/features/migrations.ts";
import { tenantsUsingRepository } from "../../server/sessions/session-store.ts";
import { temporaryFolder } from "../../server/test/fixtures/temporary-folder.ts";
import { auditNames, auditTexts, rotationTexts } from "./composed-statements.ts";
import { POSTGRES_EXCEPTIONS, SCHEMA_DIFFERENCES, SHARED_EXCEPTIONS } from "./exceptions.ts";
import { planOf, postgresProblems } from "./postgres-problems.ts";
import { comparePlans } from "./registry-plans.ts";
import { schemaDifferences } from "./schema-facts.ts";
import { gatewaySchemas, openSchema } from "./schemas.ts";
import { sqliteProblems } from "./sqlite-problems.ts";
import { findStatements, isForPostgres, type Problem, readSources, report } from "./statements.ts";

const CODE = readSources();
const STATEMENTS = findStatements(CODE);
/** These have databases of their own, or run only on a single gateway. */
const WITH_OWN_DATABASE = /^server\/(identity\/provider|features\/search\/(index|sqlite))\/|^packages\//;

/** Opens empty tables in both engines. Row security applies to the client. */
async function openEngines() {
  const client = new pg.Client((await clusterOf(await temporaryFolder())).databaseUrl);
  await client.connect();
  onTestFinished(() => client.end());
  return { client, registry: openSchema(":memory:", MIGRATIONS.registry), platform: openSchema(":memory:", MIGRATIONS.platform) };
}

test("no statement for PostgreSQL reads a whole table that grows, except those that are listed with a reason", async () => {
  const { client } = await openEngines();
  const copies = gatewaySchemas();
  const statements = STATEMENTS.filter(isForPostgres);
  const problems: Problem[] = [];
  for (const statement of statements) {
    const isForCopy = sqliteProblems(statement, copies).every(({ fault }) => fault.startsWith("scans"));
    problems.push(...(await postgresProblems(statement, client)).filter(({ fault }) => !isForCopy || fault.startsWith("scans")));
  }
  expect(statements.length).toBeGreaterThan(100);
  expect(report(problems, POSTGRES_EXCEPTIONS)).toEqual([]);
});

test("each statement of a registry or the platform fits PostgreSQL, and reads no more there than in SQLite", async () => {
  const engines = await openEngines();
  const compare = await comparePlans(engines);
  const [names, rotation] = [auditNames(CODE), await rotationTexts(CODE)];
  const composed = [...(await auditTexts(names)), ...(await auditTexts(names, { search: "ada", type: "a,b" })), ...rotation];
  const results: Problem[][] = [];
  for (const statement of [...STATEMENTS, { path: "composed", line: 0, texts: composed }]) {
    const problems = WITH_OWN_DATABASE.test(statement.path) ? null : await compare(statement);
    if (problems !== null) results.push(problems);
  }
  expect(rotation.length).toBeGreaterThanOrEqual(12);
  expect(results.length).toBeGreaterThan(350);
  expect.soft(report(results.flat(), SHARED_EXCEPTIONS)).toEqual([]);

  for (const [text, fault] of Object.entries({
    "SELECT id FROM jobs WHERE id IS ?": "fails (syntax error",
    "SELECT id AS jobId FROM jobs WHERE id = ?": "lacks the column jobId",
    "SELECT id FROM jobs WHERE number = ? + 1": "has a parameter of 32 bits",
    "SELECT id FROM jobs WHERE id = coalesce(?, '')": "scans jobs",
  })) {
    expect(await compare({ path: "", line: 0, texts: [text] })).toMatchObject([{ fault: expect.stringContaining(fault) }]);
  }

  // Only PostgreSQL runs this one, for all tenants, at each start and takeover.
  const [cloning = ""] = await tenantsUsingRepository({ tenantsWhere: async (sql) => [selectTenantsWhere(sql)] });
  const plan = JSON.stringify(await planOf(engines.client, toPostgres(cloning, true).text, "(bigint)"));
  expect(plan.match(/(?<="Index Name":")\w*sessions\w*/g)).toEqual(["sessions_cloning", "sessions_to_recover"]);
});

test("both engines have the same tables, columns, defaults, keys, indexes and triggers", async () => {
  const { registry, platform, client } = await openEngines();
  expect(await schemaDifferences([registry, platform], client)).toEqual(SCHEMA_DIFFERENCES.toSorted());
  registry.exec("ALTER TABLE objects ADD COLUMN owner TEXT");
  expect(await schemaDifferences([registry], client)).toContain("objects column 3 owner TEXT: only in SQLite");
});

test("a derived migration gives PostgreSQL the tables of SQLite, with separate rows, keys and numbers for each tenant", async () => {
  const { registry, platform, client } = await openEngines();
  const sql = `
    CREATE TABLE samples (number INTEGER PRIMARY KEY, id TEXT NOT NULL UNIQUE, text TEXT DEFAULT 'a;b', score REAL) STRICT;
    CREATE UNIQUE INDEX samples_by_score ON samples (score) WHERE score IS NOT NULL;
    CREATE TABLE sample_parts (
      position INTEGER PRIMARY KEY, sample_id TEXT, FOREIGN KEY (sample_id) REFERENCES samples (id) ON DELETE CASCADE
    ) STRICT, WITHOUT ROWID;
    ALTER TABLE sessions ADD COLUMN samples INTEGER NOT NULL DEFAULT 0;`;
  registry.exec(sql);
  await client.query(fromSqlite({ database: "registry", version: 1, sql }));
  expect(await schemaDifferences([registry, platform], client)).toEqual(SCHEMA_DIFFERENCES.toSorted());
  for (const tenant of ["acme", "globex"]) {
    await client.query("SELECT set_config($1, $2, false)", [SCOPE_SETTING, tenant]);
    await client.query("INSERT INTO samples (id, score) VALUES ('a', 0.5)");
    expect((await client.query("SELECT number::integer, tenant_id FROM registry_samples")).rows).toEqual([
      { number: 1, tenant_id: tenant },
    ]);
  }
});
