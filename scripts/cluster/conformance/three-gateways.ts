import { type ChildProcess, spawn } from "node:child_process";
import { createHash, randomUUID } from "node:crypto";
import { appendFile } from "node:fs/promises";
import { join } from "node:path";
import { createInterface } from "node:readline";
import { setTimeout as delay } from "node:timers/promises";
import { fileURLToPath } from "node:url";
import { parseArgs } from "node:util";
import { DECLARE_GONE } from "../../../server/cluster/membership/statements.ts";
import { startBalancer } from "../balancer.ts";
import { queryOnce } from "../postgres.ts";

/*
 * Three gateways behind a balancer, which the conformance suite starts like one server. It takes PORT and DATA_DIR, and has one database
 * for each DATA_DIR. The suite signals the process group, so a kill or a shutdown hits all three.
 *
 * --postgres URL   the server on which the database is created
 * --replace FILE   replaces the gateways one by one, and appends a line for each to the file: its exit code, then its last output
 */

const GATEWAY = fileURLToPath(new URL("../../../server/testing/serve-with-parent.js", import.meta.url));
const GATEWAYS = 3;
/** Time between the start of a gateway and the next replacement, in ms. */
const REPLACE_MS = 10_000;
/** Time from the last connection of a gateway to its drain, in ms. A drain ends idle agents, whose events no running check expects. */
const LINGER_MS = 10_000;
/** Maximum number of gateways that wait for their last connections. */
const RETIRING = 4;
/** Number of characters of a gateway's output that a report of its failure has. */
const KEPT_OUTPUT = 2000;

interface Gateway {
  readonly url: string;
  readonly child: ChildProcess;
  readonly exited: Promise<number>;
  /** Returns its signal, if one has ended it, and the end of its log, in one line. */
  lastOutput(): string;
}

const { values: options } = parseArgs({ options: { postgres: { type: "string", default: "" }, replace: { type: "string" } } });
const { DATA_DIR: folder = "", PORT: port = "0" } = process.env;
const exits: Promise<number>[] = [];
let isEnding = false;

process.stdin.once("end", () => process.exit(1)).resume();
process.on("SIGTERM", async () => {
  isEnding = true;
  process.exit(Math.max(...(await Promise.all(exits))));
});

const databaseUrl = await openDatabase();
// The first gateway creates the shared secrets.
const serving = [await startGateway()];
serving.push(...(await Promise.all(Array.from({ length: GATEWAYS - 1 }, startGateway))));
const balancer = await startBalancer({
  port: Number(port),
  targets: serving.map(({ url }) => url),
  keepsAddress: process.platform === "linux",
});
process.stdout.write(`Three gateways at ${balancer.url}\n`);
if (options.replace !== undefined) await replaceForEver(options.replace);

async function openDatabase(): Promise<string> {
  const name = `conformance_${createHash("sha256").update(folder).digest("hex").slice(0, 16)}`;
  const url = new URL(name, options.postgres).href;
  if ((await queryOnce(options.postgres, "SELECT FROM pg_database WHERE datname = $1", [name])).length === 0) {
    await queryOnce(options.postgres, `CREATE DATABASE ${name}`);
  } else {
    // The suite has killed them. Waiting for a takeover would need a TAKEOVER_TIME that a busy machine exceeds.
    for (const { id } of await queryOnce<{ id: string }>(url, "SELECT id FROM gateways WHERE NOT gone")) {
      await queryOnce(url, DECLARE_GONE, [id, null, id]);
    }
  }
  return url;
}

async function startGateway(): Promise<Gateway> {
  const cluster = {
    DATABASE_URL: databaseUrl,
    FILES_DIR: join(folder, "files"),
    PEER_KEY: "conformance-".repeat(3),
    TAKEOVER_TIME: "600000",
  };
  const env = { ...process.env, ...cluster, DRAIN_DELAY: "0", PORT: "0", DATA_DIR: join(folder, randomUUID()) };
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

/** Replaces the oldest gateway again and again, as a rolling upgrade does: the balancer lets its connections end, then it drains. */
async function replaceForEver(report: string): Promise<void> {
  const retiring = new Set<Promise<unknown>>();
  for (await delay(REPLACE_MS); !isEnding; await delay(REPLACE_MS)) {
    if (retiring.size >= RETIRING) continue;
    const next = await startGateway().catch((error: unknown) => (isEnding ? null : Promise.reject(error)));
    if (next === null) return;
    balancer.add(next.url);
    serving.push(next);
    const { url, child, exited, lastOutput } = serving.shift() as Gateway;
    const retired = balancer
      .remove(url)
      .then(() => delay(LINGER_MS))
      .then(() => child.kill("SIGQUIT"))
      .then(async () => appendFile(report, `${await exited} ${lastOutput()}\n`))
      .finally(() => retiring.delete(retired));
    retiring.add(retired);
  }
}
