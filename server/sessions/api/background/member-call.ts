import type { ModuleContext } from "../../../core/modules/module.ts";
import { requirePermission } from "../../../core/request/authorize.ts";
import { Call } from "../../../core/request/call.ts";
import { visibleTo } from "../../errors.ts";
import type { Subscriber } from "../../log/broadcaster.ts";
import type { SessionRuntime } from "../../runtime/session-runtime.ts";
import type { SessionCall } from "../../session-call.ts";
import { type BackgroundSessionsOptions, requireMember } from "./background-sessions.ts";

export interface MemberCallParts extends Pick<ModuleContext, "logger"> {
  readonly members: BackgroundSessionsOptions["members"];
}

/** The member on whose behalf a job forks, prompts or archives. */
export interface Requester {
  readonly userId: string;
  /** True for an API key, which cannot use personal credentials. */
  readonly isAutomatic: boolean;
}

export function requesterOf({ userId, key }: SessionCall["membership"]): Requester {
  return { userId, isAutomatic: key !== null };
}

/** Returns a call by which a job continues a member's request. @throws GatewayError if they have lost their access since */
export async function memberCall(
  { members, logger }: MemberCallParts,
  session: SessionRuntime,
  { userId, isAutomatic }: Requester,
  correlationId: string,
): Promise<SessionCall> {
  const membership = await requireMember(members, { tenantId: session.log.tenantId, userId });
  requirePermission(membership, "session:write");
  const context = { membership, session: visibleTo(userId, session), correlationId, logger: () => logger };
  return new Call<SessionRuntime, Subscriber>({
    ...context,
    connection: null,
    http: null,
    address: null,
    ...(isAutomatic && { isAutomatic }),
  });
}
