import type { ErrorDetail } from "#sdk";

/** Returns the name that an error, or its cause, offers in place of a branch's name that is taken. Pure. */
export function freeBranchOf(error: unknown): string | undefined {
  return error === undefined ? undefined : (detailOf(error, "freeBranch") ?? freeBranchOf(Object(error).cause));
}

/** Returns the web address for which an error asks the user to agree that pull requests use their own login. Pure. */
export function requestedLogin(error: unknown): string | undefined {
  return detailOf(error, "ownLogin", "INVALID_STATE")?.match(/^must be (http\S+)/)?.[1];
}

/** Returns the other accounts of `gh` that an error offers. Pure. */
export function offeredAccounts(error: unknown): string[] {
  const { details = [] } = Object(error) as { details?: readonly ErrorDetail[] };
  return details.flatMap(({ path, message }) =>
    path === "/body/ownLoginAccount" ? (/^may be (\w[\w.-]*)$/.exec(message)?.[1] ?? []) : [],
  );
}

/** Returns the commit by which an error asks to confirm that a branch is replaced. Pure. */
export function replacedCommit(error: unknown): string | undefined {
  return detailOf(error, "replaces", "CONFLICT")?.match(/^must be (\w+)/)?.[1];
}

/** Returns the trees around an earlier repair that an error asks to confirm before a landing. Pure. */
export function unreadRepair(error: unknown): { from: string; to: string } | undefined {
  const [, to, from] = detailOf(error, "confirmUnread", "CONFLICT")?.match(/^must be (\w+) .* (\w+)$/) ?? [];
  return from === undefined || to === undefined ? undefined : { from, to };
}

function detailOf(error: unknown, field: string, requiredCode?: string): string | undefined {
  const { code, details } = Object(error) as { code?: unknown; details?: readonly ErrorDetail[] };
  return code === (requiredCode ?? code) ? details?.find(({ path }) => path === `/body/${field}`)?.message : undefined;
}
