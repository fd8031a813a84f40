import { once } from "node:events";
import { rmSync, symlinkSync } from "node:fs";
import { connect, createServer, type Server, Socket } from "node:net";
import { type HolderSettings, TAKE, useAsChannel } from "./channel.ts";

/*
 * The process that keeps the sockets of a gateway open while that restarts. It reads nothing from them. The next gateway may be a later
 * version, so the messages must not change.
 */

/** Time after which the sockets are closed unless a starting gateway is connected, in ms. */
const HOLD_MS = 30_000;

const { path, link, host, port, descriptors } = JSON.parse(process.argv[2] ?? "") as HolderSettings;
// An earlier signal has started a holder.
if (await succeeds(once(connect(path), "connect"))) process.exit();

const [listening, ...connected] = descriptors;
const sockets = connected.map((fd) => new Socket({ fd, readable: false }));
const server = createServer({ pauseOnConnect: true }, (socket) => sockets.push(socket)).on("error", () => undefined);
const bound = once(server.listen({ fd: listening }), "listening").catch(close);
let gateways = 0;
const expiry = setTimeout(() => gateways === 0 && close(), HOLD_MS);

for (const stale of [path, link]) rmSync(stale, { force: true });
const control = createServer((gateway) => void greet(gateway)).listen(path);
symlinkSync(path, link);
process.stdout.on("error", () => undefined).write("\n");

function succeeds(work: Promise<unknown>): Promise<boolean> {
  return work.then(() => true).catch(() => false);
}

async function greet(gateway: Socket): Promise<void> {
  gateways++;
  gateway.on("error", () => undefined);
  gateway.on("close", () => {
    gateways--;
    expiry.refresh();
  });
  gateway.once("data", (request) => (String(request) === TAKE ? setImmediate(handOver, gateway) : close()));
  await bound;
  gateway.write(JSON.stringify({ host, port, address: server.address() }));
}

async function handOver(gateway: Socket): Promise<void> {
  rmSync(link, { force: true });
  control.close();
  useAsChannel(gateway);
  process.on("disconnect", () => process.exit());
  const send = (kind: string, handle: Server | Socket) => new Promise((sent) => process.send?.(kind, handle, {}, sent));
  await send("server", server);
  server.close();
  // Node.js would keep counting the connections of a server across processes.
  for (const socket of sockets) await send("connection", Object.assign(socket, { server: null }));
  process.disconnect?.();
}

function close(): never {
  rmSync(link, { force: true });
  control.close();
  server.close();
  process.exit();
}
