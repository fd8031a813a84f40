import { once } from "node:events";
import { createServer, type IncomingMessage, type RequestListener, type Server, type ServerResponse } from "node:http";
import type { Server as HttpsServer } from "node:https";
import type { Duplex } from "node:stream";
import { getRequestListener } from "@hono/node-server";
import type { SocketIoBinding } from "../socket-io/binding.ts";
import { isSocketIoPath } from "../socket-io/path.ts";

export type HttpServer = Server | HttpsServer;

/** An app that answers requests of the Fetch API, such as one of Hono. */
export interface FetchApp {
  fetch(request: Request): Response | Promise<Response>;
}

/** The parts of a Fastify app that are used here. */
export interface FastifyApp {
  readonly server: HttpServer;
  // biome-ignore lint/suspicious/noExplicitAny: Fastify has a signature for each hook
  addHook(name: any, hook: any): unknown;
  listen(address: Address): Promise<unknown>;
  close(): Promise<unknown>;
}

/** An app of Hono, Fastify or Express, or any listener of `node:http`. */
export type HostApp = FetchApp | FastifyApp | RequestListener;

export interface Address {
  readonly port: number;
  readonly host?: string;
}

/** Options of `HttpHost`. */
export interface HttpHostOptions {
  readonly app: HostApp;
  /** Server that the application starts and stops by itself. */
  readonly server: HttpServer | undefined;
  /** Whether a page may open a WebSocket. CORS does not apply to those. */
  readonly allowsOrigin: (origin: string) => boolean;
}

/** Puts Socket.IO on an HTTP server. All other requests and upgrades reach the application as before. */
export class HttpHost {
  readonly server: HttpServer;
  readonly #binding: SocketIoBinding;
  readonly #options: HttpHostOptions;
  readonly #detach: () => void;
  /** Whether `start` has opened the port. */
  #isListening = false;

  constructor(binding: SocketIoBinding, options: HttpHostOptions) {
    const { app } = options;
    this.#binding = binding;
    this.#options = options;
    this.server = options.server ?? (isFastify(app) ? app.server : serverFor(app));
    if (isFastify(app) && options.server === undefined) this.#hookInto(app);
    this.#detach = this.#intercept(this.server);
  }

  /** Opens the port, unless the server is the application's. Returns whether it has. */
  async start(address: Address): Promise<boolean> {
    const { app, server } = this.#options;
    if (server !== undefined || this.server.listening) return false;
    if (isFastify(app)) await app.listen(address);
    else await listen(this.server, address);
    this.#isListening = true;
    return true;
  }

  /** Leaves the server, and closes the port if `start` has opened it. */
  async stop(): Promise<void> {
    const { app } = this.#options;
    this.#detach();
    if (!this.#isListening) return;
    this.#isListening = false;
    if (isFastify(app)) {
      await app.close();
      return;
    }
    const closed = new Promise((resolve) => this.server.close(resolve));
    this.server.closeAllConnections();
    await closed;
  }

  /** Takes requests before any listener, also one that is added later. Returns a function that ends it. */
  #intercept(server: HttpServer): () => void {
    const emit = server.emit as (event: string, ...args: unknown[]) => boolean;
    let isAttached = true;
    server.emit = ((event: string, ...args: unknown[]) => {
      const request = args[0] as IncomingMessage;
      const isOurs = isAttached && (event === "request" || event === "upgrade") && isSocketIoPath(request.url);
      if (!isOurs) return emit.call(server, event, ...args);
      if (event === "request") this.#binding.handleRequest(request, args[1] as ServerResponse);
      else this.#upgrade(request, args[1] as Duplex, args[2] as Buffer);
      return true;
    }) as HttpServer["emit"];
    // Without a listener, a server treats upgrades as ordinary requests.
    const onOtherUpgrade = (_request: IncomingMessage, socket: Duplex) => {
      if (server.listenerCount("upgrade") === 1) rejectUpgrade(socket, "404 Not Found");
    };
    server.on("upgrade", onOtherUpgrade);
    return () => {
      isAttached = false;
      server.off("upgrade", onOtherUpgrade);
    };
  }

  #hookInto(app: FastifyApp): void {
    // On `localhost`, Fastify has a second server for the other address family, whose requests reach only the hooks.
    app.addHook("onRequest", ({ raw }: { raw: IncomingMessage }, reply: { raw: ServerResponse; hijack(): void }, done: () => void) => {
      if (!isSocketIoPath(raw.url)) return done();
      reply.hijack();
      this.#binding.handleRequest(raw, reply.raw);
    });
    // Fastify would wait for the clients to disconnect.
    app.addHook("preClose", () => this.#binding.close());
  }

  #upgrade(request: IncomingMessage, socket: Duplex, head: Buffer): void {
    const { origin, host } = request.headers;
    const isAllowed = origin === undefined || URL.parse(origin)?.host === host || this.#options.allowsOrigin(origin);
    if (isAllowed) this.#binding.handleUpgrade(request, socket, head);
    else rejectUpgrade(socket, "403 Forbidden");
  }
}

/** Creates a server for an app. */
export function serverFor(app: FetchApp | RequestListener): Server {
  if (typeof app === "function") return createServer(app);
  return createServer(getRequestListener(app.fetch.bind(app), { overrideGlobalObjects: false }));
}

/** Opens a port. @throws Error of the system if the address cannot be used */
export async function listen(server: HttpServer, address: Address): Promise<void> {
  await once(server.listen(address), "listening");
}

function isFastify(app: HostApp): app is FastifyApp {
  return "addHook" in app;
}

function rejectUpgrade(socket: Duplex, status: string): void {
  socket.on("error", () => socket.destroy());
  socket.end(`HTTP/1.1 ${status}\r\nconnection: close\r\ncontent-length: 0\r\n\r\n`, () => socket.destroy());
}
