import { rm, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { afterAll, beforeAll, expect, onTestFinished, test } from "vitest";
import { Postgres } from "../../../scripts/cluster/postgres.ts";
import { checkCluster } from "../../app/commands/doctor/check-cluster.ts";
import { type ClusterConfig, readCluster } from "../../core/config/cluster.ts";
import { withPasswordFile } from "../../core/util/postgres/database-url.ts";
import { PostgresAccounts } from "../../identity/provider/store/postgres-accounts.ts";
import { temporaryFolder } from "../../test/fixtures/temporary-folder.ts";
import { startTestCluster } from "../testing/test-cluster.ts";
import { Database } from "./database.ts";

let server: Postgres;

beforeAll(async () => {
  server = await Postgres.start({ isDurable: false });
  await writeFile(join(server.folder, "pg_hba.conf"), "host all diminuendo all trust\nhost all all all scram-sha-256\n");
  await server.query("SELECT pg_reload_conf()");
});
afterAll(() => server.stop());

/** Creates a database and its owner, whose password is in a file. */
async function startWithRole() {
  const cluster = await startTestCluster({ serverUrl: server.url(), hasTables: false });
  const role = new URL(cluster.databaseUrl).pathname.slice(1);
  await server.query(`CREATE ROLE ${role} LOGIN PASSWORD 'one'; ALTER DATABASE ${role} OWNER TO ${role}`);
  const file = join(await temporaryFolder(), "password");
  await writeFile(file, "one\n");
  const env = { ...cluster.env, DATABASE_URL: cluster.databaseUrl.replace("gateway@", `${role}@`), DATABASE_PASSWORD_FILE: file };
  const disconnect = () => server.query(`SELECT pg_terminate_backend(pid, 10000) FROM pg_stat_activity WHERE usename = '${role}'`);
  return { cluster, role, file, env, url: withPasswordFile(env.DATABASE_URL, file), disconnect };
}

/** Connects to a database. `away` resolves with the first failure. */
function connect(url: string, connections = 2) {
  const { promise: away, resolve } = Promise.withResolvers<unknown>();
  const database = new Database({ url, name: "test", connections, onUnreachable: resolve });
  onTestFinished(() => database.close());
  return { database, away };
}

test.each([
  ["28P01", "ALTER ROLE ? PASSWORD 'two'", "ALTER ROLE ? PASSWORD 'one'"],
  ["28000", "ALTER ROLE ? NOLOGIN", "ALTER ROLE ? LOGIN"],
  ["53300", "ALTER ROLE ? CONNECTION LIMIT 0", "ALTER ROLE ? CONNECTION LIMIT -1"],
  ["55000", "ALTER DATABASE ? ALLOW_CONNECTIONS false", "ALTER DATABASE ? ALLOW_CONNECTIONS true"],
  ["42501", "REVOKE CONNECT ON DATABASE ? FROM PUBLIC, ?", "GRANT CONNECT ON DATABASE ? TO ?"],
  ["3D000", "ALTER DATABASE ? RENAME TO ?_away", "ALTER DATABASE ?_away RENAME TO ?"],
])("a statement waits while connections are rejected with %s", async (code, reject, accept) => {
  const { role, url } = await startWithRole();
  await server.query(reject.replaceAll("?", role));
  const { database, away } = connect(url);
  const answer = database.query("SELECT 1 AS one");
  expect(await away).toMatchObject({ code });
  await server.query(accept.replaceAll("?", role));
  expect(await answer).toEqual([{ one: 1 }]);
});

test("a statement that waits for a connection survives a file of TLS or a password file that is missing", async () => {
  const { env, url, file } = await startWithRole();
  const { database, away } = connect(url, 1);
  const replaced = database.transaction(async () => {
    await rm(file);
    throw new Error("Makes the pool open another connection.");
  });
  const answer = database.query("SELECT 1 AS one");
  await expect(replaced).rejects.toThrow("another connection");
  expect(await away).toMatchObject({ message: expect.stringMatching(/^DATABASE_PASSWORD_FILE: .* cannot be read \(ENOENT\)/) });
  await expect(connect(`${env.DATABASE_URL}?sslrootcert=${file}`).database.once("SELECT")).rejects.toMatchObject({ source: "settings" });
  await writeFile(file, "one");
  expect(await answer).toEqual([{ one: 1 }]);
});

test("a turn, the heartbeats, notifications and accounts continue after the password was rotated", async () => {
  const { cluster, role, file, env, url, disconnect } = await startWithRole();
  const gateway = await cluster.start({ env });
  const accounts = new PostgresAccounts(url);
  onTestFinished(() => accounts.close());
  const client = await gateway.connect();
  const sessionId = await client.createSession("coding-agent");
  await client.join(sessionId);
  await client.request({ type: "run_turn", sessionId, text: "Write a greeting" }, "ack");
  const { requestId } = await client.next("permission_requested");

  await server.query(`ALTER ROLE ${role} PASSWORD 'twö %2F'`);
  await disconnect();
  client.send({ type: "answer_question", sessionId, requestId, dismissed: true });
  await expect.poll(() => gateway.cluster.database.isUnreachable).toBe(true);
  await expect(accounts.query("SELECT 1")).rejects.toMatchObject({ code: "28P01" });
  const { membership, fence } = gateway.cluster;
  await membership.refresh();
  const { confirmedAt } = membership;

  await writeFile(file, "twö %2F\r\n");
  await client.next("approval_resolved");
  await membership.refresh();
  expect([membership.confirmedAt > confirmedAt, fence.isClosed]).toEqual([true, false]);
  expect(await accounts.query("SELECT 1 AS one")).toEqual([{ one: 1 }]);
  await expect.poll(() => server.query(`SELECT FROM pg_stat_activity WHERE usename = '${role}' AND query LIKE 'LISTEN%'`)).not.toEqual([]);
});

test.each([
  ["two", /^PostgreSQL cannot be used: password authentication failed for user .*\. Check DATABASE_PASSWORD_FILE\.$/],
  ["", /^PostgreSQL cannot be used: DATABASE_PASSWORD_FILE: .* is empty\. Write the password into it\.$/],
])("with the password %j, a start and doctor fail with the cause", async (password, message) => {
  const { cluster, file, env } = await startWithRole();
  await writeFile(file, password);
  await expect(cluster.start({ env })).rejects.toThrow(message);
  const config = readCluster(env, { devMode: true, host: "" }, []) as ClusterConfig;
  expect(await checkCluster(config)).toEqual([{ check: "database", status: "failed", message: expect.stringMatching(message) }]);
});
