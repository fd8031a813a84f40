import { afterAll, expect, test } from "vitest";
import { CompiledExamples } from "./compiled-examples.ts";
import { openRpcJudge } from "./openrpc-judge.ts";

/* Ten public protocols. The official validators judge their documents in conformance/documents. */

const examples = await CompiledExamples.make();
afterAll(() => examples[Symbol.asyncDispose]());

test("the code for all protocols passes the type checker at its strictest", async () => {
  expect(await examples.names()).toHaveLength(10);
  expect(await examples.types()).toEqual({ code: 0, output: "" });
});

test("the methods of each protocol are an OpenRPC document", async () => {
  const judge = openRpcJudge();
  const judged = [];
  for (const name of await examples.names()) {
    const document = await examples.document("openrpc", name);
    if (document !== undefined) judged.push([name, judge(document), judge.errors]);
  }
  expect(judged).toEqual(["ethereum", "mcp", "metrics", "petstore", "simple-math"].map((name) => [name, true, null]));
});

const TIMES = { time_in: "2026-01-01T00:00:00Z", time_out: "2026-01-01T00:00:01Z" };
const SUBSCRIBED = { method: "subscribe", success: true, result: { channel: "ticker", symbol: "BTC/USD" }, ...TIMES };
const NOT_SUBSCRIBED = { method: "subscribe", success: false, error: "Unknown pair", ...TIMES };

test.each<[string, object]>([
  ["kraken", SUBSCRIBED],
  ["kraken", NOT_SUBSCRIBED],
  ["kraken", { channel: "heartbeat" }],
  ["slack-rtm", { type: "message", channel: "C1", user: "U1", text: "Hi", ts: "1.2" }],
  ["slack-rtm", { type: "message", subtype: "bot_message", channel: "C1", bot_id: "B1", text: "Hi", ts: "1.2" }],
  ["slack-rtm", { ok: false, reply_to: 1, error: { code: 2, msg: "No text" } }],
  ["gemini", { type: "heartbeat", socket_sequence: 7 }],
  ["streetlights", { command: "on", sentAt: "2026-01-01T00:00:00Z" }],
  ["realtime-speech", { type: "response.output_audio.delta", event_id: "e", response_id: "r", item_id: "i", delta: "AAAA" }],
])("a client of %s understands %j", async (name, event) => {
  const { readEvent } = await examples.module(`${name}/frames.ts`);
  expect(readEvent(JSON.stringify(event))).toEqual({ event, errors: null });
});

test("a client learns what is wrong with an event", async () => {
  const { readEvent } = await examples.module("kraken/frames.ts");
  expect(readEvent('{"channel":"ticker","type":"snapshot"}').errors).toEqual([{ path: "/data", message: "is required" }]);
  expect(readEvent('{"channel":"candles"}').errors).toEqual([{ path: "/channel", message: "is unknown" }]);
});

test("a server of Kraken fills in what a subscription leaves out, and answers in one of two ways", async () => {
  const { readMessage } = await examples.module("kraken/frames.ts");
  const { message, row } = readMessage('{"method":"subscribe","params":{"channel":"ticker","symbol":["BTC/USD"]}}');
  expect(message.params).toEqual({ channel: "ticker", symbol: ["BTC/USD"], event_trigger: "trades", snapshot: true });
  expect(JSON.parse(row.serializeReply(SUBSCRIBED))).toEqual(SUBSCRIBED);
  expect(JSON.parse(row.serializeReply(NOT_SUBSCRIBED))).toEqual(NOT_SUBSCRIBED);
});

test("a message that Slack does not answer has no reply", async () => {
  const { readMessage } = await examples.module("slack-rtm/frames.ts");
  const { row } = readMessage('{"id":1,"type":"typing","channel":"C1"}');
  expect(row).toMatchObject({ reply: null, serializeReply: null });
  expect(await row.handle({ messages: { typing: async () => undefined } }, {}, {})).toBeUndefined();
});

test("connections to Gemini have parameters in their path, query and headers", async () => {
  const { readConnection } = await examples.module("gemini/connections.ts");
  expect(readConnection({ url: "/v1/marketdata/btcusd?bids=false", headers: {} })).toEqual({
    socket: "marketData",
    parameters: { symbol: "btcusd", heartbeat: false, topOfBook: false, bids: false, offers: true, trades: true },
    errors: null,
  });
  const headers = { "x-gemini-apikey": "k", "x-gemini-payload": "p", "x-gemini-signature": "s" };
  expect(readConnection({ url: "/v1/order/events?eventTypeFilter=fill", headers }).parameters).toEqual({
    apiKey: "k",
    payload: "p",
    signature: "s",
    eventTypeFilter: ["fill"],
  });
  expect(readConnection({ url: "/v1/order/events", headers: {} }).errors).toEqual([{ path: "/apiKey", message: "is required" }]);
});

/** Both sides of a connection whose frames reach each other. */
async function connected(name: string, server: object, client: object) {
  const { createServerPeer, createClientPeer } = await examples.module(`${name}/peers.ts`);
  const frames: unknown[] = [];
  const onError = () => {};
  const serverPeer = createServerPeer(server, null, { send: (frame: string) => clientPeer.receive(frame), onError });
  const send = (frame: string) => {
    frames.push(JSON.parse(frame));
    void serverPeer.receive(frame);
  };
  const clientPeer =
    createClientPeer.length === 1 ? createClientPeer({ send, onError }) : createClientPeer(client, null, { send, onError });
  return { client: clientPeer, server: serverPeer, frames };
}

test("both sides of the Model Context Protocol call each other and send notifications", async () => {
  const heard: unknown[] = [];
  const tell = (params: unknown) => heard.push(params);
  const tools = { call: async ({ name }: { name: string }) => ({ content: [{ type: "text", text: name }], secret: 1 }) };
  const { client, server } = await connected(
    "mcp",
    { methods: { rpc: { ping: async () => ({}) }, tools }, notifications: { "notifications/initialized": tell } },
    {
      methods: { rpc: { ping: async () => ({}) }, roots: { list: async () => ({ roots: [] }) } },
      notifications: { "notifications/message": tell },
    },
  );
  expect(await client.call("tools/call", { name: "search" })).toEqual({ content: [{ type: "text", text: "search" }] });
  expect(await server.call("roots/list")).toEqual({ roots: [] });
  expect([await client.call("ping"), await server.call("ping")]).toEqual([{}, {}]);
  client.notify("notifications/initialized");
  server.notify("notifications/message", { level: "info", data: "ready" });
  expect(heard).toEqual([{}, { level: "info", data: "ready" }]);
  await expect(client.call("tools/call", { name: 7 })).rejects.toMatchObject({
    code: -32602,
    data: [{ path: "/name", message: "must be string" }],
  });
});

test("a node of Ethereum takes parameters by position, and returns texts, booleans and null", async () => {
  const rpc = {
    ethGetBalance: async ({ block }: { block: string }) => (block === "latest" ? "0x10" : "0x0"),
    ethSyncing: async () => false,
    ethGetBlockByNumber: async () => null,
  };
  const { client, frames } = await connected("ethereum", { methods: { rpc } }, { notifications: {} });
  const address = `0x${"a".repeat(40)}`;
  expect(await client.call("eth_getBalance", { address })).toBe("0x10");
  expect(await client.call("eth_getBalance", { address, block: "0x1" })).toBe("0x0");
  expect(await client.call("eth_syncing")).toBe(false);
  expect(await client.call("eth_getBlockByNumber", { block: "0x5", isFull: true })).toBe(null);
  expect(frames.map((frame) => (frame as { params: unknown }).params)).toEqual([[address], [address, "0x1"], [], ["0x5", true]]);
});
