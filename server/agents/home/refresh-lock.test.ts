import { expect, test, vi } from "vitest";
import { RefreshLock } from "./refresh-lock.ts";
import { folderWith } from "./testing/folder-with.ts";

test("after a long turn that has not refreshed the tokens, nobody has to wait for them again", async () => {
  const lock = new RefreshLock({ folder: await folderWith({ "auth.json": "{}" }), path: "auth.json" });
  await lock.take();
  await lock.release();
  expect([await lock.take(), await lock.take()]).toEqual(["taken", "busy"]);
  vi.useFakeTimers({ toFake: ["Date"], now: Date.now() + 60_000 });
  await lock.release();
  expect(await lock.take()).toBe("expired");
});
