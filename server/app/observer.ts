import type { Committed } from "../../packages/event-log/event-log.ts";
import type { Logger } from "../core/observability/logger.ts";
import type { Metrics } from "../core/observability/metrics.ts";
import type { Tracing } from "../core/observability/tracing.ts";
import type { FaultListener } from "../core/storage/thread-client.ts";
import type { SessionRecord } from "../sessions/session-record.ts";
import type { MessageOutcome } from "../transports/pipeline/message-pipeline.ts";
import type { RequestOutcome } from "../transports/rest/http-server.ts";

/** Receives the reports of every part of the gateway, and passes them on to metrics, traces and the log. */
export interface Observer {
  message(outcome: MessageOutcome): void;
  request(outcome: RequestOutcome): void;
  committed(committed: readonly Committed[]): void;
  /** Reports the part of a commit that belongs to rooms. */
  roomsCommitted(committed: readonly Committed[]): void;
  /** Reports the start of a turn. The returned function reports its end. */
  turn(tenantId: string, record: SessionRecord, turnId: string): (outcome: string) => void;
  /**
   * Reports an attempt to run a job. The returned function reports its end.
   *
   * @param delayMs time since the planned start; null unless it is the first attempt
   */
  job(type: string, delayMs: number | null): (outcome: string) => void;
  /** Reports that events are delayed because the disk is full, or that they are written again. */
  stall(stalled: boolean, reason: string): void;
  /** Reports a failed storage operation; the ids are empty if it concerns no session. */
  fault: FaultListener;
  /** Logs a failure that is not reported to any client. */
  warn(tenantId: string, sessionId: string, message: string, error: unknown): void;
}

export function createObserver({ metrics, tracing, log }: { metrics: Metrics; tracing: Tracing; log: Logger }): Observer {
  return {
    message({ type, outcome, durationMs }) {
      metrics.messages.inc({ type, outcome });
      metrics.messageDuration.observe({ type }, durationMs / 1000);
    },
    request({ operation, status, durationMs }) {
      metrics.requests.inc({ operation, status });
      metrics.requestDuration.observe({ operation }, durationMs / 1000);
    },
    committed(committed) {
      for (const { firstSeq, lastSeq } of committed) metrics.events.inc(lastSeq - firstSeq + 1);
    },
    roomsCommitted(committed) {
      for (const { firstSeq, lastSeq } of committed) metrics.roomEvents.inc(lastSeq - firstSeq + 1);
    },
    turn(tenantId, { id: sessionId, agentType }, turnId) {
      metrics.runningTurns.inc();
      log.info({ tenantId, sessionId, turnId, agentType }, "turn started");
      const span = tracing.start("turn", {
        "diminuendo.tenant_id": tenantId,
        "diminuendo.session_id": sessionId,
        "diminuendo.turn_id": turnId,
        "diminuendo.agent_type": agentType,
      });
      return (outcome) => {
        metrics.runningTurns.dec();
        metrics.turns.inc({ agent_type: agentType, outcome });
        log.info({ tenantId, sessionId, turnId, agentType, outcome }, "turn ended");
        span.end(outcome === "ok" || outcome === "stopped" ? undefined : outcome);
      };
    },
    job(type, delayMs) {
      const begin = performance.now();
      metrics.runningJobs.inc();
      if (delayMs !== null) metrics.jobDelay.observe({ type }, Math.max(0, delayMs) / 1000);
      return (outcome) => {
        metrics.runningJobs.dec();
        metrics.jobs.inc({ type, outcome });
        metrics.jobDuration.observe({ type }, (performance.now() - begin) / 1000);
      };
    },
    stall(stalled, reason) {
      metrics.storageStalled.set(stalled ? 1 : 0);
      if (stalled) log.error({ reason }, "disk full, events are delayed");
      else log.info("disk has space again");
    },
    fault({ sessionId, tenantId, error }) {
      log.error({ sessionId, tenantId, failure: error.failure, reason: error.message }, "storage operation failed");
    },
    warn(tenantId, sessionId, message, error) {
      log.warn({ tenantId, sessionId, error }, message);
    },
  };
}
