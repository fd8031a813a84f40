import { existsSync } from "node:fs";
import { mkdir } from "node:fs/promises";
import { homedir } from "node:os";
import { join, resolve } from "node:path";
import type { AgentConfig } from "../../../generated/gateway/types.ts";
import type { AgentCatalogue } from "../../agents/catalogue.ts";
import { removeFromHome } from "../../agents/home/home-files.ts";
import { type HomePlan, hasModelKey, namedFolders, planHome } from "../../agents/home/home-plan.ts";
import { findHomeSources, formerAgentFolders } from "../../agents/home/home-sources.ts";
import { cacheEnvironment, PackageCaches } from "../../agents/home/package-caches.ts";
import { knownAgentNamed, knownAgentOf } from "../../agents/known-agents.ts";
import type { AgentProvisions } from "../../agents/runtime/agent-runtime.ts";
import { mountsOtherFolders } from "../../agents/sandbox/launchers/command-words.ts";
import { EXCEPTIONS } from "../../agents/sandbox/policy/exceptions.ts";
import type { Logger } from "../../core/observability/logger.ts";
import type { Layout } from "../../core/storage/layout.ts";
import { isWithin } from "../../files/workspace/workspace-path.ts";
import { prepareHome } from "./prepare-home.ts";
import type { ProvisionSource, StartingSession } from "./provisions.ts";

export interface SessionHomesOptions {
  readonly layout: Layout;
  readonly catalogue: Pick<AgentCatalogue, "driven">;
  /** The tenant of the developer who runs the gateway; null outside of development mode. */
  readonly developerTenant: string | null;
  /** Whether sessions receive the settings and sign-ins in the gateway's home. */
  readonly inheritsHome: boolean;
  /** The gateway's environment. */
  readonly env: Readonly<NodeJS.ProcessEnv>;
  readonly now: () => number;
  readonly log: Logger;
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
  readonly provide: ProvisionSource = async (starting, earlier) => {
    const { layout, catalogue, env } = this.#options;
    const { session, deletesIn } = starting;
    const { entry } = catalogue.driven(session.agentType);
    if (entry === undefined || !this.#needsHome(entry, starting, earlier)) return {};
    const [gatewayHome, { isolation }, warn] = [this.#gatewayHome, earlier, this.#warning(session.id)];
    const home = resolve(layout.home(typeof deletesIn === "object" ? deletesIn.sessionId : session.id));
    if (typeof deletesIn !== "object") await mkdir(home, { recursive: true, mode: 0o700 });
    const plan = await this.#plan(entry, home, starting, earlier);
    // Without a mount, only a folder of the home is writable.
    const hasMounts = isolation === undefined || mountsOtherFolders(isolation.launcher);
    const cache = hasMounts ? await this.#openCache(entry, starting, earlier) : join(home, ".cache");
    if (deletesIn === undefined) await prepareHome({ layout, sessionId: session.id, plan, cache, isolation, gatewayHome, env, warn });
    if (isolation !== undefined) for (const folder of plan.sharedFolders) await mkdir(folder, { recursive: true }).catch(warn);
    else if (plan.sharedFolders.length > 0) this.#reportSharedFolder(session.agentType);
    const folders = hasMounts ? [cache, ...plan.sharedFolders.filter(existsSync)] : [];
    const named = Object.values(namedFolders(entry, this.#options.env));
    const operatorSettings = plan.settings.filter(
      ({ source }) => !named.some((folder) => isWithin(folder, resolve(source.folder, source.path))),
    );
    return {
      // These replace the entry's own variables: all tenants would share a cache that it names.
      environment: { ...cacheEnvironment(cache, home), ...plan.environment },
      home: {
        path: home,
        mounts: folders.map((path) => ({ source: path, target: path, isWritable: true })),
        ...(entry.runtime === "acp" && deletesIn === undefined ? { signIns: plan.signIns, operatorSettings } : {}),
        ...(deletesIn === "shared" && hasMounts ? { mountsGatewayHome: true } : {}),
      },
    };
  };

  /**
   * Removes the conversations of a known agent from the home of a session that was rewound.
   *
   * @param program name that the agent has announced
   * @returns false if the agent is unknown, and has to delete them itself
   */
  async removeConversations(sessionId: string, agentType: string, program = ""): Promise<boolean> {
    const { layout, catalogue } = this.#options;
    const { entry } = catalogue.driven(agentType);
    const known = (entry && knownAgentOf(entry)) ?? knownAgentNamed(program);
    for (const folder of known?.home.data ?? []) await removeFromHome(layout.home(sessionId), folder).catch(this.#warning(sessionId));
    return known !== undefined;
  }

  /** Removes the package caches that are no longer used. */
  async sweep(tenantIds: readonly string[]): Promise<void> {
    for (const tenantId of tenantIds) {
      await this.#caches.sweep(tenantId).catch((error: unknown) => this.#options.log.warn({ tenantId, error }, "removing caches failed"));
    }
  }

  #needsHome(entry: AgentConfig, { tenantId, session, deletesIn }: StartingSession, earlier: AgentProvisions): boolean {
    if (entry.runtime === "podium" || (entry.runtime === "demo" && entry.script === "echo")) return false;
    if (earlier.isolation !== undefined || typeof deletesIn === "object") return true;
    if (entry.runtime === "demo" || deletesIn === "shared") return false;
    const hasCredentials = (entry.credentials ?? []).length > 0 || earlier.isPersonal === true || earlier.signInFolder !== undefined;
    // A session keeps its home, which has the agent's conversation.
    return tenantId !== this.#options.developerTenant || hasCredentials || existsSync(this.#options.layout.home(session.id));
  }

  async #plan(entry: AgentConfig, home: string, { deletesIn }: StartingSession, earlier: AgentProvisions): Promise<HomePlan> {
    const { env, inheritsHome } = this.#options;
    const { isolation, signInFolder } = earlier;
    const gatewayHome = this.#gatewayHome;
    const given = Object.entries(namedFolders(entry, env));
    // A sandbox contains neither the gateway's home as a whole, nor its data.
    const closed = isolation === undefined ? [] : [gatewayHome, ...isolation.hidden];
    const usable = given.filter(([, folder]) => !closed.some((path) => isWithin(folder, path)));
    const inherits = inheritsHome || usable.length < given.length;
    const situation = { entry, home, gatewayHome, inherits, isSandboxed: isolation !== undefined, named: Object.fromEntries(usable) };
    if (deletesIn !== "shared") return findHomeSources({ ...situation, hasOwnKey: hasModelKey(earlier.environment), signInFolder });
    const plan = planHome({ ...situation, hasOwnKey: false, signInFolder: undefined });
    // No program of a member runs during a deletion, unless a session has left one in a folder of the entry.
    if (usable.length > 0) return plan;
    return { ...plan, environment: { HOME: gatewayHome }, sharedFolders: await formerAgentFolders(gatewayHome, isolation?.hidden ?? []) };
  }

  async #openCache(entry: AgentConfig, { tenantId, session }: StartingSession, { isPersonal }: AgentProvisions): Promise<string> {
    const cache = resolve(await this.#caches.open(tenantId, isPersonal ? session.createdBy : null));
    await this.#caches.copyInstalled(cache, entry, this.#gatewayHome).catch(this.#warning(session.id));
    return cache;
  }

  /** Logs once what the sandbox policy reports only for agents with a sandbox. */
  #reportSharedFolder(agentType: string): void {
    if (this.#reported.has(agentType)) return;
    this.#reported.add(agentType);
    const { cause, remedy } = EXCEPTIONS.agentFolder;
    this.#options.log.warn({ agentType, cause, remedy }, "sessions share a folder of their agent");
  }

  #warning(sessionId: string): (error: unknown) => void {
    return (error) => this.#options.log.warn({ sessionId, error }, "changing the home of a session failed");
  }
}
