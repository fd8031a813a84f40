import { spawn } from "node:child_process";
import { hash, randomUUID } from "node:crypto";
import { readdir, readFile } from "node:fs/promises";
import { join } from "node:path";
import { createInterface } from "node:readline";
import { fileURLToPath } from "node:url";
import { parseArgs } from "node:util";
import { DECLARE_GONE } from "../../../server/cluster/membership/membership.ts";
import { nullIfMissing } from "../../../server/files/workspace/workspace-path.ts";
import { startBalancer } from "../balancer.ts";
import { type Launch, onMachine, type Role } from "../machine.ts";
import { queryOnce } from "../postgres.ts";
import { clientUrls, type Gateway, Replacement } from "./replacement.ts";

/*
 * Some gateways behind a balancer, which the conformance suite starts like one server. It takes PORT and DATA_DIR, and has one database
 * for each DATA_DIR. The suite signals the process group, so a kill or a shutdown hits them all. The next start runs a gateway on the
 * data folder of each that was killed, as their supervisors would.
 *
 * --postgres URL   the server on which the database is created
 * --bucket URL     runs a front and three workers that share only this bucket, instead of three gateways that share a folder
 * --takeover MS    TAKEOVER_TIME. It is long by default, because the suite starts so many gateways that one can stall for seconds
 * --replace FILE   replaces the gateways one by one, and appends a line for each to the file: its exit code, then its last output
 */

const GATEWAY = fileURLToPath(new URL("../../../server/test/fixtures/serve-with-parent.js", import.meta.url));
const ENCRYPTION_KEYS = `conformance:${Buffer.alloc(32, 7).toString("base64")}`;
/** Time for which a drained gateway still accepts the connections that the balancer has begun, in ms. */
const DRAIN_DELAY_MS = 1000;
/** Time for which a drain waits for turns, in ms. Checks leave some that never end. */
const DRAIN_MS = 20_000;
/** Number of characters of a gateway's output that a report of its failure has. */
const KEPT_OUTPUT = 2000;

const { values: options } = parseArgs({
  options: {
    postgres: { type: "string", default: "" },
    bucket: { type: "string" },
    replace: { type: "string" },
    takeover: { type: "string", default: "600000" },
  },
});
const { DATA_DIR: folder = "", PORT: port = "0" } = process.env;
const everyRole: readonly Role[] = options.bucket === undefined ? ["all", "all", "all"] : ["front", "worker", "worker", "worker"];
/** A check that limits the agents means those of the whole server, so only one gateway runs any. */
const roles: readonly Role[] = process.env["MAX_RUNNING_AGENTS"] === "1" ? ["front", "worker"] : everyRole;
/** Name of the database, and prefix in the bucket. */
const clusterName = `conformance_${hash("sha256", folder).slice(0, 16)}`;
const exits: Promise<number>[] = [];
let isEnding = false;

process.stdin.once("end", () => process.exit(1)).resume();
process.on("SIGTERM", async () => {
  isEnding = true;
  process.exit(Math.max(...(await Promise.all(exits))));
});

const databaseUrl = await openDatabase();
const serving = await startGateways();
const replacement = new Replacement(serving);
const balancer = await startBalancer({
  port: Number(port),
  targets: clientUrls(serving),
  targetsOf: replacement.targetsOf,
  keepsAddress: process.platform === "linux",
});
process.stdout.write(`Gateways at ${balancer.url}\n`);
if (options.replace !== undefined) await replacement.run(balancer, startUnlessEnding, options.replace);

async function openDatabase(): Promise<string> {
  const exists = (await queryOnce(options.postgres, "SELECT FROM pg_database WHERE datname = $1", [clusterName])).length > 0;
  if (!exists) await queryOnce(options.postgres, `CREATE DATABASE ${clusterName}`);
  return new URL(clusterName, options.postgres).href;
}

/** Starts a gateway for each of `roles`. */
async function startGateways(): Promise<Gateway[]> {
  const killed = (await disksOfKilled()).map((name) => startGateway(roleOf(name), name));
  // The first gateway creates the shared secrets.
  const unused = await Promise.all(killed.length > 0 ? killed : [startGateway(roles[0] as Role)]);
  const gateways = await Promise.all(
    roles.map((role) => {
      const index = unused.findIndex((gateway) => gateway.role === role);
      return index === -1 ? startGateway(role) : (unused.splice(index, 1)[0] as Gateway);
    }),
  );
  // Those that were being replaced.
  for (const { child } of unused) child.kill("SIGQUIT");
  return gateways;
}

/** Returns the role in the name of a disk. */
function roleOf(name: string): Role {
  return name.split("-")[0] as Role;
}

/** Returns the names of the disks of those gateways that have not left. */
async function disksOfKilled(): Promise<string[]> {
  const names = ((await readdir(folder).catch(nullIfMissing)) ?? []).filter((name) => roles.includes(roleOf(name)));
  if (names.length === 0) return [];
  const disks = new Map<string | undefined, string>();
  for (const name of names) disks.set((await readFile(join(folder, name, "data/gateway-id"), "utf8").catch(nullIfMissing))?.trim(), name);
  const found: string[] = [];
  for (const { id } of await queryOnce<{ id: string }>(databaseUrl, "SELECT gateway AS id FROM beats")) {
    const name = disks.get(id);
    if (name !== undefined) found.push(name);
    // It was killed while it joined. A takeover may take longer than the check.
    else await queryOnce(databaseUrl, DECLARE_GONE, [id, null, id]);
  }
  return found;
}

function launchOn(disk: string): Launch {
  if (options.bucket === undefined) {
    return { program: process.execPath, args: [GATEWAY], env: { DATA_DIR: join(disk, "data"), FILES_DIR: join(folder, "files") } };
  }
  const launch = onMachine(disk, [process.execPath, GATEWAY]);
  return { ...launch, env: { ...launch.env, OBJECTS_URL: options.bucket.replace("?", `/${clusterName}?`), ENCRYPTION_KEYS } };
}

async function startGateway(role: Role, diskName = `${role}-${randomUUID().slice(0, 8)}`): Promise<Gateway> {
  const launch = launchOn(join(folder, diskName));
  const cluster = {
    DATABASE_URL: databaseUrl,
    GATEWAY_ROLE: role,
    PEER_KEY: "conformance-".repeat(3),
    DRAIN_DELAY: String(DRAIN_DELAY_MS),
    DRAIN_TIME: String(DRAIN_MS),
    TAKEOVER_TIME: options.takeover,
  };
  const env = { ...process.env, ...cluster, ...launch.env, PORT: "0" };
  const child = spawn(launch.program, launch.args, { env, stdio: "pipe" });
  let output = "";
  for (const stream of [child.stdout, child.stderr]) stream.on("data", (chunk) => (output = `${output}${chunk}`.slice(-KEPT_OUTPUT)));
  const lastOutput = () => `${child.signalCode ?? ""} ${output}`.replaceAll("\n", " ");
  // The suite's SIGTERM also hits a gateway that starts, and has no handler yet, or one that drains, for which it is the second signal.
  const isCutShort = () => isEnding && (child.signalCode === "SIGTERM" || (child.killed && child.exitCode === 1));
  const exited = new Promise<number>((resolve) => child.once("exit", (code) => resolve(isCutShort() ? 0 : (code ?? 1))));
  exits.push(exited);
  const url = await new Promise<string>((resolve, reject) => {
    void exited.then((code) => reject(new Error(`A gateway exited with the code ${code}: ${lastOutput()}`)));
    createInterface({ input: child.stdout }).on("line", (line) => {
      const address = /http:\/\/127\.0\.0\.1:\d+/.exec(line)?.[0];
      // Lines of the log may name other servers.
      if (address !== undefined && !line.startsWith("{")) resolve(address);
    });
  });
  // It responds only once it serves.
  await fetch(`${url}/ready`).then((response) => response.arrayBuffer());
  return { url, role, child, exited, lastOutput };
}

async function startUnlessEnding(role: Role): Promise<Gateway | null> {
  return isEnding ? null : startGateway(role).catch((error: unknown) => (isEnding ? null : Promise.reject(error)));
}
