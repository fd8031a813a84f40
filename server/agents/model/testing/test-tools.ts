import { onTestFinished } from "vitest";
import { type Note, testContext } from "../../acp/testing/start-test-agent.ts";
import { type AgentContext, type AgentMemory, NO_LAUNCH_SETTINGS } from "../../runtime/agent-runtime.ts";
import type { TurnHost } from "../../runtime/turn-host.ts";
import { RecordingOutput } from "../../testing/recording-output.ts";
import { AgentState } from "../agent-state.ts";
import { createTools, type ToolGroup } from "../create-tools.ts";
import type { AgentModes } from "../tools/permissions.ts";
import type { ToolResult, ToolSet } from "../tools/tool-set.ts";

export interface TestTools {
  readonly root: string;
  readonly output: RecordingOutput;
  readonly tools: ToolSet;
  readonly modes: AgentModes;
  readonly memory: AgentMemory;
  readonly notes: Note[];
  /** Calls a tool in the current mode. */
  call(name: string, input: unknown, signal?: AbortSignal): Promise<ToolResult>;
}

export interface TestToolsOptions extends Pick<AgentContext, "readConfig"> {
  readonly mode?: string;
  readonly groups?: readonly ToolGroup[];
  readonly contextTokens?: number;
  readonly host?: TurnHost;
  readonly mcpServers?: AgentContext["mcpServers"];
  /** A server of the tenant with OAuth, and its token. */
  readonly connection?: { readonly server: AgentContext["mcpServers"][number]; readonly token: string };
  readonly environment?: Readonly<Record<string, string>>;
  readonly secrets?: readonly string[];
  /** Memory of an earlier agent. */
  readonly memory?: AgentMemory;
}

/** Tools of a model agent with a real workspace, and a turn that records their events. */
export async function testTools(options: TestToolsOptions = {}): Promise<TestTools> {
  const { mode, groups = ["files", "run", "mcp"], contextTokens = 128_000, host = null, mcpServers = [], environment = {} } = options;
  const { connection, secrets = [] } = options;
  const connected = connection && { mcpServers: [connection.server], oauthServers: [connection.server.name] };
  const launchSettings = { ...NO_LAUNCH_SETTINGS, ...connected, environment, secrets, networks: ["127.0.0.1"] };
  const { context, notes } = await testContext({
    launchSettings,
    mcpServers,
    host: () => host,
    readConfig: options.readConfig,
    mcpToken: connection && (async () => connection),
    ...(options.memory === undefined ? {} : { memory: options.memory }),
  });
  const root = context.workspace;
  const state = await AgentState.load(context);
  const { tools, modes } = createTools({ context, root, groups, contextTokens: () => contextTokens, state });
  onTestFinished(() => tools.close());
  if (mode !== undefined) await modes.set(mode);
  const output = new RecordingOutput();
  await tools.list();
  let calls = 0;
  const call: TestTools["call"] = (name, input, signal = new AbortController().signal) =>
    tools.call({ id: `call-${++calls}`, name, input }, output, signal);
  return { root, output, tools, modes, memory: context.memory, notes, call };
}
