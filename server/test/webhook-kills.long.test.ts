import { setTimeout as delay } from "node:timers/promises";
import { expect, test } from "vitest";
import type { JournalEntry, JournalPage } from "../../generated/gateway/types.ts";
import { useSample } from "../../scripts/test/sample.ts";
import { type Answer, accept, answerWith, Endpoint } from "../features/webhooks/testing/endpoint.ts";
import { GatewayProcess } from "./fixtures/gateway-process.ts";
import { seededRandom } from "./fixtures/seeded-random.ts";
import { temporaryFolder } from "./fixtures/temporary-folder.ts";

const sample = useSample();
const KILLS = sample.size(2, 20, "KILLS");
const SESSIONS = 6;
/** Every request with a number that these divide is answered badly. */
const FAULTS: readonly [number, Answer][] = [
  [37, answerWith(500)],
  [59, (response) => void response.destroy()],
];

async function call(method: string, url: string, body: object): Promise<Record<string, unknown>> {
  const response = await fetch(url, { method, headers: { "content-type": "application/json" }, body: JSON.stringify(body) });
  return (await response.json()) as Record<string, unknown>;
}

/** Reads the entries about sessions, oldest first. */
async function entriesAt(url: string): Promise<JournalEntry[]> {
  const entries: JournalEntry[] = [];
  for (let cursor = ""; ;) {
    const response = await fetch(`${url}/api/v1/journal?type=session.&order=oldest&limit=200${cursor}`);
    const page = (await response.json()) as JournalPage;
    entries.push(...page.items);
    if (page.nextCursor === null) return entries;
    cursor = `&cursor=${page.nextCursor}`;
  }
}

test("whenever the gateway is killed, the endpoint receives every entry, and those of a session in their order", async () => {
  const endpoint = await Endpoint.start();
  endpoint.answer = (response, request) => {
    const [, answer = accept] = FAULTS.find(([divisor]) => endpoint.received.length % divisor === 0) ?? [];
    // After a third failure, the next attempt would wait for almost a minute, and after a fourth for longer than the test.
    const isThird = endpoint.received.filter(({ body }) => body === request.body).length > 2;
    (isThird ? accept : answer)(response, request);
  };
  const gateway = await GatewayProcess.start({ dataDir: await temporaryFolder(), env: { WEBHOOK_ALLOW: "127.0.0.1" } });
  const { url } = gateway;
  await call("POST", `${url}/api/v1/webhooks`, { url: endpoint.url, types: ["session."] });
  const random = seededRandom(sample.seed);
  for (let kill = 0; kill < KILLS; kill++) {
    let isOver = false;
    let changes = 0;
    const clients = Array.from({ length: SESSIONS }, async () => {
      const { id } = await call("POST", `${url}/api/v1/sessions`, { agentType: "echo" });
      for (; !isOver; changes++) await call("PATCH", `${url}/api/v1/sessions/${id}`, { name: `Change ${changes}` });
    });
    const ended = Promise.allSettled(clients);
    // Two rounds then have enough requests for each fault.
    await expect.poll(() => changes).toBeGreaterThan(30);
    await delay(random(300));
    await gateway.kill();
    isOver = true;
    await ended;
    await gateway.restart();
  }
  const entries = await entriesAt(url);
  expect(entries.length).toBeGreaterThan(KILLS * SESSIONS);
  await expect.poll(() => new Set(endpoint.received.map(({ headers }) => headers["webhook-id"])).size).toBe(entries.length);
  for (const subject of new Set(entries.map((entry) => entry.subject))) {
    const received = endpoint.received.map(({ body }) => JSON.parse(body) as JournalEntry).filter((entry) => entry.subject === subject);
    // A repeated entry follows directly on its first request.
    const inOrder = received.map(({ id }) => id).filter((id, index, ids) => id !== ids[index - 1]);
    expect(inOrder).toEqual(entries.filter((entry) => entry.subject === subject).map(({ id }) => id));
  }
});
