import { setTimeout as delay } from "node:timers/promises";
import type { AgentCommand } from "../../../generated/gateway/types.ts";
import {
  type AgentContext,
  AgentError,
  type AgentInstance,
  type AgentRuntime,
  type TurnInput,
  type TurnOutput,
} from "../runtime/agent-runtime.ts";
import type { AgentSettings } from "../runtime/agent-settings.ts";
import type { TurnFailure, TurnOutcome } from "../runtime/turn-outcome.ts";
import { ScriptedTurn } from "./scripted-turn.ts";

/** Maximum time for a script to end a cancelled turn, in ms. */
const LEAVE_MS = 1_000;

const NO_SETTINGS: AgentSettings = { modes: null, options: [] };

/** Behaviour of an agent that runs inside the gateway. */
export interface Script {
  /** Initial settings. Omitted if the agent has none. */
  readonly settings?: AgentSettings;
  /** Commands of the agent. */
  readonly commands?: readonly AgentCommand[];
  /**
   * Runs a turn.
   *
   * @param settings values at the start of the turn
   * @throws TurnCancelled if the turn is cancelled
   */
  play(turn: ScriptedTurn, context: AgentContext, settings: AgentSettings): Promise<void>;
  /** Called when a user steers the turn. Omitted if the agent does not support that. */
  guide?(turn: ScriptedTurn, content: string): void;
}

/** Creates a runtime for a script. */
export function scripted(script: Script): AgentRuntime {
  return { start: async (context) => new DemoInstance(script, context) };
}

class DemoInstance implements AgentInstance {
  readonly exited: Promise<TurnFailure | null>;
  readonly #resolveGone: (failure: TurnFailure | null) => void;
  readonly #script: Script;
  readonly #context: AgentContext;
  #settings: AgentSettings;
  #turn: ScriptedTurn | undefined;
  #playing: Promise<void> = Promise.resolve();

  constructor(script: Script, context: AgentContext) {
    const { promise, resolve } = Promise.withResolvers<TurnFailure | null>();
    this.exited = promise;
    this.#resolveGone = resolve;
    this.#script = script;
    this.#context = context;
    this.#settings = script.settings ?? NO_SETTINGS;
    if (script.settings !== undefined) context.settingsChanged(this.#settings);
    if (script.commands !== undefined) context.commandsChanged(script.commands);
  }

  async prompt(input: TurnInput, output: TurnOutput): Promise<TurnOutcome> {
    const turn = new ScriptedTurn(input, output);
    const playing = this.#script.play(turn, this.#context, this.#settings);
    this.#turn = turn;
    this.#playing = playing.catch(() => undefined);
    try {
      await turn.until(playing);
    } catch (error) {
      if (!turn.cancelled.aborted) throw error;
      await this.#left();
    }
    return turn.cancelled.aborted ? { kind: "cancelled" } : { kind: "complete", stopReason: "end_turn" };
  }

  cancel(): void {
    this.#turn?.cancel();
  }

  steer(content: string): boolean {
    if (this.#turn !== undefined) this.#script.guide?.(this.#turn, content);
    return true;
  }

  async setMode(modeId: string): Promise<void> {
    const { modes } = this.#settings;
    if (modes === null || !modes.available.some((mode) => mode.modeId === modeId)) throw unknownSetting();
    this.#set({ ...this.#settings, modes: { ...modes, currentModeId: modeId } });
  }

  async setOption(optionId: string, value: string | boolean): Promise<void> {
    const { options } = this.#settings;
    if (!options.some((option) => option.optionId === optionId)) throw unknownSetting();
    this.#set({ ...this.#settings, options: options.map((option) => (option.optionId === optionId ? { ...option, value } : option)) });
  }

  async close(): Promise<void> {
    this.cancel();
    await this.#left();
    this.#resolveGone(null);
  }

  async kill(): Promise<void> {
    await this.close();
  }

  #set(settings: AgentSettings): void {
    this.#settings = settings;
    this.#context.settingsChanged(settings);
  }

  /** Waits until the script has ended the turn, but not longer than `LEAVE_MS`. */
  async #left(): Promise<void> {
    await Promise.race([this.#playing, delay(LEAVE_MS, undefined, { ref: false })]);
  }
}

function unknownSetting(): AgentError {
  return new AgentError({ code: "AGENT_FAILED", message: "The agent has no such setting." });
}
