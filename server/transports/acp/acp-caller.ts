import type { Membership } from "../../core/request/membership.ts";
import type { AcpConnection } from "./acp-connection.ts";

/** The caller of a method. Stays the same during a call, even if the connection is closed or authenticates as another user. */
export interface AcpCaller {
  readonly client: AcpConnection;
  readonly member: Membership;
}
