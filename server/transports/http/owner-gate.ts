import type { IncomingHttpHeaders, IncomingMessage, ServerResponse } from "node:http";
import type { Duplex } from "node:stream";
import { makePrivateFolder } from "../../../packages/event-log/folder-access.ts";
import { peerOf } from "../../../packages/network/peer-user.ts";
import type { Connection } from "../../../packages/network/tcp-sockets.ts";
import { GatewayError } from "../../core/request/gateway-error.ts";
import { isSameSecret, newToken } from "../../core/security/tokens.ts";
import type { Layout } from "../../core/storage/data-folder/layout.ts";
import { replaceFile } from "../../core/util/durable-files.ts";
import { readIfExists } from "../../core/util/files.ts";
import { bearerOf } from "../../core/util/http-headers.ts";
import { rejectRequest, rejectSocket } from "./unroutable.ts";

/** By this prefix the SDKs know to send the key with the upgrade of a WebSocket, instead of in a message. */
const KEY_PREFIX = "dimok_";
const COOKIE_ATTRIBUTES = `Path=/; Max-Age=${365 * 24 * 60 * 60}; HttpOnly; SameSite=Lax`;
const OTHER_USER = "This gateway accepts only the user who has started it. Run your own, or forward its port with ssh as that user.";
const UNKNOWN_USER =
  "This gateway accepts only the user who has started it, and cannot identify the user of this connection. Take the key from the file owner-key in its data folder. In a browser, open /?key=KEY once. In a program, send it as Authorization: Bearer KEY.";
const NO_KEY = "This gateway cannot identify the user of this connection, and cannot read or create the file owner-key in its data folder.";

/** Returns the key of `OwnerGate`, and creates it if the data folder has none. */
export async function ownerKey({ root, ownerKey: file }: Layout): Promise<string> {
  const stored = (await readIfExists(file))?.trim();
  if (stored) return stored;
  const key = `${KEY_PREFIX}${newToken()}`;
  makePrivateFolder(root);
  await replaceFile(file, `${key}\n`);
  return key;
}

/**
 * Admits only programs of the gateway's own user. A client whose user is unknown, such as one on Windows beside WSL, needs a key: as a
 * bearer token, or in a link that sets a cookie. Browsers also send cookies to other ports, so the key never admits a known other user.
 */
export class OwnerGate {
  readonly #layout: Layout;
  /** Read or created for the first unknown user. */
  #key: Promise<string | null> | undefined;

  constructor(layout: Layout) {
    this.#layout = layout;
  }

  /** Returns whether a connection may be served, given the headers of a request. */
  async admits(socket: Connection, headers: IncomingHttpHeaders): Promise<boolean> {
    return (await this.#errorOf(socket, keysOf(headers))) === null;
  }

  /** Returns whether a request may be served. If not, it has been answered. */
  async admitRequest(request: IncomingMessage, response: ServerResponse): Promise<boolean> {
    const query = new URLSearchParams(request.method === "GET" ? /^\/\?(.*)/.exec(request.url ?? "")?.[1] : "");
    const key = query.get("key");
    const error = await this.#errorOf(request.socket, key === null ? keysOf(request.headers) : [key]);
    if (error !== null) rejectRequest(request, response, error);
    if (error !== null || key === null) return error === null;
    // Gateways on other ports have the same cookies.
    const cookie = `owner-key-${key.slice(-4)}=${key}; ${COOKIE_ATTRIBUTES}`;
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
    const error = await this.#errorOf(request.socket, keysOf(request.headers));
    if (socket.destroyed) return false;
    socket.off("error", destroy);
    if (error !== null) rejectSocket(request, socket, error);
    return error === null;
  }

  async #errorOf(socket: Connection, keys: readonly string[]): Promise<GatewayError | null> {
    const peer = await peerOf(socket);
    if (peer !== "unknown") return peer === "own" ? null : new GatewayError("FORBIDDEN", OTHER_USER);
    this.#key ??= ownerKey(this.#layout).catch(() => null);
    const own = await this.#key;
    if (own !== null) return keys.some((key) => isSameSecret(key, own)) ? null : new GatewayError("FORBIDDEN", UNKNOWN_USER);
    this.#key = undefined;
    return new GatewayError("FORBIDDEN", NO_KEY);
  }
}

function keysOf(headers: IncomingHttpHeaders): string[] {
  const cookies = [...(headers.cookie ?? "").matchAll(/(?:^|; )owner-key[\w-]*=([\w-]+)/g)].map(([, value = ""]) => value);
  const offered = /(?:^|[, ])bearer\.([\w-]+)/.exec(headers["sec-websocket-protocol"] ?? "")?.[1];
  return [bearerOf(headers) ?? "", offered ?? "", ...cookies];
}
