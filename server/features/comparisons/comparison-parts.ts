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

/** Services that the endpoints and jobs of comparisons share. */
export interface ComparisonParts extends Pick<ModuleContext, "storage" | "logger" | "now"> {
  readonly store: ComparisonStore;
  readonly sessions: Sessions;
  readonly uploads: Uploads;
  /** Loads the code that reads and tests files. */
  readonly files: () => Promise<ComparisonFiles>;
  readonly members: Pick<MemberDirectory, "current">;
}

/** Returns a call by which a job continues a member's request. @throws GatewayError if they have lost their access since */
export async function callFor(
  { members, logger }: ComparisonParts,
  { tenantId, comparisonId }: ComparisonKey,
  { userId, isAutomatic }: Requester,
  session: SessionRuntime,
): Promise<SessionCall> {
  const membership = await requireMember(members, { tenantId, userId });
  requirePermission(membership, "session:write");
  const context = { membership, session: visibleTo(userId, session), correlationId: comparisonId, logger: () => logger };
  return new Call<SessionRuntime, Subscriber>({
    ...context,
    connection: null,
    http: null,
    address: null,
    ...(isAutomatic && { isAutomatic }),
  });
}
