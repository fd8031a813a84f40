import { CLOSE_CODES } from "../../../generated/gateway/close-codes.ts";
import { PendingCalls } from "../../../packages/async/pending-calls.ts";
import { GatewayError, outcomeUnknown } from "../../core/request/gateway-error.ts";
import { type Peer, Unreachable } from "../../core/util/gateways.ts";
import type { AcpConnection } from "../../transports/acp/acp-connection.ts";
import type { RpcMessage, RpcRequest } from "../../transports/acp/json-rpc.ts";
import type { PeerAccess } from "../relay/owner-search.ts";
import { FIRST_CLIENT_CODE, PeerSocket } from "../relay/peer-socket.ts";
import { describeCaller } from "../relay/relayed-caller.ts";
import {
  ACP_LINK_PATH,
  type AcpLinkQuery,
  createdSessionIn,
  type FromOwner,
  opensSession,
  sessionIn,
  type ToOwner,
} from "./acp-link-protocol.ts";

export interface AcpOwnerLinkOptions {
  readonly owner: Peer;
  readonly client: AcpConnection;
  readonly peers: PeerAccess;
  /** Prefix of the IDs of the owner's requests to the client. */
  readonly idPrefix: string;
  /** Time in which the owner has to accept the link, in ms. */
  readonly timeoutMs: number;
  /** Called once, when the link takes no more messages. */
  readonly onEnd: () => void;
}

/** A request that waits for the owner's response. */
interface OpenCall {
  readonly request: RpcRequest;
  readonly sessionId: string;
}

const NEWLINE = 0x0a;

/**
 * The link of one ACP client to one owner. It reads at the pace of the owner, so that a slow client is closed by the same rule as without
 * a relay.
 */
export class AcpOwnerLink {
  readonly idPrefix: string;
  readonly #client: AcpConnection;
  readonly #socket: PeerSocket;
  readonly #onEnd: () => void;
  /** Sessions that are open at the owner. */
  readonly #open = new Set<string>();
  readonly #calls = new PendingCalls<OpenCall>();
  /** Frames that wait for the handshake; null after it. */
  #unsent: string[] | null = [];
  /** The last `caller` signal. */
  #caller = "";
  /** Whether the client has received messages since the link last had no session. */
  #hasDelivered = false;
  #isOver = false;

  constructor({ owner, client, peers, idPrefix, timeoutMs, onEnd }: AcpOwnerLinkOptions) {
    this.idPrefix = idPrefix;
    this.#client = client;
    this.#onEnd = onEnd;
    const query: AcpLinkQuery = { clientId: client.clientId, address: client.channel.address, from: peers.gateways.id, idPrefix };
    this.#socket = new PeerSocket(owner, `${ACP_LINK_PATH}?${new URLSearchParams(query)}`, peers, {
      timeoutMs,
      received: (data) => this.#receive(data),
      isUnused: () => this.#open.size === 0 && this.#calls.size === 0,
      onIdle: () => this.close(),
      closed: (code, reason) => this.#closed(code, reason),
    });
    this.#socket.opened.then(
      () => {
        for (const frame of this.#unsent ?? []) this.#socket.send(frame);
        this.#unsent = null;
      },
      // `closed` follows.
      () => undefined,
    );
  }

  /** IDs of the sessions that the client has opened, or is opening, at the owner. */
  get sessions(): Set<string> {
    const opening = this.#calls.list().filter(([, { request }]) => opensSession(request));
    return new Set([...this.#open, ...opening.map(([, { sessionId }]) => sessionId)]);
  }

  /**
   * Passes a request on. Resolves when its response was sent to the client.
   *
   * @throws Unreachable if it may be repeated
   * @throws GatewayError OUTCOME_UNKNOWN; INVALID_STATE if the client leaves first
   */
  call(request: RpcRequest): Promise<null> {
    this.sendCaller();
    return this.#calls.call({ request, sessionId: sessionIn(request) ?? "" }, (number) => this.#send({ type: "request", number, request }));
  }

  /** Passes a notification or response on. */
  pass(message: RpcMessage): void {
    this.sendCaller();
    this.#send({ type: "message", message });
  }

  /** Sends the caller's access, if it has changed. */
  sendCaller(): void {
    const { membership, capabilities } = this.#client;
    if (membership === null) return;
    const signal: ToOwner = { type: "caller", caller: describeCaller(membership), capabilities };
    const json = JSON.stringify(signal);
    if (json !== this.#caller) this.#send(signal);
    this.#caller = json;
  }

  /** Leaves the sessions at the owner. Their turns continue. */
  close(): void {
    this.#end(() => new GatewayError("INVALID_STATE", "The client has left the session."));
    this.#socket.close(1000);
  }

  #send(signal: ToOwner): void {
    const frame = JSON.stringify(signal);
    if (this.#unsent === null) this.#socket.send(frame);
    else this.#unsent.push(frame);
  }

  #receive(data: Buffer): void {
    if (this.#isOver) return;
    const end = data.indexOf(NEWLINE);
    const signal = JSON.parse(data.toString("utf8", 0, end)) as FromOwner;
    const json = data.toString("utf8", end + 1);
    const { channel } = this.#client;
    switch (signal.type) {
      case "message":
        this.#hasDelivered = true;
        channel.send(json, signal);
        break;
      case "answer":
      case "declined":
        this.#settle(signal, json);
        break;
      case "deleted":
        this.#setOpen(signal.sessionId, false);
        break;
      case "probe":
        void channel.drained().then(() => this.#send({ type: "drained" }));
    }
  }

  #settle(signal: Extract<FromOwner, { number: number }>, json: string): void {
    const call = this.#calls.take(signal.number);
    if (call === undefined) return;
    const { request, sessionId } = call.details;
    const created = request.method === "session/new" && signal.type === "answer" ? createdSessionIn(json) : undefined;
    if (created !== undefined) this.#open.add(created);
    this.#setOpen(sessionId, signal.type === "answer" && signal.isOpen);
    if (signal.type === "declined") {
      call.reject(new Unreachable("The gateway has declined the request."));
      return;
    }
    this.#client.channel.send(json, { method: request.method, sessionId: sessionId || null });
    call.resolve(null);
  }

  #setOpen(sessionId: string, isOpen: boolean): void {
    if (isOpen) this.#open.add(sessionId);
    else this.#open.delete(sessionId);
    if (this.#open.size === 0 && this.#calls.size === 0) this.#hasDelivered = false;
  }

  /** Closes the client too, unless it has lost nothing with the link. */
  #closed(code: number, reason: string): void {
    if (this.#isOver) return;
    const { channel } = this.#client;
    if (code >= FIRST_CLIENT_CODE) channel.close(code, reason);
    else if (this.#open.size > 0 || this.#hasDelivered) {
      channel.close(CLOSE_CODES.SHUTDOWN, "A session moves to another gateway. Reconnect and resume it.");
    }
    // Every other method has the same effect if it is handled twice.
    const mayHaveBegun = ({ method }: RpcRequest) => (method === "session/prompt" || method === "session/new") && this.#unsent === null;
    this.#end((request) => (mayHaveBegun(request) || !channel.isOpen ? outcomeUnknown() : new Unreachable("The link has closed.")));
  }

  #end(errorFor: (request: RpcRequest) => Error): void {
    if (this.#isOver) return;
    this.#isOver = true;
    this.#onEnd();
    this.#calls.rejectAll(({ request }) => errorFor(request));
  }
}
