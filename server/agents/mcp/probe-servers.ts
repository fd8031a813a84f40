import { setTimeout as delay } from "node:timers/promises";
import type { McpServer } from "@agentclientprotocol/sdk";
import type { StreamingFetch } from "../../../packages/network/fetch.ts";
import { minimalEnvironment } from "../process/process-environment.ts";
import { type AgentContext, AgentError, type AgentInstance } from "../runtime/agent-runtime.ts";
import { authorizedFetch } from "./authorized-fetch.ts";
import { isDenial, type McpFailure, mcpFailureOf } from "./mcp-failure.ts";

/** First and longest interval between tests of a server that an agent lacks, in ms. */
const [FIRST_RETRY_MS, LAST_RETRY_MS] = [1_000, 15_000];

/** Result of testing MCP servers. */
export interface ProbedServers {
  readonly working: readonly McpServer[];
  readonly failures: readonly McpFailure[];
  /** The failed servers that are remote, and may work later. */
  readonly unavailable: readonly McpServer[];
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
  if (mcpServers.length === 0) return { working: [], failures: [], unavailable: [] };
  // Loaded on demand, because most sessions have no servers.
  const { McpConnection } = await import("./mcp-connection.ts");
  const place = { sandbox, root: workspace, environment: { ...minimalEnvironment(process.env), ...launchSettings.environment } };
  const unavailable: McpServer[] = [];
  const failures = await Promise.all(
    mcpServers.map((server) =>
      McpConnection.open(server, { ...place, fetch: authorizedFetch(context, server, fetch) }, signal, timeoutMs).then(
        (connection) => connection.close().then(() => null),
        (error: unknown) => {
          if ("url" in server && !isDenial(error)) unavailable.push(server);
          return mcpFailureOf(server, error);
        },
      ),
    ),
  );
  return {
    working: mcpServers.filter((_, index) => failures[index] === null),
    failures: failures.filter((failure) => failure !== null),
    unavailable,
  };
}

/**
 * Tests the remote servers that a running program lacks until one of them works, and then lets the next turn start the program again, because
 * it receives servers only at its start. Ends with the program.
 */
export async function watchServers(
  instance: Pick<AgentInstance, "exited" | "hasBackgroundWork">,
  mcpServers: readonly McpServer[],
  context: AgentContext,
  probe: (context: AgentContext) => Promise<ProbedServers>,
): Promise<void> {
  if (mcpServers.length === 0) return;
  const exited = new AbortController();
  void instance.exited.then(() => exited.abort());
  const { signal } = exited;
  const lacking = { ...context, launchSettings: { ...context.launchSettings, mcpServers }, signal };
  for (let ms = FIRST_RETRY_MS; await delay(ms, true, { signal, ref: false }).catch(() => false); ms = Math.min(2 * ms, LAST_RETRY_MS)) {
    if ((await probe(lacking)).working.length > 0 && !(await instance.hasBackgroundWork?.())) return context.outdated?.();
  }
}

/** Tests the MCP servers of an agent. Otherwise like `probeServers`. @throws AgentError for the first that fails */
export async function checkServers(...probe: Parameters<typeof probeServers>): Promise<void> {
  const [failure] = (await probeServers(...probe)).failures;
  if (failure === undefined) return;
  throw new AgentError({ code: "AGENT_UNAVAILABLE", message: `The MCP server ${failure.name} is not available. ${failure.reason}` });
}
