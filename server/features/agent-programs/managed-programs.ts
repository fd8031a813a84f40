import { existsSync } from "node:fs";
import { mkdir, rm } from "node:fs/promises";
import { LIMITS } from "../../../generated/gateway/limits.ts";
import { SCALARS } from "../../../generated/gateway/scalars.ts";
import type { AcpAgent, AgentProgram, ProgramInstallation } from "../../../generated/gateway/types.ts";
import { untilAborted, waitAtMost } from "../../../packages/async/timeout.ts";
import { isProgram } from "../../agents/agent-problems.ts";
import { managedProgramOf, PROGRAMS, type Program } from "../../agents/agent-programs.ts";
import type { AgentCatalogue } from "../../agents/catalogue.ts";
import type { Environment } from "../../agents/process/process-environment.ts";
import { AgentError } from "../../agents/runtime/agent-runtime.ts";
import type { ModuleContext } from "../../core/modules/module.ts";
import { GatewayError } from "../../core/request/gateway-error.ts";
import { safeMessage } from "../../core/security/error-message.ts";
import type { Layout } from "../../core/storage/data-folder/layout.ts";
import { omitUndefined } from "../../core/util/objects.ts";
import type { SmallFiles } from "../../core/util/small-files.ts";
import { isOlder } from "../../core/util/versions.ts";
import type { LaunchSettingsSource, StartingSession } from "../../sessions/agent/launch-settings.ts";
import { installPackage, readLatestVersion } from "./npm.ts";
import { NpxPrograms } from "./npx-programs.ts";
import { ProgramFolder } from "./program-folder.ts";
import { findVendorProgram } from "./vendor-program.ts";

/** Time in which the registry has to name a version, in ms. Shorter than the default timeout of the SDK. */
const LOOKUP_MS = 20_000;
/** Cooldown of installations in the background, in ms. */
const COOLDOWN_MS = 3_600_000;
/** Minimum interval between reports to a session, in ms. It grows to a tenth of the time that the session has waited. */
const REPORT_MS = 1_000;
/** Time for which a request waits for another gateway, in ms. */
const PEER_MS = 2_000;
const PEER_CALL = "programs.installations";
const REMEDY = "The next turn tries again. To choose another version, see diminuendo agents update.";
const NOTICE = {
  type: "agent.notice",
  severity: "warning",
  title: "The agent may not run in its tested version.",
  description: "The gateway could not install it, so npx has started it. To see why, run: diminuendo agents programs",
} as const;

export interface ManagedProgramsOptions extends Pick<ModuleContext, "gateways" | "logger" | "now"> {
  readonly config: Pick<ModuleContext["config"], "devMode">;
  readonly layout: Layout;
  /** Store of the chosen versions; the disk by default. */
  readonly files?: SmallFiles;
  /** The gateways that install into other folders; none by default. */
  readonly otherDisks?: ModuleContext["gateways"];
  readonly catalogue: Pick<AgentCatalogue, "entries">;
  readonly isSandboxed: (agentType: string) => boolean;
}

interface Installation {
  readonly programId: string;
  readonly view: ProgramInstallation;
  /** Resolves when `view` has its final state. */
  readonly ended: Promise<void>;
}

/** Installs the listed agent programs once for all tenants, and provides them to the agents that start. */
export class ManagedPrograms {
  readonly #options: ManagedProgramsOptions;
  /** The last installation by this process in each folder of versions, the newest last. */
  readonly #installations = new Map<string, Installation>();
  readonly #closing = new AbortController();
  readonly #npx: NpxPrograms;

  constructor(options: ManagedProgramsOptions) {
    this.#options = options;
    this.#npx = new NpxPrograms({ ...options, closed: this.#closing.signal });
    options.gateways.serve(PEER_CALL, () => this.#views());
  }

  /** Follows the source of the home folder. */
  readonly provide: LaunchSettingsSource = async (starting, earlier) => {
    const listed = await this.#provideListed(starting, earlier);
    const entry = (starting.tenantCatalogue ?? this.#options.catalogue).entries.get(starting.session.agentType);
    // After a failed installation, the turn does not wait for a second one.
    if (entry?.runtime !== "acp" || listed.notices !== undefined) return listed;
    return { ...listed, ...(await this.#npx.provide(entry, starting, { ...earlier, ...listed })) };
  };

  readonly #provideListed: LaunchSettingsSource = async (starting, { isolation, home }) => {
    const { catalogue, config, layout, now } = this.#options;
    const { tenantCatalogue, session } = starting;
    const entry = (tenantCatalogue ?? catalogue).entries.get(session.agentType);
    const program = managedProgramOf(entry);
    if (entry?.runtime !== "acp" || program === undefined) return {};
    const folder = new ProgramFolder(layout, program);
    const env = tenantCatalogue?.tenantAgent(session.agentType)?.definition.env ?? entry.env ?? {};
    // An image may have another system, or its own version and no network.
    const isImage = isolation?.launcher.kind === "command";
    if (isImage && !folder.hasChoice()) return { program: npxWords(entry, program) };
    // The registry of an entry must not supply the programs of others.
    if (isImage || Object.keys(env).some((name) => /^npm_config_.*(registry|userconfig)$/i.test(name))) {
      return { program: npxWords(entry, program, await folder.wantedVersion()) };
    }
    if (await isProgram(program.command, entry.env?.["PATH"] ?? process.env["PATH"] ?? "")) return {};
    await mkdir(folder.versions, { recursive: true });
    // All versions, and also for terminals, which share the agent's sandbox only if they have the same mounts.
    const mount = { source: folder.versions, target: folder.versions, isWritable: false };
    const mounted = home && isolation ? { home: { ...home, mounts: [...home.mounts, mount] } } : {};
    if (starting.isTerminal) return mounted;
    const own = isolation === undefined ? await this.#withOwnProgram(folder, await folder.wantedVersion(), env) : undefined;
    const used = own?.folder ?? folder;
    const version = await this.#versionFor(used, starting);
    if (version !== undefined) {
      const vendor = Object.entries(used.vendorEnvironment(version)).filter(([name]) => !env[name]);
      const settings = own?.settings ?? (vendor.length > 0 && { environment: Object.fromEntries(vendor) });
      return { ...mounted, ...settings, program: await used.use(version, now()) };
    }
    const reason = this.#installations.get(used.versions)?.view.message;
    if (config.devMode) throw new AgentError({ code: "AGENT_UNAVAILABLE", message: `${reason}\n${REMEDY}` });
    // On a server, npx can have a cache, a proxy or a version that the gateway lacks.
    return { ...mounted, program: npxWords(entry, program), notices: [NOTICE] };
  };

  /** Describes all programs, each with its last installation on any gateway. */
  async list(): Promise<AgentProgram[]> {
    const hasOtherDisks = (this.#options.otherDisks?.others.length ?? 0) > 0;
    const views = [this.#views(), ...(await this.#viewsOfOthers())];
    const searchPath = process.env["PATH"] ?? "";
    return Promise.all(
      PROGRAMS.map(async (program) => {
        const { id, name, version, credentials, command, vendorCommand } = program;
        const usesOwnCommand = await isProgram(command, searchPath);
        const installed = usesOwnCommand || (await isProgram(vendorCommand, searchPath));
        const [installation] = views.flatMap((view) => view?.[id] ?? []).sort((a, b) => b.startedAt.localeCompare(a.startedAt));
        const onAnyDisk = installation?.state === "complete" && hasOtherDisks ? installation.version : undefined;
        const installedVersion = onAnyDisk ?? (await this.#installedVersion(program));
        const optional = omitUndefined({ installedVersion, installation });
        return { id, name, version, credentials: [...credentials], installed, usesOwnCommand, ...optional };
      }),
    );
  }

  /** Returns the registry's newest version, or the tested one if that is newer. @throws GatewayError AGENT_UNAVAILABLE */
  async newestVersion(program: Program): Promise<string> {
    const signal = AbortSignal.any([this.#closing.signal, AbortSignal.timeout(LOOKUP_MS)]);
    try {
      const folder = new ProgramFolder(this.#options.layout, program);
      const latest = await folder.inTemporaryFolder((path) => readLatestVersion(program.packageName, path, signal));
      if (!new RegExp(SCALARS.ProgramVersion.pattern).test(latest)) throw new Error("The registry has named no version.");
      return isOlder(program.version, latest) ? latest : program.version;
    } catch (error) {
      const reason = signal.aborted ? `The registry did not answer within ${LOOKUP_MS / 1000} seconds.` : (error as Error).message;
      throw new GatewayError("AGENT_UNAVAILABLE", safeMessage(`The newest version of ${program.name} is unknown. ${reason}`));
    }
  }

  /**
   * Starts to install a version. Agents start it once that has succeeded.
   *
   * @throws GatewayError CONFLICT
   */
  async choose(program: Program, version: string): Promise<ProgramInstallation> {
    if (await isProgram(program.command, process.env["PATH"] ?? "")) {
      throw new GatewayError("CONFLICT", `Agents run the ${program.command} in the gateway's PATH. Update or remove that one.`);
    }
    const folder = await this.#folderFor(program, version);
    const views = [...(await this.#viewsOfOthers()), this.#views()].map((view) => view?.[program.id]);
    const other = [...views, this.#running(folder)?.view].find((view) => view?.state === "running" && view.version !== version);
    if (other) throw new GatewayError("CONFLICT", `Version ${other.version} is being installed. Try again when that has ended.`);
    return { ...(this.#running(folder) ?? this.#install(folder, version, { isChosen: true })).view };
  }

  /** Removes the versions that are no longer used. */
  async sweep(): Promise<void> {
    const { layout, logger, now } = this.#options;
    for (const program of PROGRAMS) {
      const sweep = (isAdapterOnly: boolean) => new ProgramFolder(layout, program, { isAdapterOnly }).sweep(now());
      const sweeping = sweep(false).then(() => sweep(true));
      await sweeping.catch((error: unknown) => logger.warn({ programId: program.id, error }, "removing old programs failed"));
    }
  }

  /** Cancels the running installations. */
  async close(): Promise<void> {
    this.#closing.abort(new Error("The gateway has shut down."));
    await Promise.all([...this.#installations.values()].map(({ ended }) => ended));
    await this.#npx.settled();
  }

  /**
   * Returns the folder of the adapter alone, and the settings with which it runs the user's own program. Returns undefined if the complete
   * package is needed or already installed. Only for the tested version is it known which programs it works with.
   */
  async #withOwnProgram(complete: ProgramFolder, version: string, env: Environment = {}) {
    const { config, layout } = this.#options;
    const { program, failureFile } = complete;
    if (!config.devMode || version !== program.version || existsSync(failureFile) || (await complete.currentVersion())) return undefined;
    const environment = await findVendorProgram(program, env);
    return environment && { folder: new ProgramFolder(layout, program, { isAdapterOnly: true }), settings: { environment, failureFile } };
  }

  /** Returns the folder from which a version starts for the usual entry, which has the name of the vendor's command. */
  async #folderFor(program: Program, version: string): Promise<ProgramFolder> {
    const complete = new ProgramFolder(this.#options.layout, program);
    if (this.#options.isSandboxed(program.vendorCommand)) return complete;
    return (await this.#withOwnProgram(complete, version))?.folder ?? complete;
  }

  /** The adapter alone counts only while it can start. */
  async #installedVersion(program: Program): Promise<string | undefined> {
    const { layout } = this.#options;
    const hasAdapter = (await new ProgramFolder(layout, program, { isAdapterOnly: true }).currentVersion()) !== undefined;
    return (hasAdapter ? await this.#folderFor(program, program.version) : new ProgramFolder(layout, program)).currentVersion();
  }

  /**
   * Returns the version that an agent starts; undefined if there is none. Waits for an installation only if the chosen version or any
   * version is missing, and on a server not again after a failure.
   *
   * @throws AgentError
   */
  async #versionFor(folder: ProgramFolder, starting: StartingSession): Promise<string | undefined> {
    const [wanted, current] = [await folder.wantedVersion(), await folder.currentVersion()];
    const last = this.#installations.get(folder.versions)?.view;
    if (current === undefined && (last?.state !== "failed" || this.#options.config.devMode)) {
      return waitFor(this.#running(folder) ?? this.#install(folder, wanted), starting);
    }
    // The operator's choice was installed on another disk.
    if (current !== wanted && wanted === (await folder.chosenVersion()) && !(last?.version === wanted && last.state === "failed")) {
      return (await waitFor(this.#running(folder) ?? this.#install(folder, wanted), starting)) ?? current;
    }
    if (current !== wanted && (last === undefined || this.#options.now() - Date.parse(last.startedAt) > COOLDOWN_MS)) {
      this.#install(folder, wanted);
    }
    return current;
  }

  #install(folder: ProgramFolder, version: string, { isChosen = false } = {}): Installation {
    const { files, gateways, logger, now } = this.#options;
    const { id, name, packageName, command, vendorPackage } = folder.program;
    const specs = [`${packageName}@${version}`, ...(vendorPackage === undefined || folder.isAdapterOnly ? [] : [vendorPackage])];
    const title = `${folder.isAdapterOnly ? "the adapter for your " : ""}${name} (${command} ${version})`;
    const view: ProgramInstallation = {
      version,
      state: "running",
      message: `Installing ${title}`,
      startedAt: new Date(now()).toISOString(),
    };
    let count = 0;
    const downloaded = () => {
      view.message = `Installing ${title}, package ${++count}`;
    };
    const timeout = AbortSignal.timeout(LIMITS.programInstallTimeout);
    const signal = AbortSignal.any([this.#closing.signal, timeout]);
    const run = async () => {
      try {
        const install = (path: string) => installPackage(specs, path, signal, downloaded, folder.isAdapterOnly);
        // If this fails, for example offline, the user's own program is tried again.
        if (!folder.has(version)) await folder.add(version, install).finally(() => rm(folder.failureFile, { force: true }));
        // The cache is keyed by the final paths. Without it, the program merely starts later.
        await folder
          .compile(version, signal)
          .catch((error: unknown) => logger.warn({ programId: id, error }, "compiling a program failed"));
        if (isChosen) await gateways.queue("programs").run(id, () => folder.choose(version, files));
        Object.assign(view, { state: "complete", message: `Installed ${title}.` });
        logger.info({ programId: id, version }, "agent program installed");
      } catch (error) {
        const reason = timeout.aborted ? `npm took longer than ${LIMITS.programInstallTimeout / 1000} seconds.` : (error as Error).message;
        Object.assign(view, { state: "failed", message: safeMessage(`${name} (${command} ${version}) could not be installed. ${reason}`) });
        logger.warn({ programId: id, version, reason: view.message }, "installing an agent program failed");
      }
    };
    const installation = { programId: id, view, ended: run() };
    this.#installations.delete(folder.versions);
    this.#installations.set(folder.versions, installation);
    return installation;
  }

  #running({ versions }: ProgramFolder): Installation | undefined {
    const last = this.#installations.get(versions);
    return last?.view.state === "running" ? last : undefined;
  }

  /** A gateway that does not respond has none. */
  #viewsOfOthers(): Promise<(Record<string, ProgramInstallation> | undefined)[]> {
    const { gateways } = this.#options;
    const asked = gateways.others.map((peer) =>
      gateways.call<Record<string, ProgramInstallation>>(peer, PEER_CALL, {}, AbortSignal.timeout(PEER_MS)).catch(() => undefined),
    );
    return Promise.all(asked);
  }

  #views(): Record<string, ProgramInstallation> {
    return Object.fromEntries([...this.#installations.values()].map(({ programId, view }) => [programId, { ...view }]));
  }
}

/** Returns the command line of an entry up to its package, optionally with a version. Pure. */
function npxWords({ command, args = [] }: AcpAgent, program: Program, version?: string): string[] {
  const { packageName, vendorPackage } = program;
  const spec = version === undefined ? packageName : `${packageName}@${version}`;
  const words = vendorPackage === undefined ? [spec] : [`--package=${vendorPackage}`, `--package=${spec}`, program.command];
  return [command, ...args.slice(0, args.indexOf(packageName)), ...words];
}

/** Reports the progress of an installation, and returns its version unless it fails. It continues after an abort. @throws AgentError */
async function waitFor({ view, ended }: Installation, { report, signal }: StartingSession): Promise<string | undefined> {
  const unfinished = () => new AgentError({ code: "UPSTREAM_TIMEOUT", message: `${view.message}. Try again when that has ended.` });
  const startedAt = performance.now();
  while (view.state === "running") {
    const elapsedMs = Math.round(performance.now() - startedAt);
    if (!signal.aborted) report?.(elapsedMs, `${view.message}, ${Math.round(elapsedMs / 1000)} s`);
    await waitAtMost(untilAborted(ended, signal, unfinished), Math.max(REPORT_MS, elapsedMs / 10));
  }
  return view.state === "complete" ? view.version : undefined;
}
