import { once } from "node:events";
import { createServer, type IncomingMessage, request, ServerResponse } from "node:http";
import { type AddressInfo, connect, type Socket } from "node:net";
import type { Fault } from "./failure-table.ts";

const HOST = "127.0.0.1";
const DRIP_MS = 50;

/** A reverse proxy before a gateway, which fails as a row of the table says. */
export class FaultyProxy {
  /** Number of requests and upgrades received. */
  requests = 0;
  readonly #held = Promise.withResolvers<void>();
  readonly #server = createServer((incoming, response) => this.#serve(incoming, response));
  readonly #sockets = new Set<Socket>();
  readonly #port: number;
  readonly #fault: Fault;
  #faultsLeft: number;
  #cutsStream: boolean;

  /** @param cutsStream whether the first request is passed on, and its stream cut once it is up to date */
  constructor(port: number, fault: Fault | undefined, cutsStream: boolean) {
    this.#port = port;
    this.#fault = fault ?? {};
    this.#faultsLeft = fault === undefined ? 0 : (fault.times ?? Number.POSITIVE_INFINITY);
    this.#cutsStream = cutsStream;
    this.#server.on("connection", (socket) => this.#sockets.add(socket.on("error", () => undefined)));
    this.#server.on("upgrade", (incoming, socket: Socket) => this.#upgrade(incoming, socket));
  }

  /** Resolves when the proxy has a request whose response does not end: because of the fault, or because it is a stream. */
  get holding(): Promise<void> {
    return this.#held.promise;
  }

  /** Starts listening and resolves with the address. */
  async listen(): Promise<string> {
    await once(this.#server.listen(0, HOST), "listening");
    return `http://${HOST}:${(this.#server.address() as AddressInfo).port}`;
  }

  /** Ends the fault. */
  repair({ cutsStream }: { readonly cutsStream: boolean }): void {
    this.#faultsLeft = 0;
    this.#cutsStream = cutsStream;
  }

  close(): void {
    this.#server.close();
    for (const socket of this.#sockets) socket.destroy();
  }

  #serve(incoming: IncomingMessage, response: ServerResponse): void {
    this.requests++;
    const isCut = this.#cutsStream;
    this.#cutsStream = false;
    if (!isCut && this.#faultsLeft-- > 0) {
      this.#fail(incoming, response);
      return;
    }
    const { method, url: path, headers } = incoming;
    const outgoing = request({ host: HOST, port: this.#port, method, path, headers, agent: false }, (answer) => {
      if (answer.headers["content-type"]?.startsWith("text/event-stream")) this.#held.resolve();
      response.writeHead(answer.statusCode ?? 502, answer.headers).flushHeaders();
      answer.on("error", () => response.writableEnded || response.destroy()).pipe(response);
      if (!isCut) return;
      let text = "";
      answer.on("data", (piece) => {
        text += piece;
        if (!/session_synced.*\n\n/s.test(text) || response.writableEnded) return;
        // In an orderly way: after an error, a runtime may discard what its reader has not taken yet.
        answer.unpipe(response);
        response.end();
      });
    });
    response.on("close", () => outgoing.destroy());
    incoming.pipe(outgoing.on("error", () => response.writableEnded || response.destroy()));
  }

  #upgrade(incoming: IncomingMessage, socket: Socket): void {
    this.requests++;
    if (this.#faultsLeft-- > 0) {
      const response = new ServerResponse(incoming);
      response.shouldKeepAlive = false;
      response.assignSocket(socket.resume());
      this.#fail(
        incoming,
        response.on("finish", () => socket.end()),
      );
      return;
    }
    const upstream = connect(this.#port, HOST).on("error", () => socket.destroy());
    const headers = Object.entries(incoming.headers).map(([name, value]) => `${name}: ${value}\r\n`);
    upstream.write(`GET ${incoming.url} HTTP/1.1\r\n${headers.join("")}\r\n`);
    socket.on("close", () => upstream.destroy());
    socket.pipe(upstream).pipe(socket);
  }

  #fail(incoming: IncomingMessage, response: ServerResponse): void {
    const { does, status = 200, headers = {}, body = "" } = this.#fault;
    incoming.resume();
    if (does !== undefined && does !== "drop") this.#held.resolve();
    if (does === "drop") response.destroy();
    else if (does === "mute") response.writeHead(status, headers).flushHeaders();
    else if (does === "drip") {
      response.writeHead(200, { "content-type": "application/json" });
      const timer = setInterval(() => response.write(" "), DRIP_MS);
      response.on("close", () => clearInterval(timer));
    } else if (does === undefined) {
      const soon = new Date(Date.now() + 3000).toUTCString();
      const filled = Object.entries(headers).map(([name, value]) => [
        name,
        value
          .replace("{host}", incoming.headers.host ?? "")
          .replace("{path}", incoming.url ?? "")
          .replace("{soon}", soon),
      ]);
      response.writeHead(status, { ...Object.fromEntries(filled), "content-length": Buffer.byteLength(body) }).end(body);
    }
  }
}
