import { spawn } from "node:child_process";
import type { Server, Socket } from "node:net";
import { resolve } from "node:path";
import { fileURLToPath } from "node:url";
import type { Config } from "../../core/config/environment.ts";
import { HostSockets } from "../../sessions/hosting/host-sockets.ts";
import { descriptorOf, HOLDER_LINK, type HolderSettings } from "./channel.ts";

const PROGRAM = fileURLToPath(new URL("./holder.ts", import.meta.url));
const FIRST_DESCRIPTOR = 3;

/**
 * Returns a function that starts the holder with the listening socket and connections. The holder has its copies when that function
 * returns, and the next gateway can find it when the promise resolves.
 */
export async function prepareHolder({
  dataDir,
  host,
  port,
}: Pick<Config, "dataDir" | "host" | "port">): Promise<(sockets: readonly (Server | Socket)[]) => Promise<void>> {
  const folder = new HostSockets(dataDir);
  await folder.create();
  return (sockets) =>
    new Promise((started, reject) => {
      const descriptors = sockets.map((_, index) => FIRST_DESCRIPTOR + index);
      const settings: HolderSettings = { path: folder.pathOf(HOLDER_LINK), link: resolve(dataDir, HOLDER_LINK), host, port, descriptors };
      // Not as a child, which would remain a zombie after `process.execve`.
      const { stdout } = spawn("/bin/sh", ["-c", '"$@" &', "sh", process.execPath, PROGRAM, JSON.stringify(settings)], {
        env: {},
        stdio: ["ignore", "pipe", "ignore", ...sockets.map(descriptorOf)],
      }).on("error", reject);
      stdout?.once("end", () => reject(new Error("The holder of the sockets has exited.")));
      stdout?.once("data", () => started(void stdout.destroy()));
    });
}
