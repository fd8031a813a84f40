import type { AgentCommand } from "../../../../generated/gateway/types.ts";
import type { AgentSettings } from "../../../agents/runtime/agent-settings.ts";
import type { TurnFailure } from "../../../agents/runtime/turn-outcome.ts";
import type { SessionLog } from "../../log/session-log.ts";
import { areNewCommands, areNewSettings } from "../../state/agent-steps.ts";
import { limitEvent } from "../../state/limit-event.ts";
import type { Input, ProfileInput } from "../../state/session-machine.ts";
import type { SessionState } from "../../state/session-state.ts";
import type { DrivenTurn } from "../driven-turn.ts";
import { currentSettings, type Setting } from "./chosen-settings.ts";

/** Maximum number of changes that an agent may report outside of turns within `WINDOW_MS`. */
export const UNPROMPTED_CHANGES = 300;
/** Maximum size of these changes, in UTF-16 units of JSON. */
const UNPROMPTED_UNITS = 16 * 1024 * 1024;
const WINDOW_MS = 60_000;

const FLOODED: TurnFailure = { code: "AGENT_FAILED", message: "The agent changed its settings or commands too often." };

/** A change of a setting requested by a user. */
export interface RequestedChange extends Setting {
  readonly userId: string;
}

export interface AgentProfileOptions {
  readonly state: () => Pick<SessionState, "settings" | "commands">;
  readonly log: Pick<SessionLog, "size">;
  /** The turn that runs. */
  readonly turn: () => Pick<DrivenTurn, "updateProfile"> | undefined;
  readonly report: (input: Input) => void;
  /** Returns the time of a monotonic clock in ms. */
  readonly now: () => number;
}

/**
 * Receives the settings and commands that an agent reports. Reports within a turn count towards the limits of the turn. Outside of
 * turns, an agent that reports too many changes is shut down.
 */
export class AgentProfile {
  readonly #options: AgentProfileOptions;
  readonly #requested = new Set<RequestedChange>();
  #windowStart = Number.NEGATIVE_INFINITY;
  #changes = 0;
  #units = 0;
  #flooded = false;

  constructor(options: AgentProfileOptions) {
    this.#options = options;
  }

  /** Handles the settings reported by the agent. Ignores unchanged ones. */
  settings(reported: AgentSettings): void {
    const { modes, options } = limitEvent({ type: "settings.updated", modes: reported.modes, options: [...reported.options] });
    const settings = { ...reported, modes, options };
    const state = this.#options.state();
    if (!areNewSettings(state, settings)) return;
    const before = state.settings;
    const requested = [...this.#requested].find((change) => isDone(change, settings) && !isDone(change, before));
    if (requested === undefined) this.#report({ kind: "settings", settings });
    else this.#reportChoice(requested, settings);
  }

  /** Handles the commands reported by the agent. Otherwise like `settings`. */
  commands(reported: readonly AgentCommand[]): void {
    const { commands } = limitEvent({ type: "commands.updated", commands: [...reported] });
    if (areNewCommands(this.#options.state(), commands)) this.#report({ kind: "commands", commands });
  }

  /** Runs a function that makes the agent change its settings, and attributes the change to the user who requested it. */
  async attribute(change: RequestedChange, run: () => Promise<void>): Promise<void> {
    this.#requested.add(change);
    try {
      await run();
      // The choice of the current value is logged, too, so that it outlasts a change of the default.
      const { settings } = this.#options.state();
      if (settings !== null && this.#requested.has(change) && isDone(change, settings)) this.#reportChoice(change, settings);
    } finally {
      this.#requested.delete(change);
    }
  }

  #reportChoice(change: RequestedChange, settings: AgentSettings): void {
    this.#requested.delete(change);
    const { optionId, value, userId } = change;
    const chosen = optionId === null ? { modeId: String(value) } : { options: { [optionId]: value } };
    this.#report({ kind: "settings", settings, userId, chosen });
  }

  #report(input: ProfileInput): void {
    const { log, turn, report } = this.#options;
    const running = turn();
    if (running !== undefined) {
      running.updateProfile(input);
      return;
    }
    if (this.#flooded) return;
    const size = log.size;
    report(input);
    // Changes requested by users do not count towards the limit.
    if (!("userId" in input)) this.#count(log.size - size);
  }

  #count(units: number): void {
    const now = this.#options.now();
    if (now - this.#windowStart >= WINDOW_MS) {
      this.#windowStart = now;
      this.#changes = 0;
      this.#units = 0;
    }
    this.#changes++;
    this.#units += units;
    if (this.#changes <= UNPROMPTED_CHANGES && this.#units <= UNPROMPTED_UNITS) return;
    this.#flooded = true;
    this.#options.report({ kind: "failed", turnId: null, ...FLOODED });
  }
}

/** Whether settings contain a requested change. */
function isDone({ optionId, value }: RequestedChange, settings: AgentSettings | null): boolean {
  return settings !== null && currentSettings(settings).get(optionId)?.value === value;
}
