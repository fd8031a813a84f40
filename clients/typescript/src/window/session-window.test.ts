import { expect, onTestFinished, test } from "vitest";
import { scriptedSettings } from "../../../../server/agents/testing/scripted-agents.ts";
import { Work } from "../../../../server/files/workspace/testing/work.ts";
import { useGateway } from "../../../../server/test/fixtures/shared-gateway.ts";
import { SessionChat } from "../chat/session-chat.ts";
import type { DiminuendoClient } from "../gateway/client.ts";
import { rejection, testClient } from "../testing/test-client.ts";
import { textOf } from "../view/selectors.ts";

/** Opens a chat, with the subscription that React's strict mode ends at once. */
async function open(client: DiminuendoClient, sessionId: string, lastTurns?: number): Promise<SessionChat> {
  const chat = new SessionChat(client, sessionId, "queue", lastTurns);
  chat.subscribe(() => undefined)();
  onTestFinished(chat.subscribe(() => undefined));
  await chat.until(({ isLoading }) => !isLoading);
  return chat;
}

const answersOf = ({ state }: SessionChat) => state.view.turns.map(textOf);

async function answer(work: Work, ...texts: string[]): Promise<void> {
  for (const text of texts) await work.turn(async ({ output }) => output.text(text));
}

test("a chat opens with its last turns and the state of all, and loads the others while a turn streams", async () => {
  const work = await Work.begin(useGateway);
  const { sessionId } = work;
  const client = testClient(work.gateway.url);
  work.agents.firstSettings = scriptedSettings("plan");
  await work.turn(async ({ output }) => {
    output.emit({ type: "plan.updated", entries: [] });
    output.emit({ type: "usage.updated", inputTokens: 7, outputTokens: 2 });
    output.text("One");
  });
  await answer(work, "Two");
  await work.turn(async ({ output }) => {
    output.text("Three");
    for (let count = 0; count < 6; count++) await work.client.request({ type: "steer", sessionId, content: "Hurry" }, "ack");
  });
  const whole = await open(client, sessionId);
  await whole.send({ id: "four", role: "user", parts: [{ type: "text", text: "Go" }] });
  const { output } = await work.agents.next();
  output.text("Fo");
  void output.ask({ question: "Who?" });
  await whole.send({ id: "five", role: "user", parts: [{ type: "text", text: "Later" }] });
  await whole.until(({ view }) => view.requests.length === 1 && view.queue.length === 1);

  const chat = await open(client, sessionId, 2);
  const { plan, settings, usage, requests, queue, status } = whole.state.view;
  expect([plan?.entries, settings?.modes?.currentModeId, usage.inputTokens]).toEqual([[], "plan", 7]);
  expect(chat.state).toMatchObject({ hasEarlier: true, view: { plan, settings, usage, requests, queue, status } });
  expect(chat.state.messages).toEqual(whole.state.messages.slice(4));
  expect((await open(client, sessionId, 4)).state.hasEarlier).toBe(false);

  const loaded = chat.loadEarlier();
  expect(chat.state.isLoadingEarlier).toBe(true);
  output.text("ur");
  await loaded;
  for (const each of [whole, chat]) await each.until(() => answersOf(each).at(-1) === "Fo\n\nur");
  expect(chat.state).toEqual(whole.state);
});

test("rewound turns do not count, and a rewind of all loaded turns loads earlier ones", async () => {
  const work = await Work.begin(useGateway);
  const { sessionId } = work;
  const client = testClient(work.gateway.url);
  await answer(work, "One", "Two", "Three", "Rewound", "Rewound, too");
  const { turns } = (await open(client, sessionId)).state.view;
  await client.rewindSession({ sessionId, turnId: turns[3]?.id ?? "" });
  await answer(work, "Four");
  expect(answersOf(await open(client, sessionId, 2))).toEqual(["Three", "Four"]);

  const chat = await open(client, sessionId, 1);
  await client.rewindSession({ sessionId, turnId: turns[2]?.id ?? "" });
  await chat.until(() => answersOf(chat)[0] === "Two");
  await chat.loadEarlier();
  expect([answersOf(chat), chat.state.hasEarlier]).toEqual([["One", "Two"], false]);
});

test("calls in the meantime load once, also across a reconnect, and a closed chat rejects them", async () => {
  const work = await Work.begin(useGateway);
  const sockets: WebSocket[] = [];
  class KnownSocket extends WebSocket {
    readonly index = sockets.push(this);
  }
  await answer(work, "One", "Two", "Three");
  const chat = await open(testClient(work.gateway.url, { WebSocket: KnownSocket }), work.sessionId, 1);
  sockets[0]?.close();
  await Promise.all([chat.loadEarlier(), chat.loadEarlier(), answer(work, "Four")]);
  await chat.until(() => answersOf(chat).at(-1) === "Four");
  expect([answersOf(chat), sockets.length]).toEqual([["Two", "Three", "Four"], 2]);
  const reason = new Error("Closed");
  chat.close(reason);
  expect(await rejection(chat.loadEarlier())).toBe(reason);
});

test.each([0, -1, 1.5, Number.NaN, Number.POSITIVE_INFINITY, "20", null])("lastTurns: %s fails without connecting", async (lastTurns) => {
  const client = testClient((await useGateway()).url);
  const error = await rejection(open(client, "any", lastTurns as number));
  expect([error.name, error.message, client.state]).toEqual(["TypeError", expect.stringMatching(/^lastTurns must be/), "closed"]);
});
