import type { CheckpointCreated, CommitDelivered } from "../../../generated/gateway/types.ts";
import type { Storage } from "../../core/storage/storage.ts";
import type { CheckpointedSession } from "../git/checkpoints.ts";
import { upToDateQuery } from "../history/history.ts";

const FIRST = `SELECT json ->> '$.checkpoint' AS checkpoint FROM events WHERE type = 'checkpoint.created' ORDER BY seq LIMIT 1`;
const OPENING = `
  SELECT json ->> '$.moment' AS moment, json ->> '$.checkpoint' AS checkpoint FROM events
  WHERE type IN ('checkpoint.created', 'turn_started') ORDER BY seq LIMIT 2`;
const NEWEST = `SELECT json ->> '$.checkpoint' AS checkpoint FROM events WHERE type = 'checkpoint.created' ORDER BY seq DESC LIMIT 1`;
const TREES = `SELECT json ->> '$.checkpoint' AS checkpoint, json ->> '$.tree' AS tree FROM events WHERE type = 'checkpoint.created' ORDER BY seq`;
const COMMITTED = `SELECT json ->> '$.commit' AS id FROM events WHERE type = 'commit.created'`;
const DELIVERED = `SELECT json ->> '$.commit' AS id FROM events WHERE type = 'commit.delivered' AND json ->> '$.how' = ? ORDER BY seq DESC`;
/** Reads the log and not the conversation, which lacks rewound turns. */
const MARKS = `
  SELECT type, json ->> '$.turnId' AS turnId, json ->> '$.moment' AS moment, json ->> '$.checkpoint' AS checkpoint FROM events
  WHERE type = 'checkpoint.created'
    OR (type IN ('turn_started', 'turn_complete', 'turn_stopped', 'turn_error', 'checkpoint.failed') AND json ->> '$.turnId' = ?)
  ORDER BY seq`;

/** A checkpoint of the session, or the start, the end or a failed checkpoint of one turn. */
interface Mark {
  readonly type: string;
  readonly turnId: string | null;
  readonly moment: CheckpointCreated["moment"] | null;
  readonly checkpoint: string | null;
}

/** The checkpoints around a turn. */
export interface TurnCheckpoints {
  /** Null if the workspace had no checkpoint before the turn. */
  readonly before: string | null;
  /** Null if the turn is running, or no checkpoint has followed it. */
  readonly after: string | null;
  /** False if a checkpoint of the turn is missing, so that another one takes its place. */
  readonly isExact: boolean;
}

/** Reads the checkpoints and deliveries of sessions from their logs. */
export class CheckpointHistory {
  readonly #storage: Storage;

  constructor(storage: Storage) {
    this.#storage = storage;
  }

  async first(session: CheckpointedSession): Promise<string | null> {
    return (await this.#query<{ checkpoint: string }>(session, FIRST, []))[0]?.checkpoint ?? null;
  }

  /** Returns the checkpoint whose uncommitted files are a user's; null if there is none. A new clone has only those that it was given. */
  async beforeWork(session: CheckpointedSession): Promise<string | null> {
    const { source } = session.record;
    if (source !== null) return source.includeUncommitted ? this.first(session) : null;
    const [first, second] = await this.#query<Pick<Mark, "moment" | "checkpoint">>(session, OPENING, []);
    return first?.checkpoint ?? (second?.moment === "before_turn" ? second.checkpoint : null);
  }

  async newest(session: CheckpointedSession): Promise<string | null> {
    return (await this.#query<{ checkpoint: string }>(session, NEWEST, []))[0]?.checkpoint ?? null;
  }

  /** Whether the newest checkpoint has other working files than an earlier one. */
  async hasChangedSince(session: CheckpointedSession, id: string): Promise<boolean> {
    return (await this.outdated(session)).has(id);
  }

  /** Returns the checkpoints with other working files than the newest one. */
  async outdated(session: CheckpointedSession): Promise<Set<string>> {
    const rows = await this.#query<{ checkpoint: string; tree: string }>(session, TREES, []);
    return new Set(rows.filter(({ tree }) => tree !== rows.at(-1)?.tree).map(({ checkpoint }) => checkpoint));
  }

  /** Returns the commits that users have made. */
  async committed(session: CheckpointedSession): Promise<string[]> {
    return (await this.#query<{ id: string }>(session, COMMITTED, [])).map(({ id }) => id);
  }

  /** Returns the commits that were delivered in one way, newest first. */
  async delivered(session: CheckpointedSession, how: CommitDelivered["how"]): Promise<string[]> {
    return (await this.#query<{ id: string }>(session, DELIVERED, [how])).map(({ id }) => id);
  }

  /** Returns null if no such turn has started. */
  async ofTurn(session: CheckpointedSession, turnId: string): Promise<TurnCheckpoints | null> {
    return checkpointsOfTurn(await this.#query<Mark>(session, MARKS, [turnId]), turnId);
  }

  async #query<Row>({ record: { id: sessionId }, log }: CheckpointedSession, sql: string, params: string[]): Promise<Row[]> {
    if (log.lastSeq === 0) return [];
    await log.whenPersisted();
    const query = await upToDateQuery(this.#storage, sessionId);
    return query<Row>(sql, params);
  }
}

function checkpointsOfTurn(marks: readonly Mark[], turnId: string): TurnCheckpoints | null {
  const start = marks.findIndex(({ type }) => type === "turn_started");
  if (start === -1) return null;
  const end = marks.findIndex(({ type }) => type !== "turn_started" && type.startsWith("turn_"));
  const own = (moment: Mark["moment"]) => marks.find((mark) => mark.turnId === turnId && mark.moment === moment);
  const isCheckpoint = ({ checkpoint }: Mark) => checkpoint !== null;
  const before = own("before_turn") ?? marks.slice(0, start).findLast(isCheckpoint);
  const after = own("after_turn") ?? (end === -1 ? undefined : marks.slice(end).find(isCheckpoint));
  const isExact = !marks.some(({ type }) => type === "checkpoint.failed") && (end === -1 || own("after_turn") !== undefined);
  return { before: before?.checkpoint ?? null, after: after?.checkpoint ?? null, isExact };
}
