import { hash, randomUUID } from "node:crypto";
import { constants, existsSync } from "node:fs";
import { cp, mkdir, stat, utimes } from "node:fs/promises";
import { homedir } from "node:os";
import { basename, dirname, join, resolve } from "node:path";
import { LIMITS } from "../../../generated/gateway/limits.ts";
import type { AcpAgent } from "../../../generated/gateway/types.ts";
import { untilAborted } from "../../../packages/async/timeout.ts";
import { shellQuoted } from "../../../packages/strings/shell-words.ts";
import { managedProgramOf } from "../../agents/agent-programs.ts";
import { readHomeFile, writeHomeFile } from "../../agents/home/home-files.ts";
import { linkTools } from "../../agents/home/home-tools.ts";
import { PackageCaches } from "../../agents/home/package-caches.ts";
import { copySettings } from "../../agents/home/settings-files.ts";
import { minimalEnvironment } from "../../agents/process/process-environment.ts";
import { AgentError, type AgentLaunchSettings } from "../../agents/runtime/agent-runtime.ts";
import { mountsOtherFolders } from "../../agents/sandbox/launchers/command-words.ts";
import type { ModuleContext } from "../../core/modules/module.ts";
import type { Layout } from "../../core/storage/data-folder/layout.ts";
import { removeTree } from "../../core/storage/data-folder/remove-tree.ts";
import { syncDisk } from "../../core/util/durable-files.ts";
import { namesIn, nullIfAbsent } from "../../core/util/files.ts";
import { parsedRecord } from "../../core/util/json.ts";
import { runCommand } from "../../repositories/setup/run-command.ts";
import type { StartingSession } from "../../sessions/agent/launch-settings.ts";
import { commandFileOf, type NpxCall, parseNpxCall } from "./npx-call.ts";

/** Interval at which a package without an exact version is updated, in ms. */
const UPDATE_MS = 86_400_000;
/** Time after its last start for which a replaced installation is kept, in ms. */
const UNUSED_MS = 7 * 86_400_000;
/** Cooldown after a failed installation, in ms. */
const COOLDOWN_MS = 600_000;
/** Copy of the package's `package.json`. The original may exist only in an image. */
const MANIFEST = "manifest.json";
/** Takes the package's name, its spec, npm and options. Like npx, it prefers a global package of the machine or the image. */
const INSTALL = `set -e; name=$1 spec=$2 npm=$3; shift 3
if [ -d node_modules ]; then :
elif own=$("$npm" ls -g --parseable --userconfig "$HOME/machine.npmrc" "$spec") && [ -n "$own" ]; then ln -s "\${own%/"$name"}" node_modules
else "$npm" install --prefix . --no-audit --no-fund --no-update-notifier --fetch-retry-mintimeout=1000 --fetch-retry-maxtimeout=3000 "$@" "$spec"
fi
cp "node_modules/$name/package.json" ${MANIFEST}
[ -L node_modules ] || chmod -R a-w node_modules`;

interface Installed {
  /** Name of its folder. */
  readonly id: string;
  /** Path of the command in the package. */
  readonly file: string;
  readonly version: unknown;
  readonly checkedAt: number;
}

interface InstallRequest {
  readonly entry: AcpAgent;
  readonly call: NpxCall;
  readonly settings: AgentLaunchSettings;
  /** File with the `Installed` that agents start. The installations are beside it. */
  readonly record: string;
}

interface Attempt {
  /** Resolves when agents can start the installation; with undefined if it has failed. */
  readonly usable: Promise<Installed | undefined>;
  readonly ended: Promise<void>;
  readonly failedAt?: number;
}

export interface NpxProgramsOptions extends Pick<ModuleContext, "logger" | "now"> {
  readonly layout: Layout;
  readonly closed: AbortSignal;
}

/**
 * Installs the package that an entry names for npx once for a tenant, and starts it from a read-only folder. The installation has the
 * agent's rules and variables, but its own sandbox, and nothing that a session has written.
 */
export class NpxPrograms {
  readonly #options: NpxProgramsOptions;
  readonly #caches: PackageCaches;
  /** Running and failed installations, by their record. */
  readonly #attempts = new Map<string, Attempt>();

  constructor(options: NpxProgramsOptions) {
    this.#options = options;
    this.#caches = new PackageCaches(options.layout, options.now);
  }

  /** Returns no program if the installation fails. npx then runs in the session's home, and reports the cause. @throws AgentError */
  async provide(entry: AcpAgent, starting: StartingSession, settings: AgentLaunchSettings): Promise<Partial<AgentLaunchSettings>> {
    const [{ tenantId, session, signal }, { home, isolation, program }, now] = [starting, settings, this.#options.now()];
    const isManaged = managedProgramOf(entry) !== undefined;
    const call = parseNpxCall(isManaged ? (program ?? []) : [entry.command, ...(entry.args ?? [])]);
    if (call === undefined || home === undefined || (isolation && !mountsOtherFolders(isolation.launcher))) return {};
    // Install scripts receive personal credentials.
    const owner = settings.isPersonal || settings.hasConnections ? session.createdBy : "";
    const folder = await this.#caches.open(tenantId, { programsOf: [session.agentType, owner] });
    // Terminals share the agent's sandbox only if they have the same mounts.
    const mounted = { home: { ...home, mounts: [...home.mounts, { source: folder, target: folder, isWritable: false }] } };
    if (starting.isTerminal) return mounted;
    const registries = Object.entries({ ...entry.env, ...settings.environment }).filter(([name]) => /^npm_config_.*registry$/i.test(name));
    const record = join(folder, `${digest(JSON.stringify([call, registries, isolation?.launcher, process.arch]))}.json`);
    let installed = await readInstalled(record);
    const isDue = installed === undefined || (!call.isPinned && now - installed.checkedAt > UPDATE_MS);
    // Sign-ins and deletions lack the operator's `.npmrc`.
    if (isDue && home.operatorSettings !== undefined) {
      const usable = this.#attempt({ entry, call, settings, record });
      const message = "The agent's program is being installed. Try again when that has ended.";
      installed ??= await untilAborted(usable, signal, () => new AgentError({ code: "UPSTREAM_TIMEOUT", message }));
    }
    if (installed === undefined) return mounted;
    await utimes(join(folder, installed.id), new Date(now), new Date(now));
    const modules = join(folder, installed.id, "node_modules");
    // The entry's arguments follow these words. Only those of a managed program come without the ones for npx.
    const script = `PATH=$0:$PATH program=$1; shift ${1 + (isManaged ? 0 : call.length)}; exec "$program" "$@"`;
    return { ...mounted, program: ["/bin/sh", "-c", script, join(modules, ".bin"), join(modules, call.name, installed.file)] };
  }

  /** Resolves when no installation runs. */
  async settled(): Promise<void> {
    await Promise.all([...this.#attempts.values()].map(({ ended }) => ended));
  }

  /** Never rejects. */
  #attempt(request: InstallRequest): Attempt["usable"] {
    const [{ logger, now }, { record, call }] = [this.#options, request];
    const last = this.#attempts.get(record);
    if (last !== undefined && now() - (last.failedAt ?? now()) < COOLDOWN_MS) return last.usable;
    const installing = this.#install(request);
    const usable = installing.catch(() => undefined);
    const ended: Promise<void> = installing
      .then((installed) => publish(record, installed, now()))
      .then(
        () => void this.#attempts.delete(record),
        (error: unknown) => {
          this.#attempts.set(record, { usable, ended, failedAt: now() });
          logger.warn({ package: call.spec, error }, "installing an agent program failed");
        },
      );
    this.#attempts.set(record, { usable, ended });
    return usable;
  }

  async #install(request: InstallRequest): Promise<Installed> {
    const [{ entry, call, record }, id, now] = [request, randomUUID(), this.#options.now()];
    const [folder, before] = [dirname(record), await readInstalled(record)];
    // The home is beside the folder, where no session sees it.
    const [target, home] = [join(folder, id), `${folder}.${id}`];
    try {
      for (const path of [target, home]) await mkdir(path, { mode: 0o700 });
      // What npx has installed for the gateway's user also starts offline.
      const own = join(homedir(), ".npm/_npx", digest(call.spec));
      const isCopy = before === undefined && managedProgramOf(entry) === undefined && existsSync(join(own, "node_modules", call.name));
      if (isCopy) await cp(own, target, { recursive: true, verbatimSymlinks: true, mode: constants.COPYFILE_FICLONE });
      await this.#runNpm(request, target, home);
      const { bin, version } = parsedRecord((await readHomeFile(target, MANIFEST)) ?? "") ?? {};
      const file = commandFileOf(call, bin);
      if (file === undefined) throw new Error("The package has no such command.");
      if (before === undefined || before.version !== version) return { id, file, version, checkedAt: isCopy ? 0 : now };
      await removeTree(target);
      return { ...before, checkedAt: now };
    } catch (error) {
      await removeTree(target);
      throw error;
    } finally {
      await removeTree(home);
    }
  }

  /** @throws Error with the end of npm's output */
  async #runNpm({ entry, call, settings }: InstallRequest, workspace: string, path: string): Promise<void> {
    const { logger, closed } = this.#options;
    const { home, isolation } = settings;
    await linkTools(path, homedir(), isolation, process.env);
    const npmrc = home?.operatorSettings?.find((file) => file.path === ".npmrc");
    // A sandbox gives the first one another prefix.
    if (npmrc) for (const name of [".npmrc", "machine.npmrc"]) await copySettings(path, { ...npmrc, path: name });
    const given = Object.entries({ ...minimalEnvironment(process.env, entry.passEnv), ...entry.env, ...settings.environment });
    const moved = given.map(([name, value]) => [name, value.replaceAll(home?.path ?? path, () => path)]);
    const launchSettings: AgentLaunchSettings = {
      ...settings,
      environment: { ...Object.fromEntries(moved), HOME: path },
      home: { path, mounts: [] },
      isolation: isolation && { ...isolation, inPlace: undefined, read: [...isolation.read, ...(home?.readable ?? [])] },
    };
    const npm = entry.command.includes("/") ? resolve(entry.command, "../npm") : "npm";
    const words = [call.name, call.spec, npm, ...call.options].map(shellQuoted);
    let last = "";
    const add = (text: string) => {
      last = (last + text).slice(-1000);
    };
    const command = `set -- ${words.join(" ")}\n${INSTALL}`;
    const { exitCode, message } = await runCommand(
      { entry, workspace, launchSettings, logger },
      { name: "set-up", command, timeLimitMs: LIMITS.programInstallTimeout, output: { add }, signal: closed },
    );
    if (exitCode !== 0) throw new Error(last || message);
  }
}

/** Records an installation, and removes those that are no longer used. */
async function publish(record: string, installed: Installed, now: number): Promise<void> {
  const folder = dirname(record);
  // After a power cut, empty files would count as installed.
  await syncDisk(join(folder, installed.id));
  await writeHomeFile(folder, basename(record), JSON.stringify(installed));
  for (const name of await namesIn(folder)) {
    const facts = await stat(join(folder, name)).catch(nullIfAbsent);
    if (name !== installed.id && facts?.isDirectory() && now - facts.mtimeMs > UNUSED_MS) await removeTree(join(folder, name));
  }
}

/** Returns undefined if there is no installation, or the limit of caches has removed it. */
async function readInstalled(record: string): Promise<Installed | undefined> {
  const installed = parsedRecord((await readHomeFile(dirname(record), basename(record))) ?? "") as Installed | null;
  return installed !== null && existsSync(join(dirname(record), installed.id, MANIFEST)) ? installed : undefined;
}

/** Returns a short hash. npx names its folders by the same one. Pure. */
function digest(text: string): string {
  return hash("sha512", text).slice(0, 16);
}
