import type { RpcMessage, RpcRequest } from "./json-rpc.ts";

/** Decides which gateway of a cluster handles the messages of a connection. Messages begin in the order in which they have arrived. */
export interface AcpRouting {
  /** Prefix for the IDs of requests to the client, so that its responses find this gateway. Null for plain numbers. */
  readonly idPrefix: string | null;
  /** IDs of the sessions that the client has opened, or is opening, on other gateways. */
  readonly sessionsElsewhere: ReadonlySet<string>;
  /**
   * Handles a request.
   *
   * @param here handles it on this gateway; may throw `OwnedElsewhereError`
   * @returns the result of `here`; null if another gateway responds
   */
  call(request: RpcRequest, here: () => Promise<string>): Promise<string | null>;
  /** Handles a notification or response. Never rejects. */
  pass(message: Extract<RpcMessage, { kind: "notification" | "response" }>, here: () => Promise<void>): Promise<void>;
  /** Called when a session that was open on this gateway was deleted. */
  sessionDeleted(sessionId: string): void;
  /** Leaves the sessions on other gateways. Their turns continue. */
  leaveAll(): void;
}
