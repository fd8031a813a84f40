import type { RaftOptions } from "../raft/options.ts";
import type { EncodedCommand } from "../store/command.ts";
import type { Random } from "./random.ts";

/** Parameters of a run, derived from its seed. */
export interface Scenario {
  readonly nodes: number;
  readonly clients: number;
  readonly keys: number;
  /** Whether clients use lists. A list joins all keys in one history, which takes longer to check. */
  readonly lists: boolean;
  readonly durationMs: number;
  readonly options: Partial<RaftOptions>;
  readonly network: NetworkConditions;
  readonly disk: DiskConditions;
  /** Maximum deviation of clock rates; 0.1 is 10 %. */
  readonly drift: number;
  readonly faultEveryMs: number;
  readonly faults: readonly FaultKind[];
  /** Size of snapshot chunks, in characters. */
  readonly chunkSize: number;
}

export interface NetworkConditions {
  readonly loss: number;
  readonly duplication: number;
  readonly delayMs: number;
  /** Share of messages that are late and therefore reordered. */
  readonly late: number;
  readonly lateMs: number;
}

export interface DiskConditions {
  readonly writeMs: number;
  /** Share of slow writes. */
  readonly slow: number;
  readonly slowMs: number;
}

export const FAULT_KINDS = [
  "split",
  "isolate_leader",
  "one_way",
  "crash",
  "crash_leader",
  "crash_leaders_early",
  "crash_voters",
  "crash_all",
  "pause",
  "pause_leader",
  "slow_disk",
  "stall_leader_disk",
  "clock_jump",
  "clock_set",
  "restart_machine",
  "full_disk",
  "transfer",
  "add",
  "remove",
  "remove_and_split",
  "lossy",
  "mistype_address",
  "take_address",
  "restart_removed",
  "move_all",
  "outdated_folder",
  "flood",
] as const;

export type FaultKind = (typeof FAULT_KINDS)[number];

const payloadBytes: RaftOptions["payloadBytes"] = (payload) => (payload as EncodedCommand).text.length;

/**
 * Whether followers receive entries faster than clients write them, so that one that is behind can catch up. The simulated network
 * reorders messages, so with single entries, most arrive too early.
 */
export function canCatchUp({ options }: Scenario): boolean {
  return (options.maxAppendEntries ?? 1) > 2;
}

/** Whether election timeouts are apart, as those of a node are. Close ones cause split votes on a busy machine, however long they are. */
export function hasUsualTimeouts({ options }: Scenario): boolean {
  return (options.electionTimeoutMaxMs ?? 0) >= 300;
}

/** Derives the parameters of a run. Each seed uses other faults, so that no fault always hides another. */
export function scenarioOf(random: Random): Scenario {
  const calm = random.chance(0.3);
  // About a hundred small entries, or a few large ones.
  const maxLogBytes = random.chance(0.5) ? 30_000 : 1_000_000_000;
  return {
    nodes: random.chance(0.6) ? 3 : 5,
    clients: 2 + random.below(4),
    keys: 1 + random.below(4),
    durationMs: random.between(3000, 6000),
    options: {
      maxAppendEntries: random.pick([1, 1, 2, 100]),
      maxInflight: random.pick([1, 3, 64]),
      maxInflightBytes: random.pick([1, 1_000_000]),
      payloadBytes,
      maxLogBytes,
      maxWaitingBytes: maxLogBytes,
      recoveryTimeoutMs: 1000,
      snapshotBytes: maxLogBytes / 8,
      snapshotTrailingBytes: maxLogBytes / 16,
      snapshotThreshold: random.pick([5, 15, 40, 10_000]),
      snapshotTrailing: random.pick([0, 3, 20]),
      snapshotRetryMs: random.pick([20, 100, 300]),
      // Close timeouts cause split votes.
      electionTimeoutMaxMs: random.pick([160, 300]),
    },
    network: {
      loss: calm ? 0 : random.pick([0, 0.02, 0.1]),
      duplication: calm ? 0 : random.pick([0, 0.02, 0.1]),
      delayMs: random.pick([1, 5, 20]),
      late: calm ? 0 : random.pick([0, 0.02, 0.1]),
      lateMs: random.pick([50, 300, 1000]),
    },
    disk: { writeMs: random.pick([0.5, 5, 20]), slow: random.pick([0, 0.05]), slowMs: random.pick([50, 200]) },
    drift: random.pick([0, 0.02, 0.2]),
    faultEveryMs: random.pick([100, 250, 600]),
    // Some faults only have an effect when they are repeated.
    faults: random.chance(0.4) ? FAULT_KINDS.filter(() => random.chance(0.6)) : Array.from({ length: 2 }, () => random.pick(FAULT_KINDS)),
    chunkSize: random.pick([400, 2000, 100_000]),
    lists: random.chance(0.25),
  };
}
