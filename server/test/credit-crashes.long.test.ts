import { writeFile } from "node:fs/promises";
import { join } from "node:path";
import { setTimeout } from "node:timers/promises";
import { expect, test } from "vitest";
import { useSample } from "../../scripts/test/sample.ts";
import { GatewayProcess } from "./fixtures/gateway-process.ts";
import { temporaryFolder } from "./fixtures/temporary-folder.ts";

const sample = useSample();
const GRANTED = 1000;
/** Turns that begin before each kill. */
const TURNS = 12;

interface Entry {
  kind: string;
  amount: string;
  turnId?: string;
}

test("kills at any moment leave no reservation, and charge each turn that has used tokens exactly once", { timeout: 300_000 }, async () => {
  const dataDir = await temporaryFolder();
  const agentsFile = join(dataDir, "agents.json");
  const pricing = { reserve: "5", turn: "1", outputTokens: "1" };
  await writeFile(agentsFile, JSON.stringify({ priced: { runtime: "demo", script: "echo", pricing } }));
  const gateway = await GatewayProcess.start({ dataDir, env: { AGENTS_FILE: agentsFile } });
  const call = async <Body>(method: string, path: string, body?: object): Promise<Body> => {
    const headers = { "content-type": "application/json" };
    const response = await fetch(`${gateway.url}/api/v1/${path}`, { method, headers, ...(body && { body: JSON.stringify(body) }) });
    return (await response.json()) as Body;
  };
  await call("POST", "billing/grants", { amount: String(GRANTED) });
  const sessions: string[] = [];
  const spending = async () => (await call<{ items: Entry[] }>("GET", "billing/ledger?kind=spending&limit=1")).items;
  // On a busy machine no turn completes within these delays, so the last kill waits for a charge.
  for (const delay of [...sample.oneIn(4, [0, 15, 40, 90]), 200]) {
    const created = await Promise.all(
      Array.from({ length: TURNS }, () => call<{ id: string }>("POST", "sessions", { agentType: "priced" })),
    );
    sessions.push(...created.map(({ id }) => id));
    // The gateway is killed before it has answered all of them.
    const turns = created.map(({ id }) => call("POST", `sessions/${id}/turns`, { text: "one two three four" }).catch(() => undefined));
    await Promise.race([Promise.all(turns), setTimeout(delay)]);
    if (delay === 200) await expect.poll(spending).toHaveLength(1);
    await gateway.kill();
    await Promise.all(turns);
    await gateway.restart();
  }

  const balance = () => call<{ available: string; reserved: string }>("GET", "billing/balance");
  await expect.poll(async () => (await balance()).reserved).toBe("0");
  const completed = new Map<string, string>();
  for (const id of sessions) {
    const log = await fetch(`${gateway.url}/api/v1/sessions/${id}/export`);
    for (const line of (await log.text()).split("\n").filter(Boolean)) {
      const event = JSON.parse(line) as { type?: string; turnId?: string; usage?: { credits?: string } };
      if (event.type === "turn_complete" || (event.type === "turn_error" && event.usage))
        completed.set(event.turnId ?? "", event.usage?.credits ?? "");
    }
  }
  const spent = new Map<string, string>();
  for (let cursor = ""; cursor !== null;) {
    const page = await call<{ items: Entry[]; nextCursor: string | null }>("GET", `billing/ledger?kind=spending&limit=200${cursor}`);
    for (const { turnId = "", amount } of page.items) {
      expect(spent.has(turnId)).toBe(false);
      spent.set(turnId, amount.slice(1));
    }
    if (page.nextCursor === null) break;
    cursor = `&cursor=${page.nextCursor}`;
  }
  expect(completed.size).toBeGreaterThan(0);
  expect(spent).toEqual(completed);
  const total = [...spent.values()].reduce((sum, amount) => sum + Number(amount) * 1e6, 0);
  expect(Number((await balance()).available) * 1e6).toBeCloseTo(GRANTED * 1e6 - total);
});
