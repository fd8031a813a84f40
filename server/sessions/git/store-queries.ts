import { join } from "node:path";
import type { CommitSummary } from "../../../generated/gateway/types.ts";
import { GatewayError } from "../../core/request/gateway-error.ts";
import { truncate } from "../../core/security/error-message.ts";
import { readIfExists } from "../../core/util/files.ts";
import { EMPTY_TREE, OBJECT_ID } from "./checkpoint.ts";
import type { CheckpointStore } from "./checkpoint-store.ts";
import { expectSuccess, Git } from "./git.ts";
import { cachedOutput, objectOutput } from "./git-cache.ts";

const RESOLVE = ["cat-file", "--batch-check=%(objectname)"];
const MAX_COMMITS = 100;
/** Maximum number of paths in a summary. */
export const MAX_NAMED_PATHS = 100;
const MAX_SUBJECT_LENGTH = 500;
/** Author and committer of commits that exist only for a merge. They are constant, so that the same merge is stored once. */
export const MERGER = Object.fromEntries(
  ["AUTHOR", "COMMITTER"].flatMap((role) =>
    Object.entries({ NAME: "Diminuendo", EMAIL: "", DATE: "@0 +0000" }).map(([name, value]) => [`GIT_${role}_${name}`, value]),
  ),
);
/** Prefix of the refs by which a store keeps the signed copy of a commit, under the ID of the original. */
export const SIGNED_REFS = "refs/signed/";
/** Prefix of the refs by which a store keeps the commits of bases that the session was updated from. */
export const BASE_REFS = "refs/bases/";
/** Prefix of the refs by which a store keeps the merge commits that landings have made for the base. */
export const LANDING_REFS = "refs/landings/";

/** Returns the object that each revision names; null for one that does not exist. */
export async function resolveRevisions(git: Git, revisions: readonly string[], signal?: AbortSignal): Promise<(string | null)[]> {
  const input = revisions.map((name) => `${name}\n`).join("");
  return idsIn(await git.bytes(RESOLVE, { input, signal }));
}

/** Like `resolveRevisions`, for paths in a tree. */
export async function resolvePaths(git: Git, tree: string, paths: readonly string[]): Promise<(string | null)[]> {
  return idsIn(await objectOutput(git, RESOLVE, [tree], paths.map((path) => `${tree}:${path}\n`).join("")));
}

/** Like `resolveRevisions`, for the commits of a mirror. @param refs full names or IDs */
export async function mirrorTips(mirror: string, refs: readonly string[]): Promise<(string | null)[]> {
  const heads = await Promise.all(
    refs.filter((ref) => ref.endsWith("HEAD")).map((ref) => readIfExists(join(mirror, ref)).catch(() => null)),
  );
  const targets = heads.flatMap((text) => /^ref: (.+)/.exec(text ?? "")?.[1] ?? []);
  const files = [...new Set(["packed-refs", "objects/pack", ...refs, ...targets])].map((path) => join(mirror, path));
  const input = refs.map((ref) => `${ref}^{commit}\n`).join("");
  return idsIn(await cachedOutput(Git.outside(mirror, { GIT_DIR: mirror }), RESOLVE, files, input));
}

function idsIn(output: Buffer): (string | null)[] {
  const lines = output.toString().split("\n").slice(0, -1);
  return lines.map((line) => (OBJECT_ID.test(line) ? line : null));
}

/** @throws GatewayError NOT_FOUND unless the store has both trees */
export async function treesOf(git: Git, range: { readonly from: string; readonly to: string }): Promise<[from: string, to: string]> {
  const [from, to] = await resolveRevisions(git, [`${range.from}^{tree}`, `${range.to}^{tree}`]);
  if (!from || !to) throw new GatewayError("NOT_FOUND", `The session has no tree ${from ? range.to : range.from}.`);
  return [from, to];
}

/** Returns the tree of a commit; the empty tree for null. */
export async function treeOf(git: Git, commit: string | null): Promise<string> {
  return commit === null ? EMPTY_TREE : String(await objectOutput(git, ["rev-parse", "--verify", `${commit}^{tree}`], [commit])).trim();
}

/** Returns the merge base of one commit and the merge of the others; null if the histories are unrelated. */
export async function mergeBase(git: Git, one: string, ...others: readonly string[]): Promise<string | null> {
  const result = await git.run(["merge-base", one, ...others]);
  if (result.exitCode === 1) return null;
  expectSuccess(result);
  return result.output.toString().trim();
}

/** Whether a commit contains another one, or equals it. */
export async function isAncestor(git: Git, ancestor: string, commit: string): Promise<boolean> {
  return (await mergeBase(git, ancestor, commit)) === ancestor;
}

/** Whether a commit was HEAD in a checkpoint, is a signed copy or the merge of a landing, or is their ancestor. False for checkpoints. */
export async function isSessionCommit({ git }: CheckpointStore, commit: string): Promise<boolean> {
  const [found] = await resolveRevisions(git, [`${commit}^{commit}`]);
  if (found !== commit) return false;
  // The first parent of a checkpoint is the commit of its index. HEAD follows, if there is one.
  const checkpoints = await git.text(["for-each-ref", "--format=%(parent)", "refs/checkpoints/"]);
  const heads = new Set(checkpoints.split("\n").flatMap((parents) => parents.split(" ").slice(1, 2)));
  if (heads.has(commit)) return true;
  const input = [commit, ...[...heads].map((head) => `^${head}`), ""].join("\n");
  return (
    (await git.text(["rev-list", "--max-count=1", "--stdin", "--not", `--glob=${SIGNED_REFS}*`, `--glob=${LANDING_REFS}*`], { input })) ===
    ""
  );
}

/** Returns the newest commits that `head` contains and neither `base` nor `others` do. */
export async function commitsBetween(
  git: Git,
  base: string | null,
  head: string | null,
  others: readonly string[] = [],
): Promise<CommitSummary[]> {
  if (head === null || head === base) return [];
  const range = [head, ...(base === null ? others : [base, ...others]).map((commit) => `^${commit}`)];
  const output = await git.text(["log", "-z", "--topo-order", `--max-count=${MAX_COMMITS}`, "--format=%H%B", ...range, "--"]);
  const records = output.split("\0").filter((record) => /^[0-9a-f]{40}/.test(record));
  return records.map((record) => ({ commit: record.slice(0, 40), subject: commitSubject(record.slice(40)) }));
}

/** Returns the first line of a commit's message. Pure. */
export function commitSubject(message: string): string {
  return truncate((message.trimStart().split("\n", 1)[0] ?? "").trimEnd(), MAX_SUBJECT_LENGTH);
}
