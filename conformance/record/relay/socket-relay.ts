import type { IncomingMessage } from "node:http";
import type { Duplex } from "node:stream";
import { type RawData, WebSocket, WebSocketServer } from "ws";
import type { Json } from "../../trace/format.ts";
import { headersOf, jsonOrText, readBody } from "../../wire/body.ts";
import { MAX_FRAME_BYTES } from "../../wire/socket.ts";
import type { Recording } from "./recording.ts";
import { offeredSubprotocols, requestHeadOf } from "./recording.ts";

/** Headers that belong to a single connection, and are not forwarded. */
const OWN_TO_A_CONNECTION = /^(host|connection|upgrade|sec-websocket-.*)$/;
/** Close codes that are reported locally and must not be sent. */
const NO_CODE = 1005;
const CUT = 1006;
const NORMAL = 1000;
const BAD_GATEWAY = 502;

/** Forwards WebSockets frame by frame. */
export class SocketRelay {
  readonly #to: string;
  readonly #recording: Recording;
  readonly #open = new Set<WebSocket>();

  constructor(to: string, recording: Recording) {
    this.#to = to.replace(/^http/, "ws");
    this.#recording = recording;
  }

  /** Opens the same connection to the server, and forwards its response to the client. */
  pass(request: IncomingMessage, socket: Duplex, head: Buffer): void {
    const offer = offeredSubprotocols(request);
    const headers = Object.fromEntries(Object.entries(request.headers).filter(([name]) => !OWN_TO_A_CONNECTION.test(name)));
    const server = new WebSocket(`${this.#to}${request.url}`, offer, {
      headers: headers as Record<string, string>,
      perMessageDeflate: false,
      maxPayload: MAX_FRAME_BYTES,
    });
    socket.on("error", () => server.terminate());
    server.on("unexpected-response", (_request, response) => void this.#reject(request, socket, response));
    server.on("error", () => {
      if (server.readyState !== WebSocket.OPEN) socket.end(`HTTP/1.1 ${BAD_GATEWAY} Bad Gateway\r\nconnection: close\r\n\r\n`);
    });
    server.once("open", () => {
      const accepting = new WebSocketServer({
        noServer: true,
        perMessageDeflate: false,
        maxPayload: MAX_FRAME_BYTES,
        handleProtocols: () => server.protocol || false,
      });
      accepting.handleUpgrade(request, socket, head, (client) => this.#join(request, offer, client, server));
    });
  }

  /** Destroys all connections. */
  end(): void {
    for (const socket of this.#open) socket.terminate();
  }

  #join(request: IncomingMessage, offer: string[], client: WebSocket, server: WebSocket): void {
    const on = this.#recording.name();
    let isOver = false;
    this.#recording.add({ kind: "opened", on, offer, isSse: false, subprotocol: server.protocol, ...requestHeadOf(request) });
    client.on("message", (data, isBinary) => {
      if (isOver) return;
      if (isBinary) this.#recording.add({ kind: "sentBinary", on, base64: bufferOf(data).toString("base64") });
      else this.#recording.add({ kind: "sent", on, text: String(data) });
      server.send(data, { binary: isBinary });
    });
    server.on("message", (data, isBinary) => {
      if (isOver) return;
      this.#recording.add({ kind: "received", on, frame: jsonOrText(bufferOf(data)) as Json });
      client.send(data, { binary: isBinary });
    });
    for (const [end, other, by] of [
      [client, server, "client"],
      [server, client, "server"],
    ] as const) {
      this.#open.add(end);
      end.on("error", () => undefined);
      end.on("close", (code, reason) => {
        this.#open.delete(end);
        if (!isOver) this.#recording.add({ kind: "closed", on, by, code: code === NO_CODE ? NORMAL : code });
        isOver = true;
        if (code === CUT) other.terminate();
        else other.close(code === NO_CODE ? undefined : code, reason);
      });
    }
  }

  async #reject(request: IncomingMessage, socket: Duplex, response: IncomingMessage): Promise<void> {
    const body = await readBody(response);
    const headers = headersOf(response);
    const status = response.statusCode ?? 0;
    this.#recording.add({
      kind: "refused",
      on: this.#recording.name(),
      offer: offeredSubprotocols(request),
      answer: { status, headers, body: jsonOrText(body) },
      ...requestHeadOf(request),
    });
    const lines = Object.entries(headers)
      .filter(([name]) => !/^(connection|transfer-encoding|content-length)$/.test(name))
      .map(([name, value]) => `${name}: ${value}\r\n`);
    const end = `content-length: ${body.byteLength}\r\nconnection: close\r\n\r\n`;
    socket.write(`HTTP/1.1 ${status} ${response.statusMessage}\r\n${lines.join("")}${end}`);
    socket.end(body);
  }
}

function bufferOf(data: RawData): Buffer {
  return Array.isArray(data) ? Buffer.concat(data) : Buffer.from(data as Buffer);
}
