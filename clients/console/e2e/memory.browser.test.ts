import { expect, test } from "vitest";
import { MeasuredPage } from "../../../scripts/bench/browser.ts";
import type { TurnOutput } from "../../../server/agents/runtime/agent-runtime.ts";
import { Work } from "../../../server/files/workspace/testing/work.ts";
import { useGateway } from "../../../server/test/fixtures/shared-gateway.ts";
import { useBrowser } from "../../testing/browser.ts";
import { startRelay } from "../../testing/tcp-relay.ts";

const CALLS = 10;
/** In MiB. */
const TOLERANCE = 3.5;

/** Writes 1,000 events and about 1 MiB. They form few steps, because drawing those takes most of the time. */
function write(output: TurnOutput, turn: number): void {
  for (let call = 0; call < CALLS; call++) {
    const [toolCallId, terminalId] = [`call-${turn}-${call}`, `terminal-${turn}-${call}`];
    output.text(`Test ${call} fails, so that \`retry\` needs *another* look.\n\n`);
    output.emit({ type: "tool_call_start", toolCallId, toolName: "run", title: `npx vitest run ${call}`, kind: "execute" });
    for (let count = 0; count < 95; count++) output.emit({ type: "tool_call_delta", toolCallId, delta: " " });
    output.emit({ type: "tool_call", toolCallId, toolName: "run", input: { command: `npx vitest run ${call}` } });
    output.emit({ type: "terminal.stream", terminalId, stream: "stdout", data: "waits as long as the server says\n" });
    const content = [{ type: "terminal" as const, terminalId }];
    output.emit({ type: "tool_result", toolCallId, output: "x".repeat(2 ** 20 / CALLS), content, durationMs: 12 });
  }
  output.text(`Turn ${turn} is over.`);
}

test("a page that stays open while its session grows does not need more and more memory", async () => {
  const work = await Work.begin(useGateway);
  const page = await MeasuredPage.open(await useBrowser());
  // In a higher window, the page would load the dropped turns again to fill it.
  await page.page.setViewportSize({ width: 800, height: 400 });
  await page.load(`${work.gateway.url}/s/${work.sessionId}`, ".composer");
  let turns = 0;
  const run = async () => {
    await work.turn(async ({ output }) => write(output, ++turns));
    await page.page.getByText(`Turn ${turns} is over.`).first().waitFor({ state: "attached" });
  };
  /** Returns the most memory in MiB, and the most nodes, after each of some turns. */
  const peak = async (count: number) => {
    const most = { memory: 0, nodes: 0 };
    for (let turn = 0; turn < count; turn++) {
      await run();
      most.memory = Math.max(most.memory, (await page.heapBytes()) / 2 ** 20);
      most.nodes = Math.max(most.nodes, await page.nodes());
    }
    return most;
  };
  const start = await peak(1);
  for (let turn = 0; turn < 2; turn++) await run();
  // The page drops old turns once there are five, so each of these rounds has a peak.
  const [first, second] = [await peak(3), await peak(4)];
  // Three turns that stay exceed the tolerance, so four more would too.
  expect(first.memory).toBeGreaterThan(start.memory + TOLERANCE);
  expect(second.memory).toBeLessThan(first.memory + TOLERANCE);
  expect(second.nodes).toBeLessThan(first.nodes * 1.5);
});

test("going from page to page, and losing the connection, leaves no nodes or listeners behind", async () => {
  const work = await Work.begin(useGateway);
  const relay = await startRelay(work.gateway.url);
  const measured = await MeasuredPage.open(await useBrowser());
  const { page } = measured;
  const session = `/s/${work.sessionId}`;
  await measured.load(relay.url + session, ".composer");
  const visit = async (path: string) => {
    const title = await page.title();
    await page.evaluate((address) => {
      history.pushState(null, "", address);
      dispatchEvent(new PopStateEvent("popstate"));
    }, path);
    await expect.poll(() => page.title()).not.toBe(title);
  };
  /** Returns the numbers of nodes and listeners after some rounds. */
  const walk = async (rounds: number) => {
    for (let round = 0; round < rounds; round++) {
      // The page opens another socket for the preferences, which the cut can hit in its handshake.
      const reconnected = page.waitForEvent("websocket", (socket) => socket.url().endsWith("/ws"));
      relay.cut();
      await (await reconnected).waitForEvent("framereceived");
      for (const path of ["/settings", "/", "/operations", session]) await visit(path);
    }
    await page.locator(".composer").waitFor();
    await measured.heapBytes();
    return { nodes: await measured.nodes(), listeners: await measured.listeners() };
  };
  const [first, second] = [await walk(1), await walk(3)];
  expect(second.nodes).toBeLessThan(first.nodes * 1.5);
  expect(second.listeners).toBeLessThan(first.listeners * 1.5);
});
