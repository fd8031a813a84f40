import { expect, test, vi } from "vitest";
import { GatewayError } from "../../core/request/gateway-error.ts";
import { currentProgress, reportStep } from "../../core/request/progress.ts";
import type { Answer } from "./http-reply.ts";
import { type IdempotentRequest, StillRunningError } from "./idempotency.ts";
import { SlowRequests, type SlowWork, type WaitingRequest } from "./slow-requests.ts";

const DONE: Answer = { status: 200, headers: {}, body: "{}" };
const FOR_EVER = { waitMs: 600_000 };

function start() {
  const requests = new SlowRequests();
  const outcome = Promise.withResolvers<Answer>();
  const handle = vi.fn((work: SlowWork) =>
    work.run({} as IdempotentRequest, () => {
      reportStep("Committing");
      const key = ["-----BEGIN RSA PRIVATE KEY-----", "MIIEow", "-----END RSA PRIVATE KEY-----"];
      for (const line of [...Array(20).fill("ok"), ...key, "", "NPM_TOKEN=abc"]) currentProgress.getStore()?.print(line);
      return outcome.promise;
    }),
  );
  const request = { name: "a", content: "commit", waitMs: 0, closed: new AbortController().signal, requestId: "1", logger: vi.fn() };
  const wait = (given: Partial<WaitingRequest> = {}) => requests.wait({ ...request, ...given }, handle) as Promise<Answer>;
  return { requests, outcome, handle, wait, isStopped: () => handle.mock.lastCall?.[0].stopped.aborted };
}

test("repetitions wait for the same work, and see its last lines without secrets", async () => {
  const { wait, handle, outcome } = start();
  const { status, body } = await wait();
  expect([status, JSON.parse(body)]).toMatchObject([202, { step: "Committing", output: [...Array(9).fill("ok"), "NPM_TOKEN=[redacted]"] }]);
  await expect(wait({ content: "push" })).rejects.toThrow("another request");
  const waiting = wait(FOR_EVER);
  outcome.resolve(DONE);
  expect([await waiting, handle.mock.calls.length]).toEqual([DONE, 1]);
});

test.each([
  ["INVALID_STATE", true, 409],
  ["INVALID_STATE", false, "INVALID_STATE"],
  ["SHUTTING_DOWN", true, "SHUTTING_DOWN"],
] as const)("the failure %s (after progress: %s) is stored only if a repetition must not start again", async (code, isLate, expected) => {
  const { wait, outcome } = start();
  if (isLate) await wait();
  const waiting = wait(FOR_EVER);
  outcome.reject(new GatewayError(code, "No."));
  expect(await waiting.then(({ status }) => status).catch((error: GatewayError) => error.code)).toBe(expected);
});

test("work outlasts its connection, but neither its caller's access nor the gateway", async () => {
  const [left, removed] = [start(), start()];
  await left.wait({ ...FOR_EVER, closed: AbortSignal.abort() });
  expect(left.isStopped()).toBe(false);
  left.requests.close();
  await expect(left.wait({ ...FOR_EVER, closed: AbortSignal.abort() })).rejects.toMatchObject({ code: "SHUTTING_DOWN" });
  await expect(removed.wait({ ...FOR_EVER, closed: AbortSignal.abort(new GatewayError("FORBIDDEN", "No.")) })).rejects.toThrow("No.");
  expect([left.isStopped(), removed.isStopped()]).toEqual([true, true]);
});

test("a stored outcome needs no waiting, and the work of another gateway counts as running", async () => {
  const { wait, handle } = start();
  handle.mockImplementationOnce(() => new Promise((resolve) => setImmediate(() => setImmediate(resolve, DONE))));
  expect(await wait()).toEqual(DONE);
  handle.mockRejectedValueOnce(new StillRunningError());
  expect((await wait({ name: "b" })).status).toBe(202);
});
