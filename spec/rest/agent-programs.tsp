using TypeSpec.Http;
using Protocol;

namespace Diminuendo;

/** Exact version of an agent program's package, for example `1.2.3`. */
@pattern("^[0-9]+\\.[0-9]+\\.[0-9]+(-[0-9A-Za-z.-]+)?$")
@maxLength(64)
scalar ProgramVersion extends string;

/** A version of an agent program. */
model AgentProgramVersion {
  /** Version of the program's package. */
  version: ProgramVersion;
}

/** An installation of an agent program by the gateway. */
model ProgramInstallation {
  ...AgentProgramVersion;

  /** After `failed`, agents start the same version as before. */
  state: "running" | "complete" | "failed";

  /** Progress, result or reason of the failure, for people. */
  message: ErrorMessage;

  /** Time at which the installation began. */
  startedAt: Instant;
}

/**
 * An agent program that is tested with the gateway.
 *
 * The gateway installs the program once, with the npm settings and the proxy of its own user. Afterwards the program starts offline. When a
 * release of the gateway tests a newer version, that one is installed in the background. A replaced version is removed a week after its
 * last start. While an installation fails in production, `npx` runs the entry as it is written.
 *
 * A program is instead installed once for each tenant if its entry names a version or sets `npm_config_registry` in `env`. That also holds
 * with a `SANDBOX_COMMAND`, where the entry's version applies until an operator chooses one.
 *
 * The adapters include the Claude Code and Codex that they are tested with. To run another one, set `CLAUDE_CODE_EXECUTABLE` or
 * `CODEX_PATH` to its path, either in the entry's `env` or before `diminuendo` starts the gateway.
 *
 * If agents can run the user's own `claude`, the gateway installs only the adapter, which takes 25 MiB in place of about 370. It installs
 * the complete package in these cases:
 *
 * - That `claude` is missing or older than 2.1.328, or the agent fails to start with it. The turn waits for the installation. If `claude`
 *   hangs, the turn fails, and the next one installs the package.
 * - The agent runs in a sandbox.
 * - An operator chooses a version of the adapter other than the tested one.
 * - `CLAUDE_CODE_EXECUTABLE` is set to an empty value.
 *
 * From then on, all agents run the complete package. To return to your own `claude`, delete `programs/claude-code` in the data folder.
 */
model AgentProgram {
  /** Identifies the program, for example `claude-code`. */
  id: string;

  /** Display name. */
  name: string;

  /** Tested version of the package that the gateway installs if the machine has no command for the Agent Client Protocol. */
  version: string;

  /** Names of the keys that the program can use, the usual one first. One of them is enough. */
  credentials: CredentialName[];

  /** True if the program, or the one for which it is an adapter, is in the `PATH` of the gateway. */
  installed: boolean;

  /** True if the program itself is in the `PATH` of the gateway. Agents then run that one, and the gateway installs nothing. */
  usesOwnCommand?: boolean;

  /** Version that agents start from the gateway's own installation. Absent if it has none. */
  installedVersion?: ProgramVersion;

  /** The last installation that a running gateway has begun. */
  installation?: ProgramInstallation;
}

/** A page of agent programs: installed ones first, then by ID. */
model AgentProgramPage is Page<AgentProgram>;

/** Request body for listing the models of a provider. */
model ModelListRequest {
  /** Provider or protocol of the endpoint, as in the agent's entry. An Ensemble gateway has no list. */
  api: "openai" | "openai-responses" | "anthropic" | "gemini" | "azure" | "openrouter" | "ollama" | "llama.cpp";

  /** Base URL of the endpoint, as in the agent's entry. Its host must be public, or in a network of `INTEGRATION_NETWORKS`. */
  @pattern("^https?://[^\\s/?#@]+(/[^\\s?#]*)?$")
  @maxLength(2000)
  url?: string;

  /** Value of the provider's key. It is not stored. Without this field and `credential`, no key is sent. */
  @minLength(1)
  @maxLength(16384)
  @secret
  apiKey?: string;

  /** Name of the tenant's credential that has the key. Excludes `apiKey`. */
  credential?: CredentialName;
}

/** A language model that a provider offers. */
model ListedModel {
  /** Name of the model, as the endpoint knows it. */
  `model`: string;

  /** Display name. */
  title: string;

  /** Maximum number of tokens that the model can process in one request. Absent if the provider does not list it. */
  contextTokens?: Count;
}

/**
 * The language models of a provider.
 *
 * For Azure, these are the models that a resource can deploy, not its deployments.
 */
model ModelList {
  /** Up to 1,000 models, the newest first if the provider lists dates. Omits models that are known not to answer prompts. */
  items: ListedModel[];

  /** True if the provider has further models. */
  truncated: boolean;
}

alias AgentProgramPath = {
  /** The `id` of a listed program, for example `claude-code`. */
  @path
  @pattern("^[a-z][a-z0-9-]{0,63}$")
  programId: string;
};

@route("/api/v1/agent-programs")
@tag("Agents")
interface AgentPrograms {
  /** Lists the agent programs that are tested with the gateway. */
  @summary("Lists agent programs")
  @get
  @permission(Permission.credentialManage)
  list(...PageRequest): AgentProgramPage | Problem;

  /**
   * Asks the gateway's npm registry for the newest version of a program. Returns the tested version if that is newer. Fails with
   * `AGENT_UNAVAILABLE` if the registry does not answer within 20 seconds.
   */
  @summary("Finds the newest version of a program")
  @get
  @route("/{programId}/newest")
  @expensive
  @forOperators
  @raises(ErrorCode.NOT_FOUND, ErrorCode.AGENT_UNAVAILABLE)
  readNewest(...AgentProgramPath): AgentProgramVersion | Problem;

  /**
   * Starts to install a version of a program for all tenants. Responds before the installation has ended. Agents that start
   * afterwards run this version, until a release of the gateway tests a newer one. Running agents keep theirs. Fails with `CONFLICT`
   * while the gateway installs another version, and if `usesOwnCommand` is true.
   */
  @summary("Installs a version of a program")
  @post
  @route("/{programId}/install")
  @forOperators
  @raises(ErrorCode.INVALID_JSON, ErrorCode.MESSAGE_TOO_LARGE, ErrorCode.NOT_FOUND, ErrorCode.CONFLICT)
  install(...AgentProgramPath, ...IdempotentRequest, @body body: AgentProgramVersion): {
    @statusCode _: 202;
    @body body: ProgramInstallation;
  } | Problem;

  /** Returns the last installation of a program. Fails with `NOT_FOUND` if no running gateway has begun one. */
  @summary("Returns the last installation")
  @get
  @route("/{programId}/installation")
  @permission(Permission.credentialManage)
  @raises(ErrorCode.NOT_FOUND)
  @longRunning(#{ property: "state", running: #["running"], final: #["complete", "failed"] })
  readInstallation(...AgentProgramPath): ProgramInstallation | Problem;
}

@route("/api/v1/model-lists")
@tag("Agents")
interface ModelLists {
  /**
   * Asks a provider for its language models. Stores nothing, and takes up to 15 seconds. Fails with `INVALID_MESSAGE` for the field
   * `apiKey` or `credential` if the provider rejects the key, and for the field `url` if it returns no list.
   */
  @post
  @expensive
  @permission(Permission.credentialManage)
  @stepUp
  @raises(ErrorCode.INVALID_JSON, ErrorCode.MESSAGE_TOO_LARGE, ErrorCode.STEP_UP_REQUIRED, ErrorCode.CONFIG_UNAVAILABLE)
  create(@body body: ModelListRequest): ModelList | Problem;
}

/** Agent programs, their versions, and lists of models. */
@requirements("rest")
enum AgentProgramRules {
  /** A request for the models of `azure` without `url` fails with `INVALID_MESSAGE` for that field. */
  `REST-PROGRAMS-1`,

  /** Installing a version of an agent program, or asking for its newest one, fails with `FORBIDDEN` unless the caller is an operator. */
  `REST-PROGRAMS-2`,
}
