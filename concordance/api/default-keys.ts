import type { IncomingMessage } from "node:http";
import type { Socket } from "node:net";
import { peerOf } from "../../packages/network/peer-user.ts";
import { ConcordanceError } from "../errors.ts";
import { endWithError } from "./http-errors.ts";
import { bearer } from "./keys.ts";

const OWN_USER_ONLY =
  "The default keys are valid only for the user who has started the node. Set CONCORDANCE_API_KEY and CONCORDANCE_AGENT_API_KEY.";

/** Connections that are known to be of the node's user. */
const own = new WeakSet<Socket>();

/** Wraps a handler of requests or upgrades, so that only the node's own user can use the default keys, which everybody knows. */
export function guardDefaultKeys<Rest extends unknown[]>(
  keys: readonly string[],
  handle: (request: IncomingMessage, ...rest: Rest) => void,
): typeof handle {
  if (keys.length === 0) return handle;
  return (request, ...rest) => {
    const { socket, headers } = request;
    if (own.has(socket) || !keys.includes(bearer(headers.authorization) ?? "")) return handle(request, ...rest);
    void peerOf(socket).then((peer) => {
      if (!socket.writable) return socket.destroy();
      if (peer !== "own") return endWithError(new ConcordanceError("UNAUTHORIZED", OWN_USER_ONLY), socket);
      own.add(socket);
      return handle(request, ...rest);
    });
  };
}
