import { Readable } from "node:stream";
import {
  createMcpHandler,
  isLegacyRequest,
  ProtocolError,
  ProtocolErrorCode,
  Server,
  type Tool,
  WebStandardStreamableHTTPServerTransport,
} from "@modelcontextprotocol/server";
import { MCP_TOOLS, type McpTool } from "../../../generated/gateway/mcp-tools.ts";
import { ROUTES, type RouteRow } from "../../../generated/gateway/routes.ts";
import type { ModuleContext } from "../../core/modules/module.ts";
import { invalidField } from "../../core/request/gateway-error.ts";
import { toGatewayError } from "../../core/request/report-error.ts";
import type { SessionCall } from "../../sessions/session-call.ts";
import { toProblem } from "../http/problem.ts";
import type { HttpRequest, OperationPipeline } from "./operation-pipeline.ts";
import type { RequestLimits } from "./request-limits.ts";

/** The part of a path in the details of an error that says where a REST request has the value. */
const ERROR_LOCATION = /^\/(path|query|headers|body)/;
/** Time after which an endpoint that waits has to answer, in seconds. Clients of MCP give up after a minute. */
const WAIT_SECONDS = 45;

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

interface ToolCallOptions extends Pick<ModuleContext, "metrics"> {
  /** Returns the pipeline of REST requests, which in a cluster passes them on to the owner of their subject. */
  readonly pipeline: () => Pick<OperationPipeline, "handle">;
  readonly limits: Pick<RequestLimits, "count">;
}

/** A tool with its endpoint. */
interface RoutedTool {
  readonly row: RouteRow;
  readonly definition: McpTool["definition"];
}

type Arguments = Readonly<Record<string, unknown>>;

/** Handles a tool call as a request to its endpoint. Returns the body of the response, or the problem details. */
async function callTool(
  tool: RoutedTool,
  given: Arguments,
  call: SessionCall,
  { pipeline, limits, metrics }: ToolCallOptions,
): Promise<{ json: string; isError: boolean }> {
  const { row } = tool;
  const { operation } = row;
  const logger = () => call.logger.child({ tool: tool.definition.name });
  const startedAt = performance.now();
  const end = (status: number, json: string) => {
    metrics.recordRequest({ operation, status, durationMs: performance.now() - startedAt });
    return { json, isError: status >= 400 };
  };
  try {
    // The message that carries the call has been counted as a read.
    const counted = row.requestClass === "read" ? null : await limits.count(row.requestClass, call.membership);
    if (counted?.rejection) throw counted.rejection;
    const { reply, replied } = await pipeline().handle(row, toolRequest(tool, given, call), call.membership, logger);
    replied();
    if (reply.stream !== undefined) throw new Error(`${operation} has answered a tool call with a stream.`);
    return end(reply.status, reply.body);
  } catch (error) {
    const problem = toProblem(toGatewayError(error, logger), call.actor.correlationId ?? "");
    const details = problem.details?.map(({ path, message }) => ({ path: path.replace(ERROR_LOCATION, ""), message }));
    return end(problem.status, JSON.stringify({ ...problem, details }));
  }
}

/** Distributes the arguments of a tool over path, query and body. @throws GatewayError INVALID_MESSAGE */
function toolRequest({ row, definition }: RoutedTool, given: Arguments, { http, actor }: SessionCall): HttpRequest {
  const headers = { accept: "application/json", prefer: `wait=${WAIT_SECONDS}` };
  const places = { path: {}, query: {}, header: headers, body: {} };
  const { properties } = definition.inputSchema;
  for (const [name, value] of Object.entries(given)) {
    // A model that misspells an option has to learn that it had no effect.
    if (!Object.hasOwn(properties, name)) throw invalidField("", `must have only the arguments ${Object.keys(properties).join(", ")}`);
    const parameter = row.parameters.find((one) => one.name === name);
    // Models send null for a parameter that they do not need.
    if (parameter !== undefined && value === null) continue;
    Object.assign(places[parameter?.in ?? "body"], { [parameter?.wireName ?? name]: value });
  }
  const { baseUrl, gatewayUrl, closed, end } = http;
  return {
    method: row.method,
    url: row.path,
    params: places.path,
    query: places.query,
    headers,
    body: row.validators.body === undefined ? undefined : places.body,
    form: Readable.from([]),
    baseUrl,
    gatewayUrl,
    closed,
    end,
    address: actor.address ?? "",
    requestId: actor.correlationId ?? "",
  };
}
