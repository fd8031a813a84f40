import { expect, test } from "vitest";
import { backupOf, restored } from "../../app/commands/backup/testing/backup-commands.ts";
import { startTestGateway } from "../../test/fixtures/test-gateway.ts";
import { entriesOf } from "./testing/gates.ts";
import { startScriptedTasks } from "./testing/scripted-tasks.ts";
import { landingClient } from "./testing/test-landings.ts";

const HELD = { state: "held", reason: "blocked", message: expect.stringContaining("restored from a backup") };

/** Makes a backup, lets the gateway continue, and then starts another one from the backup. */
async function restoreAfter({ gateway, options }: Awaited<ReturnType<typeof startScriptedTasks>>, meanwhile: () => Promise<unknown>) {
  const { file } = await backupOf(gateway.dataDir, { includesKeys: true });
  await meanwhile();
  await gateway.close();
  const copy = await startTestGateway({ ...options, dataDir: (await restored(file)).dataDir });
  return { copy, again: landingClient(copy) };
}

test("a restore holds a job and ends its paused turn, and its tasks continue in their order on request", async () => {
  const tasks = await startScriptedTasks();
  const { api, agents, task, edit, folder } = tasks;
  const first = await task("First", { job: "job" });
  const second = await task("Second", { job: "job", after: [first] });
  const pause = { reason: "usageLimit", resetsAt: new Date(Date.now() + 3_600_000).toISOString() } as const;
  (await agents.next()).end({ kind: "failed", code: "AGENT_FAILED", message: "Limit.", pause });
  await expect.poll(() => api.call("GET", `/sessions/${first}/queue`)).toMatchObject({ pause });
  const { copy, again } = await restoreAfter(tasks, async () => [await api.stop(second), await api.stop(first)]);
  expect([await again.latest(first), await again.latest(second)]).toMatchObject([HELD, HELD]);
  await expect.poll(() => again.call("GET", `/sessions/${first}/queue`)).toEqual({ items: [] });
  await expect.poll(() => again.call("GET", `/sessions/${second}`)).toMatchObject({ landing: HELD });
  await expect.poll(async () => JSON.stringify(await again.call("GET", "/inbox"))).toContain("restored from a backup");

  await again.approve(second);
  await expect.poll(() => again.latest(second)).toMatchObject({ state: "waiting", waitsFor: first });
  await again.retry(first);
  for (const id of [first, second]) {
    const turn = await agents.next();
    edit(id, copy);
    turn.succeed();
    expect(await again.until(id)).toMatchObject({ state: "landed" });
  }
  expect(await entriesOf(folder)).toEqual(["First", "Second"]);
});

test.each(["retry", "approve"] as const)("work that has landed since the backup does not land again after %s", async (action) => {
  const tasks = await startScriptedTasks();
  const { api, agents, gates, task, edit, folder } = tasks;
  gates.close("test");
  const done = await task("Done");
  const turn = await agents.next();
  edit(done);
  turn.succeed();
  await gates.reached("test");
  const [working, lateTurn] = [await task("Working"), await agents.next()];
  const { again } = await restoreAfter(tasks, async () => {
    gates.open("test");
    await api.until(done, ["landed"]);
    edit(working);
    lateTurn.succeed();
    await api.until(working, ["landed"]);
  });
  for (const id of [done, working]) expect(await again[action](id)).toHaveProperty("state");
  expect(await again.until(done)).toMatchObject({ state: "landed", message: expect.stringContaining("since the backup") });
  expect(await again.until(working)).toMatchObject({ state: "held", reason: "changed", message: expect.stringContaining("same subject") });
  expect(await entriesOf(folder)).toEqual(["Done", "Working"]);
  await again.approve(working);
  expect((await agents.next()).input.text).toContain("Working");
});
