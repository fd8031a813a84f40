/* Messages between a gateway and its guard process, one line each. */

/** A point in time by two clocks that all processes of a machine share, in ms. */
export interface Deadline {
  readonly monotonic: number;
  /** Unix time. Unlike the monotonic clock, it advances while the machine is suspended. */
  readonly wall: number;
}

/** Sent as JSON. */
export type ToGuard =
  | { readonly type: "add" | "remove"; readonly group: number }
  /** The processes may run until the deadline. Answered with `alive`. */
  | { readonly type: "permit"; readonly until: Deadline };

export type FromGuard = "alive" | "held" | "resumed" | "killed";

/** Settings of a guard process, passed as its argument in JSON. */
export interface GuardSettings {
  /** Value of the marker in the environment of the guarded processes. */
  readonly marker: string;
  /** Interval at which the deadline is checked, in ms. */
  readonly checkMs: number;
  /** Time after which held processes are killed, in ms. */
  readonly killAfterMs: number;
}

/** Settings for the guard of an agent host, passed as an argument of the host in JSON. See `AgentGuardOptions`. */
export interface HostGuardSettings {
  readonly id: string;
  readonly takeoverMs: number;
}

export const PAST: Deadline = { monotonic: 0, wall: 0 };

const monotonicNow = () => Number(process.hrtime.bigint()) / 1e6;

/** Converts a time of `performance.now()`, which counts from the start of this process. */
export function deadlineAt(time: number): Deadline {
  const [monotonic, wall] = [monotonicNow(), Date.now()];
  // Read last, so that a pause of this process can only make the deadline earlier.
  const left = time - performance.now();
  return { monotonic: monotonic + left, wall: wall + left };
}

/** Whether a deadline has passed by either clock. */
export function hasPassed({ monotonic, wall }: Deadline): boolean {
  return monotonicNow() >= monotonic || Date.now() >= wall;
}
