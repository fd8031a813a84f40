import { LIMITS } from "../../generated/gateway/limits.ts";
import type { AgentConfig } from "../../generated/gateway/types.ts";
import { pause } from "../core/util/time-slice.ts";
import type { ModelClient } from "./model/requests/model-client.ts";
import type { PodiumAccess } from "./podium/podium.ts";
import { AgentError, type AgentRuntime, checkRuntime, signInRuntime } from "./runtime/agent-runtime.ts";

/** Runtime and time limits of a session's agent, from the catalogue. */
export interface DrivenAgent {
  /** Absent if the agent is no longer in the catalogue. */
  entry?: AgentConfig | undefined;
  runtime: AgentRuntime;
  /** Maximum start time in ms. Defaults to `agentStartTimeout`. */
  startMs?: number;
  /** Maximum time without output during a turn, in ms. */
  silenceMs: number;
  /** Time without a turn after which the agent is shut down, in ms. Defaults to `agentIdle`. */
  idleMs?: number | undefined;
  /** Maximum time by which background work delays that, in ms. Defaults to `agentBackground`. */
  backgroundMs?: number | undefined;
}

/** Connections that all agents of a process share. */
export interface SharedServices {
  readonly models: ModelClient;
  /** Null if no agents run on Podium. */
  readonly podium: PodiumAccess | null;
}

/** Returns the runtime and time limits of a catalogue entry. Without an entry, the runtime fails to start. */
export function drivenAgent(entry: AgentConfig | undefined, services: SharedServices): DrivenAgent {
  const runtime = entry === undefined ? missing : lazily(() => runtimeOf(entry, services));
  return {
    entry,
    runtime,
    startMs: entry?.startMs ?? LIMITS.agentStartTimeout,
    silenceMs: entry?.silenceMs ?? LIMITS.agentSilence,
    idleMs: entry?.idleMs,
    backgroundMs: entry?.runtime === "acp" ? entry.backgroundMs : undefined,
  };
}

let acpRuntime: ReturnType<typeof loadAcpRuntime> | undefined;

/** Loads the SDK and the runtime, each in a separate step. */
async function loadAcpRuntime(): Promise<typeof import("./acp/acp-runtime.ts").AcpRuntime> {
  // An import of the SDK itself would keep all of its exports in the bundle.
  await import("./acp/requests/client-connection.ts");
  await pause();
  const { AcpRuntime } = await import("./acp/acp-runtime.ts");
  await pause();
  return AcpRuntime;
}

async function runtimeOf(entry: AgentConfig, { models, podium }: SharedServices): Promise<AgentRuntime> {
  switch (entry.runtime) {
    case "demo":
      return entry.script === "echo" ? (await import("./demo/echo.ts")).echo : (await import("./demo/coding-agent.ts")).codingAgent;
    case "acp": {
      acpRuntime ??= loadAcpRuntime();
      const AcpRuntime = await acpRuntime;
      return new AcpRuntime(entry);
    }
    case "ensemble": {
      const { EnsembleRuntime } = await import("./model/ensemble-runtime.ts");
      return new EnsembleRuntime(entry, models);
    }
    case "podium": {
      const { PodiumRuntime } = await import("./podium/podium-runtime.ts");
      if (podium === null) throw new AgentError({ code: "AGENT_UNAVAILABLE", message: "PODIUM_URL is not set." }, { isSafe: true });
      return new PodiumRuntime(entry, podium);
    }
  }
}

/** Failure of a session whose agent was removed. */
export const MISSING_AGENT = { code: "AGENT_NOT_FOUND", message: "The session's agent is no longer in the agent catalogue." } as const;

const missing: AgentRuntime = {
  start: async () => {
    throw new AgentError(MISSING_AGENT);
  },
};

/** Loads a runtime when its first agent starts, so that the gateway starts faster. */
function lazily(load: () => Promise<AgentRuntime>): AgentRuntime {
  return {
    start: async (context) => (await load()).start(context),
    check: async (context) => checkRuntime(await load(), context),
    ask: async (question, context) => (await load()).ask?.(question, context),
    signIn: async (context) => signInRuntime(await load(), context),
    deleteCopies: async (copies, context) => (await load()).deleteCopies?.(copies, context),
  };
}
