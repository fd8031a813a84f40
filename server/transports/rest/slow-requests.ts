import { serializeProblemDetails, serializeRequestProgress } from "../../../generated/gateway/serializers.ts";
import { untilAborted, waitAtMost } from "../../../packages/async/timeout.ts";
import { wellFormedJson } from "../../../packages/event-log/well-formed-json.ts";
import type { Logger } from "../../core/observability/logger.ts";
import { GatewayError, shuttingDown } from "../../core/request/gateway-error.ts";
import { currentProgress, Progress } from "../../core/request/progress.ts";
import { toGatewayError } from "../../core/request/report-error.ts";
import { OwnedElsewhereError } from "../../core/util/gateways.ts";
import { problemHeaders, toProblem } from "../http/problem.ts";
import type { Answer, HttpReply } from "./http-reply.ts";
import { type IdempotentRequest, keyReused, StillRunningError } from "./idempotency.ts";

const PROGRESS_HEADERS = { "content-type": "application/vnd.diminuendo.progress+json", "cache-control": "no-store" };

/** A request with `Prefer: wait` and an `Idempotency-Key`. */
export interface WaitingRequest {
  /** Tenant, user and key. */
  readonly name: string;
  /** See `Idempotency.once`. */
  readonly content: string;
  readonly waitMs: number;
  readonly closed: AbortSignal;
  readonly requestId: string;
  readonly logger: () => Logger;
}

/** The work of a slow request, which outlasts its connection. */
export class SlowWork {
  readonly reply: Promise<HttpReply>;
  readonly first: WaitingRequest;
  readonly #progress = new Progress();
  readonly #stop = new AbortController();
  /** Resolved once the key is claimed. A stored outcome or a conflict is thus returned even without waiting. */
  readonly #begun = Promise.withResolvers<void>();
  /** `accepted` once a client has received progress; `rejected` if the work has failed before. */
  #state: "new" | "accepted" | "rejected" = "new";

  constructor(first: WaitingRequest, handle: (work: SlowWork) => Promise<HttpReply>) {
    this.first = first;
    this.reply = handle(this);
  }

  /** Takes the place of `HttpContext.closed`. */
  get stopped(): AbortSignal {
    return this.#stop.signal;
  }

  stop(reason: GatewayError): void {
    this.#stop.abort(reason);
  }

  /** Runs the handler. After a response with progress, a failure becomes the stored response, because no client may be waiting. */
  async run(request: IdempotentRequest, handler: () => Promise<Answer>): Promise<Answer> {
    this.#begun.resolve();
    try {
      return await currentProgress.run(this.#progress, handler);
    } catch (error) {
      if (this.#state !== "accepted" || request.stored !== undefined || [error, this.stopped.reason].some(isForNextGateway)) {
        this.#state = "rejected";
        throw error;
      }
      const problem = toProblem(toGatewayError(error, this.first.logger), this.first.requestId);
      return { status: problem.status, headers: problemHeaders(problem), body: serializeProblemDetails(problem) };
    }
  }

  /** Returns the reply, or else the progress once the client has waited long enough or has left. */
  async wait({ waitMs, closed }: WaitingRequest): Promise<HttpReply> {
    try {
      await Promise.race([this.#begun.promise, this.reply]);
      const reply = await waitAtMost(untilAborted(this.reply, closed), waitMs);
      if (reply !== undefined || this.#state === "rejected") return await this.reply;
    } catch (error) {
      if (closed.reason instanceof GatewayError) this.stop(closed.reason);
      if (closed.aborted) this.stopped.throwIfAborted();
      // Another gateway does the work, or a request without the preference has started it.
      if (!(error instanceof StillRunningError) && !closed.aborted) throw error;
    }
    this.#state = "accepted";
    return { status: 202, headers: PROGRESS_HEADERS, body: wellFormedJson(serializeRequestProgress(this.#progress.read())) };
  }
}

/** Lets the repetitions of a slow request wait for the same work. Its outcome is stored with its `Idempotency-Key`. */
export class SlowRequests {
  readonly #running = new Map<string, SlowWork>();

  /** @param handle starts the work, unless it runs here already @throws GatewayError */
  async wait(request: WaitingRequest, handle: (work: SlowWork) => Promise<HttpReply>): Promise<HttpReply> {
    const running = this.#running.get(request.name);
    if (running !== undefined && running.first.content !== request.content) throw keyReused();
    if (running !== undefined) return running.wait(request);
    const work = new SlowWork(request, handle);
    const forget = () => this.#running.delete(request.name);
    this.#running.set(request.name, work);
    work.reply.then(forget, forget);
    return work.wait(request);
  }

  /** Stops the work that a closed connection would stop. The next gateway starts it again if the request is repeated. */
  close(): void {
    for (const work of this.#running.values()) work.stop(shuttingDown());
  }
}

function isForNextGateway(error: unknown): boolean {
  if (error instanceof OwnedElsewhereError) return true;
  return error instanceof GatewayError && (error.code === "SHUTTING_DOWN" || error.code === "OWNER_UNAVAILABLE");
}
