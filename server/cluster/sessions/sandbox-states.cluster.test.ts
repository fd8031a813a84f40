import { expect, test } from "vitest";
import type { AgentPage } from "../../../generated/gateway/types.ts";
import { startTestCluster } from "../testing/test-cluster.ts";

test("a gateway answers another one with the state of its sandboxes, and lists its own if they are equally open", async () => {
  const cluster = await startTestCluster();
  const failing = await cluster.start({ env: { SANDBOX: "auto", SANDBOX_COMMAND: "false {runner} {workspace} {home}" } });
  const off = await cluster.start();
  const [peer] = off.cluster.others;
  expect(peer?.id).toBe(failing.cluster.id);
  expect(peer && (await off.cluster.call(peer, "sandbox.states", {}))).toMatchObject([["coding-agent", { state: "unavailable" }]]);
  const { items } = (await (await off.request("GET", "/api/v1/agents")).json()) as AgentPage;
  expect(items[0]?.sandbox).toEqual({ state: "off", exceptions: [] });
});
