import { execFile } from "node:child_process";
import { appendFile, chown, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { promisify } from "node:util";
import { expect, inject, onTestFinished, test } from "vitest";
import { Postgres, postgresPrograms, serverAccount } from "../../../scripts/cluster/postgres.ts";
import { type ClusterConfig, readCluster } from "../../core/config/cluster.ts";
import { companyCertificate } from "../../test/fixtures/company-network.ts";
import { temporaryFolder } from "../../test/fixtures/temporary-folder.ts";
import { withDatabase } from "../operators/with-database.ts";

type Env = Record<string, string>;

const WAY = "SELECT CASE WHEN ssl THEN 'tls' ELSE 'plain' END AS way FROM pg_stat_ssl WHERE pid = pg_backend_pid()";
const ACCESS = ["host all diminuendo all trust", "hostssl all tls all scram-sha-256", "hostnossl all plain all trust"];

async function wayOf(url: string, env: Env = {}): Promise<string | undefined> {
  const config = readCluster({ DATABASE_URL: url, ...env }, { devMode: true, host: "" }, []) as ClusterConfig;
  return (await withDatabase(config, (query) => query<{ way: string }>(WAY)))[0]?.way;
}

test("each sslmode connects as psql does", async () => {
  const server = await Postgres.start({ isDurable: false });
  onTestFinished(() => server.stop());
  const [own, foreign, HOME] = await Promise.all([companyCertificate(), companyCertificate(), temporaryFolder()]);
  await writeFile(join(server.folder, "server.crt"), own.cert);
  await writeFile(join(server.folder, "server.key"), own.key, { mode: 0o600 });
  await chown(join(server.folder, "server.key"), serverAccount().uid ?? -1, -1);
  await writeFile(join(server.folder, "pg_hba.conf"), ACCESS.join("\n"));
  await appendFile(join(server.folder, "postgresql.auto.conf"), "ssl = on\n");
  await server.query("CREATE ROLE tls LOGIN PASSWORD 'one'; CREATE ROLE plain LOGIN; SELECT pg_reload_conf()");
  await expect.poll(() => wayOf(server.url())).toBe("tls");

  const named = server.url().replace("127.0.0.1", "localhost");
  const as = (user: string) => named.replace("diminuendo", user);
  const compare = async (url: string, env: Env = {}) => {
    const psql = promisify(execFile)(join(postgresPrograms(), "psql"), ["-XAtw", url, "-c", WAY], { env: { HOME, ...env } });
    const [ours, theirs] = await Promise.all(
      [wayOf(url, env), psql.then(({ stdout }) => stdout.trim())].map((way) => way.catch(() => "rejected")),
    );
    expect(ours, `${url} ${JSON.stringify(env)}`).toBe(theirs);
  };
  for (const mode of ["disable", "allow", "prefer", "require", "verify-ca", "verify-full"]) {
    for (const url of [named, as("tls:one"), as("plain"), inject("postgresUrl")]) await compare(`${url}?sslmode=${mode}`);
    await compare(`${named}?sslmode=${mode}&sslrootcert=${own.file}`, { PGSSLMODE: "disable" });
    await compare(`${named}?sslmode=${mode}&sslrootcert=${foreign.file}`);
    await compare(server.url(), { PGSSLMODE: mode, PGSSLROOTCERT: own.file });
  }
  await compare(inject("postgresUrl"), { PGSSLROOTCERT: own.file });
  for (const url of [named, as("tls:one")]) await compare(`${url}?channel_binding=require`);

  for (const strict of ["sslmode=verify-full", "ssl=true", "sslrootcert=system", `sslrootcert=${foreign.file}`]) {
    await expect(wayOf(`${named}?${strict}`)).rejects.toThrow("sslrootcert=FILE");
  }
  await expect(wayOf(`${server.url()}?sslmode=verify-full&sslrootcert=${own.file}`)).rejects.toThrow("or sslmode=verify-ca");
  for (const mode of ["allow", "prefer"])
    await expect(wayOf(`${as("tls:two")}?sslmode=${mode}`)).rejects.toThrow("password authentication");
});
