import { accessSync, constants, existsSync } from "node:fs";
import { writeFile } from "node:fs/promises";
import { delimiter, isAbsolute, join } from "node:path";
import type { AgentConfig } from "../../../../generated/gateway/types.ts";
import { recordOfferedAssistant } from "../../../agents/default-assistant.ts";
import { KEY_PROVIDERS } from "../../../agents/sandbox/keys/key-providers.ts";
import { readAssistant } from "../../../core/config/assistant.ts";
import { VARIABLES } from "../../../core/config/variable-definitions.ts";
import type { Env } from "../../../core/config/variables.ts";
import { Layout } from "../../../core/storage/data-folder/layout.ts";

/** Settings that are taken from the user's environment. Others, such as `DATABASE_URL`, may be meant for the user's project. */
const INHERITED_VARIABLE =
  /^(ASSISTANT_|ANTHROPIC_|OPENAI_|AZURE_OPENAI_|OPENROUTER_|GEMINI_|GOOGLE_|OLLAMA_|SANDBOX|(HTTPS?|ALL|NO)_PROXY$)/;

/** Programs that are offered if they are on the `PATH`. Without `args`, a program needs its adapter, which npx installs if it is missing. */
const AGENT_PROGRAMS = [
  {
    name: "claude",
    title: "Claude",
    adapter: "claude-agent-acp",
    passEnv: ["ANTHROPIC_API_KEY", "ANTHROPIC_AUTH_TOKEN", "CLAUDE_CODE_OAUTH_TOKEN"],
  },
  { name: "codex", title: "Codex", adapter: "codex-acp", passEnv: ["OPENAI_API_KEY"], keyMethod: "api-key" },
  { name: "gemini", title: "Gemini", args: ["--acp"], passEnv: ["GEMINI_API_KEY"] },
  { name: "opencode", title: "OpenCode", args: ["acp"], passEnv: ["ANTHROPIC_API_KEY", "OPENAI_API_KEY", "OPENROUTER_API_KEY"] },
];

/** Returns the environment of the user's gateway. Writes the agents that it finds, unless the data folder has an `agents.json`. */
export async function gatewayEnvironment(user: Env, dataDir: string): Promise<Env> {
  const isInherited = (name: string) =>
    INHERITED_VARIABLE.test(name) || !(name in VARIABLES || name.startsWith("OTEL_") || name === "NODE_ENV");
  const inherited = Object.fromEntries(Object.entries(user).filter(([name]) => isInherited(name)));
  const env = { ...inherited, SANDBOX: user["SANDBOX"] || "auto", DEV_MODE: "true", HOST: "127.0.0.1", DATA_DIR: dataDir };
  const [own, found] = [join(dataDir, "agents.json"), join(dataDir, "found-agents.json")];
  if (existsSync(own)) return { ...env, AGENTS_FILE: own };
  const programs = installedAgents(env);
  if (programs.length === 0) return env;
  // The gateway offers the assistant beside a file only if that is recorded.
  const [source] = readAssistant(env, []).assistantSources;
  if (source !== undefined) await recordOfferedAssistant(new Layout(dataDir), { provider: source.provider });
  await writeFile(found, `${JSON.stringify(Object.fromEntries(programs), null, 2)}\n`);
  return { ...env, AGENTS_FILE: found };
}

/** The first one is the default. */
function installedAgents(env: Env): (readonly [string, AgentConfig])[] {
  const found = AGENT_PROGRAMS.flatMap(({ name, title, adapter, args = [], passEnv: keys, keyMethod }) => {
    // A key that is meant for another server must not go to the provider's default URL.
    const urls = KEY_PROVIDERS.filter(({ keyVariables }) => keyVariables.some((key) => keys.includes(key))).flatMap(
      ({ urlVariables }) => urlVariables,
    );
    const passEnv = [...keys, ...urls].filter((variable) => env[variable]);
    const entry = {
      runtime: "acp" as const,
      title,
      passEnv,
      ...(keyMethod && keys.some((key) => env[key]) ? { authMethod: keyMethod } : {}),
    };
    const command = onPath(adapter ?? name, env);
    if (command !== null) return [{ name, entry: { ...entry, command, args } }];
    if (adapter === undefined || onPath(name, env) === null) return [];
    return [{ name, entry: { ...entry, command: "npx", args: ["-y", `@agentclientprotocol/${adapter}`] } }];
  });
  return found.map(({ name, entry }, index) => [name, { ...entry, default: index === 0 }]);
}

function onPath(program: string, env: Env): string | null {
  const folders = (env["PATH"] ?? "").split(delimiter).filter((folder) => isAbsolute(folder));
  return folders.map((folder) => join(folder, program)).find(isExecutable) ?? null;
}

function isExecutable(path: string): boolean {
  try {
    accessSync(path, constants.X_OK);
    return true;
  } catch {
    return false;
  }
}
