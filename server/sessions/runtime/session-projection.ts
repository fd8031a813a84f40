import { LIMITS } from "../../../generated/gateway/limits.ts";
import type { DurableEventBody } from "../../../generated/gateway/serializers.ts";
import type { PendingRequest } from "../../../generated/gateway/types.ts";
import { jsonBytes } from "../../../generated/runtime/validation.ts";
import { addCost, failureAfter, isUpdate } from "../../core/storage/projections/session-totals.ts";
import type { Appended } from "../log/session-log.ts";
import type { SessionRecord } from "../session-record.ts";

/** A change of a session that can end its landing. */
export type Intervention =
  Extract<DurableEventBody, { type: "turn_started" | "steered" | "session_rewound" }> | { readonly type: "archived" };

/** Applies the events of a session to its record. */
export class SessionProjection {
  readonly #record: SessionRecord;
  readonly #requests = new Map<string, PendingRequest>();
  readonly #onIntervention: (event: Intervention) => void;

  constructor(record: SessionRecord, onIntervention: (event: Intervention) => void = () => undefined) {
    this.#onIntervention = onIntervention;
    this.#record = record;
  }

  /** The open questions and permission requests, oldest first. */
  get allRequests(): PendingRequest[] {
    return [...this.#requests.values()];
  }

  /**
   * The open questions and permission requests. If they exceed the size limit of a reply, later permission requests omit `input` and
   * `content`; the log has both.
   */
  get pendingRequests(): PendingRequest[] {
    let room = LIMITS.listBytes;
    return this.allRequests.map((request) => {
      room -= jsonBytes(request);
      if (room >= 0 || request.type !== "permission_requested") return request;
      const { input, content, ...rest } = request;
      return rest;
    });
  }

  /** Continues with the open requests of a turn whose start is in the log already. */
  resume(requests: readonly PendingRequest[]): void {
    for (const request of requests) this.#requests.set(request.requestId, request);
  }

  /** Applies an event that was appended to the log. */
  apply(event: DurableEventBody, { sessionId, seq, ts }: Appended): void {
    const record = this.#record;
    record.lastSeq = seq;
    if (isUpdate(event)) record.updatedAt = ts;
    const failure = failureAfter(event);
    if (failure !== undefined) record.failure = failure;
    switch (event.type) {
      case "turn_started":
        if (!event.withdrawn) this.#onIntervention(event);
        break;
      case "steered":
      case "session_rewound":
        this.#onIntervention(event);
        break;
      case "session_state":
        record.status = event.status;
        break;
      case "conversation.started":
        record.agentType = event.agentType;
        break;
      case "files_unstored":
      case "files_stored":
      case "files_lost":
        record.hasUnstoredFiles = event.type === "files_unstored";
        break;
      case "turn_complete":
      case "turn_stopped":
        record.inputTokens += event.usage.inputTokens;
        record.outputTokens += event.usage.outputTokens;
        record.cost = addCost(record.cost, event.usage.cost);
        break;
      case "question_requested":
      case "permission_requested":
        this.#requests.set(event.requestId, { ...event, sessionId, seq, ts });
        break;
      case "question_answered":
      case "approval_resolved":
        this.#requests.delete(event.requestId);
        break;
    }
  }
}
