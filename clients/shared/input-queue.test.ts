import { expect, test } from "vitest";
import { InputQueue } from "./input-queue.ts";

test("a long paste arrives whole and in order, before the keys that follow it", async () => {
  const sent: string[] = [];
  const queue = new InputQueue(
    async (data) => sent.push(data),
    ({ message }) => expect.fail(message),
  );
  const paste = `a${"😀".repeat(100_000)}`;
  queue.add(paste);
  queue.add("\r");
  await expect.poll(() => sent.join("") === `${paste}\r`).toBe(true);
  expect(Math.max(...sent.map(({ length }) => length))).toBeLessThanOrEqual(65_536);
});

test("a failure is reported, and the Enter after the lost text is not sent", async () => {
  const [sent, errors]: [string[], Error[]] = [[], []];
  const reject = (data: string) => Promise.reject(new Error(String(sent.push(data))));
  new InputQueue(reject, (error) => errors.push(error)).add(`${"a".repeat(200_000)}\r`);
  await expect.poll(() => errors.length > 0 && errors.length === sent.length).toBe(true);
  expect(sent.join("")).not.toContain("\r");
});
