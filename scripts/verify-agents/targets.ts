import { ALL_CHECKS } from "./checks/all-checks.ts";
import type { Checks } from "./checks/check.ts";
import { PLAN_CHECKS, QUESTION_CHECKS } from "./checks/questions.ts";
import { REVIEW_SCENARIOS } from "./checks/reviews.ts";
import { COMPARISON_SCENARIO, SHORT_SCENARIO } from "./checks/scenarios.ts";
import { SIX_SESSIONS_SCENARIO } from "./checks/six-sessions.ts";
import { TERMINAL_CHECKS } from "./checks/terminal.ts";
import { LLAMA_CHECKS } from "./llama/checks.ts";
import { AGENT_NAMES, type AgentName } from "./rig/agents.ts";

/** The agent programs, and the model agent with llama.cpp. */
export const TARGETS = [...AGENT_NAMES, "llama.cpp"] as const;
export type Target = (typeof TARGETS)[number];

/** Returns the names of a target's checks. @param isShort only those that CI runs */
export function checksOf(target: Target, isShort = false): string[] {
  if (target === "llama.cpp") return isShort ? [] : Object.keys(LLAMA_CHECKS);
  return Object.keys(agentChecks(target, isShort));
}

/** Returns the checks of an agent program. @param isShort only those that CI runs */
export function agentChecks(agent: AgentName, isShort: boolean): Checks {
  if (isShort) return { ...SHORT_SCENARIO, ...(agent === "codex" && COMPARISON_SCENARIO) };
  if (agent === "claude") return { ...ALL_CHECKS, ...QUESTION_CHECKS, ...PLAN_CHECKS, ...TERMINAL_CHECKS };
  if (agent === "codex") return { ...ALL_CHECKS, ...QUESTION_CHECKS, ...TERMINAL_CHECKS, ...REVIEW_SCENARIOS, ...SIX_SESSIONS_SCENARIO };
  return ALL_CHECKS;
}
