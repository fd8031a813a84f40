import { spawn } from "node:child_process";
import { subscribe, unsubscribe } from "node:diagnostics_channel";
import { once } from "node:events";
import type { Socket } from "node:net";
import { onTestFinished, vi } from "vitest";

const NOBODY = 65534;
const FORWARD = `
  process.setuid(${NOBODY});
  const server = net.createServer((client) => stream.pipeline(client, net.connect(Number(process.argv[1]), "127.0.0.1"), client, () => {}));
  server.listen(0, "127.0.0.1", () => console.log(String(server.address().port)));`;

/**
 * Returns a URL at which a server of this process sees the test as another user of the machine. Only root can become one. For anybody
 * else, the server takes itself for another user until the test ends.
 */
export async function asAnotherUser(url: string): Promise<string> {
  if (process.getuid?.() !== 0) {
    const spy = vi.spyOn(process as { geteuid(): number }, "geteuid").mockReturnValue(NOBODY + 1);
    onTestFinished(() => spy.mockRestore());
    return url;
  }
  const child = spawn(process.execPath, ["-e", FORWARD, new URL(url).port], { stdio: ["ignore", "pipe", "inherit"] });
  onTestFinished(() => void child.kill());
  return `http://127.0.0.1:${Number(String(await once(child.stdout, "data")))}`;
}

/** Keeps a server of this process from finding the user of new connections, until the test ends. */
export function hideUser(url: string): void {
  const hide = (message: unknown) => {
    const { socket } = message as { socket: Socket };
    // No socket of the machine has this port.
    if (socket.localPort === Number(new URL(url).port)) Object.defineProperty(socket, "remotePort", { value: 0 });
  };
  subscribe("net.server.socket", hide);
  onTestFinished(() => void unsubscribe("net.server.socket", hide));
}
