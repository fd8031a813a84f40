import type { Permission } from "../../../../generated/gateway/types.ts";
import type { ModuleContext } from "../../../core/modules/module.ts";
import { requirePermission } from "../../../core/request/authorize.ts";
import { Call } from "../../../core/request/call.ts";
import { GatewayError } from "../../../core/request/gateway-error.ts";
import type { Member } from "../../../core/request/membership.ts";
import { visibleTo } from "../../errors.ts";
import type { Subscriber } from "../../log/broadcaster.ts";
import type { SessionRuntime } from "../../runtime/session-runtime.ts";
import type { SessionCall } from "../../session-call.ts";
import { type BackgroundSessionsOptions, requireMember } from "./background-sessions.ts";

export interface MemberCallParts extends Pick<ModuleContext, "logger"> {
  readonly members: BackgroundSessionsOptions["members"];
  /** Finds the current permissions of an API key; none if it was deleted or has expired. */
  readonly apiKeys: { permissionsOf(key: { tenantId: string; userId: string; keyId: string }): Promise<readonly Permission[]> };
}

/** The member on whose behalf a job forks, prompts or archives. */
export interface Requester {
  readonly userId: string;
  /** True for an API key, which cannot use personal credentials. */
  readonly isAutomatic: boolean;
  /** API key of the request; absent if it had none, or if an earlier version has stored it. */
  readonly keyId?: string | undefined;
}

export function requesterOf({ userId, key }: SessionCall["membership"]): Requester {
  return { userId, isAutomatic: key !== null, ...(key !== null && { keyId: key.id }) };
}

/** Returns a member with their current permissions. @throws GatewayError if they can no longer run turns in the session */
export async function requireWriter(members: MemberCallParts["members"], session: SessionRuntime, userId: string): Promise<Member> {
  const member = await requireMember(members, { tenantId: session.log.tenantId, userId });
  requirePermission(member, "session:write");
  visibleTo(userId, session);
  return member;
}

/** Returns null for the error of a caller who has lost access to a session. @throws any other error */
export function nullIfDenied(error: unknown): null {
  if (error instanceof GatewayError && (error.code === "FORBIDDEN" || error.code === "SESSION_NOT_FOUND")) return null;
  throw error;
}

/** Returns a call by which a job continues a member's request. @throws GatewayError if they or their API key have lost access since */
export async function memberCall(
  { members, apiKeys, logger }: MemberCallParts,
  session: SessionRuntime,
  { userId, isAutomatic, keyId }: Requester,
  correlationId: string,
): Promise<SessionCall> {
  const { tenantId } = session.log;
  const membership = await requireWriter(members, session, userId);
  if (keyId !== undefined && !(await apiKeys.permissionsOf({ tenantId, userId, keyId })).includes("session:write")) {
    throw new GatewayError("FORBIDDEN", "The API key of the request can no longer run turns.");
  }
  const context = { membership, session: visibleTo(userId, session), correlationId, logger: () => logger };
  return new Call<SessionRuntime, Subscriber>({
    ...context,
    connection: null,
    http: null,
    address: null,
    ...(isAutomatic && { isAutomatic }),
  });
}
