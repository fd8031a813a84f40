import type * as rest from "../../../../generated/gateway/operations.ts";
import type { SessionCall } from "../../../sessions/session-call.ts";

export class FoldersOperations implements rest.FoldersOperations<SessionCall> {
  async list(): Promise<never> {
    throw new Error("SEAM");
  }
}
