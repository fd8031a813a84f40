import { expect, test } from "vitest";
import { InterruptedWork } from "./interrupted-work.ts";

test("the reminder repeats the request, with the end of the latest outputs", () => {
  const work = new InterruptedWork();
  for (let number = 0; number <= 20; number++) work.record(`call ${number}.`, `START${"x".repeat(2000)}\nEND`);
  const request = { type: "text", text: "Build it" } as const;
  const [first, note] = work.reminder([request]);
  expect(first).toBe(request);
  expect(note).toEqual({ type: "text", text: expect.stringMatching(/call 1\..*x\\nEND.*call 20\./) });
  expect(JSON.stringify(note)).not.toMatch(/call 0\.|START/);
});
