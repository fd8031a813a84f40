import type { Attempt, Comparison, NewComparison, TestRun } from "../../../generated/gateway/types.ts";
import type { Requester } from "../../sessions/api/background/member-call.ts";
import type { TestSettings } from "../test-runs/test-settings.ts";

/** Name of the code and the tests from which the attempts begin. Those of an attempt are named by its session ID. */
export const BASE = "base";

export interface ComparisonKey {
  readonly tenantId: string;
  readonly comparisonId: string;
}

/** Files in the checkpoint store of a session. */
export interface Snapshot {
  readonly sessionId: string;
  readonly checkpoint: string;
  /** Digests of the changes to code and to tests since the base; empty if there are none. */
  readonly codeDigest: string;
  readonly testsDigest: string;
  /** Whether any test file has changed. `testsDigest` also covers the settings of the test runner. */
  readonly hasTests: boolean;
  /** The first path that the checkpoint has skipped, if any. */
  readonly skippedPath?: string | undefined;
}

/** The outstanding work of an attempt: a turn, if it has one, and then reading its files. */
export interface AttemptStep {
  readonly round: number;
  readonly kind: "task" | "feedback" | "retest";
  readonly requester: Requester;
  /** The prompt of `feedback`. */
  readonly text?: string;
  isStopped?: true;
}

export interface StoredAttempt extends Omit<Attempt, "tests" | "verdict"> {
  /** Position in the request. Jobs use it, because a fork that was interrupted gets another session ID. */
  readonly index: number;
  fork: "planned" | "begun" | "done";
  step: AttemptStep | null;
  /** Null if the attempt has no files to test. */
  snapshot: Snapshot | null;
}

/** One execution of the test command. Cells with the same key share it. */
export interface StoredRun extends Omit<TestRun, "of" | "passed" | "output"> {
  readonly key: string;
}

/** The part of a comparison that changes. */
export interface Progress {
  round: number;
  /** The event at which all attempts are forked; null until the session has its clone. */
  seq: number | null;
  settings: TestSettings;
  /** Null until the first attempt has begun, and if the workspace is not a repository. */
  base: Snapshot | null;
  attempts: StoredAttempt[];
  runs: StoredRun[];
  isStopped: boolean;
  keptSessionId: string | null;
}

export interface StoredComparison {
  readonly id: string;
  readonly sessionId: string;
  readonly state: Comparison["state"];
  readonly task: Pick<Comparison, "name" | "text" | "repositoryId"> & Required<Pick<NewComparison, "permissions">>;
  readonly progress: Progress;
  readonly createdBy: string;
  readonly createdAt: number;
  readonly updatedAt: number;
  readonly version: number;
}
