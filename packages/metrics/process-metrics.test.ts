import { execFileSync } from "node:child_process";
import { expect, test } from "vitest";

const PROGRAM = `
  import { setTimeout } from "node:timers/promises";
  import { Registry } from "prom-client";
  import { collectProcessMetrics } from "./process-metrics.ts";
  const registry = new Registry();
  const began = performance.now();
  collectProcessMetrics(registry);
  await setTimeout(1);
  const before = performance.nodeTiming.uvMetricsInfo.loopCount;
  await setTimeout(300);
  const iterations = performance.nodeTiming.uvMetricsInfo.loopCount - before;
  Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 350);
  await setTimeout(1);
  await setTimeout(1);
  const delay = /^nodejs_eventloop_lag_max_seconds (.*)/m.exec(await registry.metrics())[1] * 1000;
  console.log(JSON.stringify({ iterations, delay, elapsed: performance.now() - began }));
`;

test("metrics report the delay of a blocked event loop, and rarely wake an idle one", () => {
  const output = execFileSync(process.execPath, ["--input-type=module", "-e", PROGRAM], { cwd: import.meta.dirname, encoding: "utf8" });
  const { iterations, delay, elapsed } = JSON.parse(output);
  expect(iterations).toBeLessThan(20);
  expect(delay).toBeGreaterThan(90);
  expect(delay).toBeLessThan(elapsed - 300);
});
