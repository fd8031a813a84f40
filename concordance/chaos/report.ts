import type { FaultName } from "./faults/faults.ts";

/** Summary and results of a run. */
export interface Report {
  readonly seed: number;
  readonly seconds: number;
  readonly operations: number;
  /** Number of operations with unknown outcome. */
  readonly unknown: number;
  /** Number of responses of each kind. */
  readonly outcomes: ReadonlyMap<string, number>;
  readonly faults: ReadonlyMap<FaultName, number>;
  /** Number of elections after the first one. */
  readonly failovers: number;
  /** Number of snapshots installed from a leader. */
  readonly snapshotsInstalled: number;
  readonly changes: number;
  readonly watchers: { readonly count: number; readonly connections: number; readonly events: number };
  /** Results of all checks. */
  readonly results: readonly CheckResult[];
}

export interface CheckResult {
  readonly claim: string;
  readonly problems: readonly string[];
}

export function isPassed({ results }: Report): boolean {
  return results.every(({ problems }) => problems.length === 0);
}

/** Formats the report. */
export function formatReport(report: Report): string {
  const { seed, seconds, operations, unknown, outcomes, faults, failovers, snapshotsInstalled, changes, watchers, results } = report;
  return [
    `seed ${seed}: ${seconds} s, ${operations} operations in the history, ${unknown} with unknown outcome; ${changes} changes`,
    `responses: ${counts(outcomes)}`,
    `faults: ${counts(faults)}`,
    `leaders elected after the first: ${failovers}; snapshots installed: ${snapshotsInstalled}`,
    `watchers: ${watchers.count}, connected ${watchers.connections} times, ${watchers.events} changes delivered`,
    ...results.flatMap(({ claim, problems }) => [
      `${problems.length === 0 ? "passed" : "FAILED"}: ${claim}`,
      ...problems.map((problem) => problem.replaceAll(/^/gm, "  ")),
    ]),
  ].join("\n");
}

function counts(of: ReadonlyMap<string, number>): string {
  return of.size === 0
    ? "none"
    : [...of]
        .sort(([a], [b]) => (a < b ? -1 : 1))
        .map(([name, count]) => `${name} ${count}`)
        .join(", ");
}
