import type { IncomingMessage, ServerResponse } from "node:http";
import type { Socket as TcpSocket } from "node:net";
import type { Socket } from "socket.io";

/** Serves the clients that other gateways pass on. These have checked the origin, and name the client's IP address. */
export interface RelayedClients {
  request(request: IncomingMessage, response: ServerResponse, address: string): void;
  upgrade(request: IncomingMessage, socket: TcpSocket, head: Buffer, address: string): void;
}

/** The other gateways of a cluster, as `/socket.io` uses them. */
export interface SocketIoPeers {
  serve(clients: RelayedClients): void;
  /** Returns an ID for a connection, by which other gateways find this one. */
  newConnectionId(): string;
  /** See `Gateways.sync`. */
  sync(): Promise<void>;
  /** Passes a request to the gateway that has its connection. Returns false if no other one has. */
  forwardRequest(request: IncomingMessage, response: ServerResponse, address: string): Promise<boolean>;
  forwardUpgrade(request: IncomingMessage, socket: TcpSocket, head: Buffer, address: string): Promise<boolean>;
  /**
   * Returns the result of a function, or connects the client to the gateway that its `OwnedElsewhereError` names.
   *
   * @throws ConnectionTaken
   * @throws GatewayError OWNER_UNAVAILABLE
   */
  atOwner<Result>(socket: Socket, address: string, here: () => Promise<Result>): Promise<Result>;
}
