/** A JSON value. */
export type Json = null | boolean | number | string | readonly Json[] | { readonly [name: string]: Json };

/**
 * A time in nanoseconds. All times of a history come from one clock. If one operation ends in the nanosecond in which another
 * starts, they count as concurrent, even within one process. A simulator whose clock stands still between events uses a counter
 * instead.
 */
export type Instant = number | bigint;

/** The operation failed because of its `cas`. `currentVersion` is 0 if no entry exists. */
export interface Conflict {
  readonly error: "CAS_CONFLICT";
  readonly currentVersion: number;
}

/** The entry does not exist. */
export interface NotFound {
  readonly error: "NOT_FOUND";
}

/**
 * The operation failed for another reason, such as `READ_ONLY`. This asserts that it has no effect, now or later. If that is not
 * certain (timeout, lost connection), use "unknown".
 */
export interface Rejected {
  readonly error: string;
}

export interface Written {
  readonly version: number;
}

export interface Deleted {
  readonly deleted: boolean;
  /** Version of the tombstone. Ignored if nothing was deleted. */
  readonly version?: number;
}

export interface Item {
  readonly key: string;
  readonly value: Json;
  readonly version: number;
}

/** An operation of a batch. */
export type Write = { readonly namespace: string; readonly key: string; readonly cas?: number } & (
  | { readonly op: "set"; readonly value: Json }
  | { readonly op: "delete" }
  | { readonly op: "check" }
);

interface Recorded<Op extends string, Args, Result> {
  readonly process: number;
  readonly op: Op;
  readonly namespace: string;
  /** Empty for `batch` and `list`. */
  readonly key: string;
  readonly args: Args;
  /** "unknown" if it may take effect at any time after its start, even after its end, or never. */
  readonly result: Result | Rejected | "unknown";
  readonly start: Instant;
  /** Null if no response arrived before the end of the history. */
  readonly end: Instant | null;
}

/** Arguments of reads. Reads with `local` consistency are ignored because they guarantee nothing. */
interface ReadArgs {
  readonly consistency?: "local" | "linearizable";
}

/** An operation of a client and its result. */
export type Operation =
  | Recorded<"get", ReadArgs, { readonly value: Json; readonly version: number } | NotFound>
  | Recorded<"set", { readonly value: Json; readonly cas?: number }, Written | Conflict>
  | Recorded<"delete", { readonly cas?: number }, Deleted | Conflict>
  /** The store removed an expired entry. Starts at `expiresAt`, from which on the entry must not be visible. */
  | Recorded<"expire", object, Written>
  /** One result per operation, in order. Results of checks are ignored. */
  | Recorded<"batch", { readonly operations: readonly Write[] }, { readonly results: readonly Partial<Deleted>[] } | Conflict>
  /** The first page of a namespace. `more` means that there are further entries. */
  | Recorded<"list", ReadArgs & { readonly prefix?: string }, { readonly items: readonly Item[]; readonly more?: boolean }>;

export interface LinearizabilityResult {
  /** "undecided" if time or memory ran out. */
  readonly verdict: "linearizable" | "not linearizable" | "undecided";
  /** Explanation if not linearizable or undecided. Several lines. */
  readonly detail?: string;
}

/** A file that is not a valid history. The message says where and why. */
export class BadHistory extends Error {
  override readonly name = "BadHistory";

  static at(line: number, why: string): BadHistory {
    return new BadHistory(`Line ${line}: ${why}`);
  }
}
