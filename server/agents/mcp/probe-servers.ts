import type { McpServer } from "@agentclientprotocol/sdk";
import type { StreamingFetch } from "../../../packages/network/fetch.ts";
import { minimalEnvironment } from "../process/process-environment.ts";
import { type AgentContext, AgentError } from "../runtime/agent-runtime.ts";
import { authorizedFetch } from "./authorized-fetch.ts";
import { type McpFailure, mcpFailureOf } from "./mcp-failure.ts";

/** Result of testing MCP servers. */
export interface ProbedServers {
  readonly working: readonly McpServer[];
  readonly failures: readonly McpFailure[];
}

/**
 * Connects to the MCP servers that are set for a session, and disconnects again. Agent programs connect by themselves, but some report no
 * failure, and without a sandbox none obeys the gateway's rules for addresses.
 *
 * @param timeoutMs maximum time for a server
 */
export async function probeServers(
  context: Pick<AgentContext, "mcpToken" | "launchSettings" | "sandbox" | "workspace" | "signal">,
  fetch: StreamingFetch,
  timeoutMs: number,
): Promise<ProbedServers> {
  const { launchSettings, sandbox, workspace, signal } = context;
  const { mcpServers = [] } = launchSettings;
  if (mcpServers.length === 0) return { working: [], failures: [] };
  // Loaded on demand, because most sessions have no servers.
  const { McpConnection } = await import("./mcp-connection.ts");
  const place = { sandbox, root: workspace, environment: { ...minimalEnvironment(process.env), ...launchSettings.environment } };
  const failures = await Promise.all(
    mcpServers.map((server) =>
      McpConnection.open(server, { ...place, fetch: authorizedFetch(context, server, fetch) }, signal, timeoutMs).then(
        (connection) => connection.close().then(() => null),
        (error: unknown) => mcpFailureOf(server, error),
      ),
    ),
  );
  return { working: mcpServers.filter((_, index) => failures[index] === null), failures: failures.filter((failure) => failure !== null) };
}

/** Tests the MCP servers of an agent. Otherwise like `probeServers`. @throws AgentError for the first that fails */
export async function checkServers(...probe: Parameters<typeof probeServers>): Promise<void> {
  const [failure] = (await probeServers(...probe)).failures;
  if (failure === undefined) return;
  throw new AgentError({ code: "AGENT_UNAVAILABLE", message: `The MCP server ${failure.name} is not available. ${failure.reason}` });
}
