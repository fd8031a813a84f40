import { expect, onTestFinished, test, vi } from "vitest";
import { ScriptedAgents } from "../agents/testing/scripted-agents.ts";
import { JobRunner } from "../core/jobs/job-runner.ts";
import { startTestGateway } from "../test/fixtures/test-gateway.ts";
import { stopModules } from "./app.ts";

test("a shutdown continues without a module that does not stop, and logs its name", async () => {
  const warn = vi.fn();
  const slow = { name: "slow", stop: () => new Promise<never>(() => undefined) };
  await stopModules([slow, { name: "quick", stop: async () => undefined }], { warn }, 1);
  expect(warn).toHaveBeenCalledExactlyOnceWith({ parts: ["slow"] }, expect.any(String));
});

test("a shutdown continues after a module has failed to stop, and waits for the others", async () => {
  const [warn, stopped, error] = [vi.fn(), vi.fn(), new Error("The disk is full.")];
  const failing = { name: "failing", stop: () => Promise.reject(error) };
  await stopModules([failing, { name: "other", stop: () => new Promise(setImmediate).then(stopped) }], { warn });
  expect(stopped).toHaveBeenCalledOnce();
  expect(warn).toHaveBeenCalledExactlyOnceWith({ part: "failing", error }, expect.any(String));
});

test("a queued turn waits for the next gateway if the turn before it ends while the shutdown waits for jobs", async () => {
  const agents = new ScriptedAgents();
  const first = await startTestGateway({ catalogue: agents.catalogue });
  const client = await first.connect();
  const sessionId = await client.createSession("scripted");
  await client.join(sessionId);
  await client.request({ type: "run_turn", sessionId, text: "First" }, "ack");
  const running = await agents.next();
  const { turnId } = await client.request({ type: "run_turn", sessionId, text: "Second", whenBusy: "queue" }, "ack");
  const { close } = JobRunner.prototype;
  onTestFinished(() => {
    JobRunner.prototype.close = close;
  });
  JobRunner.prototype.close = async function () {
    JobRunner.prototype.close = close;
    running.complete();
    await client.next("turn_complete");
    await close.call(this);
  };
  await first.close();
  expect(client.heard.filter(({ type }) => type === "turn_started")).toHaveLength(1);

  const second = await startTestGateway({ catalogue: agents.catalogue, dataDir: first.dataDir });
  const again = await second.connect();
  await again.join(sessionId, { afterSeq: 0 });
  (await agents.next()).complete();
  expect(await again.turnEnd(turnId ?? "")).toMatchObject({ type: "turn_complete" });
});
