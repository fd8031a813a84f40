/** A JSON-RPC message. Those without an ID want no answer. */
export interface McpMessage {
  readonly id?: string | number;
  readonly method?: string;
  readonly params?: { readonly name?: string; readonly arguments?: Record<string, unknown>; readonly protocolVersion?: string };
}

const PIXEL = "iVBORw0KGgoAAAANSUhEUgAAAAEAAAABCAYAAAAfFcSJAAAADUlEQVR42mNk+M9QDwADhgGAWjR9awAAAABJRU5ErkJggg==";

const TOOLS = [
  {
    name: "join.words",
    description: "Joins words.",
    inputSchema: { type: "object", properties: { words: { type: "array", items: { type: "string" } } }, required: ["words"] },
  },
  { name: "picture", title: "A picture", inputSchema: { type: "object" } },
  { name: "fail", inputSchema: { type: "object" } },
  { name: "exit", inputSchema: { type: "object" } },
  { name: "wait", inputSchema: { type: "object" } },
];

/** Answers a message as an MCP server with a few tools. Returns undefined if there is no answer. */
export function answerMcp({ id, method, params = {} }: McpMessage): object | undefined {
  if (id === undefined) return undefined;
  const result = resultOf(method, params);
  if (result === undefined) return undefined;
  return { jsonrpc: "2.0", id, ...result };
}

function resultOf(method: string | undefined, params: NonNullable<McpMessage["params"]>): object | undefined {
  switch (method) {
    case "initialize": {
      const { protocolVersion } = params;
      return { result: { protocolVersion, capabilities: { tools: {} }, serverInfo: { name: "test", version: "1" } } };
    }
    case "tools/list":
      return { result: { tools: TOOLS } };
    case "tools/call":
      return params.name === "wait" ? undefined : { result: toolResult(params.name, params.arguments ?? {}) };
    default:
      return { error: { code: -32601, message: "Method not found" } };
  }
}

function toolResult(name: string | undefined, { words }: Record<string, unknown>): object {
  switch (name) {
    case "join.words":
      return { content: [{ type: "text", text: (words as string[]).join(" ") }] };
    case "picture":
      return {
        content: [
          { type: "text", text: "Look:" },
          { type: "image", mimeType: "image/png", data: PIXEL },
        ],
      };
    case "exit":
      return process.exit(1);
    default:
      return { content: [{ type: "text", text: "That went wrong." }], isError: true };
  }
}
