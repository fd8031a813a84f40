import { setTimeout as delay } from "node:timers/promises";
import { expect, test } from "vitest";
import { LIMITS } from "../../../../generated/gateway/limits.ts";
import type { RoomEventPage, RoomParticipantPage } from "../../../../generated/gateway/types.ts";
import { useSample } from "../../../../scripts/test/sample.ts";
import { GatewayProcess } from "../../../test/fixtures/gateway-process.ts";
import { seededRandom } from "../../../test/fixtures/seeded-random.ts";
import { temporaryFolder } from "../../../test/fixtures/temporary-folder.ts";

const sample = useSample();
const KILLS = sample.size(2, 20, "KILLS");

test("whenever the gateway is killed, an agent answers each event once", async () => {
  const random = seededRandom(sample.seed);
  const gateway = await GatewayProcess.start({ dataDir: await temporaryFolder() });
  const call = async <Body>(path: string, body?: object): Promise<Body> => {
    const post = { method: "POST", headers: { "content-type": "application/json" }, body: JSON.stringify(body) };
    const response = await fetch(`${gateway.url}/api/v1/rooms${path}`, body === undefined ? {} : post);
    expect(response.status).toBeLessThan(300);
    return response.json() as Promise<Body>;
  };
  // The agent repeats its prompt, and so the events that it has received.
  const answered = async () => {
    const { items } = await call<RoomEventPage>("/help/events?event=answer&limit=200");
    return items.flatMap(({ data }) => JSON.stringify(data).match(/question-\d+/g) ?? []);
  };
  const events = [{ name: "ask" }, { name: "answer", history: { enabled: true, limit: 200 } }];
  await call("", { id: "help", name: "Help", events, agents: [{ agentType: "echo", events: ["ask"], answerEvent: "answer" }] });
  const asked: string[] = [];
  for (let kill = 0; kill < KILLS; kill++) {
    for (let count = 1 + random(2); count > 0; count--) {
      asked.push(`question-${asked.length}`);
      await call("/help/events", { event: "ask", data: asked.at(-1) });
    }
    // The first kill comes before anything else is stored. Later ones hit all stages of a turn.
    if (kill > 0) await delay(random(2 * LIMITS.roomAgentInterval));
    await gateway.kill();
    await gateway.restart();
    await expect.poll(answered).toContain(asked.at(-1));
  }
  const idle = { working: false, waitingEvents: 0 };
  await expect.poll(() => call<RoomParticipantPage>("/help/participants")).toMatchObject({ agents: [idle] });
  expect(await answered()).toEqual(asked);
});
