import { randomBytes } from "node:crypto";
import { writeFile } from "node:fs/promises";
import { join } from "node:path";
import { setTimeout as delay } from "node:timers/promises";
import { fileURLToPath } from "node:url";
import { expect, test } from "vitest";
import { useSample } from "../../scripts/test/sample.ts";
import { GatewayProcess } from "./fixtures/gateway-process.ts";
import { temporaryFolder } from "./fixtures/temporary-folder.ts";
import { TestClient } from "./fixtures/test-client.ts";

const TEST_AGENT = fileURLToPath(new URL("../agents/acp/testing/test-agent.ts", import.meta.url));
const NAMES = Array.from({ length: 60 }, (_, index) => `KEY_${index}`);
/** Times after which the gateway is killed in a rotation, in ms. */
const KILLED_AFTER = useSample().oneIn(2, [5, 40]);

interface Rotation {
  readonly reencrypted: number;
  readonly unreadable: number;
}

async function call<Answer>({ url }: GatewayProcess, method: string, path: string, body: object): Promise<Answer> {
  const headers = { "content-type": "application/json" };
  const response = await fetch(`${url}/api/v1/credentials/${path}`, { method, headers, body: JSON.stringify(body) });
  return (await response.json()) as Answer;
}

test("a gateway that is killed while it replaces the key loses no credential, and completes the replacement later", async () => {
  const [dataDir, folder] = [await temporaryFolder(), await temporaryFolder()];
  const agentsFile = join(folder, "agents.json");
  const agent = { runtime: "acp", command: process.execPath, args: [TEST_AGENT], credentials: NAMES };
  await writeFile(agentsFile, JSON.stringify({ agent }));
  const [old, next] = ["old", "new"].map((id) => `${id}:${randomBytes(32).toString("base64")}`);
  const start = (keys: string) => GatewayProcess.start({ dataDir, env: { AGENTS_FILE: agentsFile, ENCRYPTION_KEYS: keys } });
  // Short values are not removed from what an agent prints.
  const valueIn = (name: string, round: number) => `${round}-${name.slice(4)}`;

  const first = await start(`${old}`);
  for (const name of NAMES) await call(first, "PUT", name, { value: valueIn(name, 0) });
  await first.end("SIGTERM");

  const second = await start(`${next},${old}`);
  for (const [round, ms] of KILLED_AFTER.entries()) {
    const rotating = call(second, "POST", "rotate", {}).catch(() => undefined);
    const written = call(second, "PUT", NAMES[round] ?? "", { value: valueIn(NAMES[round] ?? "", 1) }).catch(() => undefined);
    await delay(ms);
    await second.kill();
    await Promise.all([rotating, written]);
    await second.restart();
  }
  for (const name of NAMES.slice(0, KILLED_AFTER.length)) await call(second, "PUT", name, { value: valueIn(name, 2) });
  expect(await call<Rotation>(second, "POST", "rotate", {})).toMatchObject({ unreadable: 0 });
  expect(await call<Rotation>(second, "POST", "rotate", {})).toMatchObject({ reencrypted: 0, unreadable: 0 });
  await second.end("SIGTERM");

  const third = await start(`${next}`);
  const client = await TestClient.connect(third.url);
  const sessionId = await client.createSession("agent");
  await client.join(sessionId);
  await client.runTurn(sessionId, "environment");
  const said = client.eventsOf(sessionId).flatMap((event) => (event.type === "text_delta" ? [event.text] : []));
  const expected = NAMES.map((name, index) => [name, valueIn(name, index < KILLED_AFTER.length ? 2 : 0)]);
  expect(JSON.parse(said.join(""))).toMatchObject(Object.fromEntries(expected));
  await client.close();
});
