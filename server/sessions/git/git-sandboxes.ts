import { randomUUID } from "node:crypto";
import { existsSync } from "node:fs";
import { mkdir, stat } from "node:fs/promises";
import { dirname, join, resolve } from "node:path";
import { cacheEnvironment, PackageCaches } from "../../agents/home/package-caches.ts";
import { withSessionTools } from "../../agents/home/session-tools.ts";
import type { Isolation } from "../../agents/process/isolation.ts";
import { type Environment, minimalEnvironment } from "../../agents/process/process-environment.ts";
import type { Sandbox } from "../../agents/process/sandbox.ts";
import { type AgentLaunchSettings, NO_LAUNCH_SETTINGS } from "../../agents/runtime/agent-runtime.ts";
import { createSandbox } from "../../agents/sandbox/create-sandbox.ts";
import { mountsOtherFolders } from "../../agents/sandbox/launchers/command-words.ts";
import type { SandboxPolicy } from "../../agents/sandbox/policy/sandbox-policy.ts";
import { startBySpawner } from "../../agents/sandbox/runner/spawner.ts";
import type { ModuleContext } from "../../core/modules/module.ts";
import type { Layout } from "../../core/storage/data-folder/layout.ts";
import { removeTree } from "../../core/storage/data-folder/remove-tree.ts";
import { namesIn, nullIfAbsent } from "../../core/util/files.ts";
import { createWorkspace } from "../../files/workspace/workspace.ts";
import { reportAsLines } from "../agent/sandbox-reports.ts";
import { withGrants } from "../grant-files.ts";
import type { SessionRecord } from "../session-record.ts";
import { workspaceOf } from "../session-record.ts";
import { type Drivers, NO_DRIVERS, withDrivers } from "./drivers.ts";
import { globalIgnoreRules } from "./global-ignore-rules.ts";
import { ReducedWorkspaces } from "./reduced-workspaces.ts";
import { existingMirror } from "./session-base.ts";

/** Names of scratch folders, beside the workspace. Earlier versions have left those of clones and pushes. */
const SCRATCH = /^(git|clone|push)-[0-9a-f-]{36}$/;
/** Time for which a sandbox of `reuse` stays open, in ms; longer than most turns. Opening one takes as long as a checkpoint. */
const KEEP_MS = 600_000;
/** Maximum number of sandboxes that stay open. */
const MAX_KEPT = 8;
/** Maximum length of `GitPlace.reports`. */
const MAX_REPORTS = 10;

export interface GitSandboxesOptions extends Pick<ModuleContext, "logger"> {
  /** Waits for the folder of a session. Throws if nothing may run for it on this gateway. */
  readonly admit?: (sessionId: string) => Promise<void> | null;
  readonly layout: Layout;
  readonly policy: Pick<SandboxPolicy, "isolationOf">;
}

/** A sandbox for git, and the folders in it. */
export interface GitPlace {
  readonly sandbox: Sandbox;
  /** Absolute path of the workspace. It exists. */
  readonly workspace: string;
  /** Absolute path of a writable folder in that of the session, which its agent does not see. Its content is untrusted. */
  readonly scratch: string;
  /** Absolute path of the mirror, whose `objects` are readable. Null if there is none, or if the launcher cannot mount it. */
  readonly mirror: string | null;
  /** See `globalIgnoreRules`. */
  readonly ignoreRules?: string;
  /** The filters and merge drivers that `openWorkTree` runs; none by default. */
  readonly drivers?: Drivers;
  /** False if programs have the gateway's rights. */
  readonly isIsolated: boolean;
  /** Variables by which hooks find the tools and packages of the session. */
  readonly hookEnvironment?: Environment | undefined;
  /** The latest reports of the sandbox as lines, such as rejected hosts. */
  readonly reports?: readonly string[];
}

export type GitSession = Pick<SessionRecord, "id" | "agentType" | "source" | "inPlaceFolder" | "restrictions">;

/** Folders and rules of a sandbox. */
interface Plan extends Pick<GitPlace, "workspace" | "mirror"> {
  readonly isolation: Isolation | undefined;
  readonly ignoreRules: string;
  readonly drivers: Drivers;
  /** A clone replaces the folder of the workspace. */
  readonly inode: number | undefined;
}

interface KeptPlace {
  readonly place: GitPlace;
  /** Its `Plan` as JSON. */
  readonly plan: string;
  readonly timer: NodeJS.Timeout;
}

/**
 * Opens sandboxes in which git works on the workspace of a session. They have the rules of the session's agent, but not its credentials,
 * and its home only for hooks. They do not depend on whether it is running.
 * Use them only on the gateway that owns the session.
 */
export class GitSandboxes {
  /** A workspace is restored before git works on it. */
  readonly workspaces: ReducedWorkspaces;
  /** Returns the drivers that a session may run. The module for repositories sets it. */
  driversOf: (tenantId: string, session: GitSession) => Promise<Drivers> = async () => NO_DRIVERS;
  readonly #options: GitSandboxesOptions;
  /** Scratch folders that are in use. */
  readonly #used = new Set<string>();
  /** By session, the oldest first. */
  readonly #kept = new Map<string, KeptPlace>();
  readonly #closing = new Map<GitPlace, Promise<void>>();

  constructor(options: GitSandboxesOptions) {
    this.#options = options;
    this.workspaces = new ReducedWorkspaces(options.layout);
  }

  /** Whether work runs in a sandbox of a session. */
  isInUse(sessionId: string): boolean {
    const [folder, idle] = [this.#options.layout.session(sessionId), this.#kept.get(sessionId)?.place.scratch];
    return [...this.#used].some((scratch) => scratch !== idle && dirname(scratch) === folder);
  }

  /** Calls a function with a new sandbox. Afterwards ends its processes, and removes its scratch folder and those of killed gateways. */
  async use<Result>(
    tenantId: string,
    session: GitSession,
    given: Pick<AgentLaunchSettings, "gitProxy">,
    work: (place: GitPlace) => Promise<Result>,
  ): Promise<Result> {
    return this.#work(await this.#open(session.id, await this.#plan(tenantId, session), given), work);
  }

  /** Like `use`, but with the session's home, in which the set-up command and the agent install what hooks run. */
  async useForHooks<Result>(tenantId: string, session: SessionRecord, work: (place: GitPlace) => Promise<Result>): Promise<Result> {
    const { layout } = this.#options;
    const [plan, path] = [await this.#plan(tenantId, session), layout.home(session.id)];
    const { isolation, workspace } = plan;
    if (isolation === undefined || !mountsOtherFolders(isolation.launcher) || !existsSync(path))
      return this.#work(await this.#open(session.id, plan, {}), work);
    const owner = session.credentialScope === "personal" ? { userId: session.createdBy } : "shared";
    const cache = await new PackageCaches(layout, Date.now).open(tenantId, owner);
    const home = { path, mounts: [{ source: cache, target: cache, isWritable: true }] };
    const hookEnvironment = await withSessionTools(
      { PATH: minimalEnvironment(process.env)["PATH"] ?? "", ...cacheEnvironment(cache, path) },
      workspace,
      { home, isolation },
    );
    return this.#work({ ...(await this.#open(session.id, plan, { home })), hookEnvironment }, work);
  }

  async #work<Result>(place: GitPlace, work: (place: GitPlace) => Promise<Result>): Promise<Result> {
    try {
      return await work(place);
    } finally {
      await this.#close(place);
    }
  }

  /** Like `use`, but the next call may get the same sandbox and scratch folder. Only for work that runs no programs but drivers. */
  async reuse<Result>(tenantId: string, session: GitSession, work: (place: GitPlace) => Promise<Result>): Promise<Result> {
    const plan = await this.#plan(tenantId, session);
    const kept = this.#takeKept(session.id);
    // Another gateway has removed the scratch folder if it owned the session meanwhile.
    const fits = kept?.plan === JSON.stringify(plan) && (await stat(kept.place.scratch).catch(nullIfAbsent)) !== null;
    if (kept !== undefined && !fits) await this.#close(kept.place);
    const place = fits ? kept.place : await this.#open(session.id, plan, {});
    const result = await work(place).catch(async (error: unknown) => {
      await this.#close(place);
      throw error;
    });
    for (const sessionId of [session.id, ...[...this.#kept.keys()].slice(0, 1 - MAX_KEPT)]) void this.release(sessionId);
    const timer = setTimeout(() => void this.release(session.id), KEEP_MS).unref();
    this.#kept.set(session.id, { place, plan: JSON.stringify(plan), timer });
    return result;
  }

  /** Closes the sandbox that `reuse` has left open. Never rejects. */
  async release(sessionId: string): Promise<void> {
    const kept = this.#takeKept(sessionId);
    if (kept !== undefined) await this.#close(kept.place);
  }

  /** Closes all sandboxes that `reuse` has left open. */
  async releaseAll(): Promise<void> {
    await Promise.all([...[...this.#kept.keys()].map((sessionId) => this.release(sessionId)), ...this.#closing.values()]);
  }

  #takeKept(sessionId: string): KeptPlace | undefined {
    const kept = this.#kept.get(sessionId);
    this.#kept.delete(sessionId);
    clearTimeout(kept?.timer);
    return kept;
  }

  async #plan(tenantId: string, session: GitSession): Promise<Plan> {
    const { layout, policy } = this.#options;
    const [own, workspace] = [layout.workspace(session.id), resolve(workspaceOf(layout, session))];
    await this.#options.admit?.(session.id);
    await createWorkspace(layout, session.id);
    const { agentType, restrictions } = session;
    const ofAgent = policy.isolationOf(agentType, restrictions?.hosts, tenantId) ?? policy.isolationOf(agentType, undefined, tenantId);
    const drivers = await this.driversOf(tenantId, session);
    const rules = withDrivers(withGrants(ofAgent, layout, tenantId, session), drivers);
    const isolation = rules !== undefined && session.inPlaceFolder !== null ? { ...rules, inPlace: { supportFolder: own } } : rules;
    const mirror = rules === undefined || mountsOtherFolders(rules.launcher) ? await existingMirror(layout, tenantId, session) : null;
    const ignoreRules = await globalIgnoreRules(session);
    const inode = (await stat(workspace).catch(nullIfAbsent))?.ino;
    await this.workspaces.restore(tenantId, session);
    return { workspace, mirror, isolation, ignoreRules, drivers, inode };
  }

  async #open(sessionId: string, plan: Plan, { home, ...given }: Pick<AgentLaunchSettings, "gitProxy" | "home">): Promise<GitPlace> {
    const { layout, logger } = this.#options;
    const { workspace, mirror, isolation, ignoreRules, drivers } = plan;
    const scratch = resolve(layout.session(sessionId), `git-${randomUUID()}`);
    const mounts = mirror === null ? [] : [{ source: join(mirror, "objects"), target: join(mirror, "objects"), isWritable: false }];
    if (home !== undefined) mounts.push(...home.mounts, { source: scratch, target: scratch, isWritable: true });
    const reports: string[] = [];
    const keep = reportAsLines((line) => {
      if (reports.push(line) > MAX_REPORTS) reports.shift();
    });
    const sandbox = createSandbox({
      entry: undefined,
      startUnisolated: startBySpawner,
      workspace,
      launchSettings: { ...NO_LAUNCH_SETTINGS, ...given, isolation, home: { path: home?.path ?? scratch, mounts } },
      report(event) {
        logger.warn({ sessionId, event }, "the sandbox of git reported an event");
        keep(event);
      },
      warn: (message, detail) => logger.warn({ sessionId, ...detail }, message),
    });
    this.#used.add(scratch);
    await mkdir(scratch).catch((error: unknown) => {
      this.#used.delete(scratch);
      throw error;
    });
    return { sandbox, workspace, scratch, mirror, ignoreRules, drivers, reports, isIsolated: isolation !== undefined };
  }

  async #close(place: GitPlace): Promise<void> {
    const closing = this.#clear(place).catch((error: unknown) => this.#options.logger.warn({ error }, "removing a folder of git failed"));
    this.#closing.set(place, closing);
    await closing;
    this.#closing.delete(place);
  }

  async #clear({ sandbox, scratch }: GitPlace): Promise<void> {
    await sandbox.close();
    this.#used.delete(scratch);
    const session = dirname(scratch);
    for (const name of await namesIn(session)) {
      if (SCRATCH.test(name) && !this.#used.has(join(session, name))) await removeTree(join(session, name));
    }
  }
}
