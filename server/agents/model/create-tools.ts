import type { EnsembleAgent } from "../../../generated/gateway/types.ts";
import { SecretValues } from "../../core/security/secret-values.ts";
import { sessionMcpServers } from "../mcp/agent-servers.ts";
import type { McpFailure } from "../mcp/mcp-failure.ts";
import { minimalEnvironment } from "../process/process-environment.ts";
import type { AgentContext } from "../runtime/agent-runtime.ts";
import { serverFetch } from "../sandbox/network/server-fetch.ts";
import type { AgentState } from "./agent-state.ts";
import { AgentTools, type AgentToolsOptions, type ToolSource } from "./tools/agent-tools.ts";
import { commandTool } from "./tools/command-tool.ts";
import { configTools } from "./tools/config-tool.ts";
import { fileTools } from "./tools/file-tools.ts";
import { FrontEndTools } from "./tools/front-end-tools.ts";
import { HiddenValues } from "./tools/hidden-values.ts";
import { McpTools } from "./tools/mcp-tools.ts";
import { AgentModes, Permissions } from "./tools/permissions.ts";
import type { Tool } from "./tools/tool.ts";
import type { ToolSet } from "./tools/tool-set.ts";
import { WorkspaceFiles } from "./tools/workspace-files.ts";

/** A group of tools that a catalogue entry can select. */
export type ToolGroup = NonNullable<EnsembleAgent["tools"]>[number];

export const TOOL_GROUPS: readonly ToolGroup[] = ["files", "run", "mcp"];

export interface CreateToolsOptions extends Pick<AgentToolsOptions, "contextTokens"> {
  readonly context: AgentContext;
  /** Real path of the workspace. */
  readonly root: string;
  readonly groups: readonly ToolGroup[];
  readonly state: AgentState;
}

export interface CreatedTools {
  readonly tools: ToolSet;
  readonly modes: AgentModes;
  readonly frontEnd: FrontEndTools;
  readonly hidden: HiddenValues;
  /** MCP servers that have failed. Filled when the tools are listed or called. */
  readonly mcpFailures: McpFailure[];
}

/** Creates the tools of a model agent, and its modes. */
export function createTools({ context, root, groups, contextTokens, state }: CreateToolsOptions): CreatedTools {
  const modes = new AgentModes();
  const { host, sandbox, warn, launchSettings, keepFile, startInBackground, mcpToken } = context;
  const servers = sessionMcpServers(context);
  const mcpFailures: McpFailure[] = [];
  const hidden = new HiddenValues(new SecretValues(launchSettings.secrets));
  const sources: ToolSource[] = [];
  if (groups.includes("files")) sources.push(fixed(fileTools(new WorkspaceFiles(root, host, context.tenantId), hidden)));
  const environment = { ...minimalEnvironment(process.env), ...launchSettings.environment };
  if (groups.includes("run"))
    sources.push(fixed([commandTool({ sandbox, root, host, environment, launchSettings, warn, startInBackground })]));
  if (groups.includes("mcp") && servers.length > 0) {
    const fetch = serverFetch(launchSettings, servers);
    const onFailure = (failure: McpFailure) => void mcpFailures.push(failure);
    sources.push(new McpTools({ servers, sandbox, root, environment, fetch, launchSettings, mcpToken, keepFile, warn, onFailure }));
  }
  if (groups.length > 0 && context.readConfig !== undefined) sources.push(configTools(context.readConfig));
  // A tool of the page replaces one of the same name, because the page runs every call that has this name.
  const frontEnd = new FrontEndTools();
  sources.push(frontEnd);
  // Processes can leave the group in which they were started.
  sources.push({ tools: async () => [], close: () => sandbox.close() });
  return {
    tools: new AgentTools({ sources, permissions: new Permissions(state, modes), hidden, contextTokens, warn }),
    modes,
    frontEnd,
    hidden,
    mcpFailures,
  };
}

function fixed(tools: readonly Tool[]): ToolSource {
  return { tools: async () => tools, close: async () => undefined };
}
