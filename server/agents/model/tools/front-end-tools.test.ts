import { once } from "node:events";
import { expect, test, vi } from "vitest";
import type { TurnOutput } from "../../runtime/agent-runtime.ts";
import { FrontEndTools, RESULT_TIMEOUT_MS } from "./front-end-tools.ts";

test("a call without a result ends its turn after the timeout, and the next turn has only its own tools", async () => {
  vi.useFakeTimers({ toFake: ["setTimeout", "clearTimeout"] });
  const ask: TurnOutput["ask"] = (_question, withdrawn) => once(withdrawn as AbortSignal, "abort").then(() => ({ dismissed: true }));
  const output = { ask } as TurnOutput;
  const source = new FrontEndTools();
  source.begin({ context: "", tools: [{ name: "pick" }] }, output);
  const [tool] = await source.tools();
  const action = await tool?.prepare({}, { toolCallId: "c", output, signal: new AbortController().signal, resultUnits: 100 });
  const running = action?.run();
  vi.advanceTimersByTime(RESULT_TIMEOUT_MS);
  await expect(running).rejects.toThrow("no result");
  expect(source.endsTurn).toBe(true);
  source.begin(undefined, output);
  expect([source.endsTurn, await source.tools()]).toEqual([false, []]);
});
