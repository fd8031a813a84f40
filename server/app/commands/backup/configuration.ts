import { spawn } from "node:child_process";
import { once } from "node:events";
import { closeSync, existsSync, openSync } from "node:fs";
import { copyFile, mkdir, open, rm, stat } from "node:fs/promises";
import { join } from "node:path";
import { text } from "node:stream/consumers";
import { setTimeout as delay } from "node:timers/promises";
import { namesIn, nullIfAbsent } from "../../../core/util/files.ts";
import { COMMANDS, NODE_ID } from "../../../features/settings/concordance-store/own-concordance.ts";
import { CommandFailure } from "../command-failure.ts";

/** The embedded node announces its real address when it starts. */
const NODE = ["--node-id", NODE_ID, "--listen", "127.0.0.1:4100"];
const [MARK, STATE, STATE_LOG] = ["raft.mark", "state.db", "state.db-wal"];
/** Size of the header of SQLite's log, which changes when the log begins again. */
const LOG_HEADER_BYTES = 32;
/** Number of copies that may fail because the node has changed its files, and of those that Concordance may reject. */
const ATTEMPTS = { changed: 100, rejected: 3 };
const PAUSE_MS = 100;

/**
 * Makes a backup of the embedded Concordance, which may be running, stopped or starting. Its files are copied as a crash would leave
 * them, and Concordance then verifies the copy and applies its log.
 *
 * @returns a file for `concordance restore`; null if the folder has no node
 */
export async function backUpConfiguration(folder: string, scratch: string, signal: AbortSignal): Promise<string | null> {
  if (!existsSync(join(folder, MARK)) && !existsSync(join(folder, STATE))) return null;
  const [copy, dump, loaded] = [join(scratch, "node"), join(scratch, "dump"), join(scratch, "loaded")];
  for (let attempt = 1; ; attempt++) {
    await copyNode(folder, copy, signal);
    try {
      await concordance(["dump", "--data-dir", copy], signal, { output: dump });
      break;
    } catch (error) {
      if (attempt === ATTEMPTS.rejected) throw error;
      await delay(PAUSE_MS, undefined, { signal });
    }
  }
  await concordance(["load", "--data-dir", loaded, ...NODE], signal, { input: dump });
  return join(loaded, STATE);
}

/** Creates the folder of the embedded Concordance. No revision of the earlier store is valid in it. */
export function restoreConfiguration(file: string, folder: string, signal: AbortSignal): Promise<void> {
  return concordance(["restore", file, "--data-dir", folder, ...NODE], signal);
}

/** Copies the files of a node during a time in which it only appends to them. */
async function copyNode(folder: string, copy: string, signal: AbortSignal): Promise<void> {
  for (let attempt = 1; attempt <= ATTEMPTS.changed; attempt++) {
    await rm(copy, { recursive: true, force: true });
    await mkdir(copy);
    const before = await readNodeLayout(folder);
    // The log comes last, because it must not end before the mark or the state.
    for (const name of [MARK, STATE, STATE_LOG, ...before.logs]) await copyFile(join(folder, name), join(copy, name)).catch(nullIfAbsent);
    if (JSON.stringify(await readNodeLayout(folder)) === JSON.stringify(before)) return;
    await delay(PAUSE_MS, undefined, { signal });
  }
  throw new CommandFailure("The configuration changes too fast to be copied. Try again later.");
}

/** Returns what changes when a node does more than to append. */
async function readNodeLayout(folder: string): Promise<{ logs: string[]; state: string; header: string }> {
  const logs = (await namesIn(folder)).filter((name) => /^raft(-.*\.wal|\.db(-wal)?)$/.test(name)).sort();
  const state = await stat(join(folder, STATE), { bigint: true }).catch(nullIfAbsent);
  const log = await open(join(folder, STATE_LOG)).catch(nullIfAbsent);
  const header = await log?.read(Buffer.alloc(LOG_HEADER_BYTES)).finally(() => log.close());
  return { logs, state: `${state?.ino} ${state?.size} ${state?.mtimeNs}`, header: header?.buffer.toString("hex") ?? "" };
}

/** Runs a command of Concordance. @param files for its standard input and output */
async function concordance(args: readonly string[], signal: AbortSignal, files: { input?: string; output?: string } = {}): Promise<void> {
  signal.throwIfAborted();
  const { PATH, HOME, TMPDIR, NODE_COMPILE_CACHE } = process.env;
  const stdio = [files.input ? openSync(files.input, "r") : "ignore", files.output ? openSync(files.output, "w") : "ignore"] as const;
  const child = spawn(process.execPath, [COMMANDS, ...args], {
    env: { PATH, HOME, TMPDIR, NODE_COMPILE_CACHE },
    stdio: [...stdio, "pipe"],
  });
  for (const file of stdio) if (file !== "ignore") closeSync(file);
  const kill = () => child.kill("SIGKILL");
  signal.addEventListener("abort", kill);
  const [message, [code]] = await Promise.all([child.stderr === null ? "" : text(child.stderr), once(child, "exit")]);
  signal.removeEventListener("abort", kill);
  signal.throwIfAborted();
  if (code !== 0) throw new CommandFailure(`The configuration cannot be copied. ${message.trim().split("\n")[0]}`);
}
