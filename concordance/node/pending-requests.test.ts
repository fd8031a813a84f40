import { expect, onTestFinished, test, vi } from "vitest";
import { PendingRequests } from "./pending-requests.ts";

const waiting = (ms: number) => new PendingRequests<string>(ms, () => new Error("late"));

test("each request gets its own answer, once", async () => {
  const all = waiting(60_000);
  const [one, two] = [all.add(1), all.add("2")];
  all.resolve("2", "second");
  all.resolve(1, "first");
  all.reject(1, new Error("again"));
  expect(await Promise.all([one, two])).toEqual(["first", "second"]);
  expect(all.size).toBe(0);
});

test("all current requests can be resolved at once; later ones are not affected", async () => {
  const all = waiting(60_000);
  const early = [all.add(1), all.add(2)];
  all.resolveAll("now");
  const later = all.add(3);
  expect(await Promise.all(early)).toEqual(["now", "now"]);
  expect(all.size).toBe(1);
  all.resolve(3, "then");
  expect(await later).toBe("then");
});

test("requests time out in order, each after its own time", async () => {
  vi.useFakeTimers();
  onTestFinished(() => void vi.useRealTimers());
  const all = waiting(30);
  const over: string[] = [];
  const add = (id: string) => void all.add(id).catch(({ message }: Error) => over.push(`${id} ${message}`));
  add("early");
  await vi.advanceTimersByTimeAsync(15);
  add("later");
  await vi.advanceTimersByTimeAsync(14);
  expect(over).toEqual([]);
  await vi.advanceTimersByTimeAsync(15);
  expect(over).toEqual(["early late"]);
  await vi.advanceTimersByTimeAsync(1);
  expect(over).toEqual(["early late", "later late"]);
});

test("onSettled is called once, however the request ends", async () => {
  const all = waiting(5);
  let open = 0;
  const wait = (id: number) => {
    open += 1;
    return all.add(id, () => (open -= 1)).catch(() => undefined);
  };
  const ends = [wait(1), wait(2), wait(3), wait(4)];
  all.resolve(1, "");
  all.reject(2, new Error(""));
  expect(open).toBe(2);
  await ends[2];
  all.rejectAll(() => new Error(""));
  await Promise.all(ends);
  expect([open, all.size]).toEqual([0, 0]);
});
