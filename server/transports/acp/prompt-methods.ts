import type { CancelNotification, PromptRequest, PromptResponse } from "@agentclientprotocol/sdk";
import type { AcpPromptResultMeta } from "../../../generated/gateway/types.ts";
import { canonicalId } from "../../core/request/authorize.ts";
import { GatewayError } from "../../core/request/gateway-error.ts";
import { sessionArchived } from "../../sessions/errors.ts";
import type { TurnEnd } from "../../sessions/history/history.ts";
import type { AcpCaller, AcpConnection } from "./acp-connection.ts";
import type { AcpSession } from "./acp-session.ts";
import { readClear } from "./mapping/clear-command.ts";
import { toTurnPrompt } from "./mapping/prompt.ts";
import { promptMeta } from "./meta.ts";
import type { SessionMethods } from "./session-methods.ts";

/** Runs and cancels turns in the open sessions of a client. */
export class PromptMethods {
  readonly #sessions: SessionMethods;

  constructor(sessions: SessionMethods) {
    this.#sessions = sessions;
  }

  /**
   * Runs a turn. Resolves when it has ended and all its updates were sent. `/clear` starts a new conversation instead.
   *
   * @param cancelled aborted when the client cancels the call
   * @throws GatewayError like `run_turn`; if the turn fails, with its error code
   */
  async prompt({ sessionId, prompt, _meta }: PromptRequest, caller: AcpCaller, cancelled: AbortSignal): Promise<PromptResponse> {
    caller.client.countSessionCall();
    // Find an open session synchronously, so that a cancellation that follows immediately finds the prompt.
    const view = openIn(caller.client, sessionId) ?? (await this.#reject(caller, sessionId));
    const { session } = view;
    if (session.record.archived) {
      throw sessionArchived(session.record.id);
    }
    const input = { ...toTurnPrompt(prompt, view.cwd), ...promptMeta(_meta) };
    const conversation = readClear(input.text);
    if (conversation !== null) {
      await this.#sessions.clear(conversation, view, caller);
      return { stopReason: "end_turn" };
    }
    view.sendNotices();
    const naming = this.#sessions.nameAfter(input.text, session, caller);
    // The client gets the new name before any output of the turn.
    const { end, duplicate } = await view.prompts.run(input, cancelled, naming);
    await naming;
    const meta: AcpPromptResultMeta = {
      turnId: end.turnId,
      ...(end.type === "turn_error" ? {} : { usage: end.usage }),
      ...(duplicate ? { duplicate } : {}),
    };
    return { stopReason: stopReasonOf(end), _meta: { ...meta } };
  }

  /** Cancels the running turn of an open session. */
  async cancel({ sessionId }: CancelNotification, { client }: AcpCaller): Promise<void> {
    await openIn(client, sessionId)?.prompts.cancelAll();
  }

  /** @throws GatewayError SESSION_NOT_FOUND; INVALID_STATE if the session exists, but the client has not opened it */
  async #reject(caller: AcpCaller, sessionId: string): Promise<never> {
    await this.#sessions.find(caller, sessionId);
    throw new GatewayError("INVALID_STATE", "The session is not open on this connection. Load or resume it first.", { sessionId });
  }
}

function openIn({ sessions }: AcpConnection, sessionId: string): AcpSession | undefined {
  return sessions.get(canonicalId(sessionId));
}

/** @throws GatewayError if the turn has failed, with its error code */
function stopReasonOf(end: TurnEnd): PromptResponse["stopReason"] {
  if (end.type === "turn_error") throw new GatewayError(end.code, end.message, { sessionId: end.sessionId });
  return end.type === "turn_stopped" ? "cancelled" : end.stopReason;
}
