import type { IncomingMessage, ServerResponse } from "node:http";

/** Scheme and host of a request target in absolute form, which clients send to proxies. */
const TARGET_ORIGIN = /^https?:\/\/[^/?#]*/i;

/** Context of a request handler. */
export interface HttpCall {
  /** Aborted when the client has disconnected before the response. */
  readonly closed: AbortSignal;
}

/** The context of a request. Most handlers never use the signal, and creating and aborting one costs more than a read. */
export class RequestCall implements HttpCall {
  readonly #request: IncomingMessage;
  readonly #response: ServerResponse;
  #closing: AbortController | undefined;

  constructor(request: IncomingMessage, response: ServerResponse) {
    this.#request = request;
    this.#response = response;
  }

  get closed(): AbortSignal {
    this.#closing ??= this.#watch();
    return this.#closing.signal;
  }

  #watch(): AbortController {
    const closing = new AbortController();
    const { socket } = this.#request;
    const onClose = () => {
      if (socket.destroyed && !this.#response.writableFinished) closing.abort();
    };
    // A response that waits for an earlier one of a pipeline is not closed with the connection, but its request is.
    this.#request.once("close", onClose);
    this.#response.once("close", onClose);
    if (socket.destroyed) closing.abort();
    return closing;
  }
}

/** Returns the path and the query of a request target, unchanged. */
export function localTarget(target: string | undefined): string {
  if (target === undefined || target.startsWith("/")) return target ?? "/";
  return target.replace(TARGET_ORIGIN, "");
}

/** Splits a request target into the path and the query, which is empty if there is none. */
export function splitTarget(target: string): readonly [path: string, query: string] {
  const end = target.search(/[?#]/);
  return end === -1 ? [target, ""] : [target.slice(0, end), target.slice(end + 1)];
}
