import type { ErrorCode } from "../../../generated/gateway/types.ts";
import { parseExact } from "../../../packages/json/exact-json.ts";
import type { Restriction } from "../../../packages/rooms/src/core/participant.ts";
import { GatewayError } from "../../core/request/gateway-error.ts";
import type { Membership } from "../../core/request/membership.ts";
import { VisitorAccess } from "../../core/request/visitor.ts";
import { AGENT_SENDER_PREFIX, FAILED_EVENT } from "./agents/agent-names.ts";

/** Returns the restriction of a visitor; undefined for other callers. */
export function restrictionOf(membership: Membership): Restriction | undefined {
  return membership instanceof VisitorAccess ? { rooms: membership.visit.rooms, redact, parseJson: parseExact } : undefined;
}

/** Hides the session of an agent, and the reason of its failure, which may name credits, members or providers. */
const redact: Restriction["redact"] = (event) => {
  if (!event.from.startsWith(AGENT_SENDER_PREFIX)) return event;
  const { meta, data } = event as { meta?: { afterSeq?: number }; data?: { code?: ErrorCode } | null };
  const shown = { ...event, meta: { afterSeq: meta?.afterSeq } };
  if (event.event !== FAILED_EVENT) return shown;
  const code: ErrorCode = data?.code === "BUDGET_EXCEEDED" ? data.code : "AGENT_FAILED";
  return { ...shown, data: { code, message: "The agent cannot answer now." } };
};

/** Runs the check of the quota for a visitor, whose error names no figures of the tenant. */
export async function withoutQuotaDetails(check: () => void | Promise<void>): Promise<void> {
  try {
    await check();
  } catch (error) {
    const isFull = error instanceof GatewayError && error.code === "QUOTA_EXCEEDED";
    throw isFull ? new GatewayError("QUOTA_EXCEEDED", "The room cannot store more events now.") : error;
  }
}
