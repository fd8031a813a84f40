import { setTimeout as delay } from "node:timers/promises";
import { expect, test } from "vitest";
import type { HistoryMessage, SearchHit, Session } from "../../../generated/gateway/types.ts";
import { useSample } from "../../../scripts/test/sample.ts";
import { Layout } from "../../core/storage/data-folder/layout.ts";
import { changeRows, readRows } from "../../test/fixtures/disk-state.ts";
import { GatewayProcess } from "../../test/fixtures/gateway-process.ts";
import { seededRandom } from "../../test/fixtures/seeded-random.ts";
import { temporaryFolder } from "../../test/fixtures/temporary-folder.ts";
import { ask, PATIENT } from "./testing/searched-gateway.ts";

const sample = useSample();
const KILLS = sample.size(1, 30, "KILLS");

test("whenever the gateway is killed, the index ends up with each message of the logs once", async () => {
  const gateway = await GatewayProcess.start({ dataDir: await temporaryFolder() });
  const random = seededRandom(sample.seed);
  const call = async <Body>(method: string, path: string, body?: object) => {
    const content = body === undefined ? {} : { body: JSON.stringify(body), headers: { "content-type": "application/json" } };
    const response = await fetch(`${gateway.url}/api/v1${path}`, { method, ...content });
    return (response.status === 204 ? undefined : await response.json()) as Body;
  };
  const sessionIds = async () => (await call<{ items: { id: string }[] }>("GET", "/sessions?limit=200")).items.map(({ id }) => id);
  const messagesOf = async (id: string) => (await call<{ items: HistoryMessage[] }>("GET", `/sessions/${id}/messages?limit=200`)).items;
  // This session is never deleted or rewound, so that some messages are left at the end.
  const { id: keptId } = await call<Session>("POST", "/sessions", { agentType: "echo", name: "Talk" });
  await call("POST", `/sessions/${keptId}/turns`, { text: "marker first" });
  /** Some requests fail, for example a rewind during a turn. */
  const change = async () => {
    const ids = await sessionIds();
    const [id, choice, text] = [ids[random(ids.length)] ?? "", random(10), `marker w${random(1000)}`];
    if (ids.length < 3) await call("POST", "/sessions", { agentType: "echo", name: "Talk" });
    else if (choice === 0 && id !== keptId) await call("DELETE", `/sessions/${id}`);
    else if (choice === 1) await call("POST", `/sessions/${id}/fork`, {});
    else if (choice === 2 && id !== keptId) await call("POST", `/sessions/${id}/rewind`, { turnId: (await messagesOf(id)).at(-1)?.turnId });
    else await call("POST", `/sessions/${id}/turns`, { text });
  };
  for (let kill = 0; kill < KILLS; kill++) {
    for (let count = 0; count < 10; count++) await change();
    await ask(gateway.url, "/search", { q: "marker" });
    let isKilled = false;
    const repeat = async (work: () => Promise<unknown>) => {
      while (!isKilled) await work().catch((error: unknown) => expect(isKilled, String(error)).toBe(true));
    };
    // Each search starts a step of the indexing.
    const load = Promise.all([repeat(change), repeat(() => call("GET", "/search?q=marker"))]);
    await delay(50 + random(300));
    isKilled = true;
    await gateway.kill();
    await load;
    await gateway.restart();
  }

  const ids = await sessionIds();
  // Turns that were accepted before the last kill run now.
  const isAtRest = async (id: string) => {
    const queue = await call<{ items: unknown[] }>("GET", `/sessions/${id}/queue`);
    const { status } = await call<Session>("GET", `/sessions/${id}`);
    return queue.items.length === 0 && ["inactive", "ready", "error"].includes(status);
  };
  for (const id of ids) await expect.poll(() => isAtRest(id), PATIENT).toBe(true);
  const keyOf = (sessionId: string, seq: number | undefined, text: string) => `${sessionId} ${seq} ${text}`;
  const expected: string[] = [];
  const found: string[] = [];
  for (const sessionId of ids) {
    const messages = (await messagesOf(sessionId)).filter(({ text }) => text !== "");
    expected.push(...messages.filter(({ text }) => text.includes("marker")).map(({ seq, text }) => keyOf(sessionId, seq, text)));
    const { items } = await ask<{ items: SearchHit[] }>(gateway.url, "/search", { q: "marker", sessionId, limit: "200" });
    found.push(...items.map(({ seq, snippet }) => keyOf(sessionId, seq, snippet.map(({ text }) => text).join(""))));
  }
  expect(expected.length).toBeGreaterThan(0);
  expect(found.sort()).toEqual(expected.sort());
  await gateway.end("SIGTERM");
  const path = new Layout(gateway.dataDir).searchIndex("dev");
  expect(readRows(path, "SELECT id FROM documents WHERE text LIKE '%marker%'")).toHaveLength(expected.length);
  changeRows(path, "INSERT INTO words0 (words0) VALUES ('integrity-check')");
  expect(gateway.output.filter((line) => line.includes("search index"))).toEqual([]);
});
