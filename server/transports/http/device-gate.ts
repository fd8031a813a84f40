import type { IncomingMessage, RequestListener, ServerResponse } from "node:http";
import type { Socket } from "node:net";
import type { Writable } from "node:stream";
import type { PairedDevice } from "../../../generated/gateway/types.ts";
import { browserName } from "../../../packages/network/browser-name.ts";
import type { Logger } from "../../core/observability/logger.ts";
import { GatewayError } from "../../core/request/gateway-error.ts";
import { onDevice } from "../../core/request/membership.ts";
import { BY_GATEWAY } from "../../core/storage/journal-entry.ts";
import { htmlPage } from "../../core/util/html-page.ts";
import { ANSWER_POLICY, ANSWER_STYLE } from "../../features/notifications/requests/answer-page.ts";
import { LINK_PATH, type PairedDevices } from "../../features/pairing/paired-devices.ts";
import type { TunnelPort } from "../../features/pairing/tunnel-port.ts";
import type { Authenticated } from "../../identity/people/access/open-access.ts";
import { rejectRequest, rejectSocket } from "./unroutable.ts";

/** Browsers keep a cookie for at most 400 days. */
const COOKIE_ATTRIBUTES = `Path=/; Max-Age=${400 * 24 * 60 * 60}; Secure; HttpOnly; SameSite=Lax`;
const ADVICE = "Run diminuendo pair on your computer, and scan the new code.";
const QUESTION = `<p>A paired device can read your sessions and run agents on your computer, until you revoke it.</p>
<form method="post"><button class="first">Pair this device</button></form>`;

interface DeviceGateOptions {
  readonly devices: PairedDevices;
  readonly port: TunnelPort;
  readonly logger: Logger;
}

/** Admits only paired devices to the port for tunnels. The user of a connection is the tunnel's, so it proves nothing. */
export class DeviceGate {
  readonly #options: DeviceGateOptions;
  readonly #admitted = new WeakMap<IncomingMessage, PairedDevice>();
  /** Device IDs of open responses and WebSockets. A tunnel shares its other connections among devices. */
  readonly #open = new Map<Writable, string>();

  constructor(options: DeviceGateOptions) {
    this.#options = options;
    options.devices.onRevoked.add((revoked) => {
      for (const [stream, id] of this.#open) if (id === revoked) stream.destroy();
    });
  }

  /** Passes on the requests and upgrades of paired devices, and answers all others. */
  guard(serve: RequestListener, upgrade: (request: IncomingMessage, socket: Socket, head: Buffer) => void): void {
    const { port, logger } = this.#options;
    const rejection = new GatewayError("FORBIDDEN", `This device is not paired. ${ADVICE}`);
    port.server.on("request", (request, response) => {
      if (request.url?.startsWith(LINK_PATH)) {
        this.#serveLink(request.url, request, response).catch((error: unknown) => {
          logger.warn({ error }, "pairing a device failed");
          sendPage(response, 500, "The pairing has failed");
        });
      } else if (this.#enter(request, response)) serve(request, response);
      else if (request.headers["sec-fetch-dest"] === "document") sendPage(response, 403, "This device is not paired");
      else rejectRequest(request, response, rejection);
    });
    port.server.on("upgrade", (request: IncomingMessage, socket: Socket, head: Buffer) => {
      if (this.#enter(request, socket)) upgrade(request, socket, head);
      else rejectSocket(request, socket, rejection);
    });
  }

  /** Returns the device that has sent a request; undefined for a request to the gateway's main port. */
  deviceOf(request: IncomingMessage): PairedDevice | undefined {
    return this.#admitted.get(request);
  }

  /** Adds the device that has sent a request to its caller's membership. */
  withDevice(request: IncomingMessage, caller: Authenticated | null): Authenticated | null {
    return caller && { ...caller, membership: onDevice(caller.membership, this.deviceOf(request)?.id) };
  }

  #enter(request: IncomingMessage, stream: Writable): boolean {
    const device = this.#identify(request);
    if (device === undefined) return false;
    // Some tunnels replace the header, which later checks compare with the origin.
    request.headers.host = new URL(device.origin).host;
    this.#admitted.set(request, device);
    this.#open.set(stream, device.id);
    stream.once("close", () => this.#open.delete(stream));
    return true;
  }

  #identify(request: IncomingMessage): PairedDevice | undefined {
    return [...(request.headers.cookie ?? "").matchAll(/(?:^|; ?)__Host-device\d*=([\w-]+)/g)]
      .map(([, secret = ""]) => this.#options.devices.withSecret(secret))
      .find((device) => device !== undefined && isFrom(device.origin, request));
  }

  /** Only the page's button pairs, because cameras and messengers open links for their previews. */
  async #serveLink(url: string, request: IncomingMessage, response: ServerResponse): Promise<void> {
    const { devices, port } = this.#options;
    port.probes.delete(url);
    const [token = ""] = url.slice(LINK_PATH.length).split("?");
    const origin = devices.originOfLink(token);
    if (origin === undefined || !isFrom(origin, request)) return sendPage(response, 403, "This link was used or has expired");
    if (request.method !== "POST") return sendPage(response, 200, "Pair with Diminuendo", QUESTION);
    const replaced = this.#identify(request);
    const secret = await devices.pair(token, browserName(request.headers["user-agent"] ?? ""));
    if (replaced !== undefined) await devices.revoke(replaced.id, BY_GATEWAY);
    // All ports of a host share its cookies, and another port may lead to another gateway.
    const cookie = `__Host-device${new URL(origin).port}=${secret}; ${COOKIE_ATTRIBUTES}`;
    response.writeHead(303, { location: "/?paired", "set-cookie": cookie, "cache-control": "no-store" }).end();
  }
}

/** Whether a page of an origin has sent a request, or the user opens a link. `SameSite` alone would admit other hosts of the domain. */
function isFrom(own: string, { method, headers }: IncomingMessage): boolean {
  const { origin, "sec-fetch-site": site = "none", "sec-fetch-dest": destination } = headers;
  // Forms of pages that send no referrer have the origin `null`.
  if (origin !== undefined) return origin === own || (origin === "null" && site === "same-origin");
  return site === "same-origin" || site === "none" || (method === "GET" && destination === "document");
}

function sendPage(response: ServerResponse, status: number, title: string, content = `<p>${ADVICE}</p>`): void {
  const headers = { "content-type": "text/html; charset=utf-8", "content-security-policy": ANSWER_POLICY, "cache-control": "no-store" };
  response.writeHead(status, headers).end(htmlPage({ title, style: ANSWER_STYLE, main: `<h1>${title}</h1>\n${content}` }));
}
