import { LIMITS } from "../../generated/gateway/limits.ts";
import { AgentCatalogue } from "../agents/catalogue.ts";
import type { Podium } from "../agents/podium/podium.ts";
import type { Config } from "../core/config/environment.ts";
import { createLogger, type Logger, standardOutputAnd } from "../core/observability/logger.ts";
import { Metrics } from "../core/observability/metrics.ts";
import type { Telemetry } from "../core/observability/otlp.ts";
import { NO_TRACING } from "../core/observability/tracing.ts";
import { Layout } from "../core/storage/data-folder/layout.ts";
import { missingDatabases } from "../core/storage/data-folder/missing-databases.ts";
import { ALONE, type Gateways } from "../core/util/gateways.ts";
import { ownVersion } from "../core/util/own-version.ts";
import type { SmallFiles } from "../core/util/small-files.ts";
import type { BuiltinIdentity } from "../identity/builtin/builtin-identity.ts";
import { devVerifier, type TokenVerifier } from "../identity/people/auth/authenticator.ts";
import { type App, startApp } from "./app.ts";
import { bundleAuthorities } from "./authority-bundle.ts";
import { type Bootstrap, EXIT_CONFIG, EXIT_FAILURE, orExit } from "./bootstrap.ts";
import { configuredAgents, configuredRooms } from "./configured-files.ts";
import { joinCluster } from "./core.ts";
import { type DrainReport, isLossAccepted, writeDrainReport } from "./drain-report.ts";
import { readProcess, recordProcess, recordRejectedRestart } from "./gateway-process.ts";
import { HANDS_OVER, supportsHandover } from "./handover/channel.ts";
import { prepareHolder } from "./handover/start-holder.ts";
import { checkSandboxSettings, checkSandboxSupport, prepareCgroups } from "./sandbox-setup.ts";
import { entriesOf, installationOf, OWN_ROOT } from "./versions/installation.ts";
import { EXIT_RESTART, replaceProcess } from "./versions/replace-process.ts";

/** Time before the end of `shutdownTime` at which the process exits even if the shutdown is not complete, in ms. */
const SHUTDOWN_MARGIN_MS = 500;
/** Time for which a restart lets running requests end, in ms. New ones wait meanwhile. */
const REQUESTS_MS = 5000;
const INSTALLATION = installationOf(OWN_ROOT);
/** Time limit of `check-config`, in ms. */
const CHECK_MS = 30_000;

/** Runs the gateway until a signal ends it. @param onBuilt see `AppOptions` */
export async function main({ config, listener }: Bootstrap, onBuilt?: () => Promise<void>): Promise<void> {
  const version = ownVersion();
  const metrics = new Metrics();
  const { tracing, logSink } = await orExit(() => telemetryFor(config, version, metrics));
  const logger = createLogger(config.logLevel, logSink && standardOutputAnd(logSink));
  const { unusedOtelVariables: variables } = config;
  if (variables.length > 0) logger.warn({ variables }, "unsupported OpenTelemetry variables");
  const podium = await podiumOf(config);
  const agents = await orExit(() => configuredAgents(config, logger));
  const catalogue = new AgentCatalogue(agents, podium, !config.devMode);
  const predefinedRooms = await orExit(() => configuredRooms(config));
  await orExit(() => checkSandboxSettings(config, agents));
  prepareCgroups(config, logger);
  const sandboxSupport = orExit(() => checkSandboxSupport(config));
  // The test runs beside the rest of the start, unless its failure ends the process.
  if (config.sandbox.mode === "required") await sandboxSupport;
  const startupFailed = (error: unknown) => {
    logger.fatal({ error }, "startup failed");
    process.exit(EXIT_FAILURE);
  };
  const cluster = await joinCluster({ config, version, logger }).catch(startupFailed);
  cluster?.onFenced((reason, error) => {
    logger.fatal({ reason, error }, "left the cluster");
    // After the other listeners, which end the agents.
    queueMicrotask(() => process.exit(EXIT_RESTART));
  });
  if (cluster !== null) (await import("../cluster/guard/guard-agents.ts")).guardAgents(cluster, logger);
  await bundleAuthorities(config.dataDir).catch((error: unknown) => logger.warn({ error }, "writing the certificate bundle failed"));
  // Before any store is opened, which would create it. Opening the storage reports a folder that cannot be read.
  const missing = cluster === null ? await missingDatabases(new Layout(config.dataDir)).catch(() => []) : [];
  for (const path of missing) logger.warn({ path }, "a database is missing or outdated");
  const files = cluster?.storage.files.keys;
  const identity = await identityFor(config, cluster ?? ALONE, files, logger);
  const verifier = identity ?? (await orExit(() => verifierFor(config, cluster ?? ALONE, files, logger)));
  const app = await startApp({
    config,
    listener,
    onBuilt,
    version,
    catalogue,
    predefinedRooms,
    podium,
    sandboxSupport,
    cluster,
    verifier,
    identity,
    tracing,
    metrics,
    logger,
  }).catch(startupFailed);
  endOnSignals(app, { config, listener }, logger, () => cluster?.storage.files.sessions.unstored() ?? []);
  const { address, port } = app.address;
  const host = address.includes(":") ? `[${address}]` : address;
  const url = `http://${host}:${port}`;
  await recordProcess(config.dataDir, { url, version }).catch((error: unknown) => logger.warn({ error }, "recording the process failed"));
  const admitted = config.checksUser ? "your system user" : "everyone";
  const mode = config.devMode ? ` (dev mode: ${admitted} is the owner of tenant "dev")` : "";
  // The gateway keeps running when the reader of its log is gone, as after a crash of journald.
  process.stdout.on("error", () => undefined);
  process.stdout.write(`Diminuendo listens on ${url}${mode}\n`);
  if (app.notice !== null) process.stdout.write(`${app.notice}\n`);
}

async function podiumOf({ podium, dataDir }: Config): Promise<Podium | null> {
  if (podium === null) return null;
  const runtime = await import("../agents/podium/podium.ts");
  return new runtime.Podium(podium, dataDir);
}

async function identityFor(
  { builtinIdentity, dataDir, cluster }: Config,
  gateways: Gateways,
  files: SmallFiles | undefined,
  logger: Logger,
): Promise<BuiltinIdentity | null> {
  if (builtinIdentity === null) return null;
  const { BuiltinIdentity } = await import("../identity/builtin/builtin-identity.ts");
  const { filesDir = dataDir, databaseUrl = null } = cluster ?? {};
  return new BuiltinIdentity({ config: builtinIdentity, filesDir, files, databaseUrl, gateways, logger, now: Date.now });
}

async function verifierFor(config: Config, gateways: Gateways, files: SmallFiles | undefined, logger: Logger): Promise<TokenVerifier> {
  const { authUrl, devMode } = config;
  if (devMode || authUrl === null) return devVerifier;
  const { openTokenVerifier } = await import("../identity/people/auth/token-verifier.ts");
  const dataDir = config.cluster?.filesDir ?? config.dataDir;
  return openTokenVerifier({ issuer: authUrl, config, dataDir, files, gateways, logger, isPrepared: true, now: Date.now });
}

async function telemetryFor({ otlp, serviceName }: Config, version: string, metrics: Metrics): Promise<Telemetry> {
  if (otlp === null) return { tracing: NO_TRACING };
  const { openOtlp } = await import("../core/observability/otlp.ts");
  return openOtlp({ config: otlp, serviceName, version, metrics });
}

/** @param unstored returns the sessions with changes that are only on this disk */
function endOnSignals(app: App, { config, listener }: Bootstrap, logger: Logger, unstored: () => string[]): void {
  let ending = false;
  const report = (state: DrainReport["state"], sessionIds: string[] = []) => writeDrainReport(config.dataDir, { state, sessionIds });
  const reportExit = () => {
    const sessionIds = unstored();
    if (sessionIds.length > 0) logger.error({ sessionIds }, "exiting with files that are only on this disk");
    if (app.drain.hasBegun) report("exited", sessionIds);
  };
  // Before the logger flushes its output.
  process.prependListener("exit", reportExit);
  const end = async (signal?: NodeJS.Signals, handsOver = false) => {
    // A second signal forces an immediate exit.
    if (ending) process.exit(EXIT_FAILURE);
    ending = true;
    const isRestart = signal === "SIGUSR2";
    // Agent hosts would otherwise wait for another gateway after a shutdown that has timed out, failed or was forced.
    if (!isRestart) process.once("exit", () => app.endAgents());
    const exit = () => {
      if (!isRestart) process.exit(0);
      reportExit();
      startAgain();
    };
    logger.info({ signal }, isRestart ? "restarting" : "shutting down");
    if (handsOver && supportsHandover(listener.server)) {
      await prepareHolder(config)
        .then((hold) => listener.leaveTo(hold, REQUESTS_MS))
        .catch((error: unknown) => logger.warn({ error }, "handing over the sockets failed"));
    }
    setTimeout(() => {
      logger.warn("shutdown timed out");
      exit();
    }, LIMITS.shutdownTime - SHUTDOWN_MARGIN_MS).unref();
    const reason = isRestart ? "The gateway restarts." : "The gateway shuts down.";
    await app.close(reason, isRestart).catch((error: unknown) => logger.error({ error }, "shutdown failed"));
    exit();
  };
  for (const signal of ["SIGTERM", "SIGINT"] as const) process.on(signal, () => end(signal));
  process.on("SIGUSR2", async (signal) => {
    const { problems, handsOver } = await checkInstalled();
    if (ending) return;
    if (problems === null) return end(signal, handsOver);
    logger.error({ problems }, "restart rejected");
    await recordRejectedRestart(config.dataDir, problems).catch((error: unknown) =>
      logger.warn({ error }, "recording the rejection failed"),
    );
  });
  process.on("SIGQUIT", async () => {
    app.drain.begin(isLossAccepted(config.dataDir, await readProcess(config.dataDir).catch(() => null)));
    report("draining");
    const sessionIds = await app.drain.whenBlocked();
    if (sessionIds.length > 0) report("blocked", sessionIds);
  });
  void app.drain.done.then(() => (ending ? undefined : end()));
}

/** Returns why the installed version would not start with this configuration, if a reason is known, and whether it takes sockets. */
async function checkInstalled(): Promise<{ problems: string | null; handsOver: boolean }> {
  const { execFile } = await import("node:child_process");
  return new Promise((resolve) => {
    execFile(process.execPath, [entriesOf(INSTALLATION).check, HANDS_OVER], { timeout: CHECK_MS }, (error, stdout, stderr) => {
      const problems = error?.code === EXIT_CONFIG ? stderr.trim() : "The installed version cannot be loaded. Complete its installation.";
      resolve({ problems: error === null || error.killed ? null : problems, handsOver: stdout.includes(HANDS_OVER) });
    });
  });
}

function startAgain(): void {
  replaceProcess((INSTALLATION === OWN_ROOT && process.argv[1]) || entriesOf(INSTALLATION).gateway);
}
