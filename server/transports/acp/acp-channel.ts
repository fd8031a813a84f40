import type { RpcRequest } from "./json-rpc.ts";

/** Subject of a message, for transports with a separate stream per session. */
export interface MessageRoute {
  /** The method that is called or answered. */
  readonly method: string;
  /** The session that the message concerns, if any. */
  readonly sessionId: string | null;
  /** The request that the message answers, if any. */
  readonly answers?: RpcRequest;
}

/** Connection to a client, independent of the transport. */
export interface AcpChannel {
  /** IP address of the client, for limiting failed authentication attempts. */
  readonly address: string;
  readonly isOpen: boolean;
  /** Sends a message. Closes the channel if the client reads too slowly. */
  send(json: string, route: MessageRoute): void;
  /** Resolves when the client has read most of the sent data or has disconnected. */
  drained(): Promise<void>;
  /** Stops reading messages until `resume`, because too many calls are open. */
  pause(): void;
  resume(): void;
  /** Closes the channel with a code and a reason for the client. */
  close(code: number, reason: string): void;
}
