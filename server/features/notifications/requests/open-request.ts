import { type BackgroundSessions, nullIfDeleted, type SessionSummary } from "../../../sessions/api/background/background-sessions.ts";
import type { Choice, RequestPost } from "../../integrations/conversations/post.ts";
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

/** An answer that people can give without opening the session. */
export interface OfferedChoice {
  readonly label: string;
  /** Index of the choice in the request. */
  readonly value: string;
}

/**
 * Returns the answers to a request that can be given without seeing all of it: each of those to a question, and the rejections of a
 * permission. Nobody grants a permission without having seen the whole command. Pure.
 */
export function offeredChoices({ choices }: Pick<RequestPost, "choices">): OfferedChoice[] {
  return choices.flatMap((choice, index) => (isOffered(choice) ? [{ label: choice.label, value: String(index) }] : []));
}

/** Returns an offered choice by its value; null if it is not offered. Pure. */
export function findOfferedChoice({ choices }: Pick<RequestPost, "choices">, value: string): Choice | null {
  const choice = /^\d{1,4}$/.test(value) ? choices[Number(value)] : undefined;
  return choice !== undefined && isOffered(choice) ? choice : null;
}

function isOffered({ effect }: Choice): boolean {
  return effect !== "allow";
}
