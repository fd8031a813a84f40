import { setFlagsFromString } from "node:v8";
import { LIMITS } from "../generated/concordance/limits.ts";
import { writeProblemOf } from "../packages/event-log/folder-access.ts";
import { type App, startApp } from "./app.ts";
import { HELP } from "./command/help.ts";
import { type NodeOptions, OptionsError, readOptions } from "./config/options.ts";
import { isDiskFull } from "./errors.ts";
import { createLogger, type Logger } from "./observability/logger.ts";
import { waitForDiskSpace } from "./startup/disk-space.ts";
import { Installation } from "./startup/installation.ts";
import { StartupError } from "./startup/open-node.ts";

/** Codes of file and socket errors that the operator can fix. Their message is sufficient. */
const OPERATOR_ERROR_CODES = ["in_use", "missing", "damaged", "format", "EADDRINUSE", "EADDRNOTAVAIL", "EACCES", "ENOTFOUND"];
const EXIT_FAILURE = 1;
/** Usage error, as in sysexits.h. */
const EXIT_USAGE = 64;
/** Time before the shutdown deadline at which the process exits in any case, in ms. */
const SHUTDOWN_MARGIN_MS = 500;

/** Runs a node until a signal shuts it down. */
export async function serve(args: readonly string[]): Promise<void> {
  if (args.includes("--help") || args.includes("-h")) {
    process.stdout.write(HELP);
    return;
  }
  // The environment has keys, and somebody may send a diagnostic report on.
  process.report.excludeEnv = true;
  const options = optionsOrExit(args);
  const logger = createLogger(options.logLevel, options.nodeId);
  const installation = new Installation();
  const stopped = new AbortController();
  let starting = startOrExit(options, logger, stopped.signal);
  shutDownOnSignal(
    async () => {
      stopped.abort();
      await (await starting).close();
    },
    options,
    logger,
  );
  await starting;
  // From now on, collect garbage before the heap has grown by a third. It would otherwise double, and marking is fast, because
  // records are outside.
  setFlagsFromString("--heap-growing-percent=30");
  const scheme = options.tls === null ? "http" : "https";
  for (;;) {
    const app = await starting;
    process.stdout.write(`Concordance node ${app.nodeId} listens on ${scheme}://${app.address} (cluster ${app.cluster})\n`);
    if (!isDiskFull(await app.writeFailure)) return;
    logger.warn("disk is full, the node continues when there is room");
    await waitForDiskSpace(options.dataDir, stopped.signal);
    if (stopped.signal.aborted) return;
    logger.info("disk has space again, restarting the node");
    await app.close();
    if (installation.isReplaced()) {
      process.stderr.write("Another version was installed while the node was running. Start the node again.\n");
      process.exit(EXIT_FAILURE);
    }
    const port = Number(app.address.slice(app.address.lastIndexOf(":") + 1));
    starting = startOrExit({ ...options, port }, logger, stopped.signal);
  }
}

async function startOrExit(options: NodeOptions, logger: Logger, stopped: AbortSignal): Promise<App> {
  try {
    return await startApp(options, logger, stopped);
  } catch (error) {
    if (error === stopped.reason) return process.exit(0);
    const problem = writeProblemOf(options.dataDir);
    if (problem !== null) process.stderr.write(`${problem} Let the node's user write there, or name another folder with --data-dir.\n`);
    else if (error instanceof StartupError || OPERATOR_ERROR_CODES.includes((error as { code?: string }).code ?? ""))
      process.stderr.write(`${(error as Error).message}\n`);
    else if (isDiskFull(error as Error))
      process.stderr.write(`The disk of ${options.dataDir} is full. Make room, then start the node again.\n`);
    else logger.fatal({ error }, "startup failed");
    return process.exit(EXIT_FAILURE);
  }
}

function optionsOrExit(args: readonly string[]): NodeOptions {
  try {
    return readOptions(args, process.env);
  } catch (error) {
    if (!(error instanceof OptionsError)) throw error;
    process.stderr.write(`${error.message}\nSee: diminuendo concordance --help\n`);
    process.exit(EXIT_USAGE);
  }
}

function shutDownOnSignal(close: () => Promise<void>, { untilStdinEnds }: NodeOptions, logger: Logger): void {
  let ending = false;
  const end = async (cause: NodeJS.Signals | "end of standard input") => {
    if (ending) return;
    ending = true;
    logger.info({ cause }, "shutting down");
    setTimeout(() => {
      logger.warn("shutdown timed out");
      process.exit(0);
    }, LIMITS.shutdown - SHUTDOWN_MARGIN_MS).unref();
    await close().catch((error: unknown) => logger.error({ error }, "shutdown failed"));
    process.exit(0);
  };
  const onSignal = (signal: NodeJS.Signals) => {
    // A second signal forces an immediate exit.
    if (ending) process.exit(EXIT_FAILURE);
    void end(signal);
  };
  process.on("SIGTERM", onSignal);
  process.on("SIGINT", onSignal);
  if (!untilStdinEnds) return;
  const onEnd = () => void end("end of standard input");
  // If the parent process was killed, the pipe may fail instead of ending.
  process.stdin.once("end", onEnd).once("error", onEnd).resume();
}
