import type { ServerRequirements } from "../target/target.ts";
import type { CheckContext } from "./check-context.ts";

/** A check of a server. `run` throws `RuleBroken` if the server violates the contract. */
export interface Check {
  /** `profile/name`. `--only` selects by it. */
  id: string;
  /** Requirements that hold if the check passes. */
  covers: readonly string[];
  /** Description in a sentence. */
  about: string;
  needs: ServerRequirements;
  /** Spends most of its time waiting for timeouts: starts first, and runs in addition to the parallel checks. */
  waits?: boolean;
  /** Replays a trace, which is quick. */
  isTrace?: boolean;
  /** Programs from whose traffic the trace was recorded. */
  recordedWith?: string;
  run(context: CheckContext): Promise<void>;
}

/** Result of a check. */
export interface Outcome {
  check: Check;
  /** `missing`: the target cannot provide what the check needs, so it is skipped. `broken`: the check itself failed. */
  status: "passed" | "failed" | "missing" | "broken";
  /** Id of the violated requirement. */
  rule?: string;
  what?: string;
  /** Limit of what a passed check has shown. */
  note?: string;
  place?: string;
  expected?: unknown;
  received?: unknown;
  ms: number;
}

/** Returns the origin of a check, as reports name it. */
export function kindOf({ isTrace, recordedWith }: Check): "recorded trace" | "written trace" | "code" {
  if (!isTrace) return "code";
  return recordedWith === undefined ? "written trace" : "recorded trace";
}

/** Returns the profile that a check belongs to. */
export function profileOf({ id }: Check): string {
  return id.split("/")[0] ?? "";
}

/** Returns a promise that a check awaits only after others. If it fails before, that then fails the check instead of ending the suite. */
export function awaitedLater<Result>(promise: Promise<Result>): Promise<Result> {
  promise.catch(() => undefined);
  return promise;
}
