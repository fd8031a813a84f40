import type { ModuleContext } from "../../core/modules/module.ts";
import { requirePermission } from "../../core/request/authorize.ts";
import { Call } from "../../core/request/call.ts";
import type { Uploads } from "../../files/uploads/uploads.ts";
import type { MemberDirectory } from "../../identity/people/members/member-directory.ts";
import { requireMember } from "../../sessions/api/background/background-sessions.ts";
import { visibleTo } from "../../sessions/errors.ts";
import type { Subscriber } from "../../sessions/log/broadcaster.ts";
import type { SessionRuntime } from "../../sessions/runtime/session-runtime.ts";
import type { SessionCall } from "../../sessions/session-call.ts";
import type { Sessions } from "../../sessions/sessions-module.ts";
import type { ComparisonFiles } from "./comparison-files.ts";
import type { ComparisonStore } from "./comparison-store.ts";
import type { ComparisonKey, Requester } from "./stored-comparison.ts";

/** Services with which the jobs of comparisons and reviews act for a member. */
export interface JobParts extends Pick<ModuleContext, "storage" | "logger" | "now"> {
  readonly sessions: Sessions;
  readonly members: Pick<MemberDirectory, "current">;
}

/** Services that the endpoints and jobs of comparisons share. */
export interface ComparisonParts extends JobParts {
  readonly store: ComparisonStore;
  readonly uploads: Uploads;
  /** Loads the code that reads and tests files. */
  readonly files: () => Promise<ComparisonFiles>;
}

/** Returns a call by which a job continues a member's request. @throws GatewayError if they have lost their access since */
export async function callFor(
  { members, logger }: JobParts,
  key: ComparisonKey | { readonly tenantId: string; readonly reviewId: string },
  { userId, isAutomatic }: Requester,
  session: SessionRuntime,
): Promise<SessionCall> {
  const membership = await requireMember(members, { tenantId: key.tenantId, userId });
  requirePermission(membership, "session:write");
  const correlationId = "reviewId" in key ? key.reviewId : key.comparisonId;
  const context = { membership, session: visibleTo(userId, session), correlationId, logger: () => logger };
  return new Call<SessionRuntime, Subscriber>({
    ...context,
    connection: null,
    http: null,
    address: null,
    ...(isAutomatic && { isAutomatic }),
  });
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
