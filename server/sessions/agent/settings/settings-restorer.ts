import { untilAborted, withTimeout } from "../../../../packages/async/timeout.ts";
import { AgentError, type AgentInstance } from "../../../agents/runtime/agent-runtime.ts";
import { type AgentSettings, modeOptionOf } from "../../../agents/runtime/agent-settings.ts";
import type { TurnFailure } from "../../../agents/runtime/turn-outcome.ts";
import { truncate } from "../../../core/security/error-message.ts";
import { describeOffer, offeredValues } from "../../state/setting-checks.ts";
import { currentSettings, latestSettings, type Setting, type WantedSetting } from "./chosen-settings.ts";

/** Timeout for changing a setting of the agent, in ms. */
const SETTING_TIMEOUT_MS = 10_000;
/** Maximum length of an ID or a value in an error, in code points. */
const MAX_SHOWN_LENGTH = 60;

/**
 * Waits until an agent has changed a setting.
 *
 * @throws AgentError if the agent rejects the change, exits or times out
 */
export async function awaitChange({ exited }: Pick<AgentInstance, "exited">, change: Promise<void> | undefined): Promise<void> {
  const late = () => new AgentError({ code: "UPSTREAM_TIMEOUT", message: "The agent did not change the setting in time." });
  const gone = exited.then(() => {
    throw new AgentError({ code: "AGENT_FAILED", message: "The agent exited before it had changed the setting." });
  });
  await withTimeout(Promise.race([change, gone]), SETTING_TIMEOUT_MS, late);
}

type Warn = (message: string, error: unknown) => void;

/**
 * Applies the wanted settings of a session to a new agent. The gateway cannot know which values are more permissive, so a setting that
 * cannot be applied blocks turns until a user chooses it again. The agent keeps running, because that choice needs it.
 */
export class SettingsRestorer {
  readonly #wanted: readonly WantedSetting[];
  readonly #report: (settings: AgentSettings) => void;
  /** Settings that the agent has failed to apply. They are not tried again. */
  readonly #failed = new Set<Setting["optionId"]>();
  #unrestored: readonly WantedSetting[] = [];
  #isRestoring: boolean;
  #settings: AgentSettings | null = null;

  /** @param report receives the agent's settings, except those that it has before the wanted ones are applied */
  constructor(wanted: readonly WantedSetting[], report: (settings: AgentSettings) => void) {
    this.#wanted = wanted;
    this.#isRestoring = wanted.length > 0;
    this.#report = report;
  }

  /** Handles the settings reported by the agent. */
  settingsChanged(settings: AgentSettings): void {
    this.#settings = settings;
    if (!this.#isRestoring) this.#report(settings);
  }

  /**
   * Starts an agent and applies the settings. An agent that fails to apply one may have crashed or may hang, so it is replaced by another,
   * to which that setting is not applied.
   *
   * @throws AgentError if the agent does not start, or if the signal is aborted before it has the settings
   */
  async start(startAgent: () => Promise<AgentInstance>, signal: AbortSignal, warn: Warn): Promise<AgentInstance> {
    for (;;) {
      const instance = await startAgent();
      if (!this.#isRestoring) return instance;
      const isUsable = !signal.aborted && (await untilAborted(this.#apply(instance, warn), signal).catch(() => false));
      if (isUsable) {
        this.#isRestoring = false;
        if (this.#settings !== null) this.#report(this.#settings);
        return instance;
      }
      await instance.kill();
      if (signal.aborted) throw new AgentError({ code: "AGENT_UNAVAILABLE", message: "The agent did not apply its settings in time." });
    }
  }

  /** Records that a user has chosen a setting, so that it no longer blocks turns. @param optionId null for the mode */
  chosen(optionId: Setting["optionId"]): void {
    const id = this.#canonicalId(optionId);
    this.#unrestored = this.#unrestored.filter((setting) => setting.optionId !== id);
  }

  /** Reason why the agent must not run a turn; null if it has all settings. */
  get failure(): TurnFailure | null {
    const [setting] = this.#unrestored;
    if (setting === undefined) return null;
    const { optionId, isDefault } = setting;
    const name = optionId === null ? "mode" : `option "${truncate(optionId, MAX_SHOWN_LENGTH)}"`;
    const value = truncate(String(setting.value), MAX_SHOWN_LENGTH);
    const offer = this.#failed.has(optionId) ? "It failed to apply this value." : describeOffer(this.#settings, optionId);
    const remedy = isDefault ? "correct the default in the agent catalogue" : "reset the session's settings";
    const advice = offeredValues(this.#settings, optionId) === undefined ? `To continue, ${remedy}.` : `Choose a value, or ${remedy}.`;
    return { code: "AGENT_FAILED", message: `The agent's ${name} could not be set to "${value}". ${offer} ${advice}` };
  }

  /** Applies the settings that the agent does not have yet. Returns false if the agent has to be replaced. */
  async #apply(instance: AgentInstance, warn: Warn): Promise<boolean> {
    const wanted = this.#resolved();
    const accepted = new Set<Setting>();
    const confirmed = new Set<Setting>();
    for (const setting of wanted) {
      const { optionId, value } = setting;
      const offered = offeredValues(this.#settings, optionId);
      // An agent need not list its settings when it reopens a session.
      const isOffered = offered === undefined ? !setting.isUnlisted : offered.includes(value);
      if (!isOffered || this.#current(optionId)?.value === value || this.#failed.has(optionId)) continue;
      try {
        const from = optionId === null ? this.#wanted.find(({ enteredFrom }) => enteredFrom !== undefined)?.enteredFrom : undefined;
        if (from !== undefined && offered?.includes(from)) await awaitChange(instance, instance.setMode?.(from));
        const change = optionId === null ? instance.setMode?.(String(value)) : instance.setOption?.(optionId, value);
        await awaitChange(instance, change);
        if (change !== undefined) accepted.add(setting);
        if (this.#current(optionId)?.value === value) confirmed.add(setting);
      } catch (error) {
        warn("restoring a setting of an agent failed", error);
        if (offered === undefined) continue;
        this.#failed.add(optionId);
        return false;
      }
    }
    const hasOwnModel = wanted.some(({ category, isDefault }) => category === "model" && !isDefault);
    this.#unrestored = wanted.filter((setting) => {
      // An agent may change an option in response to a later setting, for example the model for its plan mode.
      if (confirmed.has(setting) && setting.category !== "mode") return false;
      const current = this.#current(setting.optionId);
      if (current !== undefined) return current.value !== setting.value;
      if (setting.category === "mode") return !accepted.has(setting);
      // Not every model has every option.
      return setting.isUnlisted === true && !(setting.isDefault && hasOwnModel);
    });
    return true;
  }

  /** Returns the wanted settings as the agent names them. The model is the first, because it determines which others exist. */
  #resolved(): WantedSetting[] {
    const named = this.#wanted.map((setting) => {
      const optionId = this.#canonicalId(setting.optionId);
      return { ...setting, optionId, category: this.#current(optionId)?.category ?? setting.category };
    });
    return [...latestSettings(named).values()].sort((a, b) => Number(b.category === "model") - Number(a.category === "model"));
  }

  /** Returns one ID for the mode, which agents offer as such, as an option, or both. */
  #canonicalId(optionId: Setting["optionId"]): Setting["optionId"] {
    const option = this.#settings === null ? undefined : modeOptionOf(this.#settings);
    if (option === undefined || (optionId !== null && optionId !== option.optionId)) return optionId;
    return this.#settings?.modes === null ? option.optionId : null;
  }

  #current(optionId: Setting["optionId"]): Setting | undefined {
    return this.#settings === null ? undefined : currentSettings(this.#settings).get(optionId);
  }
}
