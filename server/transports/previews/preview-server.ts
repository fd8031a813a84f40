import type { IncomingMessage, ServerResponse } from "node:http";
import type { Duplex } from "node:stream";
import type { Logger } from "../../core/observability/logger.ts";
import { GatewayError } from "../../core/request/gateway-error.ts";
import { OwnedElsewhereError } from "../../core/util/gateways.ts";
import type { PreviewGrant, PreviewGrants } from "../../sessions/previews/preview-grants.ts";
import type { PreviewHosts } from "../../sessions/previews/preview-hosts.ts";
import type { PreviewTarget, PreviewTargets } from "../../sessions/previews/preview-targets.ts";
import { LINK_PATH } from "../../sessions/previews/previews-operations.ts";
import { toProblem } from "../http/problem.ts";
import { closeSignal, forwardRequest, forwardUpgrade, type Relocate, sendPage } from "./forward.ts";
import { cookieHeader, cookieSecrets, isForeign, localPlace } from "./preview-headers.ts";
import { foreignPage, movedPage, noticePage, notOpenPage, type PreviewPage, waitingPage } from "./preview-pages.ts";
import { sendFile } from "./send-file.ts";

export interface PreviewServerOptions {
  readonly hosts: PreviewHosts;
  readonly grants: PreviewGrants;
  readonly targets: PreviewTargets;
  readonly logger: Pick<Logger, "warn">;
}

/** The two kinds of requests, which differ in how they are answered. */
interface Exchange {
  readonly request: IncomingMessage;
  /** The response, or the connection of an upgrade. */
  readonly client: ServerResponse | Duplex;
  /** Undefined for an upgrade. */
  readonly sendFile?: (grant: PreviewGrant, target: PreviewTarget) => Promise<void>;
  readonly forward: (grant: PreviewGrant, server: Duplex, relocate: Relocate) => Promise<boolean>;
}

/** The receiver of the requests for the hosts of previews. */
export type Previews = Pick<PreviewServer, keyof PreviewServer>;

/** Answers all requests for the hosts of previews. None of them reaches the gateway's own routes. */
export class PreviewServer {
  readonly #options: PreviewServerOptions;

  constructor(options: PreviewServerOptions) {
    this.#options = options;
  }

  /** See `PreviewHosts`. */
  get frameSource(): string | null {
    return this.#options.hosts.frameSource;
  }

  /** Returns false, and does nothing, if the request is for another host. */
  request(request: IncomingMessage, response: ServerResponse): boolean {
    const hostName = this.#options.hosts.nameOf(request.headers.host);
    if (hostName === null) return false;
    void this.#answer(hostName, {
      request,
      client: response,
      sendFile: (grant, target) => sendFile(request, response, grant, target),
      forward: (grant, server, relocate) => forwardRequest(request, response, grant, server, relocate),
    });
    return true;
  }

  /** Returns false, and does nothing, if the upgrade is for another host. */
  upgrade(request: IncomingMessage, socket: Duplex, head: Buffer): boolean {
    const hostName = this.#options.hosts.nameOf(request.headers.host);
    if (hostName === null) return false;
    socket.on("error", () => socket.destroy()).unshift(head);
    void this.#answer(hostName, {
      request,
      client: socket,
      forward: (grant, server) => forwardUpgrade(request, socket, grant, server),
    });
    return true;
  }

  async #answer(hostName: string, exchange: Exchange): Promise<void> {
    const { url = "", method } = exchange.request;
    const isLink = method === "GET" && url.startsWith(LINK_PATH);
    try {
      const page = isLink ? this.#openLink(url.slice(LINK_PATH.length), hostName) : await this.#serve(hostName, exchange);
      if (page !== null) sendPage(exchange.client, page);
    } catch (error) {
      if (error instanceof OwnedElsewhereError) return sendPage(exchange.client, movedPage());
      const isKnown = error instanceof GatewayError;
      if (!isKnown) this.#options.logger.warn({ error }, "serving a preview failed");
      const [status, text] = isKnown ? [toProblem(error, "").status, error.message] : [502, "The request failed. Try again."];
      sendPage(exchange.client, noticePage(status, "This page is not available", text));
    }
  }

  #openLink(secret: string, hostName: string): PreviewPage {
    const opened = this.#options.grants.redeem(secret, hostName);
    if (opened === null) return notOpenPage();
    const location = new URL(`${opened.grant.origin}${opened.grant.page}`).href;
    return { status: 303, headers: { location, "set-cookie": cookieHeader(opened.cookie), "cache-control": "no-store" }, body: "" };
  }

  /** Returns the page to send; null if the request is answered. @throws GatewayError */
  async #serve(hostName: string, { request, client, sendFile, forward }: Exchange): Promise<PreviewPage | null> {
    const { grants, targets } = this.#options;
    const [grant] = cookieSecrets(request.headers).flatMap((secret) => grants.byCookie(secret, hostName) ?? []);
    if (grant === undefined) return notOpenPage();
    if (isForeign(request.headers, grant)) return foreignPage();
    if (!request.url?.startsWith("/")) throw new GatewayError("INVALID_MESSAGE", "The address is not valid.");
    const closed = closeSignal(request, client);
    const forget = grants.onEnd(grant, () => request.socket.destroy());
    closed.addEventListener("abort", forget);
    const target = await targets.admit(grant, closed);
    if (grant.port === null) {
      if (sendFile === undefined) throw new GatewayError("NOT_FOUND", "A preview of files has no WebSockets.");
      return sendFile(grant, target).then(() => null);
    }
    const server = await target.connect(grant.port);
    if (server === null) return waitingPage(grant.port);
    if (closed.aborted) server.destroy();
    else closed.addEventListener("abort", () => server.destroy());
    return server.destroyed || (await forward(grant, server, this.#relocation(request, grant, target))) ? null : waitingPage(grant.port);
  }

  /** Leads a redirect to a port of the session to the preview of that port. */
  #relocation({ method, headers }: IncomingMessage, grant: PreviewGrant, target: PreviewTarget): Relocate {
    const { hosts, grants } = this.#options;
    return async (location, status) => {
      const place = localPlace(location);
      if (place?.port === grant.port) return grant.origin + place.page;
      if (place === null || !(await target.ports()).includes(place.port)) return location;
      const origin = await hosts.originOf(grant.sessionId, place.port, grant.origin);
      // No script must read the secret of a link, and only a GET opens one.
      const opens = headers["sec-fetch-mode"] === "navigate" && (method === "GET" || status <= 303);
      return opens ? origin + LINK_PATH + grants.add({ ...grant, ...place, origin }, grant).secret : origin + place.page;
    };
  }
}
