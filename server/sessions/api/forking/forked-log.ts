import type { DurableEventBody } from "../../../../generated/gateway/serializers.ts";
import type { DurableEvent, FileChanged, FileRestored, FileSaved, FilesLost } from "../../../../generated/gateway/types.ts";
import {
  addEvent,
  type CountedEvent,
  EMPTY_TOTALS,
  isCounted,
  type SessionTotals,
} from "../../../core/storage/projections/session-totals.ts";
import type { Storage } from "../../../core/storage/storage.ts";
import { addLoggedEvent, type Choices, NO_CHOICES } from "../../agent/settings/chosen-settings.ts";
import { absentPaths } from "../../git/checkpoint.ts";
import { upToDateQuery } from "../../history/history.ts";
import { type ReadTurn, trackTurn } from "../../state/open-turn.ts";

/** Finds the two events with which `forkSettingsEvents` changes the agent. */
const AGENT_CHANGE = `
  SELECT reset.seq FROM events AS reset JOIN events AS next ON next.seq = reset.seq + 1
  WHERE reset.seq > ? AND reset.type = 'settings.updated' AND reset.json ->> 'isReset' AND reset.json ->> 'modes' IS NULL
    AND next.type = 'commands.updated'
  LIMIT 1`;

const FIRST_CHECKPOINT = `
  SELECT json ->> '$.checkpoint' AS id, json ->> '$.moment' AS moment FROM events
  WHERE type IN ('checkpoint.created', 'file_changed', 'turn_complete', 'turn_stopped', 'turn_error') ORDER BY seq LIMIT 1`;

const LATER_LOSS = "SELECT json FROM events WHERE seq > ? AND type = 'files_lost' AND json ->> '$.afterSeq' < ? ORDER BY seq LIMIT 1";

/** The end of the last turn before the next independent one, if it is one of several from a terminal. */
const TERMINAL_END = `
  WITH starts AS NOT MATERIALIZED (SELECT seq, json ->> '$.earlierTerminalTurns' AS earlier FROM events WHERE type = 'turn_started'),
    next AS (SELECT seq FROM starts WHERE seq > ? AND earlier IS NULL ORDER BY seq LIMIT 1),
    last AS (SELECT * FROM starts WHERE seq < coalesce((SELECT seq FROM next), ?) ORDER BY seq DESC LIMIT 1)
  SELECT seq FROM events
  WHERE seq > (SELECT seq FROM last WHERE earlier > 0) AND type IN ('turn_complete', 'turn_stopped', 'turn_error') ORDER BY seq LIMIT 1`;

type FileEvent = FileChanged | FileRestored | FileSaved;

/** The checkpoint that a workspace had last, and the paths that it does not describe. */
export interface NewestCheckpoint {
  readonly id: string;
  /** Paths that the checkpoint has skipped. */
  readonly skipped: readonly string[];
  /** Paths of the files that have changed since. */
  readonly changed: Set<string>;
}

/** State accumulated while a log is copied. Pure. */
export class ForkedLog {
  totals: SessionTotals = EMPTY_TOTALS;
  choices: Choices = NO_CHOICES;
  readonly files: FileEvent[] = [];
  /** Hashes of the files that events link to. */
  readonly kept = new Set<string>();
  readonly turnIds: string[] = [];
  openTurn: ReadTurn | null = null;
  /** The skipped paths of all checkpoints, by their IDs. */
  readonly checkpoints = new Map<string, readonly string[]>();
  /** Null if no checkpoint describes the workspace. */
  newest: NewestCheckpoint | null = null;
  /** Time whose files the workspace has, in Unix milliseconds; 0 before the first turn. */
  time = 0;
  readonly #startTimes = new Map<string, number>();
  /** The turn whose last checkpoint was taken. That has the changes which the turn reports afterwards. */
  #checkedTurnId: string | undefined;

  add(event: DurableEvent): void {
    if (event.type === "turn_started") this.#startTimes.set(event.turnId, event.ts);
    if (event.type === "session_rewound") this.time = this.#startTimes.get(event.fromTurnId) ?? this.time;
    else if (this.openTurn !== null || event.type === "turn_started") this.time = event.ts;
    if (isCounted(event.type)) this.totals = addEvent(this.totals, event as CountedEvent);
    this.choices = addLoggedEvent(this.choices, event);
    this.openTurn = trackTurn(this.openTurn, event);
    if (event.type === "turn_started") this.turnIds.push(event.turnId);
    if (event.type === "file_changed" || event.type === "file_restored" || event.type === "file_saved") {
      this.files.push(event);
      if (event.type !== "file_changed" || event.turnId !== this.#checkedTurnId) this.newest?.changed.add(event.path);
    }
    if (event.type === "checkpoint.created" && event.moment === "after_turn") this.#checkedTurnId = event.turnId;
    if (event.type === "checkpoint.created") this.checkpoints.set(event.checkpoint, absentPaths(event.skipped ?? []));
    if (event.type === "checkpoint.created" || event.type === "session_rewound") this.setNewest(event.checkpoint);
  }

  /** Records that the workspace has the state of a checkpoint; undefined for a state that has none. */
  setNewest(id: string | undefined): void {
    this.newest = id === undefined ? null : { id, skipped: this.checkpoints.get(id) ?? [], changed: new Set() };
  }
}

/** Returns the ID of the checkpoint with the files that a workspace had before its first turn; undefined if there is none. */
export async function firstCheckpoint(storage: Storage, sessionId: string): Promise<string | undefined> {
  const query = await upToDateQuery(storage, sessionId);
  const [row] = await query<{ id: string | null; moment: string | null }>(FIRST_CHECKPOINT, []);
  return row?.moment === "after_turn" ? undefined : (row?.id ?? undefined);
}

/** Moves an event among the turns from one terminal to their end, because only the last one has the files. */
export async function afterTerminalTurns(storage: Storage, sessionId: string, seq: number): Promise<number> {
  const query = await upToDateQuery(storage, sessionId);
  const [end] = await query<{ seq: number }>(TERMINAL_END, [seq, Number.MAX_SAFE_INTEGER]);
  return Math.max(seq, end?.seq ?? 0);
}

/** Whether a session had another agent at an event: in an earlier conversation, or in the original of a fork. */
export async function isOfFormerAgent(storage: Storage, sessionId: string, seq: number): Promise<boolean> {
  const query = await upToDateQuery(storage, sessionId);
  return (await query(AGENT_CHANGE, [seq])).length > 0;
}

/** Returns the report for a fork at an event whose files the original has lost later; empty if it has not. */
export async function inheritedLoss(storage: Storage, sessionId: string, seq: number): Promise<DurableEventBody[]> {
  const query = await upToDateQuery(storage, sessionId);
  return (await query<{ json: string }>(LATER_LOSS, [seq, seq])).map(({ json }) => {
    const { type, afterSeq, storedAt, lostEvents } = JSON.parse(json) as FilesLost;
    return { type, afterSeq, ...(storedAt !== undefined && { storedAt }), ...(lostEvents !== undefined && { lostEvents }) };
  });
}
