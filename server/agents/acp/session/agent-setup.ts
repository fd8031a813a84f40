import { methods } from "@agentclientprotocol/sdk";
import type { AgentAccount, SessionMode, SessionModes, SessionOption } from "../../../../generated/gateway/types.ts";
import { fieldsOf, isRecord, textField } from "../../../core/util/objects.ts";
import { isOlder } from "../../../core/util/versions.ts";
import { type KnownAgent, knownAgentNamed } from "../../known-agents.ts";
import type { AgentContext } from "../../runtime/agent-runtime.ts";
import { modeOptionOf, PLAN_MODE } from "../../runtime/agent-settings.ts";
import { toAgentCommands, toModelOption, toSessionModes, toSessionOptions } from "./settings-mapper.ts";

const { session, initialize } = methods.agent;
/** Method that changes the model of an agent that lists `models`. */
const SET_MODEL_METHOD = "session/set_model";
/** Method that forks a session. It is not part of the stable protocol, so the SDK does not list it. */
export const FORK_METHOD = "session/fork";

/** Tracks an agent's settings and commands from its updates and responses, and reports every change. */
export class AgentSetup {
  readonly #context: Pick<AgentContext, "settingsChanged" | "commandsChanged">;
  #modes: SessionModes | null = null;
  #options: readonly SessionOption[] = [];
  /** The agent's `models` as an option. */
  #models: SessionOption | null = null;
  #known: KnownAgent | undefined;
  #account: AgentAccount | undefined;
  /** The mode before the current one. */
  #previousModeId: string | undefined;
  #hasReported = false;
  #hasName = false;
  #version: string | undefined;

  constructor(context: Pick<AgentContext, "settingsChanged" | "commandsChanged">, known: KnownAgent | undefined) {
    this.#context = context;
    this.#known = known;
  }

  /** The program's row in the table of known agents: by its command line, else by the name that it has announced. */
  get known(): KnownAgent | undefined {
    return this.#known;
  }

  /**
   * Whether its announcement of embedded resources can be believed. Several products pass only a resource's name to their model. A program
   * without a name is no product, and may take every text block for the user's words.
   */
  get readsResources(): boolean {
    return this.#known === undefined ? !this.#hasName : this.#known.readsResources === true;
  }

  /** The mode from which the agent has entered its plan mode; undefined if it has started in it, or is in another. */
  get modeBeforePlan(): SessionMode | undefined {
    return this.#modes?.currentModeId === PLAN_MODE
      ? this.#modes.available.find(({ modeId }) => modeId === this.#previousModeId)
      : undefined;
  }

  /** See `KnownAgent.readsErrorsAsTextUntil`. */
  get readsErrorsAsText(): boolean {
    const newest = this.#known?.readsErrorsAsTextUntil;
    return newest !== undefined && this.#version !== undefined && !isOlder(newest, this.#version);
  }

  /** See `KnownAgent.readsGuidanceAtOnceSince`. */
  get readsGuidanceAtOnce(): boolean {
    return this.isAtLeast(this.#known?.readsGuidanceAtOnceSince);
  }

  /** Whether the agent has announced this version or a newer one. */
  isAtLeast(oldest: string | undefined): boolean {
    return oldest !== undefined && this.#version !== undefined && !isOlder(this.#version, oldest);
  }

  optionValue(id: string): SessionOption["value"] | undefined {
    return this.#options.find(({ optionId }) => optionId === id)?.value;
  }

  /** Returns the request that sets an option, without the ID of the session. */
  optionRequest(configId: string, value: string | boolean): { method: string; params: object } {
    if (configId === this.#modelOption?.optionId) return { method: SET_MODEL_METHOD, params: { modelId: value } };
    return { method: session.setConfigOption, params: { configId, value, ...(typeof value === "boolean" ? { type: "boolean" } : {}) } };
  }

  /** Handles the `update` of a `session/update`. Returns false if it does not concern settings or commands. */
  update(update: unknown): boolean {
    if (!isRecord(update)) return false;
    switch (update["sessionUpdate"]) {
      case "available_commands_update":
        if (Array.isArray(update["availableCommands"])) this.#context.commandsChanged(toAgentCommands(update["availableCommands"]));
        return true;
      case "current_mode_update":
        this.#enter(update["currentModeId"]);
        return true;
      case "config_option_update":
        this.#replaceOptions(update["configOptions"]);
        return true;
      case "agent_message_chunk":
        return this.#enterAnnounced(update["content"]);
      default:
        return false;
    }
  }

  /** Handles a new sign-in state. Before the session is open, it is only stored: the other settings are not known yet. */
  accountChanged(account: AgentAccount | undefined): void {
    this.#account = account;
    if (this.#hasReported) this.#report();
  }

  /** Handles the result of a request. Must be called before later messages of the agent are handled. */
  answered({ method, params }: { method: string; params: unknown }, result: unknown): void {
    const answer = fieldsOf(result);
    switch (method) {
      case initialize:
        if (!isRecord(answer["agentInfo"])) break;
        this.#known ??= knownAgentNamed(textField(answer["agentInfo"], "name") ?? "");
        this.#hasName = true;
        this.#version = textField(answer["agentInfo"], "version");
        break;
      case session.new:
      case session.load:
      case session.resume:
      case FORK_METHOD:
        if (isRecord(answer["modes"])) this.#modes = toSessionModes(answer["modes"]);
        if (Array.isArray(answer["configOptions"])) this.#options = toSessionOptions(answer["configOptions"]);
        if (isRecord(answer["models"])) this.#models = toModelOption(answer["models"]);
        // Report the settings even if there are none, because a former process may have reported some.
        this.#report();
        break;
      case session.setMode:
        if (isRecord(params)) this.#enter(params["modeId"]);
        break;
      case session.setConfigOption:
        this.#replaceOptions(answer["configOptions"]);
        break;
      case SET_MODEL_METHOD:
        if (this.#models !== null && isRecord(params)) this.#models = { ...this.#models, value: String(params["modelId"]) };
        this.#report();
        break;
    }
  }

  /** The agent's `models`, unless it has an option for the model. */
  get #modelOption(): SessionOption | null {
    const hasOwn = this.#options.some(({ optionId, category }) => category === "model" || optionId === this.#models?.optionId);
    return hasOwn ? null : this.#models;
  }

  /** The option that repeats the modes. Agents report a change of only one of the two. */
  get #modeOption(): SessionOption | undefined {
    return modeOptionOf({ modes: this.#modes, options: this.#options });
  }

  #hasMode(modeId: unknown): modeId is string {
    return this.#modes?.available.some((mode) => mode.modeId === modeId) === true;
  }

  /** Handles a text with which the agent reports its mode. Returns false for other content. */
  #enterAnnounced(content: unknown): boolean {
    const prefix = this.#known?.modeMessagePrefix;
    const text = fieldsOf(content)["text"];
    return prefix !== undefined && typeof text === "string" && text.startsWith(prefix) && this.#enter(text.slice(prefix.length));
  }

  /** Returns false if the agent has no such mode. */
  #enter(modeId: unknown): boolean {
    if (this.#modes === null || !this.#hasMode(modeId)) return false;
    if (modeId !== this.#modes.currentModeId) this.#previousModeId = this.#modes.currentModeId;
    this.#modes = { ...this.#modes, currentModeId: modeId };
    const repeated = this.#modeOption;
    this.#options = this.#options.map((option) => (option === repeated ? { ...option, value: modeId } : option));
    this.#report();
    return true;
  }

  #replaceOptions(list: unknown): void {
    if (!Array.isArray(list)) return;
    this.#options = toSessionOptions(list);
    if (!this.#enter(this.#modeOption?.value)) this.#report();
  }

  #report(): void {
    const model = this.#modelOption;
    const account = this.#account === undefined ? {} : { account: this.#account };
    this.#hasReported = true;
    this.#context.settingsChanged({ modes: this.#modes, options: model === null ? this.#options : [model, ...this.#options], ...account });
  }
}
