import type { JsonSchema, OperationModel, ProtocolModel } from "@diminuendo/typespec-protocol/model";
import { mapParts, referencedName } from "../../../spec/protocol/src/schema-parts.ts";
import { operationError, SpecError } from "../spec-error.ts";
import { sourceFile } from "./source-file.ts";

/** Names that the APIs of all model providers accept. */
const TOOL_NAME = /^[a-z][a-z0-9_]{0,63}$/;

/** Emits the tools of the MCP endpoint: the operations that have `@tool`. */
export function emitMcpTools(protocol: Pick<ProtocolModel, "operations" | "$defs">): string {
  const marked = protocol.operations.filter(({ tool }) => tool !== undefined);
  const rows = marked.map((operation) => {
    const { resource, name, method, tool, doc, responses } = operation;
    const key = `${resource}.${name}`;
    if (!TOOL_NAME.test(tool?.name ?? "") || marked.some((other) => other !== operation && other.tool?.name === tool?.name)) {
      throw new SpecError(key, `The @tool of ${key} needs a unique name in snake_case.`);
    }
    if (!responses.some(({ content }) => "application/json" in content) || operation.takesFiles || operation.takesBytes) {
      throw new SpecError(key, `${key} cannot be a @tool: tools take and return JSON.`);
    }
    const isRead = method === "GET";
    const annotations = {
      readOnlyHint: isRead,
      destructiveHint: !isRead && !responses.some(({ status }) => status === 201),
      idempotentHint: method !== "POST" && method !== "PATCH",
      openWorldHint: !isRead,
    };
    const inputSchema = inputOf(operation, protocol.$defs);
    return { operation: key, definition: { name: tool?.name, description: tool?.description ?? doc, inputSchema, annotations } };
  });
  const scopes = [...new Set(marked.flatMap(({ permission }) => permission ?? []))];
  // A model knows the tools, and not their endpoints.
  const json = marked.reduce(
    (text, { method, path, tool }) => text.replaceAll(`\`${method} ${path}\``, `\`${tool?.name}\``),
    JSON.stringify(rows, null, 2),
  );
  return sourceFile(
    "spec/rest/mcp.tsp",
    `/** A tool of the MCP endpoint. */
export interface McpTool {
  /** The endpoint that it calls. */
  readonly operation: string;
  /** Its entry in \`tools/list\`. */
  readonly definition: {
    name: string;
    description: string;
    inputSchema: { type: "object"; properties: Record<string, object>; required: string[]; additionalProperties: false };
    annotations: Record<"readOnlyHint" | "destructiveHint" | "idempotentHint" | "openWorldHint", boolean>;
  };
}`,
    `/** All tools. */\nexport const MCP_TOOLS: readonly McpTool[] = ${json};`,
    `/** Scopes of OAuth: the permissions that the tools need. */\nexport const MCP_SCOPES: readonly string[] = ${JSON.stringify(scopes)};`,
  );
}

/** Returns the schema of a tool's arguments: the parameters of path and query, and the fields of the body. */
function inputOf({ resource, name, method, parameters, body }: OperationModel, $defs: ProtocolModel["$defs"]): JsonSchema {
  // The caller of an operation that waits needs a key to wait again.
  const waits = parameters.some(({ wireName }) => wireName === "prefer");
  const given = parameters.filter((parameter) => parameter.in !== "header" || (waits && parameter.wireName === "idempotency-key"));
  const { properties: fields = {}, required = [] } = inlined(body ?? {}, $defs);
  const twice = given.find((parameter) => parameter.name in fields);
  if (twice !== undefined)
    throw operationError({ resource, name }, `cannot be a @tool: ${twice.name} is a parameter and a field of the body.`);
  const properties = given.map((one) => [one.name, inlined({ ...one.schema, ...(one.doc ? { description: one.doc } : {}) }, $defs)]);
  // A range repeats the request, which must have no further effect.
  const range = method === "GET" || waits ? { range: inlined({ ...$defs["McpRange"], additionalProperties: false }, $defs) } : {};
  return {
    type: "object",
    properties: { ...Object.fromEntries(properties), ...fields, ...range },
    required: [...given.filter((parameter) => parameter.required).map((parameter) => parameter.name), ...required],
    additionalProperties: false,
  };
}

/** Returns a schema without references and without the keywords of this project, on which strict clients fail. */
function inlined({ $ref, ...schema }: JsonSchema, $defs: ProtocolModel["$defs"]): JsonSchema {
  if ($ref !== undefined) return inlined({ ...$defs[referencedName($ref)], ...schema }, $defs);
  const standard = Object.fromEntries(Object.entries(schema).filter(([keyword]) => !keyword.startsWith("x-") && keyword !== "title"));
  return mapParts(standard, (part) => inlined(part, $defs));
}
