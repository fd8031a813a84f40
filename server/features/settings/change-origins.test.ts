import { expect, test } from "vitest";
import { currentOrigin } from "../../core/request/current-origin.ts";
import { ChangeOrigins } from "./change-origins.ts";

const PLACE = { namespace: "tenant:acme/settings", key: "theme" };
const by = (actor: string) => ({ actor, address: "203.0.113.7", correlationId: "request" });

test("the origin of a change is known although the store reports it before it answers", async () => {
  const origins = new ChangeOrigins();
  const answers: ((version: number) => void)[] = [];
  const write = (actor: string) =>
    currentOrigin.run(by(actor), () =>
      origins.track(
        [PLACE],
        () => new Promise<number>((resolve) => answers.push(resolve)),
        (version) => [version],
      ),
    );
  const writes = [write("user:ada"), write("key:build")];
  const found = [1, 2, 3].map((version) => origins.of({ ...PLACE, version }));
  answers[1]?.(2);
  answers[0]?.(1);
  await Promise.all(writes);
  expect(await Promise.all(found)).toEqual([by("user:ada"), by("key:build"), null]);
  // A journal that could not be written is written again.
  expect(await origins.of({ ...PLACE, version: 1 })).toEqual(by("user:ada"));
});

test("a failed write leaves no origin, and the oldest ones are forgotten", async () => {
  const origins = new ChangeOrigins();
  const write = (change: () => Promise<number>) =>
    currentOrigin.run(by("user:ada"), () => origins.track([PLACE], change, (version) => [version]));
  await expect(write(() => Promise.reject(new Error("no")))).rejects.toThrow("no");
  expect(await origins.of({ ...PLACE, version: 1 })).toBeNull();
  for (let version = 1; version <= 2001; version++) await write(async () => version);
  expect(await origins.of({ ...PLACE, version: 1 })).toBeNull();
  expect(await origins.of({ ...PLACE, version: 2 })).toEqual(by("user:ada"));
});
