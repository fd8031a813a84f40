import { LIMITS } from "../../generated/concordance/limits.ts";
import { PeerMessage as isPeerMessage } from "../../generated/concordance/peer-validators.js";
import type { PeerEntry, PeerMessage } from "../../generated/concordance/types.ts";
import { explain } from "../../generated/runtime/validation.ts";
import type { Entry, Membership, NodeId } from "../raft/entry.ts";
import { isElection, type Message, NO_ROUND } from "../raft/messages.ts";
import { EncodedCommand } from "../store/command.ts";
import { isMemberAddress } from "../wire/address.ts";
import type { CorkedSocket } from "../wire/corked-socket.ts";
import type { Caller } from "../wire/dial.ts";
import { AddressBook, type NodeAddress } from "./address-book.ts";
import { PeerLink } from "./peer-link.ts";

export interface PeerNetworkOptions {
  readonly cluster: string;
  readonly nodeId: NodeId;
  /** Address at which other nodes reach this one. */
  readonly address: string;
  readonly caller: Caller;
  readonly onMessage: (message: Message) => void;
  readonly onUnreachable: (peer: NodeId) => void;
  readonly onProblem: (peer: NodeId, problem: string) => void;
  /** Called when a node of another cluster addresses this node as a member of its own. */
  readonly onClaimed: (message: Message) => void;
}

/**
 * Delay of messages that only announce the commit index, in ms. A later append often replaces them. Each message wakes a process,
 * and for a single sequential client they were 40 % of everything a leader sent.
 */
const COMMIT_NOTICE_DELAY_MS = 1;

/** A message for another node or cluster. */
export class MisdirectedMessageError extends Error {
  override readonly name = "StrangerError";

  constructor(from: NodeId) {
    super(`The node ${from} belongs to another cluster or addresses another node.`);
  }
}

/**
 * Connections to the other members. Each node connects to all others, so two nodes have two connections, one per direction. A
 * node whose address is not known yet is answered over its own connection: for example, a node that has just joined does not know
 * its leader's address.
 */
export class PeerNetwork {
  readonly #options: PeerNetworkOptions;
  readonly #links = new Map<NodeId, PeerLink>();
  readonly #callers = new Map<NodeId, CorkedSocket>();
  /** Delayed announcements of the commit index. */
  readonly #notices = new Map<NodeId, Message>();
  #noticeTimer: NodeJS.Timeout | undefined;
  readonly #addresses: AddressBook;

  constructor(options: PeerNetworkOptions) {
    this.#options = options;
    this.#addresses = new AddressBook({ id: options.nodeId, address: options.address });
  }

  /** Number of members that this node is connected to. */
  get openLinks(): number {
    return [...this.#links.values()].filter(({ isOpen }) => isOpen).length;
  }

  /** Connects to the members of a new membership and disconnects from all others. */
  connect(membership: Membership): void {
    const { nodeId } = this.#options;
    this.#addresses.setMembership(membership);
    for (const [id, link] of this.#links) {
      const isMember = membership.some((member) => member.id === id);
      if (isMember && (link.address === null || this.#addresses.addressesOf(id).includes(link.address))) continue;
      link.close();
      this.#links.delete(id);
    }
    for (const { id } of membership) {
      if (id !== nodeId && !this.#links.has(id)) this.#links.set(id, this.#dial(id));
    }
  }

  /** Records where a member was found. */
  foundAt(id: NodeId, address: string): void {
    this.#learn({ id, address }, true);
  }

  #learn(node: NodeAddress, isCertain: boolean): void {
    if (this.#addresses.learn(node, isCertain)) this.#links.get(node.id)?.retry();
  }

  send(message: Message): void {
    if (message.kind === "heartbeat" && message.round === NO_ROUND) {
      this.#sendDelayed(message);
      return;
    }
    // An append includes the commit index.
    if (message.kind === "append_request") this.#notices.delete(message.to);
    this.#send(message);
  }

  /** An address that is not valid would invalidate the message. */
  #addressesToSend(): NodeAddress[] {
    return this.#addresses.known.filter(({ address }) => isMemberAddress(address));
  }

  #sendDelayed(notice: Message): void {
    this.#notices.set(notice.to, notice);
    this.#noticeTimer ??= setTimeout(() => {
      this.#noticeTimer = undefined;
      for (const message of this.#notices.values()) this.#send(message);
      this.#notices.clear();
    }, COMMIT_NOTICE_DELAY_MS);
  }

  #send(message: Message): void {
    const text = encodeMessage(message, isElection(message) ? this.#addressesToSend() : []);
    if (this.#links.get(message.to)?.send(text)) return;
    // Drop messages that cannot be sent. The core repeats them after its next heartbeat.
    const caller = this.#callers.get(message.to);
    if (caller !== undefined && caller.unsent <= LIMITS.peerBufferBytes) caller.send(text);
  }

  /**
   * Handles a message from a peer.
   *
   * @param caller the connection, if the peer opened it
   * @throws StrangerError if it is for another cluster or node; Error if it is not valid
   */
  receive(text: string, caller: CorkedSocket | null = null): void {
    const { message, addresses } = decodeMessage(text);
    const { cluster, nodeId } = this.#options;
    // A node that has moved may send messages for others to this one.
    if (message.cluster === cluster) for (const node of addresses) this.#learn(node, node.id === message.from);
    if (message.cluster !== cluster && message.to === nodeId) this.#options.onClaimed(message);
    if (message.cluster !== cluster || message.to !== nodeId) throw new MisdirectedMessageError(message.from);
    if (caller !== null) this.#callers.set(message.from, caller);
    this.#options.onMessage(message);
  }

  /** Called when a connection opened by a peer has closed. */
  removeConnection(caller: CorkedSocket): void {
    for (const [id, wire] of this.#callers) if (wire === caller) this.#callers.delete(id);
  }

  close(): void {
    clearTimeout(this.#noticeTimer);
    for (const link of this.#links.values()) link.close();
    this.#links.clear();
  }

  #dial(id: NodeId): PeerLink {
    const { caller, onUnreachable, onProblem } = this.#options;
    return new PeerLink({
      addresses: () => this.#addresses.addressesOf(id),
      caller,
      onMessage: (text) => {
        try {
          this.receive(text);
        } catch (error) {
          onProblem(id, (error as Error).message);
        }
      },
      onLost: () => onUnreachable(id),
      onProblem: (problem) => onProblem(id, problem),
    });
  }
}

/** Encodes a message for sending. @param addresses current addresses of members, added to the messages of elections */
function encodeMessage(message: Message, addresses: readonly NodeAddress[] = []): string {
  if (isElection(message)) return JSON.stringify({ ...message, addresses });
  if (message.kind === "append_request")
    return JSON.stringify({ ...message, entries: message.entries.map(toWireEntry) } satisfies PeerMessage);
  if (message.kind === "snapshot_chunk") return JSON.stringify({ ...message, data: (message.data as Buffer).toString("base64") });
  return JSON.stringify(message);
}

/** A received message, with the addresses that its sender has learned. */
interface ReceivedMessage {
  readonly message: Message;
  readonly addresses: readonly NodeAddress[];
}

/** Decodes a received message. @throws Error if it is not valid, with the violated rule */
function decodeMessage(text: string): ReceivedMessage {
  const value: unknown = JSON.parse(text);
  if (!isPeerMessage(value)) {
    const [first] = explain(isPeerMessage.errors);
    throw new Error(`Invalid peer message: ${first?.path ?? ""} ${first?.message ?? ""}`);
  }
  const message = value as PeerMessage;
  if (isElection(message)) {
    const { addresses = [], ...rest } = message;
    return { message: rest, addresses };
  }
  return { message: fromWireMessage(message), addresses: [] };
}

function fromWireMessage(message: Exclude<PeerMessage, { kind: "vote_request" | "vote_response" }>): Message {
  if (message.kind === "append_request") return { ...message, entries: message.entries.map(fromWireEntry) };
  if (message.kind === "snapshot_chunk") return { ...message, data: Buffer.from(message.data, "base64") };
  return message;
}

function toWireEntry(entry: Entry): PeerEntry {
  if (entry.kind !== "command") return entry as PeerEntry;
  const { index, term, kind, payload } = entry;
  return { index, term, kind, payload: (payload as EncodedCommand).text };
}

function fromWireEntry(entry: PeerEntry): Entry {
  return entry.kind === "command" ? { ...entry, payload: new EncodedCommand(entry.payload) } : entry;
}
