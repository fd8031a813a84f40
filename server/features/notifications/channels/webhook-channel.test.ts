import { expect, test } from "vitest";
import type { WebhookNotification } from "../../../../generated/gateway/types.ts";
import { testLog } from "../../../core/observability/testing/test-log.ts";
import type { Message } from "./message.ts";
import { WebhookChannel } from "./webhook-channel.ts";

const MESSAGE = {
  entry: {
    itemId: "91c5e7a3-0f4b-4d28-a6e9-3b7d8c2f1e04",
    kind: "report",
    title: "Q&A @all",
    text: "<!channel> 1 < 2",
    subject: "automation-runs/f18b3c72-5d9e-4a06-87c4-2e9d1b6f0a35",
    createdAt: "2026-03-12T03:14:05.120Z",
  },
} as Message;

/** Returns what the webhook of a person receives. */
async function sentTo(webhookUrl: string, text = MESSAGE.entry.text): Promise<WebhookNotification> {
  const bodies: WebhookNotification[] = [];
  const channel = new WebhookChannel({
    settings: { read: async () => ({ settings: { channels: {}, webhookUrl } }) as never },
    fetch: async (_url, request) => {
      bodies.push(JSON.parse(String(request?.body)) as WebhookNotification);
      return new Response("ok");
    },
    publicUrl: "https://gateway.example",
    logger: testLog(),
  });
  expect(await channel.send({ tenantId: "acme", userId: "ada" } as never, { ...MESSAGE, entry: { ...MESSAGE.entry, text } })).toBe(1);
  return bodies[0] as WebhookNotification;
}

const LINK = `https://gateway.example/${MESSAGE.entry.subject}`;
const TEXT = `Report: Q&A @\u200ball\n<\u200b!channel> 1 < 2\n${LINK}`;
const DISCORD = "https://discord.com/api/webhooks/123/secret?thread_id=4";

test("what a chat shows mentions nobody, and programs get the message as it is", async () => {
  expect(await sentTo("https://chat.example.com/hook")).toMatchObject({ text: TEXT, title: "Q&A @all", message: "<!channel> 1 < 2" });
  const slack = await sentTo("https://hooks.slack.com/services/T0/B0/secret");
  expect(slack.text).toContain("Q&amp;A @\u200ball\n&lt;\u200b!channel&gt; 1 &lt; 2");
});

test("Discord, Google Chat and Teams get the fields that they require", async () => {
  expect(await sentTo(DISCORD)).toMatchObject({ content: TEXT, allowed_mentions: { parse: [] } });
  expect(await sentTo("https://chat.googleapis.com/v1/spaces/AAA/messages?key=a&token=b")).toEqual({ text: TEXT });
  expect(await sentTo("https://prod-1.westus.logic.azure.com/workflows/a1/triggers/manual/paths/invoke?sig=a")).toMatchObject({
    type: "message",
    attachments: [{ contentType: "application/vnd.microsoft.card.adaptive", content: { type: "AdaptiveCard", body: [{ text: TEXT }] } }],
  });
});

test("a message that is too long for a chat is shortened, says so, and keeps its link", async () => {
  const room = 2000 - (await sentTo(DISCORD, "")).text.length;
  expect((await sentTo(DISCORD, "a".repeat(room))).text).toHaveLength(2000);
  for (const [url, message, length, end] of [
    [DISCORD, "a".repeat(room + 1), 2000, "a…"],
    [DISCORD, `\`\`\`\n${"👍".repeat(4000)}\n\`\`\``, 2000, "👍…\n```"],
    [`https://chat.example.com/hooks/${"a".repeat(24)}/${"b".repeat(48)}`, "a".repeat(10_000), 5000, "a…"],
    ["https://chat.example.com/hook", "@".repeat(10_000), 20_000, "…"],
  ] as const) {
    const { text } = await sentTo(url, message);
    expect(text.length).toBeLessThanOrEqual(length);
    expect(text).toContain(`${end}\n(shortened)\n${LINK}`);
  }
});
