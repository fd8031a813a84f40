import * as fc from "fast-check";
import { expect, test } from "vitest";
import { useSample } from "../../../scripts/test/sample.ts";
import { temporaryFolder } from "../../testing/temporary-folder.ts";
import { bounds as anyBounds, command as anyCommand } from "../testing/commands.ts";
import { writes } from "./testing/test-snapshots.ts";
import { openTestState } from "./testing/test-state.ts";

const sample = useSample();

test("changes after the last checkpoint are lost and applied again from the log", async () => {
  const folder = await temporaryFolder();
  const before = await openTestState(folder);
  before.apply(...writes(1, 20));
  await before.checkpoint();
  const digest = before.machine.digest();
  before.apply(...writes(21, 2000));
  await before.close();
  const after = await openTestState(folder);
  expect(after.saved?.index).toBe(20);
  expect(after.machine.digest()).toBe(digest);
  after.apply(...writes(21, 2000));
  await after.checkpoint();
  await after.close();
  expect((await openTestState(folder)).machine.digest()).toBe(before.machine.digest());
});

test("a checkpoint has all changes recorded before it was requested, and none recorded while it is written", async () => {
  const folder = await temporaryFolder();
  const before = await openTestState(folder);
  before.apply(...writes(1, 1000));
  const digest = before.machine.digest();
  const durable = before.checkpoint();
  before.apply(...writes(1001, 2000));
  await durable;
  await before.close();
  const after = await openTestState(folder);
  expect(after.saved?.index).toBe(1000);
  expect(after.machine.digest()).toBe(digest);
});

test("the file has exactly the records of the machine, for any commands and checkpoints", async () => {
  const steps = fc.array(
    fc.oneof({ weight: 9, arbitrary: anyCommand }, { weight: 1, arbitrary: fc.constantFrom("checkpoint", "reopen") }),
    {
      minLength: 1,
      maxLength: 60,
      size: "max",
    },
  );
  await fc.assert(
    fc.property(anyBounds, steps, async (bounds, steps) => {
      const folder = await temporaryFolder();
      let state = await openTestState(folder, { bounds });
      for (const step of [...steps, "reopen" as const]) {
        if (typeof step !== "string") {
          state.apply(step);
          continue;
        }
        await state.checkpoint();
        if (step === "checkpoint") continue;
        const records = [...state.machine.records()];
        const digest = state.machine.digest();
        await state.close();
        state = await openTestState(folder, { bounds });
        expect([...state.machine.records()]).toEqual(records);
        expect(state.machine.digest()).toBe(digest);
        expect(state.failures).toEqual([]);
      }
      await state.close();
    }),
    sample.runs(3, 30),
  );
});
