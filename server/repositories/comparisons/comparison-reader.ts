import type { Comparison } from "../../../generated/gateway/types.ts";
import type { Person } from "../../core/request/membership.ts";
import { found } from "../../core/request/resource.ts";
import { maySee } from "../../core/request/session-access.ts";
import { CheckpointHistory } from "../../sessions/changes/checkpoint-history.ts";
import { readSessions } from "../../sessions/session-store.ts";
import type { ComparisonParts } from "./comparison-parts.ts";
import { presentComparison } from "./present-comparison.ts";
import type { StoredAttempt, StoredComparison } from "./stored-comparison.ts";

/** A comparison stays readable if the owner of an attempt does not respond within this time, in ms. */
const OUTDATED_CHECK_MS = 2000;

/** A comparison without the attempts that were deleted, or that a person cannot see. */
export interface VisibleComparison extends StoredComparison {
  readonly hasHiddenAttempts: boolean;
}

interface ReaderParts extends Pick<ComparisonParts, "store" | "storage"> {
  readonly outdatedHint: OutdatedHint;
}

/** Reads comparisons for people, who see one as far as they see its sessions. */
export class ComparisonReader {
  readonly #parts: ReaderParts;

  constructor(parts: ReaderParts) {
    this.#parts = parts;
  }

  /** @throws GatewayError NOT_FOUND */
  async find(person: Person, comparisonId: string): Promise<VisibleComparison> {
    const stored = await this.#parts.store.read({ tenantId: person.tenantId, comparisonId });
    return found(stored && (await this.visiblePart(person, stored)), "comparison");
  }

  /** Returns a comparison with the ends of its outputs. @throws GatewayError NOT_FOUND */
  async present(person: Person, stored: StoredComparison | null): Promise<Comparison> {
    const visible = found(stored && (await this.visiblePart(person, stored)), "comparison");
    const view = presentComparison(visible, await this.#parts.store.tails({ tenantId: person.tenantId, comparisonId: visible.id }));
    const outdated = view.testCommand && (await this.#parts.outdatedHint(person.tenantId, visible));
    return outdated ? { ...view, hint: `${outdated} ${view.hint ?? ""}`.trimEnd() } : view;
  }

  /** Returns null if the person cannot see the comparison. */
  async visiblePart({ tenantId, userId }: Person, comparison: StoredComparison): Promise<VisibleComparison | null> {
    const { progress } = comparison;
    const ids = [comparison, ...progress.attempts].map(({ sessionId }) => sessionId);
    const records = await readSessions(this.#parts.storage, tenantId, ids);
    const seen = new Set<string | null>(records.filter((record) => maySee(userId, record)).map(({ id }) => id));
    if (!seen.has(comparison.sessionId)) return null;
    const isPlanned = ({ sessionId, fork }: StoredAttempt) => fork !== "done" && !records.some(({ id }) => id === sessionId);
    const attempts = progress.attempts.filter((attempt) => seen.has(attempt.sessionId) || isPlanned(attempt));
    const keptSessionId = seen.has(progress.keptSessionId) ? progress.keptSessionId : null;
    return { ...comparison, progress: { ...progress, attempts, keptSessionId }, hasHiddenAttempts: seen.size < records.length };
  }
}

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
