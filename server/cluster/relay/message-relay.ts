import { GatewayError } from "../../core/request/gateway-error.ts";
import { type Peer, Unreachable } from "../../core/util/gateways.ts";
import type { DecodedMessage } from "../../transports/pipeline/decode.ts";
import type { MessageRouter } from "../../transports/pipeline/message-pipeline.ts";
import type { ClientConnection, Relays } from "../../transports/websocket/client-connection.ts";
import { OwnerLink } from "./owner-link.ts";
import { outcomeUnknown } from "./owner-search.ts";
import type { PeerAccess } from "./peer-access.ts";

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
