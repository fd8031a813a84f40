import { LIMITS } from "../../../generated/gateway/limits.ts";
import type * as rest from "../../../generated/gateway/operations.ts";
import type { ModuleContext } from "../../core/modules/module.ts";
import { GatewayError, invalidField } from "../../core/request/gateway-error.ts";
import { safeMessage } from "../../core/security/error-message.ts";
import { eventEntry } from "../../core/storage/journal-entry.ts";
import { SerialQueue } from "../../core/util/queues.ts";
import { expectCloned, reportingGitErrors } from "../../sessions/changes/diffs.ts";
import type { Checkpoint } from "../../sessions/git/checkpoint.ts";
import type { CheckpointedSession } from "../../sessions/git/checkpoints.ts";
import { expectSuccess } from "../../sessions/git/git.ts";
import type { GitPlace } from "../../sessions/git/git-sandboxes.ts";
import { readHead } from "../../sessions/git/read-head.ts";
import { clashes, freeName, isBranchNameFor } from "../../sessions/git/session-branch.ts";
import type { SessionCall } from "../../sessions/session-call.ts";
import type { SessionGit } from "../../sessions/session-git.ts";
import type { SessionRecord } from "../../sessions/session-record.ts";
import { nullIfUnusable, orElse } from "../failures.ts";
import { folderServers } from "../folders/folder-servers.ts";
import { passiveGit, readConfig } from "../git-commands.ts";
import type { GitAccess } from "./git-access.ts";
import type { Remotes } from "./remotes.ts";
import { type BranchPlace, ownBranchOf, type PlaceRefs, type SessionBranches, takenNames } from "./session-branches.ts";

export interface BranchNamesOptions extends Pick<ModuleContext, "storage" | "logger"> {
  readonly git: SessionGit;
  readonly remotes: Pick<Remotes, "ofSession">;
  readonly gitAccess: Pick<GitAccess, "refsAt">;
  readonly branches: Pick<SessionBranches, "mayWrite" | "hasCreated" | "set">;
}

/** Time for which renaming waits for the server, in ms. A push checks the name again. */
const CHECK_MS = 5000;
const NO_REFS: PlaceRefs = { branches: new Map(), tags: [], head: undefined };

/** Keeps `source.branch` of sessions, and the name of that branch in their clones, the same. A name gives no right to write a branch. */
export class BranchNames implements rest.SessionBranchNamesOperations<SessionCall> {
  readonly #options: BranchNamesOptions;
  readonly #queue = new SerialQueue();

  constructor(options: BranchNamesOptions) {
    this.#options = options;
  }

  async rename({ body: { name } }: rest.SessionBranchNamesRenameInput, { session, membership: { tenantId }, actor }: SessionCall) {
    const { record } = session;
    if (record.source === null) {
      throw new GatewayError("INVALID_STATE", "The session did not begin with a repository. Rename its branch with git.");
    }
    if (!isBranchNameFor(record.id, name)) {
      throw invalidField("/name", "must be valid for a branch", `${name} is not valid for a branch, or is reserved. Choose another name.`);
    }
    expectCloned(session);
    await session.besideTurns(() =>
      reportingGitErrors(async () => {
        const former = await this.follow(tenantId, session);
        await this.#checkFree(tenantId, record, name);
        await this.#rename(tenantId, session, name, true);
        const entry = { subject: `sessions/${record.id}`, data: { name }, before: { branch: former }, after: { branch: name } };
        await this.#options.storage.transact({ kind: "registry", tenantId }, [eventEntry(actor, { type: "branch.renamed", ...entry })]);
      }),
    );
    await session.log.whenPersisted();
    return { status: 200, body: { name } } as const;
  }

  /** Adopts a name that was given in the clone. Returns the session's branch. */
  follow(tenantId: string, session: CheckpointedSession): Promise<string> {
    const { record } = session;
    return this.#queue.run(record.id, async () => {
      // It fails if a symlink leads out of `.git`.
      const branch = await this.#givenName(record).catch(orElse(null));
      if (branch !== null && record.source !== null && session.deletion === null) {
        await this.#options.git.setFields(tenantId, record.id, { source: { ...record.source, branch, isRenamed: true } });
      }
      return ownBranchOf(record);
    });
  }

  /** Calls `follow` in the background if a checkpoint has another branch than the session. */
  followCheckpoint(tenantId: string, session: CheckpointedSession, { branch }: Pick<Checkpoint, "branch">): void {
    if (branch === session.record.source?.branch) return;
    this.follow(tenantId, session).catch((error: unknown) =>
      this.#options.logger.warn({ tenantId, sessionId: session.record.id, error }, "following the name of a branch failed"),
    );
  }

  /**
   * Returns the session's branch if the session may write it at a place. A name that is taken is replaced if nobody has chosen it.
   *
   * @param isUnattended whether nobody could choose another one, so that any name is replaced
   * @param stem the name that gets a number, if the present one is a replacement of it
   * @throws GatewayError CONFLICT; GitError
   */
  async writable(session: CheckpointedSession, place: BranchPlace, refs: PlaceRefs, isUnattended = false, stem?: string): Promise<string> {
    const [{ record }, { tenantId }] = [session, place.remote];
    const name = await this.follow(tenantId, session);
    if (await this.#options.branches.mayWrite(record, place, refs, name)) return name;
    if (record.source?.isRenamed && !isUnattended) throw takenError(record, refs, name);
    const free = freeName(stem ?? name, [name, ...takenNames(record, refs)]);
    await this.#rename(tenantId, session, free, false);
    return free;
  }

  /** Calls a function that sets the session's branch in its folder to a commit, with a name that the session may write there. */
  async writeInFolder<Result>(tenantId: string, session: CheckpointedSession, commit: string, write: (name: string) => Promise<Result>) {
    const { remotes, gitAccess, branches } = this.#options;
    const remote = await remotes.ofSession(tenantId, session.record);
    if (remote === null) throw new Error("The session has no repository.");
    const name = await this.writable(session, { remote }, await gitAccess.refsAt({ remote }));
    const result = await write(name);
    await branches.set(session.record.id, { remote }, name, commit);
    return result;
  }

  /** Returns the branch that is checked out if it is to become the session's; else null. */
  async #givenName({ id, source }: SessionRecord): Promise<string | null> {
    if (source === null || source.state !== "ready") return null;
    const workspace = this.#options.storage.layout.workspace(id);
    const name = (await readHead(workspace))?.branch ?? null;
    if (name === null || [source.branch, source.ref, source.head].includes(name) || !isBranchNameFor(id, name)) return null;
    // `git switch` to a branch of others sets this, and so does the push of a new one.
    const sections = (await readConfig(workspace)).split(/^(?=\[)/m);
    const isTracking = sections.some((text) => text.startsWith(`[branch "${name}"]`) && text.includes(`= refs/heads/${name}\n`));
    return isTracking && !(await this.#options.branches.hasCreated(id, name)) ? null : name;
  }

  /** Checks a name at the server, or in a folder that has none. @throws GatewayError CONFLICT, INVALID_STATE */
  async #checkFree(tenantId: string, record: SessionRecord, name: string): Promise<void> {
    const { remotes, gitAccess, branches } = this.#options;
    const remote = await remotes.ofSession(tenantId, record);
    if (remote === null) return;
    const place = { remote, url: (await folderServers(remote, record))[0]?.pushUrl };
    const refs = await gitAccess.refsAt(place, CHECK_MS).catch(nullIfUnusable);
    const isFree = refs === null ? !clashes(name, takenNames(record, NO_REFS)) : await branches.mayWrite(record, place, refs, name);
    if (!isFree) throw takenError(record, refs ?? NO_REFS, name);
  }

  /** The clone comes first: if the gateway is killed after that, `follow` completes the change. */
  async #rename(tenantId: string, session: CheckpointedSession, branch: string, isChosen: boolean): Promise<void> {
    const { git } = this.#options;
    const { record } = session;
    await this.#queue.run(record.id, async () => {
      const former = ownBranchOf(record);
      if (former !== branch) await git.sandboxes.use(tenantId, record, {}, (place) => renameInClone(place, former, branch));
      const source = record.source && { ...record.source, branch, ...(isChosen && { isRenamed: true }) };
      await git.setFields(tenantId, record.id, { source });
    });
    await git.checkpoints.take(tenantId, session);
  }
}

function takenError(record: SessionRecord, refs: PlaceRefs, name: string): GatewayError {
  const free = freeName(name, [name, ...takenNames(record, refs)]);
  const message = `The name ${name} is taken by another branch or a tag. Rename the session's branch, for example to ${free}.`;
  return new GatewayError("CONFLICT", safeMessage(message), { details: [{ path: "/freeBranch", message: free }] });
}

/** Renames a branch, also if it is not checked out. Does nothing if it was deleted. Runs no program of the workspace. @throws GitError */
export async function renameInClone(place: GitPlace, former: string, name: string): Promise<void> {
  const git = passiveGit(place);
  const call = { signal: AbortSignal.timeout(LIMITS.checkpointTimeout) };
  const ref = `refs/heads/${former}`;
  // A branch without commits exists only as HEAD.
  const isCheckedOut = (await readHead(place.workspace))?.branch === former;
  if (!isCheckedOut && (await git.run(["show-ref", "--verify", "--quiet", ref], call)).exitCode !== 0) return;
  expectSuccess(await git.run(["branch", "--move", "--", former, name], call), "The branch cannot be renamed.");
  const config = await readConfig(place.workspace).catch(() => null);
  if (config !== null && !config.includes(JSON.stringify(name))) return;
  // `git push` rejects a branch that tracks another name.
  await git.run(["config", "--fixed-value", "--unset", `branch.${name}.merge`, ref], call);
}
