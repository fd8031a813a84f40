import type { RewindPreview, TurnStarted } from "../../../generated/gateway/types.ts";
import { ATTACHMENTS_FOLDER } from "../../agents/runtime/store-attachment.ts";
import { GatewayError } from "../../core/request/gateway-error.ts";
import type { Storage } from "../../core/storage/storage.ts";
import { noResponse } from "../../core/storage/stored-response.ts";
import { upToDateQuery } from "../../sessions/history/history.ts";
import { hasForeignPrompts } from "../../sessions/history/prompts.ts";
import type { RewindService } from "../../sessions/restoring/rewind-service.ts";
import { stopTurn } from "../../sessions/runtime/stop-turns.ts";
import type { SessionCall } from "../../sessions/session-call.ts";
import { looksEnded } from "./run-plan.ts";

/**
 * Rewinds a prompt that is edited or regenerated. Without a confirmation it only undoes what the user has removed from their chat.
 *
 * @throws GatewayError CONFLICT, TURN_IN_PROGRESS
 */
export async function rewindPrompt(
  { rewinds, storage }: { rewinds: RewindService; storage: Storage },
  { turnId, seq }: TurnStarted,
  confirm: boolean,
  call: SessionCall,
): Promise<void> {
  const { session } = call;
  const { userId } = call.membership;
  const sessionId = session.record.id;
  const { active, queue } = session.state;
  if (active?.turn.userId === userId && queue.length === 0 && looksEnded(session)) {
    await Promise.all([session.nextAnswer(), stopTurn(session, active.turn.turnId, userId)]);
    await session.log.whenPersisted();
  }
  if (!confirm) {
    if (undoesWork(await rewinds.preview(turnId, call))) throw unconfirmed("changes of files or commits", sessionId);
    if (session.hadProcesses) throw unconfirmed("work in terminals", sessionId);
    const query = await upToDateQuery(storage, sessionId);
    if (await hasForeignPrompts(query, seq, userId)) throw unconfirmed("prompts of other members or clients", sessionId);
  }
  await rewinds.rewind({ type: "rewind_session", sessionId, turnId, confirm }, call, noResponse);
}

/** The copies of attachments do not count. */
function undoesWork({ deleted, restored, commits, branch }: RewindPreview): boolean {
  const copies = deleted.paths.filter((path) => path.startsWith(`${ATTACHMENTS_FOLDER}/`));
  return deleted.count > copies.length || restored.count > 0 || commits.length > 0 || branch !== undefined;
}

function unconfirmed(lost: string, sessionId: string): GatewayError {
  const message = `Replacing this message would undo ${lost}. Reload and send a new message, or set forwardedProps.confirmRewind.`;
  return new GatewayError("CONFLICT", message, { sessionId });
}
