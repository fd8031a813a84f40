import { existsSync } from "node:fs";
import { expect, test, vi } from "vitest";
import { LIMITS } from "../../../generated/gateway/limits.ts";
import type { InboxPage } from "../../../generated/gateway/types.ts";
import { Metrics } from "../../core/observability/metrics.ts";
import { fakeDiskSpace } from "../../test/fixtures/disk-space.ts";
import { useGateway } from "../../test/fixtures/shared-gateway.ts";
import { startTestGateway } from "../../test/fixtures/test-gateway.ts";
import { fillWorkspace } from "../disk-usage/testing/filled-workspace.ts";
import { diskWarning } from "./disk-warning.ts";
import { monitoredMetrics } from "./testing/monitored-metrics.ts";

const GIB = 1024 ** 3;

test.each([
  [100, 15, undefined],
  [100, 14.9, "low"],
  [100, 5, "low"],
  [100, 4.9, "critical"],
  [1000, 50, undefined],
  [1000, 49, "low"],
  [0, 0, undefined],
])("a disk of %d GiB with %d free is %s", (size, free, level) => {
  expect(diskWarning("FILES_DIR", { size: size * GIB, free: free * GIB }, 0)?.key).toBe(level && `FILES_DIR ${level} 1970-01-01`);
});

test("a disk that fills shows in the metrics and in one inbox of each operator, and has idle workspaces reduced", async () => {
  const setFreeGiB = fakeDiskSpace();
  vi.useFakeTimers({ toFake: ["setInterval", "clearInterval"] });
  let idleMs = 0;
  const gateway = await startTestGateway({ withTokens: true, now: () => Date.now() + idleMs, config: { operators: ["ada"] } });
  const inbox = async (token: string) => ((await (await gateway.request("GET", "/api/v1/inbox", { token })).json()) as InboxPage).items;
  for (const token of ["acme~bob", "acme~ada", "globex~ada"]) await inbox(token);
  const client = await gateway.connect("acme~ada");
  const [idle, used] = [await client.createSession(), await client.createSession()];
  const hasData = (id: string) => existsSync(`${gateway.workspaceOf(id)}/data`);
  for (const id of [idle, used]) await fillWorkspace(gateway.workspaceOf(id));
  await client.join(used);
  idleMs = LIMITS.workspaceIdleOnLowDisk;
  setFreeGiB(10);
  vi.advanceTimersByTime(60_000);
  await expect.poll(() => inbox("acme~ada")).toMatchObject([{ kind: "diskLow", text: expect.stringContaining("10 GiB of 100 GiB") }]);
  expect([await inbox("acme~bob"), await inbox("globex~ada")]).toEqual([[], []]);
  expect(await (await gateway.request("GET", "/metrics")).text()).toContain(`diminuendo_disk_free_bytes{folder="data"} ${10 * GIB}\n`);
  await expect.poll(() => [idle, used].map(hasData), { timeout: 20_000 }).toEqual([false, true]);
});

test("each token is counted once, and an agent cannot invent currencies", async () => {
  const metrics = new Metrics();
  const tokens = { inputTokens: 10, cachedInputTokens: 3, outputTokens: 1 };
  metrics.recordUsage("a", { ...tokens, cost: { amount: "0.25", currency: "USD" }, credits: "2" });
  metrics.recordUsage("a", { ...tokens, cachedInputTokens: 11, cost: { amount: "1", currency: "shells" }, unchargedCredits: "0.5" });
  expect((await metrics.text()).match(/(?<=^diminuendo_).*agent_type="a".*/gm)).toEqual([
    'tokens_total{agent_type="a",kind="input"} 7',
    'tokens_total{agent_type="a",kind="cached_input"} 14',
    'tokens_total{agent_type="a",kind="output"} 2',
    'cost_total{agent_type="a",currency="USD"} 0.25',
    'cost_total{agent_type="a",currency="(other)"} 1',
    'credits_total{agent_type="a"} 2.5',
  ]);
});

test("the alert rules and the dashboard name only metrics that exist", async () => {
  const text = await (await (await useGateway()).request("GET", "/metrics")).text();
  const names = monitoredMetrics().filter((name) => !name.startsWith("diminuendo_cluster_"));
  expect(names).toContain("diminuendo_disk_free_bytes");
  expect(names.filter((name) => !text.includes(`# TYPE ${name} `))).toEqual([]);
});
