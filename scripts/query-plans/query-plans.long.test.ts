import { join } from "node:path";
import type Database from "better-sqlite3";
import { expect, test } from "vitest";
import { folderStorage } from "../../packages/rooms/src/folder.ts";
import type { AuditName } from "../../server/core/modules/module.ts";
import { changeIndex } from "../../server/features/search/sqlite/index-file.ts";
import { storeVectors } from "../../server/features/search/sqlite/vectors.ts";
import { IdentityProcess } from "../../server/test/fixtures/identity-process.ts";
import { temporaryFolder } from "../../server/test/fixtures/temporary-folder.ts";
import { auditNames, auditTexts } from "./composed-statements.ts";
import { SQLITE_EXCEPTIONS } from "./exceptions.ts";
import { gatewaySchemas, openSchema, registrySchema } from "./schemas.ts";
import { sqliteProblems } from "./sqlite-problems.ts";
import { findStatements, isForPostgres, readSources, report } from "./statements.ts";
import { ownershipProblems } from "./table-owners.ts";

/** Returns a function that lists the databases which the statements of a file may be meant for, the likeliest first. */
async function openSchemas(): Promise<(path: string) => Database.Database[]> {
  const [folder, identity] = await Promise.all([temporaryFolder(), IdentityProcess.start()]);
  await changeIndex(join(folder, "search.db"), (index) => storeVectors(index, { tenantId: "acme", model: "any", vectors: [] }));
  await folderStorage(folder).close?.();
  const [search, embedded, accounts] = [
    openSchema(join(folder, "search.db")),
    openSchema(join(folder, "rooms.db")),
    openSchema(join(identity.folder, "identity.db")),
  ];
  const gateway = gatewaySchemas();
  return (path) => {
    if (path.startsWith("server/identity/provider/")) return [accounts];
    if (/^server\/features\/search\/(index|sqlite)\//.test(path)) return [search, ...gateway];
    return path.startsWith("packages/rooms/") ? [embedded] : [...gateway, search];
  };
}

test("without a reason, no statement for SQLite reads more rows as the data grows, or uses the table of another module", async () => {
  const schemasOf = await openSchemas();
  const code = readSources();
  const statements = findStatements(code);
  const problems = statements.flatMap((statement) => sqliteProblems(statement, schemasOf(statement.path)));
  // The code of clusters has statements for both, and `query-plans.cluster.test.ts` checks the others.
  const forSqlite = problems.filter(({ statement, fault }) => !isForPostgres(statement) || fault.startsWith("scans"));
  expect(statements.length).toBeGreaterThan(500);
  expect([...report(forSqlite, SQLITE_EXCEPTIONS), ...ownershipProblems(statements, code, schemasOf)]).toEqual([]);
});

/** Returns the faults of the audit's statements with some tables of names. */
async function auditFaults(names: readonly AuditName[], filter: { search?: string } = {}): Promise<string[]> {
  const texts = await auditTexts(names, filter);
  const registry = [registrySchema()];
  const problems = texts.flatMap((text) => sqliteProblems({ path: "", line: 0, texts: [text] }, registry));
  return [...new Set(problems.map(({ fault }) => fault.replace(/ by .+/, "")))];
}

test("the audit reads each name by an index, and only a search scans the names", async () => {
  const names = auditNames(readSources());
  expect(names.map(({ table }) => table)).toEqual(expect.arrayContaining(["sessions", "members"]));
  expect(await auditFaults(names)).toEqual([]);
  expect(names.map(({ table }) => `scans ${table}`)).toEqual(expect.arrayContaining(await auditFaults(names, { search: "ada" })));
  expect(await auditFaults([{ prefix: "files/", table: "files", id: "name", name: "name" }])).toEqual(["scans files"]);
});

/** Returns the faults in a source file with statements for a registry. */
function faultsIn(source: string): string[] {
  const statements = findStatements(new Map([["example.ts", source]]));
  expect(statements).toHaveLength(1);
  return [...new Set(statements.flatMap((statement) => sqliteProblems(statement, [registrySchema()])).map(({ fault }) => fault))];
}

test.each([
  ["SELECT * FROM journal WHERE sequence > ? ORDER BY sequence LIMIT 10", []],
  ["SELECT * FROM journal WHERE sequence BETWEEN ? AND ? AND type = ?", []],
  ["SELECT max(sequence) FROM journal", []],
  ["DELETE FROM idempotent_requests WHERE created_at < ?", []],
  ["SELECT * FROM members", []],
  ["SELECT * FROM journal WHERE type = ?", ["scans journal"]],
  ["SELECT * FROM journal WHERE sequence > ?", ["scans journal"]],
  ["SELECT * FROM journal WHERE sequence < ? AND actor = ? ORDER BY sequence DESC LIMIT 10", ["scans journal"]],
  ["SELECT * FROM journal ORDER BY time LIMIT 10", ["scans journal"]],
  [
    "SELECT * FROM (SELECT coalesce((SELECT sequence FROM journal_readers WHERE name = ?), 0) AS at) JOIN journal ON sequence > at ORDER BY sequence LIMIT 10",
    ["scans journal"],
  ],
  ["SELECT count(*) FROM journal", ["scans journal by journal_by_subject"]],
  ["SELECT key FROM idempotent_requests WHERE created_at < ?", ["scans idempotent_requests by idempotent_requests_by_age"]],
  ["SELECT * FROM credit_ledger WHERE user_id = ? ORDER BY amount LIMIT 10", ["scans credit_ledger by credit_ledger_by_user"]],
  ["SELECT * FROM nowhere", ["cannot be planned (no such table: nowhere)"]],
])("the check of %s", (sql, faults) => {
  expect(faultsIn(`query(${JSON.stringify(sql)});`)).toEqual(faults);
});

test("a statement is checked with each argument of its function, and with each of its optional conditions", () => {
  const sql = (condition: string) => `query(\`SELECT * FROM journal WHERE \${${condition}} LIMIT 1\`)`;
  const byArgument = `const find = (column) => ${sql('column + " = ?"')}; find("sequence");`;
  expect(faultsIn(byArgument)).toEqual([]);
  expect(faultsIn(`${byArgument} find("actor");`)).toEqual(["scans journal"]);
  const byList = `const conditions = ["sequence > ?"]; ${sql('conditions.join(" AND ")')};`;
  expect(faultsIn(byList)).toEqual([]);
  expect(faultsIn(`${byList} if (actor) conditions.push("actor = ?");`)).toEqual(["scans journal"]);
});

const STORE = 'run("INSERT INTO roles (name) VALUES (?)"); run("DELETE FROM roles WHERE name = ?");';
const READ = 'run("SELECT * FROM roles JOIN journal ON subject = name");';
const WRITE = 'run("UPDATE roles SET version = 1");';

test.each([
  ["roles/lists/list.ts", `${READ} ${WRITE}`, []],
  ["reports/list.ts", READ, ["list.ts:1 reads roles, which belongs to server/features/roles/"]],
  ["reports/list.ts", `${READ} // @reads roles: sorts by them.`, []],
  ["reports/list.ts", `${WRITE} // @reads roles: sorts by them.`, ["list.ts:1 writes roles", "needless reason"]],
  ["reports/list.ts", `${WRITE} // @writes roles:`, ["list.ts:1 writes roles"]],
])("the check of owners in %s with %s", (path, source, problems) => {
  const code = new Map([
    ["server/features/roles/role-store.ts", STORE],
    [`server/features/${path}`, source],
  ]);
  const schemas = [registrySchema()];
  expect(ownershipProblems(findStatements(code), code, () => schemas)).toEqual(problems.map((part) => expect.stringContaining(part)));
});

test("each new migration of a registry can be derived for PostgreSQL, or has an override", async () => {
  await expect(import("../../server/cluster/database/schema.ts")).resolves.toHaveProperty("MIGRATIONS");
});
