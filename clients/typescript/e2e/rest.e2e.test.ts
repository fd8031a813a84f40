import { expect, onTestFinished, test } from "vitest";
import { GatewayProcess } from "../../testing/gateway-process.ts";
import { DiminuendoClient, RestClient } from "../src/index.ts";
import { all, rejection } from "../src/testing/test-client.ts";

/** A gateway, and a client with short delays between attempts. */
async function given() {
  const gateway = await GatewayProcess.start();
  return { gateway, rest: new RestClient({ url: gateway.url, retry: { minDelayMs: 20, maxDelayMs: 5000 }, maxRetries: 50 }) };
}

test("sessions are made, changed under their versions, listed and deleted", async () => {
  const { rest } = await given();
  const made = await rest.sessions.create({ body: { agentType: "echo", name: "One" } });
  const sessionId = made.body.id;
  const renamed = await rest.sessions.update({ sessionId, ifMatch: made.etag ?? "", body: { name: "Two" } });
  expect(renamed.body.name).toBe("Two");
  const conflict = await rejection(rest.sessions.update({ sessionId, ifMatch: made.etag ?? "", body: { name: "Three" } }));
  expect(conflict).toMatchObject({ name: "RestError", code: "VERSION_CONFLICT" });
  for (let count = 0; count < 4; count++) await rest.sessions.create({ body: { agentType: "echo" } });
  expect(await all(rest.sessions.list({ limit: 2 }))).toHaveLength(5);
  expect((await rest.sessions.list({ limit: 2 })).body.items).toHaveLength(2);
  await rest.sessions.delete({ sessionId });
  expect(await rejection(rest.sessions.read({ sessionId }))).toMatchObject({ code: "SESSION_NOT_FOUND" });
  expect(await rejection(rest.sessions.create({ body: { agentType: "nobody" } }))).toMatchObject({ code: "AGENT_NOT_FOUND" });
});

test("the same key is done once, and the second answer says that it is the first one", async () => {
  const { rest } = await given();
  const make = () => rest.sessions.create({ idempotencyKey: "mine", body: { agentType: "echo" } });
  const [first, second] = [await make(), await make()];
  expect([first.isReplayed, second.isReplayed]).toEqual([false, true]);
  expect(second.body.id).toBe(first.body.id);
  const other = rejection(rest.sessions.create({ idempotencyKey: "mine", body: { agentType: "coding-agent" } }));
  expect(await other).toMatchObject({ code: "CONFLICT" });
});

test("a stream follows a session through the death of the gateway, each event once and in order", async () => {
  const { gateway, rest } = await given();
  const { body: session } = await rest.sessions.create({ body: { agentType: "echo" } });
  const seqs: number[] = [];
  const stop = new AbortController();
  onTestFinished(() => stop.abort());
  const ends = Promise.withResolvers<void>();
  const run = async (text: string) => void (await rest.sessions.runTurn({ sessionId: session.id, body: { text } }));
  let turns = 0;
  const followed = (async () => {
    for await (const item of rest.follow(session.id, { afterSeq: 0 }, { signal: stop.signal })) {
      if ("seq" in item && item.type !== "session_synced") seqs.push(item.seq);
      if (item.type === "turn_complete" && ++turns === 2) ends.resolve();
      if (item.type === "session_deleted") return;
    }
  })();
  await run("before");
  await expect.poll(() => turns).toBe(1);
  await gateway.kill();
  const restarted = gateway.restart();
  // The request waits for the gateway, and takes effect once.
  await run("after");
  await restarted;
  await ends.promise;
  await rest.sessions.delete({ sessionId: session.id });
  await followed;
  expect(seqs).toEqual(seqs.map((_, index) => index + 1));
  expect(seqs.length).toBeGreaterThan(6);
});

test("what was said is exported as it is downloaded", async () => {
  const { rest } = await given();
  const { body: session } = await rest.sessions.create({ body: { agentType: "echo" } });
  await rest.sessions.runTurn({ sessionId: session.id, body: { text: "Hello export" } });
  await expect.poll(async () => (await rest.sessions.messages({ sessionId: session.id })).body.items.length).toBe(2);
  const { body } = await rest.sessions.export({ sessionId: session.id, format: "markdown" });
  expect(await body.text()).toContain("Hello export");
  expect((await rest.operations.ready()).status).toBe(200);
});

test("files are uploaded, sent with a turn, and downloaded in parts, and the turn is rewound", async () => {
  const { gateway, rest } = await given();
  const { body: file } = await rest.files.create({ body: [new File(["0123456789"], 'a "b".txt'), new Blob(["c"])] });
  expect(file.items).toMatchObject([
    { name: 'a "b".txt', size: 10 },
    { name: "blob", size: 1 },
  ]);
  const part = await rest.files.content({ fileId: file.id, range: "bytes=2-4" });
  expect([part.status, await part.body.text()]).toEqual([206, "234"]);
  const client = new DiminuendoClient({ url: gateway.url });
  onTestFinished(() => client.close());
  await client.connect();
  const { session: created } = await client.createSession({ agentType: "echo" });
  const session = await client.join(created.id);
  const turn = await session.runTurn("look", { attachments: [{ fileId: file.id }] });
  await turn.ended;
  const { messages } = await client.getHistory({ sessionId: created.id });
  expect(messages[0]?.attachments).toMatchObject([{ name: 'a "b".txt', fileId: file.id }]);
  await client.rewindSession({ sessionId: created.id, turnId: turn.id });
  expect((await rest.sessions.messages({ sessionId: created.id })).body.items).toEqual([]);
  await rest.files.delete({ fileId: file.id });
  expect(await rejection(rest.files.read({ fileId: file.id }))).toMatchObject({ code: "FILE_NOT_FOUND" });
});
