import { existsSync, writeSync } from "node:fs";
import { resolve } from "node:path";
import { pathToFileURL } from "node:url";
import { inspect } from "node:util";
import { readConfig, withoutLineEnds } from "../../core/config/environment.ts";
import { valueOrDefault } from "../../core/config/variables.ts";
import { findHeldSockets } from "../handover/held-sockets.ts";
import { entriesOf, installationOf, linkedVersion, nodeOf, OWN_ROOT, originalOf } from "./installation.ts";
import { replaceProcess } from "./replace-process.ts";
import { readTrial, writeTrial } from "./trial-state.ts";

/** Time in which a new version has to start after its migrations, in ms. */
const START_MS = 60_000;
/** Variable with the root of a version that has failed in this process. A full disk may not take that record. */
const FAILED = "DIMINUENDO_FAILED_VERSION";
const INSTALLATION = installationOf(OWN_ROOT);

/**
 * Starts a version that `diminuendo upgrade` has added. Its first start is a trial: if the process exits or is killed before `commit`,
 * the data is put back and the previous version runs. The command has no part in this, because it may have been interrupted.
 *
 * @param serve has to call `commit` before it accepts anything from clients or agents
 */
export async function startAddedVersion(serve: (commit?: () => Promise<void>) => Promise<void>): Promise<void> {
  const env = withoutLineEnds(process.env);
  const dataDir = resolve(valueOrDefault(env, "DATA_DIR"));
  const state = await readTrial(dataDir, OWN_ROOT);
  const linked = linkedVersion(INSTALLATION, "fallback");
  const isNew = state !== "started" && linked !== OWN_ROOT && linkedVersion(INSTALLATION, "current") === OWN_ROOT;
  const fallback = isNew ? linked : null;
  // A repeated command must not end the start.
  process.on("SIGUSR2", () => undefined);
  if (fallback !== null && (state !== null || env[FAILED] === OWN_ROOT)) {
    if (state === "trying") await (await import("./trial-data.ts")).undoTrial(dataDir, OWN_ROOT);
    return runPrevious(fallback);
  }
  if (process.execPath !== nodeOf(OWN_ROOT)) replaceProcess(entriesOf(OWN_ROOT).gateway, nodeOf(OWN_ROOT));
  if (fallback === null) return serve();

  const fail = () => {
    process.env[FAILED] = OWN_ROOT;
    replaceProcess(entriesOf(INSTALLATION).gateway);
  };
  // Node.js prints an uncaught error only after the listeners of `exit`.
  const print = (error: Error) => writeSync(process.stderr.fd, `${inspect(error)}\n`);
  process.on("exit", fail).on("uncaughtExceptionMonitor", print);
  const config = readConfig(process.env);
  // The holder waits for as long as this connection is open.
  await findHeldSockets(config);
  const { beginTrial, removeCopy } = await import("./trial-data.ts");
  // The previous version can use the migrated database of a cluster.
  if (config.cluster === null) await beginTrial(dataDir, OWN_ROOT);
  const timeout = setTimeout(() => {
    throw new Error(`The new version has not started within ${START_MS / 1000} seconds.`);
  }, START_MS);
  await serve(async () => {
    await writeTrial(dataDir, OWN_ROOT, "started");
    clearTimeout(timeout);
    process.off("exit", fail).off("uncaughtExceptionMonitor", print);
    await removeCopy(dataDir);
  });
}

/** Runs the previous version as if the installation's entry file had started it, which it then uses for its next restart. */
async function runPrevious(root: string): Promise<void> {
  const entry = entriesOf(INSTALLATION).gateway;
  if (process.execPath !== nodeOf(root)) replaceProcess(entry, nodeOf(root));
  process.stderr.write("The new version of Diminuendo has not started. Starting the previous one.\n");
  process.argv[1] = entry;
  const { gateway } = entriesOf(root);
  await import(pathToFileURL(existsSync(originalOf(gateway)) ? originalOf(gateway) : gateway).href);
}
