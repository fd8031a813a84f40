import type { AuditEntry, JournalData, JournalEntry } from "../generated/types.ts";
import { followStream } from "./event-stream.ts";
import type { RequestOptions, Route } from "./rest-caller.ts";
import type { RestTransport } from "./rest-transport.ts";

/** An entry of the journal, with the data of its type. Newer gateways also send types that are not listed. */
export type JournalItem = {
  [Type in keyof JournalData]: Omit<JournalEntry, "type" | "data"> & {
    readonly type: Type;
    readonly data: JournalData[Type] & Record<string, unknown>;
  };
}[keyof JournalData];

/** An entry of the audit, with the data of its type. */
export type AuditItem = JournalItem & Omit<AuditEntry, keyof JournalEntry>;

export interface FollowJournalInput {
  /**
   * The last entry that you have, or only its `sequence`; 0 starts with the oldest entry. By default, only new entries follow. With the
   * entry, or its `sequence` and `id`, the gateway notices if the journal was restored from a backup since.
   */
  readonly after?: number | Pick<JournalEntry, "sequence" | "id">;
  /** Prefixes of entry types, separated by commas, for example `session.,turn.failed`. */
  readonly type?: string;
  /** Path of a resource, for example `sessions/{sessionId}`. */
  readonly subject?: string;
  /** Originator of the entries, for example `user:{userId}`. */
  readonly actor?: string;
}

export interface FollowAuditInput extends FollowJournalInput {
  /** Words that each entry has to contain, in itself or in the names of its originator and resource. */
  readonly search?: string;
  /** If true, each entry has a `diff`. */
  readonly diff?: boolean;
}

/** Follows the journal or the audit over server-sent events, including across reconnects. See `RestClient.followJournal`. */
export async function* followEntries<Item extends JournalItem>(
  transport: RestTransport,
  route: Route,
  { after, ...filter }: FollowAuditInput,
  { signal }: RequestOptions,
): AsyncGenerator<Item, void, void> {
  let position = typeof after === "object" ? `${after.sequence}:${after.id}` : after?.toString();
  const stream = followStream<Item>(transport, route, {
    input: () => ({ ...filter, ...(position === undefined ? {} : { lastEventId: position }) }),
    compare: ({ sequence }) => (sequence > sequenceOf(position) ? "next" : "known"),
    onReached: (id) => {
      if (sequenceOf(id) >= sequenceOf(position)) position = id;
    },
    signal,
  });
  for await (const entry of stream) {
    position = `${entry.sequence}:${entry.id}`;
    yield entry;
  }
}

function sequenceOf(position: string | undefined): number {
  return Number(position?.split(":")[0] ?? 0);
}
