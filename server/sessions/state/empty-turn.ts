import type { AgentNotice, DurableEvent } from "../../../generated/gateway/types.ts";
import { slashCommandOf } from "../../agents/acp/prompt-content.ts";
import { safeMessage } from "../../core/security/error-message.ts";
import type { AcceptedTurn } from "../../core/storage/accepted-turn.ts";

/** Types of the events, apart from text, that show that the agent has acted on a prompt. */
export const ACTIONS: readonly DurableEvent["type"][] = [
  "tool_call_start",
  "tool_call",
  "terminal.stream",
  "subagent.text",
  "plan.updated",
  "question_requested",
  "permission_requested",
  "file_changed",
  "files_skipped",
];

/** Claude Code repeats the prompt, with all of its context, after the reason of a hook that has rejected it. */
const REPEATED_PROMPT = "\n\nOriginal prompt: ";

/** The part of a running turn, apart from its text, that decides whether it is empty. */
export interface TurnActions {
  readonly hasActed?: boolean;
  readonly lastNotice?: Pick<AgentNotice, "title" | "description">;
}

/** Returns the `emptyReason` of a turn that its agent has ended normally; undefined if it is not empty. Pure. */
export function emptyReasonOf({
  turn,
  text,
  hasActed,
  lastNotice,
}: TurnActions & { turn: AcceptedTurn; text: string }): string | undefined {
  if (hasActed || /\S/.test(text) || turn.startedBy === "agent" || slashCommandOf(turn.text) !== undefined) return undefined;
  const reason = "The agent ended the turn without an answer, and changed nothing.";
  if (lastNotice === undefined) return reason;
  const { title } = lastNotice;
  const description = lastNotice.description?.split(REPEATED_PROMPT)[0];
  return safeMessage(`${reason} Last notice: ${description === undefined ? title : `${title.replace(/[.:]$/, "")}: ${description}`}`);
}
