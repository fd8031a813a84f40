import type { AgentConfig, McpTransport } from "../../generated/gateway/types.ts";
import {
  CLAUDE_SETUP,
  CODEX_SETUP,
  COPILOT_SETUP,
  GEMINI_SETUP,
  OPENCODE_FILES,
  OPENCODE_SETUP,
  PI_SETUP,
  QWEN_SETUP,
  type SetupFacts,
} from "./setup-facts.ts";

/** Facts about an agent program that it does not announce. */
export interface KnownAgent {
  /** Names of its programs and packages. */
  readonly programs: readonly string[];
  /** Folder of the workspace in which it finds skills by itself, also without its own record of trust. */
  readonly skillsFolder?: string;
  /** Client capabilities with which it reports the work of its sub-agents, in place of the protocol's `subagents`. */
  readonly subagentCapabilities?: Readonly<Record<string, unknown>>;
  /** Environment variables with which it names the sessions of its sub-agents on standard error. See `LoggedSubagents`. */
  readonly subagentLogEnvironment?: Readonly<Record<string, string>>;
  /** Client capabilities without which it omits output of the commands that it runs itself. */
  readonly outputCapabilities?: Readonly<Record<string, unknown>>;
  /** Transports of MCP servers that it does not announce. Users cannot set such a server. */
  readonly missingMcpTransports?: readonly McpTransport[];
  /** Environment variables without which it ignores MCP servers. It receives them only together with a server. */
  readonly mcpEnvironment?: Readonly<Record<string, string>>;
  /** Hosts of its telemetry and feature flags. It works without them, so a session does not show that the sandbox rejects them. */
  readonly optionalHosts?: readonly string[];
  /** Prefix of the message with which it reports a new mode, in place of `current_mode_update`. The ID of the mode follows. */
  readonly modeMessagePrefix?: string;
  /** The modes that its options for approving a plan set, by the IDs of these options. */
  readonly planApprovalModes?: Readonly<Record<string, string>>;
  /** Whether it treats every error of `fs/read_text_file` as a failure. It can then create a file only if that reads as empty before. */
  readonly readsMissingFilesAsEmpty?: boolean;
  /**
   * Newest version that is known to understand the `error` of a response if that is a text instead of an object. Up to it,
   * `readsMissingFilesAsEmpty` is not needed.
   */
  readonly readsErrorsAsTextUntil?: string;
  /**
   * Environment variable that it sets for its commands, but not for its helper processes or MCP servers. It identifies the commands
   * that a stop ends, and those that delay the idle exit.
   */
  readonly commandVariable?: string;
  /** Its sign-in by a link or a device code. Without this field, all methods that it offers count as such. */
  readonly signIn?: {
    /** IDs of the methods that work from another machine; the first is the default. */
    readonly methods: readonly string[];
    /** Environment variables that make it print a link instead of opening a browser. */
    readonly env?: Readonly<Record<string, string>>;
    /** Contents of files that it needs in its working directory, by path. */
    readonly files?: Readonly<Record<string, string>>;
    /** Text that it prints when it starts a sign-in by itself, after which it reads a code from its standard input. */
    readonly announcement?: string;
  };
  /** `_meta` of the requests that open a session. */
  readonly sessionMeta?: Readonly<Record<string, unknown>>;
  /** Fields of the notification with which it reports a retry after its key was rejected. Set if it would retry for minutes. */
  readonly keyRetryNotification?: object;
  /** Set if it starts a program for each prompt to check its sign-in, although a key in its environment cannot change. */
  readonly signInCheck?: {
    readonly keyVariable: string;
    /** Fields of the notification with which it reports that it uses this key. */
    readonly keyNotification: object;
    /** Method of `authenticate` that ends the checks. Without further fields, it changes only the account that the agent reports. */
    readonly methodId: string;
    /** Oldest version for which that is known. */
    readonly since: string;
  };
  /** Fields of the notification after which its text is an error message, although it ends the turn normally. */
  readonly failureNotification?: object;
  /** Prefix of the last message of a prompt that has failed, although it ends the turn normally. */
  readonly failurePrefix?: string;
  /** Error for a prompt that ends without an answer. Set if that is its only sign of a failed request to the model. */
  readonly silentFailure?: string;
  /** Matches the messages that describe its own state. They become notices. */
  readonly statusMessage?: RegExp;
  /** Matches the message that it sends after it has opened a session. It is not shown. */
  readonly banner?: RegExp;
  /** Whether its process has to start outside of the workspace, because it would use files of its working directory without consent. */
  readonly startsOutsideWorkspace?: boolean;
  /** A stored key that it reads only under another name, and the further variables that it needs for that key. */
  readonly keyAlias?: { readonly credential: string; readonly variable: string; readonly defaults: Readonly<Record<string, string>> };
  /** Environment variables that keep it from storing the session of a test. */
  readonly checkEnv?: Readonly<Record<string, string>>;
  /** Settings with which it has no tools, runs no hooks, fails early and stores as little as it can. */
  readonly withoutTools?: {
    readonly env?: Readonly<Record<string, string>>;
    readonly sessionMeta?: Readonly<Record<string, unknown>>;
    /** Additions to the variable of its `providerConfig`. */
    readonly config?: Readonly<Record<string, unknown>>;
    /** File in its `home.variableFolder`, and the table in it whose MCP servers have to be disabled one by one. */
    readonly servers?: { readonly file: string; readonly table: string };
  };
  /** Method that names a session. Without a name, it asks a model for one, in a further session that has the user's tools. */
  readonly titleMethod?: string;
  /** Location of its sessions, if the gateway has to remove the files. */
  readonly projectFolders?: ProjectFolders;
  /** Command that deletes a session, in place of `session/delete`. */
  readonly deleteCommand?: DeleteCommand;
  /** Whether the usage of a prompt excludes its sub-agents, for which it reports only the size of each request. */
  readonly omitsSubagentTokens?: boolean;
  /** Work that the `usage` of its response covers: that prompt, or all prompts of its process. See `UsageTotals` for the default. */
  readonly usageScope?: "prompt" | "process";
  /** Whether its model receives the text of an embedded resource, also after a restart. Other agents may keep only its name. */
  readonly readsResources?: boolean;
  /** Whether it takes guidance during a tool call. Other agents may kill their command, or stop reporting its output. */
  readonly takesGuidanceDuringCalls?: boolean;
  /**
   * Fields of the notification with which it reports that a prompt or a piece of guidance goes to its model. An earlier
   * cancellation would discard it.
   */
  readonly inputNotification?: object;
  /** Oldest version that is known to restart a running request to its model for guidance, instead of waiting for the end of the step. */
  readonly readsGuidanceAtOnceSince?: string;
  /** Whether it sends `usage_update` only when a step of its model has ended, including the tool calls. */
  readonly reportsUsageAfterStep?: boolean;
  /** Whether it removes a prompt and its tool calls from its conversation if the prompt is cancelled during a request to the model. */
  readonly forgetsCancelledPrompt?: boolean;
  /** Part of the errors with which it reports that it has lost its session, and cannot continue until it is restarted. */
  readonly lostSessionMessage?: string;
  /** Part of a warning that it reopens a session with another model. It is not shown, because the gateway then applies the chosen one. */
  readonly resumedModelNotice?: string;
  /** Whether it may discard the rest of a prompt that starts with a slash command. */
  readonly discardsCommandContext?: boolean;
  /** Whether it discards the images and audio of a prompt that also has an embedded resource. */
  readonly discardsMediaBesideResources?: boolean;
  /** Whether it runs a slash command only if that is the last block of a prompt. */
  readonly readsCommandLast?: boolean;
  /** Slash commands with which it starts a conversation that it cannot reopen. The gateway rejects them. */
  readonly clearCommands?: readonly string[];
  /** Notification with which it passes on the messages of Claude Code that `sessionMeta` asks for, in `message`. */
  readonly rawMessageMethod?: string;
  /** `_meta` of the client's capabilities without which `session/delete` only archives a session. */
  readonly deletionMeta?: Readonly<Record<string, unknown>>;
  readonly fork?: ForkFacts;
  /** Providers whose keys it uses for its model. All by default. */
  readonly keyProviders?: readonly KeyProvider[];
  /** Its way to the key proxy, if it ignores the providers' usual variables for a base URL. */
  readonly providerConfig?: ProviderConfig;
  /** File in the home folder with environment variables. Those in a `field` of JSON override its environment; others are defaults. */
  readonly variablesFile?: { readonly path: string; readonly field?: string };
  /** File with a sign-in that it uses in place of a key. */
  readonly preferredSignIn?: string;
  readonly home: HomeFacts;
}

/** Files of an agent in the home folder. All paths are relative to it. */
export interface HomeFacts {
  /** Environment variable that replaces `variableFolder`. */
  readonly variable: string;
  readonly variableFolder: string;
  /** Environment variables with a key for its model. */
  readonly keyVariables: readonly string[];
  /** Files in which it stores a sign-in or a key, and refreshes its tokens. */
  readonly signIn: readonly string[];
  /** Fields of other JSON files that select, describe or contain a sign-in or a key. Dots separate the names. */
  readonly signInFields?: Readonly<Record<string, readonly string[]>>;
  /** Files with keys that it only reads. */
  readonly keyFiles?: readonly string[];
  /** Files with its user's settings and instructions. The name of a file may have a `*`. */
  readonly settings: readonly string[];
  readonly setup: SetupFacts;
  /** Folders with all that it stores about conversations. */
  readonly data: readonly string[];
  /** Folders that it needs for `session/fork`. */
  readonly conversations?: readonly string[];
}

export type KeyProvider = "anthropic" | "openai" | "gemini" | "vertex";

/** Settings in JSON that override an agent's configuration files. */
export interface ProviderConfig {
  /** Environment variable with the settings. Without it, they are written to the session's copy of the first of `files`. */
  readonly variable?: string;
  /** Paths of these files in the home folder, as JSON or TOML. */
  readonly files: readonly string[];
  /** Environment variable with the path of a further file. */
  readonly fileVariable?: string;
  /** Setting that starts with the ID of the default provider, and the location of that provider's settings, with the ID in second place. */
  readonly selection: { readonly field: string; readonly table: readonly string[] };
  /** Whether the setting `profile` selects one of the `profiles`, which overrides the other settings. */
  readonly hasProfiles?: boolean;
  /** Setting with which a provider receives the key that the agent has stored. */
  readonly storedKeyFlag?: string;
  readonly providers: {
    readonly [Name in KeyProvider]?: {
      /** Location of the provider's base URL. */
      readonly urlPath: readonly string[];
      /** Whether the agent appends the version of the API to the base URL. */
      readonly appendsVersion?: boolean;
      /** Further settings, in which `$URL` and `$KEY_VARIABLE` are replaced. */
      readonly defaults: object;
    };
  };
}

/** Folders in which an agent stores the sessions of each workspace. */
export interface ProjectFolders {
  /** Environment variable that replaces `HOME`. */
  readonly homeVariable: string;
  /** Folders of its home with a subfolder for each workspace. */
  readonly parents: readonly string[];
  /** File in such a subfolder that holds the workspace's path. */
  readonly marker: string;
  /** Length of the prefix of a session's ID that the names of its files contain. */
  readonly idLength: number;
}

/** A subcommand of an agent's program that deletes a session. */
export interface DeleteCommand {
  /** Subcommand in the catalogue's entry. It is replaced together with all later arguments. */
  readonly replaces: string;
  /** Arguments before the ID of the session. */
  readonly args: readonly string[];
  /** Part of the error for a session that does not exist. */
  readonly notFoundMessage: string;
}

/** Peculiarities of an agent's `session/fork`. */
export interface ForkFacts {
  /** Whether the fork needs the working directory of the original. The gateway then does not use the method. */
  readonly staysInFolder?: boolean;
  /** Whether the total cost of the fork excludes that of the original. */
  readonly countsCostFromZero?: boolean;
  /** Part of the error with which it rejects `session/delete` while a fork uses the session's history. */
  readonly sharedHistoryMessage?: string;
}

/** Options whose value can be the name of a model or its provider, such as `qwen`, and never names the program. */
const MODEL_OPTION = /^--(model|provider|auth-type|profile)$/;
/** Replaces the long instructions for coding. */
const WRITER_INSTRUCTIONS = "You write texts for a developer.";
/** Features of Codex that give it tools, run programs or store memories. */
const CODEX_FEATURES = [
  ...["shell_tool", "unified_exec", "shell_snapshot", "view_image", "sleep_tool", "multi_agent", "goals", "tool_suggest", "skill_search"],
  ...["apps", "plugins", "hooks", "memories", "browser_use", "computer_use", "image_generation", "workspace_dependencies"],
];

const KNOWN_AGENTS: readonly KnownAgent[] = [
  {
    programs: ["claude", "claude-code", "claude-code-acp", "claude-agent-acp"],
    optionalHosts: ["http-intake.logs.us5.datadoghq.com", "browser-intake-us5-datadoghq.com", "cdn.growthbook.io"],
    skillsFolder: ".claude/skills",
    usageScope: "prompt",
    readsResources: true,
    keyProviders: ["anthropic"],
    variablesFile: { path: ".claude/settings.json", field: "env" },
    subagentCapabilities: { _meta: { "subagent-transcript": true } },
    planApprovalModes: {
      "exit-plan-default": "default",
      "exit-plan-accept-edits": "acceptEdits",
      "exit-plan-auto": "auto",
      "exit-plan-bypass": "bypassPermissions",
    },
    commandVariable: "CLAUDE_CODE_CHILD_SESSION",
    sessionMeta: {
      claudeCode: {
        // A suggestion costs a request with the whole context after each turn, and no client shows it.
        options: { promptSuggestions: false },
        emitRawSDKMessages: [
          { type: "command_lifecycle" },
          { type: "system", subtype: "api_retry" },
          { type: "system", subtype: "background_tasks_changed" },
          { type: "system", subtype: "session_state_changed" },
          { type: "result" },
        ],
      },
    },
    keyRetryNotification: { method: "_claude/sdkMessage", params: { message: { subtype: "api_retry", error_status: 401 } } },
    signInCheck: {
      keyVariable: "ANTHROPIC_API_KEY",
      keyNotification: { method: "_auth/status_update", params: { authStatus: { kind: "api_key", detail: "ANTHROPIC_API_KEY" } } },
      // With a base URL, it would also turn off `apiKeyHelper`, and replace the key and the user's headers.
      methodId: "gateway",
      since: "0.117.1",
    },
    withoutTools: {
      env: { CLAUDE_CODE_DISABLE_AUTO_MEMORY: "1", CLAUDE_CODE_MAX_RETRIES: "1" },
      sessionMeta: {
        systemPrompt: WRITER_INSTRUCTIONS,
        claudeCode: { options: { tools: [], strictMcpConfig: true, persistSession: false, settings: { disableAllHooks: true } } },
      },
    },
    lostSessionMessage: "Please start a new session.",
    discardsCommandContext: true,
    readsCommandLast: true,
    clearCommands: ["clear", "reset", "new"],
    rawMessageMethod: "_claude/sdkMessage",
    inputNotification: { method: "_claude/sdkMessage", params: { message: { type: "command_lifecycle", state: "started" } } },
    fork: { countsCostFromZero: true },
    home: {
      variable: "CLAUDE_CONFIG_DIR",
      variableFolder: ".claude",
      keyVariables: ["ANTHROPIC_API_KEY", "ANTHROPIC_AUTH_TOKEN", "CLAUDE_CODE_OAUTH_TOKEN"],
      signIn: [".claude/.credentials.json"],
      signInFields: {
        ".claude.json": ["oauthAccount", "primaryApiKey"],
        ".claude/settings.json": ["apiKeyHelper", "env.ANTHROPIC_API_KEY", "env.ANTHROPIC_AUTH_TOKEN", "env.CLAUDE_CODE_OAUTH_TOKEN"],
      },
      settings: [
        ".claude/settings.json",
        ".claude/CLAUDE.md",
        ".claude/plugins/installed_plugins.json",
        ".claude/plugins/known_marketplaces.json",
      ],
      setup: CLAUDE_SETUP,
      data: [".claude"],
      conversations: [".claude/projects"],
    },
  },
  {
    programs: ["codex", "codex-acp"],
    optionalHosts: ["ab.chatgpt.com"],
    skillsFolder: ".agents/skills",
    usageScope: "prompt",
    readsResources: true,
    keyProviders: ["openai"],
    preferredSignIn: ".codex/auth.json",
    providerConfig: {
      variable: "CODEX_CONFIG",
      files: [".codex/config.toml"],
      selection: { field: "model_provider", table: ["model_providers", "ID"] },
      hasProfiles: true,
      storedKeyFlag: "requires_openai_auth",
      providers: {
        openai: {
          urlPath: ["openai_base_url"],
          // With its built-in provider, it would store the placeholder as its sign-in, and try a WebSocket first.
          defaults: {
            model_provider: "key-proxy",
            model_providers: { "key-proxy": { name: "OpenAI", base_url: "$URL", env_key: "$KEY_VARIABLE", wire_api: "responses" } },
          },
        },
      },
    },
    // It then reports the whole output of a command that reads, lists or searches, instead of streaming all but the start.
    outputCapabilities: { _meta: { terminal_output: true } },
    withoutTools: {
      env: { INITIAL_AGENT_MODE: "read-only" },
      config: {
        features: Object.fromEntries(CODEX_FEATURES.map((name) => [name, false])),
        instructions: WRITER_INSTRUCTIONS,
        web_search: "disabled",
        notify: [],
        history: { persistence: "none" },
      },
      servers: { file: "config.toml", table: "mcp_servers" },
    },
    titleMethod: "session/set_title",
    omitsSubagentTokens: true,
    reportsUsageAfterStep: true,
    takesGuidanceDuringCalls: true,
    readsGuidanceAtOnceSince: "2.14.1",
    resumedModelNotice: "but is resuming with",
    discardsCommandContext: true,
    missingMcpTransports: ["sse"],
    // Otherwise a turn lacks the tools of each server that needs more than a second to start.
    sessionMeta: { mcpStartupAwaitTimeoutMs: 60_000 },
    commandVariable: "CODEX_THREAD_ID",
    signIn: { methods: ["chat-gpt-device-code"] },
    failureNotification: { params: { update: { _meta: { codex: { threadStatus: { type: "systemError" } } } } } },
    deletionMeta: { jetbrains: { air: { version: 1, capabilities: ["sessionIndex"] } } },
    fork: { sharedHistoryMessage: "forked history still references it" },
    home: {
      variable: "CODEX_HOME",
      variableFolder: ".codex",
      keyVariables: ["OPENAI_API_KEY", "CODEX_API_KEY"],
      signIn: [".codex/auth.json"],
      settings: ["config.toml", "*.config.toml", "*.md", "hooks.json", "rules/*.rules", "agents/*.toml"].map((name) => `.codex/${name}`),
      setup: CODEX_SETUP,
      data: [".codex"],
      conversations: [".codex/sessions"],
    },
  },
  {
    programs: ["opencode", "opencode-ai"],
    skillsFolder: ".opencode/skills",
    usageScope: "prompt",
    readsResources: true,
    subagentLogEnvironment: { OPENCODE_PRINT_LOGS: "1" },
    providerConfig: {
      variable: "OPENCODE_CONFIG_CONTENT",
      files: OPENCODE_FILES,
      fileVariable: "OPENCODE_CONFIG",
      selection: { field: "model", table: ["provider", "ID", "options"] },
      providers: { anthropic: openCodeProvider("anthropic"), openai: openCodeProvider("openai"), gemini: openCodeProvider("google") },
    },
    // Its only method reports success without signing in.
    signIn: { methods: [] },
    checkEnv: { OPENCODE_DB: ":memory:" },
    withoutTools: { env: { OPENCODE_PERMISSION: '{"*":"deny"}' } },
    discardsCommandContext: true,
    deleteCommand: { replaces: "acp", args: ["session", "delete"], notFoundMessage: "Session not found" },
    fork: { staysInFolder: true },
    home: {
      variable: "XDG_DATA_HOME",
      variableFolder: ".local/share",
      keyVariables: ["OPENCODE_API_KEY", "OPENROUTER_API_KEY"],
      signIn: [".local/share/opencode/auth.json"],
      settings: [...OPENCODE_FILES, ...["AGENTS.md", "package.json", "package-lock.json"].map((name) => `.config/opencode/${name}`)],
      setup: OPENCODE_SETUP,
      data: [".local/share/opencode"],
    },
  },
  {
    programs: ["gemini", "gemini-cli"],
    optionalHosts: ["play.googleapis.com"],
    skillsFolder: ".gemini/skills",
    usageScope: "prompt",
    readsResources: true,
    keyProviders: ["gemini", "vertex"],
    variablesFile: { path: ".gemini/.env" },
    preferredSignIn: ".gemini/oauth_creds.json",
    mcpEnvironment: { GEMINI_CLI_TRUST_WORKSPACE: "true" },
    signIn: {
      methods: ["oauth-personal"],
      env: { NO_BROWSER: "true", GEMINI_CLI_TRUST_WORKSPACE: "true" },
      // After its sign-in has expired, it would start another one before `initialize`, and read that request as the code.
      files: { ".gemini/settings.json": '{ "security": { "auth": { "selectedType": "" } } }' },
      announcement: "Please visit the following URL to authorize",
    },
    // Its own `--delete-session` finds a session only from within its workspace, which is deleted by then.
    projectFolders: { homeVariable: "GEMINI_CLI_HOME", parents: [".gemini/tmp", ".gemini/history"], marker: ".project_root", idLength: 8 },
    commandVariable: "GEMINI_CLI_IN_SHELL",
    modeMessagePrefix: "[MODE_UPDATE] ",
    readsMissingFilesAsEmpty: true,
    readsErrorsAsTextUntil: "0.72.0",
    forgetsCancelledPrompt: true,
    discardsMediaBesideResources: true,
    home: {
      variable: "GEMINI_CLI_HOME",
      variableFolder: "",
      keyVariables: ["GEMINI_API_KEY", "GOOGLE_API_KEY", "GOOGLE_GENERATIVE_AI_API_KEY"],
      signIn: [".gemini/oauth_creds.json", ".gemini/google_accounts.json", ".gemini/gemini-credentials.json"],
      signInFields: { ".gemini/settings.json": ["security.auth"] },
      keyFiles: [".gemini/.env"],
      settings: ["settings.json", "*.md", "agents/*.md", "policies/*.toml"].map((name) => `.gemini/${name}`),
      setup: GEMINI_SETUP,
      data: [".gemini/tmp", ".gemini/history"],
    },
  },
  {
    programs: ["copilot"],
    skillsFolder: ".agents/skills",
    usageScope: "process",
    keyProviders: [],
    missingMcpTransports: ["stdio"],
    commandVariable: "COPILOT_AGENT_SESSION_ID",
    // Its only method needs a terminal.
    signIn: { methods: [] },
    inputNotification: { params: { update: { sessionUpdate: "usage_update" } } },
    failurePrefix: "Error: ",
    statusMessage: /^(Info|Warning): \S/,
    home: {
      variable: "COPILOT_HOME",
      variableFolder: ".copilot",
      keyVariables: ["COPILOT_GITHUB_TOKEN", "COPILOT_PROVIDER_API_KEY"],
      signIn: [],
      keyFiles: [".copilot/config.json", ".copilot/providers.json"],
      settings: ["settings.json", "mcp-config.json", "lsp-config.json", "*.md"].map((name) => `.copilot/${name}`),
      setup: COPILOT_SETUP,
      data: [".copilot/session-state", ".copilot/logs"],
    },
  },
  {
    programs: ["qwen", "qwen-code"],
    optionalHosts: ["gb4w8c3ygj-default-sea.rum.aliyuncs.com", "models.dev"],
    skillsFolder: ".qwen/skills",
    // It would send its first request before it has the tools of the servers.
    mcpEnvironment: { QWEN_CODE_LEGACY_MCP_BLOCKING: "1" },
    keyAlias: {
      credential: "DASHSCOPE_API_KEY",
      variable: "OPENAI_API_KEY",
      defaults: { OPENAI_BASE_URL: "https://dashscope-intl.aliyuncs.com/compatible-mode/v1", OPENAI_MODEL: "qwen3.7-plus" },
    },
    variablesFile: { path: ".qwen/.env" },
    commandVariable: "QWEN_CODE_TOOL_CALL_ID",
    fork: { staysInFolder: true },
    signIn: { methods: [] },
    home: {
      variable: "QWEN_HOME",
      variableFolder: ".qwen",
      keyVariables: ["DASHSCOPE_API_KEY", "BAILIAN_CODING_PLAN_API_KEY"],
      signIn: [".qwen/subscription_credentials.json"],
      signInFields: { ".qwen/settings.json": ["security.auth", "env"] },
      keyFiles: [".qwen/.env"],
      settings: [".qwen/settings.json", ".qwen/*.md"],
      setup: QWEN_SETUP,
      data: [".qwen/projects", ".qwen/tmp"],
    },
  },
  {
    programs: ["pi-acp"],
    optionalHosts: ["pi.dev"],
    providerConfig: {
      files: [".pi/agent/models.json", ".pi/agent/settings.json"],
      selection: { field: "defaultProvider", table: ["providers", "ID"] },
      providers: {
        anthropic: { urlPath: ["providers", "anthropic", "baseUrl"], appendsVersion: true, defaults: {} },
        openai: { urlPath: ["providers", "openai", "baseUrl"], defaults: {} },
        gemini: { urlPath: ["providers", "google", "baseUrl"], defaults: {} },
      },
    },
    missingMcpTransports: ["stdio", "http", "sse"],
    commandVariable: "PI_SESSION_ID",
    signIn: { methods: [] },
    silentFailure:
      "The agent ended without an answer. Its key may be missing or rejected. The adapter hides the provider's error, so run pi in a terminal to see it.",
    statusMessage: /^(Retrying \(attempt \d|Retry finished, resuming\.$)/,
    banner: /^(pi v\d[\w.-]*\n---\n|New version available: v\d|## (Context|Skills|Prompts|Extensions)\n- )/,
    // The adapter runs `npm view`, and a repository's `.npmrc` can put any variable into the registry's URL.
    startsOutsideWorkspace: true,
    home: {
      variable: "PI_CODING_AGENT_DIR",
      variableFolder: ".pi/agent",
      keyVariables: [],
      signIn: [".pi/agent/auth.json"],
      settings: ["settings.json", "models.json", "mcp.json", "trust.json", "*.md"].map((name) => `.pi/agent/${name}`),
      setup: PI_SETUP,
      data: [".pi/agent/sessions", ".pi/pi-acp"],
    },
  },
];

function openCodeProvider(id: string): NonNullable<ProviderConfig["providers"][KeyProvider]> {
  return {
    urlPath: ["provider", id, "options", "baseURL"],
    defaults: { provider: { [id]: { options: { apiKey: "{env:$KEY_VARIABLE}" } } } },
  };
}

/** Returns the agents that an entry may run: all known ones if its program is unknown, because it may wrap one. Pure. */
export function possibleAgentsOf(entry: AgentConfig | undefined): readonly KnownAgent[] {
  if (entry?.runtime !== "acp") return [];
  const known = knownAgentOf(entry);
  return known === undefined ? KNOWN_AGENTS : [known];
}

export const KNOWN_HOMES: readonly HomeFacts[] = KNOWN_AGENTS.map(({ home }) => home);

/** Files of a private home that the key proxy writes. They are valid only for one start of an agent. */
export const REWRITTEN_FILES: readonly string[] = KNOWN_AGENTS.flatMap(({ providerConfig: config }) =>
  config === undefined || config.variable !== undefined ? [] : config.files.slice(0, 1),
);

/** Returns the files that the program of an entry may use. Pure. */
export function homeFactsOf(entry: AgentConfig): readonly HomeFacts[] {
  return possibleAgentsOf(entry).map(({ home }) => home);
}

/** Recognizes the program of an entry in the catalogue by its command line. Pure. */
export function knownAgentOf(entry: AgentConfig): KnownAgent | undefined {
  if (entry.runtime !== "acp") return undefined;
  const words = [entry.command, ...(entry.args ?? [])].filter((_, index, all) => !MODEL_OPTION.test(all[index - 1] ?? ""));
  return words.map(knownAgentNamed).find((known) => known !== undefined);
}

/** Recognizes a program by the name in its `agentInfo`, for example behind a wrapper script. Pure. */
export function knownAgentNamed(name: string): KnownAgent | undefined {
  return KNOWN_AGENTS.find(({ programs }) => programsIn(name).some((program) => programs.includes(program)));
}

/** Whether a line is a `signIn.announcement`. Any agent's counts, because it precedes the name of a program behind a wrapper. Pure. */
export function announcesSignIn(line: string): boolean {
  return KNOWN_AGENTS.some(({ signIn }) => signIn?.announcement !== undefined && line.includes(signIn.announcement));
}

/**
 * Returns the names of the program or package that a part of a command line can mean: the last part of a path, for a package without its
 * version, and the package that a file below `node_modules` belongs to.
 */
function programsIn(word: string): string[] {
  const parts = word.split(/[\\/]/);
  const last = (parts.at(-1) ?? "").replace(/(?<=.)@.*$|\.(exe|cmd|[cm]?js)$/i, "");
  const inModules = parts.lastIndexOf("node_modules");
  const owner = inModules < 0 ? [] : parts.slice(inModules + 1, inModules + 3);
  return [last, ...owner].map((name) => name.toLowerCase());
}

/** Whether a variable holds a key that a known agent would use in place of its sign-in. Pure. */
export function isModelKey(variable: string): boolean {
  return KNOWN_HOMES.some(({ keyVariables }) => keyVariables.includes(variable));
}
