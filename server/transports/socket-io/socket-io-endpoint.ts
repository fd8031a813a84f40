import type { IncomingMessage, ServerResponse } from "node:http";
import type { Socket } from "node:net";
import type { SocketIoBinding } from "../../../packages/rooms/src/socket-io/binding.ts";
import { toGatewayError } from "../../core/request/report-error.ts";
import { requestIdOf } from "../http/headers.ts";
import { problemHeaders, toProblem } from "../http/problem.ts";
import { rejectUpgrade } from "../websocket/upgrade-guard.ts";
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
    options.peers?.serve(this);
  }

  /** Handles a request of a polling client. Never rejects. @param relayedFor the client's address if another gateway passes it on */
  async request(request: IncomingMessage, response: ServerResponse, relayedFor?: string): Promise<void> {
    const { peers } = this.#options;
    try {
      const address = this.#admit(request, relayedFor);
      if (peers !== null && relayedFor === undefined && (await peers.forwardRequest(request, response, address))) return;
      const binding = await this.#bind();
      response.setHeader("x-content-type-options", "nosniff");
      if (!response.closed) binding.handleRequest(request, response);
    } catch (error) {
      const problem = toProblem(this.#rejection(error), requestIdOf(request));
      if (response.headersSent) response.destroy();
      else response.writeHead(problem.status, problemHeaders(problem)).end(JSON.stringify(problem));
    }
  }

  /** Handles a request to upgrade to a WebSocket. Never rejects. @param relayedFor as for `request` */
  async upgrade(request: IncomingMessage, socket: Socket, head: Buffer, relayedFor?: string): Promise<void> {
    const { peers } = this.#options;
    socket.on("error", destroy);
    try {
      const address = this.#admit(request, relayedFor);
      if (peers !== null && relayedFor === undefined && (await peers.forwardUpgrade(request, socket, head, address))) return;
      const binding = await this.#bind();
      if (!socket.destroyed) binding.handleUpgrade(request, socket, head);
    } catch (error) {
      rejectUpgrade(request, socket, this.#rejection(error));
    }
  }

  /** Ends all connections. Their clients reconnect. */
  async closeAll(): Promise<void> {
    await (await this.#binding)?.close();
  }

  /** Returns the client's IP address. @throws GatewayError SHUTTING_DOWN, FORBIDDEN */
  #admit(request: IncomingMessage, relayedFor: string | undefined): string {
    const { guard, lifecycle } = this.#options;
    if (relayedFor === undefined) guard.check(request);
    else lifecycle.check();
    const address = relayedFor ?? guard.callerOf(request);
    this.#addresses.set(request, address);
    return address;
  }

  #bind(): Promise<SocketIoBinding> {
    this.#binding ??= import("./gateway-host.ts").then(({ bindRooms }) =>
      bindRooms({ ...this.#options, addressOf: (first) => this.#addresses.get(first) ?? "" }),
    );
    return this.#binding;
  }

  #rejection(error: unknown) {
    return toGatewayError(error, () => this.#options.logger);
  }
}

function destroy(this: Socket): void {
  this.destroy();
}
