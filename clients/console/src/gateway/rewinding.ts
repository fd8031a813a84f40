import { signal } from "@preact/signals";
import type { TurnView } from "#sdk/view";

/** The turn whose rewind waits for the person's confirmation; null if there is none. */
export const rewinding = signal<TurnView | null>(null);
