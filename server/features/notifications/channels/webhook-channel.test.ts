import { expect, test } from "vitest";
import type { WebhookNotification } from "../../../../generated/gateway/types.ts";
import { testLog } from "../../../core/observability/testing/test-log.ts";
import type { Message } from "./message.ts";
import { WebhookChannel } from "./webhook-channel.ts";

const MESSAGE = {
  entry: {
    itemId: "91c5e7a3-0f4b-4d28-a6e9-3b7d8c2f1e04",
    kind: "report",
    title: "Q&A",
    text: "<!channel> 1 < 2",
    subject: "automation-runs/f18b3c72-5d9e-4a06-87c4-2e9d1b6f0a35",
    createdAt: "2026-03-12T03:14:05.120Z",
  },
} as Message;

/** Returns what the webhook of a person receives. */
async function sentTo(webhookUrl: string): Promise<WebhookNotification> {
  const bodies: WebhookNotification[] = [];
  const channel = new WebhookChannel({
    settings: { read: async () => ({ settings: { channels: {}, webhookUrl } }) as never },
    fetch: async (_url, request) => {
      bodies.push(JSON.parse(String(request?.body)) as WebhookNotification);
      return new Response("ok");
    },
    publicUrl: null,
    log: testLog(),
  });
  expect(await channel.send({ tenantId: "acme", userId: "ada" } as never, MESSAGE)).toBe(1);
  return bodies[0] as WebhookNotification;
}

test("the text of an agent cannot call everybody in a Slack channel, and stays as it is elsewhere", async () => {
  const slack = await sentTo("https://hooks.slack.com/services/T0/B0/secret");
  expect(slack.text).toContain("Q&amp;A\n&lt;!channel&gt; 1 &lt; 2");
  expect(slack.message).toBe("<!channel> 1 < 2");
  expect((await sentTo("https://chat.example.com/hook")).text).toContain("Q&A\n<!channel> 1 < 2");
});
