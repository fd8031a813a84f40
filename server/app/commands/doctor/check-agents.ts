import type { AcpAgent, AgentConfig, EnsembleAgent } from "../../../../generated/gateway/types.ts";
import { isProgram } from "../../../agents/agent-problems.ts";
import { managedProgramOf } from "../../../agents/agent-programs.ts";
import { ASSISTANT, assistant } from "../../../agents/default-assistant.ts";
import { secretNames } from "../../../agents/entry-secrets.ts";
import { describeUnknownField, unknownFieldsOf } from "../../../agents/unknown-fields.ts";
import type { AssistantSource } from "../../../core/config/assistant.ts";
import { type Config, ConfigError } from "../../../core/config/environment.ts";
import type { Env } from "../../../core/config/variables.ts";
import type { Finding } from "../../../core/observability/finding.ts";
import { Layout } from "../../../core/storage/data-folder/layout.ts";
import { findNpm } from "../../../features/agent-programs/npm.ts";
import { ProgramFolder } from "../../../features/agent-programs/program-folder.ts";
import { configuredAgents, configuredAssistant } from "../../configured-files.ts";

/** Checks the assistant, the file of agents, and whether their programs exist. */
export async function checkAgents(config: Config, env: Env): Promise<Finding[]> {
  let agents: Record<string, AgentConfig>;
  try {
    agents = await configuredAgents(config);
  } catch (error) {
    if (!(error instanceof ConfigError)) throw error;
    return error.problems.map((message) => ({ check: "agents", status: "failed", message }));
  }
  const layout = new Layout(config.cluster?.filesDir ?? config.dataDir);
  const checks = Object.entries(agents).map(async ([name, agent]) => [
    ...checkFields(config.agentsFile ?? "", name, agent),
    ...(await checkAgent(name, agent, env, layout)),
  ]);
  const findings = [...(await Promise.all(checks)).flat(), ...checkAssistant(await configuredAssistant(config, agents), env)];
  if (findings.length > 0) return findings;
  const remedy =
    "Set ANTHROPIC_API_KEY, OPENAI_API_KEY or ASSISTANT_PROVIDER for an assistant. docs/guides/agents.md shows how to add Claude, Codex, Gemini and others.";
  return [{ check: "agents", status: "ok", message: "Only the built-in demo agents are available.", remedy }];
}

function checkFields(file: string, name: string, agent: AgentConfig): Finding[] {
  return unknownFieldsOf(agent).map((field) => ({
    check: "agents",
    status: "failed",
    message: `AGENTS_FILE: ${file}: ${describeUnknownField(name, field)}`,
    remedy: "Correct or remove it: the gateway ignores it.",
  }));
}

async function checkAgent(name: string, agent: AgentConfig, env: Env, layout: Layout): Promise<Finding[]> {
  if (agent.runtime === "demo") return [{ check: "agents", status: "ok", message: `${name} is built in.` }];
  if (agent.runtime === "ensemble") return checkModel(name, agent, env);
  if (agent.runtime === "podium") return [{ check: "agents", status: "ok", message: `${name} runs on Podium.` }];
  const finding = await checkProgram(name, agent, env, layout);
  const missing = missingVariables(agent, env);
  if (finding.status !== "ok" || missing.length === 0) return [finding];
  const message = `${name} is to receive variables that are not set: ${missing.join(", ")}.`;
  return [{ check: "agents", status: "warning", message, remedy: "Set them in the gateway's environment if the agent needs them." }];
}

async function checkProgram(name: string, agent: AcpAgent, env: Env, layout: Layout): Promise<Finding> {
  const ok = (message: string) => ({ check: "agents", status: "ok", message: `${name} ${message}.` }) as const;
  const lacks = (command: string, remedy: string) =>
    ({ check: "agents", status: "warning", message: `${name} cannot start: there is no program ${command}.`, remedy }) as const;
  const program = managedProgramOf(agent);
  if (await isProgram((program ?? agent).command, env["PATH"] ?? "")) return ok("has its program");
  if (program === undefined) return lacks(agent.command, "Install it, or correct its `command` in AGENTS_FILE.");
  const { packageName, version, command } = program;
  const installed = await new ProgramFolder(layout, program).currentVersion();
  if (installed !== undefined) return ok(`has ${packageName} ${installed}${installed === version ? "" : `; ${version} is tested`}`);
  const adapter = await new ProgramFolder(layout, program, { isAdapterOnly: true }).currentVersion();
  if (adapter !== undefined) return ok(`has ${packageName} ${adapter} for your own ${program.vendorCommand}`);
  if ((await findNpm(env["PATH"])) === null) return lacks("npm", `Install npm, or put ${command} into the gateway's PATH.`);
  return ok(`installs ${packageName} at its first start`);
}

/** Checks the key of a model agent. Sends nothing to its endpoint. */
function checkModel(name: string, agent: EnsembleAgent, env: Env): Finding[] {
  const missing = secretNames(agent).find((secret) => !env[secret]);
  if (missing === undefined) return [{ check: "agents", status: "ok", message: `${name} uses the model ${agent.model}.` }];
  const message = `${name} starts only for tenants with the credential ${missing}: the variable of this name is not set.`;
  return [{ check: "agents", status: "warning", message, remedy: "Set it in the gateway's environment, or store the credential." }];
}

function checkAssistant(source: AssistantSource | null, env: Env): Finding[] {
  if (source === null) return [];
  if ("ollamaUrl" in source) return [{ check: "agents", status: "ok", message: `${ASSISTANT} uses the models of Ollama.` }];
  const findings = checkModel(ASSISTANT, assistant(source.model), env);
  if (!source.ignoresBaseUrl) return findings;
  const [name, remedy] =
    source.provider === "openai"
      ? ["OpenAI", "Set ASSISTANT_PROVIDER=openai to use that address."]
      : ["Anthropic", "Add an agent with that url, and set ASSISTANT_PROVIDER=none."];
  const message = `${ASSISTANT} sends its requests and ${source.model.apiKey} to ${name}, although ${name.toUpperCase()}_BASE_URL is set.`;
  return [...findings, { check: "agents", status: "warning", message, remedy }];
}

function missingVariables({ passEnv = [] }: AcpAgent, env: Env): string[] {
  return passEnv.filter((variable) => !env[variable]);
}
