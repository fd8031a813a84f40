import type { DataSync } from "../../../packages/event-log/data-sync.ts";
import { proxyProblems } from "../../../packages/network/operator-proxy.ts";
import { type AssistantConfig, readAssistant } from "./assistant.ts";
import { type ClusterConfig, readCluster } from "./cluster.ts";
import { type DrainConfig, readDrain } from "./drain.ts";
import { type EmbeddingConfig, readEmbedding } from "./embedding.ts";
import { type EncryptionKeyConfig, readEncryptionKeys } from "./encryption.ts";
import { type IdentityConfig, readIdentity } from "./identity.ts";
import { type NetworkConfig, readNetwork } from "./network.ts";
import { type NotificationConfig, readNotifications } from "./notifications.ts";
import { type ObjectsConfig, readObjects } from "./objects.ts";
import { type PodiumConfig, readPodium } from "./podium.ts";
import { readPrivateNetworks } from "./private-networks.ts";
import { type RateLimitConfig, readRateLimits } from "./rate-limits.ts";
import { type RepositoryRoot, readRepositoryRoots } from "./repository-roots.ts";
import { readSandbox, type SandboxConfig } from "./sandbox.ts";
import { readStore, type StoreConfig } from "./store.ts";
import { readTelemetry, type TelemetryConfig } from "./telemetry.ts";
import { type Env, flag, oneOf, type Variables, valueOrDefault } from "./variables.ts";

/** Gateway configuration, read from environment variables. */
export interface Config
  extends AssistantConfig,
    NetworkConfig,
    DrainConfig,
    RateLimitConfig,
    IdentityConfig,
    StoreConfig,
    ObjectsConfig,
    TelemetryConfig,
    NotificationConfig {
  dataDir: string;
  dataSync: DataSync;
  /** Null for a gateway that is alone. */
  cluster: ClusterConfig | null;
  devMode: boolean;
  agentsFile: string | null;
  /** File with predefined rooms; null if there is none. */
  roomsFile: string | null;
  podium: PodiumConfig | null;
  sandbox: SandboxConfig;
  /** Model by which the search finds texts with a similar meaning; null if there is none. */
  embedding: EmbeddingConfig | null;
  /** Keys that encrypt stored secrets. The first one encrypts, all of them decrypt. */
  encryptionKeys: readonly EncryptionKeyConfig[];
  /** Private addresses and ranges in which connected services may be. */
  integrationNetworks: readonly string[];
  /** Private addresses and ranges in which the endpoints of webhooks and the MCP servers of members may be. */
  webhookNetworks: readonly string[];
  /** Folders below which tenants may use folders of the machine. */
  repositoryRoots: readonly RepositoryRoot[];
  /** Authority that grants credits: members of the tenant with the permission `billing:write`, or only operators of the gateway. */
  creditGrants: "tenant" | "operator";
  /** IDs of users who are operators of the gateway; null if the variable is not set. */
  operators: readonly string[] | null;
}

/** The environment contains invalid values. Each problem names the variable and the remedy. */
export class ConfigError extends Error {
  override readonly name = "ConfigError";
  readonly problems: readonly string[];

  constructor(problems: readonly string[]) {
    super(problems.join("\n"));
    this.problems = problems;
  }
}

/**
 * Reads the configuration from environment variables. Each group of variables has its own file.
 *
 * @throws ConfigError with all problems
 */
export function readConfig(variables: Env): Config {
  const env: Variables = withoutLineEnds(variables);
  const problems: string[] = [];
  const production = env["NODE_ENV"] === "production";
  const devMode = flag(env, "DEV_MODE", !production, problems);
  if (devMode && production) problems.push("DEV_MODE: must not be true in production. Remove it, or set NODE_ENV to something else.");
  const config: Omit<Config, "cluster"> = {
    dataDir: valueOrDefault(env, "DATA_DIR"),
    dataSync: oneOf(env, "DATA_SYNC", ["interval", "commit"], "interval", problems) === "commit" ? "commit" : "interval",
    devMode,
    agentsFile: env["AGENTS_FILE"] || null,
    roomsFile: env["ROOMS_FILE"] || null,
    ...readAssistant(env, problems),
    podium: readPodium(env, problems),
    sandbox: readSandbox(env, devMode, problems),
    embedding: readEmbedding(env, problems),
    encryptionKeys: readEncryptionKeys(env, problems),
    integrationNetworks: readPrivateNetworks(env, "INTEGRATION_NETWORKS", devMode, problems),
    webhookNetworks: readPrivateNetworks(env, "WEBHOOK_ALLOW", devMode, problems),
    repositoryRoots: readRepositoryRoots(env, problems),
    creditGrants:
      oneOf(env, "CREDIT_GRANTS", ["operator", "tenant"], devMode ? "tenant" : "operator", problems) === "tenant" ? "tenant" : "operator",
    operators: env["OPERATORS"] ? env["OPERATORS"].split(",").flatMap((userId) => userId.trim() || []) : null,
    ...readNetwork(env, devMode, problems),
    ...readDrain(env, problems),
    ...readRateLimits(env, problems),
    ...readIdentity(env, devMode, problems),
    ...readStore(env, devMode, problems),
    ...readObjects(env, problems),
    ...readTelemetry(env, problems),
    ...readNotifications(env, problems),
  };
  problems.push(...proxyProblems(env));
  const cluster = readCluster(env, config, problems);
  if (cluster !== null && env["DATA_SYNC"]) {
    problems.push("DATA_SYNC: must not be set together with DATABASE_URL. In a cluster, synchronous_commit of PostgreSQL decides.");
  }
  if (problems.length > 0) throw new ConfigError(problems);
  return { ...config, cluster };
}

/** Removes line ends from the values. Docker passes on the carriage returns of an `--env-file` that was saved on Windows. */
export function withoutLineEnds(env: Env): Env {
  const read = (name: string | symbol) => env[String(name)]?.replace(/[\r\n]+$/, "");
  return new Proxy<Env>(Object.create(null), {
    get: (_target, name) => read(name),
    ownKeys: () => Object.keys(env),
    getOwnPropertyDescriptor: (_target, name) => ({ value: read(name), enumerable: true, configurable: true }),
  });
}
