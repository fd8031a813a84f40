import { isAbsolute } from "node:path";
import { isLoopbackHost } from "../../../packages/network/public-address.ts";
import { hostRuleProblems, parseHostRule } from "./host-entries.ts";
import { parseSize } from "./sizes.ts";
import { VARIABLES } from "./variable-definitions.ts";
import { list, oneOf, type Variables, valueOrDefault } from "./variables.ts";

const MODES = ["auto", "required", "off"] as const;
/** Variable of each setting that a catalogue entry can override. */
export const SETTING_VARIABLES = {
  hosts: "SANDBOX_HOSTS",
  read: "SANDBOX_READ",
  processes: "SANDBOX_PROCESSES",
  memory: "SANDBOX_MEMORY",
  diskReserve: "SANDBOX_DISK_RESERVE",
} as const;
/** The sandbox itself needs about a dozen threads. The upper bound is the largest process ID of Linux. */
const PROCESSES = { min: 32, max: 4_194_304 };
const MIN_MEMORY_MIB = 64;

/** A run of blanks, a text in single or in double quotes, an escaped character, or other characters. */
const SHELL_TOKEN = /(\s+)|'([^']*)'|"((?:[^"\\]|\\.)*)"|\\(.)|([^\s'"\\]+)/gsy;

/** Settings of a sandbox as the operator writes them, in variables or in a catalogue entry. */
export interface SandboxSettings {
  readonly hosts?: readonly string[] | undefined;
  readonly read?: readonly string[] | undefined;
  readonly processes?: number | undefined;
  readonly memory?: string | undefined;
  readonly diskReserve?: string | undefined;
}

/** Configuration of the sandboxes of sessions. */
export interface SandboxConfig {
  readonly mode: (typeof MODES)[number];
  /** Words of `SANDBOX_COMMAND`; null for bubblewrap. */
  readonly command: readonly string[] | null;
  /** Valid settings. The sandbox policy has the defaults of `hosts` and `diskReserve`. */
  readonly settings: SandboxSettings & { readonly processes: number; readonly memory: string };
  /** Valid entries of `SANDBOX_GRANTABLE_HOSTS`. Absent if members can permit nothing. */
  readonly grantableHosts?: readonly string[];
  /** Names of the variables that differ from their defaults. */
  readonly changed: readonly string[];
}

/** Reads `SANDBOX` and `SANDBOX_*`. */
export function readSandbox(env: Variables, devMode: boolean, problems: string[]): SandboxConfig {
  const mode = oneOf(env, "SANDBOX", MODES, devMode ? "off" : "auto", problems);
  const command = env["SANDBOX_COMMAND"] ? shellWords(env["SANDBOX_COMMAND"]) : null;
  if (env["SANDBOX_COMMAND"] && !command?.[0])
    problems.push("SANDBOX_COMMAND: must be a program with its arguments, and close each quote.");
  const processes = valueOrDefault(env, "SANDBOX_PROCESSES");
  const settings = {
    hosts: env["SANDBOX_HOSTS"] ? list(env, "SANDBOX_HOSTS") : undefined,
    read: list(env, "SANDBOX_READ"),
    processes: /^\d+$/.test(processes) ? Number(processes) : Number.NaN,
    memory: valueOrDefault(env, "SANDBOX_MEMORY"),
    diskReserve: env["SANDBOX_DISK_RESERVE"] || undefined,
  };
  for (const [setting, problem] of settingProblems(settings)) problems.push(`${SETTING_VARIABLES[setting]}: ${problem}.`);
  const grantable = list(env, "SANDBOX_GRANTABLE_HOSTS");
  for (const problem of grantableProblems(grantable, settings.hosts)) problems.push(`SANDBOX_GRANTABLE_HOSTS: ${problem}.`);
  const given = (["SANDBOX_COMMAND", "SANDBOX_GRANTABLE_HOSTS", ...Object.values(SETTING_VARIABLES)] as const).filter((name) => env[name]);
  if (mode === "off") {
    const off = env["SANDBOX"] ? "SANDBOX=off" : "SANDBOX=off, the default in dev mode";
    for (const name of given) problems.push(`${name}: must not be set with ${off}. Remove it, or set SANDBOX to auto or required.`);
  }
  const changed = given.filter((name) => env[name] !== VARIABLES[name].default);
  return { mode, command, settings, changed, ...(grantable.some((entry) => entry !== "none") && { grantableHosts: grantable }) };
}

/** Returns what is wrong with the entries of `SANDBOX_GRANTABLE_HOSTS`, as texts that follow its name. */
function grantableProblems(entries: readonly string[], hosts: readonly string[] = []): string[] {
  if (hosts.includes("host") && entries.some((entry) => entry !== "none"))
    return ["must not be set with SANDBOX_HOSTS=host, which permits every host"];
  const own = entries.find((entry) => {
    const rule = parseHostRule(entry);
    return entry === "host" || (rule?.kind === "range" && !entry.includes("/0") && isLoopbackHost(rule.first));
  });
  return own === undefined ? hostRuleProblems(entries) : [`must not have "${own}": only SANDBOX_HOSTS can permit the gateway's machine`];
}

/** Returns the invalid settings, each with a text that follows its name. */
export function settingProblems(settings: SandboxSettings): [setting: keyof SandboxSettings, problem: string][] {
  const { hosts, read = [], processes, memory, diskReserve } = settings;
  const problems: [keyof SandboxSettings, string][] = [];
  if (hosts?.length === 0) problems.push(["hosts", "must not be empty. To permit no host, use none"]);
  for (const problem of hostRuleProblems(hosts ?? [])) problems.push(["hosts", problem]);
  for (const path of read) {
    if (!isAbsolute(path) || path.includes("\0")) problems.push(["read", `must have absolute paths, but has ${JSON.stringify(path)}`]);
  }
  if (processes !== undefined && !(processes >= PROCESSES.min && processes <= PROCESSES.max)) {
    problems.push(["processes", `must be a number from ${PROCESSES.min} to ${PROCESSES.max}`]);
  }
  if (memory !== undefined && (parseSize(memory) ?? 0) < MIN_MEMORY_MIB * 1024 ** 2) {
    problems.push(["memory", `must be a size of at least ${MIN_MEMORY_MIB}MiB, like 512MiB or 4GiB`]);
  }
  if (diskReserve !== undefined && parseSize(diskReserve) === null)
    problems.push(["diskReserve", "must be 0, or a size like 500MiB or 20GiB"]);
  return problems;
}

/** Splits a command line into words, with the quotes and backslashes of a shell. Expands nothing. Null if a quote is not closed. */
function shellWords(line: string): string[] | null {
  const words: string[] = [];
  let word: string | null = null;
  let length = 0;
  for (const [piece, blanks, single, double, escaped, plain] of line.matchAll(SHELL_TOKEN)) {
    length += piece.length;
    if (escaped === "\n") continue;
    if (blanks !== undefined && word !== null) words.push(word);
    word = blanks === undefined ? (word ?? "") + (single ?? double?.replace(/\\(["\\$`])/g, "$1") ?? escaped ?? plain) : null;
  }
  if (length < line.length) return null;
  return word === null ? words : [...words, word];
}
