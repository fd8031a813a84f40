import { CLOSE_CODES, type CloseCode } from "../../../generated/gateway/close-codes.ts";
import { headerLength, writeHeader } from "../../../packages/event-log/text-frame.ts";
import { GatewayError, outcomeUnknown } from "../../core/request/gateway-error.ts";
import { type Peer, Unreachable } from "../../core/util/gateways.ts";
import type { DecodedMessage } from "../../transports/pipeline/decode.ts";
import type { MessageRouter } from "../../transports/pipeline/message-pipeline.ts";
import type { ClientConnection, Relays } from "../../transports/websocket/client-connection.ts";
import { encodeSignal, LINK_PATH, type LinkQuery, type RelayedClientState, type SignalFromOwner } from "./link-protocol.ts";
import type { PeerAccess } from "./owner-search.ts";
import { FIRST_CLIENT_CODE, PeerSocket } from "./peer-socket.ts";
import { describeCaller } from "./relayed-caller.ts";

/** Passes the messages of this gateway's clients on to the owners of their sessions and rooms. */
export class MessageRelay implements MessageRouter<ClientConnection> {
  readonly #peers: PeerAccess;

  constructor(peers: PeerAccess) {
    this.#peers = peers;
  }

  route(client: ClientConnection, frame: Buffer, decoded: DecodedMessage, handle: () => Promise<string>): Promise<string> {
    const { gateways, search } = this.#peers;
    return search.follow(
      () => gateways.sync().then(handle),
      (owner, timeoutMs) => this.#pass(client, frame, decoded, owner, timeoutMs),
    );
  }

  async #pass(client: ClientConnection, frame: Buffer, decoded: DecodedMessage, owner: Peer, timeoutMs: number): Promise<string> {
    checkOpen(client);
    const links = client.relays instanceof ClientLinks ? client.relays : new ClientLinks(client, this.#peers);
    client.relays = links;
    const link = links.to(owner, timeoutMs);
    await link.opened;
    checkOpen(client);
    const result = await link.pass(frame);
    if (result.type === "handled") return result.outcome;
    checkOpen(client);
    if (result.type === "lost" && !isRepeatable(decoded)) throw outcomeUnknown();
    throw new Unreachable(`The gateway ${owner.id} has not handled the message.`);
  }
}

/** The links of one client, one for each owner. */
class ClientLinks implements Relays {
  readonly #links = new Map<string, OwnerLink>();
  readonly #client: ClientConnection;
  readonly #peers: PeerAccess;

  constructor(client: ClientConnection, peers: PeerAccess) {
    this.#client = client;
    this.#peers = peers;
  }

  get joinedCount(): number {
    return this.#links.values().reduce((sum, { holdings }) => sum + holdings.sessions, 0);
  }

  /** Returns the link to an owner, and opens it if there is none. */
  to(owner: Peer, timeoutMs: number): OwnerLink {
    const link =
      this.#links.get(owner.id) ?? new OwnerLink(owner, this.#client, this.#peers, timeoutMs, () => this.#links.delete(owner.id));
    this.#links.set(owner.id, link);
    return link;
  }

  renew(): void {
    for (const link of this.#links.values()) link.sendCaller();
  }

  close({ isLost }: { isLost: boolean }): void {
    for (const link of [...this.#links.values()]) link.close(isLost);
  }
}

/** Drops the messages of a connection that the gateway has closed, for example because its access has ended. */
function checkOpen({ wasClosed }: ClientConnection): void {
  if (wasClosed) throw new GatewayError("INVALID_STATE", "The connection is closed.");
}

/** Whether a message has the same effect if it is handled twice. */
function isRepeatable({ row, message }: DecodedMessage): boolean {
  return row.permission?.endsWith(":read") === true || message["clientTurnId"] !== undefined;
}

/** Result of a message. It is `lost` if the link broke before the owner reported anything else. */
type LinkResult = { type: "handled"; outcome: string } | { type: "declined" | "lost" };

/**
 * The link of one client to one owner. It reads at the pace of the owner, so that a slow client fills the send buffer of its own
 * connection and is closed by the same rule as without a relay.
 */
class OwnerLink {
  holdings: RelayedClientState = { sessions: 0, hasRooms: false };
  /** Resolves when the owner has accepted the link. Rejects with `Unreachable`. */
  readonly opened: Promise<void>;
  readonly #client: ClientConnection;
  readonly #socket: PeerSocket;
  readonly #onEnd: () => void;
  #pending: { readonly resolve: (result: LinkResult) => void; isAnswered: boolean } | null = null;
  /** The last `caller` signal. */
  #caller: Buffer = Buffer.alloc(0);
  #isReplyNext = false;
  #isFlushDue = false;
  #isOver = false;

  /** @param onEnd called once, when the link takes no more messages */
  constructor(owner: Peer, client: ClientConnection, peers: PeerAccess, timeoutMs: number, onEnd: () => void) {
    const query: LinkQuery = { clientId: client.clientId, address: client.address, from: peers.gateways.id };
    this.#client = client;
    this.#onEnd = onEnd;
    this.#socket = new PeerSocket(owner, `${LINK_PATH}?${new URLSearchParams(query)}`, peers, {
      timeoutMs,
      received: (data, isBinary) => (isBinary ? this.#obey(JSON.parse(data.toString())) : this.#deliver(data)),
      confirmRead: () => client.confirmRead(),
      isUnused: () => this.#pending === null && this.#holdsNothing,
      onIdle: () => this.close(false),
      closed: (code, reason) => this.#closed(code, reason),
    });
    this.opened = this.#socket.opened;
  }

  /** Passes a message of the client on. Resolves when the owner has answered it. One message at a time. */
  pass(frame: Buffer): Promise<LinkResult> {
    if (!this.#socket.isOpen) return this.#whenClosed();
    this.sendCaller();
    this.#socket.send(frame);
    return new Promise((resolve) => (this.#pending = { resolve, isAnswered: false }));
  }

  /** Sends the caller's access, if it has changed. */
  sendCaller(): void {
    const { membership, joinedCount } = this.#client;
    if (membership === null || !this.#socket.isOpen) return;
    const joinedElsewhere = joinedCount - this.holdings.sessions;
    const signal = encodeSignal({ type: "caller", caller: describeCaller(membership), joinedElsewhere });
    if (!signal.equals(this.#caller)) this.#socket.send(signal, true);
    this.#caller = signal;
  }

  /** @param isLost whether the client may reconnect */
  close(isLost: boolean): void {
    this.#end();
    this.#socket.close(isLost ? CLOSE_CODES.SHUTDOWN : 1000);
  }

  /** Declines a message for a link that is closing, once it is known whether the client is closed with it. */
  async #whenClosed(): Promise<LinkResult> {
    if (!this.#isOver) await this.#socket.whenClosed();
    return { type: "declined" };
  }

  #deliver(payload: Buffer): void {
    const frame = Buffer.allocUnsafe(headerLength(payload.length) + payload.length);
    payload.copy(frame, writeHeader(frame, 0, payload.length));
    if (this.#pending !== null) this.#pending.isAnswered = true;
    if (this.#isReplyNext) {
      this.#isReplyNext = false;
      this.#client.flush();
      this.#client.writeReply(frame);
      return;
    }
    this.#client.deliverMessage(frame);
    if (this.#isFlushDue) return;
    // Write all frames of a packet at once.
    this.#isFlushDue = true;
    queueMicrotask(() => {
      this.#isFlushDue = false;
      this.#client.flush();
    });
  }

  #obey(signal: SignalFromOwner): void {
    this.#client.flush();
    if ("holdings" in signal) this.holdings = signal.holdings;
    if (signal.type === "handled" || signal.type === "declined") this.#settle(signal);
    else if (signal.type === "reply") this.#isReplyNext = true;
    else if (signal.type === "droppable") this.#client.noteDroppable(signal.roomId, signal.event, signal.isDroppable);
    else if (signal.type === "probe") void this.#client.drained().then(() => this.#socket.send(encodeSignal({ type: "drained" }), true));
  }

  #settle(result: LinkResult): void {
    this.#pending?.resolve(result);
    this.#pending = null;
  }

  get #holdsNothing(): boolean {
    return this.holdings.sessions === 0 && !this.holdings.hasRooms;
  }

  /** Closes the client too, unless it has lost nothing with the link. */
  #closed(code: number, reason: string): void {
    if (this.#isOver) return;
    this.#end();
    this.#client.flush();
    if (code >= FIRST_CLIENT_CODE) this.#client.close(code as CloseCode, reason);
    else if (!this.#holdsNothing || this.#pending?.isAnswered) {
      this.#client.close(CLOSE_CODES.SHUTDOWN, "A session or room moves to another gateway. Reconnect.");
    }
    this.#settle({ type: "lost" });
  }

  #end(): void {
    if (this.#isOver) return;
    this.#isOver = true;
    this.#onEnd();
  }
}
