import { spawn } from "node:child_process";
import { mkdir, open, readFile } from "node:fs/promises";
import { type AddressInfo, createServer } from "node:net";
import { join } from "node:path";
import { setTimeout as delay } from "node:timers/promises";
import { fileURLToPath } from "node:url";
import { StorageError } from "../../../../packages/event-log/storage-error.ts";
import { isFolderLocked, lockFolder } from "../../../core/storage/data-folder/folder-lock.ts";
import { forgetProcess, type RecordedGateway, readEarlierGateway, readGateway } from "../../gateway-process.ts";
import { CommandFailure } from "../operator/command-failure.ts";
import { gatewayEnvironment } from "./gateway-environment.ts";

const GATEWAY = fileURLToPath(new URL("../../../main.ts", import.meta.url));
const DEFAULT_PORT = 8080;
/** Time in which a gateway has to start, in ms. */
const TIMEOUT_MS = 60_000;
const PAUSE_MS = 50;
const SHOWN_LOG_LINES = 10;

/**
 * Returns the gateway of a data folder, and starts it in the background if none runs. The lock of the folder decides whether one runs, so
 * that a stale record or another program on the port is never taken for it.
 *
 * @throws CommandFailure
 */
export async function ensureGateway(dataDir: string): Promise<RecordedGateway & { isNew: boolean }> {
  await mkdir(dataDir, { recursive: true, mode: 0o700 });
  const release = await waitFor(async () => lockUnlessTaken(join(dataDir, "launcher")), "Another command is still starting the gateway.");
  try {
    const isNew = !isFolderLocked(dataDir);
    const check = isNew ? await start(dataDir) : null;
    const read = async () => {
      await check?.();
      return readGateway(dataDir);
    };
    return { ...(await waitFor(read, `The gateway has not started. See ${logPath(dataDir)}.`)), isNew };
  } finally {
    release();
  }
}

/** Returns a function that throws if the gateway has exited. */
async function start(dataDir: string): Promise<() => Promise<void>> {
  const earlier = await readEarlierGateway(dataDir);
  const wanted = Number(process.env["DIMINUENDO_PORT"] || (earlier && new URL(earlier.url).port) || DEFAULT_PORT);
  const env = { ...(await gatewayEnvironment(process.env, dataDir)), PORT: String((await freePort(wanted)) ?? (await freePort(0))) };
  await forgetProcess(dataDir);
  const log = await open(logPath(dataDir), "w", 0o600);
  const child = spawn(process.execPath, [GATEWAY], { cwd: dataDir, env, detached: true, stdio: ["ignore", log.fd, log.fd] });
  child.unref();
  await log.close();
  return async () => {
    if (child.exitCode === null && child.signalCode === null) return;
    const lines = (await readFile(logPath(dataDir), "utf8")).trimEnd().split("\n").slice(-SHOWN_LOG_LINES);
    throw new CommandFailure(`The gateway has exited. End of ${logPath(dataDir)}:\n${lines.join("\n")}`);
  };
}

function logPath(dataDir: string): string {
  return join(dataDir, "gateway.log");
}

/** Returns null if the port is in use. For 0, returns any free port. */
function freePort(port: number): Promise<number | null> {
  if (!Number.isInteger(port) || port < 0 || port > 65_535) throw new CommandFailure("DIMINUENDO_PORT must be a number from 0 to 65535.");
  return new Promise((resolve) => {
    const server = createServer().once("error", () => resolve(null));
    server.listen(port, "127.0.0.1", () => {
      const found = (server.address() as AddressInfo).port;
      server.close(() => resolve(found));
    });
  });
}

function lockUnlessTaken(folder: string): (() => void) | null {
  try {
    return lockFolder(folder);
  } catch (error) {
    if (error instanceof StorageError) return null;
    throw error;
  }
}

/** Calls a function until it returns a value. @throws CommandFailure with the message if that takes too long */
export async function waitFor<Value>(read: () => Promise<Value | null>, message: string): Promise<Value> {
  for (const deadline = performance.now() + TIMEOUT_MS; performance.now() < deadline; await delay(PAUSE_MS)) {
    const value = await read();
    if (value !== null) return value;
  }
  throw new CommandFailure(message);
}
