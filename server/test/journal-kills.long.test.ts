import { randomUUID } from "node:crypto";
import { setTimeout as delay } from "node:timers/promises";
import { expect, test } from "vitest";
import type { JournalEntry, SessionPage } from "../../generated/gateway/types.ts";
import { useSample } from "../../scripts/test/sample.ts";
import { GatewayProcess } from "./fixtures/gateway-process.ts";
import { seededRandom } from "./fixtures/seeded-random.ts";
import { temporaryFolder } from "./fixtures/temporary-folder.ts";

const sample = useSample();
const KILLS = sample.size(2, 20, "KILLS");
const CLIENTS = 8;

interface Sent {
  key: string;
  /** ID of the session; null if the gateway was killed before it answered. */
  id: string | null;
}

async function create(url: string, key: string): Promise<{ status: number; id: string }> {
  const response = await fetch(`${url}/api/v1/sessions`, {
    method: "POST",
    headers: { "content-type": "application/json", "idempotency-key": key },
    body: '{"agentType":"echo"}',
  });
  return { status: response.status, id: ((await response.json()) as { id: string }).id };
}

/** Reads all pages of a list. */
async function everything<Item>(url: string, path: string): Promise<Item[]> {
  const items: Item[] = [];
  for (let cursor = ""; ;) {
    const page = (await (await fetch(`${url}/api/v1${path}&limit=200${cursor}`)).json()) as { items: Item[]; nextCursor: string | null };
    items.push(...page.items);
    if (page.nextCursor === null) return items;
    cursor = `&cursor=${page.nextCursor}`;
  }
}

test("whenever the gateway is killed, each session has one entry, and a repeated request its first answer", async () => {
  const gateway = await GatewayProcess.start({ dataDir: await temporaryFolder() });
  const sent: Sent[] = [];
  const random = seededRandom(sample.seed);
  for (let kill = 0; kill < KILLS; kill++) {
    let isOver = false;
    const clients = Array.from({ length: CLIENTS }, async () => {
      while (!isOver) {
        const request: Sent = { key: randomUUID(), id: null };
        sent.push(request);
        request.id = await create(gateway.url, request.key).then(
          ({ id }) => id,
          () => null,
        );
      }
    });
    const answered = () => sent.filter(({ id }) => id !== null).length;
    await expect.poll(answered).toBeGreaterThan(answered() + 1);
    await delay(random(300));
    isOver = true;
    await gateway.kill();
    await Promise.all(clients);
    await gateway.restart();
  }
  const { url } = gateway;
  const sessions = await everything<SessionPage["items"][number]>(url, "/sessions?includeArchived=true");
  const entries = await everything<JournalEntry>(url, "/journal?order=oldest");
  expect(sessions.length).toBeGreaterThan(KILLS);
  const created = entries.filter(({ type }) => type === "session.created").map(({ subject }) => subject);
  expect(created.toSorted()).toEqual(sessions.map(({ id }) => `sessions/${id}`).toSorted());
  expect(entries.map(({ sequence }) => sequence)).toEqual(entries.map((_, index) => index + 1));
  // Every session is the answer to one key, also if the gateway was killed before it answered.
  const ids = new Set<string>();
  for (const { key, id } of sent) {
    const again = await create(url, key);
    if (id !== null) expect(again).toEqual({ status: 201, id });
    // A key whose request has changed nothing stays claimed for a minute.
    else expect([201, 409]).toContain(again.status);
    if (again.status !== 201) continue;
    expect(ids).not.toContain(again.id);
    ids.add(again.id);
  }
  expect(sessions.filter(({ id }) => !ids.has(id))).toEqual([]);
});
