import { type BackgroundSessions, nullIfDeleted, type SessionSummary } from "../../../sessions/owners/background-sessions.ts";
import type { RequestPost } from "../../integrations/conversations/post.ts";
import { type AskedRequest, requestPost } from "../../integrations/conversations/request-post.ts";

/** A question or permission request that waits. */
export interface OpenRequest {
  readonly session: SessionSummary;
  readonly request: AskedRequest;
  readonly post: RequestPost;
}

/** Returns a request of an agent; null if it was answered, or if its session was deleted. */
export async function findRequest(
  sessions: Pick<BackgroundSessions, "summary">,
  tenantId: string,
  sessionId: string,
  requestId: string,
): Promise<OpenRequest | null> {
  const session = await sessions.summary({ tenantId, sessionId }).catch(nullIfDeleted);
  const request = session?.requests.find((open) => open.requestId === requestId);
  return session === null || request === undefined ? null : { session, request, post: requestPost(request) };
}
