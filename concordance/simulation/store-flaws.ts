/** Deliberate bugs outside of the Raft core, used one at a time to prove that the simulator finds them. */
export const STORE_FLAWS = [
  /** Each node lets entries expire by its own clock. */
  "expiryByLocalClock",
  /** The leader lets entries expire by the clock of its machine, which can be set. */
  "expiryBySettableClock",
  /** The leader lets entries expire seconds after their time. */
  "expiryDelayed",
  /** A leader whose machine was restarted trusts its clock, although the voters know the time. */
  "voterTimeIgnored",
  /** After a restart of a machine, its clock counts without those of a majority. */
  "restartedClockTrusted",
  /** The leader checks the conditions of a write when it arrives, and not when it is applied. */
  "conditionsCheckedBefore",
  /** A restored store continues at a fixed distance from its backup. */
  "restoreAtFixedDistance",
  /** A node fails when it connects to a member whose address is not valid. */
  "invalidAddressStops",
  /** A node rejects a revision that it has not reached yet. */
  "cursorNotWaitedFor",
  /** Writes to a full disk are reported as done. */
  "fullDiskIgnored",
] as const;

export type StoreFlaw = (typeof STORE_FLAWS)[number];
