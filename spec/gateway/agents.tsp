using Protocol;

namespace Diminuendo;

/** Price of tokens in credits. */
model TokenPricing {
  /** Credits for 1,000 input tokens. */
  inputTokens?: Decimal = "0";

  /** Credits for 1,000 input tokens that the model provider read from its cache. By default the same as for other input tokens. */
  cachedInputTokens?: Decimal;

  /** Credits for 1,000 input tokens that the model provider wrote to its cache. By default the same as for other input tokens. */
  cacheWriteTokens?: Decimal;

  /** Credits for 1,000 output tokens. */
  outputTokens?: Decimal = "0";
}

/** Price of an agent's turns in credits. Tenants that were never granted credits are not charged, but their limits apply. */
model AgentPricing {
  /**
   * Credits to reserve before a turn starts, at least the cost of one request to the model. The turn fails with `INSUFFICIENT_CREDITS` if
   * the balance is lower. A running turn reserves as much again whenever it has used 80 %.
   */
  reserve: Decimal;

  /** Credits for each turn. */
  turn?: Decimal = "0";

  ...TokenPricing;

  /**
   * Prices of certain models, for agents that report the tokens of each model. The keys are names of models or their prefixes; the
   * longest that matches is used. Tokens of other models have the agent's price.
   */
  models?: Record<TokenPricing>;

  /** Credits for a cost of 1 that the agent reports, by currency, for example `USD`. If it applies, tokens are not charged. */
  cost?: Record<Decimal>;

  /** Credits for a turn about whose usage the agent reports nothing. Defaults to `reserve`. */
  unreported?: Decimal;
}

/** Property of a worker in a cluster, for example `gpu` or `zone=eu`. */
@maxLength(63)
@pattern("^[a-z0-9][a-z0-9._=-]*$")
scalar WorkerLabel extends string;

/**
 * Labels that a worker of a cluster must all have to run a session. A gateway without a cluster must have them itself. Otherwise it fails
 * with `AGENT_UNAVAILABLE`.
 *
 * A new session goes to a worker that has the labels, a free slot and room on its disk. The gateway that was asked comes first, then the
 * least loaded one, and of those the one with the fewest labels. Forks, attempts and reviewers begin beside their original if they can, and
 * their tests run on any worker with the labels. Once its agent has run, a session waits for a slot of that worker. Before that, it moves
 * to any worker that gets a free slot. Changed labels count from the next start of the agent.
 *
 * While no worker fits, a session can be created, read, renamed, archived, deleted and given turns, which wait. Requests for files, git,
 * terminals, previews or forks fail with `OWNER_UNAVAILABLE`. Imports, comparisons and reviews wait too, and tests and sign-ins of agents
 * fail with `AGENT_UNAVAILABLE`.
 */
@maxItems(16)
model WorkerLabels is WorkerLabel[];

/** Fields common to all entries of the agent catalogue. */
model AgentEntry<Runtime extends string> {
  runtime: Runtime;

  /** Display name. Defaults to the agent type. */
  title?: AgentTitle;

  /** Description shown to users. */
  @maxLength(1000)
  description?: string;

  /**
   * Maximum time in milliseconds until the agent is ready for its first prompt. Defaults to `agentStartTimeout`.
   * Includes the download of a program that is fetched when it is first used.
   */
  @minValue(1000)
  @maxValue(86400000)
  startMs?: safeint;

  /**
   * Maximum time in milliseconds without any output during a turn. Defaults to `agentSilence`. Time spent waiting for a
   * user does not count.
   */
  @minValue(1000)
  @maxValue(86400000)
  silenceMs?: safeint;

  /** Time in milliseconds without a turn after which the agent is shut down. Defaults to `agentIdle`. */
  @minValue(1000)
  @maxValue(86400000)
  idleMs?: safeint;

  /**
   * Folder of the workspace in which the agent looks for skills, for example `.claude/skills`. Known for the tested programs except
   * pi. Other agents without this field find skills in `.agents/skills`, and learn of them in their first prompt.
   */
  @minLength(1)
  @maxLength(200)
  @pattern("^\\.?[A-Za-z0-9_][A-Za-z0-9._-]*(/\\.?[A-Za-z0-9_][A-Za-z0-9._-]*)*$")
  skillsFolder?: string;

  /** Mode, model and other options of sessions for which neither a user nor a project has chosen them. */
  settings?: SettingValues;

  /** Price of the agent's turns. Without it they cost no credits, unless a tenant sets a price in its budget. */
  pricing?: AgentPricing;

  /**
   * Names of credentials of the session's tenant that the agent receives as environment variables. It cannot start if one of them is
   * missing.
   */
  credentials?: CredentialName[];

  workerLabels?: WorkerLabels;

  /**
   * True if `session/new` on `/acp` uses this agent when the client names none. If several entries are marked, the
   * first one is used.
   */
  default?: boolean = false;
}

/** Fields of agents that may outlive the gateway. */
model OutlivingAgentEntry<Runtime extends string> {
  ...AgentEntry<Runtime>;

  /**
   * Whether a running turn continues when the gateway is killed or replaced. The agent then runs in its own process,
   * the agent host, and the next gateway continues with it.
   */
  outlivesGateway?: boolean = true;
}

/** A deterministic agent that is built into the gateway and needs no network. */
model DemoAgent {
  ...AgentEntry<"demo">;
  ...SandboxField;

  /** Script to play: `echo` repeats the prompt; `coding-agent` plays a complete turn in the workspace. */
  script: "echo" | "coding-agent";
}

/**
 * An agent program that speaks the Agent Client Protocol on standard input and output.
 *
 * A relative `command` starts from the gateway's working directory. Beside the variables of its entry, the program gets the folders of
 * package caches, and the gateway's proxy and certificates. Commands that it runs through the gateway do not receive the entry's variables.
 * A stop ends the commands that the turn has started through the gateway, and those that a tested program other than OpenCode has left
 * running.
 *
 * The tested programs have these limits:
 *
 * - Claude Code's own `/clear` fails as the text of a turn, because the agent would lose all later turns at its next start. In the console,
 *   the terminal client and editors, `/clear` starts a new conversation instead.
 * - Claude Code's `SessionEnd` hooks do not run, and files stay in `~/.claude/sessions` and `session-env`, because its adapter exits first
 *   and the gateway kills what remains.
 * - Codex reopens a conversation only with the model provider that began it. After a change, such as from a key to a sign-in, it receives
 *   the conversation as text.
 * - Gemini CLI forgets the turn's prompt and tool calls if a request to its model is interrupted. With guidance, and with the next prompt
 *   after a stop, the gateway therefore repeats the prompt and the end of the output of the last 20 calls. If the agent was shut down after
 *   the stop, repeat what it still needs.
 * - Versions of Gemini CLI after 0.72.0 read a missing file as empty, because they do not understand the protocol's error for it.
 * - OpenCode (`opencode-ai acp`) discards the permission requests of a sub-agent until the gateway has opened that sub-agent's session. The
 *   gateway finds the session in the agent's log, for which it sets `OPENCODE_PRINT_LOGS=1`. Set that variable yourself if you start
 *   OpenCode through a script with another name, and do not raise the log level above `INFO`. If a sub-agent asks too early, the turn shows
 *   a warning and waits until it is stopped or `silenceMs` has passed.
 * - Copilot CLI unpacks 235 MB into each private home folder. Its keys do not pass through the key proxy.
 * - Qwen Code uses a stored `DASHSCOPE_API_KEY` with `qwen3.7-plus` in Alibaba Cloud's international region. To change that, set
 *   `OPENAI_MODEL` or `OPENAI_BASE_URL` in `env`. That key does not pass through the key proxy.
 * - Qwen Code sends further requests for its memory and its suggestions, and does not report their tokens. To save them, set
 *   `memory.enableManagedAutoMemory` and `ui.enableFollowupSuggestions` to false in `~/.qwen/settings.json`.
 * - pi asks for no permission. Its adapter passes on no MCP servers, and no errors of the provider. A turn that ends without an answer
 *   therefore fails.
 */
model AcpAgent {
  ...OutlivingAgentEntry<"acp">;
  ...SandboxField;

  /**
   * Program to run: a path, or a name to look up in `PATH`. In place of `npx` with the package of a listed program and no version, the
   * gateway installs that program once and starts it directly.
   */
  @minLength(1)
  command: string;

  /** Command-line arguments. */
  args?: string[];

  /** MCP servers of all sessions, by `McpServerName`. A relative `command` starts from the gateway's working directory. */
  mcpServers?: Record<McpServerConfig>;

  /**
   * Environment variables to set for the program. From the gateway's own environment it inherits only `PATH`, `HOME`,
   * `LANG`, `TERM`, `TMPDIR`, `USER`, `SHELL` and the variables named in `passEnv`.
   */
  env?: Record<string>;

  /** Names of further environment variables to pass on from the gateway, for example the key of a model provider. */
  passEnv?: string[];

  /**
   * Maximum time in milliseconds by which background work, such as a running command, delays the shutdown after `idleMs`. Defaults to
   * `agentBackground`.
   */
  @minValue(0)
  @maxValue(604800000)
  backgroundMs?: safeint;

  /** ID of the authentication method to use if the agent requires authentication. */
  authMethod?: string;
}

/** Amount of reasoning that a model does before it answers. */
union ReasoningEffort {
  "none",
  "minimal",
  "low",
  "medium",
  "high",
  "xhigh",
  "max",
}

/** A language model and its settings. */
alias ModelFields = {
  /** Name of the model, as the endpoint knows it. */
  `model`: AgentModelName;

  /** Name of the model's deployment, for `azure` only. Defaults to the name of the model. */
  @minLength(1)
  @maxLength(200)
  deployment?: string;

  /**
   * Maximum number of tokens that the model can process in one request. For `llama.cpp` and `ollama`, the context size of the server is
   * the default and the maximum. Otherwise defaults to `modelContext`.
   */
  @minValue(2000)
  @maxValue(100000000)
  contextTokens?: safeint;

  /**
   * Maximum number of tokens in one answer of the model. Defaults to `modelOutput` for `anthropic`, else to the limit of the
   * endpoint.
   */
  @minValue(1)
  @maxValue(10000000)
  outputTokens?: safeint;

  /** Reasoning effort of sessions that choose none. Defaults to that of the provider. An effort that the model lacks is rejected. */
  reasoningEffort?: ReasoningEffort;
};

/**
 * A model that the sessions of an agent can choose. It inherits `contextTokens`, `outputTokens` and `reasoningEffort` from the entry.
 *
 * A change of the option `model` applies from the next turn. The option `reasoning_effort` has the efforts of the chosen model. The gateway
 * knows them for the models of Anthropic, OpenAI and Google, and asks llama.cpp. Other models have the option only if their entry sets
 * `reasoningEffort`.
 */
model ModelChoice {
  ...ModelFields;

  /** Display name. Defaults to the name of the model. */
  @minLength(1)
  @maxLength(200)
  title?: string;
}

/**
 * An agent that the gateway runs itself, with a language model behind an HTTP endpoint.
 *
 * An entry `assistant` replaces the agent that the gateway's variables add. Otherwise that agent keeps the provider with which it was first
 * offered beside an agents file. It stays the default unless the file marks an entry as `default` or has a model agent.
 *
 * Some providers are treated specially:
 *
 * - OpenAI's current models accept tools only in the Responses API. `openai-responses` and `azure` ask the provider to store nothing.
 * - On Azure, `url` has no path or `api-version`. `model` should be the real name of the model, because it decides whether reasoning is
 *   kept between requests.
 * - With Ollama, a prompt that does not fit the context fails its turn, because Ollama would cut it without an error.
 * - Mistral, Gemma and some other models require that user and model alternate. After such a model has rejected a request, the gateway
 *   joins consecutive prompts, and inserts `(no answer)` after tool results where necessary.
 *
 * A command receives the entry's `credentials`, and may run for 2 minutes, or for up to an hour if the agent asks for that. A turn ends
 * after 100 requests to the model. A permission for the session covers all edits, the same command, or the same MCP tool. The agent
 * receives the root's `AGENTS.md` at the start of each turn, and that of a folder when a tool first works there. It gets up to 32,000
 * characters of each, or half as many as `contextTokens` if that is less, and reads the rest with its tools. The name that the model gives
 * a session has at most 60 characters.
 *
 * Claude, Gemini, and OpenAI's models since GPT-4o receive a PDF as it is if `api` is `anthropic`, `gemini`, `openai-responses`, `azure` or
 * `openrouter`. They receive its text instead if the PDFs of a prompt exceed 100 pages or 16 MiB, or half of `contextTokens` at 1,500 more
 * tokens a page. They also do so after the provider has rejected a request with PDFs. If the texts of a prompt's documents exceed half of
 * `contextTokens`, the model gets only the start of the longest ones. With the tool `files`, that is at most 32,000 bytes, and it reads the
 * rest by itself.
 *
 * The gateway sends the provider's messages back unchanged, so that the provider can read them from its cache even after a restart, a
 * rewind or a fork. Guidance reaches the model with its next request. The model loses its earlier reasoning after an import, and after a
 * change of the model, the endpoint or the key. Anthropic's thinking is also dropped after a compaction, or a change of the instructions,
 * the root's `AGENTS.md` or the tools.
 *
 * The gateway handles the failures of an endpoint as follows:
 *
 * - After an overload or a rate limit, it waits as long as the endpoint asks, or else up to 30 seconds. An exhausted quota, or a wait
 *   beyond `modelRetryTime`, fails the turn at once.
 * - It retries twice after another transient error, if no text has arrived. After five such failures in a row, a circuit breaker stops
 *   requests for 10 seconds, and `/ready` reports it.
 * - If the endpoint rejects a prompt, that turn fails. So that later turns can continue, the gateway omits earlier images, then earlier
 *   reasoning, then input that the model never answered, until the endpoint accepts the conversation. The content stays omitted until the
 *   session uses another model. After status 500 without a clear reason, it stays omitted only if that has happened twice in a row.
 */
model EnsembleAgent {
  ...OutlivingAgentEntry<"ensemble">;
  ...SandboxField;

  /**
   * Provider or protocol of the endpoint. `openai` is chat completions, which most servers offer; OpenAI's own address receives requests
   * to its Responses API instead. `openai-responses` is the Responses API, or chat completions if the server lacks it. `ensemble` is an
   * Ensemble gateway.
   */
  api:
    | "ensemble"
    | "openai"
    | "openai-responses"
    | "anthropic"
    | "gemini"
    | "azure"
    | "openrouter"
    | "ollama"
    | "llama.cpp";

  /**
   * Base URL of the endpoint, for example `http://127.0.0.1:11434/v1`. Required for `azure`. Defaults to the provider's own address, or to
   * the usual port on `127.0.0.1` for `ollama`, `llama.cpp` and `ensemble`.
   */
  @pattern("^https?://[^\\s/?#@]+(/[^\\s?#]*)?$")
  @maxLength(2000)
  url?: string;

  ...ModelFields;

  /** Models that a session can choose instead of `model`, by its option `model`. Their prices are in `pricing.models`. */
  @maxItems(100)
  models?: ModelChoice[];

  /**
   * Name of the endpoint's key: a credential of the session's tenant, else an environment variable of the gateway. Without it no key is
   * sent.
   */
  @pattern("^[A-Za-z_][A-Za-z0-9_]*$")
  @maxLength(200)
  apiKey?: string;

  /** Further HTTP headers of each request, by name. */
  headers?: Record<string>;

  /** Further HTTP headers whose values are secret. Each names a credential of the session's tenant, else a variable of the gateway. */
  secretHeaders?: Record<CredentialName>;

  /**
   * Tools of the agent: `files` lists, reads and changes the files of the workspace, `run` runs commands, `mcp` has the tools of the
   * session's MCP servers. Defaults to all of them. With an empty list, the agent only converses.
   */
  @maxItems(3)
  tools?: ("files" | "run" | "mcp")[];

  /** MCP servers of all sessions, by `McpServerName`. A relative `command` starts from the gateway's working directory. */
  mcpServers?: Record<McpServerConfig>;

  /** Instructions for the model, in addition to those of the gateway. */
  @maxLength(10000)
  instructions?: string;

  /**
   * Whether the model also names the sessions of agents that have no model here. It then receives the first prompt and answer of those
   * sessions.
   */
  namesSessions?: boolean = false;
}

/**
 * An agent that runs on the Podium at `PODIUM_URL`.
 *
 * - Each session has one instance, which receives `config`, and the session's `credentials` as secrets. The instance keeps running while
 *   the agent is idle, and is deleted with the session.
 * - The gateway sends changed files to the instance before a turn, and receives them after it. Files without versions, such as those in
 *   `.git` and `node_modules` or above 100 MiB, stay where they are.
 * - A new instance takes over the conversation and the files after a change of a credential or of `config`, after a lost connection, and if
 *   the agent does not end a stopped turn within 2 seconds. A lost connection fails the turn.
 * - In a cluster, an instance whose gateway is lost continues its turn, because it cannot be suspended. At the next turn, the new owner
 *   receives its files and replaces it.
 * - After five failed requests in a row, a circuit breaker stops requests for 10 seconds, and `/ready` reports it.
 */
model PodiumAgent {
  ...OutlivingAgentEntry<"podium">;

  /** Name of the agent on Podium, or ID of one of its deployments, for example `coder:2.1.0@4f0a`. */
  @minLength(1)
  @maxLength(300)
  agent: string;

  /** Configuration of the agent, for example its model. */
  config?: Record<unknown>;
}

/** An entry of the agent catalogue. */
union AgentConfig {
  demo: DemoAgent,
  acp: AcpAgent,
  ensemble: EnsembleAgent,
  podium: PodiumAgent,
}

/**
 * Content of the file named by `AGENTS_FILE`: agent types and their configuration. Entries replace built-in ones of the
 * same name.
 *
 * The file may have comments and trailing commas. Its entries take precedence over the agents of tenants. An invalid file stops the gateway
 * at startup, but an unknown field only causes a warning.
 */
@published
model AgentsFile is Record<AgentConfig>;

/**
 * Runtime of an agent: `demo` for demonstrations, `acp` for programs that speak the Agent Client Protocol, `ensemble` for
 * language models, `podium` for agents on Podium. Later versions may add others.
 */
union AgentKind {
  string,
  "demo",
  "acp",
  "ensemble",
  "podium",
}

/** A language model that an agent offers. */
model AgentModel {
  /** Name of the model, and value of the session's option `model`. */
  `model`: string;

  /** Display name. */
  title: string;

  /** Price of the model's tokens. Absent if the agent's turns are free. */
  pricing?: TokenPricing;
}

/**
 * An agent that a tenant adds: a language model (`model`), a listed program (`programId`), or another program (`command`). It has exactly
 * one of these fields. The fields have the meaning that they have in `AGENTS_FILE`, but never refer to variables of the gateway.
 *
 * The agent receives only the tenant's credentials. It gets no sign-in, no personal credential, and no settings from the gateway's home.
 * `diminuendo` adds the settings of its user, and without a sandbox also their variables. In development mode, the model may be on
 * loopback. In production, use a program in `PATH`, because paths in `command` and `args` add nothing to the sandbox.
 *
 * The default agent is the one that the tenant marked last. Without one, it is the catalogue's marked entry or first model agent, else an
 * agent of the tenant, else the first entry that is no demonstration. Development mode prefers `coding-agent` to that last entry.
 */
model AgentDefinition {
  /** Provider or protocol of the model's endpoint. Required with `model`. */
  api?:
    | "ensemble"
    | "openai"
    | "openai-responses"
    | "anthropic"
    | "gemini"
    | "azure"
    | "openrouter"
    | "ollama"
    | "llama.cpp";

  /**
   * Base URL of the model's endpoint. Defaults to the provider's own address. Its host must be public, or in a network of
   * `INTEGRATION_NETWORKS`.
   */
  @pattern("^https?://[^\\s/?#@]+(/[^\\s?#]*)?$")
  @maxLength(2000)
  url?: string;

  /** Name of the model, as the endpoint knows it. */
  `model`?: AgentModelName;

  /** Name of the model's deployment, for `azure` only. */
  @minLength(1)
  @maxLength(200)
  deployment?: string;

  /** Maximum number of tokens that the model can process in one request. */
  @minValue(2000)
  @maxValue(100000000)
  contextTokens?: safeint;

  /** Maximum number of tokens in one answer of the model. */
  @minValue(1)
  @maxValue(10000000)
  outputTokens?: safeint;

  /** Reasoning effort of sessions that choose none. */
  reasoningEffort?: ReasoningEffort;

  /** Models that a session can choose instead of `model`. */
  @maxItems(100)
  models?: ModelChoice[];

  /** Name of the tenant's credential with the key of the model's endpoint. Without it no key is sent. */
  apiKey?: CredentialName;

  /** Further HTTP headers of each request to the model. Each names a credential of the tenant. */
  secretHeaders?: Record<CredentialName>;

  /** Tools of a model. Defaults to all of them. Without a sandbox, only `files` is available outside of development mode. */
  @maxItems(3)
  tools?: ("files" | "run" | "mcp")[];

  /** Instructions for the model, in addition to those of the gateway. */
  @maxLength(10000)
  instructions?: string;

  /** ID of a program that the gateway lists. */
  @minLength(1)
  @maxLength(100)
  programId?: string;

  /** Program that speaks the Agent Client Protocol: a path, or a name to look up in `PATH`. */
  @minLength(1)
  @maxLength(4096)
  command?: string;

  /** Command-line arguments. Only with `command`. */
  @maxItems(200)
  args?: AgentValue[];

  /** ID of the authentication method to use if the agent requires authentication. Only with `command`. */
  @maxLength(200)
  authMethod?: string;

  /** Environment variables of a program. They are not encrypted: use `credentials` for secrets. */
  env?: Record<AgentValue>;

  /** Names of the tenant's credentials that the agent receives as environment variables. */
  @maxItems(50)
  credentials?: CredentialName[];

  /** Display name. Defaults to the name of a listed program, else to the agent type. */
  title?: AgentTitle;

  /** Description shown to users. */
  @maxLength(1000)
  description?: string;

  /** Mode, model and other options of sessions for which neither a user nor a project has chosen them. */
  defaultSettings?: SettingValues;

  workerLabels?: WorkerLabels;

  /** Whether this is the tenant's default agent. If several are marked, the one that was written last is used. */
  default?: boolean;
}

/** An agent that sessions can be created with. */
model Agent {
  agentType: AgentType;

  /** Display name. */
  title: string;

  /** Description for users; empty if there is none. */
  description: string;

  /** `demo` for demonstration agents that are built into the gateway, `acp` for all others. */
  runtime: "demo" | "acp";

  /** Runtime of the agent's catalogue entry, for example `acp` or `ensemble`. */
  kind: AgentKind;

  /** True for the agent that clients propose for new sessions. */
  isDefault: boolean;

  /** Name of the language model. Absent if the agent chooses it by itself. */
  `model`?: string;

  /** Language models that a session can use, `model` first. Absent if the agent chooses its model by itself. */
  models?: AgentModel[];

  /** Mode that the agent's entry sets for new sessions. Absent if the agent chooses it by itself. */
  modeId?: string;

  /** Price of the agent's turns: that of the operator, else that of the tenant's budget. Absent if they cost no credits. */
  pricing?: AgentPricing;

  /** Isolation of the agent's sessions. Absent if the agent starts no programs on the gateway's machine. */
  sandbox?: AgentSandbox;

  /**
   * Whether the key proxy holds the key of the agent's model and counts its tokens. False if the agent uses a sign-in or runs without a
   * sandbox: usage is then what it reports. Present only for agents of the kind `acp`.
   */
  meteredByProxy?: boolean;

  /** Names of the personal credentials that the agent uses if a member stores them. Absent if there are none. */
  personalCredentials?: string[];

  workerLabels?: WorkerLabels;

  /** Requirement that the agent lacks for the caller, for example a key. Absent if nothing is known to be missing. */
  problem?: string;

  /** True if the tenant has added the agent, and can replace or delete it. False for built-in agents and those of the operator. */
  editable?: boolean;

  /** Definition of an editable agent. Present only for callers with the permission `credential:manage`. */
  definition?: AgentDefinition;

  /** Modes and options of a new session. Present only if the agent has reported them to this gateway in the last ten minutes. */
  settings?: AgentSettings;

  /** Limits of the subscription that the agent uses for the caller, as last reported in a session of the tenant. Absent if none is known. */
  limits?: UsageLimit[];

  /** The caller's standing choice for a usage limit of this agent. Absent if their sessions wait, which is the default. */
  limitChoice?: LimitChoice;
}

/**
 * Use of one limit of a subscription.
 *
 * Any agent can report limits by `quota/status_update`. Claude Code may report a share only when it is near the limit. The gateway keeps
 * limits by sign-in, and tenants never share them. Those of a personal key or sign-in apply to its member only. The limit of a single model
 * pauses only the session that reaches it. The gateway forgets a limit when a turn succeeds, or when the key or sign-in is replaced.
 */
model UsageLimit {
  name: LimitName;

  /** Absent if the agent does not report it. */
  @minValue(0)
  @maxValue(100)
  usedPercent?: safeint;

  /** Absent if the agent does not report it. */
  resetsAt?: Instant;
}

/**
 * A member's standing choice for the case that a usage limit of an agent pauses one of their turns.
 *
 * After a `switch`, the session keeps the other agent. It waits instead if that agent is at its own limit, or cannot take over. The choice
 * also applies to a review's fixes in the member's own session.
 */
model LimitChoice {
  /** `wait`: continue when the limit resets. `ask`: continue only on request. `switch`: let another agent take over. */
  action: "wait" | "ask" | "switch";

  /** The agent that takes over. Required with `switch`, and not permitted otherwise. */
  to?: AgentType;
}

/** An argument, or the value of a variable or key, of an agent that a tenant adds. */
@maxLength(16384)
scalar AgentValue extends string;

/** Value of a key or token that an agent receives. */
@secret
scalar AgentSecret extends AgentValue;

/** Display name of an agent. */
@minLength(1)
@maxLength(200)
scalar AgentTitle extends string;

/** Name of a language model, as its endpoint knows it. */
@minLength(1)
@maxLength(200)
scalar AgentModelName extends string;
