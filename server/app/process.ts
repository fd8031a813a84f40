import { LIMITS } from "../../generated/gateway/limits.ts";
import type { AgentsFile, RoomsFile } from "../../generated/gateway/types.ts";
import { AgentCatalogue } from "../agents/catalogue.ts";
import { ASSISTANT, assistantFor } from "../agents/default-assistant.ts";
import type { Podium } from "../agents/podium/podium.ts";
import { type Config, ConfigError } from "../core/config/environment.ts";
import { createLogger, type Logger, standardOutputAnd } from "../core/observability/logger.ts";
import { Metrics } from "../core/observability/metrics.ts";
import type { Telemetry } from "../core/observability/otlp.ts";
import { NO_TRACING } from "../core/observability/tracing.ts";
import { ALONE, type Gateways } from "../core/util/gateways.ts";
import { ownVersion } from "../core/util/own-version.ts";
import type { BuiltinIdentity } from "../identity/builtin/builtin-identity.ts";
import { devVerifier, type TokenVerifier } from "../identity/people/auth/authenticator.ts";
import { type App, startApp } from "./app.ts";
import { type Bootstrap, EXIT_FAILURE, orExit } from "./bootstrap.ts";
import { joinCluster } from "./core.ts";
import { recordProcess } from "./gateway-process.ts";

/** Time before the end of `shutdownTime` at which the process exits even if the shutdown is not complete, in ms. */
const SHUTDOWN_MARGIN_MS = 500;
/** Exit code of sysexits.h for a temporary failure, after which supervisors start a service again. */
const EXIT_RESTART = 75;

/** Runs the gateway until a signal ends it. */
export async function main({ config, listener }: Bootstrap): Promise<void> {
  const version = ownVersion();
  const metrics = new Metrics();
  const { tracing, logSink } = await orExit(() => telemetryFor(config, version, metrics));
  const log = createLogger(config.logLevel, logSink && standardOutputAnd(logSink));
  const { unusedOtelVariables: variables } = config;
  if (variables.length > 0) log.warn({ variables }, "unsupported OpenTelemetry variables");
  const podium = await podiumOf(config);
  const catalogue = new AgentCatalogue(await orExit(() => configuredAgents(config)), podium);
  if (!config.devMode && catalogue.hasProcesses) {
    log.warn("agents run as the gateway's system user, and can read its environment and data");
  }
  const predefinedRooms = await orExit(() => configuredRooms(config));
  const startupFailed = (error: unknown) => {
    log.fatal({ error }, "startup failed");
    process.exit(EXIT_FAILURE);
  };
  const cluster = await joinCluster({ config, version, log }).catch(startupFailed);
  cluster?.onFenced((reason, error) => {
    log.fatal({ reason, error }, "left the cluster");
    // After the other listeners, which end the agents.
    queueMicrotask(() => process.exit(EXIT_RESTART));
  });
  if (cluster !== null) (await import("../cluster/guard/guard-agents.ts")).guardAgents(cluster, log);
  const identity = await identityFor(config, cluster ?? ALONE, log);
  const verifier = identity ?? (await verifierFor(config, cluster ?? ALONE, log));
  const app = await startApp({
    config,
    listener,
    version,
    catalogue,
    predefinedRooms,
    podium,
    cluster,
    verifier,
    identity,
    tracing,
    metrics,
    log,
  }).catch(startupFailed);
  endOnSignals(app, log);
  await recordProcess(config.dataDir).catch((error: unknown) => log.warn({ error }, "recording the process failed"));
  const { address, port } = app.address;
  const host = address.includes(":") ? `[${address}]` : address;
  const mode = config.devMode ? ' (dev mode: everyone is the owner of tenant "dev")' : "";
  process.stdout.write(`Diminuendo listens on http://${host}:${port}${mode}\n`);
  if (app.notice !== null) process.stdout.write(`${app.notice}\n`);
  if (config.ollamaUrl !== null) void addOllama(config.ollamaUrl, catalogue, log);
}

async function configuredRooms({ roomsFile }: Config): Promise<RoomsFile> {
  return roomsFile === null ? {} : (await import("../features/rooms/rooms-file.ts")).readRoomsFile(roomsFile);
}

async function podiumOf({ podium, dataDir, cluster }: Config): Promise<Podium | null> {
  if (podium === null) return null;
  const runtime = await import("../agents/podium/podium.ts");
  return new runtime.Podium(podium, cluster?.filesDir ?? dataDir, { isShared: cluster !== null });
}

/** Offers the models of a local Ollama server as soon as it answers. */
async function addOllama(url: string, catalogue: AgentCatalogue, log: Logger): Promise<void> {
  const { findOllama } = await import("../agents/ollama.ts");
  const found = await findOllama(url);
  catalogue.add({ [ASSISTANT]: found });
  log.info({ model: found.model }, "found a model of Ollama");
}

/** Returns the agents of `AGENTS_FILE`. Without it, a provider's key in the environment is sufficient for an agent. */
async function configuredAgents({ agentsFile, podium }: Config): Promise<AgentsFile> {
  if (agentsFile === null) {
    const assistant = assistantFor(process.env);
    return assistant === null ? {} : { [ASSISTANT]: assistant };
  }
  const { readAgentsFile } = await import("../agents/agents-file.ts");
  const agents = await readAgentsFile(agentsFile);
  const onPodium = Object.keys(agents).filter((agentType) => agents[agentType]?.runtime === "podium");
  if (podium !== null || onPodium.length === 0) return agents;
  throw new ConfigError([`PODIUM_URL: must be set, because agents of AGENTS_FILE run on Podium: ${onPodium.join(", ")}.`]);
}

async function identityFor(
  { builtinIdentity, dataDir, cluster }: Config,
  gateways: Gateways,
  log: Logger,
): Promise<BuiltinIdentity | null> {
  if (builtinIdentity === null) return null;
  const { BuiltinIdentity } = await import("../identity/builtin/builtin-identity.ts");
  const { filesDir = dataDir, databaseUrl = null } = cluster ?? {};
  return BuiltinIdentity.open({ config: builtinIdentity, filesDir, databaseUrl, gateways, log, now: Date.now });
}

async function verifierFor(config: Config, gateways: Gateways, log: Logger): Promise<TokenVerifier> {
  const { authUrl, devMode } = config;
  if (devMode || authUrl === null) return devVerifier;
  const { openTokenVerifier } = await import("../identity/people/auth/token-verifier.ts");
  const dataDir = config.cluster?.filesDir ?? config.dataDir;
  return openTokenVerifier({ issuer: authUrl, config, dataDir, gateways, log, isPrepared: true, now: Date.now });
}

async function telemetryFor({ otlp, serviceName }: Config, version: string, metrics: Metrics): Promise<Telemetry> {
  if (otlp === null) return { tracing: NO_TRACING };
  const { openOtlp } = await import("../core/observability/otlp.ts");
  return openOtlp({ config: otlp, serviceName, version, metrics });
}

function endOnSignals(app: App, log: Logger): void {
  let ending = false;
  const end = async (signal?: NodeJS.Signals) => {
    // A second signal forces an immediate exit.
    if (ending) process.exit(EXIT_FAILURE);
    ending = true;
    const isRestart = signal === "SIGUSR2";
    const exit = isRestart ? startAgain : () => process.exit(0);
    log.info({ signal }, isRestart ? "restarting" : "shutting down");
    setTimeout(exit, LIMITS.shutdownTime - SHUTDOWN_MARGIN_MS).unref();
    const reason = isRestart ? "The gateway restarts." : "The gateway shuts down.";
    await app.close(reason, isRestart).catch((error: unknown) => log.error({ error }, "shutdown failed"));
    exit();
  };
  process.on("SIGTERM", end);
  process.on("SIGINT", end);
  process.on("SIGUSR2", end);
  process.on("SIGQUIT", () => app.drain.begin());
  void app.drain.done.then(() => (ending ? undefined : end()));
}

/** Replaces this process by a new gateway with the same arguments and environment. Where Node.js cannot do that, a supervisor has to. */
function startAgain(): void {
  if (process.execve === undefined) process.exit(EXIT_RESTART);
  process.execve(process.execPath, [process.execPath, ...process.execArgv, ...process.argv.slice(1)], process.env);
}
