import type { McpServer } from "@agentclientprotocol/sdk";
import type { CallToolResult, Tool as McpTool } from "@modelcontextprotocol/client";
import { isRecord } from "../../../core/util/objects.ts";
import { keepLargeMedia, toolContent, toolContentText } from "../../acp/updates/content-blocks.ts";
import { authorizedFetch, type TokenContext } from "../../mcp/authorized-fetch.ts";
import type { McpServerContext } from "../../mcp/mcp-connection.ts";
import type { McpFailure } from "../../mcp/mcp-failure.ts";
import { ReconnectingServer } from "../../mcp/reconnecting-server.ts";
import type { AgentContext } from "../../runtime/agent-runtime.ts";
import type { ToolSource } from "./agent-tools.ts";
import { fittedResult } from "./result-text.ts";
import { type Tool, type ToolAction, ToolFailure, type ToolOutcome, type ToolRun } from "./tool.ts";
import type { ToolDescription, ToolImage } from "./tool-set.ts";

/** Longest name of a tool that all endpoints accept. */
const MAX_TOOL_NAME_LENGTH = 64;

export interface McpToolsOptions extends McpServerContext, TokenContext {
  readonly servers: readonly McpServer[];
  readonly keepFile: AgentContext["keepFile"];
  readonly warn: AgentContext["warn"];
  /** Called for each server that does not start or connect. */
  readonly onFailure: (failure: McpFailure) => void;
}

/** The tools of a session's MCP servers. A server that does not connect at the start of a turn is left out of that turn. */
export class McpTools implements ToolSource {
  readonly #options: McpToolsOptions;
  readonly #servers: readonly ReconnectingServer[];
  #tools: Promise<readonly Tool[]> | undefined;

  constructor(options: McpToolsOptions) {
    const { servers, fetch, warn, onFailure } = options;
    this.#options = options;
    const report = (failure: McpFailure) => {
      warn("an MCP server of a session is not available", { name: failure.name, reason: failure.reason });
      onFailure(failure);
    };
    this.#servers = servers.map(
      (server) => new ReconnectingServer(server, { ...options, fetch: authorizedFetch(options, server, fetch) }, report),
    );
  }

  tools(isNewTurn = false): Promise<readonly Tool[]> {
    if (isNewTurn || this.#tools === undefined) this.#tools = this.#list();
    return this.#tools;
  }

  async close(): Promise<void> {
    await Promise.all(this.#servers.map((server) => server.close()));
  }

  async #list(): Promise<Tool[]> {
    const found = (await Promise.all(this.#servers.map(async (server) => (await server.tools()).map((tool) => ({ server, tool }))))).flat();
    const names = toolNames(found.map(({ server, tool }) => [server.config.name, tool.name]));
    return found.map(({ server, tool }, index) => this.#toolOf(server, tool, names[index] ?? tool.name));
  }

  #toolOf(server: ReconnectingServer, tool: McpTool, name: string): Tool {
    const title = `${tool.title ?? tool.annotations?.title ?? tool.name} (${server.config.name})`;
    const inputSchema = tool.inputSchema as ToolDescription["inputSchema"];
    return {
      description: { name, description: tool.description ?? title, inputSchema },
      kind: "other",
      title,
      prepare: async (input, run): Promise<ToolAction> => {
        if (!isRecord(input)) throw new ToolFailure("The input is not valid. Call the tool again with a JSON object.");
        return {
          title,
          permission: {
            group: "commands",
            subject: `mcp\0${server.config.name}\0${tool.name}`,
            sessionLabel: "Allow this tool in this session",
          },
          run: () => this.#call(server, tool.name, input, run),
        };
      },
    };
  }

  async #call(server: ReconnectingServer, name: string, input: Record<string, unknown>, run: ToolRun): Promise<ToolOutcome> {
    const result = await server.call(name, input, run.signal).catch((error: unknown) => {
      throw new ToolFailure(`The MCP server ${server.config.name} returned no result: ${errorReason(error)}`);
    });
    const { text, content, images } = await this.#outcomeOf(result, run);
    if (result.isError === true) throw new ToolFailure(text === "" ? "The tool failed." : text, content);
    return { text: text === "" ? "The tool returned nothing." : text, images, content };
  }

  async #outcomeOf({ content: blocks, structuredContent }: CallToolResult, { resultUnits }: ToolRun): Promise<Required<ToolOutcome>> {
    const { root, keepFile } = this.#options;
    const items = blocks.map((content) => ({ type: "content", content }));
    await keepLargeMedia({ content: items }, keepFile);
    const content = toolContent(root, items);
    const complete = toolContentText(content) || (structuredContent === undefined ? "" : JSON.stringify(structuredContent));
    const images = blocks.flatMap((block): ToolImage[] => (block.type === "image" ? [{ mimeType: block.mimeType, data: block.data }] : []));
    return { text: fittedResult(complete, resultUnits), images, content };
  }
}

function errorReason(error: unknown): string {
  return error instanceof Error ? error.message : String(error);
}

/**
 * Returns a name for each tool of several servers: unique, and with letters, digits, `_` and `-` only, as endpoints want it. Pure.
 *
 * @param tools names of the server and of the tool
 */
export function toolNames(tools: readonly (readonly [server: string, tool: string])[]): string[] {
  const taken = new Set<string>();
  return tools.map(([server, tool]) => {
    // Gemini rejects names that start with a digit or a hyphen.
    const wanted = `${portableName(server).slice(0, MAX_TOOL_NAME_LENGTH / 3)}_${portableName(tool)}`.replace(/^[\d-]/, "_$&");
    let name = wanted.slice(0, MAX_TOOL_NAME_LENGTH);
    for (let count = 2; taken.has(name); count++) name = `${wanted.slice(0, MAX_TOOL_NAME_LENGTH - String(count).length - 1)}_${count}`;
    taken.add(name);
    return name;
  });
}

function portableName(name: string): string {
  return name.replace(/[^A-Za-z0-9_-]+/g, "_");
}
