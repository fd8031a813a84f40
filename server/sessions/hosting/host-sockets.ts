import { createHash, randomUUID } from "node:crypto";
import { chmod, lstat, mkdir, readdir, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join, resolve } from "node:path";
import { nullIfMissing } from "../../files/workspace/workspace-path.ts";
import { HostLink } from "./host-link.ts";
import { portsSocket, takenSocket } from "./host-protocol.ts";

/** Longest path of a socket that every system accepts, in bytes. */
const MAX_SOCKET_PATH_BYTES = 100;

/** Name prefix of sockets whose hosts take new agents of every gateway. */
export const KEPT = "kept-";

/** The sockets by which the gateways of a data folder find its agent hosts. */
export class HostSockets {
  readonly #folder: string;

  constructor(dataDir: string) {
    this.#folder = socketFolderOf(dataDir);
  }

  pathOf(name: string): string {
    return join(this.#folder, name);
  }

  async names(): Promise<string[]> {
    const facts = await lstat(this.#folder).catch(nullIfMissing);
    // A folder of somebody else in the place for temporary files.
    if (facts === null || facts.uid !== (process.getuid?.() ?? facts.uid)) return [];
    return (await readdir(this.#folder)).filter((name) => name.endsWith(".sock"));
  }

  /** Returns the name for a new socket, and creates the folder. @throws Error if it belongs to somebody else */
  async newName(prefix = ""): Promise<string> {
    await this.create();
    return `${prefix}${randomUUID().slice(0, 8)}.sock`;
  }

  /** Creates the folder. @throws Error if it belongs to somebody else */
  async create(): Promise<void> {
    await mkdir(this.#folder, { recursive: true, mode: 0o700 });
    // Agents receive secrets by the sockets. Fails for everybody but the owner.
    await chmod(this.#folder, 0o700);
  }

  /** Connects to an agent host. Removes its socket if it does not answer. */
  async open(name: string): Promise<HostLink | null> {
    const link = await HostLink.open(this.pathOf(name));
    if (link === null) await this.remove(name);
    return link;
  }

  /** Lets no gateway find an agent host any more. */
  async remove(name: string): Promise<void> {
    const socket = this.pathOf(name);
    for (const path of [socket, takenSocket(socket), portsSocket(socket)]) await rm(path, { force: true });
  }
}

/** Returns the path for the socket of an agent host that takes new agents of every gateway. Creates its folder. */
export async function keptSocket(dataDir: string): Promise<string> {
  const sockets = new HostSockets(dataDir);
  return sockets.pathOf(await sockets.newName(KEPT));
}

/** Returns the folder for the sockets of a gateway: in its data folder, unless that has a long path. */
export function socketFolderOf(folder: string): string {
  const dataDir = resolve(folder);
  const inside = join(dataDir, "hosts");
  if (Buffer.byteLength(takenSocket(join(inside, `${KEPT}12345678.sock`))) <= MAX_SOCKET_PATH_BYTES) return inside;
  return join(tmpdir(), `diminuendo-${createHash("sha256").update(dataDir).digest("hex").slice(0, 16)}`);
}
