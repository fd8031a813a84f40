import { CheckpointHistory } from "../../sessions/changes/checkpoint-history.ts";
import type { ComparisonParts } from "./comparison-parts.ts";
import type { StoredComparison } from "./stored-comparison.ts";

/** A comparison stays readable if the owner of an attempt does not answer within this time, in ms. */
const OUTDATED_CHECK_MS = 2000;

/** Returns a hint that names the attempts whose files have changed since they were compared; undefined if there are none. */
export type OutdatedHint = (tenantId: string, comparison: StoredComparison) => Promise<string | undefined>;

export function outdatedResults({ sessions, storage }: Pick<ComparisonParts, "sessions" | "storage">): OutdatedHint {
  const history = new CheckpointHistory(storage);
  const hasChanged = sessions.owners.define<{ readonly checkpoint: string }, boolean>("comparison.outdated", (session, { checkpoint }) =>
    history.hasChangedSince(session, checkpoint),
  );
  return async (tenantId, { state, progress: { attempts } }) => {
    if (state !== "ready") return undefined;
    const signal = AbortSignal.timeout(OUTDATED_CHECK_MS);
    const changed = await Promise.all(
      attempts.map(async ({ snapshot }) => snapshot !== null && hasChanged({ tenantId, ...snapshot }, signal).catch(() => false)),
    );
    const names = attempts.filter((_, index) => changed[index]).map(({ name }) => `"${name}"`);
    if (names.length === 0) return undefined;
    return `The files of ${names.join(" and ")} have changed since these results. Run the tests again.`;
  };
}
