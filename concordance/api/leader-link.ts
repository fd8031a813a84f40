import { LIMITS } from "../../generated/concordance/limits.ts";
import { SOCKETS } from "../../generated/concordance/sockets.ts";
import type { StreamError } from "../../generated/concordance/types.ts";
import { parseExact } from "../../packages/json/exact-json.ts";
import { ConcordanceError, outcomeUnknown } from "../errors.ts";
import { PendingRequests } from "../node/pending-requests.ts";
import type { CorkedSocket } from "../wire/corked-socket.ts";
import { type Caller, type DialFailure, dial } from "../wire/dial.ts";

/** JSON-RPC response of the leader. */
interface RpcResponse {
  readonly id: number;
  readonly result?: unknown;
  readonly error?: StreamError;
}

/** Timeout for opening a connection, in ms. */
const OPEN_MS = 2_000;

/** Forwards calls to the leader over its `/stream`. All calls share one connection, which follows the leader. */
export class LeaderLink {
  readonly #caller: Caller;
  #connection: Connection | null = null;

  constructor(caller: Caller) {
    this.#caller = caller;
  }

  /**
   * @throws ConcordanceError the error returned by the leader; NO_LEADER if it could not be reached; PROPOSAL_TIMEOUT if the
   *   response was lost, so that the outcome is unknown
   */
  async call(address: string, method: string, params: object): Promise<unknown> {
    if (this.#connection?.address !== address || this.#connection.isOver) {
      this.#connection?.retire();
      this.#connection = new Connection(address, this.#caller);
    }
    return this.#connection.call(method, params);
  }

  close(): void {
    this.#connection?.end();
  }
}

class Connection {
  readonly address: string;
  readonly end: () => void;
  readonly #opened: Promise<CorkedSocket>;
  readonly #waiting = new PendingRequests<unknown>(LIMITS.proposalTimeout, outcomeUnknown);
  #ids = 0;
  /** Number of pending calls, including those that wait for the connection to open. */
  #calls = 0;
  #isRetired = false;
  isOver = false;

  constructor(address: string, caller: Caller) {
    this.address = address;
    const opened = Promise.withResolvers<CorkedSocket>();
    this.#opened = opened.promise;
    this.end = dial(`${address}${SOCKETS.stream}`, {
      caller,
      maxPayload: LIMITS.frameBytes,
      handshakeTimeout: OPEN_MS,
      onOpen: (wire, socket) => {
        socket.on("message", (data) => this.#onResponse(parseExact(data.toString()) as RpcResponse));
        socket.on("close", () => {
          this.isOver = true;
          this.#waiting.rejectAll(outcomeUnknown);
        });
        opened.resolve(wire);
      },
      onFailure: (failure) => {
        this.isOver = true;
        opened.reject(new UnreachableError(address, failure));
      },
    });
  }

  async call(method: string, params: object): Promise<unknown> {
    this.#calls += 1;
    try {
      const wire = await this.#opened;
      if (this.isOver) throw new UnreachableError(this.address, { reason: "the connection was closed", isFinal: false });
      this.#ids += 1;
      const id = this.#ids;
      const answer = this.#waiting.add(id);
      wire.send(JSON.stringify({ jsonrpc: "2.0", id, method, params }));
      return await answer;
    } finally {
      this.#calls -= 1;
      if (this.#isRetired && this.#calls === 0) this.end();
    }
  }

  /** Closes the connection after its last pending call, because the leader has changed. */
  retire(): void {
    this.#isRetired = true;
    if (this.#calls === 0) this.end();
  }

  #onResponse({ id, result, error }: RpcResponse): void {
    if (error === undefined) {
      this.#waiting.resolve(id, result);
    } else {
      const { code, ...data } = error.data;
      this.#waiting.reject(id, new ConcordanceError(code, error.message, data));
    }
  }
}

/** A call was not sent, because there is no connection to the node. */
export class UnreachableError extends ConcordanceError {
  /** See `DialFailure`. */
  readonly isFinal: boolean;

  constructor(address: string, { reason, isFinal }: DialFailure) {
    super("NO_LEADER", `The node at ${address} could not be reached: ${reason}.`);
    this.isFinal = isFinal;
  }
}
