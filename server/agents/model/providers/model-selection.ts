import { LIMITS } from "../../../../generated/gateway/limits.ts";
import type { ModelChoice, ReasoningEffort, SessionOption } from "../../../../generated/gateway/types.ts";
import { AgentError } from "../../runtime/agent-runtime.ts";
import type { ModelEndpoint, ModelTraits } from "../model-request.ts";
import { effortAdvice } from "./model-entry.ts";
import { PROVIDERS } from "./providers.ts";

const MODEL_OPTION = "model";
const EFFORT_OPTION = "reasoning_effort";
/** Value of the option that leaves the effort to the provider. */
const DEFAULT_EFFORT = "default";

const EFFORT_NAMES: Readonly<Record<ReasoningEffort | typeof DEFAULT_EFFORT, string>> = {
  default: "Default",
  none: "None",
  minimal: "Minimal",
  low: "Low",
  medium: "Medium",
  high: "High",
  xhigh: "Extra high",
  max: "Maximum",
};

/** The model that a turn uses, with its limits. */
export interface SelectedModel {
  readonly endpoint: ModelEndpoint;
  readonly contextTokens: number;
  /** Null for the endpoint's default. */
  readonly outputTokens: number | null;
}

export interface ModelSelectionOptions {
  /** See `modelsOf`. */
  readonly choices: readonly [ModelChoice, ...ModelChoice[]];
  /** Endpoint of any of the models. */
  readonly endpoint: ModelEndpoint;
  readonly traitsOf: (endpoint: ModelEndpoint, mayLoad: boolean) => Promise<ModelTraits>;
}

/** A model of the entry, with what its provider knows about it. */
interface DescribedModel extends SelectedModel {
  /** Efforts that users can choose. */
  readonly efforts: readonly ReasoningEffort[];
}

/** The model and reasoning effort of a session. Not stored here: the session applies its settings whenever the agent starts. */
export class ModelSelection {
  readonly #options: ModelSelectionOptions;
  #model: DescribedModel;
  /** Effort that a user has chosen. */
  #effort: ReasoningEffort | undefined;

  private constructor(options: ModelSelectionOptions, model: DescribedModel) {
    this.#options = options;
    this.#model = model;
  }

  /**
   * Selects the default model.
   *
   * @throws AgentError if it does not support the entry's reasoning effort
   */
  static async create(options: ModelSelectionOptions): Promise<ModelSelection> {
    return new ModelSelection(options, await describe(options.choices[0], options));
  }

  get current(): SelectedModel {
    const { endpoint, contextTokens, outputTokens } = this.#model;
    return { endpoint: { ...endpoint, reasoningEffort: this.#effort ?? endpoint.reasoningEffort }, contextTokens, outputTokens };
  }

  /** Returns the context size of a model for a turn. A server that cuts requests is asked each time, because no error reports a change. */
  async contextOf({ endpoint, contextTokens }: SelectedModel): Promise<number> {
    if (!PROVIDERS[endpoint.api].cutsRequests) return contextTokens;
    const { choices, traitsOf } = this.#options;
    const choice = choices.find(({ model }) => model === endpoint.model);
    return smallestContext(choice?.contextTokens, await traitsOf(endpoint, true)) ?? contextTokens;
  }

  /** The options for `settingsChanged`. They include a single model, too, so that a session or a project can name it. */
  get options(): SessionOption[] {
    const { model, reasoningEffort = DEFAULT_EFFORT } = this.current.endpoint;
    const models = this.#options.choices.map(({ model: value, title = value }) => ({ value, name: title }));
    const efforts = this.#effortValues.map((value) => ({ value, name: EFFORT_NAMES[value] }));
    const effort = {
      optionId: EFFORT_OPTION,
      name: "Reasoning effort",
      category: "thought_level",
      value: reasoningEffort,
      choices: efforts,
    };
    const options = [
      { optionId: MODEL_OPTION, name: "Model", category: "model", value: model, choices: models },
      ...(efforts.length > 1 ? [effort] : []),
    ];
    return options.map((option) => ({ ...option, kind: "select" }));
  }

  /**
   * Sets an option. Another model keeps the chosen effort if it supports it.
   *
   * @throws AgentError for a value that is not offered
   */
  async set(optionId: string, value: string | boolean): Promise<void> {
    const choice = this.#options.choices.find(({ model }) => model === value);
    const effort = this.#effortValues.find((offered) => offered === value);
    if (optionId === MODEL_OPTION && choice !== undefined) {
      this.#model = await describe(choice, this.#options);
      this.#effort = this.#model.efforts.find((supported) => supported === this.#effort);
    } else if (optionId === EFFORT_OPTION && effort !== undefined) {
      this.#effort = effort === DEFAULT_EFFORT ? undefined : effort;
    } else {
      throw new AgentError({ code: "AGENT_FAILED", message: "The agent does not offer this value." });
    }
  }

  get #effortValues(): readonly (keyof typeof EFFORT_NAMES)[] {
    const { efforts, endpoint } = this.#model;
    return endpoint.reasoningEffort === undefined ? [DEFAULT_EFFORT, ...efforts] : efforts;
  }
}

async function describe(choice: ModelChoice, options: ModelSelectionOptions): Promise<DescribedModel> {
  const { model, deployment, reasoningEffort, contextTokens, outputTokens = null } = choice;
  const endpoint = { ...options.endpoint, model, deployment, reasoningEffort };
  const traits = await options.traitsOf(endpoint, false);
  // An unknown model may ignore an effort, so it counts as a reasoning model only if the entry gives it one.
  const efforts = traits.efforts ?? (reasoningEffort === undefined ? [] : PROVIDERS[endpoint.api].efforts);
  if (reasoningEffort !== undefined && !efforts.includes(reasoningEffort)) {
    const message = `The model ${model} does not support the \`reasoningEffort\` ${reasoningEffort} of its entry. ${effortAdvice(efforts)}`;
    throw new AgentError({ code: "AGENT_UNAVAILABLE", message }, { isSafe: true });
  }
  return { endpoint, efforts, outputTokens, contextTokens: smallestContext(contextTokens, traits) ?? LIMITS.modelContext };
}

/** An entry can use less of the context that a server reports, but not more. */
function smallestContext(configured: number | undefined, { contextTokens: reported }: ModelTraits): number | undefined {
  return reported === null ? configured : Math.min(reported, configured ?? reported);
}
