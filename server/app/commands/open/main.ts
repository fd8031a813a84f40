import { spawn } from "node:child_process";
import { existsSync } from "node:fs";
import { release } from "node:os";
import { join } from "node:path";
import { setTimeout as delay } from "node:timers/promises";
import type {
  Agent,
  AgentProgram,
  AgentSandbox,
  ProgramInstallation,
  Readiness,
  Repository,
  SessionActivity,
  SetupProposal,
} from "../../../../generated/gateway/types.ts";
import { trustText } from "../../../../packages/project-setup/trust-text.ts";
import { wrapMessage } from "../../../../packages/strings/wrap-text.ts";
import { PROGRAMS } from "../../../agents/agent-programs.ts";
import { mainFolderOf } from "../../../agents/user-setup/project.ts";
import type { Env } from "../../../core/config/variables.ts";
import { isFolderLocked } from "../../../core/storage/data-folder/folder-lock.ts";
import { Layout } from "../../../core/storage/data-folder/layout.ts";
import { ownVersion } from "../../../core/util/own-version.ts";
import { isWithin } from "../../../files/workspace/workspace-path.ts";
import { gitProblem } from "../../../sessions/git/git-version.ts";
import { tunnelWarning } from "../../../transports/http/origin-policy.ts";
import { ownerKey } from "../../../transports/http/owner-gate.ts";
import { EXIT_FAILURE, NEEDS_WSL } from "../../bootstrap.ts";
import { readGateway } from "../../gateway-process.ts";
import { CommandFailure, expectWritable, explain } from "../command-failure.ts";
import { listAll, request, send, withJson } from "./gateway-requests.ts";
import { ensureGateway, installedAgents, namedOrigins, stopGateway } from "./local-gateway.ts";
import {
  describeSandbox,
  isolates,
  readSwitch,
  rememberSwitch,
  type SandboxSwitch,
  sandboxSettingsOf,
  wouldIsolate,
} from "./sandbox-switch.ts";
import { withoutProject } from "./shell-environment.ts";
import { isAnsweredYes } from "./terminal-question.ts";

const PROGRESS_MS = 1_000;

// `diminuendo` has changed to the top folder of the repository, and has set these variables. A DATA_DIR is the user's own.
try {
  const { DIMINUENDO_DATA_DIR: dataDir = "", DIMINUENDO_SWITCH: flag } = process.env;
  await openRepository(process.cwd(), dataDir, flag === "auto" || flag === "off" ? flag : undefined);
} catch (error) {
  process.stderr.write(`${explain(error)}\n`);
  process.exitCode = EXIT_FAILURE;
}

/** @param flag the position to which the user turns the switch of the sandbox */
async function openRepository(folder: string, dataDir: string, flag: SandboxSwitch | undefined): Promise<void> {
  if (process.platform === "win32") throw new CommandFailure(NEEDS_WSL);
  if (isWithin(folder, dataDir)) {
    throw new CommandFailure(`The repository ${folder} contains the data folder. Run the command in a project, or set XDG_DATA_HOME.`);
  }
  expectWritable(dataDir, { creates: true });
  const { environment, changed } = withoutProject(process.env, folder);
  const ofGit = await gitProblem(environment);
  if (ofGit !== null) print(ofGit);
  const mode = await applySwitch(dataDir, environment, flag);
  const { url, version, isNew } = await ensureGateway(dataDir, { ...environment, SANDBOX: mode });
  print(`${isNew ? "Started a gateway" : "A gateway runs"} at ${url}, with its data in ${dataDir}. Stop it with: diminuendo stop`);
  if (version !== ownVersion()) print(`It has version ${version}. To use ${ownVersion()}, stop it and run diminuendo again.`);
  else if (!isNew) await reportFailedChecks(url);
  const agents = await listAll<Agent>(`${url}/api/v1/agents`);
  await checkNamedSettings(url);
  for (const warning of namedOrigins().flatMap((origin) => tunnelWarning(origin) ?? [])) print(`DIMINUENDO_ALLOWED_ORIGINS: ${warning}`);
  print(describeSandbox(sandboxStates(agents), environment["SANDBOX"]));
  if (isNew && changed.length > 0) print(`Sessions do not get what this shell has set for its project, in: ${changed.join(", ")}.`);
  if (isNew && environment["IN_NIX_SHELL"]) {
    print("Sessions of all repositories get the tools of this Nix shell. To avoid that, stop the gateway and start it outside.");
  }
  const hasOwnCatalogue = existsSync(join(dataDir, "agents.json"));
  const missing = installedAgents(environment).flatMap(([name]) => (agents.some(({ agentType }) => agentType === name) ? [] : name));
  if (missing.length > 0 && !hasOwnCatalogue) {
    print(
      `The gateway has started without ${missing.join(", ")}. To add agents that you have installed since, stop it and run diminuendo again.`,
    );
  } else if (agents.every(({ runtime }) => runtime === "demo")) {
    print("Only demo agents were found. Set up an agent in the browser.");
  }
  const repository = await register(`${url}/api/v1/repositories`, folder);
  const page = `${url}/?repository=${repository.id}`;
  // In WSL the browser runs on Windows, where the gateway cannot see its user.
  const isWsl = process.env["WSL_DISTRO_NAME"] || /microsoft/i.test(release());
  const link = isWsl ? `${page}&key=${await ownerKey(new Layout(dataDir))}` : page;
  print(`Open ${link}`);
  openBrowser(link, process.env);
  const agentType = agents.find(({ isDefault }) => isDefault)?.agentType;
  // In the user's own catalogue, the name can mean another program.
  const program = hasOwnCatalogue ? undefined : PROGRAMS.find(({ vendorCommand }) => vendorCommand === agentType);
  // A session installs and asks again, so the command succeeds in any case.
  const report = (error: unknown) => void print(explain(error));
  const showProgress = program && (await startInstallation(`${url}/api/v1/agent-programs`, program.id).catch(report));
  if (repository.isTrusted === false) await askForTrust(`${url}/api/v1/repositories/${repository.id}`, agentType).catch(report);
  await showProgress?.().catch(report);
}

/** Shows the programs of a repository that an agent would run, and asks for consent in a terminal. */
async function askForTrust(url: string, agentType: string | undefined): Promise<void> {
  const { consent } = await request<SetupProposal>(`${url}/setup?${new URLSearchParams(agentType === undefined ? {} : { agentType })}`);
  if (consent === undefined) return;
  // A line break would change the commands that it shows.
  process.stdout.write(`\n${trustText(consent)}\n`);
  const isYes = process.stdin.isTTY && process.stdout.isTTY && (await isAcceptedHere(url));
  // No leaves an acceptance in the browser as it is.
  const { isTrusted } = await request<Repository>(url, isYes ? withJson("PATCH", consent.acceptance) : {});
  print(
    isTrusted ? "The repository is trusted." : "The agent works without these files. To accept them later: diminuendo repositories trust .",
  );
}

/** Asks for consent, and returns whether the answer is yes. The question ends when the repository is accepted in the browser. */
async function isAcceptedHere(url: string): Promise<boolean> {
  const elsewhere = new AbortController();
  const check = async () => {
    const repository = await request<Repository>(url).catch(() => undefined);
    if (repository?.isTrusted) elsewhere.abort();
  };
  const timer = setInterval(check, PROGRESS_MS);
  return isAnsweredYes("Accept? You can also answer in the browser.", elsewhere.signal).finally(() => clearInterval(timer));
}

/** Reports why a running gateway cannot work, for example because an update has replaced its files. */
async function reportFailedChecks(url: string): Promise<void> {
  const { checks = [] } = (await send<Partial<Readiness>>(`${url}/ready`)).body;
  for (const { required, reason } of checks) if (required && reason !== undefined) print(reason);
}

/** Reports a port or an origin that the user has named, and the gateway does not use. @throws CommandFailure for an origin */
async function checkNamedSettings(url: string): Promise<void> {
  const port = process.env["DIMINUENDO_PORT"] || "0";
  if (![0, Number(new URL(url).port || 80)].includes(Number(port))) {
    print(`DIMINUENDO_PORT=${port} is not used. It applies when the gateway starts, if the port is free.`);
  }
  for (const origin of namedOrigins()) {
    await request(`${url}/api/v1/agents`, { headers: { origin } }).catch(() => {
      throw new CommandFailure(`It was started without ${origin} in DIMINUENDO_ALLOWED_ORIGINS. Run diminuendo stop, and try again.`);
    });
  }
}

/** Starts to install a program, and returns the function that shows the progress until the end; undefined if the gateway has it. */
async function startInstallation(url: string, programId: string): Promise<(() => Promise<void>) | undefined> {
  const read = async () => (await listAll<AgentProgram>(url)).find(({ id }) => id === programId);
  const program = await read();
  if (program === undefined || program.usesOwnCommand !== false || program.installedVersion !== undefined) return undefined;
  const started = await request<ProgramInstallation>(`${url}/${programId}/install`, withJson("POST", { version: program.version }));
  return () => followInstallation(started, read);
}

async function followInstallation(started: ProgramInstallation, read: () => Promise<AgentProgram | undefined>): Promise<void> {
  let installation: ProgramInstallation | undefined = started;
  print("The agent is installed once. After Ctrl-C, that continues in the background.");
  while (installation?.state === "running") {
    if (process.stdout.isTTY) process.stdout.write(`${installation.message.slice(0, (process.stdout.columns || 80) - 1)}\r`);
    await delay(PROGRESS_MS);
    installation = (await read())?.installation;
  }
  if (process.stdout.isTTY) process.stdout.clearLine(0);
  if (installation !== undefined) print(installation.message);
}

/**
 * Returns the `SANDBOX` of a new gateway. If the user has named a mode, stops a gateway that runs in the other one.
 *
 * @throws CommandFailure if the mode cannot be used. The switch and the gateway then stay as they are.
 */
async function applySwitch(dataDir: string, env: Env, flag: SandboxSwitch | undefined): Promise<string> {
  const remembered = await readSwitch(dataDir);
  const running = isFolderLocked(dataDir) ? await readGateway(dataDir) : null;
  if (flag === undefined && running !== null && !env["SANDBOX"]) return remembered;
  const settings = sandboxSettingsOf(env, flag ?? remembered);
  if (flag === undefined && running === null) return settings.mode;
  const isWanted = await wouldIsolate(settings, env, flag === "auto" && !env["SANDBOX"]);
  if (running !== null && isWanted !== isolates(sandboxStates(await listAll<Agent>(`${running.url}/api/v1/agents`)))) {
    const activity = await listAll<SessionActivity>(`${running.url}/api/v1/activity`);
    if (activity.some(({ activeTurn, queuedTurns, background = [] }) => activeTurn !== null || queuedTurns + background.length > 0)) {
      const state = isWanted ? "without a sandbox" : "in a sandbox";
      throw new CommandFailure(`Agents are working ${state}. Run the command again when they have finished, or after: diminuendo stop`);
    }
    await stopGateway(dataDir);
    print(`Stopped the gateway and its terminals, to turn the sandbox ${isWanted ? "on" : "off"}.`);
  }
  if (flag !== undefined) await rememberSwitch(dataDir, flag);
  return settings.mode;
}

function sandboxStates(agents: readonly Agent[]): AgentSandbox[] {
  return agents.flatMap(({ sandbox }) => sandbox ?? []);
}

async function register(url: string, location: string): Promise<Repository> {
  // Running the command in a folder does not imply consent to its programs. A worktree shares the consent for its repository.
  const main = mainFolderOf(location);
  const isTrusted = main !== location && (await listAll<Repository>(url)).some((one) => one.location === main && one.isTrusted === true);
  try {
    return await request<Repository>(url, withJson("POST", { kind: "folder", location, isTrusted }));
  } catch (error) {
    const known = (await listAll<Repository>(url).catch(() => [])).find((repository) => repository.location === location);
    if (known === undefined) throw error;
    return known;
  }
}

function print(line: string): void {
  process.stdout.write(`${wrapMessage(line, process.stdout.columns)}\n`);
}

/** Opens a URL in the user's browser, if there is one. Failures are ignored, because the caller prints the URL. */
function openBrowser(url: string, env: Env): void {
  const [command, ...args] = browserCommand(env);
  if (command === undefined) return;
  spawn(command, [...args, url], { detached: true, stdio: "ignore" })
    .on("error", () => undefined)
    .unref();
}

function browserCommand(env: Env): string[] {
  if (env["BROWSER"]) return env["BROWSER"] === "none" ? [] : [env["BROWSER"]];
  if (env["SSH_CONNECTION"]) return [];
  if (process.platform === "darwin") return ["open"];
  return env["DISPLAY"] || env["WAYLAND_DISPLAY"] ? ["xdg-open"] : [];
}
