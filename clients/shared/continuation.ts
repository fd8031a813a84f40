import type { TurnEnding } from "#sdk/view";

/** The way in which work continues after a turn: in a turn that the agent starts, or in one that waits for a usage limit. */
export type Continuation = { readonly after: "background" } | { readonly after: "limit"; readonly turnId: string };

/** Returns how the work continues after the end of a turn; null if the work has ended, too. Pure. */
export function continuationOf(end: TurnEnding): Continuation | null {
  if (end.type === "turn_complete" && end.background !== undefined) return { after: "background" };
  const turnId = end.type === "turn_error" && end.pause?.reason === "usageLimit" ? end.pause.turnId : undefined;
  return turnId === undefined ? null : { after: "limit", turnId };
}
