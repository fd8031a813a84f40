import type { AgentConfig } from "../../../generated/gateway/types.ts";
import { NoSandbox } from "../process/no-sandbox.ts";
import type { Sandbox } from "../process/sandbox.ts";
import type { AgentContext, AgentEvent, AgentProvisions } from "../runtime/agent-runtime.ts";
import { RunnerSandbox } from "./runner-sandbox.ts";
import type { SandboxPart } from "./sandbox-part.ts";

export interface SandboxOptions extends Pick<AgentContext, "workspace" | "warn"> {
  /** The agent's entry in the catalogue; undefined for programs of the gateway itself. */
  readonly entry: AgentConfig | undefined;
  readonly provisions: AgentProvisions;
  /** Shows an event in the running turn, else at the start of the next one. */
  readonly report: (event: AgentEvent) => void;
}

/** Creates the sandbox of a session. It uses no resources before its first program. The caller closes it. */
export function createSandbox(options: SandboxOptions): Sandbox {
  const { isolation, home } = options.provisions;
  if (isolation === undefined) return new NoSandbox();
  const parts: SandboxPart[] = [];
  return new RunnerSandbox({ ...options, isolation, home, parts });
}
