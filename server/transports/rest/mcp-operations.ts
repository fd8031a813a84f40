import type * as rest from "../../../generated/gateway/operations.ts";
import { parseExact, roundIntegers } from "../../../packages/json/exact-json.ts";
import { omitUndefined } from "../../core/util/objects.ts";
import type { SessionCall } from "../../sessions/session-call.ts";
import type { McpOptions } from "./mcp-server.ts";

/** The MCP endpoint. Its library and its tools are loaded with the first request. */
export class McpOperations implements rest.McpOperations<SessionCall> {
  readonly #options: McpOptions;

  constructor(options: McpOptions) {
    this.#options = options;
  }

  async send({ protocolVersion, mcpMethod, mcpName, body }: rest.McpSendInput, call: SessionCall): Promise<rest.McpSendResult> {
    const { serveMcp } = await import("./mcp-server.ts");
    const { jsonrpc, id, method, params } = body;
    // The library rejects a `bigint` anywhere but in the arguments of a tool.
    roundIntegers({ ...params, arguments: null });
    const headers = omitUndefined({ "mcp-protocol-version": protocolVersion, "mcp-method": mcpMethod, "mcp-name": mcpName });
    const response = await serveMcp(omitUndefined({ jsonrpc, id, method, params }), headers, call, this.#options);
    if (response.body === null) return { status: 202 };
    // The library chooses the status of the errors that MCP defines.
    return { status: response.status, body: parseExact(await response.text()) } as rest.McpSendResult;
  }
}
