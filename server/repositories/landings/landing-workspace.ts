import type { BranchUpdateReceipt, NewBranchUpdate } from "../../../generated/gateway/types.ts";
import { GatewayError } from "../../core/request/gateway-error.ts";
import { safeMessage } from "../../core/security/error-message.ts";
import { omitUndefined } from "../../core/util/objects.ts";
import { expectCloned, noRepository } from "../../sessions/changes/diffs.ts";
import { changedPaths } from "../../sessions/changes/tree-diff.ts";
import { expectNoShutdown } from "../../sessions/directory/owner-calls.ts";
import { turnInProgress } from "../../sessions/errors.ts";
import { absentPaths } from "../../sessions/git/checkpoint.ts";
import type { CheckpointStore } from "../../sessions/git/checkpoint-store.ts";
import { GitError } from "../../sessions/git/git.ts";
import { resolveRevisions, treeOf } from "../../sessions/git/store-queries.ts";
import type { SessionRuntime } from "../../sessions/runtime/session-runtime.ts";
import type { SessionCall } from "../../sessions/session-call.ts";
import { isWorking } from "../../sessions/state/session-state.ts";
import type { Tip } from "../branch/branch-tips.ts";
import { findUnfinished, type Unfinished } from "../branch/unfinished.ts";
import { commitWork, expectNoneAbsent, type SkippedSteps, type WorkCommit } from "../deliveries/commit-work.ts";
import { expectReviewed } from "../deliveries/committer.ts";
import { nullIfGitFails } from "../failures.ts";
import { readCheckedOut } from "../folders/folder-git.ts";
import { type FolderServer, folderServers, pushServer } from "../folders/folder-servers.ts";
import { abbreviatedPaths, mirroredBase } from "../git-commands.ts";
import { upstreamOf } from "../pull-requests/host-access/upstream.ts";
import { pushFailure } from "../pull-requests/push/remote-branches.ts";
import type { Remote } from "../remotes/remote.ts";
import type { LandingParts } from "./landing-parts.ts";
import { type StoredLanding, subjectWith, type Work } from "./stored-landing.ts";

type Target = Pick<StoredLanding, "way" | "base" | "options" | "isRestored">;

/** The clone of a session and its base, as a landing uses them. Use it on the owner of the session. Throws GatewayError, GitError. */
export class LandingWorkspace {
  readonly skipped: SkippedSteps;
  readonly #parts: LandingParts;
  readonly #session: SessionRuntime;
  readonly #target: Target;

  constructor(parts: LandingParts, session: SessionRuntime, target: Target) {
    const { skipHooks, skipSigning } = target.options;
    this.skipped = omitUndefined({ skipHooks, skipSigning });
    this.#parts = parts;
    this.#session = session;
    this.#target = target;
  }

  async store(): Promise<CheckpointStore> {
    const session = this.#session;
    expectNoShutdown(session);
    expectCloned(session);
    await session.workspace.restoreFolder();
    return this.#parts.sessions.git.checkpoints.storeOf(session.log.tenantId, session.record);
  }

  /** Takes a checkpoint. @param isTaken false if the caller has just taken one @throws GatewayError TURN_IN_PROGRESS */
  async read(isTaken = true): Promise<{ work: Work; unfinished: Unfinished | null; absent: readonly string[] }> {
    const { sessions, storage, diffs } = this.#parts;
    const session = this.#session;
    session.assertBetweenTurns();
    if (isWorking(session.state) || session.state.pause?.turn !== undefined) throw turnInProgress();
    const store = await this.store();
    const { tenantId } = session.log;
    const checkpoint = isTaken
      ? await sessions.git.checkpoints.take(tenantId, session)
      : (await diffs.current(tenantId, session, false)).checkpoint;
    if (checkpoint?.head == null) throw noRepository();
    return {
      work: { head: checkpoint.head, checkpoint: checkpoint.id, files: checkpoint.tree },
      unfinished: await findUnfinished(store, storage.layout.workspace(session.record.id), checkpoint),
      absent: absentPaths(checkpoint.skipped),
    };
  }

  /**
   * Commits the files that a person approves.
   *
   * @param tree the one that they have reviewed, if any
   * @param approved the commit of the previous approval, if any
   */
  async commitApproved(call: SessionCall, tree: string | undefined, approved: string | undefined): Promise<Work> {
    const { work, unfinished, absent } = await this.read();
    expectReviewed(work.files, tree);
    if (tree === undefined) expectNoneAbsent(absent);
    if (unfinished !== null && approved === undefined)
      throw new GatewayError(
        "INVALID_STATE",
        "An update of the branch is unfinished. Run diminuendo sessions update with --continue or --abort first.",
      );
    if (unfinished?.view.hasMarkers) await this.#expectNoResolution(unfinished, work);
    // After a failed repair, the next one begins with the same conflicts.
    const hasFailed = unfinished !== null && unfinished.unresolved.length > 0;
    if (unfinished !== null) await this.update(call, { action: hasFailed ? "abort" : "continue" });
    const reviewed = hasFailed && tree !== undefined ? (await this.read()).work.files : tree;
    const committed = await this.commit(call, {
      message: this.#target.options.commitMessage,
      reviewed,
      approved,
      isRead: unfinished === null,
    });
    if (committed !== null) return committed;
    // The base may have got these commits since the backup. The next step then ends the landing.
    if (this.#target.isRestored && (await treeOf((await this.store()).git, work.head)) === work.files) return work;
    throw new GatewayError("INVALID_STATE", "The session has no changes to land.");
  }

  /** Aborting an update would discard all edits of its conflicting files. @throws GatewayError INVALID_STATE if there are some */
  async #expectNoResolution({ own, marked }: Unfinished, { files }: Work): Promise<void> {
    const edits = own && (await changedPaths((await this.store()).git, own.after.tree, files));
    if (edits?.every(({ path }) => !own?.conflicts.has(path))) return;
    const advice = "Resolve them and approve again. What is resolved so far stays.";
    throw new GatewayError("INVALID_STATE", safeMessage(`Conflict markers are left in ${abbreviatedPaths(marked)}. ${advice}`));
  }

  /** A plain draft follows the conventions of the repository, and costs no turn. Only its title describes the whole work. */
  async draft(call: SessionCall): Promise<{ commitMessage: string; body?: string }> {
    const { id: sessionId, pullRequest } = this.#session.record;
    const { body: draft } = await this.#parts.drafts.create({ sessionId, body: { plain: true } }, call);
    const needsBody = this.#target.way === "pull_request" && pullRequest?.state !== "open" && this.#target.options.body === undefined;
    return { commitMessage: draft.source === "agent" ? draft.message : draft.title, ...(needsBody && { body: draft.body }) };
  }

  /** Commits and seals the files. Returns null if they equal those of the base. */
  async commit(call: SessionCall, request: Omit<WorkCommit, "isPublished">): Promise<Work | null> {
    const commit = await commitWork(this.#parts, call, { ...request, isPublished: this.#target.way !== "folder", ...this.skipped });
    return commit === null ? null : this.seal(commit, true);
  }

  /**
   * Signs the commits now, so that their IDs stay the same on their way, and stores them for other workers.
   *
   * @param isRead whether a checkpoint has just been taken. Signing can take minutes, so it needs another one
   */
  async seal(commit: string, isRead = false): Promise<Work> {
    const session = this.#session;
    const conventions = await this.#parts.conventions.of(session.log.tenantId, session, this.skipped);
    const head = (await conventions?.signWork(commit)) ?? commit;
    const { work } = await this.read(!isRead || head !== commit);
    if (work.head !== head) throw new GatewayError("CONFLICT", "The session has a new commit. Review its changes again.");
    await session.workspace.storeFolder();
    return work;
  }

  /**
   * Updates the session's branch.
   *
   * @param base replaces the newest commit of the base
   * @param own replaces the files and the message of the new commit
   */
  async update(
    call: SessionCall,
    request: NewBranchUpdate,
    base?: Tip,
    own?: { tree: string; message: string },
  ): Promise<BranchUpdateReceipt> {
    const body = { action: "start", ...request, ...this.skipped } as const;
    const message = `${subjectWith(this.#target.options.commitMessage, "update")}\n`;
    return (await this.#parts.branch.update({ sessionId: this.#session.record.id, body }, call, { base, message, ...own })).body;
  }

  /** Returns the repository, and the remote of its folder if the base is there. */
  async place(): Promise<{ remote: Remote; server: FolderServer | undefined }> {
    const { record, log } = this.#session;
    const remote = await this.#parts.remotes.ofSession(log.tenantId, record);
    if (remote === null) throw noRepository();
    if (remote.kind !== "folder" || this.#target.way === "folder") return { remote, server: undefined };
    const { name, pushUrl } = await pushServer(remote.location, record);
    const upstream = this.#target.way === "pull_request" ? await upstreamOf(remote, pushUrl, record) : null;
    const server = upstream?.server ?? (await folderServers(remote)).find((each) => each.name === name);
    if (server === undefined) throw new GatewayError("INVALID_STATE", safeMessage(`The gateway cannot fetch the folder's remote ${name}.`));
    return { remote, server };
  }

  /** Asks the repository itself for the newest commit of the base, and fetches it. @throws GatewayError INTEGRATION_UNAVAILABLE */
  async fetchBase(): Promise<Tip> {
    const { gitAccess, mirrors } = this.#parts;
    const { base: name, way } = this.#target;
    const { remote, server } = await this.place();
    try {
      const checkedOut = way === "folder" ? await readCheckedOut(remote.location) : null;
      const commit =
        checkedOut?.branch === name ? checkedOut.head : (await gitAccess.refsAt({ remote, url: server?.fetchUrl })).branches.get(name);
      if (commit === undefined)
        throw new GatewayError("INVALID_STATE", safeMessage(`The ${way === "folder" ? way : "server"} has no branch ${name}.`));
      const { git } = await this.store();
      // The store borrows from the mirror, whose refs are usually known without git.
      if ((await mirroredBase(remote.mirror, server?.name, name).catch(nullIfGitFails)) !== commit) {
        await (server === undefined ? mirrors.refresh(remote) : mirrors.fetch(remote, { server })).catch(async (error: unknown) => {
          // The landing may have created the commit itself.
          if ((await resolveRevisions(git, [commit]))[0] === null) throw error;
        });
      }
      return { name, commit, ...omitUndefined({ remote: server?.name }) };
    } catch (error) {
      if (!(error instanceof GitError) || way === "folder" || pushFailure(error).data.details?.[0]?.path === "/login") throw error;
      throw new GatewayError("INTEGRATION_UNAVAILABLE", error.message);
    }
  }
}
