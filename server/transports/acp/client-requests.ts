import { CLIENT_METHODS, type ClientMethod } from "../../../generated/acp/methods.ts";
import { notificationFrame } from "../../../generated/runtime/rpc.ts";
import type { AcpChannel } from "./acp-channel.ts";
import type { RpcOutcome } from "./json-rpc.ts";

/** A request to a client has failed. */
export class ClientRequestError extends Error {
  override readonly name = "ClientRequestError";
  /** The error code from the client. Null if its response was invalid, the request was cancelled, or the client has disconnected. */
  readonly code: number | null;

  constructor(message: string, code: number | null) {
    super(message);
    this.code = code;
  }
}

interface OpenRequest {
  readonly method: ClientMethod;
  readonly resolve: (result: unknown) => void;
  readonly reject: (error: ClientRequestError) => void;
}

/** Sends requests to a client and matches the responses. */
export class ClientRequests {
  readonly #channel: AcpChannel;
  readonly #idPrefix: string | null;
  readonly #open = new Map<unknown, OpenRequest>();
  #lastId = 0;

  /** @param idPrefix see `AcpRouting` */
  constructor(channel: AcpChannel, idPrefix: string | null) {
    this.#idPrefix = idPrefix;
    this.#channel = channel;
  }

  /**
   * Sends a request.
   *
   * @param withdrawn aborting it cancels the request: the client is notified and the promise rejects
   * @throws ClientRequestError if the client returns an error or an invalid response, or disconnects
   */
  ask<Result>(method: ClientMethod, params: { sessionId: string }, withdrawn?: AbortSignal): Promise<Result> {
    if (withdrawn?.aborted || !this.#channel.isOpen)
      return Promise.reject(new ClientRequestError("The request was cancelled, or the client has disconnected.", null));
    this.#lastId++;
    const id = this.#idPrefix === null ? this.#lastId : `${this.#idPrefix}${this.#lastId}`;
    const route = { method, sessionId: params.sessionId };
    const answered = Promise.withResolvers<unknown>();
    const withdraw = () => {
      if (!this.#open.delete(id)) return;
      this.#channel.send(notificationFrame("$/cancel_request", JSON.stringify({ requestId: id })), route);
      answered.reject(new ClientRequestError("The request was cancelled.", null));
    };
    const settled = () => withdrawn?.removeEventListener("abort", withdraw);
    this.#open.set(id, {
      method,
      resolve: (result) => {
        settled();
        answered.resolve(result);
      },
      reject: (error) => {
        settled();
        answered.reject(error);
      },
    });
    withdrawn?.addEventListener("abort", withdraw, { once: true });
    this.#channel.send(`{"jsonrpc":"2.0","id":${JSON.stringify(id)},"method":"${method}","params":${JSON.stringify(params)}}`, route);
    return answered.promise as Promise<Result>;
  }

  /** Handles a response. Ignores responses to unknown requests, which were cancelled. */
  answered(id: unknown, outcome: RpcOutcome): void {
    const request = this.#open.get(id);
    if (request === undefined) return;
    this.#open.delete(id);
    if ("error" in outcome) request.reject(new ClientRequestError(outcome.error.message, outcome.error.code));
    else if (CLIENT_METHODS[request.method](outcome.result ?? {})) request.resolve(outcome.result ?? {});
    else request.reject(new ClientRequestError(`The client's response to ${request.method} is invalid.`, null));
  }

  /** Rejects all open requests after the client has disconnected. */
  end(): void {
    for (const { reject } of this.#open.values()) reject(new ClientRequestError("The client has disconnected.", null));
    this.#open.clear();
  }
}
