/* Holds the landings of a restored backup. They may have been stopped, or have landed, since it was made, and the data may be a copy. */
import { BY_GATEWAY } from "../../core/storage/journal-entry.ts";
import type { Statement } from "../../core/storage/requests.ts";
import { hold } from "./landing-phases.ts";
import { changeOf, stepJob } from "./landing-store.ts";
import type { StoredLanding } from "./stored-landing.ts";

/** A row of `OPEN_LANDINGS`. */
export interface OpenLanding {
  readonly document: string;
  readonly version: number;
}

export const OPEN_LANDINGS = "SELECT document, version FROM landings WHERE queue IS NOT NULL ORDER BY number";

const RESTORED = "The gateway's data was restored from a backup.";

/** Returns the statements for a registry that no gateway uses yet. Repeating them after a further query changes nothing. */
export function holdRestored(open: readonly OpenLanding[], now: number): Statement[] {
  return open.flatMap(({ document, version }) => {
    const before = JSON.parse(document) as StoredLanding;
    const after = afterRestore(before, now);
    const event = { type: "held", reason: "blocked", message: RESTORED } as const;
    // The step stops the turns and reviews that the session would continue by itself.
    const stopsAgents = after.phase === "held" && after.step !== before.step ? stepJob(after) : [];
    return [...changeOf({ before, after, version }, { actor: BY_GATEWAY }, event), ...stopsAgents];
  });
}

/** Returns an open landing as one that continues only on request. Pure. */
export function afterRestore(before: StoredLanding, now: number): StoredLanding {
  const { phase, reason, isSent, stop, base } = before;
  // Only a hold for other tasks ends by itself.
  if (phase === "held" && reason !== "other_tasks") return { ...before, isRestored: true };
  const landing: StoredLanding = { ...structuredClone(before), isRestored: true, updatedAt: now };
  if (phase === "work" && landing.options.task !== undefined) landing.hasWorked = true;
  const sentences = [
    RESTORED,
    isSent
      ? `The merge was sent already, so check whether ${base} has the work.`
      : "This landing may have been stopped, or have landed, since then.",
    phase === "repair" && "Its repair was interrupted, so check the changes.",
    stop === undefined && "Retry or approve it if you still want it, and stop it otherwise.",
  ];
  hold(landing, "blocked", sentences.filter(Boolean).join(" "));
  return landing;
}
