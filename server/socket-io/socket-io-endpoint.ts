import type { IncomingMessage, ServerResponse } from "node:http";
import type { Socket } from "node:net";
import type { SocketIoBinding } from "../../rooms/src/socket-io/binding.ts";
import { problemHeaders, toProblem } from "../http/problem.ts";
import { requestIdOf } from "../http/request-id.ts";
import { toGatewayError } from "../request/report-error.ts";
import { refuseUpgrade } from "../websocket/refuse-upgrade.ts";
import type { GatewayHostOptions } from "./gateway-host.ts";

export type SocketIoEndpointOptions = Omit<GatewayHostOptions, "addressOf">;

/** Serves rooms at `/socket.io`. Loads Socket.IO for the first client. */
export class SocketIoEndpoint {
  readonly #options: SocketIoEndpointOptions;
  /** IP addresses of callers. The connection of a polling request may be closed when its client authenticates. */
  readonly #addresses = new WeakMap<IncomingMessage, string>();
  #binding: Promise<SocketIoBinding> | null = null;

  constructor(options: SocketIoEndpointOptions) {
    this.#options = options;
  }

  /** Handles a request of a polling client. Never rejects. */
  async request(request: IncomingMessage, response: ServerResponse): Promise<void> {
    try {
      const binding = await this.#admit(request);
      response.setHeader("x-content-type-options", "nosniff");
      if (!response.closed) binding.handleRequest(request, response);
    } catch (error) {
      const problem = toProblem(this.#refusal(error), requestIdOf(request));
      if (response.headersSent) response.destroy();
      else response.writeHead(problem.status, problemHeaders(problem)).end(JSON.stringify(problem));
    }
  }

  /** Handles a request to upgrade to a WebSocket. Never rejects. */
  async upgrade(request: IncomingMessage, socket: Socket, head: Buffer): Promise<void> {
    socket.on("error", destroy);
    try {
      const binding = await this.#admit(request);
      if (!socket.destroyed) binding.handleUpgrade(request, socket, head);
    } catch (error) {
      refuseUpgrade(request, socket, this.#refusal(error));
    }
  }

  /** Ends all connections. Their clients reconnect. */
  async closeAll(): Promise<void> {
    await (await this.#binding)?.close();
  }

  /** @throws GatewayError SHUTTING_DOWN, FORBIDDEN */
  #admit(request: IncomingMessage): Promise<SocketIoBinding> {
    const { guard } = this.#options;
    guard.check(request);
    this.#addresses.set(request, guard.callerOf(request));
    this.#binding ??= import("./gateway-host.ts").then(({ bindRooms }) =>
      bindRooms({ ...this.#options, addressOf: (first) => this.#addresses.get(first) ?? "" }),
    );
    return this.#binding;
  }

  #refusal(error: unknown) {
    return toGatewayError(error, () => this.#options.log);
  }
}

function destroy(this: Socket): void {
  this.destroy();
}
