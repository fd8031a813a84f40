import type { Instant } from "./history.ts";

/** Properties of an operation that the search uses. The others are specific to the model. */
export interface Recorded {
  readonly process: number;
  readonly start: Instant;
  readonly end: Instant | null;
  /** "unknown" if it may take effect at any time after its start, or never. */
  readonly result: unknown;
}

/** Reference for checking a history: an object that runs one operation at a time. States are immutable. */
export interface Model<State, Op extends Recorded> {
  /** Splits a history into independent parts. Operations without information may be omitted. */
  partition(operations: readonly Op[]): readonly (readonly Op[])[];
  /** Returns the state before the first operation of a part. */
  initial(part: readonly Op[]): State;
  /**
   * Returns the state after an operation, or undefined if the state cannot produce its result. An operation with unknown outcome
   * takes effect if it can, and otherwise does not change the state.
   */
  step(state: State, operation: Op): State | undefined;
  /** Returns a string that is equal for equal states. */
  key(state: State): string;
  /**
   * Returns the names of everything that an operation reads or writes, or null for everything. The order of operations without
   * common names does not matter. Default: null.
   */
  touches?(operation: Op): readonly string[] | null;
  /** Returns a string that is equal for operations with equal effect on every state. Used for unknown outcomes. */
  effect(operation: Op): string;
  /** Whether the operation, like a read, never changes a state that can produce its result. A wrong `false` only costs time. */
  changesNothing(operation: Op): boolean;
  /** Whether an operation that does not fit this state cannot fit any later state either. A wrong `false` only costs time. */
  hopeless?(state: State, operation: Op): boolean;
  /** Descriptions of a part, an operation with its result, and a state. */
  namePart(part: readonly Op[]): string;
  describe(operation: Op): string;
  describeState(state: State): string;
}

export function isUnknown(operation: Recorded): boolean {
  return operation.result === "unknown";
}
