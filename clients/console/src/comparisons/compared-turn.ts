import { signal } from "@preact/signals";
import type { TurnEnding } from "#sdk/view";

/** End of the turn for which the dialog of a new comparison is open; null if it is closed. */
export const comparedTurn = signal<TurnEnding | null>(null);
