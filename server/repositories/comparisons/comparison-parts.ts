import type { ModuleContext } from "../../core/modules/module.ts";
import type { Uploads } from "../../files/uploads/uploads.ts";
import type { MemberCallParts } from "../../sessions/api/background/member-call.ts";
import type { Sessions } from "../../sessions/sessions-module.ts";
import type { ComparisonFiles } from "./comparison-files.ts";
import type { ComparisonStore } from "./comparison-store.ts";

/** Services with which the jobs of comparisons and reviews act for a member. */
export interface JobParts extends MemberCallParts, Pick<ModuleContext, "storage" | "gateways" | "now"> {
  readonly sessions: Sessions;
}

/** Services that the endpoints and jobs of comparisons share. */
export interface ComparisonParts extends JobParts {
  readonly store: ComparisonStore;
  readonly uploads: Uploads;
  /** Loads the code that reads and tests files. */
  readonly files: () => Promise<ComparisonFiles>;
}

/** Returns a signal that is aborted when a condition no longer holds. It is checked after each entry of the tenant's journal. */
export function abortUnless(
  { storage }: JobParts,
  tenantId: string,
  holds: () => Promise<boolean>,
): { signal: AbortSignal; close: () => void } {
  const ended = new AbortController();
  const check = async () => {
    // After a failure, the next entry repeats the check.
    if (!(await holds().catch(() => true))) ended.abort();
  };
  return { signal: ended.signal, close: storage.onEntries((changed) => void (changed === tenantId && check())) };
}
