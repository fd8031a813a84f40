import { expect, inject, onTestFinished, test } from "vitest";
import { queryOnce } from "../../../../scripts/cluster/postgres.ts";
import { checkCluster } from "../../../app/commands/doctor/check-cluster.ts";
import { type ClusterConfig, readCluster } from "../../../core/config/cluster.ts";
import { OWNER } from "../../testing/create-database.ts";
import { startPooler } from "../../testing/pooler.ts";
import { startTestCluster, type TestCluster } from "../../testing/test-cluster.ts";
import { CORE_TABLES } from "../tables/core.ts";

type Env = Record<string, string>;

const NOT_OWNER = "ALTER DATABASE ? OWNER TO current_user;";
const STORED = `CREATE TABLE cluster AS SELECT 1 AS version; ${CORE_TABLES}`;
const IN_IDENTITY = "CREATE SCHEMA identity CREATE TABLE sign_in_event ();";

async function clusterAfter(sql: string): Promise<TestCluster> {
  const cluster = await startTestCluster({ hasTables: false });
  await cluster.query(sql.replaceAll("?", new URL(cluster.databaseUrl).pathname.slice(1)));
  return cluster;
}

const doctor = (cluster: TestCluster, env: Env, hasAccounts = false) =>
  checkCluster(readCluster({ ...cluster.env, ...env }, { devMode: true, host: "" }, []) as ClusterConfig, hasAccounts);
const failures = async (cluster: TestCluster, env: Env) => (await doctor(cluster, env)).filter(({ status }) => status === "failed");

/** Expects that `doctor` and a start fail with the same words. Returns the remedy. */
async function expectRejected(cluster: TestCluster, env: Env, problem: string): Promise<string> {
  const found = await failures(cluster, env);
  expect(found).toMatchObject([{ message: expect.stringContaining(problem) }]);
  const { message, remedy = "" } = found[0] ?? {};
  await expect(cluster.start({ env })).rejects.toThrow(`${message} ${remedy}`.trim());
  return remedy;
}

test.each<[string, string, Env?]>([
  ["may not create tables in the schema public", `${NOT_OWNER} GRANT ALL ON DATABASE ? TO ${OWNER}`],
  ['The schema "team-1" does not exist', NOT_OWNER, { DATABASE_SCHEMA: "team-1" }],
  ["cannot use PL/pgSQL", "DROP EXTENSION plpgsql"],
  ["may not read pg_database, pg_stat_activity.", "REVOKE SELECT ON pg_database, pg_stat_activity FROM PUBLIC"],
  ["read-only", `ALTER ROLE ${OWNER} IN DATABASE ? SET default_transaction_read_only = on`],
  ["Backslashes", "ALTER DATABASE ? SET standard_conforming_strings = off"],
])("doctor and a start report %j, with statements that help", async (problem, sql, env = {}) => {
  const cluster = await clusterAfter(sql);
  await cluster.query((await expectRejected(cluster, env, problem)).replace(/.*run: /i, ""));
  expect(await failures(cluster, env)).toEqual([]);
});

test.each([
  ["has no schema", "DROP SCHEMA public"],
  ["needs: cluster, log.", "CREATE TABLE cluster (name text); CREATE TABLE log (); CREATE TABLE orders ()"],
  ["needs: sessions.", `SET ROLE ${OWNER}; ${STORED} CREATE TABLE sessions ()`],
  ["A newer version", `SET ROLE ${OWNER}; ${STORED} UPDATE cluster SET version = 99`],
  ["belong to diminuendo", STORED],
  ["allows 5 connections", "ALTER DATABASE ? CONNECTION LIMIT 5"],
])("doctor and a start report %j", async (problem, sql) => {
  await expectRejected(await clusterAfter(sql), {}, problem);
});

test("doctor and a start reject addresses that cannot work", async () => {
  const cluster = await startTestCluster({ hasTables: false });
  const latin = `${cluster.databaseUrl}_latin`;
  const name = new URL(latin).pathname.slice(1);
  await cluster.query(`CREATE DATABASE ${name} OWNER ${OWNER} ENCODING 'LATIN1' TEMPLATE template0`);
  onTestFinished(async () => void (await queryOnce(inject("postgresUrl"), `DROP DATABASE ${name} (FORCE)`)));
  const pooled = await startPooler(cluster.databaseUrl.replace("@", ":right@"), { pool_mode: "statement", auth_type: "scram-sha-256" });
  await expectRejected(cluster, { DATABASE_URL: latin }, "encoding LATIN1");
  await expectRejected(cluster, { DATABASE_URL: pooled }, "statement mode");
  await expectRejected(cluster, { DATABASE_URL: pooled.replace("right", "wrong") }, "authentication failed");
  await expectRejected(cluster, { DATABASE_LISTEN_URL: pooled }, "leads to a pooler");
  await expectRejected(cluster, { DATABASE_LISTEN_URL: latin }, "another server or database");
  expect(await failures(cluster, { DATABASE_LISTEN_URL: cluster.databaseUrl })).toEqual([]);
});

test("doctor notes overridden defaults and a role that bypasses row security; only a start creates the schema", async () => {
  const cluster = await clusterAfter("ALTER DATABASE ? SET lock_timeout = '9s'");
  const env = { DATABASE_URL: cluster.adminUrl, DATABASE_SCHEMA: "team-1" };
  expect((await doctor(cluster, env)).map(({ message }) => message).join()).toMatch(/override lock_timeout for.*bypasses row security/);
  expect(await cluster.query("SELECT FROM pg_namespace WHERE nspname = 'team-1'")).toEqual([]);
  await cluster.start({ env });
  expect(await cluster.query('SELECT FROM "team-1".gateways')).toHaveLength(1);
  expect(await failures(cluster, env)).toEqual([]);
});

test.each<[string, string, Env?]>([
  ["accounts in identity", `SET ROLE ${OWNER}; ${STORED} ${IN_IDENTITY}`, { DATABASE_SCHEMA: "public" }],
  ["accounts in app", `SET ROLE ${OWNER}; ${STORED} ${IN_IDENTITY}`, { DATABASE_SCHEMA: "app" }],
  ["accounts in public", `${NOT_OWNER} GRANT CREATE ON SCHEMA public TO ${OWNER}`],
  ["accounts in public", `SET ROLE ${OWNER}; CREATE TABLE sign_in_event ()`],
  ["may not create tables in the schema identity", IN_IDENTITY],
  ["needs: user.", `SET ROLE ${OWNER}; CREATE SCHEMA identity CREATE TABLE "user" ()`],
  ["are in the schema identity", `SET ROLE ${OWNER}; CREATE SCHEMA ${OWNER}; ${STORED} ${IN_IDENTITY}`, { DATABASE_SCHEMA: OWNER }],
])("with accounts, doctor reports %j (%#)", async (text, sql, env = {}) => {
  expect((await doctor(await clusterAfter(sql), env, true)).find(({ check }) => check === "schema")?.message).toContain(text);
});
