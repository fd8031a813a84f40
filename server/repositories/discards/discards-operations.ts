import { isUtf8 } from "node:buffer";
import { randomUUID } from "node:crypto";
import { isDeepStrictEqual } from "node:util";
import type * as rest from "../../../generated/gateway/operations.ts";
import type { ChangesDiscarded, HunkRange, NewDiscard } from "../../../generated/gateway/types.ts";
import { GatewayError, invalidField } from "../../core/request/gateway-error.ts";
import { safeMessage } from "../../core/security/error-message.ts";
import { SerialQueue } from "../../core/util/queues.ts";
import { expectCloned, noRepository, reportingGitErrors } from "../../sessions/changes/diffs.ts";
import { diffPaths, fileDiff } from "../../sessions/changes/file-diff.ts";
import { changedPaths, SUBMODULE, type TreeChange, type TreeFile } from "../../sessions/changes/tree-diff.ts";
import { type Checkpoint, EMPTY_TREE } from "../../sessions/git/checkpoint.ts";
import type { CheckpointStore } from "../../sessions/git/checkpoint-store.ts";
import type { Git } from "../../sessions/git/git.ts";
import { treesOf } from "../../sessions/git/store-queries.ts";
import { fields } from "../../sessions/git/work-tree.ts";
import { eventsOfDiscard } from "../../sessions/history/discards.ts";
import { upToDateQuery } from "../../sessions/history/history.ts";
import { withGivenName } from "../../sessions/restoring/repository-plan.ts";
import type { SessionCall } from "../../sessions/session-call.ts";
import { storeState } from "../branch/update-plan.ts";
import { UpdateWorkspace, type UpdateWorkspaceOptions } from "../branch/update-workspace.ts";
import { isRegular } from "../deliveries/folder-files.ts";
import { abbreviatedPaths } from "../git-commands.ts";
import { revertHunk } from "./revert-hunk.ts";
import { storeContent, WorkspaceEdit } from "./workspace-edit.ts";

/** A request, and the state of its workspace. */
interface Situation {
  readonly call: SessionCall;
  readonly store: CheckpointStore;
  readonly present: Checkpoint;
}

type Discarded = Pick<ChangesDiscarded, "path" | "oldPath" | "hunk" | "landingId">;

/**
 * REST operations of `/api/v1/sessions/{sessionId}/discards`. A discard applies a reviewed difference backwards, between two checkpoints.
 * Undoing it applies the difference of those backwards.
 */
export class DiscardsOperations implements rest.SessionDiscardsOperations<SessionCall> {
  readonly #options: UpdateWorkspaceOptions;
  readonly #queue = new SerialQueue();

  constructor(options: UpdateWorkspaceOptions) {
    this.#options = options;
  }

  async create({ body }: rest.SessionDiscardsCreateInput, call: SessionCall) {
    const { hunk, ignoreWhitespace } = body;
    if (ignoreWhitespace && hunk === undefined) throw invalidField("/ignoreWhitespace", "is only allowed with a hunk");
    const { path, oldPath = path } = diffPaths(body);
    return this.#respond(call, async (situation) => {
      const changes = await reversedChanges(situation.store.git, { ...body, path, oldPath });
      const discarded = hunk === undefined ? { path, ...(oldPath !== path && { oldPath }) } : { path, hunk: rangeOf(hunk) };
      const after = await this.#apply(situation, changes, null);
      if (after === null || after.tree === situation.present.tree) {
        throw conflict("/to", "must have the present content of the file", "The file has changed since. Review it again.");
      }
      return this.#record(situation, discarded, after);
    });
  }

  async undo({ discardId, body: { overwrite } }: rest.SessionDiscardsUndoInput, call: SessionCall) {
    const { session, membership } = call;
    return this.#respond(call, async (situation) => {
      const { store, present } = situation;
      await session.log.whenPersisted();
      const [event, restored] = await eventsOfDiscard(await upToDateQuery(this.#options.storage, session.record.id), discardId);
      if (restored !== undefined) return discardId;
      const [before, after] =
        event?.type === "changes.discarded" ? await Promise.all([store.read(event.before), store.read(event.after)]) : [];
      if (event?.type !== "changes.discarded" || !before || !after) throw new GatewayError("NOT_FOUND", "The session has no such discard.");
      const { path, oldPath, landingId } = event;
      const isRepair = landingId !== undefined;
      const between = async (from: string, to: string) =>
        (await changedPaths(store.git, from, to)).filter((change) => isRepair || change.path === path || change.path === oldPath);
      const [changes, staged] = await Promise.all([between(after.tree, before.tree), between(after.index, before.index)]);
      if (isRepair && present.head === after.head && present.tree === after.tree) await this.#replace(situation, before);
      else if ((await this.#apply(situation, changes, isRepair ? [] : staged)) === null) {
        const affected = new Set(changes.map((change) => change.path));
        const edits = (await between(present.tree, after.tree)).filter((edit) => !isRepair || affected.has(edit.path));
        const cleared = overwrite ? await this.#apply(situation, edits, null) : null;
        const files = isRepair ? edits.map((edit) => ({ path: edit.path })) : [{ path, ...(oldPath !== undefined && { oldPath }) }];
        if (cleared !== null) for (const file of files) this.#record(situation, file, cleared);
        if (cleared === null || (await this.#apply({ ...situation, present: cleared }, changes, isRepair ? [] : staged)) === null) {
          throw conflict("/overwrite", "must be true to discard the later edits", "Later edits of the file are in the way.");
        }
      }
      session.append([{ type: "changes.restored", discardId, path, userId: membership.userId }]);
      return discardId;
    });
  }

  /**
   * Discards the repair of a landing, with its commits and an unfinished merge.
   *
   * @param choose returns the ID of the checkpoint to return to
   * @returns the ID of the discard; undefined if no file has changed
   */
  discardRepair(
    call: SessionCall,
    landingId: string,
    choose: (store: CheckpointStore, present: Checkpoint) => Promise<string>,
  ): Promise<string | undefined> {
    return this.#betweenTurns(call, async (situation) => {
      const { store, present } = situation;
      const earlier = await store.read(await choose(store, present));
      if (earlier === null) throw new GatewayError("INVALID_STATE", "The files from before the repair are no longer stored.");
      const [first] = await this.#replace(situation, earlier);
      return first && this.#record(situation, { path: first.path, landingId }, await this.#checkpoint(call));
    });
  }

  /** Gives the workspace the files, commits and branch of a checkpoint, and returns the changes of its files. */
  async #replace({ call, store, present }: Situation, state: Checkpoint): Promise<TreeChange[]> {
    const [workspace, changes] = [new UpdateWorkspace(this.#options, call), await changedPaths(store.git, present.tree, state.tree)];
    const obstacles = await workspace.obstacles(changes);
    if (obstacles.length > 0)
      throw new GatewayError("INVALID_STATE", safeMessage(`Files that no checkpoint has are in the way: ${abbreviatedPaths(obstacles)}.`));
    const wanted = await storeState(store, { ...withGivenName(state, call.session.record), skipped: present.skipped });
    await workspace.replace(present, wanted, await workspace.unrecorded(present));
    return changes;
  }

  /** Handles a request, and stores its response. @param change returns the ID of the discard */
  #respond(call: SessionCall, change: (situation: Situation) => Promise<string>) {
    return this.#betweenTurns(call, async (situation) => {
      if (situation.present.conflicts !== undefined)
        throw new GatewayError("INVALID_STATE", "The repository has conflicts. Resolve them first.");
      const answer = { status: 200 as const, body: { discardId: await change(situation) } };
      call.session.log.storeResponseToChange(call.responseToStore(answer));
      return answer;
    });
  }

  /** Runs the changes of a session one at a time, each after a checkpoint. */
  async #betweenTurns<Result>(call: SessionCall, change: (situation: Situation) => Promise<Result>): Promise<Result> {
    const { session, membership } = call;
    let answer!: Result;
    const run = async () => {
      expectCloned(session);
      const present = await this.#checkpoint(call);
      const store = await this.#options.git.checkpoints.storeOf(membership.tenantId, session.record);
      answer = await change({ call, store, present });
    };
    await session.scope.admit(call);
    await this.#queue.run(session.record.id, () => session.betweenTurns(false, () => reportingGitErrors(run)));
    await session.log.whenPersisted();
    return answer;
  }

  /**
   * Applies changes to the working files, and keeps what else has changed in them.
   *
   * @param ofIndex the changes of the index that an undo repeats; null for a discard
   * @returns the checkpoint afterwards; null if nothing was written because of a conflict
   */
  async #apply({ call, store, present }: Situation, changes: readonly TreeChange[], ofIndex: readonly TreeChange[] | null) {
    const { session, membership } = call;
    const { git } = store;
    const isWritten = await this.#options.git.sandboxes.reuse(membership.tenantId, session.record, async (place) => {
      const edit = await WorkspaceEdit.open(place, git);
      const files: TreeChange[] = [];
      for (const change of changes) {
        const before = await fileIn(git, present.tree, change);
        if ([before, change.before, change.after].some((file) => file?.mode === SUBMODULE)) {
          throw new GatewayError("INVALID_STATE", "The gateway does not change submodules. Use git, or ask the agent.");
        }
        const after = await mergedFile(edit, before, change);
        if (after === undefined) return false;
        if (!isDeepStrictEqual(before, after)) files.push({ ...change, before, after });
      }
      if (files.length === 0) return true;
      if (ofIndex === null) await edit.expectUnfiltered(files, session.record.inPlaceFolder !== null);
      await edit.write(files, await (ofIndex === null ? stagedAmong(edit, git, present, files) : unchangedIn(git, present.index, ofIndex)));
      return true;
    });
    if (!isWritten) return null;
    await session.workspace.filesPlaced("");
    return this.#checkpoint(call);
  }

  #record({ call, present }: Situation, discarded: Discarded, after: Checkpoint): string {
    const discardId = randomUUID();
    const { userId } = call.membership;
    call.session.append([{ type: "changes.discarded", discardId, ...discarded, before: present.id, after: after.id, userId }]);
    return discardId;
  }

  async #checkpoint({ membership, session }: SessionCall): Promise<Checkpoint> {
    const checkpoint = await this.#options.git.checkpoints.take(membership.tenantId, session);
    if (checkpoint === null) throw noRepository();
    return checkpoint;
  }
}

/** Returns the changes that lead from the reviewed files to those without the discarded part. */
async function reversedChanges(git: Git, request: NewDiscard & { oldPath: string }): Promise<TreeChange[]> {
  const { path, oldPath, hunk, ignoreWhitespace = false } = request;
  const [from, to] = await treesOf(git, request);
  const all = await changedPaths(git, to, from);
  const [newer, older] = [path, oldPath].map((wanted) => all.find((change) => change.path === wanted));
  if (!newer || !older) throw new GatewayError("FILE_NOT_FOUND", "No file with this path differs between the two trees.");
  const whole = [...new Set([newer, older])];
  if (hunk === undefined) return whole;
  const [earlier, reviewed] = [older.after, newer.before];
  const { hunks } = await fileDiff(git, earlier, reviewed, ignoreWhitespace);
  const found = hunks.find((one) => isDeepStrictEqual(rangeOf(one), rangeOf(hunk)));
  if (found === undefined) throw invalidField("/hunk", "must be a hunk of the file's difference");
  if (!isRegular(earlier) || !isRegular(reviewed)) return whole;
  const read = ({ id }: TreeFile) => git.bytes(["cat-file", "blob", id]);
  const id = await storeContent(git, revertHunk(await read(earlier), await read(reviewed), found));
  return [{ ...newer, after: { mode: reviewed.mode, id } }];
}

/** Returns a file after a change that may have begun from another version of it; undefined if they conflict. */
async function mergedFile(edit: WorkspaceEdit, present: TreeFile | null, { before, after }: TreeChange) {
  if (isDeepStrictEqual(present, before) || isDeepStrictEqual(present, after)) return after;
  if (!isRegular(present) || !isRegular(before) || !isRegular(after)) return undefined;
  const id = before.id === after.id ? present.id : await edit.merge(present, before, after);
  return id === null ? undefined : { mode: present.mode === before.mode ? after.mode : present.mode, id };
}

/** Returns the changes of the index that remove what is staged of a discarded change, so that `git commit` does not bring it back. */
async function stagedAmong(
  edit: WorkspaceEdit,
  git: Git,
  { index, head }: Checkpoint,
  files: readonly TreeChange[],
): Promise<TreeChange[]> {
  const staged: TreeChange[] = [];
  for (const file of files) {
    const { before, after } = file;
    const [inIndex, inHead] = await Promise.all([fileIn(git, index, file), fileIn(git, head ?? EMPTY_TREE, file)]);
    if (inIndex === null) {
      // A file that is deleted may have an entry without content. Checkpoints lack an ignored file unless it has an entry.
      if (after === null || (before === null && (inHead !== null || (await edit.isIgnored(file))))) staged.push(file);
    } else if (before !== null && !isDeepStrictEqual(inIndex, inHead)) {
      staged.push({ ...file, after: (await mergedFile(edit, inIndex, file)) ?? after });
    }
  }
  return staged;
}

/** Returns the changes whose file in a tree is still the one that they begin from. */
async function unchangedIn(git: Git, tree: string, changes: readonly TreeChange[]): Promise<TreeChange[]> {
  const files = await Promise.all(changes.map((change) => fileIn(git, tree, change)));
  return changes.filter(({ before }, index) => isDeepStrictEqual(before, files[index]));
}

/** Returns null if a tree has no file at a path. */
async function fileIn(git: Git, tree: string, { path, bytes }: TreeChange): Promise<TreeFile | null> {
  // An argument has to be UTF-8.
  const listed = await git.bytes(["--literal-pathspecs", "ls-tree", "-r", "-z", tree, ...(isUtf8(bytes) ? ["--", path] : [])]);
  const name = bytes.toString("latin1");
  const entry = fields(listed).find((one) => one.slice(one.indexOf("\t") + 1) === name);
  const [mode, , id] = entry?.split(/[ \t]/) ?? [];
  return mode === undefined || id === undefined ? null : { mode, id };
}

function rangeOf({ oldStart, oldLines, newStart, newLines }: HunkRange): HunkRange {
  return { oldStart, oldLines, newStart, newLines };
}

function conflict(path: string, message: string, summary: string): GatewayError {
  return new GatewayError("CONFLICT", summary, { details: [{ path, message }] });
}
