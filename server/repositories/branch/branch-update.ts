import type { BranchUpdated, BranchUpdateReceipt, NewBranchUpdate, UpdateMethod } from "../../../generated/gateway/types.ts";
import { GatewayError } from "../../core/request/gateway-error.ts";
import { safeMessage } from "../../core/security/error-message.ts";
import type { PersonalFiles } from "../../sessions/changes/personal-files.ts";
import { changedPaths, SUBMODULE } from "../../sessions/changes/tree-diff.ts";
import { tryMerge, withChanges } from "../../sessions/changes/trees.ts";
import { EMPTY_TREE } from "../../sessions/git/checkpoint.ts";
import type { CheckpointStore } from "../../sessions/git/checkpoint-store.ts";
import { DEFAULT_RULES } from "../../sessions/git/merge-rules.ts";
import { BASE_REFS, isAncestor, MAX_NAMED_PATHS, mergeBase } from "../../sessions/git/store-queries.ts";
import type { SessionRecord } from "../../sessions/session-record.ts";
import type { IncomingFiles } from "../clones/update-downloads.ts";
import type { SessionConventions } from "../deliveries/git-conventions.ts";
import { type Author, authorVariables } from "../folders/user-git.ts";
import { abbreviatedPaths, overlay } from "../git-commands.ts";
import { lackingCommits } from "../pull-requests/push/rebased-commits.ts";
import { fullName, type Side, type Tip, type Tips } from "./branch-tips.ts";
import { downloadPrompt, resolvePrompt, updatePrompt } from "./prompts.ts";
import { recordStopped, type Unfinished } from "./unfinished.ts";
import { type Blocked, type Committed, type Plan, planFiles, planReplay, planUpdate, stateAfter, storeState } from "./update-plan.ts";
import { actionError, type UpdateWorkspace } from "./update-workspace.ts";

/** One request for an update. */
export interface UpdateSituation {
  readonly record: SessionRecord;
  readonly workspace: UpdateWorkspace;
  readonly store: CheckpointStore;
  /** The state of the workspace. */
  readonly checkpoint: Committed;
  readonly personal: PersonalFiles["uncommitted"];
  readonly author: Author;
  /** Replaces the usual message of a merge commit. */
  readonly message?: string | undefined;
  /** Files of the new commit, which the store has. They replace the result of the merge, also if the branch lacks no commit. */
  readonly tree?: string | undefined;
  readonly conventions: SessionConventions | null;
  /** See `RepositoryTrust.restrictedFiles`. */
  readonly isRestricted: ((path: string) => boolean) | null;
  /** See `UpdateDownloads.around`. */
  readonly withDownloads: (incoming: IncomingFiles, write: () => Promise<void>) => Promise<string[]>;
  /** See `OutgoingCheck`. */
  readonly checkMerge: (tree: string, parents: readonly string[]) => Promise<void>;
}

/** The response to a request, and the fields of its event if it has changed something. */
export interface UpdateResult extends BranchUpdateReceipt {
  readonly event?: Pick<BranchUpdated, "how" | "branch">;
}

/** A plan, and the command by which an agent would do the same. */
interface Way {
  readonly plan: Plan | Blocked;
  readonly how: UpdateMethod;
  readonly command: string;
}

/** Starts, continues or aborts the update of a session's branch. Throws GatewayError, GitError. */
export class BranchUpdate {
  readonly #situation: UpdateSituation;

  constructor(situation: UpdateSituation) {
    this.#situation = situation;
  }

  async start(tips: Tips, side: Side, method: UpdateMethod): Promise<UpdateResult> {
    const { store, workspace, checkpoint } = this.#situation;
    const { head } = checkpoint;
    const tip = tips[side];
    if (tip === undefined) throw new GatewayError("INVALID_STATE", `The state of the branch has no ${side} to update from.`);
    const way = await this.#wayTo(tip, side, method, tips.base);
    if (way === null) return { outcome: "unchanged", head, conflicts: [] };
    await workspace.fetch(store, tip, head);
    if (side !== "pushed") await store.git.run(["update-ref", BASE_REFS + tip.commit, tip.commit]);
    const result = way.plan.kind === "blocked" ? way.plan : await this.#apply(way.plan, tip);
    if (!("kind" in result)) return { ...result, event: { how: way.how, branch: fullName(tip) } };
    const prompt = updatePrompt(fullName(tip), way.command, result.conflicts);
    return { outcome: "needs_agent", head, conflicts: result.conflicts.slice(0, MAX_NAMED_PATHS), prompt };
  }

  /** Continues or aborts an operation. */
  async end(unfinished: Unfinished, request: NewBranchUpdate): Promise<UpdateResult> {
    const { workspace, checkpoint, author, conventions } = this.#situation;
    const { view, marked, own } = unfinished;
    const how = request.action === "abort" ? "abort" : "continue";
    if (how === "abort" && !view.canAbort) throw actionError("The state before the conflicts is not known. Resolve them, or rewind.");
    if (how === "continue" && view.hasMarkers)
      throw actionError(safeMessage(`Resolve the conflict markers first, in: ${marked.join(", ")}`));
    let failure: GatewayError | null = null;
    if (how === "abort" && own !== null) await this.#abort(own);
    else if (own !== null || view.kind === "uncommitted") await this.#continue(unfinished);
    else {
      conventions?.checkHooks();
      failure = await workspace.endByGit(unfinished, request, { ...author, isOwn: conventions !== null });
    }
    const { checkpoint: after, unfinished: next } = await workspace.read();
    const { head } = after;
    if (failure !== null && (after.conflicts === undefined || after.conflicts === checkpoint.conflicts)) throw failure;
    if (next !== null) return { outcome: "conflicts", head, conflicts: next.view.conflicts, prompt: next.view.prompt, event: { how } };
    return { outcome: how === "abort" ? "aborted" : "updated", head, conflicts: [], event: { how } };
  }

  /** Returns null if the session lacks no commit of the branch. */
  async #wayTo(tip: Tip, side: Side, wanted: UpdateMethod, base: Tip | undefined): Promise<Way | null> {
    const { store, checkpoint, record, tree } = this.#situation;
    const { head } = checkpoint;
    const common = await mergeBase(store.git, head, tip.commit);
    if (common === null) throw new GatewayError("INVALID_STATE", safeMessage(`The session has no commit in common with ${fullName(tip)}.`));
    if (tree !== undefined)
      return {
        plan: { kind: "given", tree, others: common === tip.commit ? [] : [tip.commit] },
        how: "merge",
        command: `merge ${tip.commit}`,
      };
    const lacking = side === "pushed" ? await lackingCommits(store, tip.commit, head) : null;
    if (common === tip.commit || lacking?.commits.length === 0) return null;
    if (lacking?.isRebased && !lacking.commits.some(({ isMerge }) => isMerge)) {
      const commits = lacking.commits.map(({ id }) => id);
      return { plan: await planReplay(store, commits, head), how: "rebase", command: `cherry-pick ${commits.join(" ")}` };
    }
    // A rebase onto another branch must not copy commits of the base.
    const ofBase = base === undefined ? null : await mergeBase(store.git, head, base.commit);
    const how = ofBase === null || (await isAncestor(store.git, ofBase, tip.commit)) ? wanted : "merge";
    const { state, commit, base: target } = record.pullRequest ?? {};
    const merged = state === "merged" && side === "base" && target === tip.name ? commit : undefined;
    const command = `${how === "merge" ? "merge --no-edit" : "rebase"} --autostash ${tip.commit}`;
    return { plan: await planUpdate(store, { head, tip: tip.commit, method: how, merged }), how, command };
  }

  async #apply(plan: Plan, tip: Tip): Promise<BranchUpdateReceipt | Blocked> {
    const { store, workspace, checkpoint: before, personal } = this.#situation;
    const files = await planFiles(store, before, plan);
    if ("kind" in files) return files;
    // The agent would not get these files, and so could not resolve them.
    const restricted = files.conflicts.filter((path) => this.#situation.isRestricted?.(path));
    if (restricted.length > 0) {
      const remedy = "Nothing was changed. Trust the repository, or resolve the conflicts of the pull request in your own checkout";
      throw new GatewayError("INVALID_STATE", safeMessage(`Settings for agents conflict. ${remedy}: ${abbreviatedPaths(restricted)}`));
    }
    const isMerging = plan.kind === "merge" && !plan.merged.isClean;
    const [changes, unrecorded] = await Promise.all([changedPaths(store.git, before.tree, files.tree), workspace.unrecorded(before)]);
    // The commit of the merge would publish the personal changes of the files that it resolves.
    const exposed = isMerging ? files.conflicts.filter((path) => personal.has(path)) : [];
    const obstacles = [...exposed, ...(await workspace.obstacles(changes))];
    if (obstacles.length > 0) return { kind: "blocked", conflicts: obstacles };
    await workspace.expectRoom(store, changes);
    const message = this.#situation.message ?? `Merge ${fullName(tip)} into ${before.branch ?? "HEAD"}\n`;
    const { head, rewritten } = isMerging ? { head: before.head, rewritten: "" } : await this.#commit(plan, message);
    const after = await storeState(store, await stateAfter(store, before, plan, files, head));
    if (!files.isClean) await recordStopped(store, { before: before.id, after, message });
    const incoming = { store, tree: files.tree, changes, remote: tip.remote };
    const write = () => workspace.withoutRemovedSubmodules(before, changes, () => workspace.replace(before, after, unrecorded));
    const downloads = await this.#situation.withDownloads(incoming, write);
    const hasSubmodules = files.stages.some(({ after }) => after?.mode === SUBMODULE);
    const resolve = files.isClean ? [] : [resolvePrompt(isMerging ? "merge" : "uncommitted", files.conflicts, hasSubmodules, message)];
    const prompt = [...resolve, ...(downloads.length === 0 ? [] : [downloadPrompt(downloads, !files.isClean)])].join("\n\n");
    const hook = files.isClean ? await this.#runLastHook(rewritten) : [];
    const warning = [...downloads.map((command) => `The workspace still needs: ${command}.`), ...hook].join(" ");
    return {
      outcome: files.isClean ? "updated" : "conflicts",
      head,
      conflicts: files.conflicts.slice(0, MAX_NAMED_PATHS),
      ...(prompt !== "" && { prompt }),
      ...(warning !== "" && { warning }),
    };
  }

  /** Creates the commits of a plan. Returns the last one, and the input of the hook `post-rewrite`. */
  async #commit(plan: Plan, message: string): Promise<{ head: string; rewritten: string }> {
    const { store, checkpoint, author, conventions } = this.#situation;
    if (plan.kind === "forward") return { head: plan.onto, rewritten: "" };
    if (plan.kind === "given") return { head: await this.#commitMerge(plan.tree, plan.others, message), rewritten: "" };
    if (plan.kind === "merge") return { head: await this.#commitMerge(plan.tree, [plan.onto], message), rewritten: "" };
    if (plan.onto !== checkpoint.head) await conventions?.runHook(["pre-rebase", plan.onto]);
    const committer = await store.git.text(["var", "GIT_COMMITTER_IDENT"], { environment: authorVariables(author) });
    let [head, rewritten] = [plan.onto, ""];
    for (const { commit, tree } of plan.picks) {
      const input = copyOf(await store.git.bytes(["cat-file", "commit", commit]), tree, head, committer);
      const copy = await store.git.text(["hash-object", "-w", "-t", "commit", "--stdin"], { input });
      head = (await conventions?.signMerge(store.path, copy)) ?? copy;
      rewritten += `${commit} ${head}\n`;
    }
    return { head, rewritten };
  }

  async #commitMerge(tree: string, others: readonly string[], message: string): Promise<string> {
    const { store, checkpoint, author, conventions } = this.#situation;
    await this.#situation.checkMerge(tree, [checkpoint.head, ...others]);
    const input = (await conventions?.checkMerge(message)) ?? message;
    const parents = [checkpoint.head, ...others].flatMap((parent) => ["-p", parent]);
    const commit = await store.git.text(["commit-tree", ...parents, tree], { input, environment: authorVariables(author) });
    return (await conventions?.signMerge(store.path, commit)) ?? commit;
  }

  /** Runs the hook that follows an update. Returns a sentence if it has failed. */
  async #runLastHook(rewritten: string): Promise<string[]> {
    try {
      await this.#situation.conventions?.runHook(rewritten === "" ? ["post-merge", "0"] : ["post-rewrite", "rebase"], rewritten);
      return [];
    } catch (error) {
      if (error instanceof GatewayError) return [error.message];
      throw error;
    }
  }

  /** Takes the unmerged files as they are now. The commit of a merge gets only those that conflict between its parents. */
  async #continue({ conflicts, own }: Unfinished): Promise<void> {
    const { store, workspace, checkpoint } = this.#situation;
    const { id: _id, conflicts: _stages, merging: [other] = [], ...state } = checkpoint;
    const merged = other === undefined ? null : await tryMerge(store, state.head, other);
    const [unmerged, resolved] = [new Set(conflicts), new Set(merged?.conflicts)];
    const entriesOf = async (tree: string, isResolved: boolean) =>
      (await changedPaths(store.git, state.index, tree)).filter(({ path }) => unmerged.has(path) && resolved.has(path) === isResolved);
    const index = await overlay(store, state.index, [
      ...(await entriesOf(state.tree, true)),
      ...(await entriesOf(merged?.tree ?? state.head, false)),
    ]);
    const head = other === undefined || own === null ? state.head : await this.#commitMerge(index, [other], own.message);
    await workspace.replace(checkpoint, await storeState(store, { ...state, index, head }), await workspace.unrecorded(checkpoint));
  }

  /** Undoes what an update has written. Later edits stay, except in the files that had conflicts. */
  async #abort({ before, after, conflicts }: NonNullable<Unfinished["own"]>): Promise<void> {
    const { store, workspace, checkpoint } = this.#situation;
    const [written, edits, unrecorded] = await Promise.all([
      changedPaths(store.git, after.tree, before.tree),
      changedPaths(store.git, checkpoint.tree, after.tree),
      workspace.unrecorded(checkpoint),
    ]);
    const resolutions = edits.filter(({ path }) => conflicts.has(path));
    // Rules such as `merge=union` would keep the lines that are to be undone.
    const plain = { git: store.git, path: store.path, mergeRules: async () => DEFAULT_RULES };
    const reverted = await withChanges(plain, await overlay(store, checkpoint.tree, resolutions), after.tree, before.tree, EMPTY_TREE);
    if (!reverted?.isClean) {
      throw actionError(
        safeMessage(`Aborting would lose later edits. Continue, or undo them: ${abbreviatedPaths(reverted?.conflicts ?? [])}`),
      );
    }
    const { tree } = reverted;
    const restored = new Set(written.map(({ path }) => path));
    const kept = unrecorded.filter((path) => !restored.has(path));
    await workspace.replace(checkpoint, await storeState(store, { ...before, tree, skipped: checkpoint.skipped }), kept);
  }
}

/** Returns a commit with the author, encoding and message of another one, and without its signature. Pure. */
function copyOf(original: Buffer, tree: string, parent: string, committer: string): Buffer {
  const end = original.includes("\n\n") ? original.indexOf("\n\n") : original.length;
  const lines = original.toString("latin1", 0, end).split("\n");
  const field = (name: string) => lines.filter((line) => line.startsWith(`${name} `));
  const own = `committer ${Buffer.from(committer).toString("latin1")}`;
  const header = [`tree ${tree}`, `parent ${parent}`, ...field("author"), own, ...field("encoding"), ...field("change-id")];
  return Buffer.concat([Buffer.from(header.join("\n"), "latin1"), original.subarray(end)]);
}
