import type { DurableEventBody } from "../../../generated/gateway/serializers.ts";
import type { TurnUsage } from "../../../generated/gateway/types.ts";
import type { Span } from "../../core/observability/tracing.ts";
import type { SessionRecord } from "../session-record.ts";
import type { SessionServices } from "../session-services.ts";

/** Reports the turns of a session to the gateway's metrics, log and traces, and counts the limits that its sandbox exceeds. */
export class SessionTelemetry {
  readonly #services: SessionServices;
  readonly #tenantId: string;
  readonly #record: SessionRecord;
  #running: { readonly turnId: string; readonly span: Span } | undefined;

  constructor(services: SessionServices, tenantId: string, record: SessionRecord) {
    this.#services = services;
    this.#tenantId = tenantId;
    this.#record = record;
  }

  /** Reports an event that was appended to the log. */
  apply(event: DurableEventBody): void {
    switch (event.type) {
      case "turn_started":
        this.turnStarted(event.turnId);
        break;
      case "turn_complete":
        this.#turnEnded(event.emptyReason === undefined ? "ok" : "OUTPUT_INVALID", event.usage);
        break;
      case "turn_stopped":
        this.#turnEnded("stopped", event.usage);
        break;
      case "turn_error":
        this.#turnEnded(event.code, event.usage);
        break;
      case "sandbox.limit_exceeded":
        this.#services.metrics.exceededLimits.inc({ resource: event.resource, killed: event.killed });
        break;
    }
  }

  /** Reports a turn that has started, or that this gateway continues. */
  turnStarted(turnId: string): void {
    const { metrics, tracing, logger } = this.#services;
    const { id: sessionId, agentType } = this.#record;
    metrics.runningTurns.inc();
    logger.info({ tenantId: this.#tenantId, sessionId, turnId, agentType }, "turn started");
    const span = tracing.start("turn", {
      "diminuendo.tenant_id": this.#tenantId,
      "diminuendo.session_id": sessionId,
      "diminuendo.turn_id": turnId,
      "diminuendo.agent_type": agentType,
    });
    this.#running = { turnId, span };
  }

  /** Reports that another gateway continues the turn. */
  turnLeft(): void {
    if (this.#running === undefined) return;
    this.#services.metrics.runningTurns.dec();
    this.#running.span.end();
    this.#running = undefined;
  }

  /** @param outcome `ok`, `stopped` or an error code */
  #turnEnded(outcome: string, usage: TurnUsage | undefined): void {
    // The turn that a recovery ends has started in another process.
    if (this.#running === undefined) return;
    const { turnId, span } = this.#running;
    this.#running = undefined;
    const { metrics, catalogues, logger } = this.#services;
    const { id: sessionId, agentType } = this.#record;
    metrics.runningTurns.dec();
    // Tenants choose the names of their agents, so these would make any number of series.
    const label = catalogues.operator.entries.has(agentType) ? agentType : "(tenant)";
    metrics.turns.inc({ agent_type: label, outcome });
    if (usage !== undefined) metrics.recordUsage(label, usage);
    logger.info({ tenantId: this.#tenantId, sessionId, turnId, agentType, outcome }, "turn ended");
    span.end(outcome === "ok" || outcome === "stopped" ? undefined : outcome);
  }
}
