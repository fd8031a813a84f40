import { realpath } from "node:fs/promises";
import type { EnsembleAgent } from "../../../generated/gateway/types.ts";
import { type AgentContext, AgentError, type AgentInstance, type AgentRuntime, type SingleQuestion } from "../runtime/agent-runtime.ts";
import { askInstance } from "../runtime/single-question.ts";
import { AgentState } from "./agent-state.ts";
import { EnsembleInstance } from "./ensemble-instance.ts";
import { userMessage } from "./model-messages.ts";
import type { ModelRequest } from "./model-request.ts";
import { entryModels, modelEndpoint } from "./providers/model-entry.ts";
import { ModelSelection } from "./providers/model-selection.ts";
import { type ModelClient, ModelError, NO_READER } from "./requests/model-client.ts";

/** Maximum length of the answer to a test. Some endpoints reject smaller values. */
const CHECK_TOKENS = 16;

/** Runs agents inside the gateway, with a language model behind an HTTP endpoint. */
export class EnsembleRuntime implements AgentRuntime {
  readonly #entry: EnsembleAgent;
  readonly #models: ModelClient;

  constructor(entry: EnsembleAgent, models: ModelClient) {
    this.#entry = entry;
    this.#models = models;
  }

  async start(context: AgentContext): Promise<AgentInstance> {
    return new EnsembleInstance({
      entry: this.#entry,
      selection: await this.#select(context),
      models: this.#models,
      context,
      state: await AgentState.load(context),
      root: await realpath(context.workspace),
    });
  }

  async ask(question: SingleQuestion, context: AgentContext): Promise<void> {
    const instance = await this.start(context);
    await askInstance(instance, question).finally(() => instance.close());
  }

  /** Sends a short request to the model. */
  async check(context: AgentContext): Promise<void> {
    const request: ModelRequest = {
      endpoint: (await this.#select(context)).current.endpoint,
      instructions: "",
      messages: [userMessage("Answer with OK.")],
      tools: [],
      outputTokens: CHECK_TOKENS,
    };
    try {
      await this.#models.request(request, NO_READER, context.signal);
    } catch (error) {
      if (!(error instanceof ModelError) || error.summary === undefined) throw error;
      // The result of a check must not quote the endpoint: see `AgentCheck`.
      throw new AgentError({ code: error.failure.code, message: error.summary }, { isSafe: true });
    }
  }

  #select({ launchSettings: { apiKey, headerCredentials = {}, tenantLimits } }: AgentContext): Promise<ModelSelection> {
    const entry = this.#entry;
    const credentials = new Map(Object.entries(headerCredentials));
    const endpoint = modelEndpoint(entry, (name) => (name === entry.apiKey ? apiKey : credentials.get(name)), tenantLimits);
    return ModelSelection.create({
      choices: entryModels(entry),
      endpoint,
      traitsOf: (model, mayLoad) => this.#models.traits(model, mayLoad),
    });
  }
}
