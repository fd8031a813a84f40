import type { Session } from "#sdk";

/** Returns the name that an error, or its cause, offers in place of a branch's name that is taken. Pure. */
export function freeBranchOf(error: unknown): string | undefined {
  const { details, cause } = Object(error) as { details?: readonly { path: string; message: string }[]; cause?: unknown };
  return details?.find(({ path }) => path === "/body/freeBranch")?.message ?? (cause === undefined ? undefined : freeBranchOf(cause));
}

/** Returns a sentence if an open pull request keeps pushes from going to a branch of this name. Pure. */
export function keptBranchNote({ pullRequest, source }: Pick<Session, "pullRequest" | "source">, name: string): string | undefined {
  if (pullRequest?.state !== "open" || pullRequest.head === name || pullRequest.number === source?.pullRequest) return undefined;
  return `While pull request #${pullRequest.number} is open, pushes go to its branch ${pullRequest.head}.`;
}
