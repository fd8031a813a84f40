using TypeSpec.Http;
using Protocol;

namespace Diminuendo;

/** An agent program that is tested with the gateway. */
model AgentProgram {
  /** Identifies the program, for example `claude-code`. */
  id: string;

  /** Display name. */
  name: string;

  /** Tested version of the package that the gateway downloads if the machine has no command for the Agent Client Protocol. */
  version: string;

  /** Names of the keys that the program can use, the usual one first. One of them is enough. */
  credentials: CredentialName[];

  /** True if the program, or the one for which it is an adapter, is in the `PATH` of the gateway. */
  installed: boolean;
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

/** The language models of a provider. */
model ModelList {
  /** Up to 1,000 models, the newest first if the provider lists dates. Omits models that are known not to answer prompts. */
  items: ListedModel[];

  /** True if the provider has further models. */
  truncated: boolean;
}

@route("/api/v1/agent-programs")
@tag("Agents")
interface AgentPrograms {
  /** Lists the agent programs that are tested with the gateway. */
  @summary("Lists agent programs")
  @get
  @permission(Permission.credentialManage)
  list(...PageRequest): AgentProgramPage | Problem;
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

/** Agent programs and lists of models. */
@requirements("rest-v2")
enum AgentProgramRules {
  /** A request for the models of `azure` without `url` fails with `INVALID_MESSAGE` for that field. */
  `REST-PROGRAMS-1`,
}
