import type { Membership } from "../../core/request/membership.ts";
import type { AcpChannel } from "./acp-channel.ts";
import type { AcpRouting } from "./acp-routing.ts";
import type { ClientRequests } from "./client-requests.ts";

/** An ACP client as its open sessions use it. */
export interface AcpClient {
  readonly channel: AcpChannel;
  readonly requests: ClientRequests;
  /** Null if the gateway is alone. */
  readonly routing: AcpRouting | null;
  /** Open sessions by ID. */
  readonly sessions: Map<string, unknown>;
  /** Whether the connection is open and still belongs to a member. That may have changed since the member's call arrived. */
  belongsTo(member: Membership): boolean;
  /** Whether the client has a capability, given by its path in `clientCapabilities`. */
  offers(...path: readonly string[]): boolean;
  /** Sends a `session/update`. */
  update(sessionId: string, update: object): void;
}
