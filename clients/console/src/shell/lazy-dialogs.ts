import { signal } from "@preact/signals";

/** The components of the dialogs. Null until they are loaded, which the first page does not wait for. */
export const dialogs = signal<typeof import("./dialogs.tsx") | null>(null);

/** Loads the dialogs, unless they are. */
export async function loadDialogs(): Promise<void> {
  dialogs.value ??= await import("./dialogs.tsx");
}
