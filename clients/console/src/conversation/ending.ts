import { failureOf, type TurnEnding } from "#sdk/view";
import { continuationOf } from "../../../shared/continuation.ts";

const ENDINGS = {
  end_turn: "Done",
  max_tokens: "Ended at the token limit",
  max_turn_requests: "Ended at the limit of model requests",
  refusal: "The agent declined to continue",
};

/** Describes in a few words how a turn has ended; null if it has failed. Pure. */
export function endingOf(end: TurnEnding): string | null {
  const after = continuationOf(end)?.after;
  if (after === "limit") return "Paused at a usage limit";
  if (end.type === "turn_error" || failureOf(end) !== null) return null;
  if (end.type === "turn_stopped") return "Stopped";
  return after === "background" && end.stopReason === "end_turn" ? "Continues after background work" : ENDINGS[end.stopReason];
}
