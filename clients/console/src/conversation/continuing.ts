import { signal } from "@preact/signals";

/** The first text of the summary in the dialog for a new conversation; null while that is closed. */
export const clearing = signal<string | null>(null);

/** `seq` of the event at which the dialog for a fork would fork the session; null while that is closed. */
export const forking = signal<number | null>(null);
