import { spawn } from "node:child_process";
import { accessSync, constants, existsSync } from "node:fs";
import { open, readFile, rename, rm, writeFile } from "node:fs/promises";
import { type AddressInfo, createServer } from "node:net";
import { homedir } from "node:os";
import { delimiter, isAbsolute, join } from "node:path";
import { setTimeout as delay } from "node:timers/promises";
import { fileURLToPath } from "node:url";
import type { AgentConfig } from "../../../../generated/gateway/types.ts";
import { StorageError } from "../../../../packages/event-log/storage-error.ts";
import { commandLineOf, PROGRAMS, UNTESTED_PROGRAMS } from "../../../agents/agent-programs.ts";
import { recordOfferedAssistant } from "../../../agents/default-assistant.ts";
import { type Environment, withUserEnvironment } from "../../../agents/process/process-environment.ts";
import { KEY_PROVIDERS } from "../../../agents/sandbox/keys/key-providers.ts";
import { readAssistant } from "../../../core/config/assistant.ts";
import { ALLOCATOR, heapFlagsBeside } from "../../../core/config/memory.ts";
import { VARIABLES } from "../../../core/config/variable-definitions.ts";
import { type Env, list } from "../../../core/config/variables.ts";
import { isFolderLocked, lockFolder } from "../../../core/storage/data-folder/folder-lock.ts";
import { Layout } from "../../../core/storage/data-folder/layout.ts";
import { nullIfAbsent } from "../../../core/util/files.ts";
import { forgetProcess, markStopped, type RecordedGateway, readEarlierGateway, readGateway, readProcess } from "../../gateway-process.ts";
import { CommandFailure, expectWritable } from "../command-failure.ts";
import { signalGateway } from "../signal-gateway.ts";
import { readSwitch } from "./sandbox-switch.ts";
import { ensurePrivateFolder, placeWorkspaces } from "./workspace-folder.ts";

const GATEWAY = fileURLToPath(new URL("../../../serve.js", import.meta.url));
const DEFAULT_PORT = 8080;
/** Time in which a gateway has to start, in ms. */
const TIMEOUT_MS = 60_000;
const PAUSE_MS = 50;
const SHOWN_LOG_LINES = 10;
/** Folders of the home in which the vendors' installers leave a command that the shell may know only by an alias. */
const INSTALLER_FOLDERS = [".local/bin", ".claude/local"];

/** Settings that are taken from the user's environment. Others, such as `DATABASE_URL`, may be meant for the user's project. */
const INHERITED_VARIABLE =
  /^(ASSISTANT_|ANTHROPIC_|OPENAI_|AZURE_OPENAI_|OPENROUTER_|GEMINI_|GOOGLE_|OLLAMA_|SANDBOX|(HTTPS?|ALL|NO)_PROXY$)/;

/**
 * Returns the gateway of a data folder, and starts it in the background if none runs. The lock of the folder decides whether one runs, so
 * that a stale record or another program on the port is never taken for it.
 *
 * @param user the user's variables, with the `SANDBOX` of a new gateway
 * @throws CommandFailure
 */
export async function ensureGateway(dataDir: string, user: Environment): Promise<RecordedGateway & { isNew: boolean }> {
  await ensurePrivateFolder(dataDir);
  const release = await waitFor(async () => lockUnlessTaken(join(dataDir, "launcher")), "Another command is still starting the gateway.");
  try {
    const isNew = !isFolderLocked(dataDir);
    const check = isNew ? await start(dataDir, user) : null;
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
async function start(dataDir: string, user: Environment): Promise<() => Promise<void>> {
  // A gateway keeps its PATH, so it would still fail after the user has corrected theirs.
  if (onPath("git", user) === null) throw new CommandFailure("Git is not on your PATH. Install it, and run the command again.");
  const earlier = await readEarlierGateway(dataDir);
  const wanted = Number(process.env["DIMINUENDO_PORT"] || (earlier && new URL(earlier.url).port) || DEFAULT_PORT);
  const notice = await placeWorkspaces(dataDir, homedir());
  if (notice !== null) process.stdout.write(`${notice}\n`);
  // An ALLOWED_ORIGINS of the shell may be meant for the user's project, and must not give its pages the user's rights.
  const access = { OWNER_ONLY: "true", ALLOWED_ORIGINS: namedOrigins().join() };
  const own = { ...(await gatewayEnvironment(user, dataDir)), ...access, PORT: String((await freePort(wanted)) ?? (await freePort(0))) };
  const env = withUserEnvironment(own, Object.fromEntries(Object.entries(user).filter(([name]) => !isGatewaySetting(name))));
  await forgetProcess(dataDir);
  // It may have the cause of a crash.
  await rename(logPath(dataDir), `${logPath(dataDir)}.1`).catch(nullIfAbsent);
  const log = await open(logPath(dataDir), "w", 0o600);
  const args = [...heapFlagsBeside(env["NODE_OPTIONS"]), GATEWAY];
  const child = spawn(process.execPath, args, { cwd: dataDir, env, detached: true, stdio: ["ignore", log.fd, log.fd] });
  child.unref();
  await log.close();
  return async () => {
    if (child.exitCode === null && child.signalCode === null) return;
    const lines = (await readFile(logPath(dataDir), "utf8")).trimEnd().split("\n").slice(-SHOWN_LOG_LINES);
    throw new CommandFailure(`The gateway has exited. End of ${logPath(dataDir)}:\n${lines.join("\n")}`);
  };
}

/** Returns the origins of the pages that the user allows. Variables of the command are not among those that sessions get. */
export function namedOrigins(): string[] {
  return list({ ALLOWED_ORIGINS: process.env["DIMINUENDO_ALLOWED_ORIGINS"] }, "ALLOWED_ORIGINS");
}

/** Whether a variable of the user is meant only for the gateway. Gemini CLI has its own meaning for `SANDBOX`. */
function isGatewaySetting(name: string): boolean {
  return name in VARIABLES && /^(ASSISTANT_|SANDBOX)/.test(name);
}

/** Stops the gateway of a data folder. Returns false if none runs. @throws CommandFailure */
export async function stopGateway(dataDir: string): Promise<boolean> {
  expectWritable(dataDir);
  const record = await readProcess(dataDir);
  const isRunning = record !== null && isFolderLocked(dataDir);
  if (isRunning) {
    signalGateway(dataDir, record, "SIGTERM");
    await waitFor(async () => (isFolderLocked(dataDir) ? null : true), "The gateway has not stopped. See its log.");
  }
  await markStopped(dataDir);
  return isRunning;
}

function logPath(dataDir: string): string {
  return join(dataDir, "gateway.log");
}

/** Returns null if the port is in use on either address of `localhost`. For 0, returns any free port. */
function freePort(port: number): Promise<number | null> {
  if (!Number.isInteger(port) || port < 0 || port > 65_535) throw new CommandFailure("DIMINUENDO_PORT must be a number from 0 to 65535.");
  return new Promise((resolve) => {
    const server = createServer().once("error", () => resolve(null));
    server.listen(port, "127.0.0.1", () => {
      const found = (server.address() as AddressInfo).port;
      const onIpv6 = createServer();
      onIpv6.once("error", ({ code }: NodeJS.ErrnoException) => server.close(() => resolve(code === "EADDRINUSE" ? null : found)));
      onIpv6.listen(found, "::1", () => onIpv6.close(() => server.close(() => resolve(found))));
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
async function waitFor<Value>(read: () => Promise<Value | null>, message: string): Promise<Value> {
  for (const deadline = performance.now() + TIMEOUT_MS; performance.now() < deadline; await delay(PAUSE_MS)) {
    const value = await read();
    if (value !== null) return value;
  }
  throw new CommandFailure(message);
}

/** Returns the environment of the user's gateway. Writes the agents that it finds, unless the data folder has an `agents.json`. */
async function gatewayEnvironment(user: Env, dataDir: string): Promise<Env> {
  const isInherited = (name: string) =>
    INHERITED_VARIABLE.test(name) || !(name in VARIABLES || name.startsWith("OTEL_") || name === "NODE_ENV");
  const inherited = Object.fromEntries(Object.entries(user).filter(([name]) => isInherited(name)));
  const env = { ...ALLOCATOR, ...inherited, DEV_MODE: "true", HOST: "127.0.0.1", DATA_DIR: dataDir };
  const [own, found] = cataloguesIn(dataDir);
  if (existsSync(own)) return { ...env, AGENTS_FILE: own };
  const programs = installedAgents(env);
  if (programs.length === 0) {
    await rm(found, { force: true });
    return env;
  }
  // The gateway offers the assistant beside a file only if that is recorded.
  const [source] = readAssistant(env, []).assistantSources;
  if (source !== undefined) await recordOfferedAssistant(new Layout(dataDir), { provider: source.provider });
  await writeFile(found, `${JSON.stringify(Object.fromEntries(programs), null, 2)}\n`);
  return { ...env, AGENTS_FILE: found };
}

/** Returns the paths of the user's own agent catalogue, and of the one that is written without it. */
function cataloguesIn(dataDir: string): [own: string, found: string] {
  return [join(dataDir, "agents.json"), join(dataDir, "found-agents.json")];
}

/** Returns the variables that the gateway of a data folder has from that folder, and not from the user's shell. */
export async function recordedSettings(dataDir: string): Promise<Env> {
  const gateway = await readGateway(dataDir);
  return {
    DATA_DIR: dataDir,
    PORT: gateway === null ? undefined : new URL(gateway.url).port,
    AGENTS_FILE: cataloguesIn(dataDir).find(existsSync),
    SANDBOX: await readSwitch(dataDir),
  };
}

/** Returns the listed programs that the user has, by themselves or as their vendor's command. The first one is the default. */
export function installedAgents(env: Env): (readonly [string, AgentConfig])[] {
  const home = env["HOME"] || homedir();
  const find = (name: string, userFolder = "") =>
    userFolder === "" || existsSync(join(home, userFolder))
      ? (onPath(name, env) ?? INSTALLER_FOLDERS.map((folder) => join(home, folder, name)).find(isExecutable))
      : undefined;
  const tested = PROGRAMS.flatMap((program) => {
    const { name: title, vendorCommand: name, credentials: keys, variables = [], authMethod: keyMethod } = program;
    const own = onPath(program.command, env);
    if (find(name, program.userFolder) === undefined && (own === null || name === program.command)) return [];
    const method = keyMethod && keys.some((key) => env[key]) ? { authMethod: keyMethod } : {};
    return { name, title, passEnv: passedVariables(keys, variables, env), ...method, ...commandLineOf(program, own) };
  });
  const untested = UNTESTED_PROGRAMS.flatMap(({ name: title, command: name, args = [], credentials, userFolder }) => {
    const command = find(name, userFolder);
    if (command === undefined) return [];
    return { name, title: `${title} (untested)`, passEnv: passedVariables(credentials, [], env), command, args: [...args] };
  });
  return [...tested, ...untested].map(({ name, ...entry }, index) => [name, { runtime: "acp", ...entry, default: index === 0 }]);
}

/** Returns those of a program's keys, their base URLs and its further variables that are set. Pure. */
function passedVariables(keys: readonly string[], variables: readonly string[], env: Env): string[] {
  const names = [...keys, ...variables];
  // A key that is meant for another server must not go to the provider's default URL.
  const urls = KEY_PROVIDERS.filter(({ keyVariables }) => keyVariables.some((key) => names.includes(key))).flatMap(
    ({ urlVariables }) => urlVariables,
  );
  return [...new Set([...names, ...urls])].filter((variable) => env[variable]);
}

function onPath(program: string, env: Env): string | null {
  const folders = (env["PATH"] ?? "").split(delimiter).filter((folder) => isAbsolute(folder));
  return folders.map((folder) => join(folder, program)).find(isExecutable) ?? null;
}

function isExecutable(path: string): boolean {
  try {
    accessSync(path, constants.X_OK);
    return true;
  } catch {
    return false;
  }
}
