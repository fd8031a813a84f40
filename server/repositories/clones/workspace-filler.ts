import { join } from "node:path";
import { LIMITS } from "../../../generated/gateway/limits.ts";
import type { ModuleContext } from "../../core/modules/module.ts";
import { GatewayError } from "../../core/request/gateway-error.ts";
import { SecretValues } from "../../core/security/secret-values.ts";
import { prependExclusions } from "../../files/workspace/git-exclusions.ts";
import { restorePermissions } from "../../files/workspace/versions/write-version.ts";
import { statWorkspaceEntry } from "../../files/workspace/workspace.ts";
import { readMember } from "../../identity/people/members/member-store.ts";
import { LOCAL_SETTINGS } from "../../sessions/changes/personal-files.ts";
import { NO_DRIVERS, runsFilter } from "../../sessions/git/drivers.ts";
import type { GitPlace, GitSandboxes } from "../../sessions/git/git-sandboxes.ts";
import { gitProblem } from "../../sessions/git/git-version.ts";
import { readHead } from "../../sessions/git/read-head.ts";
import { sessionBase } from "../../sessions/git/session-base.ts";
import type { CleanCheckout } from "../../sessions/git/take-checkpoint.ts";
import { planSetup } from "../../sessions/reduction/setup-record.ts";
import { isUntrusted } from "../../sessions/session-kinds.ts";
import type { SessionRecord } from "../../sessions/session-record.ts";
import { copyAgentFiles } from "../folders/agent-files.ts";
import { omittedServers } from "../folders/folder-servers.ts";
import { type Author, folderAuthor } from "../folders/user-git.ts";
import { passiveGit } from "../git-commands.ts";
import { limitedDownload } from "../remotes/download.ts";
import type { GitAccess } from "../remotes/git-access.ts";
import { refsOf } from "../remotes/mirror-git.ts";
import type { Mirrors } from "../remotes/mirrors.ts";
import { searchPullRequest } from "../remotes/pull-request-search.ts";
import type { Remote, RemoteAccess } from "../remotes/remote.ts";
import type { Remotes } from "../remotes/remotes.ts";
import type { RepositoryStore } from "../remotes/repository-store.ts";
import { prepareSetup } from "../setup/clone-setup.ts";
import type { CloneTarget } from "./clone.ts";
import { cloneMirror, gitIn, moveClone } from "./clone.ts";
import { borrowObjects, borrows, isUnconfigured, writeConfig, writeRefs } from "./clone-config.ts";
import { addDrivers, namedFilters } from "./clone-drivers.ts";
import { copyFiles } from "./copy-files.ts";
import { copyConventions, copyHooksPath, copyIgnoreRules, missingHooks } from "./folder-rules.ts";
import { addLargeFiles } from "./large-files.ts";
import { UNKNOWN_REF } from "./source-finder.ts";
import { fetchStartPoint, type StartPoint, type StartPointOptions } from "./start-point.ts";
import { addSubmodules } from "./submodules.ts";
import { readUncommitted } from "./uncommitted.ts";
import { isMerelyBehind } from "./upstream-branch.ts";

export interface WorkspaceFillerOptions extends Pick<ModuleContext, "storage">, StartPointOptions {
  readonly store: Pick<RepositoryStore, "read">;
  readonly remotes: Pick<Remotes, "ofSession">;
  readonly mirrors: Pick<Mirrors, "refresh" | "fetch" | "defaultBranch">;
  readonly gitAccess: Pick<GitAccess, "forSession" | "forGateway">;
  readonly sandboxes: Pick<GitSandboxes, "use" | "reuse">;
  /** Whether the gateway's user is the one who creates sessions. */
  readonly devMode: boolean;
}

export interface FilledWorkspace extends Omit<StartPoint, "commit" | "notes"> {
  /** Sentences about what the clone lacks. */
  readonly notes: readonly string[];
  /** Undefined if the workspace may have uncommitted files. */
  readonly checkout: CleanCheckout | undefined;
}

/** Share of the mirror in the progress of a clone. */
const MIRROR_SHARE = 0.9;

/** Puts the repository of a session into its workspace. */
export class WorkspaceFiller {
  readonly #options: WorkspaceFillerOptions;

  constructor(options: WorkspaceFillerOptions) {
    this.#options = options;
  }

  /**
   * Clones the repository. If the workspace has one already, as that of a fork does, only adds what a checkpoint lacks.
   *
   * @throws GitError, GatewayError
   */
  async fill(
    tenantId: string,
    session: SessionRecord,
    signal: AbortSignal,
    onProgress: (percent: number) => void,
  ): Promise<FilledWorkspace> {
    const { storage, remotes, mirrors, gitAccess, sandboxes } = this.#options;
    const { layout } = storage;
    const base = sessionBase(layout, tenantId, session);
    if (base === null) throw new Error("The session has no repository.");
    const isRestored = (await statWorkspaceEntry(layout.workspace(session.id), ".git"))?.isDirectory() === true;
    const notes: string[] = [];
    const remote = await remotes.ofSession(tenantId, session).catch((error: unknown) => {
      if (!isRestored || !(error instanceof GatewayError)) throw error;
      notes.push(error.message);
      return null;
    });
    const saved = remote && (await this.#options.store.read(tenantId, remote.id));
    let start: StartPoint = { ref: base.ref, notes: [] };
    if (remote !== null && !isRestored) {
      await mirrors.refresh(remote, { signal, onProgress: (percent) => onProgress(Math.floor(percent * MIRROR_SHARE)) });
      start = await fetchStartPoint(this.#options, remote, session.source ?? { ref: base.ref }, signal);
      if (start.ref === UNKNOWN_REF) start = { ...start, ref: (await mirrors.defaultBranch(remote)) ?? "main" };
    }
    if (session.source?.pullRequest !== undefined) {
      await storage.transact({ kind: "registry", tenantId }, searchPullRequest({ sessionId: session.id }, Date.now()));
    }
    const { ref, commit, notes: outdated, ...found } = start;
    notes.push(...outdated, ...(remote?.isOwn ? await omittedServers(remote.location) : []));
    const [access, author] = await Promise.all([
      remote && this.#options.gitAccess.forSession(remote, session),
      authorOf(this.#options, tenantId, session.createdBy, remote),
    ]);
    const folder = remote?.kind === "folder" ? remote.location : null;
    const upstream = isRestored ? session.source?.upstream : start.upstream;
    const startRemote = isMerelyBehind(upstream) ? upstream?.remote : base.remote;
    const settings = { author, url: access?.url ?? null, ref, servers: access?.servers, remote: startRemote, isOwn: remote?.isOwn };
    const limits = { maxBytes: LIMITS.cloneBytes, timeoutMs: LIMITS.cloneTimeout, signal };
    const url = folder === null ? settings.url : null;
    const uncommitted = isRestored ? null : await readUncommitted(layout.uncommitted(session.id));
    notes.push(...(uncommitted?.notes ?? []));

    // The sandbox that has restored a new repository is still open.
    const isNew = isRestored && (await isUnconfigured(layout.workspace(session.id)));
    // A checkpoint can have commits of a remote that the folder has not pulled, for example the merge that a landing tests.
    const lfsRemote = isNew && startRemote === undefined && remote?.isOwn ? (upstream?.remote ?? access?.servers?.[0]?.name) : undefined;
    const hasNewerLfs = lfsRemote !== undefined && (await sandboxes.reuse(tenantId, session, (place) => hasLfsRule(place, signal)));
    const inSandbox = (gitProxy: RemoteAccess["gitProxy"] | undefined, work: (place: GitPlace) => Promise<CleanCheckout | undefined>) =>
      isNew && gitProxy === undefined ? sandboxes.reuse(tenantId, session, work) : sandboxes.use(tenantId, session, { gitProxy }, work);
    const fillWith = ({ environment = {}, secrets = [], gitProxy }: Partial<RemoteAccess>) =>
      inSandbox(gitProxy, async (given) => {
        const { sandbox, workspace, scratch, mirror, isIsolated, drivers = NO_DRIVERS } = given;
        const root = isRestored ? workspace : join(scratch, "clone");
        let isFiltered = false;
        const hidden = new SecretValues(secrets);
        await limitedDownload(limits, root, async (limited) => {
          const place: CloneTarget = {
            sandbox,
            root,
            folder,
            url,
            remote: startRemote,
            upstream: hasNewerLfs ? lfsRemote : undefined,
            ownFolder: remote?.isOwn ? remote : undefined,
            environment,
            proxyPort: gitProxy?.port,
            signal: limited,
          };
          if (!isRestored)
            await cloneMirror(
              place,
              { ...settings, mirror: base.mirror, commit, branch: session.source?.branch ?? null, uncommitted, attributes: drivers },
              mirror !== null,
            );
          else if (mirror !== null && (await borrows(root))) await writeRefs(root, mirror, await refsOf(mirror), ref, settings);
          await writeConfig(root, settings);
          if (remote?.kind === "folder" && !isRestored && this.#options.devMode) await copyIgnoreRules(remote, root);
          if (!isRestored) await prependExclusions(root, [Buffer.from(LOCAL_SETTINGS.map((path) => `**/${path}\n`).join(""))]);
          const filters = await namedFilters(gitIn(place), root, drivers, limited);
          notes.unshift(...(await addDrivers({ ...given, workspace: root }, filters, saved?.unneededFilters ?? [], limited)));
          isFiltered = filters.some((name) => runsFilter(drivers, name));
          notes.push(
            ...hidden.removeFrom([...(filters.includes("lfs") ? await addLargeFiles(place) : []), ...(await addSubmodules(place, author))]),
          );
          const setup = remote && (await prepareSetup(root, folder, saved, commit));
          // First, because the message of a clone is short.
          notes.unshift(...(setup?.notes ?? []));
          if (remote === null || folder === null || isUntrusted(session)) return;
          notes.push(...(await copyFiles(folder, remote.copyFiles, root, limited, setup?.standIn)));
          if (this.#options.devMode) notes.push(...(await copyAgentFiles(folder, root, limited)));
          if (this.#options.devMode) notes.push(...(await copyConventions(remote, { root, workspace, isIsolated, signal: limited })));
          else {
            await copyHooksPath(remote, root);
            if (!isRestored && !remote.setupCommand) notes.push(...(await missingHooks(folder, root)));
          }
        });
        if (isRestored) return undefined;
        // Nothing may change the folder between its check and its move.
        await sandbox.close();
        if (await borrows(root)) await borrowObjects(root, base.mirror, workspace);
        const { commit: head = null, branch = null } = (await readHead(root)) ?? {};
        await restorePermissions(root, uncommitted?.permissions ?? []);
        const isWhole = await moveClone(root, workspace);
        return isWhole && !isFiltered && uncommitted === null && head !== null ? { head, branch } : undefined;
      });
    // Only files of Git LFS from a remote of the folder need the proxy.
    const ofFolder = ((startRemote !== undefined || hasNewerLfs) && access) || {};
    const checkout = await (remote === null || folder !== null ? fillWith(ofFolder) : gitAccess.forGateway(remote, fillWith));
    if (remote?.setupCommand) await planSetup(layout, session.id, remote.setupCommand);
    const ofGit = await gitProblem();
    if (ofGit !== null) notes.unshift(ofGit);
    return { ref, ...found, notes, checkout };
  }
}

async function hasLfsRule(place: GitPlace, signal: AbortSignal): Promise<boolean> {
  return (await namedFilters(passiveGit(place), place.workspace, place.drivers ?? NO_DRIVERS, signal)).includes("lfs");
}

/** Returns the author of the commits in a member's clone. */
export async function authorOf(
  { storage, devMode }: Pick<WorkspaceFillerOptions, "storage" | "devMode">,
  tenantId: string,
  userId: string,
  remote: Pick<Remote, "kind" | "location"> | null,
): Promise<Author> {
  const own = devMode && remote?.kind === "folder" ? await folderAuthor(remote.location) : null;
  if (own !== null) return own;
  const address = (await readMember(storage, tenantId, userId))?.email || userId;
  return { name: address, email: address };
}
