import type { Statement } from "../../core/storage/requests.ts";
import type { SavedLog } from "./room-table.ts";

/** Reads the state of a log in `rooms.db`. Add a condition. */
// @writes logs, removed: saves and restores the whole copy of a log.
export const LOCAL_LOG = `
  SELECT id, room_id AS roomId, epoch, file_identity AS fileIdentity, last_seq AS lastSeq, pruned_seq AS prunedSeq, orphaned_at AS orphanedAt,
    (SELECT json_group_object(name, seq) FROM removed WHERE log = number) AS removed
  FROM logs`;

/** A row of `LOCAL_LOG`. */
export interface LocalLog extends Pick<SavedLog, "id" | "roomId" | "epoch" | "prunedSeq" | "orphanedAt"> {
  readonly fileIdentity: string;
  readonly lastSeq: number;
  /** JSON. */
  readonly removed: string;
}

/** Returns the statements that give a new log in `rooms.db` its saved state. Run them after its saved events were inserted. */
export function restoreState({ id, epoch, savedSeq, prunedSeq, removed, orphanedAt }: SavedLog): Statement[] {
  return [
    {
      sql: "UPDATE logs SET epoch = ?, last_seq = ?, pruned_seq = ?, orphaned_at = ? WHERE id = ?",
      params: [epoch, savedSeq, prunedSeq, orphanedAt, id],
    },
    {
      sql: "INSERT INTO removed SELECT number, key, value FROM logs, json_each(?) WHERE logs.id = ?",
      params: [JSON.stringify(removed), id],
    },
  ];
}
