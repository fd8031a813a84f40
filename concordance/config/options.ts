import { hostname } from "node:os";
import { parseArgs } from "node:util";
import { LIMITS } from "../../generated/concordance/limits.ts";
import { SCALARS } from "../../generated/concordance/scalars.ts";
import { isMemberAddress } from "../wire/address.ts";
import { SETTINGS, type Setting, type SettingName } from "./flags.ts";

/** Configuration of a node. */
export interface NodeOptions {
  /** Null: use the ID in the data folder, or create one. */
  readonly nodeId: string | null;
  readonly host: string;
  readonly port: number;
  /** Null: use the listening address. */
  readonly advertise: string | null;
  readonly dataDir: string;
  readonly bootstrap: boolean;
  readonly join: string | null;
  /** Join permanently without a vote. */
  readonly learner: boolean;
  readonly apiKey: string;
  readonly agentKey: string | null;
  readonly peerKey: string;
  /** Keys that nobody has set. They are valid only for the user of the process. */
  readonly defaultKeys: readonly string[];
  /** Keys that stay valid during a rotation. */
  readonly oldApiKey: string | null;
  readonly oldAgentKey: string | null;
  readonly oldPeerKey: string | null;
  /** Null: plain text only. */
  readonly tls: TlsOptions | null;
  readonly electionMs: number;
  readonly heartbeatMs: number;
  /** Shut down when standard input ends. */
  readonly untilStdinEnds: boolean;
  readonly logLevel: string;
}

const TLS_MODES = ["accept", "connect", "require"] as const;

/** Paths of the TLS files, and the extent to which TLS is used. */
export interface TlsOptions {
  readonly cert: string;
  readonly key: string;
  /** Null: trust the authorities of Node.js. */
  readonly ca: string | null;
  readonly mode: (typeof TLS_MODES)[number];
}

/** Invalid settings. The message names the flag and the remedy for each problem. */
export class OptionsError extends Error {
  override readonly name = "OptionsError";
}

const LOG_LEVELS = ["trace", "debug", "info", "warn", "error", "fatal", "silent"];
const LOOPBACK = /^(localhost|127(\.\d{1,3}){3}|::1)$/;
const NODE_ID = new RegExp(SCALARS.NodeId.pattern);
const ADDRESS = new RegExp(SCALARS.Address.pattern);
const DEV_API_KEY = "dev";
const DEV_AGENT_KEY = "dev-agent";
/** Keys that a node has by default in development. */
export const DEV_KEYS: readonly string[] = [DEV_API_KEY, DEV_AGENT_KEY];

type Env = Readonly<Record<string, string | undefined>>;

/**
 * Reads the configuration from flags and environment variables.
 *
 * @throws OptionsError with all problems at once
 */
export function readOptions(args: readonly string[], env: Env): NodeOptions {
  const flags = parsed(args);
  const problems: string[] = [];
  const text = (name: SettingName): string | null => {
    const setting: Setting = SETTINGS[name];
    const flag = flags[setting.flag.slice(2)];
    return (typeof flag === "string" ? flag : env[setting.variable]) || null;
  };
  const production = env["NODE_ENV"] === "production";
  const { host, port } = listenAddress(text("listen") ?? "127.0.0.1:4100", "listen", problems);
  const advertise = text("advertise");
  checkMemberAddress(advertise, "advertise", problems);
  const join = text("join");
  checkMemberAddress(join, "join", problems);
  const apiKey = text("apiKey");
  const oldKey = (name: SettingName) => checkPattern(text(name), /^\S+$/, name, "no spaces or line breaks", problems);
  const options: NodeOptions = {
    nodeId: checkPattern(text("nodeId"), NODE_ID, "nodeId", "letters, digits, '.', '_' and '-', at most 64", problems),
    host,
    port,
    advertise,
    dataDir: text("dataDir") ?? "./data",
    bootstrap: isOn(flags, "bootstrap", env, problems),
    join,
    learner: isOn(flags, "learner", env, problems),
    apiKey: apiKey ?? DEV_API_KEY,
    agentKey: text("agentKey") ?? (production ? null : DEV_AGENT_KEY),
    peerKey: text("peerKey") ?? apiKey ?? DEV_API_KEY,
    defaultKeys: [...(apiKey === null ? [DEV_API_KEY] : []), ...(text("agentKey") === null && !production ? [DEV_AGENT_KEY] : [])],
    oldApiKey: oldKey("oldApiKey"),
    oldAgentKey: oldKey("oldAgentKey"),
    oldPeerKey: oldKey("oldPeerKey") ?? (text("peerKey") === null ? text("oldApiKey") : null),
    tls: tlsOptions(text, problems),
    electionMs: milliseconds(text("electionMs"), LIMITS.electionTimeoutMin, "electionMs", problems),
    heartbeatMs: milliseconds(text("heartbeatMs"), LIMITS.raftHeartbeat, "heartbeatMs", problems),
    untilStdinEnds: isOn(flags, "untilStdinEnds", env, problems),
    logLevel: text("logLevel") ?? "info",
  };
  if (!LOG_LEVELS.includes(options.logLevel)) problems.push(`${named("logLevel")} must be one of ${LOG_LEVELS.join(", ")}.`);
  if (options.heartbeatMs * 2 > options.electionMs) {
    problems.push(`${named("heartbeatMs")} must be at most half of ${named("electionMs")}.`);
  }
  if (options.bootstrap && join !== null)
    problems.push(`${named("bootstrap")} creates a cluster and ${named("join")} joins one: use only one of them.`);
  problems.push(...keyProblems(options, production));
  if (apiKey === null && options.oldApiKey !== null) problems.push(`${named("oldApiKey")} requires ${named("apiKey")}.`);
  if (apiKey === null && (production || !LOOPBACK.test(host))) {
    problems.push(`${named("apiKey")} is required. The default key is only allowed in development on a loopback address.`);
  }
  if (production && apiKey === DEV_API_KEY) problems.push(`${named("apiKey")} must not be the development key in production.`);
  if (problems.length > 0) throw new OptionsError(problems.join("\n"));
  return options;
}

function keyProblems(options: NodeOptions, production: boolean): string[] {
  const full = [options.apiKey, options.oldApiKey];
  const shared = (["agentKey", "oldAgentKey"] as const).filter((name) => options[name] !== null && full.includes(options[name]));
  const known = (["oldApiKey", "oldAgentKey", "oldPeerKey"] as const).filter(
    (name) => production && DEV_KEYS.includes(options[name] ?? ""),
  );
  return [
    ...shared.map((name) => `${named(name)} must differ from the full key, and from the old one.`),
    ...known.map((name) => `${named(name)} must not be a development key in production.`),
  ];
}

function tlsOptions(text: (name: SettingName) => string | null, problems: string[]): TlsOptions | null {
  const [cert, key] = [text("tlsCert"), text("tlsKey")];
  const mode = TLS_MODES.find((name) => name === (text("tlsMode") ?? "require"));
  if (mode === undefined) problems.push(`${named("tlsMode")} must be one of ${TLS_MODES.join(", ")}.`);
  if (cert !== null && key !== null) return { cert, key, ca: text("tlsCa"), mode: mode ?? "require" };
  const given = (["tlsCert", "tlsKey", "tlsCa", "tlsMode"] as const).find((name) => text(name) !== null);
  if (given !== undefined) problems.push(`${named(given)} requires ${named(cert === null ? "tlsCert" : "tlsKey")}.`);
  return null;
}

/** Whether a node listens on a loopback address and accepts a development key. */
export function isLocalDevNode({ host, apiKey, agentKey, oldApiKey, oldAgentKey }: NodeOptions): boolean {
  return LOOPBACK.test(host) && DEV_KEYS.some((key) => [apiKey, agentKey, oldApiKey, oldAgentKey].includes(key));
}

/** Returns the address that other nodes use to reach this one. */
export function advertisedAddress({ advertise, host }: NodeOptions, port: number): string {
  if (advertise !== null) return advertise;
  if (host === "0.0.0.0" || host === "::") return `${hostname()}:${port}`;
  return hostPort(host, port);
}

/** Formats an address. IPv6 hosts need brackets. */
export function hostPort(host: string, port: number): string {
  return host.includes(":") ? `[${host}]:${port}` : `${host}:${port}`;
}

function parsed(args: readonly string[]): Readonly<Record<string, unknown>> {
  const options = Object.fromEntries(
    Object.values<Setting>(SETTINGS).map(({ flag, value }) => [
      flag.slice(2),
      { type: value === undefined ? ("boolean" as const) : ("string" as const) },
    ]),
  );
  try {
    return parseArgs({ args: [...args], options, strict: true, allowPositionals: false }).values;
  } catch (error) {
    throw new OptionsError((error as Error).message);
  }
}

function named(name: SettingName): string {
  return `${SETTINGS[name].flag} (${SETTINGS[name].variable})`;
}

function isOn(
  flags: Readonly<Record<string, unknown>>,
  name: "bootstrap" | "learner" | "untilStdinEnds",
  env: Env,
  problems: string[],
): boolean {
  if (flags[SETTINGS[name].flag.slice(2)] === true) return true;
  const value = env[SETTINGS[name].variable];
  if (value === undefined || value === "" || value === "false" || value === "0") return false;
  if (value !== "true" && value !== "1") problems.push(`${named(name)} must be true or false.`);
  return true;
}

function listenAddress(text: string, name: SettingName, problems: string[]): { host: string; port: number } {
  const end = text.lastIndexOf(":");
  const port = Number(text.slice(end + 1));
  if (!ADDRESS.test(text) || port > 65_535) problems.push(notAnAddress(name));
  return { host: text.slice(0, end).replace(/^\[(.+)\]$/, "$1"), port };
}

function checkMemberAddress(text: string | null, name: SettingName, problems: string[]): void {
  if (text !== null && !isMemberAddress(text)) problems.push(notAnAddress(name));
}

function notAnAddress(name: SettingName): string {
  return `${named(name)} must be an address such as 127.0.0.1:4100.`;
}

function checkPattern(text: string | null, pattern: RegExp, name: SettingName, rule: string, problems: string[]): string | null {
  if (text !== null && !pattern.test(text)) problems.push(`${named(name)} may have ${rule}.`);
  return text;
}

function milliseconds(text: string | null, fallback: number, name: SettingName, problems: string[]): number {
  if (text === null) return fallback;
  const value = Number(text);
  if (!/^\d+$/.test(text) || value < 1 || value > 60_000)
    problems.push(`${named(name)} must be an integer from 1 to 60000 (milliseconds).`);
  return value;
}
