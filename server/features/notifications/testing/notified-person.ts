import { expect } from "vitest";
import type { InboxPage } from "../../../../generated/gateway/types.ts";
import { startMailServer } from "../../../test/fixtures/mail-server.ts";
import { startTestGateway } from "../../../test/fixtures/test-gateway.ts";
import { TestPushService } from "./push-service.ts";

export const ADA = "acme~ada";

/**
 * Starts a gateway that tells people soon, with a mail server, and with a browser of Ada that has registered for push messages.
 *
 * @param reminderMs time after which she is told that an agent waits
 */
export async function notifiedPerson(reminderMs = 100) {
  const mails = await startMailServer();
  mails.accept();
  const push = await TestPushService.start();
  const gateway = await startTestGateway({
    withTokens: true,
    config: {
      reminderMs,
      publicUrl: "https://gateway.example",
      email: { smtpUrl: mails.url, from: "gateway@example.com" },
      webhookNetworks: ["127.0.0.1"],
    },
  });
  const client = await gateway.connect(ADA);
  const registered = await gateway.request("PUT", "/api/v1/me/devices/phone", {
    token: ADA,
    body: { name: "Phone", pushToken: push.token },
  });
  expect(registered.status).toBe(201);
  const inboxOf = async (token: string) => (await (await gateway.request("GET", "/api/v1/inbox", { token })).json()) as InboxPage;
  /** Lets an agent ask for a permission in a new session. */
  const ask = async () => {
    const sessionId = await client.createSession("coding-agent");
    await client.join(sessionId);
    await client.request({ type: "run_turn", sessionId, text: "/hello Ada" }, "ack");
    return { sessionId, request: await client.next("permission_requested", (event) => event.sessionId === sessionId) };
  };
  return { gateway, client, mails, push, inboxOf, ask };
}

/** Returns the links of an email that answer, by their labels. */
export function linksIn(email = ""): Map<string, string> {
  const plain = email.replace(/=\r?\n/g, "").replaceAll("=3D", "=");
  return new Map([...plain.matchAll(/^(.+):\r?\n(https:\S+)/gm)].map(([, label = "", url = ""]) => [label, url]));
}
