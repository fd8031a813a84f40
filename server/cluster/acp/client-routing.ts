import type { Logger } from "../../core/observability/logger.ts";
import { GatewayError } from "../../core/request/gateway-error.ts";
import { type Peer, Unreachable } from "../../core/util/gateways.ts";
import type { AcpConnection } from "../../transports/acp/acp-connection.ts";
import type { AcpRouting } from "../../transports/acp/acp-routing.ts";
import type { RpcRequest } from "../../transports/acp/json-rpc.ts";
import { syncBefore } from "../configuration/sync-before.ts";
import type { PeerAccess } from "../relay/owner-search.ts";
import { opensSession, sessionIn } from "./acp-link-protocol.ts";
import { AcpOwnerLink } from "./acp-owner-link.ts";
import { ArrivalOrder } from "./arrival-order.ts";

type Passed = Parameters<AcpRouting["pass"]>[0];

/** Passes the messages of one of this gateway's ACP clients on to the owners of their sessions, over one link for each owner. */
export class ClientRouting implements AcpRouting {
  readonly idPrefix = null;
  readonly #client: AcpConnection;
  readonly #peers: PeerAccess;
  readonly #logger: Logger;
  readonly #order = new ArrivalOrder();
  /** By the ID of the owner. */
  readonly #links = new Map<string, AcpOwnerLink>();
  #linkCount = 0;

  constructor(client: AcpConnection, peers: PeerAccess, logger: Logger) {
    this.#client = client;
    this.#peers = peers;
    this.#logger = logger;
  }

  get sessionsElsewhere(): ReadonlySet<string> {
    return new Set(this.#links.values().flatMap(({ sessions }) => sessions));
  }

  call(request: RpcRequest, here: () => Promise<string>): Promise<string | null> {
    return this.#order.start(syncBefore(request.method, this.#peers.gateways), () => this.#route(request, here));
  }

  pass(message: Passed, here: () => Promise<void>): Promise<void> {
    const passing = this.#order.start(null, () => {
      const links = this.#linksFor(message);
      for (const link of links) link.pass(message);
      // The call that is cancelled may be open anywhere.
      return links.length === 0 || isCancelRequest(message) ? here() : undefined;
    });
    return passing.catch((error: unknown) => this.#logger.warn({ clientId: this.#client.clientId, error }, "relaying a message failed"));
  }

  sessionDeleted(): void {
    // Only a gateway that serves a link has to report it.
  }

  leaveAll(): void {
    for (const link of [...this.#links.values()]) link.close();
  }

  async #route(request: RpcRequest, here: () => Promise<string>): Promise<string | null> {
    const known = this.#linkOf(sessionIn(request));
    if (known !== undefined) {
      if (request.method === "session/prompt") this.#client.countSessionCall();
      try {
        // Sent without waiting, so that a cancellation cannot overtake its prompt.
        return await known.call(request);
      } catch (error) {
        if (!(error instanceof Unreachable)) throw error;
      }
    }
    const { membership } = this.#client;
    const result = await this.#peers.search.follow<string | null>(here, (owner, timeoutMs) => {
      if (membership === null || !this.#client.belongsTo(membership)) throw new GatewayError("INVALID_STATE", "The client has left.");
      if (opensSession(request) || request.method === "session/new") this.#client.checkSessionLimit(sessionIn(request) ?? "");
      return this.#linkTo(owner, timeoutMs).call(request);
    });
    if (request.method === "authenticate") for (const link of this.#links.values()) link.sendCaller();
    return result;
  }

  #linksFor(message: Passed): AcpOwnerLink[] {
    const all = [...this.#links.values()];
    if (message.kind === "response") return all.filter(({ idPrefix }) => String(message.id).startsWith(idPrefix));
    if (isCancelRequest(message)) return all;
    const link = this.#linkOf(sessionIn(message));
    return link === undefined ? [] : [link];
  }

  #linkOf(sessionId: string | null): AcpOwnerLink | undefined {
    return sessionId === null ? undefined : this.#links.values().find(({ sessions }) => sessions.has(sessionId));
  }

  #linkTo(owner: Peer, timeoutMs: number): AcpOwnerLink {
    const link =
      this.#links.get(owner.id) ??
      new AcpOwnerLink({
        owner,
        client: this.#client,
        peers: this.#peers,
        // Numbered, so that a late response is not taken for one to a request of a later link.
        idPrefix: `${owner.id}/${++this.#linkCount}/`,
        timeoutMs,
        onEnd: () => this.#links.delete(owner.id),
      });
    this.#links.set(owner.id, link);
    return link;
  }
}

function isCancelRequest(message: Passed): boolean {
  return message.kind === "notification" && message.method === "$/cancel_request";
}
