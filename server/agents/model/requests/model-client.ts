import type { Worker } from "node:worker_threads";
import { PendingCalls } from "../../../../packages/async/pending-calls.ts";
import { startWorker } from "../../../core/storage/thread-client.ts";
import { AgentError } from "../../runtime/agent-runtime.ts";
import type { TokenCounts } from "../../runtime/token-counts.ts";
import type {
  FromModelThread,
  ModelAnswer,
  ModelEnd,
  ModelEndpoint,
  ModelFailure,
  ModelPart,
  ModelRequest,
  ModelTraits,
  ToModelThread,
} from "../model-request.ts";
import { PROVIDERS } from "../providers/providers.ts";

const MODULE = new URL("./model.worker.ts", import.meta.url);
/** Processed text is reported in steps of this size, in UTF-16 units. */
const REPORT_UNITS = 64 * 1024;

/** A request to a model has failed. */
export class ModelError extends AgentError {
  /** Whether the conversation exceeds the model's context. */
  readonly isTooLong: boolean;
  /** Whether a request with less content may succeed. */
  readonly isRejected: boolean;
  /** See `ModelFailure`. */
  readonly summary: string | undefined;
  /** See `ModelFailure`. */
  readonly limit: ModelFailure["limit"];

  constructor({ isTooLong, isRejected, summary, limit, ...failure }: ModelFailure) {
    super(failure, { isSafe: true });
    this.isTooLong = isTooLong;
    this.isRejected = isRejected;
    this.summary = summary;
    this.limit = limit;
  }
}

/** Receives the parts of an answer. */
export interface PartReader {
  /** Called with parts in their order. */
  read(parts: readonly ModelPart[]): void;
  /** Called at the end of the request, also of one that has failed or was cancelled, with the tokens of each billed step. */
  count?(used: readonly TokenCounts[]): void;
  /** Resolves when the reader accepts more. */
  ready(): Promise<void>;
}

/** Discards the parts of an answer. */
export const NO_READER: PartReader = { read: () => undefined, ready: async () => undefined };

interface PendingRequest {
  readonly reader: PartReader;
  /** Processed text that was not reported to the thread. */
  units: number;
}

/** Sends requests to language models from its own thread, which it starts when the first one is sent. */
export class ModelClient {
  #worker: Worker | undefined;
  readonly #pending = new PendingCalls<PendingRequest>();
  #unavailable: ReadonlySet<string> = new Set();

  /** Endpoints whose last requests have failed, by base URL. They receive fewer requests at present. */
  get unavailable(): ReadonlySet<string> {
    return this.#unavailable;
  }

  /**
   * Sends a request to a model.
   *
   * @param signal aborting it closes the connection to the endpoint
   * @throws ModelError
   */
  async request(request: ModelRequest, reader: PartReader, signal: AbortSignal): Promise<ModelAnswer> {
    const send = (id: number) => this.#post({ type: "request", id, request });
    const cancellation = { signal, send: (id: number) => this.#post({ type: "cancel", id }) };
    const end = await this.#pending.call<ModelEnd<ModelAnswer>>({ reader, units: 0 }, send, cancellation);
    reader.count?.(end.used ?? []);
    if ("failure" in end) throw new ModelError(end.failure);
    return end.answer;
  }

  /**
   * Returns what the provider knows about a model. The thread finds it out, because that loads the provider's package.
   *
   * @param mayLoad whether the server may load the model to find out
   * @throws ModelError if the thread exits
   */
  async traits(endpoint: ModelEndpoint, mayLoad = false): Promise<ModelTraits> {
    if (PROVIDERS[endpoint.api].traits === undefined) return { efforts: null, contextTokens: null };
    const send = (id: number) => this.#post({ type: "traits", id, endpoint, mayLoad });
    const end = await this.#pending.call<ModelEnd<ModelTraits>>({ reader: NO_READER, units: 0 }, send);
    if ("failure" in end) throw new ModelError(end.failure);
    return end.answer;
  }

  /** Ends the thread. Running requests fail. */
  async close(): Promise<void> {
    await this.#worker?.terminate();
  }

  #post(message: ToModelThread): void {
    this.#worker ??= this.#start();
    this.#worker.postMessage(message);
  }

  #start(): Worker {
    const worker = startWorker({ module: MODULE.href });
    // The connections of the clients keep the gateway running.
    worker.unref();
    worker.on("message", (message: FromModelThread) => this.#receive(message));
    const end = () => {
      if (this.#worker === worker) this.#worker = undefined;
      const failure = {
        code: "AGENT_FAILED",
        message: "The gateway's thread for models has exited.",
        isTooLong: false,
        isRejected: false,
      } as const;
      this.#pending.rejectAll(() => new ModelError(failure));
    };
    worker.on("error", end);
    worker.on("exit", end);
    return worker;
  }

  #receive({ parts, ends, unavailable }: FromModelThread): void {
    if (unavailable !== null) this.#unavailable = new Set(unavailable);
    for (const [id, read] of parts) {
      const pending = this.#pending.get(id);
      if (pending === undefined) continue;
      pending.reader.read(read);
      pending.units += read.reduce((units, part) => units + ("text" in part ? part.text.length : 0), 0);
      if (pending.units >= REPORT_UNITS) void this.#report(id, pending);
    }
    for (const [id, end] of ends) this.#pending.take(id)?.resolve(end);
  }

  async #report(id: number, pending: PendingRequest): Promise<void> {
    const { units } = pending;
    pending.units = 0;
    await pending.reader.ready();
    this.#post({ type: "taken", id, units });
  }
}
