import { expect, test } from "vitest";
import type { Session } from "../../generated/gateway/types.ts";
import { GatewayProcess } from "./fixtures/gateway-process.ts";
import { temporaryFolder } from "./fixtures/temporary-folder.ts";
import { TestClient } from "./fixtures/test-client.ts";

const summaryOf = ({ id, status, updatedAt }: Session) => ({ id, status, updatedAt });

test("idle sessions are inactive at once and keep their order after a crash, a second one, and a shutdown", async () => {
  const gateway = await GatewayProcess.start({ dataDir: await temporaryFolder(), env: { LOG_LEVEL: "warn" } });
  let client = await TestClient.connect(gateway.url);
  const list = async () => (await client.request({ type: "list_sessions" }, "session_list")).sessions.map(summaryOf);
  const restart = async (signal: NodeJS.Signals) => {
    await gateway.end(signal);
    await gateway.restart();
    client = await TestClient.connect(gateway.url);
  };
  const talk = async (sessionId: string) => {
    await client.join(sessionId);
    await client.runTurn(sessionId, "Hello");
    await client.next("session_state", (event) => event.sessionId === sessionId && event.previous === "running");
  };
  for (let count = 0; count < 12; count++) await talk(await client.createSession());
  const before = await list();
  expect(new Set(before.map(({ status }) => status))).toEqual(new Set(["ready"]));
  const inactive = before.map((session) => ({ ...session, status: "inactive" }));

  await restart("SIGKILL");
  expect(await list()).toEqual(inactive);
  await restart("SIGKILL");
  await client.request({ type: "watch_sessions", recent: 12 }, "ack");
  await client.next("activity_synced");
  const watched = client.heard.flatMap((event) => (event.type === "session_activity" ? [summaryOf(event.session)] : []));
  expect(watched).toEqual(expect.arrayContaining(inactive));
  expect(inactive).toEqual(expect.arrayContaining(watched));
  for (const { id } of before) {
    const { events } = await client.request({ type: "get_events", sessionId: id }, "events");
    expect(events.filter((event) => event.type === "session_state" && event.reason === "gateway_restarted")).toEqual([events.at(-1)]);
  }
  expect(await list()).toEqual(inactive);

  for (const { id } of before.slice(-3)) await talk(id);
  const used = await list();
  await restart("SIGTERM");
  expect(await list()).toEqual(used.map((session) => ({ ...session, status: "inactive" })));
  expect(gateway.output.filter((line) => line.includes("failed"))).toEqual([]);
});
