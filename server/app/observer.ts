import type { Logger } from "../core/observability/logger.ts";
import type { Metrics } from "../core/observability/metrics.ts";
import type { FaultListener } from "../core/storage/thread-client.ts";
import type { MessageOutcome } from "../transports/pipeline/message-pipeline.ts";
import type { RequestOutcome } from "../transports/rest/http-server.ts";

/** Receives the reports of transports and storage, and passes them on to metrics and the log. */
export interface Observer {
  message(outcome: MessageOutcome): void;
  request(outcome: RequestOutcome): void;
  /** Reports a failed storage operation; the ids are empty if it concerns no session. */
  fault: FaultListener;
  /** Logs a failure that is not reported to any client. */
  warn(tenantId: string, sessionId: string, message: string, error: unknown): void;
}

export function createObserver({ metrics, log }: { metrics: Metrics; log: Logger }): Observer {
  return {
    message({ type, outcome, durationMs }) {
      metrics.messages.inc({ type, outcome });
      metrics.messageDuration.observe({ type }, durationMs / 1000);
    },
    request({ operation, status, durationMs }) {
      metrics.requests.inc({ operation, status });
      metrics.requestDuration.observe({ operation }, durationMs / 1000);
    },
    fault({ sessionId, tenantId, error }) {
      log.error({ sessionId, tenantId, failure: error.failure, reason: error.message }, "storage operation failed");
    },
    warn(tenantId, sessionId, message, error) {
      log.warn({ tenantId, sessionId, error }, message);
    },
  };
}
