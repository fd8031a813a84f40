import { spawn } from "node:child_process";
import { createHash, randomUUID } from "node:crypto";
import { readdir, readFile } from "node:fs/promises";
import { join } from "node:path";
import { createInterface } from "node:readline";
import { fileURLToPath } from "node:url";
import { parseArgs } from "node:util";
import { DECLARE_GONE } from "../../../server/cluster/membership/membership.ts";
import { nullIfMissing } from "../../../server/files/workspace/workspace-path.ts";
import { startBalancer } from "../balancer.ts";
import { queryOnce } from "../postgres.ts";
import { type Gateway, Replacement } from "./replacement.ts";

/*
 * Three gateways behind a balancer, which the conformance suite starts like one server. It takes PORT and DATA_DIR, and has one database
 * for each DATA_DIR. The suite signals the process group, so a kill or a shutdown hits all three. The next start runs a gateway on the
 * data folder of each that was killed, as their supervisors would.
 *
 * --postgres URL   the server on which the database is created
 * --takeover MS    TAKEOVER_TIME, if not the default
 * --replace FILE   replaces the gateways one by one, and appends a line for each to the file: its exit code, then its last output
 */

const GATEWAY = fileURLToPath(new URL("../../../server/test/fixtures/serve-with-parent.js", import.meta.url));
const GATEWAYS = 3;
/** Prefix of the names of data folders. */
const DATA_PREFIX = "g-";
/** Time for which a drained gateway still accepts the connections that the balancer has begun, in ms. */
const DRAIN_DELAY_MS = 1000;
/** Time for which a drain waits for turns, in ms. Checks leave some that never end. */
const DRAIN_MS = 20_000;
/** Number of characters of a gateway's output that a report of its failure has. */
const KEPT_OUTPUT = 2000;

const { values: options } = parseArgs({
  options: { postgres: { type: "string", default: "" }, replace: { type: "string" }, takeover: { type: "string" } },
});
const { DATA_DIR: folder = "", PORT: port = "0" } = process.env;
const exits: Promise<number>[] = [];
let isEnding = false;

process.stdin.once("end", () => process.exit(1)).resume();
process.on("SIGTERM", async () => {
  isEnding = true;
  process.exit(Math.max(...(await Promise.all(exits))));
});

const databaseUrl = await openDatabase();
const killed = await foldersOfKilled();
// The first gateway creates the shared secrets.
const serving = await Promise.all(killed.length > 0 ? killed.map((dataDir) => startGateway(dataDir)) : [startGateway()]);
serving.push(...(await Promise.all(Array.from({ length: Math.max(GATEWAYS - serving.length, 0) }, () => startGateway()))));
// Those that were being replaced.
for (const { child } of serving.splice(GATEWAYS)) child.kill("SIGQUIT");
const replacement = new Replacement(serving);
const balancer = await startBalancer({
  port: Number(port),
  targets: serving.map(({ url }) => url),
  targetsOf: replacement.targetsOf,
  keepsAddress: process.platform === "linux",
});
process.stdout.write(`Three gateways at ${balancer.url}\n`);
if (options.replace !== undefined) await replacement.run(balancer, startUnlessEnding, options.replace);

async function openDatabase(): Promise<string> {
  const name = `conformance_${createHash("sha256").update(folder).digest("hex").slice(0, 16)}`;
  const exists = (await queryOnce(options.postgres, "SELECT FROM pg_database WHERE datname = $1", [name])).length > 0;
  if (!exists) await queryOnce(options.postgres, `CREATE DATABASE ${name}`);
  return new URL(name, options.postgres).href;
}

/** Returns the data folders of the gateways that have not left. */
async function foldersOfKilled(): Promise<string[]> {
  const names = ((await readdir(folder).catch(nullIfMissing)) ?? []).filter((name) => name.startsWith(DATA_PREFIX));
  if (names.length === 0) return [];
  const folders = new Map<string | undefined, string>();
  for (const name of names) folders.set((await readFile(join(folder, name, "gateway-id"), "utf8").catch(nullIfMissing))?.trim(), name);
  const found: string[] = [];
  for (const { id } of await queryOnce<{ id: string }>(databaseUrl, "SELECT gateway AS id FROM beats")) {
    const name = folders.get(id);
    if (name !== undefined) found.push(join(folder, name));
    // It was killed while it joined. A takeover may take longer than the check.
    else await queryOnce(databaseUrl, DECLARE_GONE, [id, null, id]);
  }
  return found;
}

async function startGateway(dataDir = join(folder, `${DATA_PREFIX}${randomUUID().slice(0, 8)}`)): Promise<Gateway> {
  const cluster = {
    DATABASE_URL: databaseUrl,
    FILES_DIR: join(folder, "files"),
    PEER_KEY: "conformance-".repeat(3),
    DRAIN_DELAY: String(DRAIN_DELAY_MS),
    DRAIN_TIME: String(DRAIN_MS),
    ...(options.takeover === undefined ? {} : { TAKEOVER_TIME: options.takeover }),
  };
  const env = { ...process.env, ...cluster, PORT: "0", DATA_DIR: dataDir };
  const child = spawn(process.execPath, [GATEWAY], { env, stdio: "pipe" });
  let output = "";
  for (const stream of [child.stdout, child.stderr]) stream.on("data", (chunk) => (output = `${output}${chunk}`.slice(-KEPT_OUTPUT)));
  const lastOutput = () => `${child.signalCode ?? ""} ${output}`.replaceAll("\n", " ");
  const exited = new Promise<number>((resolve) => child.once("exit", (code) => resolve(code ?? 1)));
  exits.push(exited);
  const url = await new Promise<string>((resolve, reject) => {
    void exited.then((code) => reject(new Error(`A gateway exited with the code ${code}: ${lastOutput()}`)));
    createInterface({ input: child.stdout }).on("line", (line) => {
      const address = /http:\/\/127\.0\.0\.1:\d+/.exec(line)?.[0];
      // Lines of the log may name other servers.
      if (address !== undefined && !line.startsWith("{")) resolve(address);
    });
  });
  // It answers only once it serves.
  await fetch(`${url}/ready`).then((response) => response.arrayBuffer());
  return { url, child, exited, lastOutput };
}

async function startUnlessEnding(): Promise<Gateway | null> {
  return isEnding ? null : startGateway().catch((error: unknown) => (isEnding ? null : Promise.reject(error)));
}
