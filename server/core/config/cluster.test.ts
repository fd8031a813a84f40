import { expect, test } from "vitest";
import { splitPasswordFile } from "../util/postgres/database-url.ts";
import { type ConfigError, readConfig } from "./environment.ts";

const CLUSTER = { DATABASE_URL: "postgres://ada:secret@db.example.com/diminuendo", FILES_DIR: "/files" };
const PRODUCTION = { ...CLUSTER, NODE_ENV: "production", AUTH_URL: "https://login.example.com" };

function problemsOf(env: Record<string, string>): readonly string[] {
  try {
    readConfig(env);
    return [];
  } catch (error) {
    return (error as ConfigError).problems;
  }
}

test("without DATABASE_URL the other variables of a cluster do not count", () => {
  expect(readConfig({ FILES_DIR: "/files", PEER_PORT: "x" }).cluster).toBeNull();
});

test("a password file is accepted unless the URL has a password, too", () => {
  const env = (url: string) => ({ ...CLUSTER, DATABASE_URL: url, DATABASE_PASSWORD_FILE: "/run/secrets/password" });
  for (const url of ["postgres://ada@db:5432/app", "postgres://ada:@db/app", "postgres://db:5432/app?user=ada@example.com"]) {
    expect(splitPasswordFile(readConfig(env(url)).cluster?.databaseUrl ?? "")).toEqual({ url, path: "/run/secrets/password" });
  }
  for (const url of ["postgres://ada:secret@db/app", "postgres://ada@db/app?sslmode=disable&password=secret"]) {
    expect(problemsOf(env(url))).toEqual([expect.stringMatching(/^DATABASE_PASSWORD_FILE: must not be set while/)]);
  }
});

test("the peer port listens where the gateway does, and blanks and line ends are removed", () => {
  const { cluster } = readConfig({
    DATABASE_URL: ` ${CLUSTER.DATABASE_URL} `,
    FILES_DIR: "/files \r",
    PEER_URL: "http://10.0.0.7:8081/\t",
  });
  expect(cluster).toMatchObject({
    databaseUrl: CLUSTER.DATABASE_URL,
    listenUrl: null,
    filesDir: "/files",
    peerHost: "127.0.0.1",
    peerPort: 0,
    peerUrl: "http://10.0.0.7:8081",
    takeoverMs: 6000,
  });
});

test.each([
  ["DATABASE_URL", "postgresql://ada@/diminuendo?host=/run/postgresql", "mysql://ada:secret@db/diminuendo"],
  ["DATABASE_URL", "postgres://db/app?sslmode=require", "postgres://db/app?sslmode=required"],
  ["DATABASE_URL", "postgres://db/app?sslrootcert=system", "postgres://db/app?sslrootcert=system&sslmode=require"],
  ["DATABASE_LISTEN_URL", "postgres://db/app", "db:5432"],
  ["DATABASE_SCHEMA", "team-1", "a,b"],
  ["PGSSLMODE", "allow", "on"],
  ["DATABASE_URL", "postgres://ada:12%2Fsecret@db/diminuendo", "postgres://ada:12/secret@db/diminuendo"],
  ["DATABASE_URL", "postgres://ada:12%23secret@db/diminuendo", "postgres://ada:12#secret@db/diminuendo"],
  ["DATABASE_URL", "postgres://db/diminuendo?user=ada@example.com", "postgres://ada:?secret=@db/diminuendo"],
  ["DATABASE_URL", "postgres://ada:secret%25ff@db/diminuendo", "postgres://ada:secret%ff@db/diminuendo"],
  ["DATABASE_URL", "postgres://ada:se,c@ret@db/diminuendo", "postgres://ada:secret@db-1,db-2/diminuendo"],
  ["DATABASE_URL", "postgres://ada:'secret'@db/diminuendo", "'postgres://ada:secret@db/diminuendo'"],
  ["FILES_DIR", "files", ""],
  ["FILES_DIR", "/ada's files", '"/files"'],
  ["PEER_KEY", `"${"k".repeat(32)}`, `"${"secret".repeat(6)}"`],
  ["FILES_DIR", "/files/#1", "/files  # shared"],
  ["PEER_PORT", "1", "0"],
  ["GATEWAY_ROLE", "worker", "both"],
  ["WORKER_LABELS", "gpu, zone=eu", "gpu zone"],
  ["PEER_KEY", "k".repeat(32), "k".repeat(31)],
  ["PEER_KEY", "k".repeat(32), `${"k".repeat(32)} secret`],
  ["PEER_PORT", "65535", "65536"],
  ["PEER_URL", "http://[fd00::7]:8081", "http://10.0.0.7:8081/peer"],
  ["TAKEOVER_TIME", "1000", "999"],
  ["TAKEOVER_TIME", "3600000", "3600001"],
  ["TAKEOVER_TIME", "6000", "6s"],
])("%s accepts %j and rejects %j without repeating it", (name, valid, invalid) => {
  const env = { ...PRODUCTION, PEER_KEY: "p".repeat(32), PEER_PORT: "8081", PEER_URL: "http://10.0.0.7:8081" };
  expect(problemsOf({ ...env, [name]: valid })).toEqual([]);
  const problems = problemsOf({ ...env, [name]: invalid });
  expect(problems).toEqual([expect.stringMatching(new RegExp(`^${name}: `))]);
  expect(problems[0]).not.toContain("secret");
});

test("a blank after PUBLIC_URL does not become a part of the address at which people sign in", () => {
  const { builtinIdentity, publicUrl } = readConfig({ NODE_ENV: "production", PUBLIC_URL: "https://agents.example.com/ " });
  expect([builtinIdentity?.publicUrl, publicUrl]).toEqual(["https://agents.example.com", "https://agents.example.com/"]);
});

test("the key of dev mode is accepted only on the gateway's own address", () => {
  expect(problemsOf(PRODUCTION)).toEqual([expect.stringMatching(/^PEER_KEY: /)]);
  expect(problemsOf({ ...CLUSTER, PEER_HOST: "0.0.0.0" })).toEqual([expect.stringMatching(/^PEER_HOST: /)]);
});

test("a role needs a cluster, and a front has no labels", () => {
  expect(problemsOf({ GATEWAY_ROLE: "front" })).toEqual([expect.stringMatching(/^GATEWAY_ROLE: /)]);
  expect(problemsOf({ ...CLUSTER, GATEWAY_ROLE: "front", WORKER_LABELS: "gpu" })).toEqual([expect.stringMatching(/^WORKER_LABELS: /)]);
});

test("DATA_SYNC has two values, and is rejected in a cluster", () => {
  expect(readConfig({ DATA_SYNC: "interval" }).dataSync).toBe("interval");
  for (const env of [{ DATA_SYNC: "always" }, { ...CLUSTER, DATA_SYNC: "commit" }]) {
    expect(problemsOf(env)).toEqual([expect.stringMatching(/^DATA_SYNC: /)]);
  }
});
