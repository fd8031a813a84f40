import type { TurnFile, TurnResult } from "../../../generated/gateway/types.ts";
import { addUsage } from "../../sessions/api/background/turn-outcome.ts";
import type { TurnReport } from "../../sessions/history/turn-report.ts";
import { NO_USAGE } from "../../sessions/state/session-state.ts";

/* Combines the turn of a call and its corrections to one result. Pure. */

/** Identifies a call. It is stored with the `Idempotency-Key`. */
export type CallStart = Pick<TurnResult, "sessionId" | "turnId" | "acceptedAt">;

/** @param reports the turn and its corrections, as far as they have ended */
export function turnResult(
  { sessionId, turnId, acceptedAt }: CallStart,
  status: TurnResult["status"],
  reports: readonly TurnReport[] = [],
): TurnResult {
  const last = reports.at(-1);
  return {
    ...{ sessionId, turnId, status, acceptedAt },
    text: last?.lastMessage ?? "",
    ...(last?.end.type === "turn_complete" && { stopReason: last.end.stopReason }),
    corrections: Math.max(reports.length - 1, 0),
    usage: reports.map(({ end }) => end.usage ?? NO_USAGE).reduce(addUsage, NO_USAGE),
    changedFiles: netChanges(reports.flatMap(({ files }) => files)),
    rejectedPermissions: reports.flatMap(({ rejectedPermissions }) => rejectedPermissions),
  };
}

function netChanges(changes: readonly TurnFile[]): TurnFile[] {
  const net: TurnFile[] = [];
  for (const [path, ofPath] of Map.groupBy(changes, (file) => file.path)) {
    const { change, iteration } = ofPath.at(-1) as TurnFile;
    const isNew = ofPath[0]?.change === "created";
    if (change !== "deleted") net.push({ path, change: isNew ? "created" : "modified", iteration });
    else if (!isNew) net.push({ path, change, iteration });
  }
  return net.sort((left, right) => (left.path < right.path ? -1 : 1));
}
