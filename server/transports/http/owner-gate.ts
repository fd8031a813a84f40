import type { IncomingMessage, ServerResponse } from "node:http";
import type { Duplex } from "node:stream";
import { peerOf } from "../../agents/process/machine-sockets.ts";
import { GatewayError } from "../../core/request/gateway-error.ts";
import { isSameSecret, newToken } from "../../core/security/tokens.ts";
import type { Layout } from "../../core/storage/data-folder/layout.ts";
import { replaceFile } from "../../core/util/durable-files.ts";
import { readIfExists } from "../../core/util/files.ts";
import { rejectRequest, rejectSocket } from "./unroutable.ts";

const COOKIE_ATTRIBUTES = `Path=/; Max-Age=${365 * 24 * 60 * 60}; HttpOnly; SameSite=Lax`;
const OTHER_USER = "This gateway accepts only the user who has started it. Run your own, or forward its port with ssh as that user.";
const UNKNOWN_USER =
  "This gateway accepts only the user who has started it, and cannot identify the user of this connection. Open /?key=KEY once, with the key from the file owner-key in its data folder.";

/** Returns the key of `OwnerGate`, and creates it if the data folder has none. */
export async function ownerKey({ ownerKey: file }: Layout): Promise<string> {
  const stored = (await readIfExists(file))?.trim();
  if (stored) return stored;
  const key = newToken();
  await replaceFile(file, `${key}\n`);
  return key;
}

/**
 * Admits only programs of the gateway's own user. A browser whose user is unknown, such as one on Windows beside WSL, opens a link with a
 * key, which it then keeps as a cookie. Browsers also send cookies to other ports, so the key never admits a known other user.
 */
export class OwnerGate {
  readonly #key: string;

  constructor(key: string) {
    this.#key = key;
  }

  /** Returns whether a request may be served. If not, it has been answered. */
  async admitRequest(request: IncomingMessage, response: ServerResponse): Promise<boolean> {
    const query = new URLSearchParams(request.method === "GET" ? /^\/\?(.*)/.exec(request.url ?? "")?.[1] : "");
    const key = query.get("key");
    const error = await this.#errorOf(request, key === null ? cookiesOf(request) : [key]);
    if (error !== null) rejectRequest(request, response, error);
    if (error !== null || key === null) return error === null;
    // Gateways on other ports have the same cookies.
    const cookie = `owner-key-${this.#key.slice(0, 4)}=${this.#key}; ${COOKIE_ATTRIBUTES}`;
    if ((await peerOf(request.socket)) !== "own") response.setHeader("set-cookie", cookie);
    query.delete("key");
    response.writeHead(303, { location: query.size === 0 ? "/" : `/?${query}`, "cache-control": "no-store" }).end();
    return false;
  }

  /** Like `admitRequest`, for an upgrade. */
  async admitUpgrade(request: IncomingMessage, socket: Duplex): Promise<boolean> {
    // The server no longer handles errors of the connection.
    const destroy = () => socket.destroy();
    socket.on("error", destroy);
    const error = await this.#errorOf(request, cookiesOf(request));
    if (socket.destroyed) return false;
    socket.off("error", destroy);
    if (error !== null) rejectSocket(request, socket, error);
    return error === null;
  }

  async #errorOf({ socket }: IncomingMessage, keys: readonly string[]): Promise<GatewayError | null> {
    const peer = await peerOf(socket);
    if (peer === "own" || (peer === "unknown" && keys.some((key) => isSameSecret(key, this.#key)))) return null;
    return new GatewayError("FORBIDDEN", peer === "other" ? OTHER_USER : UNKNOWN_USER);
  }
}

function cookiesOf({ headers: { cookie = "" } }: IncomingMessage): string[] {
  return [...cookie.matchAll(/(?:^|; )owner-key[\w-]*=([\w-]+)/g)].map(([, value = ""]) => value);
}
