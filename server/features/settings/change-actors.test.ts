import { expect, test } from "vitest";
import { currentActor } from "../../core/request/call.ts";
import { ChangeActors } from "./change-actors.ts";

const PLACE = { namespace: "tenant:acme/settings", key: "theme" };
const by = (actor: string) => ({ actor, address: "203.0.113.7", correlationId: "request" });

test("the actor of a change is known although the store reports it before it answers", async () => {
  const actors = new ChangeActors();
  const answers: ((version: number) => void)[] = [];
  const write = (actor: string) =>
    currentActor.run(by(actor), () =>
      actors.track(
        [PLACE],
        () => new Promise<number>((resolve) => answers.push(resolve)),
        (version) => [version],
      ),
    );
  const writes = [write("user:ada"), write("key:build")];
  const found = [1, 2, 3].map((version) => actors.of({ ...PLACE, version }));
  answers[1]?.(2);
  answers[0]?.(1);
  await Promise.all(writes);
  expect(await Promise.all(found)).toEqual([by("user:ada"), by("key:build"), null]);
  // A journal that could not be written is written again.
  expect(await actors.of({ ...PLACE, version: 1 })).toEqual(by("user:ada"));
});

test("a failed write leaves no actor, and the oldest ones are forgotten", async () => {
  const actors = new ChangeActors();
  const write = (change: () => Promise<number>) =>
    currentActor.run(by("user:ada"), () => actors.track([PLACE], change, (version) => [version]));
  await expect(write(() => Promise.reject(new Error("no")))).rejects.toThrow("no");
  expect(await actors.of({ ...PLACE, version: 1 })).toBeNull();
  for (let version = 1; version <= 2001; version++) await write(async () => version);
  expect(await actors.of({ ...PLACE, version: 1 })).toBeNull();
  expect(await actors.of({ ...PLACE, version: 2 })).toEqual(by("user:ada"));
});
