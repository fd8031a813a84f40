import type { ChangedFilePage, SessionPullRequest } from "#sdk";

/** Names of the actions, for buttons and titles. */
export const ACTION_NAMES = {
  commit: "Commit",
  branch: "Bring branch to my folder",
  merge: "Merge into my folder",
  apply: "Apply to my working files",
  push: "Push",
  pullRequest: "Create pull request",
  patch: "Download patch",
};

/** An action on the changes of a session. */
export type DeliveryAction = "commit" | "branch" | "merge" | "apply" | "push" | "pullRequest" | "patch";

interface Situation {
  /** Kind of the session's repository; undefined if it has none. */
  readonly kind: string | undefined;
  readonly mayChange: boolean;
  /** Only in development mode does the gateway push to the remote of a folder. */
  readonly isDevMode: boolean;
  /** The changes of the whole branch. */
  readonly changes: Pick<ChangedFilePage, "head" | "hasUncommitted" | "onlyPersonalUncommitted" | "commits" | "totals">;
  readonly pullRequest: Pick<SessionPullRequest, "state" | "commit"> | undefined;
  /** Whether a push can update the pull request that the session began from. */
  readonly updatesSource: boolean;
  /** Whether HEAD was pushed, or brought to the folder. */
  readonly isDelivered: boolean;
}

const ACTIONS_ON_COMMITS: Readonly<Record<string, readonly DeliveryAction[]>> = {
  folder: ["branch", "merge"],
  git: ["push"],
  github: ["pullRequest", "push"],
  gitlab: ["pullRequest", "push"],
  gitea: ["pullRequest", "push"],
};

/** Returns the next step for the changes, undefined if none is left, and the other possible actions. Pure. */
export function offeredActions({ kind, mayChange, isDevMode, changes, pullRequest, updatesSource, isDelivered }: Situation): {
  next: DeliveryAction | undefined;
  others: DeliveryAction[];
} {
  const { head, hasUncommitted, onlyPersonalUncommitted, commits, totals } = changes;
  const patch: DeliveryAction[] = totals.files > 0 || hasUncommitted ? ["patch"] : [];
  if (!mayChange) return { next: undefined, others: patch };
  const ofCommits = commits.length > 0 ? (ACTIONS_ON_COMMITS[kind ?? ""] ?? []) : [];
  const byRemote: DeliveryAction[] = commits.length > 0 && kind === "folder" && isDevMode ? ["push", "pullRequest"] : [];
  const update = pullRequest?.state === "open" ? "pullRequest" : updatesSource ? "push" : undefined;
  const first = (byRemote.length > 0 ? update : undefined) ?? ofCommits[0];
  const isDone = first === "pullRequest" ? pullRequest?.commit === head && pullRequest.state !== "closed" : isDelivered;
  const next = hasUncommitted && !onlyPersonalUncommitted ? "commit" : isDone ? undefined : first;
  const apply: DeliveryAction[] = kind === "folder" && patch.length > 0 ? ["apply"] : [];
  const commit: DeliveryAction[] = hasUncommitted ? ["commit"] : [];
  return { next, others: [...commit, ...ofCommits, ...apply, ...byRemote, ...patch].filter((action) => action !== next) };
}

/** Returns the command that checks out a branch, quoted for a POSIX shell. Pure. */
export function switchCommand(branch: string): string {
  return `git switch ${/^[\w./-]+$/.test(branch) ? branch : `'${branch.replaceAll("'", "'\\''")}'`}`;
}
