import type { ModuleContext } from "../../core/modules/module.ts";
import type { MemberCallParts } from "../../sessions/api/background/member-call.ts";
import type { Sessions } from "../../sessions/sessions-module.ts";

/** Services with which a job acts for a member. */
export interface JobParts extends MemberCallParts, Pick<ModuleContext, "storage" | "gateways" | "now"> {
  readonly sessions: Sessions;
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
