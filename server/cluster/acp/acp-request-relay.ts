import type { IncomingHttpHeaders, IncomingMessage } from "node:http";
import { Readable } from "node:stream";
import { CLOSE_CODES } from "../../../generated/gateway/close-codes.ts";
import { LIMITS } from "../../../generated/gateway/limits.ts";
import { parseExact } from "../../../packages/json/exact-json.ts";
import type { Logger } from "../../core/observability/logger.ts";
import { GatewayError, outcomeUnknown } from "../../core/request/gateway-error.ts";
import { OwnedElsewhereError, type Peer, Unreachable } from "../../core/util/gateways.ts";
import type { Authenticated } from "../../identity/people/access/open-access.ts";
import {
  type AcpHttpBinding,
  CONNECTION_HEADER,
  type PostAnswer,
  type PostedMessage,
  SESSION_HEADER,
} from "../../transports/acp/transport/http-binding.ts";
import type { StreamResponse } from "../../transports/acp/transport/http-channel.ts";
import type { AcpRequests } from "../../transports/acp/transport/http-routes.ts";
import { sseComment } from "../../transports/acp/transport/outbound-stream.ts";
import { OwnerRequest, whileAnswering } from "../relay/owner-request.ts";
import type { PeerAccess } from "../relay/owner-search.ts";
import { RelayFailures } from "../relay/relay-failures.ts";
import { describeCaller } from "../relay/relayed-caller.ts";
import { wholeEvents } from "../relay/whole-events.ts";
import { ACP_REQUEST_PATH, type AcpRequestHead, gatewayOf } from "./acp-request-protocol.ts";

/** A request of a client. */
interface Asked {
  readonly action: AcpRequestHead["action"];
  readonly headers: IncomingHttpHeaders;
  readonly caller: Authenticated | null;
  readonly body?: Buffer;
}

/** Reply of the gateway that has the connection. */
interface Reply {
  readonly relayed: OwnerRequest;
  /** Undefined if a stream follows. */
  readonly body: string | undefined;
  readonly rest: AsyncGenerator<Buffer>;
}

const MOVED = sseComment(`${CLOSE_CODES.SHUTDOWN} The connection to the responsible gateway has ended.`);

/** The HTTP binding in a cluster. It passes requests on to the gateway that has their connection. */
export class AcpRequestRelay implements AcpRequests {
  readonly #binding: AcpHttpBinding;
  readonly #peers: PeerAccess;
  readonly #logger: Logger;
  readonly #failures: RelayFailures;
  /** Streams that are passed on. */
  readonly #streams = new Set<OwnerRequest>();

  constructor(binding: AcpHttpBinding, peers: PeerAccess, logger: Logger) {
    this.#binding = binding;
    this.#peers = peers;
    this.#logger = logger;
    this.#failures = new RelayFailures(peers.gateways, peers.search.timeoutMs);
  }

  authenticate(request: IncomingMessage): Promise<Authenticated | null> {
    return this.#binding.authenticate(request);
  }

  addressOf(request: IncomingMessage): string {
    return this.#binding.addressOf(request);
  }

  bodyLimit(headers: IncomingHttpHeaders, caller: Authenticated | null): Promise<number> | number {
    const here = () => this.#binding.bodyLimit(headers, caller);
    // Only the gateway of the connection knows whether a client without a token has sent `authenticate`.
    if (caller !== null || Number(headers["content-length"]) <= LIMITS.unauthenticatedFrameBytes) return here();
    return this.#follow({ action: "bodyLimit", headers, caller }, here, parseResult<number>);
  }

  post(posted: PostedMessage, caller: Authenticated | null): Promise<PostAnswer> {
    const { headers, body } = posted;
    return this.#follow({ action: "post", headers, caller, body }, () => this.#binding.post(posted, caller), parseResult<PostAnswer>);
  }

  get(headers: IncomingHttpHeaders, caller: Authenticated | null, response: StreamResponse): Promise<AsyncGenerator<Buffer>> {
    const here = () => this.#binding.get(headers, caller, response);
    return this.#follow({ action: "get", headers, caller }, here, ({ relayed, rest }) => {
      const end = () => {
        this.#streams.delete(relayed);
        relayed.abort();
      };
      this.#streams.add(relayed);
      if (response.over.aborted) end();
      else response.over.addEventListener("abort", end, { once: true });
      return relayedEvents(relayed, rest);
    });
  }

  delete(headers: IncomingHttpHeaders, caller: Authenticated | null): Promise<void> {
    return this.#follow({ action: "delete", headers, caller }, () => this.#binding.delete(headers, caller), parseResult<void>);
  }

  /** Closes the connections of this gateway, and ends the streams of the others. Clients can open those again. */
  closeAll(): Promise<void> {
    for (const relayed of this.#streams) relayed.abort();
    return this.#binding.closeAll();
  }

  /** Runs a request at the gateway of its connection. If that is gone, the binding here reports that the connection does not exist. */
  #follow<Result>(asked: Asked, here: () => Result | Promise<Result>, there: (reply: Reply) => Result): Promise<Result> {
    const { gateways, search } = this.#peers;
    const id = gatewayOf(asked.headers[CONNECTION_HEADER]);
    if (id === null || id === gateways.id) return Promise.resolve(here());
    const find = () => gateways.others.find((peer) => peer.id === id);
    return search.follow(
      async () => {
        // The gateway may have just started.
        if (find() === undefined) await gateways.sync();
        const owner = find();
        if (owner !== undefined) throw new OwnedElsewhereError("acp-connection", owner);
        return here();
      },
      async (owner, timeoutMs) => there(await this.#pass(asked, owner, timeoutMs)),
    );
  }

  async #pass({ action, headers, caller, body }: Asked, owner: Peer, timeoutMs: number): Promise<Reply> {
    const sent: AcpRequestHead = {
      action,
      headers: { [CONNECTION_HEADER]: headers[CONNECTION_HEADER], [SESSION_HEADER]: headers[SESSION_HEADER] },
      caller: caller === null ? null : { membership: describeCaller(caller.membership), expiresAt: caller.expiresAt },
    };
    const upload = body === undefined ? null : Readable.from([body]);
    const relayed = new OwnerRequest(owner, this.#peers, sent, upload, timeoutMs, ACP_REQUEST_PATH);
    const { head, rest } = await relayed.response().catch((error: unknown) => {
      relayed.abort();
      this.#failures.report(owner.id, error, this.#logger);
      if (relayed.hasBegun && action === "post") throw outcomeUnknown();
      throw new Unreachable(`The gateway ${owner.id} does not answer.`, { cause: error });
    });
    if (head.type !== "reply" || head.body !== undefined) void relayed.finish(rest);
    if (head.type === "reply") return { relayed, body: head.body, rest };
    if (head.type === "error") throw new GatewayError(head.code, head.message, head.data);
    throw new Unreachable(`The gateway ${owner.id} has declined the request.`);
  }
}

function parseResult<Result>({ body = "null" }: Reply): Result {
  return parseExact(body) as Result;
}

/** Yields the events of a stream. If it breaks, it ends between two events, with the comment of a shutdown. */
async function* relayedEvents(relayed: OwnerRequest, chunks: AsyncGenerator<Buffer>): AsyncGenerator<Buffer> {
  try {
    for await (const events of wholeEvents(whileAnswering(relayed, chunks))) yield Buffer.from(events);
  } catch {
    yield MOVED;
  }
}
