import { statSync } from "node:fs";
import { setTimeout as delay } from "node:timers/promises";
import type { SearchPage } from "../../../generated/gateway/types.ts";
import { Layout } from "../../../server/core/storage/data-folder/layout.ts";
import { GatewayClient } from "../gateway-client.ts";
import { startGateway } from "../gateway-process.ts";
import { inTemporaryFolder } from "../processes.ts";
import { type Figure, percentile, report } from "../result.ts";
import { QUERIES as TEXT_QUERIES, writeConversations } from "../sample-conversations.ts";
import { TOOL_QUERIES } from "../sample-tool-calls.ts";

/*
 * Searches over REST in a tenant with 100,000 messages, or as many as `SEARCH_MESSAGES` says. The messages are written to the logs of
 * sessions while the gateway is stopped, so that it builds its index from them, as for a tenant that is older than its index.
 */

const MESSAGES = Number(process.env["SEARCH_MESSAGES"] ?? 100_000);
const MESSAGES_PER_SESSION = 200;
const QUERIES = [...TEXT_QUERIES, ...TOOL_QUERIES];
/** Twice the size that a message without tool calls takes in the index, in bytes. */
const MAX_BYTES_PER_MESSAGE = 2 * (MESSAGES > 100_000 ? 1190 : 1300);
const ROUNDS = 7;
const TURNS = 200;
const FRESH_TURNS = 30;
const TENANT = "dev";

await inTemporaryFolder(async (folder) => {
  const first = await startGateway(folder);
  (await GatewayClient.connect(first.port)).close();
  await first.end();
  const layout = new Layout(folder);
  writeConversations(layout, TENANT, MESSAGES / MESSAGES_PER_SESSION, MESSAGES_PER_SESSION);

  const gateway = await startGateway(folder);
  const search = async (query: string) => {
    const response = await fetch(`http://127.0.0.1:${gateway.port}/api/v1/search?limit=20&${query}`);
    if (!response.ok) throw new Error(`The search for ${query} answers with ${response.status}.`);
    return (await response.json()) as SearchPage;
  };
  const timed = async (work: () => Promise<unknown>) => {
    const start = performance.now();
    await work();
    return performance.now() - start;
  };
  const client = await GatewayClient.connect(gateway.port);
  const sessionId = await client.createSession("echo");
  await client.request({ type: "join_session", sessionId });
  // Over REST, because a connection limits its messages.
  const runTurn = async (text: string) => {
    const url = `http://127.0.0.1:${gateway.port}/api/v1/sessions/${sessionId}/turns`;
    const post = fetch(url, { method: "POST", headers: { "content-type": "application/json" }, body: JSON.stringify({ text }) });
    await Promise.all([client.event("turn_complete"), post.then((response) => response.arrayBuffer())]);
  };
  const turnTime = async () => {
    const samples: number[] = [];
    for (let turn = 0; turn < TURNS; turn++) samples.push(await timed(() => runTurn("hello")));
    return percentile(samples, 0.5);
  };

  let turnWhileBuilding = 0;
  const buildMs = await timed(async () => {
    await search("q=start");
    turnWhileBuilding = await turnTime();
    while (!(await search("q=start")).complete) await delay(500);
  });
  const medians: [query: string, ms: number][] = [];
  for (const query of QUERIES) {
    const samples: number[] = [];
    for (let round = 0; round < ROUNDS; round++) samples.push(await timed(() => search(query)));
    if ((await search(query)).total === 0) throw new Error(`The search for ${query} finds nothing.`);
    medians.push([query, percentile(samples, 0.5)]);
  }
  console.error(medians.map(([query, ms]) => `  ${query}: ${ms.toFixed(1)} ms`).join("\n"));
  const [slowest = "", slowestMs = 0] = medians.toSorted(([, one], [, other]) => other - one)[0] ?? [];
  const fresh: number[] = [];
  for (let turn = 0; turn < FRESH_TURNS; turn++) {
    await runTurn(`fresh${turn}x`);
    fresh.push(
      await timed(async () => {
        while ((await search(`q=fresh${turn}x`)).total < 2) await delay(10);
      }),
    );
  }
  const turnAfterwards = await turnTime();
  client.close();
  await gateway.end();

  const size = `${MESSAGES.toLocaleString("en")} messages with tool calls`;
  const target = { at: "most", value: MESSAGES > 100_000 ? 200 : 50 } as const;
  const times = medians.map(([, ms]) => ms);
  const figures: Figure[] = [
    { name: `search in ${size}, median of ${QUERIES.length} queries`, value: percentile(times, 0.5), unit: "ms", target },
    { name: "slowest of these queries", value: slowestMs, unit: "ms", target, note: slowest },
    {
      name: "end of a turn until a search has found it, worst",
      value: Math.max(...fresh),
      unit: "ms",
      target: { at: "most", value: 2000 },
    },
    { name: "building the index", value: buildMs / 1000, unit: "s" },
    {
      name: "size of the index",
      value: statSync(layout.searchIndex(TENANT)).size / 1e6,
      unit: "MB",
      target: { at: "most", value: (MESSAGES * MAX_BYTES_PER_MESSAGE) / 1e6 },
    },
    { name: "echo turn while the index is built, p50", value: turnWhileBuilding, unit: "ms" },
    { name: "echo turn afterwards, p50", value: turnAfterwards, unit: "ms" },
  ];
  report({ row: "search", figures });
});
process.exit(0);
