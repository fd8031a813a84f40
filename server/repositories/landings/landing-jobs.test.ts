import { setImmediate } from "node:timers/promises";
import { expect, test, vi } from "vitest";
import { LaterError } from "../../core/jobs/job.ts";
import { GatewayError } from "../../core/request/gateway-error.ts";
import { stub } from "../../core/request/testing/access-checks.ts";
import { stepJobs, stepRuns } from "./landing-jobs.ts";

/** Returns a function that makes one attempt at the step of a stopped landing. @param read the first action of an attempt */
function attempts(read: () => Promise<null>): () => Promise<unknown> {
  const define = (_name: string, run: (...args: unknown[]) => unknown) => run.bind(null, { runningRequests: 0, state: {} });
  const store = { read, isAt: async () => true, apply: async () => ({ phase: "stopped", step: 1, updatedAt: 0 }) };
  const parts = {
    store,
    logger: { info: vi.fn() },
    sessions: { owners: { define } },
    storage: { onEntries: () => vi.fn(), layout: { files: "." } },
    now: () => 0,
  };
  const [job] = stepJobs(stub({ ...parts, runStep: stepRuns(stub(parts)) }));
  const context = stub({ tenantId: "acme", job: { attempt: 1 }, signal: new AbortController().signal });
  return async () => job?.run({ landingId: "landing", sessionId: "session", step: 1, queue: "main" }, context);
}

test("the last step of a landing is repeated only after a temporary failure", async () => {
  await expect(attempts(() => Promise.reject(new GatewayError("OWNER_UNAVAILABLE", "Later.")))()).rejects.toThrow(LaterError);
  expect(await attempts(() => Promise.reject(new GatewayError("INVALID_STATE", "Never.")))()).toEqual([]);
});

test("two attempts at a step do not overlap on the owner", async () => {
  const order: string[] = [];
  const attempt = attempts(async () => {
    order.push("begin");
    await setImmediate();
    order.push("end");
    return null;
  });
  await Promise.all([attempt(), attempt()]);
  expect(order).toEqual(["begin", "end", "begin", "end"]);
});
