import {
  type ClientRequest,
  type IncomingMessage,
  type OutgoingHttpHeaders,
  ServerResponse,
  STATUS_CODES,
  request as send,
} from "node:http";
import type { Duplex } from "node:stream";
import { pipeStream } from "../../../packages/network/pipe-stream.ts";
import { joinStreams } from "../../core/util/streams.ts";
import type { PreviewGrant } from "../../sessions/previews/preview-grants.ts";
import { requestHeaders, responseHeaders } from "./preview-headers.ts";
import type { PreviewPage } from "./preview-pages.ts";

export const UPGRADE = { connection: "Upgrade", upgrade: "websocket" };

/** Returns the address to which the browser goes in place of the `Location` of a response. */
export type Relocate = (location: string, status: number) => Promise<string>;

/** Passes a request to a server, and streams the response back. Resolves with false if the server has sent no valid response. */
export async function forwardRequest(
  request: IncomingMessage,
  response: ServerResponse,
  grant: PreviewGrant,
  server: Duplex,
  relocate: Relocate,
): Promise<boolean> {
  const answer = await new Promise<IncomingMessage | null>((resolve) => {
    const outgoing = begin(request, server, requestHeaders(request.headers, grant), () => resolve(null)).once("response", resolve);
    // A server may respond without reading the body.
    request.pipe(outgoing).once("close", () => request.unpipe(outgoing).resume());
  });
  const { statusCode = 0, headers = {} } = answer ?? {};
  if (answer === null || statusCode < 200) return false;
  const moved = headers.location === undefined ? {} : { location: await relocate(headers.location, statusCode) };
  response.writeHead(statusCode, { ...responseHeaders(headers, grant), ...moved }).flushHeaders();
  pipeStream(answer, response);
  return true;
}

/** Passes the opening of a WebSocket to a server, and joins the connections. Resolves with false unless the server accepts it. */
export function forwardUpgrade(request: IncomingMessage, socket: Duplex, grant: PreviewGrant, server: Duplex): Promise<boolean> {
  return new Promise((resolve) => {
    const outgoing = begin(request, server, { ...requestHeaders(request.headers, grant), ...UPGRADE }, () => resolve(false));
    outgoing.once("response", () => resolve(false));
    outgoing.once("upgrade", ({ headers }, _server, head) => {
      socket.write(responseHead("101 Switching Protocols", { ...responseHeaders(headers, grant), ...UPGRADE }), "latin1");
      socket.write(head);
      joinStreams(socket, server);
      resolve(true);
    });
    outgoing.end();
  });
}

/** Returns the status line and the headers of a response, for a connection that the HTTP server has handed over. */
export function responseHead(status: string, headers: OutgoingHttpHeaders): string {
  const lines = Object.entries(headers).flatMap(([name, values]) => [values].flat().map((value) => `${name}: ${value}\r\n`));
  return `HTTP/1.1 ${status}\r\n${lines.join("")}\r\n`;
}

/** Answers a request or an upgrade with a page. */
export function sendPage(client: ServerResponse | Duplex, { status, headers, body }: PreviewPage): void {
  if (!(client instanceof ServerResponse)) {
    client.end(responseHead(`${status} ${STATUS_CODES[status]}`, { ...headers, connection: "close" }) + body, () => client.destroy());
  } else if (client.headersSent) client.destroy();
  else client.writeHead(status, headers).end(body);
}

/** Returns a signal that is aborted at the end of a response, or of the connection of an upgrade. */
export function closeSignal(request: IncomingMessage, client: ServerResponse | Duplex): AbortSignal {
  const closing = new AbortController();
  const close = () => closing.abort();
  // A response that waits behind another one on its connection does not report the end of that connection.
  for (const emitter of new Set([client, request.socket])) {
    emitter.once("close", close);
    closing.signal.addEventListener("abort", () => emitter.off("close", close));
  }
  return closing.signal;
}

function begin({ method, url: path }: IncomingMessage, server: Duplex, headers: OutgoingHttpHeaders, onEnd: () => void): ClientRequest {
  return send({ method, path, headers, createConnection: () => server })
    .on("error", onEnd)
    .once("close", onEnd);
}
