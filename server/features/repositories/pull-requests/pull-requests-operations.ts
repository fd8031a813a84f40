import type * as rest from "../../../../generated/gateway/operations.ts";
import type { SessionCall } from "../../../sessions/session-call.ts";

export class PullRequestsOperations implements rest.SessionPullRequestsOperations<SessionCall> {
  async push(): Promise<never> {
    throw new Error("SEAM");
  }

  async read(): Promise<never> {
    throw new Error("SEAM");
  }

  async propose(): Promise<never> {
    throw new Error("SEAM");
  }
}
