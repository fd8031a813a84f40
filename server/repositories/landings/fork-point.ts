/* Finds the files that two sessions have in common. The log of a fork begins with a copy of that of its original. */
import { isDeepStrictEqual } from "node:util";
import type { Storage } from "../../core/storage/storage.ts";
import type { SessionRuntime } from "../../sessions/runtime/session-runtime.ts";
import { queryLog } from "./repair-history.ts";

// @reads events: only the logs show the checkpoints that two sessions share.
const STATES = `
  SELECT seq, type, json ->> '$.ts' AS ts, json ->> '$.checkpoint' AS checkpoint, json ->> '$.afterSeq' AS afterSeq FROM events
  WHERE type IN ('checkpoint.created', 'session_rewound', 'changes.discarded', 'file_restored') ORDER BY seq`;

/** An event that records the files of a session, or returns to earlier ones. */
export interface LoggedState {
  readonly seq: number;
  readonly type: string;
  readonly ts: number;
  readonly checkpoint: string | null;
  /** Set for a rewind. */
  readonly afterSeq: number | null;
}

export function readStates(storage: Storage, session: SessionRuntime): Promise<LoggedState[]> {
  return queryLog(storage, session, STATES);
}

/**
 * Returns the last checkpoint of both logs; undefined if there is none, or if a session may have given up its files. Pure.
 *
 * @param approved the checkpoint that the other session has landed. One from before the fork lacks the shared work.
 */
export function forkPoint(own: readonly LoggedState[], other: readonly LoggedState[], approved: string): LoggedState | undefined {
  let index = -1;
  while (index + 1 < own.length && isDeepStrictEqual(own[index + 1], other[index + 1])) index++;
  const point = own[index];
  if (point?.type !== "checkpoint.created" || other.findIndex(({ checkpoint }) => checkpoint === approved) < index) return undefined;
  const keepsFiles = ({ type, afterSeq }: LoggedState) => type === "checkpoint.created" || (afterSeq ?? 0) >= point.seq;
  return [...own.slice(index), ...other.slice(index)].every(keepsFiles) ? point : undefined;
}
