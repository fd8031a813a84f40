import { setImmediate as nextTurn } from "node:timers/promises";
import { expect, test } from "vitest";
import { stub } from "../../core/request/testing/access-checks.ts";
import type { SessionRuntime } from "../runtime/session-runtime.ts";
import { MAX_CACHED_SESSIONS, SessionMemory, SWEEP_SESSIONS } from "./session-memory.ts";

test("the sessions in memory return to their limit after more were busy, and are not all visited for each new one", async () => {
  let [isBusy, visits, count] = [true, 0, 0];
  const participants = (id: string) => {
    visits++;
    return { size: isBusy || id === "0" ? 1 : 0 };
  };
  const memory = new SessionMemory(stub({ broadcaster: { participants } }));
  const add = async (sessions: number) => {
    for (const end = count + sessions; count < end; count++) {
      memory.add("acme", `${count}`, Promise.resolve({ canUnload: true, log: { tenantId: "acme", id: `${count}` } } as SessionRuntime));
    }
    await nextTurn();
  };
  await add(MAX_CACHED_SESSIONS + 2 * SWEEP_SESSIONS);
  expect(await memory.list()).toHaveLength(count);
  expect(visits).toBeLessThan(2 * count);
  isBusy = false;
  await memory.find("acme", "2", () => expect.unreachable());
  await add(2 * SWEEP_SESSIONS);
  expect(await memory.list()).toHaveLength(MAX_CACHED_SESSIONS);
  const kept = ["0", "1", "2"].filter((id) => memory.get("acme", id) !== undefined);
  expect(kept, "The watched one and the one that was just used").toEqual(["0", "2"]);
});
