import type { AcpAgent } from "../../../generated/gateway/types.ts";
import { API_KEY } from "../model/model-api.ts";
import { installedCommand, programPath } from "./programs.ts";

export const AGENT_NAMES = ["claude", "codex", "gemini", "opencode", "copilot", "qwen", "pi"] as const;
export type AgentName = (typeof AGENT_NAMES)[number];

/** Configuration that makes an agent use the scripted model. */
export interface AgentSetup {
  /** Entry of the agent catalogue, as in docs/guides/agents.md. */
  readonly entry: Omit<AcpAgent, "runtime">;
  /** Contents of files by their path in the gateway's home folder. */
  readonly files?: Readonly<Record<string, string>>;
  /** A mode that asks for permission, if the agent's default mode does not. */
  readonly askingMode?: string;
}

const qwenModel = (id: string) => ({
  id,
  envKey: "OPENAI_API_KEY",
  generationConfig: { contextWindowSize: 128_000, modalities: { image: true } },
});
/** Without its memory and its suggestions, whose requests would take the steps of a script, and with all tools on offer. */
export const QWEN_SETTINGS = {
  memory: { enableManagedAutoMemory: false, enableManagedAutoDream: false },
  ui: { enableFollowupSuggestions: false },
  tools: { toolSearch: { enabled: false } },
  modelProviders: { openai: ["small", "large"].map(qwenModel) },
};

/** Setups by agent, for the URL of the model. */
export const AGENTS: Readonly<Record<AgentName, (modelUrl: string) => AgentSetup>> = {
  claude: (url) => ({
    entry: {
      ...installedCommand("claude"),
      passEnv: ["ANTHROPIC_API_KEY"],
      env: { ANTHROPIC_BASE_URL: url, CLAUDE_CODE_DISABLE_NONESSENTIAL_TRAFFIC: "1" },
    },
    // The mode `auto` asks the model whether a command is safe, which a script cannot answer.
    askingMode: "default",
  }),
  codex: (url) => ({
    entry: {
      ...installedCommand("codex"),
      passEnv: ["OPENAI_API_KEY"],
      authMethod: "api-key",
      env: { OPENAI_BASE_URL: `${url}/v1`, CODEX_APP_SERVER_LOGIN_ISSUER: url },
    },
    files: { ".codex/config.toml": codexConfig(url) },
    askingMode: "workspace-write",
  }),
  gemini: (url) => ({
    entry: { ...installedCommand("gemini"), passEnv: ["GEMINI_API_KEY"], env: { GOOGLE_GEMINI_BASE_URL: url } },
  }),
  opencode: (url) => ({
    entry: {
      ...installedCommand("opencode"),
      passEnv: ["OPENAI_API_KEY"],
      env: {
        OPENAI_BASE_URL: `${url}/v1`,
        OPENCODE_CONFIG_CONTENT: openCodeConfig(),
        OPENCODE_DISABLE_MODELS_FETCH: "1",
        OPENCODE_DISABLE_AUTOUPDATE: "1",
        // Before it loads a plugin, it would retry the registry for more than a minute.
        npm_config_offline: "true",
      },
    },
  }),
  // With a token of GitHub, it would need GitHub's own API.
  copilot: (url) => ({
    entry: {
      ...installedCommand("copilot"),
      env: {
        COPILOT_PROVIDER_BASE_URL: `${url}/v1`,
        COPILOT_PROVIDER_API_KEY: API_KEY,
        COPILOT_PROVIDER_MAX_PROMPT_TOKENS: "128000",
        COPILOT_MODEL: "gpt-4.1",
        COPILOT_OFFLINE: "true",
      },
    },
  }),
  qwen: (url) => ({
    entry: { ...installedCommand("qwen"), passEnv: ["OPENAI_API_KEY"], env: { OPENAI_BASE_URL: `${url}/v1`, OPENAI_MODEL: "small" } },
    files: { ".qwen/settings.json": JSON.stringify(QWEN_SETTINGS) },
    // The mode `auto` asks the model whether a command is safe, which a script cannot answer.
    askingMode: "default",
  }),
  pi: (url) => ({
    entry: {
      ...installedCommand("pi"),
      passEnv: ["ANTHROPIC_API_KEY"],
      // The adapter asks the registry for a newer version only if pi is on the `PATH`.
      env: { PATH: `${process.env["PATH"]}:${programPath(".bin")}`, PI_OFFLINE: "1" },
    },
    files: { ".pi/agent/models.json": JSON.stringify({ providers: { anthropic: { baseUrl: url } } }) },
  }),
};

function codexConfig(url: string): string {
  return `model_provider = "scripted"

[model_providers.scripted]
name = "scripted"
base_url = "${url}/v1"
wire_api = "responses"
env_key = "OPENAI_API_KEY"
`;
}

function openCodeConfig(): string {
  const model = { limit: { context: 128_000, output: 8000 }, modalities: { input: ["text", "image"], output: ["text"] } };
  const scripted = {
    npm: "@ai-sdk/openai-compatible",
    options: { baseURL: "{env:OPENAI_BASE_URL}", apiKey: "{env:OPENAI_API_KEY}" },
    models: { small: { name: "small", ...model }, large: { name: "large", ...model } },
  };
  const permission = { edit: "ask", bash: "ask" };
  return JSON.stringify({ model: "scripted/small", enabled_providers: ["scripted"], provider: { scripted }, permission });
}
