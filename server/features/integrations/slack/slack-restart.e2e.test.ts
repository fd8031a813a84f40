import { expect, test } from "vitest";
import { GatewayProcess } from "../../../test/fixtures/gateway-process.ts";
import { temporaryFolder } from "../../../test/fixtures/temporary-folder.ts";
import { buttonsOf, MockSlack, shownText } from "./testing/mock-slack.ts";

/** Starts a gateway in dev mode, whose only member is the developer, and connects it to a mock of Slack. */
async function start(agentType: string): Promise<{ gateway: GatewayProcess; slack: MockSlack }> {
  const slack = await MockSlack.start();
  slack.addPerson("UDEV", "developer@example.com");
  const gateway = await GatewayProcess.start({ dataDir: await temporaryFolder(), env: { INTEGRATION_NETWORKS: "127.0.0.1" } });
  const body = JSON.stringify({ token: "xoxb-1", appToken: "xapp-1", agentType, url: slack.url });
  const headers = { "content-type": "application/json" };
  const response = await fetch(`${gateway.url}/api/v1/integrations/slack`, { method: "PUT", headers, body });
  expect(response.status).toBe(200);
  return { gateway, slack };
}

async function eventsOf(gateway: GatewayProcess, type: string): Promise<unknown[]> {
  const { items } = (await (await fetch(`${gateway.url}/api/v1/journal?type=${type}`)).json()) as { items: unknown[] };
  return items;
}

test("a message is handled once if the gateway is killed between receiving and answering it", async () => {
  const { gateway, slack } = await start("echo");
  // The message is stored, but the gateway does not know its author yet.
  slack.fail("users.info", { afterMs: 60_000 });
  const mention = slack.write("UDEV", "C1", "<@UBOT> once");
  const envelope = await slack.deliver(mention);
  await slack.changes.until(() => slack.acknowledged.includes(envelope) && slack.calls.includes("users.info"));
  await gateway.kill();
  await gateway.restart();
  await slack.changes.until(() => slack.answersIn(mention).some((answer) => shownText(answer).includes("once")));
  await slack.deliver(mention);
  const reply = await slack.say("UDEV", "C1", "twice", mention.ts);
  await slack.changes.until(() => slack.answersIn(reply).some((answer) => shownText(answer).includes("twice")));
  expect(slack.answersIn(mention)).toHaveLength(2);
  // The journal of the tenant follows the log of the session in the background.
  await expect.poll(async () => (await eventsOf(gateway, "turn.completed")).length).toBe(2);
  expect(await eventsOf(gateway, "turn.started")).toHaveLength(2);
});

test("a message that was sent when the gateway was killed is found again, and the thread learns how the turn ended", async () => {
  const { gateway, slack } = await start("coding-agent");
  // Slack shows the message, but its answer does not arrive.
  slack.fail("chat.postMessage", { isDone: true, afterMs: 60_000 });
  const mention = await slack.say("UDEV", "C1", "<@UBOT> greet");
  await slack.changes.until(() => slack.answersIn(mention).length === 1 && slack.calls.includes("chat.postMessage"));
  await gateway.kill();
  await gateway.restart();
  await slack.changes.until(() => slack.answersIn(mention).some((answer) => shownText(answer).includes("The turn failed")));
  expect(slack.answersIn(mention).filter((answer) => shownText(answer).includes("Working"))).toEqual([]);
  expect(slack.answersIn(mention).flatMap(buttonsOf)).toEqual([]);
  const keys = slack.answersIn(mention).map(({ metadata }) => JSON.stringify(metadata));
  expect(new Set(keys).size).toBe(keys.length);
});
