import { connect, type Socket } from "node:net";
import { createInterface } from "node:readline";
import { clientFrame, upgradeRequest } from "../raw-websocket.ts";

/*
 * Many WebSocket clients that only count bytes, so that the server is the bottleneck. Arguments: port, path, clients. Prints
 * {"open": n} when all are connected and idle. Then reads commands from standard input, one per line:
 *
 * {"send": "text"}   every client sends a text frame (unmasked text with a mask of zeros)
 * {"await": bytes}   prints {"ms"} when every client has received this many bytes since the last command
 */

const [port = "0", path = "/", count = "1"] = process.argv.slice(2);
const clients: { socket: Socket; bytes: number }[] = [];
let wanted = Number.POSITIVE_INFINITY;
let reached = 0;
let started = 0;

const HANDSHAKE = upgradeRequest(path);

function open(): Promise<void> {
  return new Promise((resolve) => {
    // Reuse one buffer per client, so that the measurement allocates nothing.
    const buffer = Buffer.allocUnsafe(256 * 1024);
    const client = { socket: undefined as unknown as Socket, bytes: 0 };
    client.socket = connect(
      {
        port: Number(port),
        host: "127.0.0.1",
        noDelay: true,
        onread: {
          buffer,
          callback(length) {
            const before = client.bytes;
            client.bytes += length;
            if (before < wanted && client.bytes >= wanted && ++reached === clients.length) {
              process.stdout.write(`${JSON.stringify({ ms: performance.now() - started })}\n`);
            }
            return true;
          },
        },
      },
      () => {
        client.socket.write(HANDSHAKE);
        clients.push(client);
        resolve();
      },
    );
  });
}

for (let opened = 0; opened < Number(count); opened += 50) {
  await Promise.all(Array.from({ length: Math.min(50, Number(count) - opened) }, open));
}
await quiet();
process.stdout.write(`${JSON.stringify({ open: clients.length })}\n`);

for await (const line of createInterface({ input: process.stdin })) {
  const order = JSON.parse(line) as { send?: string; await?: number };
  if (order.send !== undefined) {
    const bytes = clientFrame(order.send);
    for (const { socket } of clients) socket.write(bytes);
    await quiet();
    process.stdout.write(`${JSON.stringify({ sent: clients.length })}\n`);
  } else {
    reached = 0;
    wanted = order.await ?? 0;
    for (const client of clients) client.bytes = 0;
    started = performance.now();
    process.stdout.write(`${JSON.stringify({ waiting: wanted })}\n`);
  }
}

/** Resolves when no data has arrived for a while. */
async function quiet(): Promise<void> {
  for (let before = -1, now = total(); before !== now; now = total()) {
    before = now;
    await new Promise((resolve) => setTimeout(resolve, 300));
  }
}

function total(): number {
  return clients.reduce((sum, { bytes }) => sum + bytes, 0);
}
