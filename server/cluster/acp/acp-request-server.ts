import type { IncomingMessage, ServerResponse } from "node:http";
import { buffer } from "node:stream/consumers";
import type { ModuleContext } from "../../core/modules/module.ts";
import { toGatewayError } from "../../core/request/report-error.ts";
import type { AcpHttpBinding } from "../../transports/acp/transport/http-binding.ts";
import { type Members, restoreCaller } from "../relay/relayed-caller.ts";
import { type Answer, serveRequest } from "../relay/serve-request.ts";
import type { AcpRequestHead } from "./acp-request-protocol.ts";

export interface AcpRequestServerOptions extends Pick<ModuleContext, "gateways" | "log"> {
  readonly binding: AcpHttpBinding;
  readonly members: Members;
}

/** Handles a request that another gateway passes on to a connection of this one. Never rejects. */
export function serveAcpRequest(request: IncomingMessage, response: ServerResponse, options: AcpRequestServerOptions): Promise<void> {
  const { binding, gateways, members, log } = options;
  return serveRequest<AcpRequestHead>(request, response, log, async ({ action, headers, caller: relayed }, rest, open) => {
    await gateways.sync();
    const body = await buffer(rest);
    try {
      const caller = relayed === null ? null : { ...relayed, membership: await restoreCaller(relayed.membership, members) };
      switch (action) {
        case "bodyLimit":
          return replyWith(binding.bodyLimit(headers, caller));
        case "post":
          // Only `initialize` needs the address, and it names no connection.
          return replyWith(await binding.post({ headers, body, address: "" }, caller));
        case "delete":
          binding.delete(headers, caller);
          return replyWith(null);
        case "get":
          return { head: OK_HEAD, stream: binding.get(headers, caller, { over: open.closed, destroy: () => response.destroy() }) };
      }
    } catch (error) {
      const { code, message, data } = toGatewayError(error, () => log);
      return { head: { type: "error", code, message, data } };
    }
  });
}

const OK_HEAD = { type: "reply", status: 200, headers: {} } as const;

function replyWith(result: unknown): Answer {
  return { head: { ...OK_HEAD, body: JSON.stringify(result) } };
}
