import type { ServerResponse } from "node:http";
import { CLOSE_CODES } from "../../../generated/gateway/close-codes.ts";
import { type AccessEnd, type AccessHolder, accessError } from "../../identity/people/access/open-access.ts";

/** Time that a client has to read the rest of a response that the gateway has ended, in ms. */
const CLOSE_TIMEOUT_MS = 2000;
/** The same for a client that has lost its access, and for a request that is still being received or handled. */
const ACCESS_TIMEOUT_MS = 500;

/** A response from the authentication of its request until it is closed. */
export class OpenResponse implements AccessHolder {
  readonly #response: ServerResponse;
  readonly #closed = new AbortController();
  #over: Promise<void> | undefined;
  #accessEnd: AccessEnd | null = null;
  #hasClientLeft = false;

  constructor(response: ServerResponse) {
    this.#response = response;
    response.once("close", () => {
      this.#hasClientLeft = !this.#closed.signal.aborted && !response.writableEnded;
      this.#closed.abort();
    });
  }

  /** Whether the connection has closed before this gateway ended the response. */
  get hasClientLeft(): boolean {
    return this.#hasClientLeft;
  }

  /** Aborted when the response is closed, or about to be. If the caller has lost access, the reason is a `GatewayError`. */
  get closed(): AbortSignal {
    return this.#closed.signal;
  }

  /** Ends the response. Resolves when it is closed. Destroys the connection if the client does not read the rest in time. */
  end(timeoutMs = CLOSE_TIMEOUT_MS): Promise<void> {
    this.#over ??= this.#overWithin(timeoutMs);
    this.#closed.abort();
    return this.#over;
  }

  accessEnded(end: AccessEnd): void {
    this.#accessEnd = end;
    this.#closed.abort(accessError(end));
    void this.end(ACCESS_TIMEOUT_MS);
  }

  /**
   * Checks that the caller still has access. Call it once the request was received, which may take long.
   *
   * @throws GatewayError AUTH_FAILED, FORBIDDEN, TENANT_SUSPENDED, TENANT_ARCHIVED
   */
  checkAccess(): void {
    if (this.#accessEnd === null) return;
    // Other permissions are checked with the request.
    if (this.#accessEnd.closeCode === CLOSE_CODES.PERMISSIONS_CHANGED) return;
    throw accessError(this.#accessEnd);
  }

  #overWithin(timeoutMs: number): Promise<void> {
    const response = this.#response;
    if (response.closed) return Promise.resolve();
    return new Promise((resolve) => {
      const timer = setTimeout(() => {
        response.destroy();
        resolve();
      }, timeoutMs);
      response.once("close", () => {
        clearTimeout(timer);
        resolve();
      });
    });
  }
}
