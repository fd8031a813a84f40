import { mkdir, realpath } from "node:fs/promises";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { onTestFinished } from "vitest";
import type { AcpAgent } from "../../../../generated/gateway/types.ts";
import { temporaryFolder } from "../../../test/fixtures/temporary-folder.ts";
import { NoSandbox } from "../../process/no-sandbox.ts";
import { type AgentContext, type AgentInstance, NO_LAUNCH_SETTINGS, NO_TRANSCRIPTS } from "../../runtime/agent-runtime.ts";
import { AcpRuntime } from "../acp-runtime.ts";

/** An entry of the gateway's log. */
export interface Note {
  readonly message: string;
  readonly detail: Record<string, unknown> | undefined;
}

export interface TestAgent {
  readonly instance: AgentInstance;
  readonly workspace: string;
  readonly notes: Note[];
}

/** Returns a catalogue entry for the test agent. */
export function testAgentEntry(args: readonly string[] = [], fields: Partial<AcpAgent> = {}): AcpAgent {
  const program = fileURLToPath(new URL("./test-agent.ts", import.meta.url));
  return { runtime: "acp", command: process.execPath, args: [program, ...args], ...fields };
}

/** Returns a catalogue entry for an agent that needs a sign-in, and is signed out. */
export function signInAgentEntry(): AcpAgent {
  const program = fileURLToPath(new URL("./sign-in-agent.ts", import.meta.url));
  return { runtime: "acp", command: process.execPath, args: [program] };
}

/** Creates the context of an agent, with its own workspace. */
export async function testContext(fields: Partial<AgentContext> = {}): Promise<{ context: AgentContext; notes: Note[] }> {
  const workspace = fields.workspace ?? join(await realpath(await temporaryFolder()), "workspace");
  await mkdir(workspace, { recursive: true });
  const notes: Note[] = [];
  let remembered: string | null = null;
  const context: AgentContext = {
    sessionId: "00000000-0000-4000-8000-000000000000",
    launchSettings: NO_LAUNCH_SETTINGS,
    sandbox: new NoSandbox(),
    workspace,
    memory: {
      read: async () => remembered,
      write: async (text) => {
        remembered = text;
      },
    },
    transcripts: NO_TRANSCRIPTS,
    conversation: { count: async () => 0, newest: async () => [], events: async () => [], cost: async () => null, file: async () => null },
    mcpServers: [],
    host: () => null,
    activityStarted: () => undefined,
    starting: () => undefined,
    settingsChanged: () => undefined,
    commandsChanged: () => undefined,
    keepFile: async () => null,
    signal: new AbortController().signal,
    warn: (message, detail) => notes.push({ message, detail }),
    ...fields,
  };
  return { context, notes };
}

/** Starts the test agent for the duration of the test. */
export async function startTestAgent(
  args: readonly string[] = [],
  fields: { entry?: Partial<AcpAgent>; context?: Partial<AgentContext> } = {},
): Promise<TestAgent> {
  const { context, notes } = await testContext(fields.context);
  const instance = await new AcpRuntime(testAgentEntry(args, fields.entry)).start(context);
  onTestFinished(() => instance.kill());
  return { instance, workspace: context.workspace, notes };
}
