import { expect, test, vi } from "vitest";
import { DropGate, isMarkedDroppable } from "./drop-gate.ts";

test("a fast mouse stays below the server's limit, without a pause", async () => {
  vi.useFakeTimers({ toFake: ["performance"] });
  const gate = new DropGate(600, 10_000);
  let outcomes = "";
  for (let ms = 0; ms < 10_000; ms += 5) {
    outcomes += (await gate.pass(100, async () => "x")) ?? "-";
    vi.advanceTimersByTime(5);
  }
  expect(outcomes.replaceAll("-", "").length).toBeLessThan(600);
  expect(outcomes).not.toContain("----");
});

test("* marks only the names without their own definition", () => {
  expect(["message", "constructor"].map((name) => isMarkedDroppable(name, { message: false, "*": true }))).toEqual([false, true]);
});
