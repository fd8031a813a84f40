import { randomUUID } from "node:crypto";
import type { EnsembleAgent } from "../../../generated/gateway/types.ts";
import type { McpFailure } from "../mcp/mcp-failure.ts";
import { serversOf } from "../mcp/session-servers.ts";
import { minimalEnvironment } from "../process/process-environment.ts";
import { killStrays, markEnvironment } from "../process/stray-processes.ts";
import type { AgentContext } from "../runtime/agent-runtime.ts";
import type { AgentState } from "./agent-state.ts";
import { McpTools } from "./mcp/mcp-tools.ts";
import type { ToolSet } from "./tool-set.ts";
import { AgentTools, type ToolSource } from "./tools/agent-tools.ts";
import { commandTool } from "./tools/command-tool.ts";
import { fileTools } from "./tools/file-tools.ts";
import { AgentModes } from "./tools/modes.ts";
import { Permissions } from "./tools/permissions.ts";
import type { Tool } from "./tools/tool.ts";
import { WorkspaceFiles } from "./tools/workspace-files.ts";

/** Longest result of a tool, in UTF-16 units. Much longer ones distract a model more than they help. */
const MAX_RESULT_UNITS = 64_000;

/** A group of tools that a catalogue entry can select. */
export type ToolGroup = NonNullable<EnsembleAgent["tools"]>[number];

export const TOOL_GROUPS: readonly ToolGroup[] = ["files", "run", "mcp"];

export interface CreateToolsOptions {
  readonly context: AgentContext;
  /** Real path of the workspace. */
  readonly root: string;
  readonly groups: readonly ToolGroup[];
  /** Number of tokens that the model can read. Results are a small part of that. */
  readonly contextTokens: number;
  readonly state: AgentState;
}

export interface CreatedTools {
  readonly tools: ToolSet;
  readonly modes: AgentModes;
  /** MCP servers that have failed. Filled when the tools are first listed. */
  readonly mcpFailures: McpFailure[];
}

/** Creates the tools of a model agent, and its modes. */
export function createTools({ context, root, groups, contextTokens, state }: CreateToolsOptions): CreatedTools {
  const modes = new AgentModes();
  const resultUnits = Math.min(MAX_RESULT_UNITS, Math.floor(contextTokens / 2));
  const { host, warn, provisions, keepFile } = context;
  const servers = serversOf(context);
  const mcpFailures: McpFailure[] = [];
  const sources: ToolSource[] = [];
  if (groups.includes("files")) sources.push(fixed(fileTools(new WorkspaceFiles(root, host), resultUnits)));
  const agentId = randomUUID();
  const environment = markEnvironment({ ...minimalEnvironment(process.env), ...provisions.environment }, agentId);
  if (groups.includes("run")) sources.push(fixed([commandTool({ root, host, environment, warn, resultUnits })]));
  if (groups.includes("mcp") && servers.length > 0) {
    const { networks = [] } = provisions;
    const onFailure = (failure: McpFailure) => void mcpFailures.push(failure);
    sources.push(new McpTools({ servers, root, environment, networks, keepFile, warn, onFailure, resultUnits }));
  }
  // Processes can leave the group in which they were started.
  sources.push({ tools: async () => [], close: () => killStrays(agentId) });
  return { tools: new AgentTools({ sources, permissions: new Permissions(state, modes), warn }), modes, mcpFailures };
}

function fixed(tools: readonly Tool[]): ToolSource {
  return { tools: async () => tools, close: async () => undefined };
}
