import { expect, test } from "vitest";
import { range, useSample } from "../../../scripts/test/sample.ts";
import { temporaryFolder } from "../../testing/temporary-folder.ts";
import { startProgram } from "./testing/program.ts";
import { digestAfter, PROCESS_BOUNDS } from "./testing/scripted-commands.ts";
import { openTestState } from "./testing/test-state.ts";

const sample = useSample();

test("a process killed while installing snapshots restarts with the one that its log refers to", async () => {
  const folder = await temporaryFolder();
  const sender = await temporaryFolder();
  for (const round of sample.oneIn(2, range(0, 6))) {
    const program = startProgram("installing.ts", [sender, folder]);
    // The output serves as the log: each line is written before the snapshot is installed, like the base of a real log.
    await program.next(/^told/);
    for (let more = 0; more < round % 3; more += 1) await program.next(/^told/);
    if (round % 2 === 1) await new Promise((resolve) => setTimeout(resolve, round));
    program.kill();
    await program.ended;
    const told = Number(program.lines.findLast((line) => line.startsWith("told"))?.split(" ")[1]);
    const state = await openTestState(folder, { bounds: PROCESS_BOUNDS, logBase: { index: told, term: 1 } });
    expect(state.index).toBe(told);
    expect(state.machine.digest()).toBe(digestAfter(told));
    await state.close();
  }
});
