import { randomUUID } from "node:crypto";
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
import { McpRange as validateMcpRange } from "../../../generated/gateway/config-validators.js";
import { MCP_TOOLS, type McpTool } from "../../../generated/gateway/mcp-tools.ts";
import { ROUTES, type RouteRow } from "../../../generated/gateway/routes.ts";
import type { McpRange } from "../../../generated/gateway/types.ts";
import type { Shape } from "../../../generated/runtime/shape.ts";
import { explain } from "../../../generated/runtime/validation.ts";
import { parseExact, validateExact } from "../../../packages/json/exact-json.ts";
import type { ModuleContext } from "../../core/modules/module.ts";
import { invalidField } from "../../core/request/gateway-error.ts";
import { toGatewayError } from "../../core/request/report-error.ts";
import type { SessionCall } from "../../sessions/session-call.ts";
import { toProblem } from "../http/problem.ts";
import { type Fields, fitResult, type Repetition, readRange, smallerLimit } from "./mcp-results.ts";
import type { HttpRequest, OperationPipeline } from "./operation-pipeline.ts";
import { rejectUnknown } from "./reject-unknown.ts";
import type { RequestLimits } from "./request-limits.ts";

/** The part of a path in the details of an error that says where a REST request has the value. */
const ERROR_LOCATION = /^\/(path|query|headers|body)/;
/** Time after which an endpoint that waits has to respond, in seconds. Clients of MCP give up after a minute. */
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
    const { body, isError } = await callTool(tool, params.arguments ?? {}, call, options);
    return { content: [{ type: "text", text: JSON.stringify(body) }], structuredContent: body, isError };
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

/** The body of a response, or its problem details. */
interface ToolResponse {
  readonly status: number;
  readonly body: Fields;
}

/** Handles a tool call as a request to its endpoint. Returns as much of the response as fits into a result. */
async function callTool(
  tool: RoutedTool,
  given: Fields,
  call: SessionCall,
  { pipeline, limits, metrics }: ToolCallOptions,
): Promise<{ body: Fields; isError: boolean }> {
  const { row } = tool;
  const { operation } = row;
  const logger = () => call.logger.child({ tool: tool.definition.name });
  const startedAt = performance.now();
  const failed = (error: unknown): ToolResponse => {
    const problem = toProblem(toGatewayError(error, logger), call.actor.correlationId ?? "");
    const details = problem.details?.map(({ path, message }) => ({ path: path.replace(ERROR_LOCATION, ""), message }));
    return { status: problem.status, body: parseExact(JSON.stringify({ ...problem, details })) as Fields };
  };
  const send = async (added: Fields): Promise<ToolResponse> => {
    const { reply, replied } = await pipeline().handle(row, toolRequest(tool, { ...given, ...added }, call), call.membership, logger);
    replied();
    if (reply.stream !== undefined) throw new Error(`${operation} has answered a tool call with a stream.`);
    return { status: reply.status, body: parseExact(reply.body) as Fields };
  };
  const respond = async () => {
    // The message that carries the call has been counted as a read.
    const counted = row.requestClass === "read" ? null : await limits.count(row.requestClass, call.membership);
    if (counted?.rejection) throw counted.rejection;
    return fittingResponse(tool, given, (added) => send(added).catch(failed));
  };
  const { status, body } = await respond().catch(failed);
  metrics.recordRequest({ operation, status, durationMs: performance.now() - startedAt });
  return { body, isError: status >= 400 };
}

/** Returns the range that a call asks for, or else its shortened response. @param send sends the request with further arguments */
async function fittingResponse(tool: RoutedTool, given: Fields, send: (added: Fields) => Promise<ToolResponse>): Promise<ToolResponse> {
  const { properties } = tool.definition.inputSchema;
  rejectUnknown(given, argumentsShape(tool.definition.inputSchema));
  const range = "range" in properties ? checkedRange(given["range"]) : null;
  // Only its key reads the rest of a long answer without running the turn again.
  const lacksKey = "idempotencyKey" in properties && given["idempotencyKey"] == null;
  if (lacksKey && range !== null) throw invalidField("/idempotencyKey", "must be that of the call whose result the range is of");
  let added: Fields = lacksKey ? { idempotencyKey: randomUUID() } : {};
  for (;;) {
    const { status, body } = await send(added);
    // The problem details of a failed turn contain its answer.
    const hasContent = status < 400 || "turn" in body;
    if (range !== null && hasContent) {
      return { status: 200, body: readRange(body, range, { limit: given["limit"], idempotencyKey: given["idempotencyKey"] }) };
    }
    // Only the endpoint knows the cursor of a smaller page.
    const limit = "limit" in properties ? smallerLimit(body, tool.row.operation === "Sessions.messages") : null;
    if (limit === null || limit >= Number(added["limit"] ?? Number.POSITIVE_INFINITY)) {
      return { status, body: fitResult(body, hasContent ? repetitionOf(tool, body, added) : null) };
    }
    added = { limit };
  }
}

/** Returns the shape of a tool's arguments. The pipeline checks what is within those of the endpoint. */
function argumentsShape({ properties = {} }: { properties?: Readonly<Record<string, object>> }): Shape {
  const fields = Object.entries(properties).map(([name, schema]) => [name, name === "range" ? argumentsShape(schema) : {}]);
  return { fields: Object.fromEntries(fields) };
}

function repetitionOf({ row, definition }: RoutedTool, body: Fields, added: Fields): Repetition | null {
  if (row.operation === "Sessions.create") return { tool: "get_session", added: { sessionId: body["id"] } };
  return "range" in definition.inputSchema.properties ? { added } : null;
}

/** Validates the argument `range`. Returns null if there is none. @throws GatewayError INVALID_MESSAGE */
function checkedRange(given: unknown): McpRange | null {
  if (given == null) return null;
  const range = typeof given === "object" ? Object.fromEntries(Object.entries(given).filter(([, value]) => value !== null)) : given;
  if (!validateExact(validateMcpRange, range)) {
    const [first] = explain(validateMcpRange.errors);
    throw invalidField(`/range${first?.path ?? ""}`, first?.message ?? "must be a range");
  }
  return range as McpRange;
}

/** Distributes the arguments of a tool over path, query and body. */
function toolRequest({ row }: RoutedTool, given: Fields, { http, actor }: SessionCall): HttpRequest {
  const headers = { accept: "application/json", prefer: `wait=${WAIT_SECONDS}` };
  const places = { path: {}, query: {}, header: headers, body: {} };
  for (const [name, value] of Object.entries(given)) {
    if (name === "range") continue;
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
