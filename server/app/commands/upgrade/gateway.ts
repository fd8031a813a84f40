import { execFile, spawn } from "node:child_process";
import { chown, lstat, mkdtemp } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { setTimeout as delay } from "node:timers/promises";
import type { Readiness } from "../../../../generated/gateway/types.ts";
import { directFetch } from "../../../../packages/network/fetch.ts";
import { processRow } from "../../../agents/process/process-table.ts";
import { KEEPS_RUNNING, readProcess } from "../../gateway-process.ts";
import { entriesOf, nodeOf } from "../../versions/installation.ts";
import { CommandFailure, expectWritable } from "../command-failure.ts";

/** The running gateway, as an upgrade uses it. */
export interface Gateway {
  readonly dataDir: string;
  /** Starts a version with empty data on another port, until it is ready. @throws CommandFailure */
  check(root: string): Promise<void>;
  /** Returns null when it is back, or the reason why it has rejected the restart. @throws CommandFailure if neither is known */
  restart(root: string): Promise<string | null>;
}

interface User {
  readonly uid?: number;
  readonly gid?: number;
}

/** Time in which a gateway has to become ready, in ms. */
const READY_MS = 120_000;
const PAUSE_MS = 100;

/**
 * Finds the gateway of a data folder. Everything that writes to the folder or sends a signal runs as the gateway's user: root would leave
 * files that the gateway cannot open, and must not trust a process ID that another user has written.
 */
export async function findGateway(dataDir: string): Promise<Gateway> {
  expectWritable(dataDir);
  const pid = Number.parseInt((await readProcess(dataDir)) ?? "", 10);
  if (!(pid > 0) || (await processRow(pid)) === null) {
    throw new CommandFailure("No gateway runs on this data folder. Name its folder with --data-dir, or start it first.");
  }
  const { uid, gid } = await lstat(join(dataDir, "process"));
  const user: User = uid === process.getuid?.() ? {} : { uid, gid };
  return { dataDir, check: (root) => check(root, user), restart: (root) => restart(root, user, dataDir) };
}

function restart(root: string, user: User, dataDir: string): Promise<string | null> {
  return new Promise((resolve, reject) => {
    execFile(nodeOf(root), [entriesOf(root).command, "restart"], { ...user, cwd: "/", env: { DATA_DIR: dataDir } }, (error, _, stderr) => {
      if (error === null || stderr.includes(KEEPS_RUNNING)) resolve(error && stderr.replace(KEEPS_RUNNING, "").trim());
      else reject(new CommandFailure(`${stderr}The upgrade is unfinished. When the gateway runs, repeat this command.`));
    });
  });
}

async function check(root: string, user: User): Promise<void> {
  const folder = await mkdtemp(join(tmpdir(), "diminuendo-check-"));
  await chown(folder, user.uid ?? -1, user.gid ?? -1);
  const settings = { NODE_ENV: "production", HOST: "127.0.0.1", PORT: "0", PUBLIC_URL: "http://localhost", LOG_LEVEL: "error" };
  // The end of its input stops it, also if this command is killed.
  const script = "process.stdin.on('end', () => process.kill(process.pid)).resume(); import(process.argv[1])";
  const child = spawn(nodeOf(root), ["-e", script, entriesOf(root).gateway], {
    ...user,
    cwd: folder,
    env: { ...settings, PATH: process.env["PATH"], HOME: folder, DATA_DIR: join(folder, "data") },
  });
  let output = "";
  const collect = (text: unknown) => {
    output += String(text);
  };
  for (const stream of [child.stdout, child.stderr]) stream.on("data", collect);
  const closed = new Promise<true>((resolve) => child.on("error", collect).on("close", () => resolve(true)));
  const isUp = await becomesReady(() => /listens on (\S+)\s/.exec(output)?.[1], closed);
  child.kill(isUp ? "SIGTERM" : "SIGKILL");
  await closed;
  await new Promise((done) => execFile("/bin/rm", ["-rf", folder], { ...user, cwd: "/", env: {} }, done));
  if (!isUp) throw new CommandFailure(`The new version does not start:\n${output.trim()}`);
}

/**
 * Returns whether a gateway responds in time, with all of its checks passing.
 *
 * @param address returns its URL; undefined while that is unknown
 * @param exited resolves if its process ends
 */
export async function becomesReady(address: () => string | undefined, exited = new Promise<true>(() => undefined)): Promise<boolean> {
  const signal = AbortSignal.timeout(READY_MS);
  const isReady = async (url: string) => {
    const response = await directFetch(`${url}/ready`, { signal });
    return ((await response.json()) as Readiness).checks.every(({ status }) => status === "ok");
  };
  do {
    const url = address();
    // Another program may respond at the port.
    if (url !== undefined && (await isReady(url).catch(() => false))) return true;
  } while (!signal.aborted && !(await Promise.race([exited, delay(PAUSE_MS, false)])));
  return false;
}
