import { expect, test } from "vitest";
import { ScriptedNode } from "../testing/scripted-node.ts";
import { Connection, type Waiter } from "./connection.ts";

/** More checks than a silent connection survives while a call is waiting. */
const LOOKS = 20;
const LOOK_MS = 500;

/** A call on a connection, and its outcome. */
async function waitingCall(node: ScriptedNode): Promise<{ connection: Connection; outcome: Promise<string> }> {
  const { promise: outcome, resolve } = Promise.withResolvers<string>();
  const connection = await new Promise<Connection>((opened) => {
    new Connection(node.address, { apiKey: "dev", trust: null, parseJson: JSON.parse }, { opened, closed: () => undefined });
  });
  const waiter: Waiter = {
    deadline: Number.POSITIVE_INFINITY,
    answered: () => resolve("answered"),
    rejected: () => resolve("refused"),
    lost: () => resolve("lost"),
    expired: () => resolve("expired"),
  };
  connection.send("kv/get", "{}", waiter);
  await expect.poll(() => node.calls.length).toBe(1);
  return { connection, outcome };
}

test("an answer that takes long to arrive is a sign of life, a node that sends nothing is dead", async () => {
  const node = await ScriptedNode.start();
  const { connection, outcome } = await waitingCall(node);
  const [socket] = [...node.connections].map((served) => served.socket);
  const payload = Buffer.from(JSON.stringify({ jsonrpc: "2.0", id: 1, result: {} }).padEnd(LOOKS * 10));
  const frame = Buffer.concat([Buffer.from([0x81, 126, payload.length >> 8, payload.length & 0xff]), payload]);
  const size = Math.ceil(frame.length / LOOKS);
  for (let sent = 0; sent < frame.length; sent += size) {
    socket?.write(frame.subarray(sent, sent + size));
    await new Promise((resolve) => setTimeout(resolve, 10));
    connection.check(0, LOOK_MS);
  }
  expect(await outcome).toBe("answered");

  const silent = await ScriptedNode.start();
  const other = await waitingCall(silent);
  // It stops reading, so it answers no ping.
  for (const { socket: deaf } of silent.connections) deaf.pause();
  for (let look = 0; look < LOOKS; look++) other.connection.check(0, LOOK_MS);
  expect(await other.outcome).toBe("lost");
});
