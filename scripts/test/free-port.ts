import { once } from "node:events";
import { createServer, type Server } from "node:net";

/** Below the range of ephemeral ports, so that the system gives nobody else the port of a server that is restarting. */
const [LOWEST, HIGHEST] = [20_000, 32_000];
/** A process owns a block of ports by listening on its first one. */
const BLOCK_SIZE = 50;
/** Ports of this process's blocks that were not returned yet. */
const unused: number[] = [];

/** Returns an unused port on the loopback address. No other call returns it while this process runs, also not in another process. */
export async function freePort(): Promise<number> {
  for (;;) {
    const port = unused.pop();
    if (port === undefined) {
      await reserveBlock();
      continue;
    }
    const server = await listen(port);
    if (server === null) continue;
    await new Promise((resolve) => server.close(resolve));
    return port;
  }
}

async function reserveBlock(): Promise<void> {
  const first = LOWEST + BLOCK_SIZE * Math.floor((Math.random() * (HIGHEST - LOWEST)) / BLOCK_SIZE);
  const lock = await listen(first);
  if (lock === null) return;
  lock.unref();
  for (let port = first + 1; port < first + BLOCK_SIZE; port++) unused.push(port);
}

/** Returns null if the port is taken. */
function listen(port: number): Promise<Server | null> {
  const server = createServer().listen(port, "127.0.0.1");
  return once(server, "listening").then(
    () => server,
    () => null,
  );
}
