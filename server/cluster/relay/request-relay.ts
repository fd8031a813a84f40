import type { IncomingHttpHeaders } from "node:http";
import { LRUCache } from "lru-cache";
import type { RouteRow } from "../../../generated/gateway/routes.ts";
import type { Logger } from "../../core/observability/logger.ts";
import { GatewayError, outcomeUnknown } from "../../core/request/gateway-error.ts";
import type { Membership } from "../../core/request/membership.ts";
import { type Peer, Unreachable } from "../../core/util/gateways.ts";
import { relayedRun } from "../../features/ag-ui/run-stream.ts";
import type { Authenticated } from "../../identity/people/access/open-access.ts";
import { type EventStreams, SSE_TYPE } from "../../sessions/api/event-streams.ts";
import type { HttpReply } from "../../transports/rest/http-reply.ts";
import type { HandledRequest, HttpRequest, OperationPipeline } from "../../transports/rest/operation-pipeline.ts";
import { syncBefore } from "../configuration/sync-before.ts";
import { OwnerRequest, whileAnswering } from "./owner-request.ts";
import type { PeerAccess } from "./owner-search.ts";
import { RelayFailures } from "./relay-failures.ts";
import { describeCaller } from "./relayed-caller.ts";
import { HAS_CLIENT_LEFT, type RequestHead } from "./request-protocol.ts";
import { wholeEvents } from "./whole-events.ts";

/** Number of closed streams about which an owner can ask. */
const MAX_CLOSED = 10_000;

export interface RequestRelayOptions {
  readonly peers: PeerAccess;
  readonly pipeline: OperationPipeline;
  readonly streams: Pick<EventStreams, "openFrom">;
}

/**
 * The pipeline of REST requests in a cluster. It authenticates and limits a request here, and has it handled by the owner of its subject.
 * This gateway writes the response, so it also ends it when the caller's access ends.
 */
export class RequestRelay {
  readonly #options: RequestRelayOptions;
  readonly #failures: RelayFailures;
  /** Whether the client has closed a stream, by the number of its request. */
  readonly #closedByClient = new LRUCache<number, Promise<boolean>>({ max: MAX_CLOSED });
  #serial = 0;

  constructor(options: RequestRelayOptions) {
    this.#options = options;
    this.#failures = new RelayFailures(options.peers.gateways, options.peers.search.timeoutMs);
    options.peers.gateways.serve<number>(HAS_CLIENT_LEFT, (serial) => this.#closedByClient.get(serial) ?? false);
  }

  async authenticate(row: RouteRow, headers: IncomingHttpHeaders, address: string): Promise<Authenticated | null> {
    // Probes and public pages must not wait for the database.
    if (row.authenticated) await syncBefore(row.permission, this.#options.peers.gateways);
    return this.#options.pipeline.authenticate(row, headers, address);
  }

  /** @throws GatewayError */
  handle(row: RouteRow, request: HttpRequest, membership: Membership | null, logger: () => Logger): Promise<HandledRequest> {
    const { peers, pipeline } = this.#options;
    return peers.search.follow(
      () => pipeline.handle(row, request, membership, logger),
      async (owner, timeoutMs) => {
        const reply = await this.#pass(row, request, toRequestHead(row, request, membership), { owner, timeoutMs, logger });
        return { reply, replied: () => undefined };
      },
    );
  }

  async #pass(
    row: RouteRow,
    request: HttpRequest,
    sent: Omit<RequestHead, "sender">,
    { owner, timeoutMs, logger }: Attempt,
  ): Promise<HttpReply> {
    const { closed, form } = request;
    if (closed.aborted) throw new GatewayError("OWNER_UNAVAILABLE", "The request ended before it was passed on. Nothing was changed.");
    const upload = row.takesFiles || row.takesBytes ? form : null;
    if (upload !== null && "readableDidRead" in upload && upload.readableDidRead) {
      throw new GatewayError("OWNER_UNAVAILABLE", "Another gateway became responsible during the upload. Send it again.");
    }
    const sender = { gatewayId: this.#options.peers.gateways.id, serial: ++this.#serial };
    const relayed = new OwnerRequest(owner, this.#options.peers, { ...sent, sender } satisfies RequestHead, upload, timeoutMs);
    const { head, rest } = await relayed.response().catch((error: unknown) => {
      relayed.abort();
      this.#failures.report(owner.id, error, logger());
      if (relayed.hasBegun && (upload !== null || !isRepeatable(row, request))) throw outcomeUnknown();
      throw new Unreachable(`The gateway ${owner.id} does not answer.`, { cause: error });
    });
    if (head.type === "reply" && head.body === undefined) {
      const close = () => {
        this.#closedByClient.set(sender.serial, request.hasClientLeft?.());
        relayed.abort();
      };
      if (closed.aborted) close();
      else closed.addEventListener("abort", close, { once: true });
      const { status, headers } = head;
      const chunks = whileAnswering(relayed, rest);
      if (!headers["content-type"]?.startsWith(SSE_TYPE)) return { status, headers, stream: chunks };
      const events = this.#events(chunks, request, logger);
      return { status, headers, stream: row.eventType === "AgUiEvent" ? relayedRun(events, closed) : events };
    }
    void relayed.finish(rest);
    if (head.type === "reply") return { status: head.status, headers: head.headers, body: head.body ?? "" };
    if (head.type === "error") throw new GatewayError(head.code, head.message, head.data);
    if (relayed.hasBegun || upload !== null) throw new Unreachable(`The gateway ${owner.id} has declined the request.`);
    // An owner declines a request before it has asked for the body only if it does not know the endpoint.
    logger().warn({ gatewayId: owner.id }, "the owner runs a version without this endpoint");
    throw new GatewayError(
      "OWNER_UNAVAILABLE",
      "The responsible gateway runs an older version. Nothing was changed. Retry after its upgrade.",
    );
  }

  /** Serves the events of the owner as a stream of this gateway, which ends between two events whichever gateway ends it. */
  #events(chunks: AsyncIterable<Buffer>, { closed, end }: HttpRequest, logger: () => Logger): AsyncGenerator<string> {
    return this.#options.streams.openFrom({ closed, end, logger }, (stream) => {
      const pump = async () => {
        try {
          for await (const events of wholeEvents(chunks)) {
            stream.push(events);
            await stream.drained();
          }
        } catch (error) {
          if (!closed.aborted) logger().warn({ error }, "relayed event stream broke");
        }
        await stream.end();
      };
      return { join: () => void pump(), start: async () => undefined, leave: () => undefined };
    });
  }
}

interface Attempt {
  readonly owner: Peer;
  readonly timeoutMs: number;
  readonly logger: () => Logger;
}

function toRequestHead(
  { operation }: RouteRow,
  { form: _form, closed: _closed, end: _end, hasClientLeft: _left, ...request }: HttpRequest,
  caller: Membership | null,
): Omit<RequestHead, "sender"> {
  const { authorization: _token, cookie: _cookie, ...headers } = request.headers;
  return { operation, caller: caller === null ? null : describeCaller(caller), request: { ...request, headers } };
}

/** Whether a request has the same effect if it is handled twice. */
function isRepeatable(row: RouteRow, { headers }: HttpRequest): boolean {
  return row.method === "GET" || row.method === "HEAD" || (row.idempotent && headers["idempotency-key"] !== undefined);
}
