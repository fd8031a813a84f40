import type { Export, Import, TransferCount, TransferProblem } from "../generated/types.ts";

/* Descriptions of exports and imports, for the terminal and the console. They may contain names from an archive. */

/** Whether an export or import is waiting or running. */
export function isOpen({ state }: Export | Import): boolean {
  return state === "queued" || state === "running";
}

/** Returns a text such as `1 session, 3 files` for one of the numbers of a report; an empty text if all are 0. */
export function countsText(counts: readonly TransferCount[], outcome: "done" | "existing" | "failed"): string {
  const named = ({ kind, [outcome]: count }: TransferCount) =>
    `${count.toLocaleString("en")} ${count === 1 ? kind.replace(/ies$/, "y").replace(/s$/, "") : kind}`;
  return counts
    .filter((count) => count[outcome] > 0)
    .map(named)
    .join(", ");
}

/** Returns the sentences that sum up an export or import that is done. */
export function summaryOf(transfer: Export | Import): string[] {
  const counts = transfer.report?.counts ?? [];
  const isDryRun = "dryRun" in transfer && transfer.dryRun;
  const verb = "what" in transfer ? "Exported" : isDryRun ? "Would import" : "Imported";
  const [existing, failed] = [countsText(counts, "existing"), countsText(counts, "failed")];
  const omitted = ("dryRun" in transfer && transfer.report?.omitted) || [];
  return [
    `${verb} ${countsText(counts, "done") || "nothing"}.`,
    ...(existing === "" ? [] : [`Already here: ${existing}.`]),
    ...(failed === "" ? [] : [`Left out because of errors: ${failed}.`]),
    ...(omitted.length === 0 ? [] : [`Omitted: ${omitted.map(({ reason, count }) => `${reason} (${count})`).join(", ")}.`]),
  ];
}

/** Returns the position of a problem, such as `roles.jsonl:3`. */
export function positionOf({ entry, position }: TransferProblem): string {
  return position === undefined ? entry : `${entry}:${position}`;
}
