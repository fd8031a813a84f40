import { join } from "node:path";
import { expect } from "vitest";
import { testWith } from "../../scripts/test/needs.ts";
import { useSample } from "../../scripts/test/sample.ts";
import { temporaryFolder } from "../testing/temporary-folder.ts";
import type { FaultName } from "./faults/faults.ts";
import { formatReport } from "./report.ts";
import { runChaos } from "./run.ts";

/** One fault of each kind, except for slow ones. */
const FAULTS: readonly FaultName[] = [
  ...(["kill_leader", "kill_all", "stop_leader", "terminate"] as const),
  ...(["isolate_leader", "one_way", "delay", "slow_disk", "transfer", "rejoin", "clock"] as const),
  ...(["old_folder", "wrong_address", "moved", "full_disk"] as const),
];
const sample = useSample();
const SECONDS = sample.size(10, 60);
const TIMEOUT_MS = 300_000;

testWith("prlimit")(
  "under crashes, suspensions, partitions, full disks and wrong clocks, no acknowledged write is lost and every watcher receives all changes",
  {
    timeout: TIMEOUT_MS,
  },
  async () => {
    const folder = await temporaryFolder();
    const report = await runChaos({
      folder,
      history: join(folder, "history.jsonl"),
      seconds: SECONDS,
      seed: sample.seed,
      nodes: 3,
      clients: 8,
      watchers: 6,
      faults: FAULTS,
      thinkMs: sample.size(40, 3),
    });
    const problems = report.results.flatMap(({ claim, problems }) => problems.map((problem) => `${claim}: ${problem}`));
    expect(problems, formatReport(report)).toEqual([]);
    // Make sure that the run was meaningful, even on a slow machine.
    expect(report.operations).toBeGreaterThan(10 * SECONDS);
    expect([...report.faults.values()].reduce((sum, count) => sum + count, 0)).toBeGreaterThanOrEqual(SECONDS / 10);
    expect(report.watchers.events).toBeGreaterThan(2 * SECONDS);
  },
);
