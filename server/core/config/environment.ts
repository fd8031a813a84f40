import { LIMITS } from "../../../generated/gateway/limits.ts";
import type { DataSync } from "../../../packages/event-log/data-sync.ts";
import { proxyProblems } from "../../../packages/network/operator-proxy.ts";
import { type AssistantConfig, readAssistant } from "./assistant.ts";
import { type ClusterConfig, readCluster } from "./cluster.ts";
import { type EmbeddingConfig, readEmbedding } from "./embedding.ts";
import { type IdentityConfig, readIdentity } from "./identity.ts";
import { type NetworkConfig, readNetwork, readPrivateNetworks } from "./network.ts";
import { type ObjectsConfig, readObjects } from "./objects.ts";
import { type PodiumConfig, readPodium } from "./podium.ts";
import { type RepositoryRoot, readRepositoryRoots } from "./repository-roots.ts";
import { type RoleConfig, readRole } from "./role.ts";
import { readSandbox, type SandboxConfig } from "./sandbox.ts";
import { readStore, type StoreConfig } from "./store.ts";
import { readTelemetry, type TelemetryConfig } from "./telemetry.ts";
import type { VariableName } from "./variable-definitions.ts";
import { type Env, flag, list, oneOf, type Variables, valueOrDefault } from "./variables.ts";

const ENCRYPTION_KEY_BYTES = 32;
const ENCRYPTION_KEY = /^([A-Za-z0-9][A-Za-z0-9._-]{0,63}):([A-Za-z0-9+/_-]+=?)$/;

const MAX_DRAIN_MS = 24 * 60 * 60 * 1000;

/** Gateway configuration, read from environment variables. */
export interface Config
  extends RoleConfig,
    AssistantConfig,
    NetworkConfig,
    DrainConfig,
    RateLimitConfig,
    IdentityConfig,
    StoreConfig,
    ObjectsConfig,
    TelemetryConfig {
  dataDir: string;
  dataSync: DataSync;
  /** Null for a gateway that is alone. */
  cluster: ClusterConfig | null;
  devMode: boolean;
  /** Whether only programs of the gateway's user may connect. Implies `devMode`. */
  checksUser: boolean;
  /** Whether the gateway also rejects pages on other local ports and the probes of other users, and pairs devices. Implies `checksUser`. */
  ownerOnly: boolean;
  agentsFile: string | null;
  /** Null if it follows from the memory of the machine. */
  maxRunningAgents: number | null;
  /** File with predefined rooms; null if there is none. */
  roomsFile: string | null;
  /** Number of rooms that a user may create within an hour. */
  roomsPerHour: number;
  /** Time for which an agent waits for an answer before somebody is notified, in ms. */
  reminderMs: number;
  podium: PodiumConfig | null;
  sandbox: SandboxConfig;
  /** Model by which the search finds texts with a similar meaning; null if there is none. */
  embedding: EmbeddingConfig | null;
  /** Keys that encrypt stored secrets. The first one encrypts, all of them decrypt. */
  encryptionKeys: readonly EncryptionKey[];
  /** IDs of the keys without which a gateway may join its cluster. */
  lostEncryptionKeys: readonly string[];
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
 * Reads the configuration from environment variables. Large groups of variables have their own files.
 *
 * @throws ConfigError with all problems
 */
export function readConfig(variables: Env): Config {
  const env: Variables = withoutLineEnds(variables);
  const problems: string[] = [];
  const production = env["NODE_ENV"] === "production";
  const devMode = flag(env, "DEV_MODE", !production, problems);
  if (devMode && production) problems.push("DEV_MODE: must not be true in production. Remove it, or set NODE_ENV to something else.");
  const ownerOnly = flag(env, "OWNER_ONLY", false, problems);
  if (ownerOnly && (!devMode || env["DATABASE_URL"])) problems.push("OWNER_ONLY: is only for a single gateway in dev mode. Remove it.");
  const rateLimit = (name: VariableName) => readCount(env, name, problems, 999_999_999, "a number of requests per minute");
  const config: Omit<Config, "cluster"> = {
    dataDir: valueOrDefault(env, "DATA_DIR"),
    dataSync: oneOf(env, "DATA_SYNC", ["interval", "commit"], "commit", problems),
    devMode,
    checksUser: devMode && flag(env, "OWNER_ONLY", true, []),
    ownerOnly,
    agentsFile: env["AGENTS_FILE"] || null,
    maxRunningAgents: readCount(env, "MAX_RUNNING_AGENTS", problems),
    roomsFile: env["ROOMS_FILE"] || null,
    roomsPerHour: readCount(env, "ROOMS_PER_HOUR", problems) ?? LIMITS.roomsPerHour,
    ...readAssistant(env, problems),
    podium: readPodium(env, problems),
    sandbox: readSandbox(env, devMode, problems),
    embedding: readEmbedding(env, problems),
    ...readKeyRing(env, problems),
    integrationNetworks: readPrivateNetworks(env, "INTEGRATION_NETWORKS", devMode, problems),
    webhookNetworks: readPrivateNetworks(env, "WEBHOOK_ALLOW", devMode, problems),
    repositoryRoots: readRepositoryRoots(env, problems),
    creditGrants: oneOf(env, "CREDIT_GRANTS", ["operator", "tenant"], devMode ? "tenant" : "operator", problems),
    operators: env["OPERATORS"] ? env["OPERATORS"].split(",").flatMap((userId) => userId.trim() || []) : null,
    ...readNetwork(env, devMode, problems),
    ...readRole(env, problems),
    ...readDrain(env, problems),
    readLimit: rateLimit("RATE_LIMIT_READ"),
    writeLimit: rateLimit("RATE_LIMIT_WRITE"),
    expensiveLimit: rateLimit("RATE_LIMIT_EXPENSIVE"),
    ...readIdentity(env, devMode, problems),
    ...readStore(env, devMode, problems),
    ...readObjects(env, problems),
    ...readTelemetry(env, problems),
    reminderMs: readReminderMs(env, problems),
  };
  problems.push(...proxyProblems(env));
  const cluster = readCluster(env, config, problems);
  if (cluster?.filesBucket && !devMode && config.encryptionKeys.length === 0) problems.push(KEYS_FOR_BUCKET);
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

/** A key that encrypts secrets before they are stored. */
export interface EncryptionKey {
  /** Stored with each secret, to find its key again. */
  readonly id: string;
  /** 32 bytes in base64. */
  readonly value: string;
}

/** The keys of stored secrets. */
export type KeyRing = Pick<Config, "encryptionKeys" | "lostEncryptionKeys">;

export const KEYS_FOR_BUCKET =
  'ENCRYPTION_KEYS: must be set in a cluster without FILES_DIR, which stores its key files in PostgreSQL. Give all gateways the same value; `echo "first:$(openssl rand -base64 32)"` prints one.';

export function readKeyRing(env: Variables, problems: string[]): KeyRing {
  return { encryptionKeys: readEncryptionKeys(env, problems), lostEncryptionKeys: list(env, "LOST_ENCRYPTION_KEYS") };
}

/** Reads `ENCRYPTION_KEYS`. The problems never contain a key. */
function readEncryptionKeys(env: Variables, problems: string[]): readonly EncryptionKey[] {
  const keys = list(env, "ENCRYPTION_KEYS").map((text): EncryptionKey => {
    const [, id = "", value = ""] = ENCRYPTION_KEY.exec(text) ?? [];
    return { id, value };
  });
  if (keys.some(({ value }) => Buffer.from(value, "base64").length !== ENCRYPTION_KEY_BYTES)) {
    problems.push(
      `ENCRYPTION_KEYS: must be a comma-separated list of keys like 2026-12:BASE64, with ${ENCRYPTION_KEY_BYTES} bytes each. \`openssl rand -base64 ${ENCRYPTION_KEY_BYTES}\` prints one.`,
    );
  } else if (new Set(keys.map(({ id }) => id)).size < keys.length) {
    problems.push("ENCRYPTION_KEYS: must not use the same name for two keys.");
  }
  return keys;
}

/** Times of a drain, in ms. */
interface DrainConfig {
  /** Time after which turns that still run end as in a shutdown. */
  drainTime: number;
  /** Time between the failure of `/ready` and the closing of clients, in which load balancers notice it. Only in a cluster. */
  drainDelay: number;
}

function readDrain(env: Variables, problems: string[]): DrainConfig {
  const time = (name: VariableName) => {
    const text = valueOrDefault(env, name);
    if (!/^\d+$/.test(text) || Number(text) > MAX_DRAIN_MS)
      problems.push(`${name}: must be a number of milliseconds from 0 to ${MAX_DRAIN_MS}.`);
    return Number(text);
  };
  return { drainTime: time("DRAIN_TIME"), drainDelay: time("DRAIN_DELAY") };
}

/** Maximum numbers of REST requests that a caller can send in a minute, by class. Null if a class has no limit. */
export interface RateLimitConfig {
  readLimit: number | null;
  writeLimit: number | null;
  expensiveLimit: number | null;
}

function readReminderMs(env: Variables, problems: string[]): number {
  const seconds = Number(valueOrDefault(env, "REMINDER_SECONDS"));
  if (!Number.isInteger(seconds) || seconds < 1 || seconds > 86_400)
    problems.push("REMINDER_SECONDS: must be a whole number from 1 to 86400.");
  return seconds * 1000;
}

/** Reads a positive integer; null if it is not set. */
function readCount(env: Variables, name: VariableName, problems: string[], max = 999_999, form = "a whole number"): number | null {
  const text = env[name];
  if (!text) return null;
  if (!/^[1-9]\d*$/.test(text) || Number(text) > max) problems.push(`${name}: must be ${form} from 1 to ${max}.`);
  return Number(text);
}
