import { existsSync } from "node:fs";
import { mkdir } from "node:fs/promises";
import { homedir } from "node:os";
import { resolve } from "node:path";
import { isDeepStrictEqual } from "node:util";
import type { AgentConfig } from "../../../generated/gateway/types.ts";
import { readStoredSession } from "../../agents/acp/agent-memory.ts";
import type { AgentCatalogue } from "../../agents/catalogue.ts";
import { copyConversations } from "../../agents/home/conversation-files.ts";
import { followLinks, readHomeFile, removeFromHome } from "../../agents/home/home-files.ts";
import { type HomePlan, hasModelKey, namedFolders, planHome, type SignInFields } from "../../agents/home/home-plan.ts";
import { linkTools, unlinkTools } from "../../agents/home/home-tools.ts";
import { cacheEnvironment, linkCache, PackageCaches } from "../../agents/home/package-caches.ts";
import { hasTokens } from "../../agents/home/refreshed-tokens.ts";
import { copySettings, copySignInFields } from "../../agents/home/settings-files.ts";
import { knownAgentNamed, knownAgentOf } from "../../agents/known-agents.ts";
import type { HomeFile } from "../../agents/process/isolation.ts";
import type { AgentProvisions } from "../../agents/runtime/agent-runtime.ts";
import type { Logger } from "../../core/observability/logger.ts";
import type { Layout } from "../../core/storage/layout.ts";
import { isWithin } from "../../files/workspace/workspace-path.ts";
import { readHomeRecord, writeHomeRecord } from "./home-record.ts";
import { MemoryFile } from "./memory-file.ts";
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

  constructor(options: SessionHomesOptions) {
    this.#options = options;
    this.#caches = new PackageCaches(options.layout, options.now);
    this.#gatewayHome = resolve(options.env["HOME"] || homedir());
  }

  /** Follows the sources of the sandbox, of credentials and of sign-ins. */
  readonly provide: ProvisionSource = async (starting, earlier) => {
    const { layout, catalogue } = this.#options;
    const { tenantId, session, deletesIn } = starting;
    const { entry } = catalogue.driven(session.agentType);
    if (entry === undefined || !this.#needsHome(entry, starting, earlier)) return {};
    const home = resolve(layout.home(typeof deletesIn === "object" ? deletesIn.sessionId : session.id));
    if (typeof deletesIn !== "object") await mkdir(home, { recursive: true, mode: 0o700 });
    const cache = resolve(await this.#caches.open(tenantId, earlier.isPersonal ? session.createdBy : null));
    await this.#caches.copyInstalled(cache, entry, this.#gatewayHome).catch(this.#warning(session.id));
    const plan = await this.#plan(entry, home, starting, earlier);
    if (deletesIn === undefined) await this.#prepare(session.id, home, cache, plan, earlier);
    const isSandboxed = earlier.isolation !== undefined;
    if (isSandboxed) for (const folder of plan.sharedFolders) await mkdir(folder, { recursive: true }).catch(this.#warning(session.id));
    const mounts = [cache, ...plan.sharedFolders.filter(existsSync)].map((path) => ({ source: path, target: path, isWritable: true }));
    // A cache that the entry names would be shared by all tenants, and is not visible in a sandbox.
    const environment = { ...cacheEnvironment(cache, home), ...plan.environment, ...(isSandboxed ? { TMPDIR: "/tmp" } : {}) };
    const hasSignIns = entry.runtime === "acp" && deletesIn === undefined;
    return { environment, home: { path: home, mounts, ...(hasSignIns ? { signIns: plan.signIns } : {}) } };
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
    const gatewayHome = this.#gatewayHome;
    const given = Object.entries(namedFolders(entry, this.#options.env));
    // A sandbox never contains the gateway's home as a whole.
    const usable = given.filter(([, folder]) => earlier.isolation === undefined || !isWithin(folder, gatewayHome));
    const inherits = this.#options.inheritsHome || usable.length < given.length;
    const situation = { entry, home, named: Object.fromEntries(usable), inherited: inherits ? gatewayHome : undefined };
    if (deletesIn === "shared") {
      // No program of a member runs there. Not beside a folder of the entry, in which a session could have left one.
      const named = usable.length > 0 || gatewayHome === "/" ? situation.named : { HOME: gatewayHome };
      return planHome({ ...situation, named, hasOwnKey: false, signInFolder: undefined });
    }
    const plan = planHome({ ...situation, hasOwnKey: hasModelKey(earlier.environment), signInFolder: earlier.signInFolder });
    if (inherits || earlier.isolation === undefined)
      plan.settings.push({ path: ".npmrc", source: { folder: gatewayHome, path: ".npmrc" } });
    const resolved = async <File extends Pick<SignInFields, "source">>(file: File) =>
      file.source?.folder === gatewayHome ? { ...file, source: await followLinks(file.source) } : file;
    const signIns: HomeFile[] = [];
    for (const file of plan.signIns) {
      const { source } = await resolved(file);
      // A key that the agent has stored by `authMethod` may be outdated, or that of another tenant.
      const mayHaveKey = file.source.folder === gatewayHome && entry.runtime === "acp" && entry.authMethod !== undefined;
      if (!mayHaveKey || hasTokens((await readHomeFile(source.folder, source.path)) ?? "")) signIns.push({ ...file, source });
    }
    const [settings, signInFields] = await Promise.all([
      Promise.all(plan.settings.map(resolved)),
      Promise.all(plan.signInFields.map(resolved)),
    ]);
    return { ...plan, signIns, settings, signInFields };
  }

  /** Only logs what fails in the home, because the session's own programs can cause that. */
  async #prepare(sessionId: string, home: string, cache: string, plan: HomePlan, { isolation }: AgentProvisions): Promise<void> {
    const { layout, env } = this.#options;
    const warn = this.#warning(sessionId);
    const before = await readHomeRecord(layout, sessionId);
    const memory = new MemoryFile(layout, sessionId);
    const links = JSON.stringify([isolation !== undefined, this.#gatewayHome, cache]);
    if (before?.links !== links) {
      if (before !== null) await unlinkTools(home).catch(warn);
      await linkTools(home, this.#gatewayHome, isolation, env).catch(warn);
      await linkCache(home, cache).catch(warn);
    }
    const original = await memory.original();
    if (original !== null) {
      await copyConversations(layout.home(original.sessionId), home).catch(async (error: unknown) => {
        warn(error);
        // The agent must not fork a part of its conversation.
        await memory.write("");
      });
    }
    const copied = await Promise.all(plan.settings.map((file) => copySettings(home, file).catch(warn)));
    const settings = plan.settings.filter((_, index) => copied[index]).map(({ path }) => path);
    for (const path of before?.settings ?? []) if (!settings.includes(path)) await removeFromHome(home, path).catch(warn);
    await Promise.all(plan.signInFields.map((fields) => copySignInFields(home, fields).catch(warn)));
    const hadOutsideCopies = before?.hasOutsideCopies ?? (await readStoredSession(memory)) !== null;
    const after = { links, settings, hasOutsideCopies: hadOutsideCopies || plan.sharedFolders.length > 0 };
    if (!isDeepStrictEqual(before, after)) await writeHomeRecord(layout, sessionId, after);
  }

  #warning(sessionId: string): (error: unknown) => void {
    return (error) => this.#options.log.warn({ sessionId, error }, "changing the home of a session failed");
  }
}
