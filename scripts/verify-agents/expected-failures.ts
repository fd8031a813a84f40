import { MCP_CHECKS } from "./checks/mcp.ts";
import { TRUST_CHECKS } from "./checks/trust.ts";
import type { AgentName } from "./rig/agents.ts";
import type { Target } from "./targets.ts";

export interface CheckResult {
  readonly check: string;
  /** Reason for which the check failed; null if it holds. */
  readonly failure: string | null;
  readonly seconds: number;
}

/** A known fault, and the check that it fails. */
export interface ExpectedFailure {
  readonly check: string;
  readonly agents: readonly AgentName[];
  /** Matches the failure, so that the entry hides no other fault. */
  readonly failure: RegExp;
  readonly cause: string;
  /** Whether the check passes in a sandbox. */
  readonly isWithoutSandbox?: boolean;
  /** Whether the fault is a race in the agent, so that a check that passes does not show that it is fixed. */
  readonly isRace?: boolean;
}

/** Known faults. Remove an entry together with its cause: a listed check that passes fails the run. */
export const EXPECTED_FAILURES: readonly ExpectedFailure[] = [
  {
    check: "reports its sign-in state",
    agents: ["gemini", "opencode", "copilot", "qwen", "pi"],
    failure: /No sign-in state/,
    cause: "The agent sends no notification of its sign-in state.",
  },
  {
    check: "shows a link for signing in",
    agents: ["opencode"],
    failure: /has no sign-in by a link/,
    cause: "OpenCode signs in only by the menus of `opencode auth login`, which need a terminal.",
  },
  {
    check: "shows the first output of a long command",
    agents: ["codex"],
    failure: /only the later output/,
    cause:
      "Codex streams output only after a command's first 150 ms, and `codex-acp` omits the whole output at the end if any was streamed. It sends it only in a replay of the entire session.",
    isRace: true,
  },
  {
    check: "a background command is pending until its real end",
    agents: ["gemini", "opencode", "copilot", "qwen", "pi"],
    failure: /No command is pending/,
    cause: "The agent reports neither its background commands nor their end.",
  },
  {
    check: "shows which sub-agent made a call",
    agents: ["gemini"],
    failure: /no call of the sub-agent/,
    cause: "The agent reports only the call that starts a sub-agent, and its result.",
  },
  {
    check: "passes on a sub-agent's permission request",
    agents: ["gemini"],
    failure: /no tool for commands/,
    cause: "Not checked, because the sub-agent `codebase_investigator` can only read.",
  },
  {
    check: "counts the tokens of every request",
    agents: ["opencode"],
    failure: /counts 1000 of 3000/,
    cause: "OpenCode reports only the tokens of a turn's last request, once at its end. The cost that it reports covers all requests.",
    isWithoutSandbox: true,
  },
  {
    check: "counts the tokens of every request",
    agents: ["pi"],
    failure: /counts 3150 of 3000/,
    cause: "`pi-acp` reports only the size of the context, so the gateway estimates the tokens.",
    isWithoutSandbox: true,
  },
  ...["a usage limit pauses the work until its reset", "exhausted credits hold the queue"].map((check) => ({
    check,
    agents: ["gemini", "opencode", "copilot", "qwen", "pi"] as const,
    failure: /reports no usage limits/,
    cause: "The agent sends no `quota/status_update`.",
  })),
  {
    check: "shows a link for signing in",
    agents: ["copilot", "qwen", "pi"],
    failure: /has no sign-in by a link/,
    cause: "The agent signs in only in its own terminal.",
  },
  {
    check: "shows which sub-agent made a call",
    agents: ["copilot"],
    failure: /text of the sub-agent is part of the answer/,
    cause: "Copilot CLI sends the text of a sub-agent as its own, and does not name the call that started it.",
  },
  ...["lets the model be chosen", "mode and model can be chosen for a new session"].map((check) => ({
    check,
    agents: ["copilot"] as const,
    failure: /No model is offered/,
    cause: "Not checked, because Copilot CLI offers no models with a provider other than GitHub.",
  })),
  ...[
    "shows which sub-agent made a call",
    "a background sub-agent is pending until its real end",
    "passes on a sub-agent's permission request",
  ].map((check) => ({
    check,
    agents: ["pi"] as const,
    failure: /ended without an answer|The user was not asked/,
    cause: "pi has no sub-agents.",
  })),
  {
    check: "guidance at a request that is rejected arrives once",
    agents: ["pi"],
    failure: /did not receive PAPAYA/,
    cause: "Not checked, because pi never asks for permission.",
  },
  {
    check: "a provider's error keeps its advice",
    agents: ["pi"],
    failure: /ended without an answer/,
    cause: "`pi-acp` drops the errors of a provider. The turn fails, but without the provider's reason.",
  },
  ...["shows which sub-agent made a call", "a background sub-agent is pending until its real end"].map((check) => ({
    check,
    agents: ["qwen"] as const,
    failure: /no call of the sub-agent|has ended early/,
    cause: "Qwen Code runs a sub-agent in the background by default, and then reports only its end.",
  })),
  {
    check: "passes on a sub-agent's permission request",
    agents: ["qwen"],
    failure: /has ignored the answer|was not asked once/,
    cause: "Not checked, because Qwen Code also asks before it starts the sub-agent, and ends its turn before the sub-agent's command.",
  },
  ...Object.keys(MCP_CHECKS)
    .slice(0, 2)
    .map((check) => ({
      check,
      agents: ["copilot"] as const,
      failure: /does not support the transport stdio/,
      cause: "Copilot CLI ignores a client's MCP servers over stdio, so the gateway rejects them. HTTP and SSE work.",
    })),
  ...Object.keys(TRUST_CHECKS).map((check) => ({
    check,
    agents: ["qwen"] as const,
    // Only a missing mark of the accepted script, or of the base's guard.
    failure: /^\+ \[\n\+ +'script',$|marks: \[\n- +'base',\n +'user'\n +\],\n +requests: 0\n/m,
    cause:
      "Nothing runs without consent. But Qwen Code also skips the accepted hooks and servers of a project, because it has not approved them in the clone.",
  })),
  ...Object.keys(MCP_CHECKS).map((check) => ({
    check,
    agents: ["pi"] as const,
    failure: /does not support the transport/,
    cause: "`pi-acp` does not pass MCP servers on to pi, so the gateway rejects them. Set them in `~/.pi/agent/mcp.json`.",
  })),
];

/** Returns the faults that a run is expected to show. */
export function expectedFailures(isSandboxed: boolean): ExpectedFailure[] {
  return EXPECTED_FAILURES.filter(({ isWithoutSandbox }) => !(isSandboxed && isWithoutSandbox));
}

/** A result, compared with the expected failures. */
export interface Outcome {
  readonly status: "ok" | "expected" | "FAILED";
  readonly detail: string | null;
}

export function outcomeOf(target: Target, { check, failure }: CheckResult, list: readonly ExpectedFailure[] = EXPECTED_FAILURES): Outcome {
  const expected = list.find((entry) => entry.check === check && entry.agents.some((agent) => agent === target));
  if (failure !== null)
    return expected?.failure.test(failure) ? { status: "expected", detail: expected.cause } : { status: "FAILED", detail: failure };
  if (expected === undefined) return { status: "ok", detail: null };
  if (expected.isRace) return { status: "expected", detail: expected.cause };
  return { status: "FAILED", detail: "The check passes. Remove it from scripts/verify-agents/expected-failures.ts." };
}
