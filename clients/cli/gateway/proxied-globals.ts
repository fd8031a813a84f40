import { WebSocket as ProxiedSocket } from "ws";
import { unsentOf } from "#sdk/shared/unsent";
import { outgoingSocketOptions } from "../../../packages/network/agents.ts";
import { outgoingFetch } from "../../../packages/network/fetch.ts";
import { OperatorProxyError } from "../../../packages/network/operator-proxy.ts";

/** Replaces `fetch` and `WebSocket`, which the SDK uses. @param onFailure receives the failures of the proxy, which a WebSocket hides */
export function replaceGlobals(onFailure: (error: Error) => void): void {
  const report = (error: unknown) => error instanceof OperatorProxyError && onFailure(error);
  globalThis.fetch = (input, init) =>
    outgoingFetch(input, init).catch((error: Error) => {
      // A plain request has no tunnel whose failure would name the proxy.
      const { syscall, code } = Object(error.cause) as NodeJS.ErrnoException;
      const isProxied = outgoingSocketOptions(new URL(input instanceof Request ? input.url : input)).agent !== undefined;
      const isDown = isProxied && (syscall === "getaddrinfo" || unsentOf(error)?.kind === "connection");
      report(isDown ? new OperatorProxyError(`The operator's proxy cannot be reached (${code}).`) : error.cause);
      throw error;
    });
  globalThis.WebSocket = new Proxy(globalThis.WebSocket, {
    construct(DirectSocket, [url, protocols]: [string, string[] | undefined]) {
      const { agent } = outgoingSocketOptions(new URL(url));
      if (agent === undefined) return new DirectSocket(url, protocols);
      return new ProxiedSocket(url, protocols, { agent, maxPayload: 0 }).on("error", report);
    },
  });
}
