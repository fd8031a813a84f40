import type { StreamMethods } from "../../generated/concordance/method-handlers.ts";
import { type MethodRow, methodNamed } from "../../generated/concordance/methods.ts";
import { SCALARS } from "../../generated/concordance/scalars.ts";
import { serializeStreamError } from "../../generated/concordance/serializers.ts";
import { type CallId, errorFrame, resultFrame } from "../../generated/runtime/rpc.ts";
import { codePoints } from "../../generated/runtime/validation.ts";
import { validateExact } from "../../packages/json/exact-json.ts";
import { ConcordanceError } from "../errors.ts";
import type { Logger } from "../observability/logger.ts";
import type { Subscriber } from "../watch/subscription.ts";
import { parseJson } from "../wire/json.ts";
import { toKnownError } from "./http-errors.ts";
import { checkAccess, type Grant } from "./keys.ts";
import { validationError } from "./validation-errors.ts";

/** Client of a `/stream` connection. */
export interface StreamPeer extends Subscriber {
  readonly grant: Grant;
}

export interface StreamCallsOptions {
  readonly methods: StreamMethods<Subscriber>;
  /** Returns the reason why the node rejects calls of a method, or null. */
  readonly unavailableError: (method: string) => ConcordanceError | null;
  readonly logger: Logger;
  /** @param code error code, or OK */
  readonly onAnswered: (method: string, code: string, ms: number) => void;
}

/** Metrics label for unknown methods, so that clients cannot create arbitrary labels. */
const UNKNOWN_METHOD = "unknown";

/** Processes calls on `/stream`: decode, authorize, validate, handle, respond. */
export class StreamCalls {
  readonly #options: StreamCallsOptions;

  constructor(options: StreamCallsOptions) {
    this.#options = options;
  }

  /** Handles the call in a frame. Never throws: every error becomes a response. */
  receive(peer: StreamPeer, frame: Buffer): void {
    const began = performance.now();
    const call = parseCall(frame);
    if ("error" in call) {
      this.#sendError(peer, call.id, UNKNOWN_METHOD, call.error, began);
      return;
    }
    const { id } = call;
    try {
      const row = this.#authorizeAndValidate(peer, call);
      row.handle(this.#options.methods, call.params, peer).then(
        (result) => {
          if (id !== undefined) peer.send(resultFrame(id, row.serialize(result as never)));
          this.#options.onAnswered(row.method, "OK", performance.now() - began);
        },
        (error: unknown) => this.#sendError(peer, id, row.method, error, began),
      );
    } catch (error) {
      this.#sendError(peer, id, methodNamed(call.method)?.method ?? UNKNOWN_METHOD, error, began);
    }
  }

  /** @throws ConcordanceError METHOD_NOT_FOUND, READ_ONLY, STORAGE_FAILED, SHUTTING_DOWN, INVALID_REQUEST, TOO_LARGE */
  #authorizeAndValidate({ grant }: StreamPeer, { method, params }: Call): MethodRow {
    const row = methodNamed(method);
    if (row === undefined) throw new ConcordanceError("METHOD_NOT_FOUND", "The method does not exist.");
    checkAccess(grant, row.access);
    const problem = this.#options.unavailableError(row.method);
    if (problem !== null) throw problem;
    if (!validateExact(row.validate, params)) throw validationError(row.validate.errors);
    return row;
  }

  #sendError(peer: StreamPeer, id: CallId | undefined, method: string, error: unknown, began: number): void {
    const { code, rpcCode, message, data } = toKnownError(error, this.#options.logger, method);
    if (id !== undefined) {
      peer.send(errorFrame(id, serializeStreamError({ code: rpcCode, message, data: { code, ...data } })));
    }
    this.#options.onAnswered(method, code, performance.now() - began);
  }
}

/** A call of JSON-RPC 2.0. */
interface Call {
  /** Undefined for a notification, which gets no response. */
  readonly id: CallId | undefined;
  readonly method: string;
  readonly params: object;
}

/** An invalid frame. The ID is null if it could not be read. */
interface InvalidCall {
  readonly id: CallId;
  readonly error: ConcordanceError;
}

/** Parses a frame. */
function parseCall(frame: Buffer): Call | InvalidCall {
  let value: unknown;
  try {
    value = parseJson(frame);
  } catch (error) {
    return { id: null, error: error as ConcordanceError };
  }
  if (typeof value !== "object" || value === null || Array.isArray(value)) {
    return invalidCall(null, "A call must be a JSON object. Batches are not supported: send one frame per call.");
  }
  const { jsonrpc, id, method, params = {} } = value as Record<string, unknown>;
  if (id !== undefined && !isCallId(id)) return invalidCall(null, "The id must be a short string, an integer or null.");
  const known = id ?? null;
  if (jsonrpc !== "2.0") return invalidCall(known, 'The member jsonrpc must be "2.0".');
  if (typeof method !== "string") return invalidCall(known, "The method must be a string.");
  if (typeof params !== "object" || params === null || Array.isArray(params))
    return invalidCall(known, "Parameters must be passed by name.");
  return { id, method, params };
}

function invalidCall(id: CallId, message: string): InvalidCall {
  return { id, error: new ConcordanceError("INVALID_CALL", message) };
}

function isCallId(id: unknown): id is CallId {
  if (typeof id !== "string") return id === null || Number.isSafeInteger(id);
  return id.isWellFormed() && codePoints(id) <= SCALARS.StreamCallName.maxLength;
}
