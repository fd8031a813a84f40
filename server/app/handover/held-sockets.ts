import type { AddressInfo, Server, Socket } from "node:net";
import type { Config } from "../../core/config/environment.ts";
import type { HeldSockets } from "../../transports/http/http-listener.ts";
import { CLOSE, HOLDER_LINK, supportsHandover, TAKE, useAsChannel } from "./channel.ts";

const { existsSync, lstatSync, readlinkSync } = process.getBuiltinModule("node:fs");

/** Returns the sockets that the previous gateway has left with a holder; null if there are none that this one can take. */
export async function findHeldSockets({ dataDir, host, port }: Pick<Config, "dataDir" | "host" | "port">): Promise<HeldSockets | null> {
  const link = `${dataDir}/${HOLDER_LINK}`;
  if (!existsSync(link)) return null;
  const path = readlinkSync(link);
  // A stale symlink may lead into the folder for temporary files.
  if (lstatSync(path, { throwIfNoEntry: false })?.uid !== process.getuid?.()) return null;
  const holder = process.getBuiltinModule("node:net").connect(path);
  const closed = new Promise<null>((resolve) => holder.on("error", () => undefined).on("close", () => resolve(null)));
  const greeting = await Promise.race([closed, new Promise((resolve) => holder.once("data", resolve))]);
  if (greeting === null) return null;
  const held = JSON.parse(String(greeting)) as { host: string; port: number; address: AddressInfo };
  const canTake = held.host === host && held.port === port && supportsHandover(holder);
  if (canTake) return { address: held.address, take: (server) => take(holder, server) };
  holder.write(CLOSE);
  return closed;
}

async function take(holder: Socket, server: Server): Promise<void> {
  if (holder.writable) holder.write(TAKE);
  if (!holder.writable) return;
  useAsChannel(holder);
  const receive = (kind: unknown, handle: unknown) => {
    if (kind === "server") server.listen(handle);
    else if (handle) server.emit("connection", Object.assign(handle as Socket, { allowHalfOpen: true }).setNoDelay());
  };
  await new Promise((resolve) => process.on("message", receive).once("disconnect", resolve));
  process.off("message", receive);
}
