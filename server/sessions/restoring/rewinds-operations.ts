import type * as rest from "../../../generated/gateway/operations.ts";
import type { SessionCall } from "../../sessions/session-call.ts";

export class RewindsOperations implements rest.SessionRewindsOperations<SessionCall> {
  async preview(): Promise<never> {
    throw new Error("SEAM");
  }
}
