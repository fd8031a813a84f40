import { expect, test } from "vitest";
import type { FaultKind } from "./scenario.ts";
import { SIMULATED_FLAWS, type SimulatedFlaw, simulate } from "./simulation.ts";

const SEEDS = 150;

/**
 * The faults that reveal each bug fastest. The random mix of each seed finds all of them as well, some after several hundred
 * runs.
 */
const FAULTS: Record<SimulatedFlaw, readonly FaultKind[]> = {
  voteNotPersisted: ["crash_voters"],
  oldTermCommitted: ["crash_leaders_early"],
  conflictNotTruncated: ["crash_leader", "isolate_leader"],
  snapshotOverwritesNewer: ["crash", "slow_disk"],
  readWithoutQuorum: ["isolate_leader"],
  twoChangesAtOnce: ["remove_and_split"],
  logNotComparedForVote: ["crash_leader", "split"],
  acknowledgedBeforeDurable: ["slow_disk", "crash_all"],
  learnersCounted: ["add", "split"],
  leaderCountedBeforeDurable: ["slow_disk", "crash_leader"],
  membershipNotRolledBack: ["remove_and_split", "crash_leader"],
  dataLossIgnored: ["outdated_folder"],
  removedNodeRejoins: ["restart_removed"],
  addressNotCorrected: ["mistype_address"],
  addressTakenTwice: ["take_address"],
  addressesNotLearned: ["move_all"],
  appliedOnlyWhenDurable: ["crash"],
  stateSavedBeforeLog: ["stall_leader_disk", "crash_leader"],
  stalledDiskKept: ["transfer"],
  timeoutsFixed: ["crash"],
  logCutByCountOnly: ["flood"],
  logCutDuringTransfer: ["add"],
  expiryByLocalClock: ["clock_jump"],
  expiryBySettableClock: ["clock_set"],
  expiryDelayed: ["crash"],
  voterTimeIgnored: ["restart_machine"],
  restartedClockTrusted: ["restart_machine"],
  conditionsCheckedBefore: ["pause"],
  restoreAtFixedDistance: ["crash"],
  invalidAddressStops: ["mistype_address"],
  cursorNotWaitedFor: ["pause"],
  fullDiskIgnored: ["full_disk"],
};

/** Seeds from which some bugs are found soon. The default is 1. */
const FIRST_SEEDS: Partial<Record<SimulatedFlaw, number>> = {
  voteNotPersisted: 86,
  oldTermCommitted: 49,
  snapshotOverwritesNewer: 213,
  readWithoutQuorum: 25,
  stateSavedBeforeLog: 10,
  membershipNotRolledBack: 14,
  logCutDuringTransfer: 46,
  voterTimeIgnored: 30,
  expiryDelayed: 9,
  learnersCounted: 4,
  restartedClockTrusted: 2,
};

/** Returns the message of the first failing run, or null. */
function caught(flaw: SimulatedFlaw): string | null {
  const first = FIRST_SEEDS[flaw] ?? 1;
  for (let seed = first; seed < first + SEEDS; seed += 1) {
    const { broken } = simulate(seed, { flaw, faults: FAULTS[flaw] });
    if (broken !== null) return broken;
  }
  return null;
}

test.each([
  ["voteNotPersisted", /election safety/],
  ["oldTermCommitted", /leader completeness|state machine safety|truncate entry/],
  ["conflictNotTruncated", /log matching|state machine safety|committed entries|writes succeed/],
  ["snapshotOverwritesNewer", /acknowledged data is durable|committed entries stay/],
  ["readWithoutQuorum", /reads are fresh|linearizability/],
  ["twoChangesAtOnce", /one membership change/],
  ["logNotComparedForVote", /leader completeness|state machine safety|truncate entry/],
  ["acknowledgedBeforeDurable", /committed entries are durable/],
  ["learnersCounted", /committed entries are durable/],
  ["leaderCountedBeforeDurable", /committed entries are durable/],
  ["membershipNotRolledBack", /the newest membership/],
  ["dataLossIgnored", /catch up while others write|same state|durable|completeness|writes succeed/],
  ["removedNodeRejoins", /a removed node stays out/],
  ["addressNotCorrected", /same state/],
  ["addressTakenTwice", /a new member has an address of its own/],
  ["addressesNotLearned", /a leader is elected/],
  ["appliedOnlyWhenDurable", /writes succeed/],
  ["stateSavedBeforeLog", /outside its log/],
  ["stalledDiskKept", /writes succeed/],
  ["timeoutsFixed", /a leader stays on a busy machine/],
  ["logCutByCountOnly", /stays within its limit/],
  ["logCutDuringTransfer", /catch up while others write/],
  ["expiryByLocalClock", /same state|different state/],
  ["expiryBySettableClock", /entries live as long as promised|entries expire/],
  ["expiryDelayed", /too late/],
  ["voterTimeIgnored", /entries live as long as promised|entries expire/],
  ["restartedClockTrusted", /entries live as long as promised|entries expire/],
  ["conditionsCheckedBefore", /linearizability/],
  ["restoreAtFixedDistance", /revisions belong to one store/],
  ["invalidAddressStops", /a leader is elected|writes succeed/],
  ["cursorNotWaitedFor", /revisions stay valid/],
  ["fullDiskIgnored", /committed entries are durable/],
] as const)("the simulator detects %s", (flaw, claim) => {
  expect(caught(flaw)).toMatch(claim);
});

test("all deliberate bugs are tested", () => {
  expect(Object.keys(FAULTS).sort()).toEqual([...SIMULATED_FLAWS].sort());
});
