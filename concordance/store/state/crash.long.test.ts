import { expect, test } from "vitest";
import { testWith } from "../../../scripts/test/needs.ts";
import { range, useSample } from "../../../scripts/test/sample.ts";
import { temporaryFolder } from "../../testing/temporary-folder.ts";
import { startProgram } from "./testing/program.ts";
import { digestAfter, PROCESS_BOUNDS } from "./testing/scripted-commands.ts";
import { openTestState } from "./testing/test-state.ts";

const sample = useSample();
const lastDurable = (lines: readonly string[]) => Number(lines.findLast((line) => line.startsWith("durable"))?.split(" ")[1] ?? 0);

test("a process killed during checkpoints leaves the last reported one or a later one, complete", async () => {
  const folder = await temporaryFolder();
  let reported = 0;
  for (const round of sample.oneIn(3, range(0, 9))) {
    const program = startProgram("checkpointing.ts", [folder, 1_000_000, 1 + round * 17]);
    await program.next(/^durable/);
    // Then kill it at different moments within the following checkpoints.
    for (let more = 0; more < round % 4; more += 1) await program.next(/^durable/);
    await new Promise((resolve) => setTimeout(resolve, (round * 7) % 11));
    program.kill();
    await program.ended;
    reported = Math.max(reported, lastDurable(program.lines));
    const state = await openTestState(folder, { bounds: PROCESS_BOUNDS });
    expect(state.index).toBeGreaterThanOrEqual(reported);
    expect(state.machine.digest()).toBe(digestAfter(state.index));
    await state.close();
  }
  expect(reported).toBeGreaterThan(50);
});

testWith("bash").each([40, 70, 110])("a full disk after %i KiB is reported once, and the last checkpoint is kept", async (blocks) => {
  const folder = await temporaryFolder();
  const program = startProgram("checkpointing.ts", [folder, 3000, 50], blocks);
  await program.ended;
  const failures = program.lines.filter((line) => line.startsWith("failed"));
  expect(failures).toHaveLength(1);
  expect(failures[0]).toMatch(/^failed The state could not be written, because .*disk.*\(SQLITE_(FULL|IOERR)/);
  // Nothing was reported as durable afterwards.
  const failed = program.lines.findIndex((line) => line.startsWith("failed"));
  expect(program.lines.slice(failed).filter((line) => line.startsWith("durable"))).toEqual([]);
  expect(program.lines.filter((line) => line.startsWith("rejected")).length).toBeGreaterThan(0);
  const state = await openTestState(folder, { bounds: PROCESS_BOUNDS });
  expect(state.index).toBeGreaterThanOrEqual(lastDurable(program.lines));
  expect(state.machine.digest()).toBe(digestAfter(state.index));
});

testWith("bash")("a full disk between checkpoints is reported, and the collected changes are discarded", async () => {
  const folder = await temporaryFolder();
  const program = startProgram("checkpointing.ts", [folder, 400, 390, 30_000], 6000);
  await program.ended;
  expect(program.lines.filter((line) => line.startsWith("failed"))).toHaveLength(1);
  expect(program.lines.filter((line) => line.startsWith("rejected"))).toHaveLength(1);
  const state = await openTestState(folder, { bounds: PROCESS_BOUNDS });
  expect(state.saved).toBeNull();
});
