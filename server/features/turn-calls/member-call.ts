import type { ModuleContext } from "../../core/modules/module.ts";
import { requirePermission } from "../../core/request/authorize.ts";
import { Call } from "../../core/request/call.ts";
import type { Person } from "../../core/request/membership.ts";
import type { MemberDirectory } from "../../identity/people/members/member-directory.ts";
import { requireMember } from "../../sessions/api/background/background-sessions.ts";
import { visibleTo } from "../../sessions/errors.ts";
import type { Subscriber } from "../../sessions/log/broadcaster.ts";
import type { SessionRuntime } from "../../sessions/runtime/session-runtime.ts";
import type { SessionCall } from "../../sessions/session-call.ts";

export interface MemberCallParts extends Pick<ModuleContext, "logger"> {
  readonly members: Pick<MemberDirectory, "current">;
}

/** Returns a call by which a job continues a member's request. @throws GatewayError if they have lost their access since */
export async function memberCall(
  { members, logger }: MemberCallParts,
  { isAutomatic, correlationId, ...person }: Person & { readonly isAutomatic: boolean; readonly correlationId: string },
  session: SessionRuntime,
): Promise<SessionCall> {
  const membership = await requireMember(members, person);
  requirePermission(membership, "session:write");
  const context = { membership, session: visibleTo(person.userId, session), correlationId, logger: () => logger };
  return new Call<SessionRuntime, Subscriber>({
    ...context,
    connection: null,
    http: null,
    address: null,
    ...(isAutomatic && { isAutomatic }),
  });
}
