import type { ModelUsage } from "../../../../generated/gateway/types.ts";

/** A request to a model that the key proxy is about to send. */
export interface MeteredRequest {
  /** Estimated input, and the longest answer. */
  readonly expected: ModelUsage;
  /** Whether it goes to a provider of the agent, so that the agent's own reports may include it. */
  readonly isOfAgent: boolean;
  /** Aborted when the program no longer waits for the answer. */
  readonly abandoned: AbortSignal;
  /** Ends the admitted request, which then records what it has used so far. */
  cutOff(): void;
}

/** Records what a request has used, in any number of steps with their models. Only the first call counts. */
export type RecordUsage = (usage: readonly ModelUsage[]) => void;

/** Route of an agent to its model. With `unknown`, only its requests show that it uses the proxy. */
export type AgentRoute = "proxy" | "sign-in" | "unknown";

/** Account to which the key proxy charges requests. */
export interface RequestMeter {
  /** Called before the agent starts. */
  setRoute?(route: AgentRoute): void;
  /**
   * Resolves when credits are reserved for a request.
   *
   * @throws KeyProxyError if it must not be sent
   */
  admit(request: MeteredRequest): Promise<RecordUsage>;
}
