import { Agent, type ClientRequest, type IncomingMessage, type RequestOptions, type ServerResponse, request as send } from "node:http";
import type { Duplex } from "node:stream";
import { startTimeout } from "../../../packages/async/timeout.ts";
import { pipeStream } from "../../../packages/network/pipe-stream.ts";
import type { Logger } from "../../core/observability/logger.ts";
import type { Peer } from "../../core/util/gateways.ts";
import { joinStreams } from "../../core/util/streams.ts";
import { isHostOf, type PreviewHosts } from "../../sessions/previews/preview-hosts.ts";
import { closeSignal, responseHead, sendPage, UPGRADE } from "../../transports/previews/forward.ts";
import { endToEndHeaders } from "../../transports/previews/preview-headers.ts";
import { movedPage, unreachablePage } from "../../transports/previews/preview-pages.ts";
import type { Previews } from "../../transports/previews/preview-server.ts";
import type { PeerServer } from "../peers/peer-server.ts";
import type { PeerAccess } from "./owner-search.ts";
import { RelayFailures } from "./relay-failures.ts";

/** Followed by the host name, a slash and the client's target. No header says anything about the relay, so a client cannot forge one. */
const PREVIEW_PATH = "/relay/previews/";
/** Time for which a connection is kept unused, and after which a silent one is probed, in ms. */
const IDLE_MS = 30_000;
/** Not shared with other relays, because programs of sessions write the responses. */
const AGENT = new Agent({ keepAlive: true, timeout: IDLE_MS });

export interface PreviewRelayOptions {
  readonly peers: PeerAccess;
  readonly peerServer: Pick<PeerServer, "relay">;
  readonly hosts: PreviewHosts;
  /** The previews of this gateway. */
  readonly local: Previews;
  readonly logger: Pick<Logger, "warn">;
}

/** A request or an upgrade. */
interface Exchange {
  readonly request: IncomingMessage;
  readonly client: ServerResponse | Duplex;
  /** Returns false if the host is not one of previews. */
  readonly serve: () => boolean;
  /** Resolves when the response has begun. */
  readonly pass: (begin: (options?: RequestOptions) => ClientRequest) => Promise<void>;
}

/** Passes the requests for a preview to the gateway that has created it, which checks their access. */
export class PreviewRelay implements Previews {
  readonly frameSource: string | null;
  readonly #options: PreviewRelayOptions;
  readonly #failures: RelayFailures;

  constructor(options: PreviewRelayOptions) {
    const { peers, peerServer, local } = options;
    this.frameSource = local.frameSource;
    this.#options = options;
    this.#failures = new RelayFailures(peers.gateways, peers.search.timeoutMs);
    peerServer.relay(PREVIEW_PATH, {
      request: (request, response) => this.#receive(requestExchange(local, request, response)),
      upgrade: (request, socket, head) => this.#receive(upgradeExchange(local, request, socket, head)),
    });
  }

  request(request: IncomingMessage, response: ServerResponse): boolean {
    const hostName = this.#options.hosts.nameOf(request.headers.host);
    if (hostName !== null) void this.#route(hostName, requestExchange(this.#options.local, request, response), true);
    return hostName !== null;
  }

  upgrade(request: IncomingMessage, socket: Duplex, head: Buffer): boolean {
    const hostName = this.#options.hosts.nameOf(request.headers.host);
    if (hostName !== null) void this.#route(hostName, upgradeExchange(this.#options.local, request, socket, head), true);
    return hostName !== null;
  }

  /** Restores the request of the client. The peer port has removed its key. */
  #receive(exchange: Exchange): void {
    const { request } = exchange;
    const [hostName = "", ...target] = (request.url ?? "").slice(PREVIEW_PATH.length).split("/");
    request.headers.host = hostName;
    request.url = target.join("/");
    // The connections of a lost machine would count against the session's limit for ever.
    request.socket.setKeepAlive(true, IDLE_MS);
    void this.#route(hostName, exchange, false);
  }

  /** Never rejects. */
  async #route(hostName: string, exchange: Exchange, mayPass: boolean): Promise<void> {
    const { peers, logger } = this.#options;
    const { gateways } = peers;
    const { request, client } = exchange;
    const closed = closeSignal(request, client);
    const findOwner = () => (mayPass ? gateways.others.find(({ id }) => isHostOf(id, hostName)) : undefined);
    let owner = findOwner();
    try {
      // Brings the changes of access, and the gateways that have just joined.
      owner ??= await gateways.sync().then(findOwner);
      if (closed.aborted) return;
      if (owner !== undefined) await this.#pass(owner, hostName, exchange, closed);
      else if (!isHostOf(gateways.id, hostName) || !exchange.serve()) sendPage(client, movedPage());
    } catch (error) {
      if (closed.aborted) return;
      if (owner !== undefined) this.#failures.report(owner.id, error, logger);
      sendPage(client, unreachablePage());
    }
  }

  #pass(owner: Peer, hostName: string, { request, pass }: Exchange, closed: AbortSignal): Promise<void> {
    const { search, headers: key } = this.#options.peers;
    const { host: _host, ...headers } = endToEndHeaders(request.headers);
    const path = `${PREVIEW_PATH}${encodeURIComponent(hostName)}/${request.url}`;
    return pass((options) => {
      const sent = { method: request.method, path, agent: AGENT, ...options, headers: { ...headers, ...options?.headers, ...key } };
      const outgoing = send(owner.address, sent);
      let connection: { destroy(): unknown } = outgoing;
      outgoing.once("upgrade", (_answer, socket) => (connection = socket));
      const end = () => void connection.destroy();
      // Only connecting has a time limit: a server may take long to respond.
      const stopWaiting = startTimeout(search.timeoutMs, () => outgoing.socket?.connecting && end());
      for (const undo of [end, stopWaiting, search.whenGone(owner.id, end)]) closed.addEventListener("abort", () => undo());
      return outgoing;
    });
  }
}

function requestExchange(local: Previews, request: IncomingMessage, response: ServerResponse): Exchange {
  const pass: Exchange["pass"] = async (begin) => {
    const outgoing = begin();
    // The owner may respond without reading the body.
    request.pipe(outgoing).once("close", () => request.unpipe(outgoing).resume());
    const answer = await new Promise<IncomingMessage>((resolve, reject) => outgoing.once("response", resolve).on("error", reject));
    const { "transfer-encoding": _framing, ...headers } = endToEndHeaders(answer.headers);
    response.writeHead(answer.statusCode ?? 502, headers).flushHeaders();
    pipeStream(answer, response);
  };
  return { request, client: response, serve: () => local.request(request, response), pass };
}

function upgradeExchange(local: Previews, request: IncomingMessage, socket: Duplex, head: Buffer): Exchange {
  socket.on("error", () => socket.destroy());
  const pass: Exchange["pass"] = (begin) =>
    new Promise((resolve, reject) => {
      const writeHead = ({ statusCode, statusMessage, headers }: IncomingMessage) => {
        socket.write(responseHead(`${statusCode} ${statusMessage}`, headers), "latin1");
        resolve();
      };
      const outgoing = begin({ headers: UPGRADE, agent: false }).on("error", reject);
      outgoing.once("response", (answer) => {
        writeHead(answer);
        pipeStream(answer, socket, () => socket.destroy());
      });
      // The bytes of the client are passed on only now that the peer port no longer reads requests from the connection.
      outgoing.once("upgrade", (answer, owner, first) => {
        writeHead(answer);
        socket.write(first);
        owner.write(head);
        joinStreams(socket, owner.setNoDelay().setKeepAlive(true, IDLE_MS));
      });
      outgoing.end();
    });
  return { request, client: socket, serve: () => local.upgrade(request, socket, head), pass };
}
