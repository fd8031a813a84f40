import type { AgentConfig, AgentSandboxSettings } from "../../generated/gateway/types.ts";
import { settingProblems } from "../core/config/sandbox.ts";

/** Whether an agent starts programs on the gateway's machine. */
export function startsPrograms(entry: AgentConfig): boolean {
  return entry.runtime === "demo" ? entry.script !== "echo" : entry.runtime !== "podium";
}

/** Returns the settings with which an entry asks for a sandbox; false if it asks for none, and undefined if it leaves that open. */
export function sandboxSettings(entry: AgentConfig | undefined): AgentSandboxSettings | false | undefined {
  const sandbox = entry?.runtime === "podium" ? undefined : entry?.sandbox;
  return sandbox === true ? {} : sandbox;
}

/** Describes the mistakes in the `sandbox` of an entry that its schema allows. */
export function sandboxProblemsOf(entry: AgentConfig): string[] {
  if ("sandbox" in entry && !startsPrograms(entry))
    return ["sandbox must not be set, because the agent starts no program on this machine."];
  return settingProblems(sandboxSettings(entry) || {}).map(([setting, problem]) => `sandbox/${setting} ${problem}.`);
}
