import { readFile, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { expect } from "vitest";
import { eventually } from "../../../../scripts/test/eventually.ts";
import { testWith } from "../../../../scripts/test/needs.ts";
import { Layout } from "../../../core/storage/data-folder/layout.ts";
import { TestClient } from "../../../test/fixtures/test-client.ts";
import { runningWith } from "../../process/testing/processes.ts";
import { ASK, PRICING, startMetered } from "./testing/metered-gateway.ts";

const test = testWith("bwrap");

/** Its response has 1,000 input and 50 output tokens so far, and never ends. */
const ASK_ENDLESSLY = `${ASK.replace('"m"', '"endless"')} -N`;

test("a check, a failed turn and a request between turns are charged, and parallel requests end with the credits", async () => {
  const { provider, rest, client, sessionId, workspace } = await startMetered({ ...PRICING, reserve: "0.5" }, "8");
  expect(JSON.stringify(await rest("/agents")).match(/"meteredByProxy":\w+/g)).toEqual(['"meteredByProxy":true']);
  expect(await rest("/agents/coder/check", {})).toMatchObject({ ready: true });
  expect(await rest("/billing/balance")).toMatchObject({ available: "7", reserved: "0" });

  expect(await client.runTurn(sessionId, `${ASK}; kill $PPID`)).toMatchObject({ code: "AGENT_FAILED", usage: { credits: "1" } });

  // The first two late requests are charged to this turn.
  const first = await client.runTurn(
    sessionId,
    `(until test -e later; do sleep 0.02; done; ${ASK}; ${ASK}; ${ASK}; ${ASK} > second) >/dev/null 2>&1 & ${ASK}`,
  );
  expect(first).toMatchObject({ usage: { credits: "1" } });
  await writeFile(join(workspace, "later"), "");
  const { turnId } = await client.next("turn_started", ({ startedBy }) => startedBy === "agent");
  await eventually(async () => expect(await readFile(join(workspace, "second"), "utf8")).toContain("Hello"));
  await client.request({ type: "stop_turn", sessionId }, "ack");
  expect(await client.turnEnd(turnId)).toMatchObject({ usage: { inputTokens: 2000, credits: "2" } });

  expect(JSON.stringify(await rest("/billing/ledger"))).not.toContain('"system"');

  const end = await client.runTurn(sessionId, `for i in 1 2 3 4 5 6; do ${ASK} >> answers & done; wait`);
  expect(end).toMatchObject({ type: "turn_error", code: "INSUFFICIENT_CREDITS", usage: { credits: "2" } });
  expect(provider.requests).toHaveLength(9);
  expect(await rest("/billing/balance")).toMatchObject({ available: "-1", reserved: "0" });
});

test("a request just after a turn is charged to it, without its price and without another turn", async () => {
  const { rest, client, sessionId, workspace } = await startMetered({ ...PRICING, turn: "0.1" }, "100");
  const first = await client.runTurn(sessionId, `(until test -e later; do sleep 0.02; done; ${ASK}) >/dev/null 2>&1 & ${ASK}`);
  await writeFile(join(workspace, "later"), "");
  await eventually(async () => expect(await rest("/billing/balance")).toMatchObject({ available: "97.9", reserved: "0" }));
  expect(new Set(JSON.stringify(await rest("/billing/ledger")).match(/(?<="turnId":")[^"]+/g))).toEqual(new Set([first.turnId]));
  expect(JSON.stringify(await rest(`/sessions/${sessionId}/events`)).match(/"turn_started"/g)).toHaveLength(1);
});

test("a request that is open when its session is deleted is charged", async () => {
  const { rest, client, sessionId, workspace } = await startMetered(PRICING, "100");
  await client.request({ type: "run_turn", sessionId, text: `${ASK_ENDLESSLY} > answer` }, "ack");
  await eventually(async () => expect(await readFile(join(workspace, "answer"), "utf8")).toContain("message_start"));
  await rest(`/sessions/${sessionId}`, undefined, "DELETE");
  expect(await rest("/billing/balance")).toMatchObject({ available: "99", reserved: "0" });
});

test("a turn that ends with the gateway is charged what the proxy has counted", async () => {
  const { gateway, rest, client, sessionId } = await startMetered(PRICING, "100", { outlivesGateway: false });
  await client.request({ type: "run_turn", sessionId, text: `${ASK}; sleep 60` }, "ack");
  await client.next("usage.updated");
  await gateway.kill();
  await gateway.restart();
  await (await TestClient.connect(gateway.url)).join(sessionId);
  await eventually(async () => expect(await rest("/billing/balance")).toMatchObject({ available: "99", reserved: "0" }));
});

test("an agent is not silent while its model answers requests", async () => {
  const { client, sessionId } = await startMetered({ ...PRICING, reserve: "50" }, "100", { silenceMs: 3000 });
  const end = await client.runTurn(sessionId, `for i in $(seq 8); do ${ASK} > answer; sleep 0.5; done`);
  expect(end).toMatchObject({ type: "turn_complete", usage: { inputTokens: 8000 } });
});

test("a turn whose request is rejected costs no tokens, and one that may have gone round the proxy costs `unreported`", async () => {
  const { client, sessionId } = await startMetered({ ...PRICING, turn: "0.1" }, "100", { env: { REPORTS_NOTHING: "1" } });
  const usage = { inputTokens: 0, outputTokens: 0, credits: "0.1", meteredByProxy: true };
  expect(await client.runTurn(sessionId, ASK.replace('"m"', '"rejected"'))).toMatchObject({ type: "turn_complete", usage });
  expect(await client.runTurn(sessionId, "true")).toMatchObject({ usage: { credits: "5" } });
});

test.each([
  ["after", `${ASK};`, 3],
  ["before", "", 2],
])("tokens are charged once if the gateway is killed %s the first request, and the agent host later", async (_when, first, count) => {
  const { provider, gateway, rest, client, sessionId, workspace } = await startMetered(PRICING, "100");
  const text = `${first} touch begun; until test -e away; do sleep 0.02; done; ${ASK}; ${ASK}; sleep 60`;
  await client.request({ type: "run_turn", sessionId, text }, "ack");
  await eventually(() => readFile(join(workspace, "begun")));
  await client.next("session_state", ({ status }) => status === "running");
  const hosts = runningWith(gateway.dataDir);
  expect(hosts).toHaveLength(1);
  await gateway.kill();
  await writeFile(join(workspace, "away"), "");
  const record = new Layout(gateway.dataDir).usageRecord(sessionId);
  await eventually(async () => expect(await readFile(record, "utf8")).toContain(`"inputTokens":${count}000`));
  for (const pid of hosts) process.kill(pid, "SIGKILL");
  await gateway.restart();
  await (await TestClient.connect(gateway.url)).join(sessionId);
  const balance = { available: String(100 - count), reserved: "0" };
  await eventually(async () => expect(await rest("/billing/balance")).toMatchObject(balance));
  expect(provider.requests).toHaveLength(count);
});
