import { randomUUID } from "node:crypto";
import { setTimeout as delay } from "node:timers/promises";
import { expect, test } from "vitest";
import type { Job, JournalEntry, RecordedRun, SessionPage, WebhookDelivery } from "../../generated/gateway/types.ts";
import { useSample } from "../../scripts/test/sample.ts";
import { Endpoint } from "../features/webhooks/testing/endpoint.ts";
import { GatewayProcess } from "./fixtures/gateway-process.ts";
import { seededRandom } from "./fixtures/seeded-random.ts";
import { temporaryFolder } from "./fixtures/temporary-folder.ts";

const sample = useSample();
const KILLS = sample.size(1, 50, "KILLS");
const CLIENTS = 6;
const ENDS = ["turn.completed", "turn.failed", "turn.stopped"];

interface Body extends Record<string, unknown> {
  id: string;
}

/** Calls an endpoint. Returns null if the gateway is killed before it answers. */
async function call(url: string, method: string, path: string, body?: object): Promise<Body | null> {
  const headers = { "content-type": "application/json", ...(method === "POST" ? { "idempotency-key": randomUUID() } : {}) };
  try {
    const response = await fetch(`${url}/api/v1${path}`, {
      method,
      headers,
      ...(body === undefined ? {} : { body: JSON.stringify(body) }),
    });
    return response.ok ? ((await response.json()) as Body) : null;
  } catch {
    return null;
  }
}

/** Reads all pages of a list. */
async function everything<Item>(url: string, path: string): Promise<Item[]> {
  const items: Item[] = [];
  for (let cursor = ""; ;) {
    const page = (await call(url, "GET", `${path}${path.includes("?") ? "&" : "?"}limit=200${cursor}`)) as unknown as {
      items: Item[];
      nextCursor: string | null;
    };
    items.push(...page.items);
    if (page.nextCursor === null) return items;
    cursor = `&cursor=${page.nextCursor}`;
  }
}

/** Returns the values that occur more than once. */
function repeated(values: readonly unknown[]): unknown[] {
  return values.filter((value, index) => values.indexOf(value) !== index);
}

test("kills during sessions, turns, automations and webhooks lose and repeat nothing that is recorded once", async () => {
  const random = seededRandom(sample.seed);
  const endpoint = await Endpoint.start();
  const gateway = await GatewayProcess.start({ dataDir: await temporaryFolder(), env: { WEBHOOK_ALLOW: "127.0.0.1", LOG_LEVEL: "error" } });
  const { url } = gateway;
  const webhook = await call(url, "POST", "/webhooks", { url: endpoint.url, types: ["session.", "turn."] });
  const automation = await call(url, "POST", "/automations", {
    name: "Look back",
    agentType: "echo",
    prompt: "Sum up {{event.subject}}",
    triggers: [{ type: "event", types: ["session.archived"] }],
    overlap: "queue",
  });
  const acknowledged: string[] = [];
  for (let kill = 0; kill < KILLS; kill++) {
    let isOver = false;
    const before = acknowledged.length;
    const clients = Array.from({ length: CLIENTS }, async () => {
      while (!isOver) {
        const session = await call(url, "POST", "/sessions", { agentType: "echo" });
        if (session === null) continue;
        acknowledged.push(session.id);
        for (let turn = 0; turn < 3 && !isOver; turn++) {
          await call(url, "POST", `/sessions/${session.id}/turns`, { text: "Hello", clientTurnId: randomUUID(), whenBusy: "queue" });
        }
        // The automation is slower than the clients.
        if (random(10) === 0) await call(url, "POST", `/sessions/${session.id}/archive`);
      }
    });
    await expect.poll(() => acknowledged.length).toBeGreaterThan(before + 1);
    await delay(200 + random(600));
    isOver = true;
    await gateway.kill();
    await Promise.all(clients);
    await gateway.restart();
  }

  // Everything that was begun comes to its end.
  const entries = () => everything<JournalEntry>(url, "/journal?order=oldest");
  const turnsOf = (all: readonly JournalEntry[], types: readonly string[]) =>
    all.filter(({ type }) => types.includes(type)).map(({ data }) => String(data["turnId"]));
  await expect
    .poll(async () => {
      const all = await entries();
      const ended = new Set(turnsOf(all, ENDS));
      return turnsOf(all, ["turn.started"]).filter((turnId) => !ended.has(turnId));
    })
    .toEqual([]);
  const openJobs = async () => {
    const states = ["queued", "running", "failed", "dead"];
    const open = (await Promise.all(states.map((state) => everything<Job>(url, `/jobs?state=${state}`)))).flat();
    // Jobs that were killed several times in a row wait.
    for (const { id, runAt } of open) if (runAt !== undefined) await call(url, "POST", `/jobs/${id}/retry`);
    return open;
  };
  // Readers of the journal add their jobs later. Entries are read last, so that none is newer than the check.
  const isAtRest = async () => {
    const runs = await everything<RecordedRun>(url, `/automations/${automation?.id}/runs`);
    const deliveries = await everything<WebhookDelivery>(url, `/webhooks/${webhook?.id}/deliveries`);
    const open = await openJobs();
    // Turns that were queued at the kill run now. The journal lags behind their logs, until a list of sessions brings it up to date.
    const sessions = await everything<SessionPage["items"][number]>(url, "/sessions?includeArchived=true");
    const types = (await entries()).map(({ type }) => type);
    const countOf = (pattern: RegExp) => types.filter((type) => pattern.test(type)).length;
    return {
      open,
      isIdle: sessions.every(({ status }) => status !== "activating" && status !== "running"),
      hasRuns: runs.length >= countOf(/^session\.archived$/),
      hasDeliveries: deliveries.length >= countOf(/^(session|turn)\./),
    };
  };
  await expect.poll(isAtRest).toEqual({ open: [], isIdle: true, hasRuns: true, hasDeliveries: true });

  const all = await entries();
  expect(all.map(({ sequence }) => sequence)).toEqual(all.map((_, index) => index + 1));
  const sessions = (await everything<SessionPage["items"][number]>(url, "/sessions?includeArchived=true")).map(
    ({ id }) => `sessions/${id}`,
  );
  expect(acknowledged.length).toBeGreaterThan(KILLS);
  expect(acknowledged.filter((id) => !sessions.includes(`sessions/${id}`))).toEqual([]);
  const created = all.filter(({ type }) => type === "session.created").map(({ subject }) => subject);
  expect(created.toSorted()).toEqual(sessions.toSorted());
  expect(repeated(turnsOf(all, ["turn.started"]))).toEqual([]);
  expect(repeated(turnsOf(all, ENDS))).toEqual([]);

  const archived = all.filter(({ type }) => type === "session.archived");
  const runs = await everything<RecordedRun>(url, `/automations/${automation?.id}/runs`);
  expect(runs.length).toBe(archived.length);
  expect(runs.filter(({ status }) => status !== "succeeded" && status !== "failed")).toEqual([]);
  expect(repeated(runs.map(({ sessionId }) => sessionId))).toEqual([]);

  const sent = all.filter(({ type }) => /^(session|turn)\./.test(type)).map(({ id }) => id);
  const deliveries = await everything<WebhookDelivery>(url, `/webhooks/${webhook?.id}/deliveries`);
  expect(deliveries.map(({ entryId }) => entryId).toSorted()).toEqual(sent.toSorted());
  expect(deliveries.filter(({ state }) => state !== "succeeded")).toEqual([]);
  expect(new Set(endpoint.received.map(({ headers }) => headers["webhook-id"]))).toEqual(new Set(sent));
});
