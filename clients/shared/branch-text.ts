import type {
  BranchComparison,
  BranchState,
  BranchUpdated,
  NewBranchUpdate,
  RestClient,
  Session,
  UnfinishedOperation,
  UpdateMethod,
} from "#sdk";
import { readChoice, rememberChoice } from "./choices.ts";

/** A branch that a session can be updated from. */
export type BranchSide = NonNullable<NewBranchUpdate["from"]>;

/** Returns the comparisons of a state, the base first. Pure. */
export function comparisonsOf(state: BranchState): (BranchComparison & { readonly side: BranchSide; readonly label: string })[] {
  return (["base", "pushed", "folder"] as const).flatMap((side) => {
    const other = state[side];
    if (other === undefined) return [];
    const { name, remote } = other;
    const labels = { base: name, pushed: `${name} at the server`, folder: `${name} in your folder` };
    return [{ ...other, side, label: remote === undefined ? labels[side] : `${remote}/${name}` }];
  });
}

/** Returns the branch to update from next. Commits on the session's own branch come first, because they prevent a push. Pure. */
export function nextSide({ pushed }: BranchState): BranchSide {
  return pushed !== undefined && pushed.behind > 0 ? "pushed" : "base";
}

/** Returns words such as "2 ahead, 3 behind". Pure. */
export function distanceText({ ahead, behind }: BranchComparison): string {
  return [ahead > 0 && `${ahead} ahead`, behind > 0 && `${behind} behind`].filter(Boolean).join(", ") || "up to date";
}

/** Returns the comparison with a base, without the commits that the session has only inherited from the user's folder. Pure. */
export function withoutUnpushed(base: BranchComparison, folder: BranchComparison | undefined): BranchComparison {
  return folder?.name === base.name ? { ...base, ahead: Math.min(base.ahead, folder.ahead) } : base;
}

/** Pure. */
export function operationText({ kind }: UnfinishedOperation): string {
  return kind === "uncommitted" ? "Unfinished update" : `Unfinished ${kind}`;
}

/** Returns what a user has done, as the words that follow their name. Pure. */
export function updateText({ how, branch = "", hasConflicts }: BranchUpdated): string {
  const done = { merge: `merged ${branch}`, rebase: `rebased on ${branch}`, continue: "continued the update", abort: "aborted the update" };
  return hasConflicts ? `${done[how]}, with conflicts` : done[how];
}

/** Returns the method that the user has last chosen for a session's repository; undefined if there is none. Never rejects. */
export async function readMethod(rest: RestClient, session: Session): Promise<UpdateMethod | undefined> {
  const chosen = await readChoice(rest, session, "update");
  return chosen === "merge" || chosen === "rebase" ? chosen : undefined;
}

/** Stores a method as the user's choice for a session's repository. Never rejects. */
export async function rememberMethod(rest: RestClient, session: Session, method: UpdateMethod): Promise<void> {
  await rememberChoice(rest, session, "update", method);
}

/** Returns a sentence if an open pull request keeps pushes from going to a branch of this name. Pure. */
export function keptBranchNote({ pullRequest, source }: Pick<Session, "pullRequest" | "source">, name: string): string | undefined {
  if (pullRequest?.state !== "open" || pullRequest.head === name || pullRequest.number === source?.pullRequest) return undefined;
  return `While pull request #${pullRequest.number} is open, pushes go to its branch ${pullRequest.head}.`;
}
