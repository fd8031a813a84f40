import { expect, test } from "vitest";
import { Endpoint } from "../../features/webhooks/testing/endpoint.ts";
import { startMailServer } from "../../test/fixtures/mail-server.ts";
import { SseClient } from "../../test/fixtures/sse-client.ts";
import { ADA, ask, BEHIND_MS, PATIENT, startTwoGateways } from "./testing/two-gateways.ts";

test("a request on one gateway is told once by another: in inboxes, by email, by webhook and in the journal, and its link answers", async () => {
  const [mails, endpoint] = await Promise.all([startMailServer(), Endpoint.start()]);
  mails.accept();
  const email = { smtpUrl: mails.url, from: "gateway@example.com" };
  // The reminder is due at once by the clock of the worker, and not by that of the owner.
  const config = { reminderMs: BEHIND_MS / 2, publicUrl: "https://gateway.example", email, webhookNetworks: ["127.0.0.1"] };
  const { owner, worker } = await startTwoGateways({ config });
  const clients = await Promise.all([owner.connect(ADA), worker.connect(ADA)]);
  const [client] = clients;
  await ask(worker, "POST", "/webhooks", { url: endpoint.url, types: ["permission."] });
  const journal = await SseClient.open(`${worker.url}/api/v1/journal`, { authorization: `Bearer ${ADA}` });
  const sessionId = await client.createSession("coding-agent");
  await client.join(sessionId);
  await client.request({ type: "run_turn", sessionId, text: "/hello Ada" }, "ack");

  await journal.next("permission.asked");
  for (const each of clients) expect(await each.next("inbox_item")).toMatchObject({ sessionId, unread: 1 });
  await expect.poll(() => mails.messages.length, PATIENT).toBe(1);
  const plain = mails.messages[0]?.replace(/=\r?\n/g, "").replaceAll("=3D", "=") ?? "";
  const { pathname, searchParams } = new URL(/https:\S+choice=\d+/.exec(plain)?.[0] ?? "");
  expect((await fetch(`${worker.url}${pathname}`, { method: "POST", body: searchParams })).status).toBe(200);
  expect(await client.next("approval_resolved")).toMatchObject({ approved: false, userId: "ada" });

  for (const each of clients) await each.next("inbox_item", ({ closedAt }) => typeof closedAt === "string");
  const types = (await endpoint.receive(2)).map(({ body }) => (JSON.parse(body) as { type: string }).type);
  expect(types).toEqual([expect.stringContaining("permission.asked"), expect.stringContaining("permission.answered")]);
  expect(clients.map(({ heard }) => heard.filter(({ type }) => type === "inbox_item").length)).toEqual([2, 2]);
  expect(mails.messages).toHaveLength(1);
});
