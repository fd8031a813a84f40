import { once } from "node:events";
import { createServer } from "node:net";

/** Below the range of ephemeral ports, so that no outgoing connection takes the port of a node that is restarting. */
const [LOWEST, HIGHEST] = [20_000, 32_000];
/** The caller may not listen on its port yet. */
const tried = new Set<number>();

/** Returns an unused port on the loopback address. */
export async function freePort(): Promise<number> {
  for (;;) {
    const port = LOWEST + Math.floor(Math.random() * (HIGHEST - LOWEST));
    if (tried.has(port)) continue;
    tried.add(port);
    const server = createServer();
    const listening = once(server, "listening").then(
      () => true,
      () => false,
    );
    server.listen(port, "127.0.0.1");
    if (!(await listening)) continue;
    await new Promise((resolve) => server.close(resolve));
    return port;
  }
}
