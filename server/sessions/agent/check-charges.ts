import { randomUUID } from "node:crypto";
import type { AgentPricing, TurnUsage } from "../../../generated/gateway/types.ts";
import type { CreditLedger } from "../../billing/credit-ledger.ts";
import { GatewayError } from "../../core/request/gateway-error.ts";
import type { Membership } from "../../core/request/membership.ts";
import { ProxyMeter } from "./proxy-meter.ts";

export type CheckLedger = Pick<CreditLedger, "forSession" | "chargeCheck">;

/** Account of an agent that runs without a session. */
export interface CheckCharges {
  readonly meter: ProxyMeter;
  /** Charges the requests that the key proxy has counted. Call it when the sandbox is closed. */
  settle(): Promise<void>;
}

/** Charges the requests of a check to its caller, like those of a turn. */
export function checkCharges(
  ledger: CheckLedger,
  { tenantId, userId }: Pick<Membership, "tenantId" | "userId">,
  sessionId: string,
  pricing: AgentPricing | undefined,
): CheckCharges {
  const turnId = randomUUID();
  const credits = ledger.forSession(tenantId, sessionId, pricing);
  const meter = new ProxyMeter({ pricing: () => pricing, needTurn: () => false });
  let usage: TurnUsage | null = null;
  let reserved = 0;
  meter.begin({
    covered: 0,
    async cover({ total, least }) {
      try {
        reserved = (await credits.reserve({ turnId, userId }, Math.max(total, reserved + 1), least))?.amount ?? 0;
        return least;
      } catch (error) {
        if (error instanceof GatewayError) return 0;
        throw error;
      }
    },
    emit(event) {
      usage = event;
    },
  });
  const settle = async () => {
    meter.end(false);
    if (reserved > 0) await ledger.chargeCheck(tenantId, sessionId, turnId, usage === null ? 0 : credits.cost(usage).total);
  };
  return { meter, settle };
}
