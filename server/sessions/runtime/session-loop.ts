import type { TurnFailure } from "../../agents/runtime/turn-outcome.ts";
import type { TurnCharges } from "../../billing/turn-charges.ts";
import type { ModuleContext } from "../../core/modules/module.ts";
import type { FileVersions } from "../../files/workspace/versions/file-versions.ts";
import type { LastSettings } from "../agent/settings/last-settings.ts";
import type { SessionLog } from "../log/session-log.ts";
import { type Input, step } from "../state/session-machine.ts";
import type { Effect, SessionState, Step } from "../state/session-state.ts";
import type { PauseWatch } from "./pause-watch.ts";
import { changesActivity } from "./session-activity.ts";
import type { SessionProjection } from "./session-projection.ts";
import type { SessionTelemetry } from "./session-telemetry.ts";

export interface SessionLoopOptions extends Pick<ModuleContext, "now"> {
  readonly log: SessionLog;
  readonly projection: SessionProjection;
  readonly lastSettings: LastSettings;
  readonly charges: TurnCharges;
  readonly files: FileVersions;
  readonly telemetry: SessionTelemetry;
  readonly pauses: PauseWatch;
  /** Called when the activity of the session has changed. */
  readonly onActivity: () => void;
  /** Called with the effects of each step, after its events were appended. */
  readonly onEffects: (effects: readonly Effect[]) => void;
}

/** Holds the state of a session: feeds the state machine with inputs, appends its events to the log, and passes its effects on. */
export class SessionLoop {
  readonly #options: SessionLoopOptions;
  #state: SessionState;
  /** Called at the next change of the status. */
  #statusListeners: ((failure: TurnFailure | null) => void)[] = [];
  /** Called at the end of the next turn. */
  #answerListeners: ((answer: string | null) => void)[] = [];

  constructor(state: SessionState, options: SessionLoopOptions) {
    this.#state = state;
    this.#options = options;
  }

  get state(): SessionState {
    return this.#state;
  }

  /** Continues from the state that a former gateway had reached. Appends no event. */
  continueFrom(state: SessionState): void {
    this.#state = state;
  }

  /** Forgets the turn and the start of its agent. Appends no event. */
  abandon(): void {
    this.#state = { ...this.#state, status: "inactive", active: null, awaited: null, origin: null, closing: "shutdown" };
    for (const resolve of [...this.#statusListeners.splice(0), ...this.#answerListeners.splice(0)]) resolve(null);
  }

  dispatch(input: Input): void {
    const { pauses, now } = this.#options;
    pauses.observe(input, this.#state);
    const next = step(this.#state, input, now(), pauses);
    this.apply(next);
    if (!next.events.some(({ type }) => type === "session_state")) return;
    for (const resolve of this.#statusListeners.splice(0)) resolve(agentFailureIn(input));
  }

  apply({ state, events, effects }: Step): void {
    const { log, projection, lastSettings, charges, files, telemetry, onActivity, onEffects } = this.#options;
    const before = this.#state;
    this.#state = state;
    for (const effect of effects) if (effect.kind === "record") log.recordWithEvents(effect.turn);
    for (const event of events.map((emitted) => charges.charged(emitted))) {
      const appended = log.append(event);
      projection.apply(event, appended);
      lastSettings.apply(event, appended);
      telemetry.apply(event);
      if (event.type === "turn_started") files.noteTurnStart();
      if (event.type === "turn_complete" || event.type === "turn_stopped" || event.type === "turn_error") {
        const answer = event.type === "turn_complete" ? event.finalText : null;
        for (const resolve of this.#answerListeners.splice(0)) resolve(answer);
      }
    }
    this.#options.pauses.follow(state);
    if (changesActivity(before, state, events)) onActivity();
    onEffects(effects);
  }

  /** Resolves at the next change of the status. Yields the failure if the agent was given up outside of a turn, otherwise null. */
  nextStatusChange(): Promise<TurnFailure | null> {
    return new Promise((resolve) => this.#statusListeners.push(resolve));
  }

  /** Returns the complete answer of the next turn that ends; null if it does not complete. */
  nextAnswer(): Promise<string | null> {
    return new Promise((resolve) => this.#answerListeners.push(resolve));
  }
}

/** The failure with which an input ends the agent outside of a turn; null for other inputs. */
function agentFailureIn(input: Input): TurnFailure | null {
  const isFailure = input.kind === "activation_failed" || (input.kind === "failed" && input.turnId === null);
  return isFailure ? { code: input.code, message: input.message } : null;
}
