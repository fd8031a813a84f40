import { signal } from "@preact/signals";

/** A message for screen readers. */
export interface Announcement {
  /** Distinguishes a message from an earlier one with the same text, which would otherwise not be read again. */
  readonly id: number;
  readonly message: string;
}

/** Number of messages that stay on the page until a screen reader has read them. */
const KEPT = 5;

/** The latest messages for screen readers, the newest last. */
export const announcements = signal<readonly Announcement[]>([]);

/** Makes a screen reader announce a text once it has finished its sentence. */
export function announce(message: string): void {
  const { value } = announcements;
  announcements.value = [...value, { id: (value.at(-1)?.id ?? 0) + 1, message }].slice(-KEPT);
}
