import type { Entry, Membership } from "../raft/entry.ts";
import { EncodedCommand } from "../store/command.ts";

/** Stored values of the kinds of entries. */
export const KIND = { noop: 0, command: 1, membership: 2 } as const;

/** Returns the text that is stored for an entry. */
export function encodePayload(entry: Entry): string {
  switch (entry.kind) {
    case "noop":
      return "";
    case "command":
      return (entry.payload as EncodedCommand).text;
    case "membership":
      return JSON.stringify(entry.payload);
  }
}

/** Creates an entry from its stored kind and text. */
export function decodeEntry(index: number, term: number, kind: number, text: string): Entry {
  if (kind === KIND.command) return { index, term, kind: "command", payload: EncodedCommand.stored(text) };
  if (kind === KIND.membership) return { index, term, kind: "membership", payload: JSON.parse(text) as Membership };
  return { index, term, kind: "noop", payload: null };
}
