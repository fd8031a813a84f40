import { mkdir } from "node:fs/promises";
import { join } from "node:path";
import { LIMITS } from "../../../generated/gateway/limits.ts";
import { LIVE_SESSION_STATUS } from "../../../generated/gateway/state-machines.ts";
import type { RepositoryReference, SessionSource, SourceReference } from "../../../generated/gateway/types.ts";
import { untilAborted } from "../../../packages/async/timeout.ts";
import { AgentError, type AgentEvent, type AgentLaunchSettings } from "../../agents/runtime/agent-runtime.ts";
import type { ModuleContext } from "../../core/modules/module.ts";
import type { Call } from "../../core/request/call.ts";
import { GatewayError } from "../../core/request/gateway-error.ts";
import type { LaunchSettingsSource, StartingSession } from "../../sessions/agent/launch-settings.ts";
import { reportingGitErrors } from "../../sessions/changes/diffs.ts";
import type { SessionKey } from "../../sessions/directory/owner-calls.ts";
import { existingMirror } from "../../sessions/git/session-base.ts";
import type { BranchNaming } from "../../sessions/git/session-branch.ts";
import { SetupFiles } from "../../sessions/reduction/setup-files.ts";
import { isUntrusted } from "../../sessions/session-kinds.ts";
import type { SessionRecord } from "../../sessions/session-record.ts";
import type { SessionRepositories } from "../../sessions/session-repositories.ts";
import { sessionsUsingRepository } from "../../sessions/session-store.ts";
import { orElse } from "../failures.ts";
import type { GitAccess } from "../remotes/git-access.ts";
import { headOf, refsOf } from "../remotes/mirror-git.ts";
import type { Mirrors } from "../remotes/mirrors.ts";
import type { RemoteAccess } from "../remotes/remote.ts";
import type { Remotes } from "../remotes/remotes.ts";
import type { RepositoryStore } from "../remotes/repository-store.ts";
import { hasToolScripts, ScriptPorts, scriptVariables } from "../setup/clone-setup.ts";
import type { SetupCommands } from "../setup/setup-commands.ts";
import { clonedServers, followServers } from "./clone-config.ts";
import { type CloneQueue, needsClone } from "./clone-queue.ts";
import { findSource } from "./source-finder.ts";
import { storeUncommitted } from "./uncommitted.ts";
import { authorOf } from "./workspace-filler.ts";

export interface SessionClonesOptions extends Pick<ModuleContext, "storage" | "logger"> {
  readonly store: Pick<RepositoryStore, "read">;
  readonly remotes: Remotes;
  readonly mirrors: Mirrors;
  readonly gitAccess: GitAccess;
  readonly queue: CloneQueue;
  readonly setups: SetupCommands;
  readonly githubRepositories: Pick<SessionRepositories, "expand">;
  /** Whether the folders of repositories belong to the person who creates sessions. */
  readonly devMode: boolean;
  /** Calls `continueClone` on the gateway that owns a session. Absent if the gateway is alone. */
  readonly continueOnOwner?: (session: SessionKey) => Promise<unknown>;
}

/** Instruction for the agent of a session that began with uncommitted files. */
const INCLUDED_FILES =
  "The repository began with the user's own uncommitted changes, some of which may be staged. Unless the user asks for it, keep them out " +
  "of commits: name your files, as in `git commit -- PATH`, and do not use `git add -A` or `git commit -a`.";
/** Instruction for an agent that may use `gh`, which does not find the pushed branch by a remote that leads to the proxy. */
const GH_HEAD = "If you use `gh pr create`, push the branch first and pass `--head BRANCH`.";

/** Gives sessions their clones, and their agents access to the remote. */
export class SessionClones implements SessionRepositories {
  readonly #options: SessionClonesOptions;
  readonly #ports = new ScriptPorts();

  constructor(options: SessionClonesOptions) {
    this.#options = options;
  }

  expand(reference: RepositoryReference, call: Pick<Call, "membership" | "actor">): Promise<SourceReference> {
    return this.#options.githubRepositories.expand(reference, call);
  }

  findSource(tenantId: string, reference: SourceReference, branch: string): Promise<SessionSource> {
    return reportingGitErrors(() => findSource(this.#options, tenantId, reference, branch));
  }

  async branchNaming(tenantId: string, repositoryId: string, userId: string): Promise<BranchNaming | null> {
    const { store, remotes, mirrors } = this.#options;
    const repository = await store.read(tenantId, repositoryId);
    if (repository?.branchPattern == null) return null;
    const remote = remotes.of(tenantId, repository);
    const author = await authorOf(this.#options, tenantId, userId, remote).catch(() => null);
    await mirrors.catchUp(remote);
    // The mirror may not exist yet. The first push checks the name again.
    const refs = await refsOf(remote.mirror).then(
      (found) => [...found.keys()],
      () => [],
    );
    const taken = refs.map((ref) => ref.replace(/^.*?refs\/(?:heads|tags)\//, ""));
    return { pattern: repository.branchPattern, user: author?.email ?? userId, taken };
  }

  async keepUncommitted(tenantId: string, sessionId: string, { repositoryId }: SessionSource): Promise<void> {
    const { remotes, storage } = this.#options;
    const { location } = await remotes.ofRepository(tenantId, repositoryId);
    const late = AbortSignal.timeout(LIMITS.checkpointTimeout);
    await reportingGitErrors(() => storeUncommitted(location, storage.layout.uncommitted(sessionId), late)).catch((error: unknown) => {
      throw late.aborted ? new GatewayError("INVALID_STATE", "Reading the uncommitted files took too long.") : error;
    });
  }

  begin(tenantId: string, sessionId: string): void {
    void this.#options.queue.run(tenantId, sessionId);
  }

  async whenCloned(tenantId: string, sessionId: string): Promise<void> {
    await this.#options.queue.run(tenantId, sessionId);
  }

  async end(sessionId: string): Promise<void> {
    const { queue, setups, gitAccess } = this.#options;
    await Promise.all([queue.end(sessionId), setups.end(sessionId)]);
    gitAccess.end(sessionId);
    this.#ports.release(sessionId);
  }

  /** Clones the repository of a session of this gateway, if that has begun and not ended. */
  continueClone(tenantId: string, { id, source }: Readonly<SessionRecord>): void {
    if (source?.state === "cloning") this.begin(tenantId, id);
  }

  /** Continues the clones that an earlier process has begun, and the access of agents that have outlived it. Never rejects. */
  async resume(tenantId: string): Promise<void> {
    const { storage, gitAccess, continueOnOwner, logger } = this.#options;
    const warn = (error: unknown) => logger.warn({ tenantId, error }, "continuing with repositories failed");
    for (const session of (await sessionsUsingRepository(storage, tenantId, LIVE_SESSION_STATUS).catch(warn)) ?? []) {
      if (session.source?.state !== "cloning") {
        if (gitAccess.serves(tenantId, session.id)) await this.#access(tenantId, session).catch(warn);
      } else if (continueOnOwner === undefined) this.begin(tenantId, session.id);
      else continueOnOwner({ tenantId, sessionId: session.id }).catch(warn);
    }
  }

  /** Gives an agent that starts access to the remote of its session, once the clone is in the workspace. */
  async provide({ tenantId, session, signal, isTerminal }: StartingSession): Promise<Partial<AgentLaunchSettings>> {
    const { queue, storage, logger } = this.#options;
    if (await needsClone(storage.layout, session)) {
      const late = () => unavailable("The agent did not start in time: its repository is still being cloned.");
      const failure = await untilAborted(queue.run(tenantId, session.id), signal, late);
      if (failure !== null) throw unavailable(failure);
    }
    const access = await this.#access(tenantId, session);
    // Not for a terminal: an agent that is running has no way to a new URL.
    if (access?.servers?.length && !isTerminal) {
      await followServers(storage.layout.workspace(session.id), access).catch((error: unknown) =>
        logger.warn({ sessionId: session.id, error }, "updating the remotes of a clone failed"),
      );
    }
    if (access === null) return {};
    const { environment, secrets, gitProxy } = access;
    return { environment, secrets, gitProxy, ...("GH_REPO" in environment && { instructions: GH_HEAD }) };
  }

  /** Names the folder that the session's clone is from, while its repository is registered. */
  readonly provideFolder: LaunchSettingsSource = async ({ tenantId, session }) => {
    if (session.source === null || isUntrusted(session)) return {};
    const remote = await this.#options.remotes.ofSession(tenantId, session).catch(orElse(null));
    return remote?.kind === "folder" ? { sourceFolder: remote.location } : {};
  };

  /** Mounts the mirror, and runs the set-up command. Follows all other sources, because the command needs the home and the credentials. */
  readonly complete: LaunchSettingsSource = async (starting, earlier) => {
    const home = await this.#homeWithMirror(starting, earlier);
    if (starting.session.source === null) return {};
    const environment = await this.#scriptVariables(starting, earlier);
    const { setups, storage } = this.#options;
    const notices: AgentEvent[] = [];
    const offerHost = (notice: AgentEvent) => void notices.push(notice);
    const setUp = () =>
      setups.run({ ...starting, offerHost }, { ...earlier, home, environment: { ...earlier.environment, ...environment } });
    if (starting.isTerminal) {
      if (await new SetupFiles(storage.layout, starting.session.id).isDue()) await untilAborted(setUp(), starting.signal);
      return { home, ...(environment && { environment }) };
    }
    const report = await setUp();
    return {
      home,
      ...(notices.length > 0 && { notices }),
      instructions: starting.session.source?.includeUncommitted ? `${INCLUDED_FILES}\n\n${report}`.trim() : report,
    };
  };

  /** Stops all clones and set-up commands. They continue after the next start. */
  async close(): Promise<void> {
    const { queue, setups } = this.#options;
    await Promise.all([queue.close(), ...setups.running.map((sessionId) => setups.end(sessionId))]);
  }

  /** Returns the variables for the scripts of Conductor and Paseo; null if the repository has none. */
  async #scriptVariables({ tenantId, session, workspace }: StartingSession, { isolation }: AgentLaunchSettings) {
    const { remotes, mirrors, devMode } = this.#options;
    if (!(await hasToolScripts(workspace))) return null;
    const remote = await remotes.ofSession(tenantId, session).catch(() => null);
    const folder = devMode && isolation === undefined && remote?.kind === "folder" ? remote.location : null;
    const defaultBranch = remote && ((await headOf(remote.mirror, "origin")) ?? (await mirrors.defaultBranch(remote)));
    return scriptVariables(session, workspace, { folder, defaultBranch, port: String(this.#ports.of(session.id)) });
  }

  async #homeWithMirror(
    { tenantId, session }: StartingSession,
    { isolation, home }: AgentLaunchSettings,
  ): Promise<AgentLaunchSettings["home"]> {
    const { layout } = this.#options.storage;
    const mirror = await existingMirror(layout, tenantId, session);
    if (isolation === undefined || mirror === null) return home;
    const path = home?.path ?? layout.home(session.id);
    if (home === undefined) await mkdir(path, { recursive: true, mode: 0o700 });
    const objects = join(mirror, "objects");
    const mount = { source: objects, target: objects, isWritable: false };
    return { ...home, path, mounts: [...(home?.mounts ?? []), mount] };
  }

  /** Returns null if the remote is no longer available, or the session must not reach it. Agents can work without it. */
  async #access(tenantId: string, session: Pick<SessionRecord, "id" | "source" | "restrictions">): Promise<RemoteAccess | null> {
    const { remotes, gitAccess, storage } = this.#options;
    if (isUntrusted(session)) return null;
    const remote = await remotes.ofSession(tenantId, session).catch(orElse(null));
    const cloned = remote?.isOwn ? await clonedServers(storage.layout.workspace(session.id)) : [];
    return remote && gitAccess.forSession(remote, session, cloned);
  }
}

function unavailable(message: string): AgentError {
  return new AgentError({ code: "AGENT_UNAVAILABLE", message }, { isSafe: true });
}
