import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { text } from "node:stream/consumers";
import { expect, onTestFinished, test } from "vitest";
import type { WebhookNotification } from "../../../generated/gateway/types.ts";
import { addJob } from "../../core/jobs/add-job.ts";
import { JobRunner } from "../../core/jobs/job-runner.ts";
import { testLog } from "../../core/observability/testing/test-log.ts";
import { stub } from "../../core/request/testing/access-checks.ts";
import { openTestStorage } from "../../core/storage/testing/test-storage.ts";
import type { NewItem } from "./inbox/inbox-store.ts";
import { Reminders, type RemindersOptions } from "./requests/reminders.ts";
import { ADA, notifiedPerson } from "./testing/notified-person.ts";

test("whoever runs a session is told on every channel that its agent waits, and the answer clears all of them", async () => {
  const { client, mails, push, inboxOf, ask } = await notifiedPerson();
  const { sessionId, request } = await ask();
  const item = await client.next("inbox_item");
  expect(item).toMatchObject({ kind: "request", sessionId, requestId: request.requestId, closedAt: null, unread: 1 });
  const pushed = await push.changes.until(() => push.received[0]);
  expect(pushed.message).toMatchObject({ tag: `${sessionId} ${request.requestId}`, closed: false, choices: [{ label: "Do not run it" }] });
  await expect.poll(() => mails.recipients).toEqual([["ada@example.com"]]);
  expect(await inboxOf("acme~bob")).toMatchObject({ items: [], unread: 0 });

  await client.request({ type: "answer_question", sessionId, requestId: request.requestId, dismissed: true }, "ack");
  expect(await client.next("inbox_item")).toMatchObject({ itemId: item.itemId, closedAt: expect.any(String), unread: 0 });
  const cleared = await push.changes.until(() => push.received[1]);
  expect(cleared.message).toMatchObject({ tag: pushed.message.tag, closed: true });
  expect(cleared.headers["topic"]).toBe(pushed.headers["topic"]);
  expect(await inboxOf(ADA)).toMatchObject({ items: [{ itemId: item.itemId, closedAt: expect.any(String) }], unread: 0 });
});

test("a request that is answered in time tells nobody", async () => {
  const { client, push, inboxOf, ask } = await notifiedPerson(500);
  const answered = await ask();
  await client.request({ type: "stop_turn", sessionId: answered.sessionId }, "ack");
  const { sessionId } = await ask();
  await client.next("inbox_item");
  await push.changes.until(() => push.received[0]);
  expect((await inboxOf(ADA)).items.map((item) => item.sessionId)).toEqual([sessionId]);
  expect(push.received.map(({ message }) => message.subject)).toEqual([`sessions/${sessionId}`]);
});

test("after 29 s nobody is told that an agent waits, after 31 s whoever runs the session is", async () => {
  const ACME = { kind: "registry", tenantId: "acme" } as const;
  const { storage } = await openTestStorage();
  let now = Date.now();
  const runner = new JobRunner({ storage, logger: testLog(), now: () => now });
  onTestFinished(() => runner.close());
  const told: string[] = [];
  const request = { type: "question_requested", turnId: "t", requestId: "q", question: "Which?" };
  const session = { name: "Greeting", createdBy: "ada", runner: null, requests: [request] };
  const reminders = new Reminders({
    sessions: { summary: async () => session },
    members: { read: async () => ({ removed: 0, role: "member" }), list: async () => [] },
    delivery: {
      notify: async (_tenantId: string, { userId, text: question }: NewItem) => {
        told.push(`${userId}: ${question}`);
        return [];
      },
    },
    delayMs: 30_000,
  } as unknown as RemindersOptions);
  runner.defineJob(reminders.job);
  const ran = { count: 0 };
  runner.defineJob({ type: "test.mark", timeLimit: 1000, run: async () => void ran.count++ });
  await storage.transact(ACME, reminders.asked({ sessionId: "s", requestId: "q" }, now));
  /** Runs everything that is due. */
  const pass = async (seconds: number) => {
    now += seconds * 1000;
    const before = ran.count;
    await storage.transact(ACME, addJob({ type: "test.mark", input: null, priority: "low" }));
    await expect.poll(() => ran.count).toBe(before + 1);
  };
  await pass(29);
  expect(told).toEqual([]);
  await pass(2);
  expect(told).toEqual(["ada: Which?"]);
});

test("the request of a private session is sent only to its readers", async () => {
  const told: string[] = [];
  const requests = [{ type: "question_requested", turnId: "t", requestId: "q", question: "Which?" }];
  const summary = async () => ({ name: "Attempt", createdBy: "ada", runner: "bob", readers: ["ada"], requests });
  const members = { read: async () => ({ removed: 0, role: "member" }), list: async () => [] };
  const notify = async (_tenantId: string, { userId }: NewItem) => {
    told.push(userId);
    return [];
  };
  const { job } = new Reminders(stub({ sessions: { summary }, members, delivery: { notify } }));
  await job.run({ sessionId: "s", requestId: "q" }, stub({ tenantId: "acme" }));
  expect(told).toEqual(["ada"]);
});

test("a person's own webhook gets a text for chats, a test says when nobody accepts it, and devices that are gone are forgotten", async () => {
  const { gateway, push } = await notifiedPerson();
  const received: WebhookNotification[] = [];
  let status = 200;
  const server = createServer(async (request, response) => {
    received.push(JSON.parse(await text(request)) as WebhookNotification);
    response.writeHead(status, { location: "/" }).end();
  });
  await new Promise<void>((resolve) => server.listen(0, "127.0.0.1", resolve));
  onTestFinished(() => void server.close());
  const send = (method: string, path: string, body: object) =>
    gateway.request(method, `/api/v1/me/notifications${path}`, { token: ADA, body });
  expect((await send("PUT", "", { webhookUrl: "http://127.0.0.2/" })).status).toBe(400);
  expect((await send("POST", "/test", { channel: "webhook" })).status).toBe(409);
  await send("PUT", "", { webhookUrl: `http://127.0.0.1:${(server.address() as AddressInfo).port}/` });
  expect((await send("POST", "/test", { channel: "webhook" })).status).toBe(200);
  expect(received).toMatchObject([{ kind: "test", text: expect.stringContaining("This is a test"), url: "https://gateway.example/inbox" }]);
  for (status of [500, 302]) {
    expect(await (await send("POST", "/test", { channel: "webhook" })).json()).toMatchObject({ code: "INTEGRATION_UNAVAILABLE" });
  }

  push.status = 500;
  expect(await (await send("POST", "/test", { channel: "push" })).json()).toMatchObject({ code: "INTEGRATION_UNAVAILABLE" });
  push.status = 410;
  expect((await send("POST", "/test", { channel: "push" })).status).toBe(409);
  const device = await gateway.request("GET", "/api/v1/me/devices/phone", { token: ADA });
  expect(await device.json()).not.toHaveProperty("pushToken");
});
