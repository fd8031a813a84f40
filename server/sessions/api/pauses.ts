import type * as rest from "../../../generated/gateway/operations.ts";
import type { Agent } from "../../../generated/gateway/types.ts";
import type { ModuleContext } from "../../core/modules/module.ts";
import { Call } from "../../core/request/call.ts";
import { invalidField } from "../../core/request/gateway-error.ts";
import type { Person } from "../../core/request/membership.ts";
import { SHARED, type UsageLimits } from "../agent/usage-limits.ts";
import type { Subscriber } from "../log/broadcaster.ts";
import type { SessionRuntime } from "../runtime/session-runtime.ts";
import type { SessionCall } from "../session-call.ts";
import type { SessionParts } from "../session-parts.ts";
import { type MemberCallParts, requireWriter } from "./background/member-call.ts";
import type { ConversationsService } from "./conversations-service.ts";

export interface PausesOptions extends Pick<ModuleContext, "logger">, Pick<MemberCallParts, "members"> {
  readonly conversations: Pick<ConversationsService, "takeOver">;
}

/** Ends the pauses of sessions: the operations of `/api/v1/sessions/{sessionId}/pause`, and the standing choice of another agent. */
export class Pauses implements rest.SessionPausesOperations<SessionCall> {
  readonly #options: PausesOptions;

  constructor(options: PausesOptions) {
    this.#options = options;
  }

  async resume({ body: { agentType } }: rest.SessionPausesResumeInput, call: SessionCall) {
    const { session } = call;
    await session.scope.admit(call);
    if (agentType === undefined || agentType === session.record.agentType) await session.queue.endPause({ kind: "end_pause" });
    else await this.#options.conversations.takeOver(agentType, call);
    return { status: 204 } as const;
  }

  async stop(_input: rest.SessionPausesStopInput, { session, membership: { userId } }: SessionCall) {
    await session.queue.endPause({ kind: "stop_pause", userId });
    return { status: 204 } as const;
  }

  /** See `RuntimeHooks.switchAgent`. If that fails, the session keeps waiting. Never rejects. */
  async switchAgent(session: SessionRuntime, agentType: string, userId: string): Promise<void> {
    const { members, conversations, logger } = this.#options;
    const sessionId = session.record.id;
    try {
      const membership = await requireWriter(members, session, userId);
      const context = { membership, session, correlationId: sessionId, logger: () => logger };
      await conversations.takeOver(
        agentType,
        new Call<SessionRuntime, Subscriber>({ ...context, connection: null, http: null, address: null }),
      );
    } catch (error) {
      logger.warn({ sessionId, agentType, error }, "switching the agent of a paused session failed");
    }
  }
}

/** Operations of `/api/v1/agents/{agentType}/limit-choice`. */
export class LimitChoicesOperations implements rest.LimitChoicesOperations<SessionCall> {
  readonly #parts: Pick<SessionParts, "catalogues" | "usageLimits">;

  constructor(parts: Pick<SessionParts, "catalogues" | "usageLimits">) {
    this.#parts = parts;
  }

  async write({ agentType, body: { action, to } }: rest.LimitChoicesWriteInput, { membership: { tenantId, userId } }: SessionCall) {
    if ((action === "switch") !== (to !== undefined)) throw invalidField("/to", "must be given if the action is switch, and only then");
    if (to === agentType) throw invalidField("/to", "must be another agent");
    const catalogue = await this.#parts.catalogues.of(tenantId);
    for (const type of [agentType, to ?? agentType]) catalogue.check(type);
    const choice = { action, ...(to !== undefined && { to }) };
    await this.#parts.usageLimits.choose({ tenantId, userId, agentType }, choice);
    return { status: 200, body: choice } as const;
  }
}

/** Returns the fields of an agent about its limits, for a member. @param isPersonal whether they have their own key or sign-in for it */
export function limitFields(
  usageLimits: UsageLimits,
  { tenantId, userId }: Person,
  agentType: string,
  isPersonal: boolean,
): Pick<Agent, "limits" | "limitChoice"> {
  const member = { tenantId, userId, agentType };
  const shared = isPersonal ? [] : usageLimits.limits({ ...member, userId: SHARED });
  // A personal session also reports for its creator if its agent uses the shared sign-in.
  const limits = shared.length > 0 ? shared : usageLimits.limits(member);
  const limitChoice = usageLimits.choice(member);
  return { ...(limits.length > 0 && { limits }), ...(limitChoice.action !== "wait" && { limitChoice }) };
}
