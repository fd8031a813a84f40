import type * as rest from "../../../generated/gateway/operations.ts";
import type { SessionCall } from "../../sessions/session-call.ts";

export class ChangesOperations implements rest.SessionChangesOperations<SessionCall> {
  async list(): Promise<never> {
    throw new Error("SEAM");
  }

  async diff(): Promise<never> {
    throw new Error("SEAM");
  }

  async patch(): Promise<never> {
    throw new Error("SEAM");
  }
}
