import { v5 as uuidv5 } from "uuid";
import type { TurnOutcome } from "../../agents/runtime/turn-outcome.ts";
import { type StepBuilder, SYSTEM_USER } from "./session-state.ts";

/** Namespace of the IDs of the turns that `abandonBackground` records. */
const NAMESPACE = "6f1d3c0e-5b7a-4c8e-9d21-7a4e8b3f5c60";

/**
 * Forgets the background work of an agent that ends. If the last turn has ended with such work, records a further turn with `outcome`,
 * because the next end of a turn is what everybody waits for.
 */
export function abandonBackground(builder: StepBuilder, outcome: TurnOutcome, stoppedBy: string = SYSTEM_USER): void {
  const { awaited, background } = builder.state;
  if (background.length > 0) builder.set({ background: [] });
  if (awaited === null) return;
  builder.begin({ turnId: uuidv5(awaited, NAMESPACE), text: "", userId: SYSTEM_USER, position: 0, startedBy: "agent" }, 0);
  if (stoppedBy !== SYSTEM_USER) builder.setActive({ stoppedBy });
  builder.end(outcome);
}
