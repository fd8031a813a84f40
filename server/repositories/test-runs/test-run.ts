import type { TestRunCause } from "../../../generated/gateway/types.ts";
import type { SessionRecord } from "../../sessions/session-record.ts";

/** A checkpoint in the store of a session. */
export interface StoredCheckpoint {
  readonly sessionId: string;
  readonly checkpoint: string;
  /** Another tree of that store, which replaces the checkpoint's files. */
  readonly tree?: string;
}

export interface TestFile {
  readonly path: string;
  readonly source: string;
  /** As in a git tree. */
  readonly mode: string;
}

export interface TestRunRequest {
  readonly tenantId: string;
  /** Only runs of one group share set-ups. Use the ID of the comparison or review. */
  readonly group: string;
  /** The session whose repository and sandbox rules apply. Any gateway may own it. */
  readonly session: Readonly<SessionRecord>;
  readonly code: StoredCheckpoint;
  readonly tests: StoredCheckpoint;
  /** A file that is added to the tests. */
  readonly added?: TestFile | undefined;
  /** Whether only `added` runs, if the runner of the command is known. */
  readonly prefersAlone?: boolean | undefined;
  /** Null for the default patterns. */
  readonly testPaths: readonly string[] | null;
  readonly setupCommand: string | null;
  readonly command: string;
  /** Set if `command` is the fix command. The result then has the files that it has written. */
  readonly isFix?: true;
  /** Limit of the test command; null for the default. The set-up command has its own. */
  readonly timeLimitMs: number | null;
  readonly signal: AbortSignal;
}

export interface TestRunResult {
  readonly status: "passed" | "failed" | "timed_out" | "error" | "cancelled";
  /** Set if the status is `error`. */
  readonly cause?: TestRunCause;
  /** Set if the command was narrowed to the added file. */
  readonly isAlone?: true;
  readonly exitCode?: number;
  /** Time of the test command alone. */
  readonly durationMs?: number;
  readonly message?: string;
  /** Output of the test command, or of the set-up command if that has failed. Of a long one, the start and the end. */
  readonly output: string;
  readonly outputTruncated?: true;
  /** The tree after a fix command that has succeeded, and a pack with its new objects in Base64. */
  readonly written?: { readonly tree: string; readonly pack: string };
}
