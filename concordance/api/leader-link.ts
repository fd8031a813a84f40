import type { WebSocket } from "ws";
import { LIMITS } from "../../generated/concordance/limits.ts";
import { SOCKETS } from "../../generated/concordance/sockets.ts";
import type { StreamError } from "../../generated/concordance/types.ts";
import { ConcordanceError, outcomeUnknown } from "../errors.ts";
import { PendingRequests } from "../node/pending-requests.ts";
import type { CorkedSocket } from "../wire/corked-socket.ts";
import { dial } from "../wire/dial.ts";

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
  readonly #headers: Readonly<Record<string, string>>;
  #connection: Connection | null = null;

  /** @param nodeId ID of this node, if known; sent as user agent */
  constructor(apiKey: string, nodeId: string | null) {
    this.#headers = { authorization: `Bearer ${apiKey}`, ...(nodeId === null ? {} : { "user-agent": `concordance/${nodeId}` }) };
  }

  /**
   * @throws ConcordanceError the error returned by the leader; NO_LEADER if it could not be reached; PROPOSAL_TIMEOUT if the
   *   response was lost, so that the outcome is unknown
   */
  async call(address: string, method: string, params: object): Promise<unknown> {
    if (this.#connection?.address !== address || this.#connection.isOver) {
      this.#connection?.retire();
      this.#connection = new Connection(address, this.#headers);
    }
    return this.#connection.call(method, params);
  }

  close(): void {
    this.#connection?.end();
  }
}

class Connection {
  readonly address: string;
  /** Null if no connection can be attempted. */
  readonly #socket: WebSocket | null;
  readonly #opened: Promise<CorkedSocket>;
  readonly #waiting = new PendingRequests<unknown>(LIMITS.proposalTimeout, outcomeUnknown);
  #ids = 0;
  #isRetired = false;
  isOver = false;

  constructor(address: string, headers: Readonly<Record<string, string>>) {
    this.address = address;
    const opened = Promise.withResolvers<CorkedSocket>();
    const options = { headers, maxPayload: LIMITS.frameBytes, handshakeTimeout: OPEN_MS };
    const socket = dial(`ws://${address}${SOCKETS.stream}`, options, opened.resolve);
    this.#opened = opened.promise;
    this.#opened.catch(() => undefined);
    if (socket instanceof Error) {
      this.#socket = null;
      this.isOver = true;
      opened.reject(unreachable(address, socket.message));
      return;
    }
    this.#socket = socket;
    let reason: string | undefined;
    socket.on("error", (error: NodeJS.ErrnoException) => {
      reason ??= error.message || error.code;
    });
    socket.on("unexpected-response", (_request, { statusCode = 0 }) => {
      reason = statusCode === 401 ? "it has another API key" : `unexpected response with status ${statusCode}`;
      socket.terminate();
    });
    socket.on("message", (data) => this.#onResponse(JSON.parse(data.toString()) as RpcResponse));
    socket.on("close", () => {
      this.isOver = true;
      opened.reject(unreachable(address, reason));
      this.#waiting.rejectAll(outcomeUnknown);
    });
  }

  async call(method: string, params: object): Promise<unknown> {
    const wire = await this.#opened;
    if (this.isOver) throw unreachable(this.address);
    this.#ids += 1;
    const id = this.#ids;
    const answer = this.#waiting.add(id);
    wire.send(JSON.stringify({ jsonrpc: "2.0", id, method, params }));
    return answer;
  }

  /** Closes the connection after its last pending call, because the leader has changed. */
  retire(): void {
    this.#isRetired = true;
    if (this.#waiting.size === 0) this.end();
  }

  end(): void {
    this.#socket?.terminate();
  }

  #onResponse({ id, result, error }: RpcResponse): void {
    if (error === undefined) {
      this.#waiting.resolve(id, result);
    } else {
      const { code, ...data } = error.data;
      this.#waiting.reject(id, new ConcordanceError(code, error.message, data));
    }
    if (this.#isRetired && this.#waiting.size === 0) this.end();
  }
}

function unreachable(address: string, reason = "the connection was closed"): ConcordanceError {
  return new ConcordanceError("NO_LEADER", `The node at ${address} could not be reached: ${reason}.`);
}
