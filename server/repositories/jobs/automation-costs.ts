import type { Statement } from "../../core/storage/requests.ts";

/** The daily costs of automations, which include the repairs and reviews that follow a run. Amounts are millionths of a credit. */
export interface AutomationCosts {
  /** Returns the automation whose run has started a turn, and whether that run lands its work; undefined if none has. */
  causeOf(tenantId: string, sessionId: string, clientTurnId: string): Promise<{ automationId: string; lands: boolean } | undefined>;
  /** Returns the statement that adds to what an automation has spent today. */
  add(automationId: string, cost: number): Statement;
  /** Returns the credits that an automation has left today, which can be negative; infinite if it has no limit or was deleted. */
  left(tenantId: string, automationId: string): Promise<number>;
}
