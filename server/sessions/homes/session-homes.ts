import { existsSync } from "node:fs";
import { mkdir } from "node:fs/promises";
import { homedir } from "node:os";
import { join, resolve } from "node:path";
import type { AgentConfig } from "../../../generated/gateway/types.ts";
import { isProgram } from "../../agents/agent-problems.ts";
import type { AgentCatalogue } from "../../agents/catalogue.ts";
import { removeFromHome } from "../../agents/home/home-files.ts";
import {
  type HomePlan,
  hasModelKey,
  namedFolders,
  outermostFolders,
  ownFolders,
  planHome,
  shareableFolders,
  withoutSettingsFolders,
} from "../../agents/home/home-plan.ts";
import { findHomeSources, formerAgentFolders } from "../../agents/home/home-sources.ts";
import { KEYCHAINS } from "../../agents/home/home-tools.ts";
import { cacheEnvironment, PackageCaches } from "../../agents/home/package-caches.ts";
import { findPackageMirrors, NO_MIRRORS, type PackageMirrors } from "../../agents/home/package-mirrors.ts";
import { isModelKey, knownAgentNamed, knownAgentOf } from "../../agents/known-agents.ts";
import { type Environment, isOwnMachine, minimalEnvironment } from "../../agents/process/process-environment.ts";
import type { AgentLaunchSettings } from "../../agents/runtime/agent-runtime.ts";
import { prefersSignIn } from "../../agents/sandbox/keys/inherited-config.ts";
import { operatorEnvironment } from "../../agents/sandbox/keys/key-plan.ts";
import { mountsOtherFolders } from "../../agents/sandbox/launchers/command-words.ts";
import { resolvePath } from "../../agents/sandbox/mounts/resolve-path.ts";
import { EXCEPTIONS } from "../../agents/sandbox/policy/explanations.ts";
import { provideProjectSetup } from "../../agents/user-setup/project-setup.ts";
import { findUserSetup, NO_SETUP, type SetupSituation, type UserSetup } from "../../agents/user-setup/user-setup.ts";
import type { ModuleContext } from "../../core/modules/module.ts";
import type { Layout } from "../../core/storage/data-folder/layout.ts";
import { isWithin } from "../../files/workspace/workspace-path.ts";
import type { LaunchSettingsSource, StartingSession } from "../agent/launch-settings.ts";
import { removeScratchSessions } from "../agent/scratch-sessions.ts";
import { isUntrusted } from "../session-kinds.ts";
import { prepareHome, prepareHomeForTerminal } from "./prepare-home.ts";

export interface SessionHomesOptions extends Pick<ModuleContext, "logger" | "now"> {
  readonly layout: Layout;
  readonly catalogue: Pick<AgentCatalogue, "driven" | "entries">;
  /** The tenant of the developer who runs the gateway; null outside of development mode. With it, sessions inherit from the gateway's home. */
  readonly developerTenant: string | null;
  /** The gateway's environment. */
  readonly env: Readonly<NodeJS.ProcessEnv>;
}

/** Gives sessions a private home folder, and a cache for packages. */
export class SessionHomes {
  readonly #options: SessionHomesOptions;
  readonly #caches: PackageCaches;
  readonly #gatewayHome: string;
  readonly #reported = new Set<string>();

  constructor(options: SessionHomesOptions) {
    this.#options = options;
    this.#caches = new PackageCaches(options.layout, options.now);
    this.#gatewayHome = resolve(options.env["HOME"] || homedir());
  }

  /** Follows the sources of the sandbox, of credentials and of sign-ins. */
  readonly provide: LaunchSettingsSource = async (starting, earlier) => {
    const { layout, catalogue, env } = this.#options;
    const { session, deletesIn, tenantCatalogue } = starting;
    const { entry } = (tenantCatalogue ?? catalogue).driven(session.agentType);
    const isOfOperator = tenantCatalogue === undefined;
    if (entry === undefined || !this.#needsHome(entry, starting, earlier)) return {};
    const [gatewayHome, { isolation }, warn] = [this.#gatewayHome, earlier, this.#warning(session.id)];
    const home = layout.home(typeof deletesIn === "object" ? deletesIn.sessionId : session.id);
    if (typeof deletesIn !== "object") await mkdir(home, { recursive: true, mode: 0o700 });
    const shareable = this.#shareable(entry, starting, earlier);
    const plan = await this.#plan(entry, home, shareable, starting, earlier);
    // Without a mount, only a folder of the home is writable.
    const hasMounts = isolation === undefined || mountsOtherFolders(isolation.launcher);
    // Such a deletion can write to the gateway's home, so its program must not come from a cache that members can change.
    const sharesCache = hasMounts && deletesIn !== "shared";
    const owner = earlier.isPersonal || earlier.hasConnections ? { userId: session.createdBy } : "shared";
    const cache = sharesCache ? await this.#caches.open(starting.tenantId, owner) : join(home, ".cache");
    const hasCorepack = isolation?.launcher.kind === "bubblewrap" && (await isProgram("corepack", env["PATH"] ?? ""));
    const wrappers = hasCorepack ? [await this.#caches.wrappers(starting.tenantId)] : [];
    const ofEntries = [...catalogue.entries.values()].flatMap((one) => Object.values(this.#shareable(one, starting, earlier)));
    const setup = await this.#setup(entry, { home, environment: plan.environment, shared: ofEntries }, starting, earlier);
    const mirrors = await this.#mirrors(entry, starting, earlier);
    const ofAgent = plan.settings.filter(({ path }) => !starting.isTerminal && !mirrors.files.some((file) => file.path === path));
    const settings = [...ofAgent, ...mirrors.files];
    const readable = [...setup.readable, ...mirrors.readable];
    const preparation = { layout, sessionId: session.id, plan: { ...plan, settings }, setup, cache, isolation, gatewayHome, env, warn };
    const hasKeychains = this.#hasKeychains(starting, earlier);
    if (deletesIn === undefined) await (starting.isTerminal ? prepareHomeForTerminal : prepareHome)({ ...preparation, hasKeychains });
    const shared = outermostFolders(plan.sharedFolders, ofEntries);
    if (isolation !== undefined) for (const folder of shared) await mkdir(folder, { recursive: true }).catch(warn);
    else if (shared.length > 0) this.#reportSharedFolder(session.agentType);
    const folders = hasMounts ? [...(sharesCache ? [cache] : []), ...shared.filter(existsSync)] : [];
    const operatorSettings = plan.settings.filter(
      ({ source }) => !ofEntries.some((folder) => isWithin(folder, resolve(source.folder, source.path))),
    );
    const all = isolation === undefined || !isOfOperator ? [] : (await this.#operatorFiles(entry, true, undefined)).settings;
    const otherSettings = all.filter(({ path }) => !operatorSettings.some((file) => file.path === path));
    // A stored sign-in is always that of the person for whom the session works.
    const isOwn = earlier.signInFolder !== undefined || starting.tenantId === this.#options.developerTenant;
    return {
      // These replace the entry's own variables: all tenants would share a cache that it names.
      environment: { ...mirrors.environment, ...cacheEnvironment(cache, home), ...setup.environment, ...plan.environment },
      secrets: mirrors.secrets,
      notices: mirrors.notices,
      home: {
        path: home,
        mounts: [...folders.map((path) => ({ source: path, target: path, isWritable: true })), ...wrappers],
        ...(readable.length > 0 && { readable }),
        ...(setup.needs.length > 0 && { hookNeeds: setup.needs }),
        ...(entry.runtime === "acp" && deletesIn === undefined
          ? { signIns: plan.signIns.map((file) => ({ ...file, isOwn })), operatorSettings, otherSettings }
          : {}),
        ...(deletesIn === "shared" && hasMounts && isOfOperator ? { mountsGatewayHome: true } : {}),
      },
    };
  };

  /** Gives the developer's agent what belongs to the folder of its project. Follows `provide`. */
  readonly provideProject: LaunchSettingsSource = async (starting, earlier) => {
    const { layout, catalogue, env } = this.#options;
    const { session, workspace, isTerminal, tenantCatalogue } = starting;
    if (isTerminal || !this.#isDeveloper(starting, earlier)) return {};
    const { entry } = (tenantCatalogue ?? catalogue).driven(session.agentType);
    if (entry?.runtime !== "acp") return {};
    return provideProjectSetup(entry, {
      folder: projectFolder(starting, earlier),
      isClone: session.source !== null && !isUntrusted(session),
      workspace: resolvePath(workspace)?.real ?? workspace,
      sessionFolder: layout.session(session.id),
      userHome: this.#gatewayHome,
      home: earlier.home?.path,
      isSandboxed: earlier.isolation !== undefined,
      named: namedFolders(entry, env),
      own: ownFolders(entry, earlier.home === undefined ? earlier.environment : env),
      environment: { ...minimalEnvironment(env, entry.passEnv), ...entry.env, ...earlier.environment },
    });
  };

  /**
   * Whether an agent in a sandbox would use the operator's sign-in, although its entry has a key.
   *
   * @param signInFolder see `AgentLaunchSettings.signInFolder`
   */
  async prefersSignIn(entry: AgentConfig, isRequired: boolean, signInFolder: string | undefined): Promise<boolean> {
    const { env, developerTenant } = this.#options;
    if (entry.runtime === "acp" && entry.credentials?.some(isModelKey)) return false;
    if (signInFolder === undefined && isRequired && developerTenant === null) return false;
    const { settings, signIns } = await this.#operatorFiles(entry, this.#inherits(entry, isRequired), signInFolder);
    const operators = operatorEnvironment(entry, env);
    return prefersSignIn({ entry, home: { operatorSettings: settings, signIns }, operators, environment: operators });
  }

  /**
   * Removes the conversations of a known agent from the home of a session that was rewound, or has a new conversation.
   *
   * @param program name that the agent has announced
   * @param isReplaced whether the session has another agent now, which must not find the sign-ins and keys of this one
   * @returns false if the agent is unknown, and has to delete them itself
   */
  async removeConversations(sessionId: string, agentType: string, program = "", isReplaced = false): Promise<boolean> {
    const { layout, catalogue } = this.#options;
    const { entry } = catalogue.driven(agentType);
    const known = (entry && knownAgentOf(entry)) ?? knownAgentNamed(program);
    if (known === undefined) return false;
    const { data, signIn, signInFields = {}, keyFiles = [] } = known.home;
    const paths = isReplaced ? [...data, ...signIn, ...Object.keys(signInFields), ...keyFiles] : data;
    for (const path of paths) await removeFromHome(layout.home(sessionId), path).catch(this.#warning(sessionId));
    return true;
  }

  /** Removes the package caches that are no longer used, and the homes of checks and sign-ins that killed gateways have left. */
  async sweep(tenantIds: readonly string[]): Promise<void> {
    const { layout, now, logger } = this.#options;
    await removeScratchSessions(layout, now()).catch((error: unknown) => logger.warn({ error }, "removing scratch folders failed"));
    for (const tenantId of tenantIds) {
      await this.#caches.sweep(tenantId).catch((error: unknown) => logger.warn({ tenantId, error }, "removing caches failed"));
    }
  }

  #needsHome(entry: AgentConfig, { tenantId, session, deletesIn }: StartingSession, earlier: AgentLaunchSettings): boolean {
    const { layout, developerTenant } = this.#options;
    if (entry.runtime === "podium" || (entry.runtime === "demo" && entry.script === "echo")) return false;
    if (earlier.isolation !== undefined || earlier.tenantLimits !== undefined || typeof deletesIn === "object") return true;
    if (entry.runtime === "demo" || deletesIn === "shared") return false;
    const hasCredentials = (entry.credentials ?? []).length > 0 || earlier.isPersonal === true || earlier.signInFolder !== undefined;
    // A session keeps its home, which has the agent's conversation.
    return hasCredentials || existsSync(layout.home(session.id)) || tenantId !== developerTenant;
  }

  /** Returns the folders of an entry that its agent may write to, by variable. */
  #shareable(entry: AgentConfig, { deletesIn }: StartingSession, { isolation }: AgentLaunchSettings): Environment {
    const named = namedFolders(entry, this.#options.env);
    if (isolation === undefined) return shareableFolders(named, []);
    if (!mountsOtherFolders(isolation.launcher) || (isolation.isRequired && deletesIn !== "shared")) return {};
    // A sandbox contains neither the gateway's home as a whole, nor its data.
    const folders = shareableFolders(named, [this.#gatewayHome, ...isolation.hidden]);
    return deletesIn === "shared" ? folders : withoutSettingsFolders(entry, folders);
  }

  /** Whether a session works for the gateway's user. Only then does it receive that user's mirrors, MCP servers and memory. */
  #isDeveloper({ tenantId, deletesIn }: StartingSession, { tenantLimits }: AgentLaunchSettings): boolean {
    const { developerTenant, env } = this.#options;
    return tenantId === developerTenant && (tenantLimits === undefined || isOwnMachine(env)) && deletesIn === undefined;
  }

  /** With a stored sign-in there are none: the agent would prefer the sign-in of the keychain, and overwrite it. A key takes precedence. */
  #hasKeychains(starting: StartingSession, earlier: AgentLaunchSettings): boolean {
    if (earlier.isolation !== undefined || earlier.signInFolder !== undefined) return false;
    return this.#isDeveloper(starting, earlier) && existsSync(join(this.#gatewayHome, KEYCHAINS));
  }

  #own(entry: AgentConfig): Environment {
    return this.#options.developerTenant === null ? {} : ownFolders(entry, this.#options.env);
  }

  async #mirrors(entry: AgentConfig, starting: StartingSession, earlier: AgentLaunchSettings): Promise<PackageMirrors> {
    if (earlier.isolation === undefined || !this.#isDeveloper(starting, earlier)) return NO_MIRRORS;
    const { env } = this.#options;
    const ofEntry = entry.runtime === "acp" ? entry.env : {};
    const mirrors = await findPackageMirrors(
      this.#gatewayHome,
      env,
      { ...minimalEnvironment(env), ...ofEntry, ...earlier.environment },
      earlier.isolation,
    );
    return mirrors.secrets.length > 0 && isUntrusted(starting.session) ? NO_MIRRORS : mirrors;
  }

  #inherits(entry: AgentConfig, isRequired: boolean): boolean {
    return this.#options.developerTenant !== null || (!isRequired && namedFolders(entry, this.#options.env)["HOME"] === this.#gatewayHome);
  }

  /** Returns the sources of a sandbox's home that has copies of all of the operator's files. */
  #operatorFiles(entry: AgentConfig, inherits: boolean, signInFolder: string | undefined): Promise<HomePlan> {
    const [gatewayHome, named] = [this.#gatewayHome, namedFolders(entry, this.#options.env)];
    return findHomeSources({
      entry,
      home: "/",
      gatewayHome,
      named,
      own: this.#own(entry),
      shared: {},
      inherits,
      isSandboxed: true,
      sharesSignIn: true,
      isDeveloper: this.#options.developerTenant !== null,
      signInFolder,
    });
  }

  async #plan(
    entry: AgentConfig,
    home: string,
    shared: Environment,
    { tenantId, deletesIn }: StartingSession,
    earlier: AgentLaunchSettings,
  ): Promise<HomePlan> {
    const { env, developerTenant } = this.#options;
    const { isolation, signInFolder } = earlier;
    const [gatewayHome, named] = [this.#gatewayHome, namedFolders(entry, env)];
    const inherits = this.#inherits(entry, isolation?.isRequired === true);
    const situation = { entry, home, gatewayHome, inherits, isSandboxed: isolation !== undefined, named, shared };
    if (earlier.tenantLimits !== undefined)
      return findHomeSources({ ...situation, inherits: false, sharesSignIn: false, signInFolder: undefined });
    const sharesSignIn = (developerTenant !== null || !isolation?.isRequired) && !hasModelKey(earlier.environment);
    const isDeveloper = tenantId === developerTenant;
    if (deletesIn !== "shared") return findHomeSources({ ...situation, own: this.#own(entry), sharesSignIn, isDeveloper, signInFolder });
    const plan = planHome({ ...situation, sharesSignIn: true, signInFolder: undefined });
    // No program of a member runs during a deletion, unless a session has left one in a folder of the entry.
    if (plan.sharedFolders.length > 0) return plan;
    return { ...plan, environment: { HOME: gatewayHome }, sharedFolders: await formerAgentFolders(gatewayHome, isolation?.hidden ?? []) };
  }

  /** A terminal has the same readable paths as the agent, so that they can share a sandbox. */
  async #setup(
    entry: AgentConfig,
    places: Pick<SetupSituation, "home" | "environment" | "shared">,
    starting: StartingSession,
    earlier: AgentLaunchSettings,
  ): Promise<UserSetup> {
    const [{ workspace, deletesIn }, { isolation, tenantLimits }] = [starting, earlier];
    if (entry.runtime !== "acp" || deletesIn !== undefined || tenantLimits !== undefined) return NO_SETUP;
    const { env } = this.#options;
    const [named, inherits] = [{ ...this.#own(entry), ...namedFolders(entry, env) }, this.#inherits(entry, isolation?.isRequired === true)];
    const personal =
      this.#isDeveloper(starting, earlier) && !isUntrusted(starting.session) ? { folder: projectFolder(starting, earlier) } : undefined;
    return findUserSetup({ ...places, personal, entry, workspace, named, inherits, gatewayHome: this.#gatewayHome, isolation, env });
  }

  /** Logs once what the sandbox policy reports only for agents with a sandbox. */
  #reportSharedFolder(agentType: string): void {
    if (this.#reported.has(agentType)) return;
    this.#reported.add(agentType);
    const { cause, remedy } = EXCEPTIONS.agentFolder;
    this.#options.logger.warn({ agentType, cause, remedy }, "sessions share a folder of their agent");
  }

  #warning(sessionId: string): (error: unknown) => void {
    return (error) => this.#options.logger.warn({ sessionId, error }, "changing the home of a session failed");
  }
}

/** Returns the real path of the user's folder that a session works in, or has a clone of. */
function projectFolder({ workspace }: StartingSession, { sourceFolder, supportFolder }: AgentLaunchSettings): string | undefined {
  const folder = supportFolder === undefined ? sourceFolder : workspace;
  return folder === undefined ? undefined : resolvePath(folder)?.real;
}
