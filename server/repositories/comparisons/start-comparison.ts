import { randomUUID } from "node:crypto";
import type { NewAttempt, NewComparison } from "../../../generated/gateway/types.ts";
import { GatewayError, invalidField } from "../../core/request/gateway-error.ts";
import { requesterOf } from "../../sessions/api/background/member-call.ts";
import type { SessionCall } from "../../sessions/session-call.ts";
import { promptTitle } from "../../sessions/session-naming.ts";
import type { TestSettings } from "../test-runs/test-settings.ts";
import type { ComparisonParts } from "./comparison-parts.ts";
import type { StoredAttempt, StoredComparison } from "./stored-comparison.ts";

/** Rejects a request for which a fork or its turn would be rejected, before anything is created. @throws GatewayError */
export async function checkNewComparison(
  { sessions: { forker, approvers }, uploads }: ComparisonParts,
  call: SessionCall,
  body: NewComparison,
): Promise<void> {
  const { membership, session } = call;
  const { tenantId, userId } = membership;
  session.assertChangeable();
  const last = session.log.committedSeq;
  if ((body.seq ?? 0) > last) throw invalidField("/seq", `must not exceed ${last}, the last event of the session`);
  for (const { agentType, settings } of body.attempts) await forker.check(call, { agentType, ...(settings && { settings }) });
  if (body.permissions === "allow") await approvers.admit({ tenantId, userId, creator: userId, action: "approve requests" });
  for (const attachment of body.attachments ?? []) {
    if ("data" in attachment || (await uploads.find(tenantId, attachment.fileId, { userId, upTo: "none" })) !== null) continue;
    throw new GatewayError("FILE_NOT_FOUND", `There is no uploaded file with the ID ${attachment.fileId}.`);
  }
}

/** Returns a comparison whose attempts have not begun. */
export function newComparison(
  { session, membership }: SessionCall,
  body: NewComparison,
  settings: TestSettings,
  now: number,
): StoredComparison {
  const { text, seq = null, permissions = "ask" } = body;
  const { id: sessionId, name, source } = session.record;
  const attempts = body.attempts.map(
    (attempt, index): StoredAttempt => ({
      index,
      sessionId: randomUUID(),
      name: attemptName(attempt, body.attempts),
      agentType: attempt.agentType,
      ...(attempt.settings && { settings: attempt.settings }),
      state: "starting",
      fork: "planned",
      step: { round: 1, kind: "task", requester: requesterOf(membership) },
      snapshot: null,
    }),
  );
  return {
    id: randomUUID(),
    sessionId,
    state: "running",
    task: { name: promptTitle(text) ?? name, text, permissions, ...(source && { repositoryId: source.repositoryId }) },
    progress: { round: 1, seq, settings, base: null, attempts, runs: [], isStopped: false, keptSessionId: null },
    createdBy: membership.userId,
    createdAt: now,
    updatedAt: now,
    version: 1,
  };
}

/** Returns the name of an attempt. By default it is that of its agent, with a number if the agent occurs several times. Pure. */
function attemptName(attempt: NewAttempt, all: readonly NewAttempt[]): string {
  const alike = all.filter(({ name, agentType }) => (name ?? agentType) === attempt.agentType);
  return attempt.name ?? (alike.length === 1 ? attempt.agentType : `${attempt.agentType} ${alike.indexOf(attempt) + 1}`);
}
