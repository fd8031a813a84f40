import { execFile } from "node:child_process";
import { fileURLToPath } from "node:url";
import { promisify } from "node:util";
import { expect, onTestFinished, test } from "vitest";
import { queryOnce } from "../../../scripts/cluster/postgres.ts";
import { SCHEMA_PARAMETER } from "../../core/util/postgres/database-url.ts";
import { apiOf } from "../../features/tenants/testing/test-tenants.ts";
import { until } from "../../test/fixtures/concordance-process.ts";
import { type Answer, Person } from "../../test/fixtures/identity-gateway.ts";
import { temporaryFolder } from "../../test/fixtures/temporary-folder.ts";
import { OWNER } from "../testing/create-database.ts";
import { startPooler } from "../testing/pooler.ts";
import { startTestCluster, type TestCluster } from "../testing/test-cluster.ts";
import { Database } from "./database.ts";

const DIMINUENDO = fileURLToPath(new URL("../../../clients/cli/diminuendo.js", import.meta.url));
const SETTINGS = `SELECT current_schema() AS schema, current_setting('transaction_isolation') AS isolation, current_setting('jit') AS jit`;

/** Creates a database in which the role may only use the schemas `one` and `two`, and whose defaults do not suit gateways. */
async function startStrictCluster(): Promise<TestCluster> {
  const cluster = await startTestCluster({ hasTables: false });
  const name = new URL(cluster.databaseUrl).pathname.slice(1);
  await cluster.query(`
    ALTER DATABASE ${name} OWNER TO current_user; REVOKE TEMPORARY ON DATABASE ${name} FROM PUBLIC;
    CREATE SCHEMA one; CREATE SCHEMA two; GRANT USAGE, CREATE ON SCHEMA one, two TO ${OWNER};
    CREATE TABLE public.sessions (); CREATE TABLE public."user" ();
    ALTER DATABASE ${name} SET default_transaction_isolation = serializable; ALTER DATABASE ${name} SET DateStyle = German`);
  return cluster;
}

function connect(url: string, schema: string, listenUrl?: string): Database {
  const inSchema = (text: string) => `${text}?${SCHEMA_PARAMETER}=${schema}`;
  const database = new Database({ url: inSchema(url), listenUrl: inSchema(listenUrl ?? url), name: "test", connections: 2 });
  onTestFinished(() => database.close());
  return database;
}

test.each([false, true])("statements have the gateway's settings, and leave none to others (pooled: %s)", async (isPooled) => {
  const { databaseUrl, query } = await startStrictCluster();
  await query(`ALTER ROLE ${OWNER} IN DATABASE ${new URL(databaseUrl).pathname.slice(1)} SET statement_timeout = 400`);
  const url = isPooled ? await startPooler(databaseUrl, { default_pool_size: 1 }) : databaseUrl;
  const database = connect(url, "one");
  const expected = { schema: "one", isolation: "read committed", jit: "off" };
  const named = { name: "settings", text: `${SETTINGS} FROM pg_sleep($1)` };
  expect(await database.once(named, [0.45])).toEqual([expected]);
  expect(await database.once("SELECT FROM pg_prepared_statements")).toHaveLength(isPooled ? 0 : 1);
  expect(await database.once(`${SETTINGS}, to_timestamp(0) AS time`)).toEqual([{ ...expected, time: new Date(0) }]);
  expect(await database.transaction((query) => query(named, [0]))).toEqual([expected]);
  const inSnapshot = await database.transaction((query) => query(SETTINGS), { mode: "ISOLATION LEVEL REPEATABLE READ" });
  expect(inSnapshot).toEqual([{ ...expected, isolation: "repeatable read" }]);
  expect(await queryOnce(url, SETTINGS)).toEqual([{ schema: "public", isolation: "serializable", jit: "on" }]);
  await expect(database.once("SELECT 1 / $1", [0])).rejects.toMatchObject({ code: "22012" });
  await expect(database.once(named, [1], 20)).rejects.toThrow("timeout");
});

test("the search path that pg_dump leaves in a pooler does not apply", async () => {
  const url = await startPooler((await startTestCluster({ hasTables: false })).databaseUrl, { default_pool_size: 1 });
  await queryOnce(url, "SELECT set_config('search_path', '', false)");
  const database = new Database({ url, name: "test", connections: 1 });
  onTestFinished(() => database.close());
  expect(await database.once(SETTINGS)).toMatchObject([{ schema: "public" }]);
  expect(await database.once(`${SETTINGS} WHERE $1`, [true])).toMatchObject([{ schema: "public" }]);
  expect(await queryOnce(url, SETTINGS)).toMatchObject([{ schema: null }]);
});

test("notifications arrive at a direct address, and only those of the same schema", async () => {
  const { databaseUrl } = await startStrictCluster();
  const url = await startPooler(databaseUrl);
  const [one, two] = [connect(url, "one", databaseUrl), connect(url, "two")];
  const received: (string | null)[] = [];
  one.listen("news", (payload) => received.push(payload));
  await expect.poll(() => one.isListening).toBe(true);
  await two.notify("news", "two");
  await one.notify("news", "one");
  await expect.poll(() => received).toEqual([null, "one"]);
});

test("two clusters share a pooler and a database, and news needs no heartbeat", async () => {
  const cluster = await startStrictCluster();
  const env = { DATABASE_URL: await startPooler(cluster.databaseUrl, { default_pool_size: 4 }), DATABASE_SCHEMA: "one" };
  const apart = { ...env, DATABASE_SCHEMA: "two", FILES_DIR: await temporaryFolder() };
  const [first, second, other] = await Promise.all([cluster.start({ env }), cluster.start({ env }), cluster.start({ env: apart })]);
  const clients = await Promise.all([first, second, other].map((gateway) => gateway.connect()));
  const turns = clients.map(async (client) => {
    const id = await client.createSession();
    await client.join(id);
    return (await client.runTurn(id, "Hello")).type;
  });
  expect(await Promise.all(turns)).toEqual(clients.map(() => "turn_complete"));
  const lists = await Promise.all(clients.map((client) => client.request({ type: "list_sessions" }, "session_list")));
  expect(lists.map(({ sessions }) => sessions.length)).toEqual([2, 2, 1]);
  expect(other.cluster.others).toEqual([]);

  second.cluster.membership.awaitSuccessor();
  const news = new Promise((resolve) => second.cluster.subscribe("test", resolve));
  await first.cluster.publish("test", "Hello");
  expect(await news).toBe("Hello");
});

test("accounts, configuration and commands work on two gateways through a pooler, with rights on one schema", async () => {
  const cluster = await startStrictCluster();
  const PUBLIC_URL = "http://localhost:1";
  const env = { ...cluster.env, DATABASE_URL: await startPooler(cluster.databaseUrl), DATABASE_SCHEMA: "one" };
  const start = async () => {
    const { url } = await cluster.spawn({ ...env, NODE_ENV: "production", HOST: "127.0.0.1", PUBLIC_URL });
    await until("the gateway is ready", async () => (await fetch(`${url}/ready`)).ok);
    return url;
  };
  const urls = await Promise.all([start(), start()]);
  const { stdout } = await promisify(execFile)(process.execPath, [DIMINUENDO, "operator", "invite"], { env: { ...env, PUBLIC_URL } });
  const owner = new (class extends Person {
    override auth(path: string, body?: unknown): Promise<Answer> {
      return this.send(`${urls.reverse()[0]}/auth/${path}`, body, {});
    }
  })(PUBLIC_URL);
  await owner.join(/\/join#(\S+)/.exec(stdout)?.[1] ?? "", "ada@example.com");
  const token = await owner.token();
  const [first, second] = [apiOf(urls[0], token), apiOf(urls[1], token)];
  const { body: project } = await first("POST", "projects", { name: "Shop" });
  expect((await second("GET", `projects/${project.id}`)).body.name).toBe("Shop");
  await owner.auth("sign-out", {});
  expect([(await first("GET", "me")).status, (await second("GET", "me")).status]).toEqual([401, 401]);
  expect(await cluster.query('SELECT email FROM one."user"')).toEqual([{ email: "ada@example.com" }]);
});
