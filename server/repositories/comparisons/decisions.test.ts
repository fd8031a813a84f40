import { expect, test } from "vitest";
import { keep, stop } from "./decisions.ts";
import type { Progress } from "./stored-comparison.ts";

test("a stop after a choice leaves the kept attempt at work", () => {
  const progress: Progress = {
    ...{ round: 1, seq: 1, base: null, runs: [], isStopped: false, keptSessionId: null },
    settings: { command: null, paths: null, timeLimitMs: null, setupCommand: null },
    attempts: ["a", "b"].map((name, index) => ({
      ...{ index, name, sessionId: name, agentType: name, snapshot: null },
      state: "running",
      fork: "done",
      step: { round: 1, kind: "task", requester: { userId: "ada", isAutomatic: false } },
    })),
  };
  keep(progress, "a");
  stop(progress);
  expect(progress.attempts.map(({ state }) => state)).toEqual(["running", "stopped"]);
});
