import type { DurableEvent, FileChanged, FileRestored } from "../../../generated/gateway/types.ts";
import { addEvent, type CountedEvent, EMPTY_TOTALS, isCounted, type SessionTotals } from "../../core/storage/session-totals.ts";
import { type ReadTurn, trackTurn } from "../state/open-turn.ts";

export type FileEvent = FileChanged | FileRestored;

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
  readonly files: FileEvent[] = [];
  /** Hashes of the files that events link to. */
  readonly kept = new Set<string>();
  readonly turnIds: string[] = [];
  openTurn: ReadTurn | null = null;
  /** The skipped paths of all checkpoints, by their IDs. */
  readonly checkpoints = new Map<string, readonly string[]>();
  newest: NewestCheckpoint | null = null;

  add(event: DurableEvent): void {
    if (isCounted(event.type)) this.totals = addEvent(this.totals, event as CountedEvent);
    this.openTurn = trackTurn(this.openTurn, event);
    if (event.type === "turn_started") this.turnIds.push(event.turnId);
    if (event.type === "file_changed" || event.type === "file_restored") {
      this.files.push(event);
      this.newest?.changed.add(event.path);
    }
    if (event.type === "checkpoint.created") this.checkpoints.set(event.checkpoint, event.skipped?.map(({ path }) => path) ?? []);
    if ((event.type === "checkpoint.created" || event.type === "session_rewound") && event.checkpoint !== undefined) {
      this.newest = { id: event.checkpoint, skipped: this.checkpoints.get(event.checkpoint) ?? [], changed: new Set() };
    }
  }
}
