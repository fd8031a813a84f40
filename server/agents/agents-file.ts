import { AgentsFile } from "../../generated/gateway/config-validators.js";
import type { AgentConfig } from "../../generated/gateway/types.ts";
import { CreateSession } from "../../generated/gateway/validators.js";
import { explain } from "../../generated/runtime/validation.ts";
import { ConfigError } from "../core/config/environment.ts";
import { parseSettingsFile, readSettingsFile } from "../core/config/settings-file.ts";
import { escapePointer } from "../core/util/escaping.ts";
import { isRecord } from "../core/util/objects.ts";
import { sandboxProblemsOf } from "./entry-sandbox.ts";
import { mcpProblemsOf } from "./mcp/agent-servers.ts";
import { unsupportedSettings } from "./model/providers/model-entry.ts";
import { describeUnknownField, unknownFieldsOf } from "./unknown-fields.ts";

/**
 * Reads the agents file given by `AGENTS_FILE`.
 *
 * @throws ConfigError listing all problems
 */
export async function readAgentsFile(path: string): Promise<Record<string, AgentConfig>> {
  return parseAgentsFile(await readSettingsFile("AGENTS_FILE", path), path);
}

/**
 * Parses and validates an agents file. Unknown fields alone do not make it invalid, except in `sandbox`.
 *
 * @param path file name used in error messages
 * @throws ConfigError listing all problems
 */
export function parseAgentsFile(text: string, path: string): Record<string, AgentConfig> {
  const file = parseSettingsFile("AGENTS_FILE", text, path);
  if (!isRecord(file)) {
    throw new ConfigError([`AGENTS_FILE: ${path} must contain an object of agent types, like {"my-agent": {"runtime": "acp", …}}.`]);
  }
  const problems = Object.entries(file).flatMap(([agentType, entry]) =>
    [...typeProblems(agentType), ...entryProblems(agentType, entry)].map((problem) => `AGENTS_FILE: ${path}: ${problem}`),
  );
  if (problems.length > 0) throw new ConfigError(problems);
  return file as Record<string, AgentConfig>;
}

/** Checks that an agent type is valid in `create_session`. */
function typeProblems(agentType: string): string[] {
  if (CreateSession({ type: "create_session", agentType })) return [];
  const rules = explain(CreateSession.errors).map(({ message }) => message);
  return [`"${agentType}" is not a valid agent type: it ${rules.join(" and ")}. Rename the entry.`];
}

function entryProblems(agentType: string, entry: unknown): string[] {
  if (AgentsFile({ [agentType]: entry })) {
    const valid = entry as AgentConfig;
    const problems = [
      ...(valid.runtime === "ensemble" ? unsupportedSettings(valid) : []),
      ...mcpProblemsOf(valid),
      ...sandboxProblemsOf(valid),
    ];
    // A misspelt limit would leave the sandbox more open than the operator believes.
    const misspelt = unknownFieldsOf(valid).filter(({ field }) => field.startsWith("sandbox/"));
    return [...problems.map((problem) => `"${agentType}": ${problem}`), ...misspelt.map((field) => describeUnknownField(agentType, field))];
  }
  if (!isRecord(entry)) return [`"${agentType}" must be an object with a "runtime", one of ${runtimes().join(", ")}.`];
  const { runtime } = entry;
  const rules = explain(AgentsFile.errors).map(({ path, message }) => ({
    field: path.slice(`/${escapePointer(agentType)}/`.length),
    message,
  }));
  if (rules.some(({ field }) => field === "runtime")) {
    const found = runtime === undefined ? "has no runtime" : `has the unknown runtime ${JSON.stringify(runtime)}`;
    return [`"${agentType}" ${found}. Set it to one of ${runtimes().join(", ")}.`];
  }
  // A required field may be missing because it is misspelt.
  const unknown = unknownFieldsOf(entry).map((field) => describeUnknownField(agentType, field));
  // The validator reports each variant of `sandbox`.
  const variants = isRecord(entry["sandbox"]) ? [] : ["sandbox must be true, false or an object of settings"];
  const problems = rules.flatMap(({ field, message }) => (field === "sandbox" ? variants : [`${field} ${message}`]));
  return [...new Set(problems.map((problem) => `"${agentType}": ${problem}.`)), ...unknown];
}

/** Returns the names of all runtimes, from the error that the validator reports for an unknown one. */
function runtimes(): readonly string[] {
  AgentsFile({ agent: { runtime: "" } });
  return (AgentsFile.errors ?? []).flatMap(({ params }) => (params["allowedValues"] as string[] | undefined) ?? []);
}
