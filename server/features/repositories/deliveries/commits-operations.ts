import type * as rest from "../../../../generated/gateway/operations.ts";
import type { SessionCall } from "../../../sessions/session-call.ts";

export class CommitsOperations implements rest.SessionCommitsOperations<SessionCall> {
  async create(): Promise<never> {
    throw new Error("SEAM");
  }

  async deliver(): Promise<never> {
    throw new Error("SEAM");
  }
}
