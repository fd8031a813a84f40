import type { ConditionalPermissions } from "@diminuendo/typespec-protocol/model";
import type { ChangeKind, Changes } from "./change.ts";

/** Compares the required permission; null means none. */
export function comparePermission(changes: Changes, path: string, before: string | null, after: string | null): void {
  if (before === after) return;
  if (after === null) changes.keeps("permission-dropped", path, before, after, "all previous callers are still allowed");
  else if (before === null) changes.breaks("permission-required", path, before, after, "callers without it are now rejected");
  else changes.breaks("permission-changed", path, before, after, "callers with the old permission may lack the new one");
}

/** Compares permissions that depend on a property, separately for each value. */
export function compareConditional(
  changes: Changes,
  path: string,
  before: ConditionalPermissions | null,
  after: ConditionalPermissions | null,
): void {
  const demand = (from: ConditionalPermissions | null, value: string) => from?.byValue[value] ?? null;
  const values = new Set([...Object.keys(before?.byValue ?? {}), ...Object.keys(after?.byValue ?? {})]);
  for (const value of values) {
    const property = after?.property ?? before?.property;
    comparePermission(changes, `${path} ${property}=${value}`, demand(before, value), demand(after, value));
  }
}

/** Compares a check, given by the name of the checked field; null means none. */
export function compareCheck(changes: Changes, kind: ChangeKind, path: string, before: string | null, after: string | null): void {
  if (before === after) return;
  if (after === null) changes.keeps(kind, path, before, after, "it is no longer checked");
  else changes.breaks(kind, path, before, after, "requests that fail the new check are now rejected");
}

/** Compares the access level that the caller's key requires. */
export function compareAccess(changes: Changes, path: string, before: string | null, after: string | null): void {
  const rank = (access: string | null) => ["none", "read", "write"].indexOf(access ?? "none");
  if (before === after) return;
  const easier = rank(after) >= 0 && rank(after) < rank(before);
  if (easier) changes.keeps("access-changed", path, before, after, "all previous callers are still allowed");
  else changes.breaks("access-changed", path, before, after, "callers with the old access level may now be rejected");
}

/** Compares the error codes that a call can fail with. */
export function compareRaised(changes: Changes, path: string, before: readonly string[], after: readonly string[]): void {
  for (const code of after.filter((one) => !before.includes(one))) {
    changes.keeps("error-raised", path, undefined, code, "clients handle unknown codes by their status");
  }
  for (const code of before.filter((one) => !after.includes(one))) {
    changes.keeps("error-not-raised", path, code, undefined, "clients that handle it are still correct");
  }
}
