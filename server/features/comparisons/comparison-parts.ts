import type { ModuleContext } from "../../core/modules/module.ts";
import type { Uploads } from "../../files/uploads/uploads.ts";
import type { SessionRuntime } from "../../sessions/runtime/session-runtime.ts";
import type { SessionCall } from "../../sessions/session-call.ts";
import type { Sessions } from "../../sessions/sessions-module.ts";
import { type MemberCallParts, memberCall } from "../turn-calls/member-call.ts";
import type { ComparisonFiles } from "./comparison-files.ts";
import type { ComparisonStore } from "./comparison-store.ts";
import type { ComparisonKey, Requester } from "./stored-comparison.ts";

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

/** Returns the `memberCall` of a step of a comparison or review. */
export function callFor(
  parts: JobParts,
  key: ComparisonKey | { readonly tenantId: string; readonly reviewId: string },
  requester: Requester,
  session: SessionRuntime,
): Promise<SessionCall> {
  const correlationId = "reviewId" in key ? key.reviewId : key.comparisonId;
  return memberCall(parts, { ...requester, tenantId: key.tenantId, correlationId }, session);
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
