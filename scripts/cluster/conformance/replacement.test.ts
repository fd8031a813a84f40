import { EventEmitter } from "node:events";
import { devNull } from "node:os";
import { expect, test, vi } from "vitest";
import { stub } from "../../../server/core/request/testing/access-checks.ts";
import { Replacement } from "./replacement.ts";

vi.mock("node:timers/promises", () => ({ setTimeout: (ms: number) => new Promise((resolve) => setTimeout(resolve, ms)) }));

test("gateways are replaced only while their cluster has clients", async () => {
  vi.useFakeTimers();
  const gateway = stub({ role: "all", child: { kill: vi.fn() }, exited: Promise.resolve(0), lastOutput: () => "" });
  const [replacement, start] = [new Replacement([gateway]), vi.fn(async () => gateway)];
  void replacement.run(stub({ add: vi.fn(), remove: vi.fn() }), start, devNull);
  const replacedInMinute = async () => {
    start.mockClear();
    await vi.advanceTimersByTimeAsync(60_000);
    return start.mock.calls.length;
  };
  expect(await replacedInMinute()).toBe(0);
  const client = new EventEmitter();
  replacement.targetsOf(stub(client));
  expect(await replacedInMinute()).toBe(6);
  client.emit("close");
  expect(await replacedInMinute()).toBe(1);
});
