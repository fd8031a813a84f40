import {
  createMcpHandler,
  isLegacyRequest,
  ProtocolError,
  ProtocolErrorCode,
  Server,
  type Tool,
  WebStandardStreamableHTTPServerTransport,
} from "@modelcontextprotocol/server";
import { MCP_TOOLS } from "../../../generated/gateway/mcp-tools.ts";
import { ROUTES } from "../../../generated/gateway/routes.ts";
import type { SessionCall } from "../../sessions/session-call.ts";
import { callTool, type ToolCallOptions } from "./mcp-tool-call.ts";

export interface McpOptions extends ToolCallOptions {
  /** Version of the gateway. */
  readonly version: string;
}

const TOOLS = MCP_TOOLS.flatMap(({ operation, definition }) =>
  ROUTES.filter((row) => row.operation === operation).map((row) => ({ row, definition })),
);

/** Answers one message, in any version of MCP, with JSON. Keeps no state, so any gateway of a cluster can answer the next one. */
export async function serveMcp(
  parsedBody: object,
  headers: Readonly<Record<string, string>>,
  call: SessionCall,
  options: McpOptions,
): Promise<Response> {
  // The library reads only the method and the headers.
  const request = new Request("http://localhost/", {
    method: "POST",
    headers: { ...headers, "content-type": "application/json", accept: "application/json, text/event-stream" },
  });
  const create = () => createServer(call, options);
  if (!(await isLegacyRequest(request, parsedBody))) {
    return createMcpHandler(create, { legacy: "reject", maxSubscriptions: 0, logger: {} }).fetch(request, { parsedBody });
  }
  const server = create();
  const transport = new WebStandardStreamableHTTPServerTransport({ enableJsonResponse: true });
  await server.connect(transport);
  return transport.handleRequest(request, { parsedBody }).finally(() => server.close());
}

function createServer(call: SessionCall, options: McpOptions): Server {
  const server = new Server({ name: "diminuendo", title: "Diminuendo", version: options.version }, { capabilities: { tools: {} } });
  server.setRequestHandler("tools/list", () => {
    const permitted = TOOLS.filter(
      ({ row }) =>
        row.permission === null || [row.permission, ...row.furtherPermissions].every((permission) => call.membership.may(permission)),
    );
    return { tools: permitted.map(({ definition }) => definition as Tool) };
  });
  server.setRequestHandler("tools/call", async ({ params }) => {
    const tool = TOOLS.find(({ definition }) => definition.name === params.name);
    if (tool === undefined) throw new ProtocolError(ProtocolErrorCode.InvalidParams, "There is no such tool. tools/list names them.");
    const { json, isError } = await callTool(tool, params.arguments ?? {}, call, options);
    return { content: [{ type: "text", text: json }], structuredContent: JSON.parse(json), isError };
  });
  return server;
}
